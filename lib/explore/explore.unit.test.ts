import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { checkWorld, countByListing, exploreByMerging } from './explore';
import type { Letters, World } from './world';

const noLock = {
  letters: { A: 2, B: 2 },
  start: (): Record<string, boolean> => ({ A: false, B: false }),
  step: (state: Record<string, boolean>, letter: string) => (state[letter] = !state[letter]),
};
const exclusive = { 'one holder': ({ A, B }: Record<string, boolean>) => !(A && B) };

/** Each buyer looks, then buys. */
function shop(
  buyers: number,
  isRepaired: boolean,
): World<{ tickets: number; saw: Record<string, number> }> {
  return {
    letters: Object.fromEntries([...'ABCDEFGHIJKLMN'].slice(0, buyers).map((name) => [name, 2])),
    start: () => ({ tickets: 1, saw: {} }),
    step(state, buyer) {
      if (!(buyer in state.saw)) state.saw[buyer] = state.tickets;
      else if ((isRepaired ? state.tickets : state.saw[buyer]) > 0) state.tickets -= 1;
    },
    atEnd: { 'sold once': ({ tickets }) => tickets >= 0 },
    mergeKey: ({ tickets, saw }, left) =>
      `${tickets} ${Object.keys(left)
        .map((buyer) => (left[buyer] === 1 ? `saw ${saw[buyer]}` : left[buyer]))
        .sort()}`,
  };
}

/** A world whose state is the ordering so far. */
const diary = {
  start: () => ({ seen: '' }),
  step: (state: { seen: string }, letter: string) => (state.seen += letter),
};

test('a model with no lock breaks the invariant in 4 of 6 orderings, after AB', () => {
  const { ok, orderings, properties } = checkWorld({ ...noLock, invariants: exclusive });
  assert.deepEqual(
    [ok, orderings, properties[0].failsIn, properties[0].counterexample],
    [false, 6n, 4n, 'AB'],
  );
});

test('always keeps its counts, and points out what is false on the way', () => {
  const world = { ...noLock, always: exclusive };
  assert.deepEqual(countByListing(world), {
    orderings: 6,
    violations: 0,
    yes: { 'one holder': 6 },
  });
  assert.equal(checkWorld(world).properties[0].falseOnTheWay, 'AB');
  assert.equal(checkWorld({ ...noLock, atEnd: exclusive }).properties[0].falseOnTheWay, undefined);
});

test('a property for the end may be false at the start, or throw before the end', () => {
  const { ok, properties } = checkWorld({
    ...diary,
    letters: { A: 1, B: 1 },
    always: { done: ({ seen }) => seen.length === 2, second: ({ seen }) => seen[1].length === 1 },
  });
  assert.deepEqual(
    [ok, ...properties.map((each) => each.falseOnTheWay)],
    [true, undefined, undefined],
  );
});

test('a world whose list of properties is empty does not pass', () => {
  assert.equal(checkWorld({ ...noLock, invariants: {} }).ok, false);
});

test('states that differ only inside a Set or a Map are not merged', () => {
  for (const collect of [(key: string) => new Set([key]), (key: string) => new Map([[key, 1]])]) {
    const { violations } = exploreByMerging({
      letters: { A: 1, B: 1, C: 1 },
      start: () => ({ first: collect('nobody') }),
      step(state, letter) {
        if (state.first.has('nobody')) state.first = collect(letter);
      },
      atEnd: { 'A is not first': ({ first }) => !first.has('A') },
    });
    assert.equal(violations, 2n);
  }
});

test('one name under always and sometimes is two properties', () => {
  const world: World<{ seen: string }> = {
    ...diary,
    letters: { A: 1, B: 1 },
    always: { x: ({ seen }) => seen === 'AB' },
    sometimes: { x: () => true },
  };
  assert.deepEqual(
    checkWorld(world).properties.map(({ holdsIn }) => holdsIn),
    [1n, 2n],
  );
  assert.deepEqual(countByListing(world).yes, { x: 1, 'x (sometimes)': 2 });
});

test('a key that forgets the letters left still gives correct counts', () => {
  const { orderings, violations, reliesOnMergeKey } = checkWorld({
    letters: { A: 1, B: 1 },
    start: () => ({ n: 0 }),
    step: (state, letter) => (state.n = letter === 'A' ? state.n * 2 + 1 : state.n + 1),
    always: { small: ({ n }) => n < 3 },
    mergeKey: (state) => JSON.stringify(state),
  });
  assert.deepEqual([orderings, violations, reliesOnMergeKey], [2n, 1n, true]);
});

