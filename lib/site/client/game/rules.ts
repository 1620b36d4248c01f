import groupBy from 'lodash/groupBy';
import isEmpty from 'lodash/isEmpty';
import sumBy from 'lodash/sumBy';
import { accountMergeKey } from '../../../sim/account-merge-key';
import { accountWorld, runOrdering } from '../../../sim/account';
import { AccountRun } from '../../../sim/account-run';
import { countByMerging } from '../../../explore/explore';
import { lettersLeft } from '../../../explore/orderings';
import type { LockOrStorage, Step, Trace, TraceRow } from '../../../sim/trace';
import type { Fencing } from '../../../sim/storage';

/** The name of each level, which says how the storage service protects the account. */
export const LEVELS: Record<Fencing, string> = {
  NONE: 'no fencing',
  WRITES_ONLY: 'fenced writes',
  READS_AND_WRITES: 'fenced reads and writes',
  VERSION: 'version numbers',
};

/** A game is its rules and the steps so far, written as a word. So undo only shortens the word. */
export interface Game {
  storage: Fencing;
  steps?: readonly Step[];
  word: string;
}

/** Opens a link's game, such as `#NONE,AAPBBB`, and plays it as far as it goes. Names of steps may follow. */
export function openGame(link: string): Game {
  const [storage, word = '', ...steps] = link.slice(1).split(',');
  const game: Game = {
    storage: Object.hasOwn(LEVELS, storage) ? (storage as Fencing) : 'NONE',
    word: '',
  };
  if (steps.length > 0) game.steps = steps as Step[];
  try {
    for (const letter of word) if (letter in movesOf(game)) game.word += letter;
    oddsOf(game);
    return game;
  } catch {
    return { storage: 'NONE', word: '' }; // The link was cut off, so its steps make no sense.
  }
}

export const linkOf = ({ storage, word, steps = [] }: Game): string =>
  `#${[storage, word, ...steps]}`;

export function nextLevel({ storage }: Game): Fencing | undefined {
  const levels = Object.keys(LEVELS) as Fencing[];
  return levels[levels.indexOf(storage) + 1];
}

/** The run so far. When nothing more can be decided, it's told to its end. */
export function traceOf(game: Game): Trace<LockOrStorage> {
  return isOver(game) ? runOrdering(game.word, game) : runOf(game, []).trace();
}

/** What the player can let happen next, by its letter. */
export function movesOf(game: Game): Record<string, string> {
  const left = leftIn(game);
  const { clients, steps } = runOf(game);
  const moves: Record<string, string> = {};
  for (const [name, adds] of Object.entries({ A: 50, B: 10 })) {
    const { next = 0, lastRead } = clients[name] ?? {};
    const says: Record<Step, string> = {
      acquire: 'requests the lock',
      read: 'reads the balance',
      check: 'confirms its lease',
      renew: 'renews its lease',
      write: `writes ${(lastRead?.balance ?? 0) + adds}`,
    };
    if (left[name] > 0) moves[name] = says[steps[next]];
  }
  if (left.P > 0 && !isEmpty(moves)) moves.P = '15 seconds pass';
  return moves;
}

export const isOver = (game: Game) => isEmpty(movesOf(game));

/** In how many of the ways to go on an update is lost. */
export function oddsOf(game: Game): { lost: number; of: number } {
  const { violations, orderings } = countByMerging({
    ...accountWorld({ ...game, letters: leftIn(game) }),
    start: () => runOf(game),
    mergeKey: accountMergeKey,
  });
  return { lost: violations, of: orderings };
}

/** How many steps it takes to lose an update, and in how many ways so few are enough. Some rules prevent it. */
export function shortestLoss(rules: Game): { steps: number; ways: number } | undefined {
  let games = [{ ...rules, word: '', ways: 1 }];
  for (let steps = 1; games.length > 0; steps += 1) {
    games = games.flatMap((game) =>
      Object.keys(movesOf(game)).map((letter) => ({ ...game, word: game.word + letter })),
    );
    const ways = sumBy(games, (game) => (runOf(game).lostUpdate ? game.ways : 0));
    if (ways > 0) return { steps, ways };
    // With many steps there are too many words to play each.
    const same = groupBy(games, (game) => accountMergeKey(runOf(game), leftIn(game)));
    games = Object.values(same).map((each) => ({ ...each[0], ways: sumBy(each, 'ways') }));
  }
  return undefined;
}

function runOf(game: Game, rows?: TraceRow<LockOrStorage>[]): AccountRun {
  const run = new AccountRun(game, rows);
  for (const letter of game.word) run.step(letter);
  return run;
}

const leftIn = (game: Game) => lettersLeft(accountWorld(game).letters, game.word);
