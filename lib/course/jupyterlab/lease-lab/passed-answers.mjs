// Keeps the last answer that passed each check in a file of its own, beside the notebook. JupyterLab's
// checkpoint wouldn't do, because the next pass or Ctrl+S would replace it after a cell was deleted.
import { isOurs, isSolution } from './notebooks.mjs';
import { nameOf, recordedIn } from './verdicts.mjs';
/** @import { App, Packages } from './api.js' */
/** @import { Verdict } from './verdicts.mjs' */

const DIRECTORY = 'passed-answers';
/** Editors such as VS Code use this line to separate the cells of a script. */
const BETWEEN_CELLS = '\n\n// %%\n';

/** Returns the file for a check's answer. @param {string} notebook @param {string} name */
export function passedAnswerPath(notebook, name) {
  return notebook.replace(/[^/]*$/, `${DIRECTORY}/${name}.ts`);
}

/** Returns the pass that such a file stands for. @param {string} text @returns {Verdict} */
export function readPassedAnswer(text) {
  return { result: 'passed', code: text.trim().split(BETWEEN_CELLS).reverse() };
}

/** @param {App} app @param {Packages} packages */
export function keepPassedAnswers({ serviceManager: { contents } }, { NotebookActions }) {
  /** @param {string} path @param {string[]} code */
  const write = async (path, code) => {
    await contents.save(path.replace(/\/[^/]*$/, ''), { type: 'directory' });
    // The check's cell goes last, so that the file reads from top to bottom.
    const content = `${code.toReversed().join(BETWEEN_CELLS)}\n`;
    await contents.save(path, { type: 'file', format: 'text', content });
  };
  let writing = Promise.resolve();
  NotebookActions.executed.connect((_, { notebook, cell }) => {
    const context = notebook.parent?.context;
    const verdict = recordedIn(cell.model?.outputs?.toJSON());
    const name = verdict?.result === 'passed' && nameOf(verdict);
    if (!name || !context || !isOurs(context) || isSolution(context)) return;
    const path = passedAnswerPath(context.path, name);
    // If the disk or the server fails, saving the notebook reports that.
    writing = writing.then(() => write(path, verdict.code)).catch(console.warn);
  });
}
