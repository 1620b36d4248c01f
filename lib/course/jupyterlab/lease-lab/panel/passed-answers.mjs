// Keeps the last answer that passed each check in a file of its own, beside the notebook. JupyterLab's
// checkpoint wouldn't do, because the next pass or Ctrl+S would replace it after a cell was deleted.
import { forEachContext, isOurs, isSolution } from '../common/notebooks.mjs';
import { codeOf, isCurrent, nameOf, recordedIn, verdictsIn } from '../common/verdicts.mjs';
/** @import { App, Context, Packages } from '../api.js' */
/** @import { Verdict } from '../common/verdicts.mjs' */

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
export function keepPassedAnswers({ docRegistry, serviceManager }, { NotebookActions }) {
  const { contents } = serviceManager;
  /** @param {string} path */
  const exists = (path) => contents.get(path, { content: false }).then(Boolean, () => false);
  let writing = Promise.resolve();
  /** @param {Context} context @param {Verdict} verdict @param {'replace' | 'only if missing'} mode */
  const keep = (context, verdict, mode) => {
    const name = verdict.result === 'passed' && nameOf(verdict);
    if (!name || !isOurs(context) || isSolution(context)) return;
    const path = passedAnswerPath(context.path, name);
    const write = async () => {
      if (mode === 'only if missing' && (await exists(path))) return;
      await contents.save(path.replace(/\/[^/]*$/, ''), { type: 'directory' });
      // The check's cell goes last, so that the file reads from top to bottom.
      const content = `${verdict.code.toReversed().join(BETWEEN_CELLS)}\n`;
      await contents.save(path, { type: 'file', format: 'text', content });
    };
    // If the disk or the server fails, saving the notebook reports that.
    writing = writing.then(write).catch(console.warn);
  };

  NotebookActions.executed.connect((_, { notebook: { parent }, cell }) => {
    const verdict = recordedIn(cell.model?.outputs?.toJSON());
    if (parent?.context && verdict) keep(parent.context, verdict, 'replace');
  });
  // Earlier releases kept no such files. We add them at the first save, so that reading changes no file.
  forEachContext(docRegistry, (context) => {
    const { cells } = context.model.toJSON();
    const loaded = verdictsIn(cells).filter((verdict) => isCurrent(verdict, codeOf(cells)));
    context.saveState.connect(() => {
      for (const verdict of loaded.splice(0)) keep(context, verdict, 'only if missing');
    });
  });
}
