// Saves a notebook soon after each edit, and never because it was merely read.
import { forEachContext, isOurs } from './notebooks.mjs';
import { throttled } from './timing.mjs';
/** @import { App, Context, Model } from './api.js' */

/** The longest time for which an edit waits to be saved, even if the learner keeps typing. */
const SAVE_DELAY_MS = 1_000;

/** JupyterLab changes these fields when the reader opens a fold, or when a kernel starts. */
const INCIDENTAL_FIELDS = new Set([
  'collapsed',
  'display_name',
  'jp-MarkdownHeadingCollapsed',
  'jupyter',
  'language_info',
  'scrolled',
  'trusted',
]);
const CHART = 'application/vnd.vegalite.v5+json';

/** Returns a notebook's text without the parts that change while it is read. @param {Model} model */
function workIn(model) {
  return JSON.stringify(model.toJSON(), (_, value) => {
    if (value?.constructor !== Object) return value;
    // When JupyterLab draws a chart, it adds a PNG to the output, and reorders its fields.
    const keys = Object.keys(value).filter(
      (key) => !INCIDENTAL_FIELDS.has(key) && !(key === 'image/png' && CHART in value),
    );
    return Object.fromEntries(keys.sort().map((key) => [key, value[key]]));
  });
}

/**
 * A notebook counts as unsaved exactly while its work differs from what was last loaded or saved.
 * JupyterLab's own mark is also set by reading, and it misses an edit that is made during a save.
 *
 * @param {App} app
 */
export function saveChanges(app) {
  forEachContext(app.docRegistry, (context) => {
    const { model } = context;
    let saved = workIn(model);
    /** Repeating a failed save every second would also repeat its dialog. */
    let hasFailed = false;
    const saveSoon = throttled(SAVE_DELAY_MS, () => hasFailed || autosave(app, context));
    const compare = () => {
      if (context.isDisposed) return;
      model.dirty = workIn(model) !== saved;
      if (model.dirty) saveSoon();
    };
    // JupyterLab's own signals stay silent when an output is unfolded, but the document reports it.
    model.sharedModel.ydoc.on('update', throttled(0, compare));
    /** @param {string} work */
    const markSaved = (work) => {
      [saved, hasFailed] = [work, false];
      compare();
    };

    const [revert, save] = [context.revert.bind(context), context.save.bind(context)];
    context.revert = async () => {
      await revert();
      if (!context.isDisposed) markSaved(workIn(model));
    };
    context.save = inTurn(async () => {
      if (context.isDisposed) return;
      const sent = workIn(model);
      await save().catch((error) => {
        hasFailed = error.name !== CANCELLED;
        throw error;
      });
      markSaved(sent);
    });
  });
}

/** JupyterLab shows no dialog for a save that fails with an error of this name. */
export const CANCELLED = 'ModalCancelError';

/**
 * If two saves overlap, JupyterLab takes the first for a change by another program. Autosave and
 * Ctrl+S don't wait for a save that is under way, so we make every save wait for the previous one.
 *
 * @param {() => Promise<void>} save
 */
function inTurn(save) {
  let queue = Promise.resolve();
  return () => {
    // A failure also cancels the waiting saves, which would only repeat its dialog.
    const turn = (queue = queue.then(save));
    turn.catch(() => {
      if (queue === turn) queue = Promise.resolve();
    });
    return turn;
  };
}

/**
 * A save first checks that the file hasn't changed. If the tab closes during that check, JupyterLab
 * writes nothing, which is right after "Discard", but it shows the error "Disposed". Our saves often
 * begin just before a tab closes, so we end such a save quietly. Every other failure is still shown.
 *
 * @param {App} app
 */
export function cancelSavesOnClose({ docRegistry }) {
  forEachContext(docRegistry, (context) => {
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
  if (context.contentsModel?.writable === false) return 'skipped';
  if (!commands.isToggled('docmanager:toggle-autosave')) return 'skipped';
  return context.save().then(
    () => 'saved',
    () => 'failed',
  );
}

/**
 * A grade reads the saved exercise, so we save a notebook without delay when the reader leaves its
 * tab or the window.
 *
 * @param {App} app
 */
export function saveOnLeaving(app) {
  /** @type {Context | undefined} */
  let current;
  const save = () => void (current && autosave(app, current));
  app.shell.currentChanged.connect(() => {
    save();
    current = app.shell.currentWidget?.context;
  });
  window.addEventListener('blur', save);
}
