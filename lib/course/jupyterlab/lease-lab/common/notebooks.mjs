// Finds the notebooks that the extension works on.
/** @import { App, Context, Panel, Registry, Shell } from '../api.js' */

/**
 * On a hub, this extension is loaded for other courses too, and it leaves their notebooks alone.
 *
 * @param {Context | undefined} context
 */
export function isOurs(context) {
  return Boolean(context?.model.defaultKernelName?.endsWith('tslab'));
}

/** @param {Context | undefined} context */
export function isSolution(context) {
  return isOurs(context) && /(^|\/)solutions\//.test(context?.path ?? '');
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
      const prepareIfOurs = () => {
        if (panel.isDisposed || !isOurs(context)) return;
        context.model.metadataChanged.disconnect(prepareIfOurs);
        prepare(panel, context);
      };
      void context.ready.then(() => {
        // A new notebook gets its kernel's name only when the kernel has started.
        context.model.metadataChanged.connect(prepareIfOurs);
        prepareIfOurs();
      });
    },
  });
}

/**
 * Is like `forEachPanel`, but leaves out a second view of a notebook that is already open.
 *
 * @param {Registry} registry @param {(context: Context) => void} prepare
 */
export function forEachContext(registry, prepare) {
  /** @type {WeakSet<Context>} */
  const seen = new WeakSet();
  forEachPanel(registry, (_, context) => {
    if (!seen.has(context)) prepare(context);
    seen.add(context);
  });
}

/**
 * Is like `forEachPanel`, but calls `prepare` again whenever the notebook is reloaded from its file.
 *
 * @param {Registry} registry @param {(panel: Panel, context: Context) => void} prepare
 */
export function forEachLoad(registry, prepare) {
  forEachPanel(registry, (panel, context) => afterEachLoad(panel, () => prepare(panel, context)));
}

/** Calls `prepare` now, and after each reload of a tab that has loaded. @param {Panel} panel @param {() => void} prepare */
export function afterEachLoad(panel, prepare) {
  const prepareIfOpen = () => {
    if (!panel.isDisposed) prepare();
  };
  const { model } = panel.context;
  const load = model.fromJSON.bind(model);
  model.fromJSON = (notebook) => {
    load(notebook);
    queueMicrotask(prepareIfOpen); // By then, the cursor has been put back too.
  };
  prepareIfOpen();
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
 * cell from its explanation. Editors give new cells hexadecimal ids. Of our cells, only one text in
 * lesson 06 has such an id, and it can't be renamed. The kernel has the same rule, and
 * `shared-rules.unit.test.ts` tests both copies.
 *
 * @template {{ id?: string }} Cell @param {Iterable<Cell>} cells
 */
export function withoutAddedCells(cells) {
  return [...cells].filter(({ id = '' }) => !/^[\da-f-]{8,}$/.test(id) || id === 'f5b7e916');
}
