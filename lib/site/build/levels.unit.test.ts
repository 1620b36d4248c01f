import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import type { World } from '../../explore/world';
import { parseNotebook, sourceOf } from '../../grade/runner/read-notebook';
import { moveGraph } from '../../show/move-graph';
import { chanceOfWinning, positionAfter, replayOn } from '../client/game/graph';
import { compileCell } from '../client/worker/compile';
import * as library from '../client/worker/library';
import { assertAgreement, gamesOf } from '../test/puzzles';
import { listLevels } from './levels';
import { analyseCells } from './needs';
import { needsShipped, shippedCourse } from '../../test/shipped';

describe("the game's levels", needsShipped(), () => {
  process.chdir(shippedCourse());
  const levels = listLevels();
  const puzzles = levels.filter(({ graph }) => graph);
  const chances = puzzles.map(({ graph }) => chanceOfWinning(graph!));

  test('every level has a unique name, a title, and a story that is short enough for a phone', () => {
    assert.ok(puzzles.length >= 12, `There are only ${puzzles.length} puzzles.`);
    assert.equal(new Set(levels.map(({ name }) => name)).size, levels.length);
    for (const { name, title, story } of levels) {
      assert.match(name, /^[\w-]+$/);
      assert.match(title, /\w/, name);
      assert.match(story, /\w/, name);
      assert.ok(story.split(' ').length <= 100, story);
    }
  });

  test('random clicking wins no puzzle often, and at least three of them rarely', () => {
    const tooEasy = puzzles.filter((_, i) => chances[i] > 0.35).map(({ name }) => name);
    assert.deepEqual(tooEasy, []);
    assert.ok(chances.filter((chance) => chance < 0.1).length >= 3, chances.join(', '));
  });

  test('the deposit comes first, then other designs, and then the real incidents', () => {
    const chapters = [...new Set(levels.map(({ chapter }) => chapter))];
    assert.deepEqual(chapters, ['The lost deposit', 'Other designs', 'Real incidents']);
    const places = levels.map(({ chapter }) => chapters.indexOf(chapter));
    assert.deepEqual(places, places.toSorted());
    assert.match(
      levels.map(({ name }) => name).join(),
      /^NONE,WRITES_ONLY,READS_AND_WRITES,VERSION/,
    );
  });

  for (const { name, chapter, graph, ending, fixed } of puzzles) {
    test(`the level ${name} names its harms, every party's steps, its fix and any report`, () => {
      const { goal, harms, parties } = graph!.briefing!;
      for (const text of [goal, ending!.fix, ...graph!.goals.map((each) => harms[each])]) {
        assert.match(text, /\w/);
      }
      const letters = graph!.positions.flatMap(({ moves }) => Object.keys(moves));
      const unexplained = letters.filter((each) => !parties.some((p) => p.letters.includes(each)));
      assert.deepEqual(unexplained, []);
      if (chapter === 'Real incidents') assert.match(ending!.incident!.url, /^https:/);
    });

    test(`with the fix, every win of the level ${name} runs to an end without harm`, () => {
      for (const { ordering } of gamesOf(graph!).filter(({ isWon }) => isWon)) {
        const { kept, added } = replayOn(fixed!, ordering);
        const { moves, violates } = positionAfter(fixed!, kept + added);
        assert.deepEqual([moves, violates], [{}, undefined], ordering);
      }
    });
  }

  for (const { name, graph, lesson } of puzzles) {
    test(`the level ${name} and explore agree on which orderings violate the property`, async () => {
      const world = await worldOf(lesson.address, lesson.cellId!);
      assert.equal(JSON.stringify(graph), JSON.stringify(moveGraph(world)));
      assertAgreement(world, graph!);
    });
  }
});

/** Runs a puzzle's cell after the cells whose names it uses, and returns its model. */
async function worldOf(address: string, id: string): Promise<World<unknown>> {
  const [page] = address.split('#');
  const notebook = parseNotebook(readFileSync(page.replace('.html', '.ipynb')));
  const cells = notebook.cells.filter(({ cell_type }) => cell_type === 'code');
  const sources = cells.map(sourceOf);
  const facts = analyseCells(sources);
  const index = cells.findIndex((cell) => cell.id === id);
  let code = compileCell(sources[index]);
  for (let i = index - 1; i >= 0; i -= 1) {
    const { needs, declares } = facts[i];
    const isUsed = needs === 'nothing' && declares.some((each) => code.includes(`${each}(`));
    if (isUsed) code = `${compileCell(sources[i])}\n{ ${code}\n}`;
  }
  const worlds: World<unknown>[] = [];
  const $import = () => ({
    ...library,
    findTheRace: (world: World<unknown>) => worlds.push(world),
  });
  const run = new Function('$import', '$declare', '$result', `return (async () => { ${code}\n})()`);
  await run($import, Boolean, Boolean);
  return worlds.at(-1)!;
}