test('merging keeps apart runs that violated different invariants and then recovered', () => {
  const world: World<{ seen: string }> = {
    ...diary,
    letters: { A: 2, B: 1, C: 1 },
    invariants: { notA: ({ seen }) => seen !== 'A', notB: ({ seen }) => seen !== 'B' },
    mergeKey: () => '',
  };
  assert.deepEqual(
    checkWorld(world).properties.map(({ failsIn, counterexample }) => [failsIn, counterexample]),
    [
      [6n, 'A'],
      [3n, 'B'],
    ],
  );
});

test('one failure among more than 2^53 orderings is counted', () => {
  const allA = 'A'.repeat(30);
  const { orderings, violations, properties } = checkWorld({
    ...diary,
    letters: { A: 30, B: 30 },
    always: { mixed: ({ seen }) => !seen.startsWith(allA) },
    mergeKey: ({ seen }) => String(seen.slice(0, 30).includes('B')),
  });
  assert.deepEqual(
    [orderings, violations, properties[0].counterexample],
    [118_264_581_564_861_424n, 1n, allA],
  );
});

test('the repaired shop holds for 14 buyers', () => {
  const { ok, orderings } = checkWorld(shop(14, true));
  assert.deepEqual([ok, orderings], [true, 304_888_344_611_713_860_501_504_000_000n / 2n ** 14n]);
});

test('a wrong key is rejected: by listing fewer letters, or at full size', () => {
  assert.throws(
    () => checkWorld({ ...shop(8, false), mergeKey: ({ tickets }) => `${tickets}` }),
    /for { A: 2, B: 2 }, 'sold once' is false in \d of 6 orderings with the key, but in 4 without it/,
  );
  const large = (isBad: (seen: string) => boolean) => () =>
    checkWorld({
      ...diary,
      letters: { A: 9, B: 9 },
      atEnd: { good: ({ seen }) => !isBad(seen) },
      mergeKey: () => '',
    });
  assert.throws(
    large((seen) => seen.startsWith('B'.repeat(9))),
    /other states with the same keys/,
  );
  assert.throws(
    large((seen) => seen.length === 18 && seen.startsWith('AB')),
    /hides that 'good' is false in AB/,
  );
});

test('JSON as a key hides no rare failure: not in a Map, nor by whose letters are left', () => {
  const failsAfter =
    (pattern: string, letters: Letters, json: (s: Map<string, number>) => unknown) => () =>
      checkWorld({
        letters,
        start: () => new Map([['matched', 0]]),
        step(state, letter) {
          const matched = state.get('matched')!;
          state.set('matched', ['.', letter].includes(pattern[matched]) ? matched + 1 : -1);
        },
        invariants: { good: (state) => state.get('matched')! < pattern.length },
        mergeKey: (state) => JSON.stringify(json(state)),
      });
  assert.throws(
    failsAfter('BABBAABABAABBBAABABA', { A: 10, B: 10 }, (state) => state),
    /false in 0 of 184756 orderings with the key, but in 1 when/,
  );
  assert.throws(
    failsAfter('..BAGGAD', shop(7, true).letters, (state) => [...state]),
    /false in 0 of 681080400 orderings with the key/,
  );
});

test('long keys are rejected before they fill the memory', () => {
  const long = 'x'.repeat(20_000_000);
  const world = { ...diary, letters: { A: 3, B: 3 }, atEnd: {}, mergeKey: () => long };
  assert.throws(() => checkWorld(world), /too many states/);
});

