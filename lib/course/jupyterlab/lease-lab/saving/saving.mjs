// Hands each notebook's file to a `NotebookFile`, in place of JupyterLab's own saving and reloading.
import { showBanner } from './banner.mjs';
import { diskFor, versionOf } from './disk.mjs';
import { NotebookFile } from './notebook-file.mjs';
import { forEachContext, isBusy, panelsIn } from '../common/notebooks.mjs';
import { notify } from '../common/notices.mjs';
import { keepRemovedCells } from './removals.mjs';
import { throttled } from '../common/timing.mjs';
/** @import { App, Context, Packages } from '../api.js' */
/** @import { State, Status, Tab } from './saving-ports.js' */

/** The window that the learner has just left may need this long to finish its save. */
const OTHER_SAVE_MS = 700;

const DOWNLOAD_IS_OUTDATED =
  "The download lacks your latest changes, because they aren't saved to this file. Save the notebook, and download it again.";

/** What JupyterLab's status bar says about a save in each state. @type {Partial<Record<State, string>>} */
const SAVE_STATES = { saving: 'started', conflict: 'failed', failed: 'failed' };

/** @type {WeakMap<Context, NotebookFile>} */
const owners = new WeakMap();

/** Saves a notebook's unsaved work, unless the learner has turned autosave off. @param {Context} context */
export const autosave = (context) => owners.get(context)?.autosave();

/** @param {App} app @param {Packages} packages */
export function ownFiles(app, packages) {
  const { docRegistry, shell } = app;
  forEachContext(docRegistry, (context) => {
    // Jupytext can open a text file as a notebook, in which we couldn't recognise our own writes.
    if (/\.(?!ipynb$)\w+$/.test(context.path)) return;
    // With real-time collaboration, which a hub may have, the server saves the notebook itself.
    if (!context.model.collaborative) owners.set(context, connect(app, packages, context));
  });
  const openFiles = () => panelsIn(shell).flatMap(({ context }) => owners.get(context) ?? []);
  // A grade reads the saved exercise, so leaving a tab or the window saves without delay.
  const saveAll = () => openFiles().forEach((file) => file.autosave());
  // The learner may be returning from another window, or from `npm run reset` or `npm run update`.
  const refreshAll = () => openFiles().forEach((file) => file.refresh());
  window.addEventListener('blur', saveAll);
  window.addEventListener('focus', () => {
    refreshAll();
    setTimeout(refreshAll, OTHER_SAVE_MS);
  });
  shell.currentChanged.connect(saveAll);
  shell.currentChanged.connect(refreshAll);
}

/** @param {App} app @param {Packages} packages @param {Context} context */
function connect(app, packages, context) {
  const { commands, serviceManager, shell } = app;
  const { model } = context;
  const panels = () => panelsIn(shell).filter((panel) => panel.context === context);
  /** @type {Status} */
  let status = { state: 'saved', differsFromFile: false };

  /** @type {Tab} */
  const tab = {
    path: () => context.path,
    newCopyPath: () => copyPathOf(context.path),
    notebook: () => model.toJSON(),
    show(notebook) {
      model.fromJSON(notebook);
      model.sharedModel.clearUndoHistory(); // Otherwise, Z would undo the reload.
    },
    report(next) {
      const [before, now] = [status, next].map(({ state }) => SAVE_STATES[state] ?? 'completed');
      status = next;
      model.dirty = status.differsFromFile;
      for (const { node } of panels()) showBanner(node, status, tab.autosaves(), choices);
      if (now === before) return;
      context.saveState.emit(now);
      if (now === 'failed' && !panels().some(({ isVisible }) => isVisible)) {
        notify(packages, `${context.path} isn't being saved to its file. Open its tab to see why.`);
      }
    },
    isOpen: () => !context.isDisposed,
    isBusy: () => panels().some(isBusy),
    autosaves: () => commands.isToggled('docmanager:toggle-autosave'),
    setTimeout: (action, delayMs) => setTimeout(action, delayMs),
  };
  const loaded = { version: versionOf(context.contentsModel), isEdited: model.dirty };
  const file = new NotebookFile(tab, diskFor(serviceManager.contents, context), loaded);
  keepRemovedCells(app, packages, model, file);

  /** Says where a version was kept, or why the action failed. @param {Promise<string | undefined>} action */
  const explain = async (action) => {
    try {
      const copyPath = await action;
      if (copyPath) notify(packages, `The notebook's other version is kept as ${copyPath}.`);
    } catch (error) {
      if (tab.isOpen())
        notify(
          packages,
          `The notebook couldn't be replaced with another version (${Object(error).message}). This tab still has your work, so you can try again.`,
        );
      throw cancellation();
    }
  };
  const choices = {
    useFile: () => explain(file.useFile()),
    useTab: () => explain(file.useTab()),
  };
  const restoreCheckpoint = context.restoreCheckpoint.bind(context);
  context.restoreCheckpoint = (id) => explain(file.restoreCheckpoint(() => restoreCheckpoint(id)));
  context.revert = choices.useFile;
  context.save = async () => {
    if (!(await file.save())) throw cancellation();
  };
  // File > Download fetches the file from the server, so it has only what has been saved.
  const download = context.download.bind(context);
  context.download = async () => {
    await file.autosave();
    if (status.differsFromFile) notify(packages, DOWNLOAD_IS_OUTDATED);
    await download();
  };

  // JupyterLab's own signals stay silent when an output is unfolded, but the document reports it.
  const update = throttled(0, () => file.update());
  model.sharedModel.ydoc.on('update', update);
  update();
  return file;
}

/** Returns an error that keeps a closing tab open, and for which JupyterLab shows no dialog. */
function cancellation() {
  const error = new Error("The action wasn't completed.");
  return Object.assign(error, { name: 'ModalCancelError' });
}

let lastCopyAtMs = 0;

/** `npm run reset` and `npm run update` also name their copies by the local time. @param {string} path */
function copyPathOf(path) {
  lastCopyAtMs = Math.max(Date.now(), lastCopyAtMs + 1_000);
  const local = new Date(lastCopyAtMs - new Date().getTimezoneOffset() * 60_000).toISOString();
  const time = `${local.slice(0, 10)}-${local.slice(11, 19).replaceAll(':', '')}`;
  return path.replace(/(\.ipynb)?$/, `.kept-${time}.ipynb`);
}
