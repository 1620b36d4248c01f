import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { assertNoRace, clientState, inMemory, race, type RaceClock, type RaceOptions } from '..';
import { depositsOf } from './deposit';
import { Counter, type Handles, increment, requests, shared } from './counter';

class Cell {
  value = 0;
  untilMs = 0;
  constructor(private readonly clock: RaceClock) {}
  read() {
    return this.value;
  }
  write(value: number) {
    this.value = value;
  }
  add() {
    this.value += 1;
  }
  lease(nowMs = this.clock.nowMs()) {
    if (this.untilMs > nowMs) return 0;
    this.untilMs = nowMs + 10;
    return 1;
  }
  roll() {
    return Math.floor(Math.random() * 3);
  }
}

/** The same cell, but with state that has no fingerprint, and a method that waits for another. */
function hiddenCell(clock: RaceClock) {
  const waiting: ((value: number) => void)[] = [];
  return Object.assign(new Cell(clock), {
    add(this: Cell) {
      waiting.shift()?.(++this.value);
    },
    roll: () => new Promise((resolve) => waiting.push(resolve)),
  });
}

const INSTRUCTIONS: Record<string, (cell: any, register: number) => Promise<unknown>> = {
  read: (cell) => cell.read(),
  write: (cell, register) => cell.write(register + 1),
  add: (cell) => cell.add(),
  lease: (cell) => cell.lease(),
  leaseByOwnClock: (cell) => cell.lease(Date.now()),
  roll: (cell) => cell.roll(),
  sleep: () => sleep(6),
  both: (cell) => Promise.all([cell.add(), cell.read()]).then(([, value]) => value),
  timeout: (cell) => Promise.race([cell.read(), sleep(4, 9)]),
  addIfSet: async (cell, register) => register && cell.add(),
  throwIfTwo: async (cell) => assert.notEqual(await cell.read(), 2),
};

const code = (maxLength: number, minLength = 1) =>
  fc.array(
    fc.tuple(fc.constantFrom(...Object.keys(INSTRUCTIONS)), fc.constantFrom('x', 'x', 'y')),
    {
      minLength,
      maxLength,
    },
  );

const programs = fc.record({
  code: fc.record({ A: code(3), B: code(2), C: code(1, 0) }),
  isHidden: fc.constantFrom(false, false, true),
  faults: fc.constantFrom(
    {},
    { pauses: [10] },
    { pauses: [5, 10], slow: 0 },
    { lost: 1 },
    { late: 1 },
    { delayed: 1 },
    { crashes: 1 },
    { skew: [10] },
    { delayed: 1, crashes: 1, slow: 0 },
  ),
  upTo: fc.constantFrom(0, 1, 2, 2, 3, Infinity),
  countAll: fc.boolean(),
  bad: fc.integer({ min: 2, max: 5 }),
});

test('merged and unmerged searches of random programs give the same result', async () => {
  const seen = { failures: 0, passes: 0, savings: 0 };
  const property = fc.asyncProperty(programs, async ({ code, isHidden, bad, ...settings }) => {
    const clientOf = (steps: [string, string][]) => async (all: any) => {
      for (const [name, cell] of steps) {
        const reply = await INSTRUCTIONS[name](all[cell], all.own.register).catch((error) => {
          if (error.name !== 'ConnectionLost') throw new Error('The cell was 2.');
        });
        if (typeof reply === 'number') all.own.register = reply;
      }
      return all.own.register % 2;
    };
    const options: RaceOptions<any> = {
      shared: {
        x: inMemory((clock) => (isHidden ? hiddenCell(clock) : new Cell(clock))),
        y: inMemory((clock) => new Cell(clock)),
        own: clientState(() => ({ register: 0 })),
      },
      clients: { A: clientOf(code.A), B: clientOf(code.B), C: clientOf(code.C) },
      invariants: { never: ({ y, own }: any) => y.value + own.B.register !== bad },
      atEnd: { notAtEnd: ({ x }: any, { returned }) => x.value !== bad - Number(returned.A) },
      sometimes: { odd: (_, { returned }) => returned.B === 1 },
      maxOrderings: 250,
      ...settings,
    };
    const plain = await race(options);
    fc.pre(plain.stoppedBy !== 'maxOrderings');
    const { merged, ...result } = await race({ ...options, merge: true });
    assert.ok(merged, `${result.warnings}`);
    // The search that stops at a failure may have met more kinds of fault on its way.
    const incidental = plain.counterexample ? { faults: {}, warnings: [] } : {};
    assert.deepEqual({ ...result, ...incidental }, { ...plain, ...incidental });
    seen[plain.counterexample ? 'failures' : 'passes'] += 1;
    if (merged.runs * 2 < plain.orderings) seen.savings += 1;
  });
  const [numRuns, minSeen] = process.env.LEASE_LAB_TEST_ALL ? [50, 8] : [18, 3];
  await fc.assert(property, { seed: 1, numRuns });
  assert.ok(Math.min(...Object.values(seen)) >= minSeen, JSON.stringify(seen));
});

