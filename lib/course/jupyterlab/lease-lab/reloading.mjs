// Keeps an open notebook in step with its file.
import { isBusy, isOurs, panelsIn } from './notebooks.mjs';
/** @import { App, Panel } from './api.js' */

/**
 * Another window, `npm run reset` or `npm run update` may have changed a notebook that is open here.
 * Editing the old version would lead to a conflict, so we reload it when the learner returns.
 *
 * @param {App} app
 */
export function reloadChangedNotebooks({ shell, serviceManager }) {
  /** @param {Panel} panel */
  const reload = async (panel) => {
    const { context } = panel;
    const known = context.contentsModel?.hash;
    if (!known || !isOurs(context)) return;
    const { hash } = await serviceManager.contents.get(context.path, {
      content: false,
      hash: true,
    });
    // If the known hash has changed in the meantime, this window has saved or reloaded the file itself.
    if (hash === known || context.isDisposed || context.contentsModel?.hash !== known) return;
    if (!context.model.dirty && !isBusy(panel)) await context.revert();
  };
  // If a file has been deleted, its tab may be the last copy, so that tab is left as it is.
  const reloadAll = () => void Promise.allSettled(panelsIn(shell).map(reload));
  window.addEventListener('focus', reloadAll);
  shell.currentChanged.connect(reloadAll);
}
