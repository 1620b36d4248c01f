// Closes the course's notebooks that the learner has left behind, and ends their kernels.
import { filesOf } from './course.mjs';
import { forEachPanel, panelsIn } from './notebooks.mjs';
import { autosave } from './saving.mjs';
/** @import { App, Packages, Panel } from './api.js' */
/** @import { Entry } from './course.mjs' */

/** This leaves room for an exercise, its solution and a lesson in which to look something up. */
const MAX_NOTEBOOKS = 3;

/** @param {App} app @param {Packages} packages @param {Entry[]} course */
export function closeOldNotebooks(app, { SessionAPI }, course) {
  const { shell, docRegistry, serviceManager } = app;
  const files = filesOf(course);
  const restored = panelsIn(shell);
  /** The paths of the notebooks to keep, with the most recently used first. */
  let recent = restored.map(({ context }) => context.path).reverse();
  /** @param {string} path */
  const isOld = (path) => files.includes(path) && !recent.includes(path);
  const oldPanels = () => panelsIn(shell).filter(({ context }) => isOld(context.path));

  const closeOld = async () => {
    // A cell may have finished after the learner left its tab, which has changed the notebook again.
    const finished = oldPanels().filter((panel) => !isInUse(panel));
    await Promise.all(finished.map(({ context }) => autosave(app, context)));
    const sessions = await SessionAPI.listRunning(serviceManager.serverSettings);
    // Nothing is awaited from here on, so the learner can't return to a tab while it is being closed.
    const endings = files.filter(isOld).map((path) => {
      const panels = oldPanels().filter(({ context }) => context.path === path);
      if (panels.some((panel) => isInUse(panel) || panel.context.model.dirty)) return undefined;
      const session = sessions.find((each) => each.path === path);
      const kernel = panels[0]?.context.sessionContext.session?.kernel;
      const ownConnections = kernel?.connectionStatus === 'connected' ? 1 : 0;
      for (const panel of panels) panel.close();
      // The kernel may belong to a tab that was closed by hand, or be in use in another window.
      const isAbandoned =
        session?.kernel &&
        session.kernel.connections <= ownConnections &&
        session.kernel.execution_state !== 'busy';
      return isAbandoned ? serviceManager.sessions.shutdown(session.id) : undefined;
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

/** A kernel that is still starting counts too, because it would outlive its tab. @param {Panel} panel */
function isInUse({ isVisible, content, context: { sessionContext } }) {
  return (
    isVisible ||
    !sessionContext.isReady ||
    sessionContext.session?.kernel?.status === 'busy' ||
    content.widgets.some(({ model }) => model.executionState === 'running')
  );
}
