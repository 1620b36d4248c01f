// Saves a notebook whenever something else may need its file, and without losing an edit.
import { forEachNotebook, forEachPanel, isOurs } from './notebooks.mjs';
/** @import { App, Context, Packages } from './api.js' */

/**
 * If two saves overlap, JupyterLab takes the first for a change by another program. Autosave and
 * Ctrl+S don't wait for a save that is under way, so we make every save wait for the previous one.
 *
 * @param {App} app
 */
export function saveInTurn({ docRegistry }) {
  forEachPanel(docRegistry, (_, context) => {
    if (Object.hasOwn(context, 'save')) return; // Another view of this notebook is already open.
    const { model } = context;
    const saveNow = context.save.bind(context);
    const save = async () => {
      if (context.isDisposed) return;
      const sent = model.toString();
      await saveNow();
      // JupyterLab marks the notebook as saved even if it was edited in the meantime.
      if (!context.isDisposed && model.toString() !== sent) model.dirty = true;
    };
    let queue = Promise.resolve();
    context.save = () => {
      // A failure also cancels the waiting saves, which would only repeat its dialog.
      const turn = (queue = queue.then(save));
      turn.catch(() => {
        if (queue === turn) queue = Promise.resolve();
      });
      return turn;
    };
  });
}

/**
 * A save first checks that the file hasn't changed. If the tab closes during that check, JupyterLab
 * writes nothing, which is right after "Discard", but it shows the error "Disposed". Our saves often
 * begin just before a tab closes, so we end such a save quietly. Every other failure is still shown.
 *
 * @param {App} app
 */
export function cancelSavesOnClose({ docRegistry }) {
  forEachPanel(docRegistry, (_, context) => {
    // `save` opens the dialog itself, so only this private method can catch the error in time.
    const checkAndWrite = context._maybeSave?.bind(context);
    if (!checkAndWrite) return;
    context._maybeSave = (options) =>
      checkAndWrite(options).catch((error) => {
        if (!context.isDisposed || error.message !== 'Disposed') throw error;
      });
  });
}

/**
 * Saves a notebook that has changed, unless the reader has turned autosave off. JupyterLab shows any
 * error in a dialog, so a failure is only returned.
 *
 * @param {App} app @param {Context} context @returns {Promise<'saved' | 'skipped' | 'failed'>}
 */
export async function autosave({ commands }, context) {
  if (context.isDisposed || !context.model.dirty || !isOurs(context)) return 'skipped';
  if (!commands.isToggled('docmanager:toggle-autosave')) return 'skipped';
  return context.save().then(
    () => 'saved',
    () => 'failed',
  );
}

/**
 * A grade reads the saved exercise. A short autosave interval would leave a gap, so we save a
 * notebook when the reader leaves its tab or the window.
 *
 * @param {App} app
 */
export function saveOnLeaving(app) {
  const { shell } = app;
  forEachNotebook(shell, (context) => {
    let isCurrent = true;
    shell.currentChanged.connect(() => {
      if (isCurrent) void autosave(app, context);
      isCurrent = shell.currentWidget?.context === context;
    });
    window.addEventListener('blur', () => isCurrent && autosave(app, context));
  });
}

/**
 * The Course panel counts only saved passes, so we save a notebook as soon as a cell has given a
 * verdict or a grade.
 *
 * @param {App} app @param {Packages} packages
 */
export function saveVerdicts(app, { NotebookActions }) {
  NotebookActions.executed.connect((_, { notebook, cell }) => {
    const context = notebook.parent?.context;
    const hasVerdict = cell.model?.outputs?.toJSON().some(({ metadata }) => metadata?.lease_lab);
    if (context && hasVerdict) void autosave(app, context);
  });
}
