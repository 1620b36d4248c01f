// Opens the notebook at which the learner stopped.
import { openNotebook, panelsIn } from './notebooks.mjs';
/** @import { App } from './api.js' */

/**
 * JupyterLab restores its tabs from a workspace, but it gives a second window an empty one. That
 * also happens if yesterday's window is still open, so all windows note their place in this workspace.
 */
const PLACE = 'lease-lab-place';

/**
 * Opens the last notebook at the start of a visit, and keeps noting the place from then on.
 *
 * @param {App} app @param {string} firstLesson @param {boolean} isNewVisit
 */
export async function resume(app, firstLesson, isNewVisit) {
  const { shell, serviceManager } = app;
  const last = await readPlace(app);
  await app.restored;
  // Release 1.0.0 noted no place, but JupyterLab has restored its tabs.
  const wanted = last ?? (panelsIn(shell).length === 0 ? firstLesson : undefined);
  if (isNewVisit && wanted) await openNotebook(app, wanted);

  let noting = Promise.resolve();
  const notePlace = () => {
    const context = shell.currentWidget?.context;
    if (!context?.model.cells) return;
    const place = { data: { path: context.path }, metadata: { id: PLACE } };
    // JupyterLab reports a server that has stopped, so this failure needs no message of its own.
    noting = noting.then(() => serviceManager.workspaces.save(PLACE, place)).catch(() => {});
  };
  shell.currentChanged.connect(notePlace);
  // A save means that the learner works in this window, even if another was opened later.
  serviceManager.contents.fileChanged.connect(() => document.hasFocus() && notePlace());
  notePlace();
}

/** Returns the path of the last notebook, if that file still exists. @param {App} app */
async function readPlace({ serviceManager: { workspaces, contents } }) {
  try {
    const { path } = (await workspaces.fetch(PLACE)).data;
    if (typeof path !== 'string') return undefined;
    await contents.get(path, { content: false });
    return path;
  } catch {
    return undefined;
  }
}
