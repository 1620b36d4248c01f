// A level of the account game, in which two clients deposit money under one lock.
import escape from 'lodash/escape';
import mapValues from 'lodash/mapValues';
import { countOrderings } from '../../../explore/orderings';
import { accountWorld } from '../../../sim/account';
import { START_BALANCE, START_MS } from '../../../sim/account-run';
import { type Fencing, ProtectedAccount } from '../../../sim/storage';
import type { TraceRow } from '../../../sim/trace';
import { beads } from '../draw/beads';
import { ACCOUNT_GOAL, ACCOUNT_STORIES } from './account-stories';
import type { Level, ListedLevel, Move, Outcome, Replay } from './level';
import { playedIn, rememberPlayed, winsIn } from './progress';
import {
  type Game,
  isOver,
  LEVELS,
  linkOf,
  movesOf,
  nextStepIn,
  oddsOf,
  PAUSE,
  shortestLoss,
  stepsOf,
  traceOf,
  withFix,
} from './rules';

/** After this many games on a level that can't be won, the player is told that it can't. */
const TRIES = 3;

/** Returns the level that has a game's storage service and steps. */
export function accountLevel(rules: Game, listed?: ListedLevel): Level {
  const { storage, steps } = rules;
  const at = (ordering: string): Game => ({ ...rules, ordering });
  const ownSteps = steps ? `, steps: ['${steps.join("', '")}']` : '';
  const labels = { A: stepsOf(rules, 'A'), B: stepsOf(rules, 'B'), P: [PAUSE] };
  return {
    listed,
    story: ACCOUNT_STORIES[storage].story,
    goal: ACCOUNT_GOAL,
    parties: (['A', 'B'] as const).map((name) => ({ name, letters: name, steps: labels[name] })),
    labels: mapValues(labels, (all, letter) => all.map((says) => moveOf(says, letter))),
    variants: (Object.keys(LEVELS) as Fencing[]).map((id) => ({
      id,
      label: LEVELS[id],
      link: linkOf({ ...at(''), storage: id }),
      isCurrent: id === storage,
    })),
    link: (ordering) => linkOf(at(ordering)),
    moves: (ordering) => mapValues(movesOf(at(ordering)), moveOf),
    nextSteps: (ordering) => ['A', 'B'].map((client) => nextStepIn(at(ordering), client)),
    run: (ordering) => runOf(at(ordering)),
    odds(ordering) {
      const { lost, of } = oddsOf(at(ordering));
      return { share: lost / of, text: `${lost} of ${of} lose an update` };
    },
    outcome: (ordering) => outcome(at(ordering)),
    replay: (ordering) => replay(at(ordering)),
    par: () => par(rules),
    asCode: (ordering) =>
      `To repeat this run in a lesson, use <code translate="no">runOrdering('${ordering}', { storage: '${storage}'${escape(ownSteps)} })</code>`,
    remember(ordering) {
      if (isOver(at(ordering))) rememberPlayed(at(ordering));
    },
  };
}

/** Returns whether the player has won a level, or has been told that it can't be won. */
export const isDone = (game: Game): boolean => winsIn(game).length > 0 || hasTriedEnough(game);

function moveOf(says: string, letter: string): Move {
  const who = letter === 'P' ? '' : letter;
  return { who, says, colour: who };
}

function runOf(game: Game): ReturnType<Level['run']> {
  const { rows, lostUpdate } = traceOf(game);
  const start: TraceRow = {
    atMs: START_MS,
    who: '',
    says: 'At the start',
    muted: true,
    storage: new ProtectedAccount(START_BALANCE, game.storage).contents(),
  };
  const marked = [...game.ordering].map((letter, i) => {
    if (lostUpdate && i === game.ordering.length - 1) return `${letter}*`;
    const before = traceOf({ ...game, ordering: game.ordering.slice(0, i) });
    return rows[before.rows.length]?.refused ? `${letter}!` : letter;
  });
  const lanes = ['lock', 'A', 'B', 'storage'];
  return { rows: [start, ...rows], lanes, beads: beads(marked.join('')) };
}

function outcome(game: Game): Outcome {
  const { lostUpdate, finalBalance } = traceOf(game);
  if (lostUpdate) {
    const what = playedIn(game).includes(game.ordering) ? 'You won' : 'An update was lost';
    return {
      verdict: `${what} in ${game.ordering.length} steps.`,
      detail: `The balance is ${finalBalance} instead of 160, because one deposit overwrote the other.`,
      isComplete: true,
    };
  }
  const balance = `The final balance is ${finalBalance}.`;
  if (hasTriedEnough(game)) {
    const orderings = countOrderings(accountWorld(game).letters);
    return {
      verdict: '✓ This design is correct, so nobody can win this level.',
      detail: `${balance} None of the level’s ${orderings} orderings loses an update.`,
      isComplete: true,
    };
  }
  const tries = shortestLoss(game)
    ? ''
    : ` Once you have tried ${TRIES} different orderings, you will be told whether this level can be won. So far, you have tried ${playedIn(game).length}.`;
  return { verdict: 'No update was lost.', detail: balance + tries, isComplete: false };
}

function replay(game: Game): Replay | undefined {
  if (!traceOf(game).lostUpdate) return undefined;
  const fixed = withFix(game);
  const verdict = `With ${LEVELS[fixed.storage]}, this ordering ends with the correct balance of ${traceOf(fixed).finalBalance}.`;
  return { run: runOf(fixed), verdict, isSubstitute: fixed.ordering !== game.ordering };
}

function par(game: Game): string {
  const shortest = shortestLoss(game);
  if (!shortest) {
    return hasTriedEnough(game)
      ? 'This level has no winning ordering.'
      : 'Can you still cause a lost update on this level?';
  }
  const found = winsIn(game).filter(({ length }) => length === shortest.steps);
  if (found.length === 0) return `The shortest winning ordering has ${shortest.steps} steps.`;
  return `You’ve found ${found.length} of the ${shortest.ways} shortest winning orderings.`;
}

const hasTriedEnough = (game: Game) => playedIn(game).length >= TRIES && !shortestLoss(game);
