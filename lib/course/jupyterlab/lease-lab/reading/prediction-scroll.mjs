// Calculates the scrolling that keeps Shift+Enter from skipping a prediction. Here, a prediction is a
// text cell with a question, which is followed by a fold for each option.
import { distanceToShow, ROUNDING_PX, viewOf } from '../common/scrolling.mjs';
/** @import { Cell, Panel } from '../api.js' */

/** Only a prediction has this text, which is in the fold of its correct option. */
const CORRECT_OPTION = '**Right.**';

/**
 * Returns how far to scroll to show the selected cell, if it is a prediction. JupyterLab shows only the
 * beginning of that cell, which may leave some options out of sight.
 *
 * @param {Panel} panel
 */
export function distanceToPrediction(panel) {
  const cell = panel.content.activeCell;
  if (!cell) return 0;
  const { top } = cell.node.getBoundingClientRect();
  const bottom = bottomOfPrediction(panel, top);
  return bottom === undefined ? 0 : distanceToShow(panel, { top, bottom });
}

/**
 * Returns the selected prediction's lower edge, but no more than one window's height below `top`. It
 * returns `undefined` if the selected cell isn't a prediction, or if its options end further down.
 *
 * @param {Panel} panel @param {number} top
 */
export function bottomOfPrediction(panel, top) {
  const cell = panel.content.activeCell;
  if (!cell) return undefined;
  const windowBottom = top + viewOf(panel).height;
  const optionsBottom = bottomOfOptions(cell);
  if (optionsBottom === undefined || optionsBottom > windowBottom) return undefined;
  return Math.min(cell.node.getBoundingClientRect().bottom, windowBottom);
}

/**
 * Returns whether a cell is a prediction that the learner hasn't seen whole, because a tall result or
 * a long text has kept its options below the window.
 *
 * @param {Panel} panel @param {Cell} cell
 */
export function isUnseenPrediction(panel, cell) {
  const optionsBottom = bottomOfOptions(cell);
  if (optionsBottom === undefined) return false;
  const isCutOff = optionsBottom > viewOf(panel).bottom + ROUNDING_PX;
  // A fold before the first paragraph isn't an option, because it belongs to the puzzle above.
  const isAnswered = lastBoxIn(cell, 'p ~ details[open]') !== undefined;
  return isCutOff && !isAnswered;
}

/**
 * Returns how far to scroll back to a prediction's question, if JupyterLab has passed it.
 *
 * @param {Panel} panel @param {Cell} cell
 */
export function distanceBackToQuestion(panel, cell) {
  const question = lastBoxIn(cell, 'p:has(+ details)');
  return question ? Math.min(question.top - viewOf(panel).top, 0) : 0;
}

/** Returns where a cell's last option ends, if the cell is a prediction. @param {Cell} cell */
function bottomOfOptions(cell) {
  const isPrediction = cell.model?.sharedModel.getSource().includes(CORRECT_OPTION);
  return isPrediction ? lastBoxIn(cell, 'details')?.bottom : undefined;
}

/**
 * Returns the place of the last matching block of a text cell.
 *
 * @param {Cell} cell @param {string} selector
 */
function lastBoxIn({ node }, selector) {
  const blocks = node.querySelectorAll(`.jp-RenderedMarkdown > ${selector}`);
  return [...blocks].at(-1)?.getBoundingClientRect();
}
