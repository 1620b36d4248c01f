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
    if (isOurs(panel?.context)) void hold(panel, () => distanceToPrediction(panel));
  });
}

/** Returns the shortest scroll that shows a cell's outputs, or else their beginning. @param {Panel} panel @param {Cell} cell */
function distanceToResult(panel, cell) {
  const view = viewOf(panel);
  const outputs = [...cell.node.querySelectorAll('.jp-OutputArea-child')]
    .map((output) => output.getBoundingClientRect())
    .filter(({ height }) => height > 0);
  const last = outputs.at(-1);
  if (!last) return distanceToPrediction(panel);
  // A verdict or an error comes last, and it matters more than a long log before it.
  const endsWithResult = ['execute_result', 'error'].includes(lastOutputTypeOf(cell));
  const isFarDown = last.top - outputs[0].top > view.height / 2;
  const { top } = endsWithResult && isFarDown ? last : outputs[0];
  return distanceTo(view, top, endOfPrediction(panel, top) ?? last.bottom);
}

/** JupyterLab shows only the beginning of the next cell, which may leave some options out of sight. @param {Panel} panel */
function distanceToPrediction(panel) {
  const top = panel.content.activeCell?.node.getBoundingClientRect().top ?? 0;
  const bottom = endOfPrediction(panel, top);
  return bottom === undefined ? undefined : distanceTo(viewOf(panel), top, bottom);
}

/** Returns where the selected cell ends, if it is a prediction whose options fit in a window that begins at `top`. @param {Panel} panel @param {number} top */
function endOfPrediction(panel, top) {
  const cell = panel.content.activeCell;
  if (!cell?.model?.sharedModel.getSource().includes('**Right.**')) return undefined;
  const lastOption = [...cell.node.querySelectorAll('.jp-RenderedMarkdown > details')].at(-1);
  const limit = top + viewOf(panel).height;
  if (!lastOption || lastOption.getBoundingClientRect().bottom > limit) return undefined;
  return Math.min(cell.node.getBoundingClientRect().bottom, limit);
}

/** Returns the shortest scroll that shows a range, or else its beginning. @param {DOMRect} view @param {number} top @param {number} bottom */
function distanceTo(view, top, bottom) {
  if (top >= view.top && bottom <= view.bottom) return 0;
  const room = Math.min(Math.max(view.height - (bottom - top), 0), CONTEXT_PX);
  const toTop = top - room - view.top;
  return top < view.top - 1 ? toTop : Math.min(toTop, bottom - view.bottom);
}

/** @param {Cell} cell */
function lastOutputTypeOf({ model }) {
  return model?.outputs?.get(model.outputs.length - 1)?.type ?? '';
}
