// Lets the learner play a board with its letters straight after Shift+Enter. The board doesn't get the
// focus, because its frame would then keep Shift+Enter and the arrow keys from the notebook.
import { viewOf } from '../common/scrolling.mjs';
/** @import { Cell, Panel } from '../api.js' */

const POLL_MS = 50;
/** We stop waiting for a board if its cell hasn't been running for this long. */
const LOADING_MS = 10_000;

/** For each cell whose board is about to be replaced, the keys that wait for the new board. @type {WeakMap<Cell, KeyboardEvent[]>} */
const earlyKeys = new WeakMap();

/**
 * Presses the button that a key stands for, and returns whether a board has such a button. If the
 * board isn't ready yet, it keeps the key for that board, and returns true.
 *
 * @param {Panel} panel @param {KeyboardEvent} event
 */
export function pressOnBoard(panel, event) {
  const { key, ctrlKey, metaKey, altKey } = event;
  if (ctrlKey || metaKey || altKey || !/^(\S|Backspace)$/.test(key)) return false;
  const { widgets, activeCellIndex } = panel.content;
  const cells = [widgets[activeCellIndex], widgets[activeCellIndex - 1]].filter(Boolean);
  const waiting = cells.map((cell) => earlyKeys.get(cell)).find(Boolean);
  waiting?.push(event);
  if (waiting) return true;
  const cell = cells.find((each) => showsBoard(panel, each));
  return cell !== undefined && press(cell, event);
}

/**
 * If a cell that is about to run has a board, this collects the learner's keys until the new board
 * has loaded, and then presses them. They would otherwise be lost, and A and B would add cells.
 *
 * @param {Cell} cell
 */
export async function awaitNewBoard(cell) {
  const { model } = cell;
  if (earlyKeys.has(cell) || !hasBoard(cell)) return;
  /** @type {KeyboardEvent[]} */
  const keys = [];
  earlyKeys.set(cell, keys);
  const oldOutput = model.outputs?.get(0);
  for (let deadlineMs = Date.now() + LOADING_MS; cell.model && Date.now() < deadlineMs;) {
    const isLoading = hasBoard(cell) && !frameOf(cell)?.contentDocument?.querySelector('button');
    if (model.executionState === 'running') deadlineMs = Date.now() + LOADING_MS;
    else if (model.outputs?.get(0) !== oldOutput && !isLoading) break;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  earlyKeys.delete(cell);
  for (const key of keys) press(cell, key);
}

/** Returns whether the cell's board has a button for the key. @param {Cell} cell @param {KeyboardEvent} event */
function press(cell, event) {
  const board = frameOf(cell)?.contentDocument;
  // The id of a move's button is its letter.
  const ids = event.key === 'Backspace' ? ['undo'] : lettersOf(event);
  const [button] = ids.flatMap((id) => board?.getElementById(id) ?? []);
  if (!button) return false;
  // A move takes the focus into the frame, so we take it back.
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  button.click();
  focused?.focus({ preventScroll: true });
  return true;
}

/**
 * Returns the letters that a key may stand for, with the best match first. A key of a non-Latin layout
 * also stands for the Latin letter of its `keyCode`, as it does in JupyterLab's shortcuts. The game has
 * the same rule, and `keys.unit.test.ts` tests both copies.
 *
 * @param {{ key: string, keyCode: number }} event
 */
export function lettersOf({ key, keyCode }) {
  const letters = [key, key.toUpperCase(), key.toLowerCase()];
  const latin = String.fromCharCode(keyCode);
  if (/[\p{ASCII}\p{Script=Latin}]/u.test(key) || !/[A-Z]/.test(latin)) return letters;
  const cases = [latin.toLowerCase(), latin];
  return [...letters, ...(key === key.toLowerCase() ? cases : cases.reverse())];
}

/** @param {Cell} cell */
const frameOf = (cell) => cell.node.querySelector('iframe');

/** The outputs tell this even if they are folded. @param {Cell} cell */
const hasBoard = ({ model }) => JSON.stringify(model.outputs?.toJSON() ?? []).includes('data-game');

/** Returns whether a cell has a board that is on the screen. @param {Panel} panel @param {Cell} cell */
function showsBoard(panel, cell) {
  const box = frameOf(cell)?.getBoundingClientRect();
  const view = viewOf(panel);
  return box !== undefined && box.bottom > view.top && box.top < view.bottom;
}
