// Addresses and saved progress name a level and an ordering, so both have to keep their meaning.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { describe, test } from 'node:test';
import { parseNotebook, sourceOf } from '../../grade/runner/read-notebook';
import { compileCell as compileForKernel } from '../../kernel/compiler/compile';
import { Cells } from '../../kernel/runner/run';
import type { MoveGraph } from '../../show/move-graph';
import type { Shown } from '../../show/shown';
import { CURRENT_RELEASE, git, needsHistory } from '../../test/release';
import { possibleMoves } from '../client/game/graph';
import { compileCell as compileForPage } from '../client/worker/compile';
import * as library from '../client/worker/library';
import { gamesOf } from '../test/puzzles';
import { graphIn, listLevels } from './levels';

describe("the latest release's levels", needsHistory, () => {
  const files = git('grep', '-l', 'data-moves=', CURRENT_RELEASE, '--', 'notebooks').trim();
  const released = new Map<string, MoveGraph>();
  const designs: string[] = [];
  for (const cell of files.split('\n').flatMap((file) => parseNotebook(git('show', file)).cells)) {
    const { level } = Object(cell.metadata?.lease_lab);
    if (level) released.set(level.name, graphIn(cell)!);
    if (level && sourceOf(cell).includes('puzzles.')) designs.push(sourceOf(cell));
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

  test('a released design counts as untouched in any layout, in the kernel and on a page', async () => {
    assert.ok(designs.length >= 11);
    for (const source of designs.flatMap(layoutsOf)) {
      const inKernel = await new Cells(resolve('notebooks')).run(compileForKernel(source));
      for (const shown of [inKernel!.value, await runAsOnPage(source)]) {
        assert.match((shown as Shown).text, /^○ This design has a race/, source);
      }
    }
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

/** Returns a cell's text, and what a formatter or a learner might make of it without changing it. */
function layoutsOf(source: string): string[] {
  const code = source.replace(/\/\/.*/g, '');
  return [
    source,
    code.replaceAll("'", '"').replaceAll(';\n', '\r\n').replaceAll('  ', '\t'),
    code.replace(/(return|=>) (.*);/g, '$1 (\n$2 // Is this (still) right?\n);'),
    code.replace(/if (\(.*\)) (return .*)/g, 'if $1 {\n$2\n}'),
  ];
}

async function runAsOnPage(source: string): Promise<unknown> {
  const body = `return (async () => { ${compileForPage(source)}\n})()`;
  const results: unknown[] = [];
  const run = new Function('$import', '$declare', '$result', body);
  await run(
    () => library,
    Boolean,
    (result: unknown) => results.push(result),
  );
  return results[0];
}
