// Decides which keys are kept from JupyterLab in order to protect the course's cells.
import { withoutAddedCells } from '../common/notebooks.mjs';

/**
 * @typedef {Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'>} Key
 *
 * @typedef {object} Press
 * @property {Key} event
 * @property {string} keystroke JupyterLab's name for the key and its modifiers, such as `Shift M`
 * @property {boolean} hasShortcut whether one of JupyterLab's shortcuts begins with this keystroke
 * @property {number} sinceTakenMs how long ago a key was last kept from JupyterLab
 *
 * @typedef {{ cells: { id: string }[], selected: { id: string }[], activeIndex: number, undoRemovesCell: boolean, redoRemovesCell: boolean }} Selection
 */

/**
 * These keys change the selected cells. C is here because V would then paste a second stub or answer,
 * and Shift+A and Shift+B because they would turn a stray ordering into a heading.
 */
const CHANGING_KEYS = [
  ...'XCDYMR123456',
  'Shift A',
  'Shift B',
  'Ctrl Shift ArrowUp',
  'Ctrl Shift ArrowDown',
];

/** If only one cell is selected, these keys merge it with the cell at this distance below it. */
const MERGING_KEYS = new Map([
  ['Shift M', 1],
  ['Ctrl Shift M', 1],
  ['Ctrl Backspace', -1],
]);

/** This key splits the cell that is being edited. Browsers use it to zoom out. */
export const SPLITTING_KEY = 'Ctrl Shift -';

/** A key that follows an ignored key within this time is part of the same stray line, unless Escape or a click has ended it. */
const TYPING_PAUSE_MS = 1_000;

/** @param {Press} press @param {Selection} selection @returns {'allow' | 'refuse' | 'refuse silently'} */
export function judgeKey({ event, keystroke, hasShortcut, sinceTakenMs }, selection) {
  if (withoutAddedCells(selection.cells).length === 0) return 'allow';
  // The rest of a stray line would add cells and offer to restart the kernel, and its Enter would
  // send the next line into the selected cell.
  if (isTyping(event) && sinceTakenMs < TYPING_PAUSE_MS) return 'refuse silently';
  // A line may begin with a harmless shortcut, so any character without a shortcut also reveals it.
  const isStray = isCharacter(event) && event.key !== ' ' && !hasShortcut;
  return isStray || endangersCourse(keystroke, selection) ? 'refuse' : 'allow';
}

/** Alt and Ctrl usually belong to the browser's shortcuts, but together they stand for AltGr. @param {Key} event */
function isCharacter({ key, ctrlKey, metaKey, altKey }) {
  return key.length === 1 && !metaKey && ctrlKey === altKey;
}

/** @param {Key} event */
export function runsCell({ key, shiftKey, ctrlKey, metaKey }) {
  return key === 'Enter' && (shiftKey || ctrlKey || metaKey);
}

/** @param {Key} event */
function isTyping(event) {
  const isPlain = !(event.shiftKey || event.ctrlKey || event.metaKey || event.altKey);
  return isCharacter(event) || (isPlain && ['Enter', 'Backspace'].includes(event.key));
}

/** @param {string} keystroke @param {Selection} selection */
function endangersCourse(keystroke, selection) {
  const { cells, selected, activeIndex } = selection;
  const distance = MERGING_KEYS.get(keystroke);
  const neighbour = distance && selected.length === 1 && cells[activeIndex + distance];
  if (withoutAddedCells(neighbour ? [...selected, neighbour] : selected).length === 0) return false;

  // After a learner has deleted their own cell, a cell of the course is selected, and Z must still work.
  if (keystroke === 'Z') return selection.undoRemovesCell;
  if (keystroke === 'Shift Z') return selection.redoRemovesCell;
  return distance !== undefined || [...CHANGING_KEYS, SPLITTING_KEY].includes(keystroke);
}
