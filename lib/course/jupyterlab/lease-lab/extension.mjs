// The course's JupyterLab extension. It imports nothing, so it needs no build step.

/**
 * These types describe the parts of JupyterLab's API that this file uses.
 *
 * @typedef {{ id: string, type: string, sharedModel: { getSource(): string } }} CellModel
 * @typedef {{ model: CellModel, outputHidden?: boolean, toggleClass(name: string, force: boolean): void }} Cell
 * @typedef {{ title: { className: string }, content: { widgets: Cell[] } }} Panel
 * @typedef {{ requestExecute(content: object, disposeOnDone?: boolean, metadata?: object): unknown }} Kernel
 * @typedef {{ session: { kernel: Kernel | null } | null, kernelChanged: Signal<unknown> }} SessionContext
 * @typedef {{ dirty: boolean, defaultKernelName: string, cells: Iterable<CellModel>, sharedModel: { ydoc: { on(event: 'update', listener: () => void): void } } }} Model
 * @typedef {{ path: string, ready: Promise<void>, isDisposed: boolean, model: Model, sessionContext: SessionContext, save(): Promise<void> }} Context
 * @typedef {{ context?: Context, content?: { activeCell?: { headingCollapsed?: boolean } | null } }} Tab
 * @typedef {{ execute(id: string, args?: object): Promise<unknown>, isToggled(id: string): boolean }} Commands
 * @typedef {{ currentWidget: Tab | null, currentChanged: Signal<unknown> }} Shell
 * @typedef {{ addWidgetExtension(kind: string, extension: { createNew(panel: Panel, context: Context): void }): void }} Registry
 * @typedef {{ commands: Commands, shell: Shell, docRegistry: Registry }} App
 */
/**
 * @template Value
 * @typedef {{ connect(listener: (sender: unknown, value: Value) => void): void }} Signal
 */

/**
 * Calls `watch` once for each notebook, when the reader first turns to it.
 *
 * @param {Shell} shell @param {(context: Context) => void} watch
 */
function forEachNotebook(shell, watch) {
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
 * On a hub, this extension is loaded for other courses too, and it leaves their notebooks alone.
 *
 * @param {Context | undefined} context
 */
function isOurs(context) {
  return Boolean(context?.model.defaultKernelName?.endsWith('tslab'));
}

/** @param {Context | undefined} context */
function isSolution(context) {
  return isOurs(context) && /(^|\/)solutions\//.test(context?.path ?? '');
}

/**
 * Calls `prepare` for each tab of one of our notebooks as soon as it has loaded, even if the reader
 * hasn't turned to it.
 *
 * @param {Registry} registry @param {(panel: Panel, context: Context) => void} prepare
 */
function forEachPanel(registry, prepare) {
  registry.addWidgetExtension('Notebook', {
    createNew(panel, context) {
      void context.ready.then(() => isOurs(context) && prepare(panel, context));
    },
  });
}

/**
 * JupyterLab sends a kernel only the cell that is run. We add the present code of every cell to the
 * request, so that the kernel can find cells that were edited but not run.
 *
 * @param {App} app
 */
function sendCodeOfAllCells({ shell }) {
  forEachNotebook(shell, (context) => {
    const { model, sessionContext } = context;
    const extendRequests = () => {
      const kernel = sessionContext.session?.kernel;
      if (!kernel) return;
      const { requestExecute } = Object.getPrototypeOf(kernel);
      kernel.requestExecute = (content, disposeOnDone, metadata) => {
        if (!isOurs(context)) return requestExecute.call(kernel, content, disposeOnDone, metadata);
        const codeOfCells = Object.fromEntries(
          [...model.cells].map(({ id, type, sharedModel }) => [
            id,
            type === 'code' ? sharedModel.getSource() : '',
          ]),
        );
        return requestExecute.call(kernel, content, disposeOnDone, { ...metadata, codeOfCells });
      };
    };
    sessionContext.kernelChanged.connect(extendRequests);
    extendRequests();
  });
}

/**
 * If two saves overlap, JupyterLab takes the first for a change by another program. Autosave and
 * Ctrl+S don't wait for a save that is under way, so we make every save wait for the previous one.
 *
 * @param {App} app
 */
function saveInTurn({ docRegistry }) {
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
      turn.catch(() => queue === turn && (queue = Promise.resolve()));
      return turn;
    };
  });
}

