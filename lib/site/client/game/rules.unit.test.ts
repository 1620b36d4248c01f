import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gamesOfLevel } from '../../test/puzzles';
import type { ListedLevel } from './level';
import { LEVELS, nextStepIn, traceOf, withFix } from './rules';

for (const [storage, next] of [
  ['NONE', 'WRITES_ONLY'],
  ['WRITES_ONLY', 'READS_AND_WRITES'],
] as const) {
  test(`a win with ${LEVELS[storage]} is replayed with ${LEVELS[next]}, and loses no update`, () => {
    const wins = gamesOfLevel({ name: storage } as ListedLevel).filter(({ isWon }) => isWon);
    assert.ok(wins.length > 0);
    for (const { ordering } of wins) {
      const fixed = withFix({ storage, ordering });
      assert.deepEqual([fixed.storage, traceOf(fixed).finalBalance], [next, 160], ordering);
      assert.ok(traceOf({ ...fixed, storage }).lostUpdate, ordering);
      const winsNextLevel = traceOf({ storage: next, ordering }).lostUpdate;
      assert.equal(fixed.ordering !== ordering, winsNextLevel, ordering);
    }
  });
}

test('a client that finds the lock held stays at its first step', () => {
  const stepsAfter = (ordering: string): (number | undefined)[] =>
    ['A', 'B'].map((client) => nextStepIn({ storage: 'NONE', ordering }, client));
  assert.deepEqual(['A', 'AB', 'ABAA'].map(stepsAfter), [
    [1, 0],
    [1, 0],
    [undefined, 0],
  ]);
});