test('random small worlds give what a naive enumerator gives, merged or not', () => {
  const all = (left: Letters): string[] => {
    const next = Object.keys(left).filter((letter) => left[letter] > 0);
    if (next.length === 0) return [''];
    return next.flatMap((letter) =>
      all({ ...left, [letter]: left[letter] - 1 }).map((rest) => letter + rest),
    );
  };
  const prefixes = (ordering: string) => [
    '',
    ...[...ordering].map((_, i) => ordering.slice(0, i + 1)),
  ];
  const shortest = (some: string[]) => some.sort().sort((a, b) => a.length - b.length)[0];
  const table = fc.array(fc.nat(5), { minLength: 6, maxLength: 6 });
  const worlds = fc.record({
    letters: fc.record({ A: fc.integer({ min: 1, max: 3 }), B: fc.nat(2), C: fc.nat(2) }),
    next: fc.record<Record<string, number[]>>({ A: table, B: table, C: table, end: table }),
    bad: fc.nat(5),
    badEnd: fc.nat(5),
    merges: fc.boolean(),
  });
  const agrees = fc.property(worlds, ({ letters, next, bad, badEnd, merges }) => {
    const after = (prefix: string) => [...prefix].reduce((n, letter) => next[letter][n], 0);
    const end = (prefix: string) => next.end[after(prefix)];
    const orderings = all(letters);
    const breaks = (each: string) =>
      prefixes(each).find((prefix) => after(prefix) === bad) ??
      (end(each) === bad ? each : undefined);
    const broken = orderings.filter((each) => breaks(each) !== undefined);
    const failed = orderings.filter((each) => end(each) === badEnd);
    const isDoomed = (prefix: string) =>
      end(prefix) === badEnd &&
      orderings.every((each) => !each.startsWith(prefix) || end(each) === badEnd);
    const doomed =
      end('') === badEnd ? failed : [...new Set(failed.flatMap(prefixes))].filter(isDoomed);

    const result = checkWorld({
      letters,
      start: () => ({ n: 0 }),
      step: (state, letter) => (state.n = next[letter][state.n]),
      end: (state) => (state.n = next.end[state.n]),
      invariants: { p: ({ n }) => n !== bad },
      atEnd: { p: ({ n }) => n !== badEnd },
      sometimes: { p: ({ n }) => n === badEnd },
      mergeKey: merges ? ({ n }) => `${n}` : undefined,
    });
    assert.equal(Number(result.orderings), orderings.length);
    assert.equal(Number(result.violations), new Set([...broken, ...failed]).size);
    assert.deepEqual(
      result.properties.map(({ ok, failsIn, counterexample }) => [
        ok,
        Number(failsIn),
        counterexample,
      ]),
      [
        [broken.length === 0, broken.length, shortest(broken.map((each) => breaks(each)!))],
        [failed.length === 0, failed.length, shortest(doomed)],
        [failed.length > 0, orderings.length - failed.length, undefined],
      ],
    );
  });
  fc.assert(agrees, { seed: 1, numRuns: 150 });
});

/** A sound model, in which each test breaks one part. */
const counter: World<any> = {
  letters: { A: 1, B: 1 },
  start: () => ({ n: 1, saw: {} }),
  step: (state, letter) => (state.saw[letter] = state.n--),
  always: { 'not negative': ({ n }) => n >= 0 },
};
const sharing = (copy: (initial: object) => object) => {
  const initial = counter.start();
  return { start: () => copy(initial) };
};
const outside = (done = new Set()): Partial<World<any>> => ({
  step(state, letter) {
    if (!done.has(letter)) state.saw[letter] = 1;
    done.add(letter);
  },
});

const queue: Partial<World<any>> = { start: () => [], step: (s, letter) => s.push(letter) };
const bothQueue = { both: (s: string[]) => s.sort().join('') === 'AB' };

