// Opens the notebook at which the learner stopped.
import { openNotebook, panelsIn } from '../common/notebooks.mjs';
import { syncPlaces } from '../common/places.mjs';
/** @import { App } from '../api.js' */

/**
 * Opens the last notebook at the start of a visit, and keeps noting the current one from then on.
 *
 * @param {App} app @param {string} firstLesson @param {boolean} isNewVisit
 */
export async function resume(app, firstLesson, isNewVisit) {
  const { shell, serviceManager } = app;
  const last = await lastNotebook(app);
  await app.restored;
  // Release 1.0.0 noted no place, but JupyterLab has restored its tabs.
  const wanted = last ?? (panelsIn(shell).length === 0 ? firstLesson : undefined);
  if (isNewVisit && wanted) await openNotebook(app, wanted);

  const noteCurrent = () => {
    const context = shell.currentWidget?.context;
    if (context?.model.cells) void syncPlaces(app, () => ({ path: context.path }));
  };
  shell.currentChanged.connect(noteCurrent);
  // A save means that the learner works in this window, even if another was opened later.
  serviceManager.contents.fileChanged.connect(() => document.hasFocus() && noteCurrent());
  noteCurrent();
}

/** Returns the path of the last notebook, if that file still exists. @param {App} app */
async function lastNotebook(app) {
  const { path } = await syncPlaces(app);
  if (typeof path !== 'string') return undefined;
  return app.serviceManager.contents.get(path, { content: false }).then(
    () => path,
    () => undefined,
  );
}
