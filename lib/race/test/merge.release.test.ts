import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import { clientState, inMemory, race, type RaceClock, type RaceOptions } from '..';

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
  await fc.assert(property, { seed: 1, numRuns: 50 });
  assert.ok(Math.min(...Object.values(seen)) >= 8, JSON.stringify(seen));
});
