// Compares merged searches of random worlds with a count that uses no symmetry. The worlds lie on both
// sides of the size at which the search begins to treat clients as interchangeable.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import memoize from 'lodash/memoize';
import { type Count, countByMerging } from './explore';
import type { Letters, World } from './world';

/** The search uses symmetry for more than three letters with over 1,000 combinations of counts. */
const LARGE: Letters[] = [
  { A: 5, B: 5, C: 5, D: 4 },
  { A: 3, B: 3, C: 3, D: 3, E: 3 },
  { A: 1, B: 4, C: 2, D: 3, E: 2, F: 2 },
];
const NOT_LARGE: Letters[] = [
  { A: 2, B: 1, C: 2, D: 2 },
  { A: 4, B: 4, C: 4, D: 7 },
  { A: 10, B: 10, C: 8 },
];

/** A world's state is one of this many numbers. The invariant forbids only the highest. */
const STATES = 4;
const FORBIDDEN = STATES - 1;

/** Returns the state after a step of a client that had `left` steps to take. */
type Next = (n: number, letter: string, left: number) => number;

interface State {
  n: number;
  left: Record<string, number>;
}

/** Each row gives the next state for every state, and a step chooses one of the rows. */
const tables = fc.array(fc.array(fc.nat(FORBIDDEN), { minLength: STATES, maxLength: STATES }), {
  minLength: 6,
  maxLength: 6,
});

const sameSteps =
  (table: number[][]): Next =>
  (n, _, left) =>
    table[left][n];

const ownSteps =
  (table: number[][]): Next =>
  (n, letter) =>
    table['ABCDEF'.indexOf(letter)][n];

function worldOf(letters: Letters, next: Next, mergeKey: World<State>['mergeKey']): World<State> {
  return {
    letters,
    start: () => ({ n: 0, left: { ...letters } }),
    step(state, letter) {
      state.n = next(state.n, letter, state.left[letter]--);
    },
    invariants: { allowed: ({ n }) => n !== FORBIDDEN },
    atEnd: { even: ({ n }) => n % 2 === 0 },
    mergeKey,
  };
}

/** Counts the orderings by recursion, and reuses a result only for exactly the same arguments. */
function countExactly(letters: Letters, next: Next): Count {
  const names = Object.keys(letters);
  const countFrom = memoize(
    (left: number[], n: number, isAllowed: boolean): number[] => {
      const isEven = n % 2 === 0;
      if (!left.some(Boolean)) return [true, !(isAllowed && isEven), isAllowed, isEven].map(Number);
      return left.reduce(
        (sums, times, i) => {
          if (times === 0) return sums;
          const after = next(n, names[i], times);
          const counts = countFrom(
            left.with(i, times - 1),
            after,
            isAllowed && after !== FORBIDDEN,
          );
          return sums.map((sum, at) => sum + counts[at]);
        },
        [0, 0, 0, 0],
      );
    },
    (...args) => args.join(),
  );
  const [orderings, violations, allowed, even] = countFrom(Object.values(letters), 0, true);
  return { orderings, violations, yes: { allowed, even } };
}

const describeSize = (letters: Letters): string => Object.values(letters).join(', ');

for (const letters of LARGE) {
  test(`symmetry keeps the counts of interchangeable clients with ${describeSize(letters)} steps`, () => {
    const agrees = fc.property(tables.map(sameSteps), (next) => {
      const visited = new Set<string>();
      const world = worldOf(letters, next, ({ n }, left) => {
        visited.add(describeSize(left));
        return `${n}`;
      });
      assert.deepEqual(countByMerging(world), countExactly(letters, next));
      assert.ok(visited.size < 1_000, 'The search did not use symmetry.');
    });
    fc.assert(agrees, { seed: 1, numRuns: 3, endOnFailure: true });
  });
}

test('a key can distinguish the clients in spite of symmetry', () => {
  const [letters] = LARGE;
  const agrees = fc.property(tables.map(ownSteps), (next) => {
    const world = worldOf(letters, next, ({ n }, left) => `${n} ${describeSize(left)}`);
    assert.deepEqual(countByMerging(world), countExactly(letters, next));
  });
  fc.assert(agrees, { seed: 1, numRuns: 1, endOnFailure: true });
});

for (const letters of NOT_LARGE) {
  test(`clients with ${describeSize(letters)} steps are distinguished even if the key omits them`, () => {
    const agrees = fc.property(tables.map(ownSteps), (next) => {
      const world = worldOf(letters, next, ({ n }) => `${n}`);
      assert.deepEqual(countByMerging(world), countExactly(letters, next));
    });
    fc.assert(agrees, { seed: 1, numRuns: 2, endOnFailure: true });
  });
}
