// Addresses and saved progress name a level and an ordering, so both have to keep their meaning.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { parseNotebook } from '../../grade/runner/read-notebook';
import type { MoveGraph } from '../../show/move-graph';
import { CURRENT_RELEASE, git, needsHistory } from '../../test/release';
import { possibleMoves } from '../client/game/graph';
import { gamesOf } from '../test/puzzles';
import { graphIn, listLevels } from './levels';

describe("the latest release's levels", needsHistory, () => {
  const files = git('grep', '-l', 'data-moves=', CURRENT_RELEASE, '--', 'notebooks').trim();
  const released = new Map<string, MoveGraph>();
  for (const cell of files.split('\n').flatMap((file) => parseNotebook(git('show', file)).cells)) {
    const { level } = Object(cell.metadata?.lease_lab);
    if (level) released.set(level.name, graphIn(cell)!);
  }
  const levels = listLevels();

  test('all released levels are still listed', () => {
    const names = ['NONE', 'WRITES_ONLY', 'READS_AND_WRITES', 'VERSION', ...released.keys()];
    assert.ok(names.length >= 16);
    assert.deepEqual(
      names.filter((name) => !levels.some((level) => level.name === name)),
      [],
    );
  });

  for (const [name, before] of released) {
    test(`every released ordering of ${name} can still be played, and has the same outcome`, () => {
      const graph = levels.find((level) => level.name === name)!.graph!;
      const outcomes = new Map(gamesOf(graph).map(({ ordering, isWon }) => [ordering, isWon]));
      for (const { ordering, isWon } of gamesOf(before)) {
        assert.equal(possibleMoves(graph, ordering), ordering);
        assert.equal(outcomes.get(ordering), isWon, ordering);
      }
    });
  }
});
