// Finds the notebooks that the extension works on.
/** @import { App, Context, Panel, Registry, Shell } from './api.js' */

/**
 * On a hub, this extension is loaded for other courses too, and it leaves their notebooks alone.
 *
 * @param {Context | undefined} context
 */
export function isOurs(context) {
  return Boolean(context?.model.defaultKernelName?.endsWith('tslab'));
}

/**
 * Calls `watch` once for each notebook, when the reader first turns to it.
 *
 * @param {Shell} shell @param {(context: Context) => void} watch
 */
export function forEachNotebook(shell, watch) {
  /** @type {WeakSet<Context>} */
  const seen = new WeakSet();
  shell.currentChanged.connect(() => {
    const context = shell.currentWidget?.context;
    if (!context?.model.cells || seen.has(context)) return;
    seen.add(context);
    watch(context);
  });
}

/**
 * Calls `prepare` for each tab of one of our notebooks as soon as it has loaded, even if the reader
 * hasn't turned to it.
 *
 * @param {Registry} registry @param {(panel: Panel, context: Context) => void} prepare
 */
export function forEachPanel(registry, prepare) {
  registry.addWidgetExtension('Notebook', {
    createNew(panel, context) {
      void context.ready.then(() => isOurs(context) && prepare(panel, context));
    },
  });
}

/**
 * Is like `forEachPanel`, but calls `prepare` again whenever the notebook is reloaded from its file.
 *
 * @param {Registry} registry @param {(panel: Panel, context: Context) => void} prepare
 */
export function forEachLoad(registry, prepare) {
  forEachPanel(registry, (panel, context) => {
    const revert = context.revert.bind(context);
    context.revert = async () => {
      await revert();
      if (!panel.isDisposed) prepare(panel, context);
    };
    prepare(panel, context);
  });
}

/** Returns whether a notebook is still loading, its kernel is starting, or a cell is running. @param {Panel} panel */
export function isBusy({ content, context: { isReady, sessionContext } }) {
  return (
    !isReady ||
    (!sessionContext.isReady && !sessionContext.hasNoKernel) ||
    sessionContext.session?.kernel?.status === 'busy' ||
    content.widgets.some(({ model }) => model.executionState === 'running')
  );
}

/** Returns the tabs of all open notebooks. @param {Shell} shell */
export function panelsIn(shell) {
  const tabs = [...shell.widgets('main')].filter((tab) => tab.context?.model.cells);
  return /** @type {Panel[]} */ (tabs);
}

/** Opens a notebook, or turns to its tab. @param {App} app @param {string} path */
export function openNotebook({ commands }, path) {
  return commands.execute('docmanager:open', { path });
}

/**
 * Returns the cells that the learner hasn't added, so that a note or an experiment doesn't separate a
 * cell from its explanation. JupyterLab gives a new cell a UUID, and none of our cells has one.
 *
 * @template {{ id?: string }} Cell @param {Iterable<Cell>} cells
 */
export function withoutAddedCells(cells) {
  return [...cells].filter(({ id = '' }) => !/^[\da-f]{8}-[\da-f-]{27}$/.test(id));
}
