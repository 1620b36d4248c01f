// Lets the learner play a board with its letters straight after Shift+Enter. The board doesn't get the
// focus, because its frame would then keep Shift+Enter and the arrow keys from the notebook.
import { viewOf } from './scrolling.mjs';
/** @import { Panel } from './api.js' */

/**
 * Presses the button that a key stands for, and returns whether a board has such a button.
 *
 * @param {Panel} panel @param {KeyboardEvent} event
 */
export function pressOnBoard(panel, { key, ctrlKey, metaKey, altKey, target }) {
  const board = boardInView(panel);
  if (!board || ctrlKey || metaKey || altKey) return false;
  // The id of a move's button is its letter.
  const ids = key === 'Backspace' ? ['undo'] : [key, key.toUpperCase(), key.toLowerCase()];
  const [button] = ids.flatMap((id) => board.getElementById(id) ?? []);
  if (!button) return false;
  button.click();
  // A move takes the focus into the frame, so we take it back.
  /** @type {HTMLElement} */ (target).focus({ preventScroll: true });
  return true;
}

/** Returns the board of the selected cell or of the cell above it, if that board is on the screen. @param {Panel} panel */
function boardInView(panel) {
  const { widgets, activeCellIndex } = panel.content;
  const view = viewOf(panel);
  const frames = [widgets[activeCellIndex], widgets[activeCellIndex - 1]].flatMap(
    (cell) => cell?.node.querySelector('iframe') ?? [],
  );
  return frames.find((frame) => {
    const { top, bottom } = frame.getBoundingClientRect();
    return bottom > view.top && top < view.bottom;
  })?.contentDocument;
}
