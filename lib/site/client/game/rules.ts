import groupBy from 'lodash/groupBy';
import isEmpty from 'lodash/isEmpty';
import sumBy from 'lodash/sumBy';
import { accountMergeKey } from '../../../sim/account-merge-key';
import { accountWorld, runOrdering } from '../../../sim/account';
import { AccountRun, ADDS } from '../../../sim/account-run';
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

/**
 * A game consists of its rules and the ordering so far, so undoing a step only removes a letter.
 */
export interface Game {
  storage: Fencing;
  steps?: readonly Step[];
  ordering: string;
}

/**
 * Returns the game for a link such as `#NONE,AAPBBB`, leaving out impossible moves. The names of
 * each client's steps may follow the ordering, separated by commas.
 */
export function openGame(link: string): Game {
  const [storage, ordering = '', ...steps] = link.slice(1).split(',');
  const game: Game = {
    storage: Object.hasOwn(LEVELS, storage) ? (storage as Fencing) : 'NONE',
    ordering: '',
  };
  if (steps.length > 0) game.steps = steps as Step[];
  try {
    for (const letter of ordering) if (letter in movesOf(game)) game.ordering += letter;
    oddsOf(game);
    return game;
  } catch {
    return { storage: 'NONE', ordering: '' }; // The link was cut off, so its steps make no sense.
  }
}

/** Returns the URL fragment from which `openGame` restores a game. */
export const linkOf = ({ storage, ordering, steps = [] }: Game): string =>
  `#${[storage, ordering, ...steps]}`;

/** Returns the run so far. Once the player has no move left, it includes the run's final events. */
export function traceOf(game: Game): Trace<LockOrStorage> {
  return isOver(game) ? runOrdering(game.ordering, game) : runOf(game, []).trace();
}

/** The label of the letter P. */
export const PAUSE = '15 seconds pass';

const STEP_LABELS: Record<Step, string> = {
  acquire: 'requests the lock',
  read: 'reads the balance',
  check: 'confirms its lease',
  renew: 'renews its lease',
  write: 'writes',
};

/** Returns a description of each step of a client's job. */
export function stepsOf(rules: Game, client: string): string[] {
  const write = `writes that balance + ${ADDS[client]}`;
  return runOf(rules).steps.map((step) => (step === 'write' ? write : STEP_LABELS[step]));
}

/** Returns a description of each possible next move, by its letter. */
export function movesOf(game: Game): Record<string, string> {
  const left = leftIn(game);
  const { clients, steps } = runOf(game);
  const moves: Record<string, string> = {};
  for (const name of ['A', 'B'].filter((each) => left[each] > 0)) {
    const { next = 0, lastRead } = clients[name] ?? {};
    const value = steps[next] === 'write' ? ` ${(lastRead?.balance ?? 0) + ADDS[name]}` : '';
    moves[name] = STEP_LABELS[steps[next]] + value;
  }
  if (left.P > 0 && !isEmpty(moves)) moves.P = PAUSE;
  return moves;
}

/** Returns the index of a client's next step, or undefined if it has no move left. */
export function nextStepIn(game: Game, client: string): number | undefined {
  return client in movesOf(game) ? (runOf(game).clients[client]?.next ?? 0) : undefined;
}

/** Returns whether the player has no move left. */
export const isOver = (game: Game) => isEmpty(movesOf(game));

/** Returns how many orderings continue from this position, and how many of them lose an update. */
export function oddsOf(game: Game): { lost: number; of: number } {
  const { violations, orderings } = countByMerging({
    ...accountWorld({ ...game, letters: leftIn(game) }),
    start: () => runOf(game),
    mergeKey: accountMergeKey,
  });
  return { lost: violations, of: orderings };
}

/**
 * Returns the fewest steps that lose an update, and how many orderings of that length do so. It
 * returns undefined if the rules prevent lost updates.
 */
export function shortestLoss(rules: Game): { steps: number; ways: number } | undefined {
  let games = [{ ...rules, ordering: '', ways: 1 }];
  for (let steps = 1; games.length > 0; steps += 1) {
    games = games.flatMap((game) =>
      Object.keys(movesOf(game)).map((letter) => ({ ...game, ordering: game.ordering + letter })),
    );
    const ways = sumBy(games, (game) => (runOf(game).lostUpdate ? game.ways : 0));
    if (ways > 0) return { steps, ways };
    // Equal states are merged, because a long game has too many orderings to play each of them.
    const same = groupBy(games, (game) => accountMergeKey(runOf(game), leftIn(game)));
    games = Object.values(same).map((each) => ({ ...each[0], ways: sumBy(each, 'ways') }));
  }
  return undefined;
}

/** In this ordering, A's stale write arrives after B's write, so fencing the writes is enough. */
const LATE_WRITE = 'AAPBBBA';

/**
 * Returns the game that replays a lost update with the next level's storage service. If the player's
 * ordering would win that level too, it has another ordering, so as not to give that level away.
 */
export function withFix(game: Game): Game {
  const storage = game.storage === 'NONE' ? 'WRITES_ONLY' : 'READS_AND_WRITES';
  const fixed: Game = { ...game, storage };
  return traceOf(fixed).lostUpdate ? { storage, ordering: LATE_WRITE } : fixed;
}

function runOf(game: Game, rows?: TraceRow<LockOrStorage>[]): AccountRun {
  const run = new AccountRun(game, rows);
  for (const letter of game.ordering) run.step(letter);
  return run;
}

const leftIn = (game: Game) => lettersLeft(accountWorld(game).letters, game.ordering);
