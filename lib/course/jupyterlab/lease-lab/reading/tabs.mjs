// Closes the course's notebooks that the learner has left behind, and ends their kernels.
import { forEachPanel, isBusy, panelsIn } from '../common/notebooks.mjs';
import { autosave } from '../saving/saving.mjs';
/** @import { App, Packages, Panel, Session } from '../api.js' */

/** This leaves room for an exercise, its solution and a lesson in which to look something up. */
const MAX_NOTEBOOKS = 3;

/** @param {App} app @param {Packages} packages @param {string[]} files the course's notebooks */
export function closeOldNotebooks(app, { SessionAPI }, files) {
  const { shell, docRegistry, serviceManager } = app;
  const restored = panelsIn(shell);
  /** The paths of the notebooks to keep, with the most recently used first. */
  let recent = restored.map(({ context }) => context.path).reverse();
  /** @param {string} path */
  const isOld = (path) => files.includes(path) && !recent.includes(path);
  const oldPanels = () => panelsIn(shell).filter(({ context }) => isOld(context.path));

  /** @param {string} path */
  const exists = (path) =>
    serviceManager.contents.get(path, { content: false }).then(Boolean, () => false);

  const closeOld = async () => {
    /** @type {Set<Panel>} */
    const withFile = new Set();
    for (const panel of oldPanels()) {
      // A cell may have finished after the learner left its tab, which has changed the notebook again.
      if (!isInUse(panel)) await autosave(panel.context);
      if (await exists(panel.context.path)) withFile.add(panel);
    }
    const sessions = await SessionAPI.listRunning(serviceManager.serverSettings);
    // Nothing is awaited from here on, so the learner can't return to a tab while it is being closed.
    const endings = files.filter(isOld).map((path) => {
      const panels = oldPanels().filter(({ context }) => context.path === path);
      if (!panels.every((panel) => mayClose(panel, withFile.has(panel)))) return undefined;
      const session = sessions.find((each) => each.path === path);
      const kernel = panels[0]?.context.sessionContext.session?.kernel;
      const isConnected = kernel?.connectionStatus === 'connected';
      for (const panel of panels) panel.close();
      if (!session || !isAbandoned(session, isConnected)) return undefined;
      return serviceManager.sessions.shutdown(session.id);
    });
    await Promise.all(endings);
  };

  let closing = Promise.resolve();
  const update = () => {
    const paths = new Set([shell.currentWidget?.context?.path ?? '', ...recent]);
    recent = [...paths].filter((path) => files.includes(path)).slice(0, MAX_NOTEBOOKS);
    // After a failure, such as a lost connection, the learner's next move tries again.
    closing = closing.then(closeOld).catch(console.warn);
  };
  shell.currentChanged.connect(update);
  /** @param {Panel} panel */
  const updateWhenStarted = ({ context }) => void context.sessionContext.ready.then(update);
  restored.forEach(updateWhenStarted);
  forEachPanel(docRegistry, updateWhenStarted);
  update();
}

/** @param {Panel} panel */
const isInUse = (panel) => panel.isVisible || isBusy(panel);

/** A tab without a file may be the last copy of its notebook. @param {Panel} panel @param {boolean} hasFile */
export function mayClose(panel, hasFile) {
  return hasFile && !isInUse(panel) && !panel.context.model.dirty;
}

/**
 * An old notebook's kernel may belong to a tab that was closed by hand, or be in use in another window.
 *
 * @param {Pick<Session, 'kernel'>} session @param {boolean} isConnected whether this window has one of the kernel's connections
 */
export function isAbandoned({ kernel }, isConnected) {
  if (!kernel) return false;
  return kernel.connections <= (isConnected ? 1 : 0) && kernel.execution_state !== 'busy';
}
