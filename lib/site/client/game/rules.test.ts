import assert from 'node:assert/strict';
import { test } from 'node:test';
import { timeline } from '../../../show/timeline';
import { accountWorld, runOrdering } from '../../../sim/account';
import { countOrderings, orderings } from '../../../explore/orderings';
import {
  type Game,
  isOver,
  LEVELS,
  movesOf,
  oddsOf,
  openGame,
  shortestLoss,
  traceOf,
} from './rules';

const RULES = [...Object.keys(LEVELS), 'NONE,,acquire,read,check,write'].map((rules) =>
  openGame(`#${rules}`),
);

for (const rules of RULES) {
  const { letters } = accountWorld(rules);
  const name = [rules.storage, ...(rules.steps ?? [])].join(' ');
  const positions = [...positionsAfter(rules)];

  test(`${name}: every game ends as runOrdering says, and its run links to it`, () => {
    const games = positions.filter(isOver);
    assert.equal(games.length, countOrderings(letters));
    for (const game of games) {
      const run = runOrdering(game.word, rules);
      assert.deepEqual(traceOf(game).rows, run.rows);
      const [, link] = /play\.html(#[^"]+)/.exec(timeline(run).html) ?? [];
      assert.deepEqual(link && openGame(link), run.lostUpdate ? game : undefined);
    }
  });

  test(`${name}: the odds of every move are what playing all orderings gives`, () => {
    const words = [...orderings(letters)];
    const losses = words.filter((word) => runOrdering(word, rules).lostUpdate);
    for (const game of positions) {
      const begins = (word: string) => word.startsWith(game.word);
      const expected = { lost: losses.filter(begins).length, of: words.filter(begins).length };
      assert.deepEqual(oddsOf(game), expected, game.word);
    }
  });

  test(`${name}: no game is lost in fewer steps than the game says`, () => {
    const lost = positions.filter((game) => traceOf(game).lostUpdate);
    const steps = Math.min(...lost.map(({ word }) => word.length));
    const ways = lost.filter(({ word }) => word.length === steps).length;
    assert.deepEqual(shortestLoss(rules), ways > 0 ? { steps, ways } : undefined);
  });
}

test('a link that was cut off opens a game, too', () => {
  const link = '#NONE,AAAPBBBBA,acquire,read,check,write';
  for (let length = 0; length <= link.length; length += 1) {
    assert.ok(LEVELS[openGame(link.slice(0, length)).storage]);
    shortestLoss(openGame(link.slice(0, length)));
  }
});

/** Every position that a player can reach. */
function* positionsAfter(game: Game): Generator<Game> {
  yield game;
  for (const letter in movesOf(game)) {
    yield* positionsAfter({ ...game, word: game.word + letter });
  }
}
