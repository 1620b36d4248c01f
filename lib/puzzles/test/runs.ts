// Replays a run of a puzzle as lines of text in tests, including the tests of incidents/.
import assert from 'node:assert/strict';
import countBy from 'lodash/countBy';
import { Model } from '../../explore/model';
import { puzzleOf } from '../../explore/puzzle';
import { mustHold, type World } from '../../explore/world';
import { drawStep, startRow } from '../../show/model-run';

/** Returns the larger world whose description contains these words. */
export const largerWorld = (board: World<unknown>, words: string): World<unknown> =>
  puzzleOf(board)!.larger.find(({ when }) => when.includes(words))!.world;

/** Returns the steps that the briefing lists for a party. */
export const briefedSteps = (board: World<unknown>, party: string): string[] =>
  puzzleOf(board)!.briefing.parties.find(({ name }) => name === party)!.steps;

/**
 * Asserts what the diagram of a complete ordering shows. Each step has a line with its arrow, its
 * sentence, `✗` if it was rejected, and the columns that it changed. As in the game, a party that
 * has to wait or has finished gets no line. The last lines say what the run violated or achieved.
 */
export function assertRun(world: World<unknown>, ordering: string, expected: string): void {
  assert.deepEqual(countBy(ordering), world.letters, `${ordering} is not a complete ordering.`);
  const state = world.start();
  let shown: Record<string, unknown> = {};
  const changesIn = (columns: Record<string, unknown> = {}): string => {
    const changed = Object.entries(columns).filter(([name, value]) => value !== shown[name]);
    shown = columns;
    return changed.map(([name, value]) => ` | ${name}: ${value}`).join('');
  };

  const lines = [`start${changesIn(startRow(world).storage)}`];
  for (const letter of ordering) {
    const { row, returned } = drawStep(world, state, letter);
    if (returned === undefined) continue;
    const arrow = row.to ? `${row.who} → ${row.to}` : row.who;
    lines.push(`${arrow}: ${row.says}${row.refused ? ' ✗' : ''}${changesIn(row.storage)}`);
  }
  const model = new Model(world);
  const { holds } = model.playToEnd(ordering);
  model.properties.forEach((property, i) => {
    if (mustHold(property) && !holds[i]) lines.push(`violated: ${property.name}`);
    if (!mustHold(property) && holds[i]) lines.push(`achieved: ${property.name}`);
  });
  assert.deepEqual(lines, expected.split(/\n\s*/));
}
