// Shows the result of the cell that the learner has just run, and the prediction that they have reached.
import { isOurs } from '../common/notebooks.mjs';
import { countActions, hold, release, viewOf } from '../common/scrolling.mjs';
/** @import { App, Cell, Packages, Panel } from '../api.js' */

/** If there is room, this much of a cell's code stays visible above its result. */
const CONTEXT_PX = 60;

/**
 * After Shift+Enter, JupyterLab keeps the next cell in view, so a tall result would lose its first
 * lines. An action that runs several cells, such as Run All, is left alone.
 *
 * @param {App} app @param {Packages} packages
 */
export function showResults({ commands, shell }, { NotebookActions }) {
  let lastAction = -1;
  NotebookActions.executionScheduled.connect((_, { notebook, cell }) => {
    const panel = /** @type {Panel} */ (notebook.parent);
    if (!isOurs(panel?.context)) return;
    if (countActions() === lastAction) return release(panel);
    lastAction = countActions();
    const isRunning = () => cell.model?.executionState === 'running';
    void hold(panel, () => distanceToResult(panel, cell), isRunning);
  });
  // A text cell is never scheduled, so we watch for the command that Shift+Enter runs.
  commands.commandExecuted.connect((_, { id }) => {
    const panel = /** @type {Panel} */ (shell.currentWidget);
    if (id !== 'notebook:run-cell-and-select-next' || countActions() === lastAction) return;
    if (!isOurs(panel?.context)) return;
    // A tall result or a long text may have kept the options of the cell just left below the window.
    const left = panel.content.widgets[panel.content.activeCellIndex - 1];
    const isCutOff = (endOfOptions(left) ?? 0) > viewOf(panel).bottom + 1;
    // A learner who has opened an option has seen the prediction. A fold that begins the cell isn't an option.
    const isUnseen = isCutOff && !lastBoxIn(left, 'p ~ details[open]');
    void hold(panel, () => (isUnseen ? distanceToQuestion(panel, left) : distanceToResult(panel)));
  });
}

/** Returns the scroll back to a prediction's question, if JupyterLab has passed it. @param {Panel} panel @param {Cell} cell */
function distanceToQuestion(panel, cell) {
  const question = lastBoxIn(cell, 'p:has(+ details)');
  return question && Math.min(question.top - viewOf(panel).top, 0);
}

/** Returns the shortest scroll that shows a cell's outputs and a selected prediction, or else their beginning. @param {Panel} panel @param {Cell} [cell] */
function distanceToResult(panel, cell) {
  const view = viewOf(panel);
  const outputs = [...(cell?.node.querySelectorAll('.jp-OutputArea-child') ?? [])]
    .map((output) => output.getBoundingClientRect())
    .filter(({ height }) => height > 0);
  const last = outputs.at(-1);
  // A verdict or an error comes last, and it matters more than a long log before it.
  const endsWithResult = cell && ['execute_result', 'error'].includes(lastOutputTypeOf(cell));
  const isFarDown = last && last.top - outputs[0].top > view.height / 2;
  const first = endsWithResult && isFarDown ? last : outputs[0];
  const { top = 0 } = first ?? panel.content.activeCell?.node.getBoundingClientRect() ?? {};
  const bottom = endOfPrediction(panel, top + view.height) ?? last?.bottom;
  if (bottom === undefined || (top >= view.top && bottom <= view.bottom)) return 0;
  const room = Math.min(Math.max(view.height - (bottom - top), 0), CONTEXT_PX);
  const toTop = top - room - view.top;
  return top < view.top - 1 ? toTop : Math.min(toTop, bottom - view.bottom);
}

/** Returns where the selected cell ends, if it is a prediction whose options end above `limit`. @param {Panel} panel @param {number} limit */
function endOfPrediction({ content: { activeCell: cell } }, limit) {
  if (!cell || (endOfOptions(cell) ?? Infinity) > limit) return undefined;
  return Math.min(cell.node.getBoundingClientRect().bottom, limit);
}

/** Returns where a cell's last option ends, if the cell is a prediction. @param {Cell} [cell] */
function endOfOptions(cell) {
  if (!cell?.model?.sharedModel.getSource().includes('**Right.**')) return undefined;
  return lastBoxIn(cell, 'details')?.bottom;
}

/** Returns the place of the last matching block of a text cell. @param {Cell} cell @param {string} selector */
function lastBoxIn({ node }, selector) {
  const blocks = node.querySelectorAll(`.jp-RenderedMarkdown > ${selector}`);
  return [...blocks].at(-1)?.getBoundingClientRect();
}

/** @param {Cell} cell */
function lastOutputTypeOf({ model }) {
  return model?.outputs?.get(model.outputs.length - 1)?.type ?? '';
}
