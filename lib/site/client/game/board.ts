import escape from 'lodash/escape';
import { accountWorld } from '../../../sim/account';
import { countOrderings } from '../../../explore/orderings';
import type { Fencing } from '../../../sim/storage';
import { beads } from '../draw/beads';
import { drawRunOnPage } from '../draw/run';
import { typeset } from '../draw/typeset';
import { playedIn, winsAgainst } from './progress';
import {
  type Game,
  isOver,
  LEVELS,
  movesOf,
  nextLevel,
  oddsOf,
  shortestLoss,
  traceOf,
} from './rules';

export interface Board {
  game: Game;
  showsOdds: boolean;
  /** Whether the game repeats the ordering that won the previous level. */
  isReplay: boolean;
}

/** After this many games on a level that can't be won, the player is told that it can't. */
const TRIES = 3;

const RULES = `<div class="rules"><p>An account holds 100. Client <b class="A">A</b> wants to add 50 and client <b class="B">B</b> wants to add 10, so the balance should end at 160. Each client acquires the lock, reads the balance, and writes the new balance.</p>
<p><strong>Your goal is to cause a lost update,</strong> in which one deposit overwrites the other. Use the buttons to choose who takes the next step. You can also let 15 seconds pass, which is so long that the current lease expires and the other client can acquire the lock.</p></div>`;

const LEVEL_RULES: Record<Fencing, string> = {
  NONE: 'On this level, the storage service accepts every request.',
  WRITES_ONLY: 'Storage rejects a write if it has accepted a write with a higher token.',
  READS_AND_WRITES: 'Storage rejects a read or a write if it has already seen a higher token.',
  VERSION: 'Storage rejects a write if another client has written since the writer’s read.',
};

/** Returns the game as HTML. The id of each button names the action that it performs. */
export function drawBoard(board: Board): string {
  const { game, showsOdds } = board;
  const { storage, steps, ordering } = game;
  const { rows, lostUpdate } = traceOf(game);
  const last = rows.at(-1);
  const disabled = ordering ? '' : ' disabled';
  const ownSteps = steps ? `, steps: ['${steps.join("', '")}']` : '';
  return typeset(`
${RULES}
<p class="levels">Level: ${levels(game)}</p>
<p class="par">${LEVEL_RULES[storage]}</p>
<div class="next" role="status"><span class="unseen">${last ? escape(`${last.who} ${last.says}`) : ''}</span>${isOver(game) ? ending(board) : moves(board)}</div>
<p class="word">${beads(ordering + (lostUpdate ? '*' : ''))}
<span><button id="undo"${disabled}>Undo</button> <button id="restart"${disabled}>Restart</button></span></p>
<div class="result">${drawRunOnPage({ rows, lanes: ['lock', 'A', 'B', 'storage'] })}</div>
<p class="par">${par(game)} <label><input type="checkbox" id="odds"${showsOdds ? ' checked' : ''}> Show the odds</label></p>
<p class="par as-code">To repeat this run in a lesson, use <code>runOrdering('${ordering}', { storage: '${storage}'${escape(ownSteps)} })</code></p>`);
}

function levels(game: Game): string {
  const buttons = (Object.keys(LEVELS) as Fencing[]).map((storage) => {
    const isDone = winsAgainst(storage, game).length > 0 || hasTriedEnough({ ...game, storage });
    return `<button id="${storage}" aria-pressed="${storage === game.storage}">${LEVELS[storage]}${isDone ? ' ✓' : ''}</button>`;
  });
  return buttons.join(' ');
}

/** Returns a button for each possible step. Its background can show the odds of a lost update. */
function moves({ game, showsOdds }: Board): string {
  const buttons = Object.entries(movesOf(game)).map(([letter, says]) => {
    const { lost, of } = oddsOf({ ...game, ordering: game.ordering + letter });
    const odds = showsOdds ? `<small>${lost} of ${of} orderings lose an update</small>` : '';
    const style = showsOdds ? ` style="--odds: ${(lost / of) * 100}%"` : '';
    const who = letter === 'P' ? '' : `<b class="${letter}">${letter}</b> `;
    return `<button id="${letter}" class="${letter}"${style}>${who}${says}${odds}</button>`;
  });
  return buttons.join(' ');
}

/** Returns the verdict on a finished game, and a button to continue. */
function ending(board: Board): string {
  const { game } = board;
  const next = nextLevel(game);
  const goesOn = next && (traceOf(game).lostUpdate || hasTriedEnough(game));
  const button = goesOn
    ? `<button id="replay">Replay this ordering with ${LEVELS[next]}</button>`
    : '<button id="again">Try another ordering</button>';
  return `<strong>${verdict(board)}</strong> ${button}`;
}

function verdict({ game, isReplay }: Board): string {
  const { lostUpdate, finalBalance } = traceOf(game);
  if (!lostUpdate) {
    const what = isReplay ? 'On this level, your ordering loses no update' : 'No update was lost';
    return `${what}. The final balance is ${finalBalance}.`;
  }
  const balance = `The balance is ${finalBalance} instead of 160.`;
  if (isReplay) return `Your ordering wins this level too. ${balance}`;
  const what = playedIn(game).includes(game.ordering) ? 'You won' : 'An update was lost';
  return `${what} in ${game.ordering.length} steps. ${balance}`;
}

function par(game: Game): string {
  const shortest = shortestLoss(game);
  if (!shortest) {
    if (!hasTriedEnough(game)) return 'Can you still cause a lost update on this level?';
    return `You can’t win this level, because none of its ${countOrderings(accountWorld(game).letters)} orderings loses an update.`;
  }
  const found = winsAgainst(game.storage, game).filter(({ length }) => length === shortest.steps);
  if (found.length === 0) return `The shortest winning ordering has ${shortest.steps} steps.`;
  return `You’ve found ${found.length} of the ${shortest.ways} shortest winning orderings.`;
}

const hasTriedEnough = (game: Game) => playedIn(game).length >= TRIES && !shortestLoss(game);