/**
 * A grade reads the saved exercise. A short autosave interval would leave a gap, so we save a
 * notebook when the reader leaves its tab or the window.
 *
 * @param {App} app
 */
function saveOnLeaving({ commands, shell }) {
  forEachNotebook(shell, (context) => {
    let isCurrent = true;
    const save = () => {
      if (context.isDisposed || !context.model.dirty || !isOurs(context)) return;
      if (!commands.isToggled('docmanager:toggle-autosave')) return;
      context.save().catch(() => {}); // JupyterLab has already shown the error in a dialog.
    };
    shell.currentChanged.connect(() => {
      if (isCurrent) save();
      isCurrent = shell.currentWidget?.context === context;
    });
    window.addEventListener('blur', () => isCurrent && save());
  });
}

/**
 * "Run and advance" selects the next cell even if it is folded, which unfolds it. On a folded
 * question in a solution, we advance to the next visible cell instead. JupyterLab has no way to
 * replace a command, and a keyboard shortcut wouldn't cover the toolbar or the menu.
 *
 * @param {App} app
 */
function skipFoldedAnswers({ commands, shell }) {
  const execute = commands.execute.bind(commands);
  commands.execute = (id, args) => {
    const { context, content } = shell.currentWidget ?? {};
    const wouldUnfoldAnswer =
      id === 'notebook:run-cell-and-select-next' &&
      isSolution(context) &&
      content?.activeCell?.headingCollapsed;
    if (!wouldUnfoldAnswer) return execute(id, args);
    void execute('notebook:run-cell', args);
    return execute('notebook:move-cursor-down', args);
  };
}

/**
 * A prediction is a cell whose output is folded when the notebook opens, and the paragraph after it
 * explains the result. We mark both cells for `custom.css` while that output is folded. CSS alone
 * can't find them, because JupyterLab may detach a cell that has been scrolled out of view, and
 * because the reader may fold other outputs.
 *
 * @param {App} app
 */
function hideExplanations({ docRegistry }) {
  forEachPanel(docRegistry, ({ content }, { model }) => {
    // JupyterLab replaces a cell that is moved, so we remember the ids.
    const pairs = content.widgets.flatMap((cell, index, cells) => {
      const next = cells[index + 1]?.model;
      return cell.outputHidden && next?.type === 'markdown' ? [[cell.model.id, next.id]] : [];
    });
    const update = () => {
      for (const ids of pairs) {
        const [prediction, explanation] = ids.map((id) =>
          content.widgets.find((cell) => cell.model?.id === id),
        );
        const isHidden = Boolean(prediction?.outputHidden);
        prediction?.toggleClass('lease-lab-prediction', isHidden);
        explanation?.toggleClass('lease-lab-hidden-explanation', isHidden);
      }
    };
    // JupyterLab's own signals stay silent when an output is unfolded, but the document reports it.
    model.sharedModel.ydoc.on('update', update);
    update();
  });
}

/**
 * A solution has the same file name as its exercise, so its tab gets a prefix. The prefix is only a
 * style, because JupyterLab renames the file if a tab's label changes. The rule isn't in
 * `custom.css`, which on a hub applies only inside a notebook.
 *
 * @param {App} app
 */
function labelSolutions({ docRegistry }) {
  const style = document.createElement('style');
  style.textContent = `.lease-lab-solution .lm-TabBar-tabLabel::before { content: 'Solution: '; font-weight: 600; }`;
  document.head.append(style);
  forEachPanel(docRegistry, ({ title }, context) => {
    if (isSolution(context)) title.className += ' lease-lab-solution';
  });
}

const plugins = [
  sendCodeOfAllCells,
  saveInTurn,
  saveOnLeaving,
  skipFoldedAnswers,
  hideExplanations,
  labelSolutions,
].map((activate) => ({
  id: `lease-lab:${activate.name}`,
  autoStart: true,
  activate,
}));

// JupyterLab looks here for a prebuilt extension, in the form that a bundler would generate.
Object(window)._JUPYTERLAB = {
  ...Object(window)._JUPYTERLAB,
  'lease-lab': { init() {}, get: async () => () => ({ __esModule: true, default: plugins }) },
};
