// Decides what to show after the learner has run a cell. `prediction-scroll.mjs` measures predictions.
import { isOurs } from '../common/notebooks.mjs';
import { countActions, distanceToShow, hold, release, viewOf } from '../common/scrolling.mjs';
import {
  bottomOfPrediction,
  distanceBackToQuestion,
  distanceToPrediction,
  isUnseenPrediction,
} from './prediction-scroll.mjs';
/** @import { App, Cell, Packages, Panel } from '../api.js' */

const SHIFT_ENTER = 'notebook:run-cell-and-select-next';

/**
 * After Shift+Enter, JupyterLab keeps the next cell in view, so a tall result would lose its first
 * lines. An action that runs several cells, such as Run All, is left alone.
 *
 * @param {App} app @param {Packages} packages
 */
export function showResults({ commands, shell }, { NotebookActions }) {
  /** The number of the last key press or click that ran a code cell. */
  let actionOfLastRun = -1;
  const hasThisActionRunCode = () => countActions() === actionOfLastRun;

  NotebookActions.executionScheduled.connect((_, { notebook, cell }) => {
    const panel = /** @type {Panel} */ (notebook.parent);
    if (!isOurs(panel?.context)) return;
    if (hasThisActionRunCode()) return release(panel);
    actionOfLastRun = countActions();
    scrollAfterCodeCell(panel, cell);
  });
  // A text cell is never scheduled, so we watch for the command instead.
  commands.commandExecuted.connect((_, { id }) => {
    if (id !== SHIFT_ENTER || hasThisActionRunCode()) return;
    const panel = /** @type {Panel} */ (shell.currentWidget);
    if (isOurs(panel?.context)) scrollAfterTextCell(panel);
  });
}

/** @param {Panel} panel @param {Cell} cell */
function scrollAfterCodeCell(panel, cell) {
  const distance = () => {
    const result = rangeOfResult(panel, cell);
    if (!result) return distanceToPrediction(panel);
    // The result takes precedence, so a prediction below it is included only if both fit.
    const bottom = bottomOfPrediction(panel, result.top) ?? result.bottom;
    return distanceToShow(panel, { top: result.top, bottom });
  };
  const isRunning = () => cell.model?.executionState === 'running';
  void hold(panel, distance, isRunning);
}

/** @param {Panel} panel */
function scrollAfterTextCell(panel) {
  // JupyterLab has already selected the next cell.
  const textCell = panel.content.widgets[panel.content.activeCellIndex - 1];
  if (textCell && isUnseenPrediction(panel, textCell)) {
    void hold(panel, () => distanceBackToQuestion(panel, textCell));
  } else {
    void hold(panel, () => distanceToPrediction(panel));
  }
}

/**
 * Returns the part of a cell's outputs that the learner should see, if any output is displayed.
 *
 * @param {Panel} panel @param {Cell} cell
 */
function rangeOfResult(panel, cell) {
  const outputs = [...cell.node.querySelectorAll('.jp-OutputArea-child')]
    .map((output) => output.getBoundingClientRect())
    .filter(({ height }) => height > 0);
  const last = outputs.at(-1);
  if (!last) return undefined;
  // A verdict or an error comes last, and it matters more than a long log before it.
  const endsWithResult = ['execute_result', 'error'].includes(lastOutputTypeOf(cell));
  const hasLongLog = last.top - outputs[0].top > viewOf(panel).height / 2;
  const first = endsWithResult && hasLongLog ? last : outputs[0];
  return { top: first.top, bottom: last.bottom };
}

/** @param {Cell} cell */
function lastOutputTypeOf({ model }) {
  return model?.outputs?.get(model.outputs.length - 1)?.type ?? '';
}