const MISTAKES: [string, () => Partial<World<any>>, RegExp][] = [
  [
    'a step that returns a new state',
    () => ({ step: (s) => ({ ...s, n: s.n - 1 }) }),
    /`step` returned a new state/,
  ],
  [
    'a step that returns a changed part',
    () => ({ step: (s) => ({ n: s.n - 1 }) }),
    /returned a new state/,
  ],
  [
    'a step that returns a new list',
    () => ({ start: () => [], step: (s, letter) => [...s, letter] }),
    /returned a new state/,
  ],
  [
    'an end that returns a new state',
    () => ({ end: (s) => ({ ...s, n: 7 }) }),
    /`end` returned a new state/,
  ],
  [
    'a generator as step',
    () => ({
      *step() {
        yield;
      },
    }),
    /`step` must finish synchronously/,
  ],
  [
    'a step that is async in one ordering',
    () => ({ step: (s, letter) => s.n-- === 0 && letter === 'A' && Promise.reject(new Error()) }),
    /as a separate step/,
  ],
  ['an async end', () => ({ end: async () => {} }), /`end` must finish synchronously/],
  ['an async start', () => ({ start: async () => ({}) }), /`start` must finish synchronously/],
  [
    'an async property',
    () => ({ always: { p: (async () => false) as any } }),
    /'p' must finish synchronously/,
  ],
  ['a property without a name', () => ({ invariants: (() => false) as any }), /functions by name/],
  [
    'an invariant that assigns',
    () => ({ invariants: { p: (s) => Boolean((s.n = 1)) } }),
    /'p' changes the state/,
  ],
  [
    'an invariant that sorts, which changes nothing in the first ordering',
    () => ({ ...queue, invariants: { p: (s) => s.sort().length < 3 } }),
    /'p' changes the state/,
  ],
  [
    'a property for the end that assigns',
    () => ({ atEnd: { p: (s) => (s.sold = true) }, always: {} }),
    /'p' changes the state/,
  ],
  [
    'a property that repairs the state for the next one',
    () => ({ ...queue, always: { ...bothQueue, first: (s) => s[0] === 'A' } }),
    /In BA, 'first' is false, but the state was changed by another property/,
  ],
  [
    'a list as an answer',
    () => ({ ...queue, invariants: { p: (s) => s.filter(() => false) } }),
    /'p' returned a list instead of true or false/,
  ],
  [
    'a complaint as an answer',
    () => ({ atEnd: { p: (s): any => s.n >= 0 || 'oversold' } }),
    /'p' returned a string/,
  ],
  [
    'a misspelt kind of property',
    () => ({ invariant: { p: () => false } }) as any,
    /`invariant` would be ignored. Write `invariants`/,
  ],
  [
    'a step that returns a plain copy of an instance',
    () => ({
      start: () =>
        new (class {
          n = 1;
        })(),
      step: (s) => ({ ...s, n: s.n - 1 }),
    }),
    /`step` returned a new state/,
  ],
  ['a state in place of start', () => ({ start: {} as any }), /`start` must be a function/],
  ['an ordering in place of letters', () => ({ letters: 'AB' as any }), /how often each letter/],
  ['no property', () => ({ always: undefined }), /no property/],
  ['a number as state', () => ({ start: () => 1 }), /returned 1, which no step can change/],
  ['one state for all runs', () => sharing((initial) => initial), /Runs share their state/],
  ['a shallow copy', () => sharing((initial) => ({ ...initial })), /share their state.*state\.saw/],
  ['a variable outside the state', () => outside(), /AB ends differently/],
  ['no letters', () => ({ letters: {} }), /no letters/],
  ['-1 of a letter', () => ({ letters: { A: -1 } }), /A can't occur -1 times/],
  ['1.5 of a letter', () => ({ letters: { A: 1.5 } }), /A can't occur 1.5 times/],
  ['a word as a letter', () => ({ letters: { read: 1 } }), /single letter.*can't use 'read'/],
  ['a billion letters', () => ({ letters: { A: 1e9 } }), /letters at most/],
  ['too many orderings', () => ({ letters: { A: 30, B: 30 } }), /take too long/],
];

for (const [name, mistake, message] of MISTAKES) {
  test(`a mistake is rejected with its reason: ${name}`, () => {
    for (const run of [checkWorld, countByListing]) {
      assert.throws(() => run({ ...counter, ...mistake() }), { name: 'ModelError', message });
    }
  });
}

test('under always, a property may sort the state or answer loosely if that does no harm', () => {
  const always = { ...bothQueue, some: (s: any) => s.length };
  assert.equal(checkWorld({ ...counter, ...queue, always }).ok, true);
});

test('shared state is still rejected once earlier runs have filled it', () => {
  const world: World<any> = {
    ...counter,
    ...sharing((initial) => ({ ...initial })),
    step: (s) => (s.saw.any = true),
  };
  assert.throws(() => checkWorld(world), /share their state/);
  assert.throws(() => checkWorld(world), /share their state/);
});

test('a variable outside the state is rejected even if only a later ordering sets it', () => {
  let hasRunBA = false;
  const world: World<{ seen: string }> = {
    ...diary,
    letters: { A: 1, B: 1 },
    end: ({ seen }) => (hasRunBA ||= seen === 'BA'),
    atEnd: { unaffected: ({ seen }) => seen === 'BA' || !hasRunBA },
  };
  assert.throws(() => checkWorld(world), /AB ends differently/);
});

test('a step that throws is reported with its cause and its ordering', () => {
  const cause = new Error('boom');
  const step = (state: { seen: string }, letter: string) => {
    if ((state.seen += letter) === 'BA') throw cause;
  };
  assert.throws(() => checkWorld({ ...diary, letters: { A: 2, B: 2 }, step, atEnd: {} }), {
    message: '`step` threw at BA: boom',
    ordering: 'BA',
    cause,
  });
});

test('shared constants, unique ids, closures and accidental return values are accepted', () => {
  const prices = { tea: 4 };
  let ids = 0;
  const harmless: Partial<World<any>>[] = [
    { start: () => ({ ...counter.start(), prices, id: ids++, now: () => 1 }) },
    { step: (s) => Object.assign(s, { n: s.n - 1 }) },
    { step: (s) => ({ n: s.n-- }) },
    { start: () => [1, 2, 3], step: (s) => s.splice(0, 1) },
  ];
  for (const part of harmless) assert.equal(checkWorld({ ...counter, ...part }).violations, 2n);
});