test('a pass says how many runs were played, and what the rest relies on', async () => {
  const result = await assertNoRace({ ...depositsOf('AB'), merge: true });
  assert.deepEqual([result.orderings, result.exhausted], [1228, true]);
  assert.ok(result.merged!.runs < 100);
  assert.match(
    `${result}`,
    /played \d+ runs.*no state outside the shared.*played 300 orderings in full/,
  );
});

/** Each program fails, but only in a way that the states don't show. */
const withOutsideState: Record<string, () => object> = {
  'a variable in a closure': () => {
    let last = '';
    const client = async ({ counter }: Handles, name: string) => {
      await counter.read();
      last = name;
      await counter.read();
      await counter.write(last === name ? 0 : 1);
    };
    return {
      clients: { A: client, B: client },
      atEnd: { zero: ({ counter }: any) => counter.value === 0 },
    };
  },
  'an outside log': () => {
    let log = '';
    const client = async ({ counter }: Handles, name: string) => {
      for (let i = 0; i < 3; i += 1) await counter.read().then(() => (log += name));
    };
    return {
      shared: { counter: inMemory(() => ((log = ''), new Counter())) },
      clients: { A: client, B: client },
      atEnd: { 'not this order': (_all: unknown) => log !== 'BABABA' },
    };
  },
  'a property that remembers': () => {
    let values = '';
    return {
      shared: { counter: inMemory(() => ((values = ''), new Counter())) },
      clients: {
        A: ({ counter }: any) => counter.write(1).then(() => counter.write(0)),
        B: ({ counter }: any) => counter.write(2).then(() => counter.write(0)),
      },
      invariants: {
        'not this sequence': ({ counter }: any) => (values += counter.value) !== '02100',
      },
    };
  },
  'inside++ around a critical section': () => {
    let [inside, most] = [0, 0];
    const client = async (all: Handles) => {
      await all.counter.read();
      most = Math.max(most, ++inside);
      await all.counter.read();
      inside -= 1;
    };
    return {
      shared: { counter: inMemory(() => (([inside, most] = [0, 0]), new Counter())) },
      clients: { A: client, B: client },
      atEnd: { 'one at a time': (_all: unknown) => most === 1 },
    };
  },
  'a resource that reads another resource': () => {
    let counter: Counter;
    return {
      shared: {
        counter: inMemory(() => (counter = new Counter())),
        mirror: inMemory(
          () =>
            new (class {
              peek() {
                return counter.value;
              }
            })(),
        ),
      },
      clients: {
        A: ({ mirror }: any) => mirror.peek().then(() => mirror.peek()),
        B: requests(2) as any,
      },
      atEnd: { 'never one': (_: unknown, { returned }: any) => returned.A !== 1 },
    };
  },
};

for (const [name, create] of Object.entries(withOutsideState)) {
  test(`with merge, ${name} doesn't hide a failure`, async () => {
    const search = (merge: boolean) => race({ shared, clients: {}, ...create(), merge });
    const [plain, merged] = [await search(false), await search(true)];
    assert.ok(plain.counterexample);
    assert.equal(merged.counterexample?.ordering, plain.counterexample.ordering);
  });
}

test('a property without parameters can only read outside state, so it prevents merging', async () => {
  const options = {
    shared,
    clients: { A: increment },
    atEnd: { outside: () => true },
    merge: true,
  };
  assert.match((await race(options)).warnings[0], /'outside' has no parameters/);
});

test("a search that can't merge plays every ordering, and says why", async () => {
  const box = inMemory(() => ({ apply: (change: () => number) => change() }));
  const A = (all: any) => all.box.apply(() => 1);
  const { merged, orderings, warnings } = await assertNoRace({
    shared: { box },
    clients: { A, B: A },
    merge: true,
  });
  assert.deepEqual([merged, orderings], [undefined, 2]);
  assert.match(warnings[0], /couldn't merge states.*Client A passes a function/);

  const busy = async ({ counter }: Handles) => {
    while ((await counter.read()) === 0);
  };
  const options = { shared, clients: { A: increment, B: busy }, maxSteps: 10 };
  assert.deepEqual((await race({ ...options, merge: true })).cutRun, (await race(options)).cutRun);
});

test('a limit that stops a search is no pass, and an unmerged search suggests merging', async () => {
  const options = { shared, clients: { A: requests(6), B: requests(6) } };
  assert.match(`${await race({ ...options, maxOrderings: 5 })}`, /merge: true/);
  for (const limit of ['maxStates', 'maxOrderings']) {
    const result = await race({ ...options, merge: true, [limit]: 5 });
    assert.deepEqual([result.ok, result.stoppedBy], [false, limit]);
    assert.doesNotMatch(`${result}`, /merge: true/);
  }
});
