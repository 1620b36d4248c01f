// Shows the result of the cell that the learner has just run.
import { isOurs } from '../common/notebooks.mjs';
import { countActions, hold, release, viewOf } from '../common/scrolling.mjs';
/** @import { App, Cell, Packages, Panel } from '../api.js' */

/** If there is room, this much of a cell's code stays visible above its result. */
const CONTEXT_PX = 60;

/**
 * After Shift+Enter, JupyterLab keeps the next cell in view, so a tall result would lose its first
 * lines. An action that runs several cells, such as Run All, is left alone.
 *
 * @param {App} _ @param {Packages} packages
 */
export function showResults(_, { NotebookActions }) {
  let lastAction = -1;
  NotebookActions.executionScheduled.connect((_, { notebook, cell }) => {
    const panel = /** @type {Panel} */ (notebook.parent);
    if (!isOurs(panel?.context)) return;
    if (countActions() === lastAction) return release(panel);
    lastAction = countActions();
    const isRunning = () => cell.model?.executionState === 'running';
    void hold(panel, () => distanceToResult(panel, cell), isRunning);
  });
}

/** Returns the shortest scroll that shows a cell's outputs, or else their beginning. @param {Panel} panel @param {Cell} cell */
function distanceToResult(panel, cell) {
  const view = viewOf(panel);
  const outputs = [...cell.node.querySelectorAll('.jp-OutputArea-child')]
    .map((output) => output.getBoundingClientRect())
    .filter(({ height }) => height > 0);
  const last = outputs.at(-1);
  if (!last) return undefined;
  // A verdict or an error comes last, and it matters more than a long log before it.
  const endsWithResult = ['execute_result', 'error'].includes(lastOutputTypeOf(cell));
  const isFarDown = last.top - outputs[0].top > view.height / 2;
  const { top } = endsWithResult && isFarDown ? last : outputs[0];
  if (top >= view.top && last.bottom <= view.bottom) return 0;
  const room = Math.min(Math.max(view.height - (last.bottom - top), 0), CONTEXT_PX);
  const toTop = top - room - view.top;
  return top < view.top - 1 ? toTop : Math.min(toTop, last.bottom - view.bottom);
}

/** @param {Cell} cell */
function lastOutputTypeOf({ model }) {
  return model?.outputs?.get(model.outputs.length - 1)?.type ?? '';
}
