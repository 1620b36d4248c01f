// Plays a model's graph of moves in tests, in memory or by clicking on a board.
import assert from 'node:assert/strict';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { Model } from '../../explore/model';
import { orderings } from '../../explore/orderings';
import { mustHold, type World } from '../../explore/world';
import { explore } from '../../show/explore';
import type { MoveGraph } from '../../show/move-graph';
import { positionAfter } from '../client/game/graph';
import type { ListedLevel } from '../client/game/level';
import { type Game, isOver, movesOf, openGame, traceOf } from '../client/game/rules';

export const PHONE = { viewport: { width: 390, height: 760 } };

/** Returns every complete game that a player can play. */
export function gamesOf(graph: MoveGraph, ordering = ''): { ordering: string; isWon: boolean }[] {
  const { moves, violates } = positionAfter(graph, ordering);
  const letters = Object.keys(moves);
  if (letters.length === 0) return [{ ordering, isWon: violates !== undefined }];
  return letters.flatMap((letter) => gamesOf(graph, ordering + letter));
}

/** Returns every complete game of a puzzle or of the account game. */
export const gamesOfLevel = ({ name, graph }: ListedLevel): ReturnType<typeof gamesOf> =>
  graph ? gamesOf(graph) : accountGames(openGame(`#${name}`));

function accountGames(game: Game): ReturnType<typeof gamesOf> {
  if (isOver(game)) return [{ ordering: game.ordering, isWon: traceOf(game).lostUpdate }];
  return Object.keys(movesOf(game)).flatMap((letter) =>
    accountGames({ ...game, ordering: game.ordering + letter }),
  );
}

/** Returns the levels that the game's page contains. */
export async function levelsOf(page: Page): Promise<ListedLevel[]> {
  return JSON.parse((await page.locator('#levels').textContent())!);
}

/**
 * Asserts that an ordering wins the game exactly if it violates a property, that `explore` counts
 * the same number of violations, and that every game that can be won stands for such an ordering.
 */
export function assertAgreement<State>(world: World<State>, graph: MoveGraph): void {
  const model = new Model(world);
  const wins = new Set<string>();
  let violations = 0n;
  for (const ordering of orderings(world.letters)) {
    const { holds } = model.playToEnd(ordering);
    const isViolation = model.properties.some((each, i) => mustHold(each) && !holds[i]);
    let position = graph.positions.at(-1)!;
    let played = '';
    // Padding has no button, so it is skipped. The full stop is the button that ends a run early.
    for (const letter of `${ordering}.`) {
      if (!(letter in position.moves)) continue;
      position = graph.positions[position.moves[letter][1]];
      played += letter;
    }
    assert.equal(position.violates !== undefined, isViolation, ordering);
    if (!isViolation) continue;
    violations += 1n;
    wins.add(played);
  }
  assert.equal(violations, explore(world).violations);
  const winnable = gamesOf(graph).filter(({ isWon }) => isWon);
  assert.deepEqual(wins, new Set(winnable.map(({ ordering }) => ordering)));
}

/** Clicks the button of each step. */
export async function clickThrough(board: Page | FrameLocator, ordering: string): Promise<void> {
  for (const letter of ordering) {
    await board.locator(`.next button[id=${JSON.stringify(letter)}]`).click();
  }
}

/** Wins the puzzle in a cell's frame, whose board must be at the start. */
export async function winPuzzleIn(frame: Locator): Promise<void> {
  await frame.scrollIntoViewIfNeeded();
  const graph: MoveGraph = JSON.parse((await frame.getAttribute('data-moves'))!);
  const board = frame.contentFrame();
  assert.ok(await board.locator('#undo').isDisabled());
  await clickThrough(board, gamesOf(graph).find(({ isWon }) => isWon)!.ordering);
  await board.getByText('You won in').waitFor();
  const hidden = await board
    .locator('.so-far')
    .evaluate((each) => each.scrollHeight - each.clientHeight);
  assert.equal(hidden, 0, `After the win, ${hidden} px of the run are out of sight.`);
}
