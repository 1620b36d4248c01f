// A notebook's tab for `FakeLab`.
import { EventEmitter } from 'node:events';

export class Signal {
  private readonly listeners = new Set<Function>();
  connect = (listener: Function) => this.listeners.add(listener);
  disconnect = (listener: Function) => this.listeners.delete(listener);
  emit = (value?: unknown) => this.listeners.forEach((listener) => listener(this, value));
}

export interface Saved {
  id: string;
  cell_type: string;
  source: string;
  outputs?: any[];
  collapsed?: boolean;
}

/** The id of a cell that a learner has added. */
export const OWN = '3f2a9c1e';

export const markdown = (id: string, source = ''): Saved => ({ id, cell_type: 'markdown', source });

export function code(id: string, source = '', outputs: object[] = []): Saved {
  return { id, cell_type: 'code', source, outputs };
}

/** Returns the outputs of a check, whose own code comes first. */
export const verdict = (result: string, ...sources: string[]) => [
  { metadata: { lease_lab: { result, code: sources } } },
];

/** Returns an element, in which a selector finds only a child with that class. */
export function element(): any {
  const children: any[] = [];
  return {
    children,
    dataset: {},
    get firstChild() {
      return children[0];
    },
    append(...added: any[]) {
      for (const child of added) child.remove = () => children.splice(children.indexOf(child), 1);
      children.push(...added);
    },
    appendChild: (child: object) => children[children.push(child) - 1],
    scrollIntoView() {},
    querySelector: (selector: string) =>
      children.find(({ className }) => selector.endsWith(`.${className}`)),
    querySelectorAll: () => [],
    contains: () => true,
  };
}

function newCell(saved: Saved, clock: number) {
  const classes = new Set<string>();
  const model = {
    id: saved.id,
    type: saved.cell_type,
    sharedModel: { getSource: () => saved.source, ymodel: { _item: { id: { client: 1, clock } } } },
    outputs: saved.outputs && {
      toJSON: () => saved.outputs,
      get: (index: number) => saved.outputs![index],
      set: (index: number, output: object) => (saved.outputs![index] = output),
      clear: () => (saved.outputs = []),
    },
  };
  const toggleClass = (name: string, isOn: boolean) => classes[isOn ? 'add' : 'delete'](name);
  return { saved, model, classes, toggleClass, node: element(), outputHidden: saved.collapsed };
}

class Kernel {
  status = 'idle';
  connectionStatus = 'connected';
  reply = {};

  requestExecute(_content: object, _disposeOnDone: boolean, metadata: object) {
    return { metadata, done: Promise.resolve({ content: this.reply }) };
  }
}

export function newPanel(path: string, cells: Saved[], defaultKernelName: string): any {
  const content = {
    widgets: structuredClone(cells).map(newCell),
    activeCellIndex: 0,
    node: element(),
    get activeCell() {
      return this.widgets[this.activeCellIndex];
    },
    get selectedCells() {
      return [this.activeCell];
    },
  };
  const ydoc = new EventEmitter();
  const undoManager = { undoStack: [], redoStack: [] };
  const model = {
    dirty: false,
    defaultKernelName,
    contentChanged: new Signal(),
    metadataChanged: new Signal(),
    sharedModel: { ydoc, undoManager, clearUndoHistory: () => (undoManager.undoStack = []) },
    get cells() {
      return content.widgets.map((cell) => cell.model);
    },
    toJSON: () => structuredClone({ cells: content.widgets.map(({ saved }) => saved) }),
    fromJSON(notebook: { cells: Saved[] }) {
      content.widgets = notebook.cells.map(newCell);
      ydoc.emit('update');
    },
  };
  const started = { ready: Promise.resolve(), isReady: true };
  const context = {
    ...started,
    path,
    model,
    isDisposed: false,
    saveState: new Signal(),
    sessionContext: { ...started, session: { kernel: new Kernel() }, kernelChanged: new Signal() },
    restoreCheckpoint: async () => {},
    download: async () => {},
  };
  const cell = (id: string) => content.widgets.find(({ saved }) => saved.id === id)!;
  return {
    context,
    content,
    cell,
    node: element(),
    title: { className: '' },
    isVisible: false,
    get isDisposed() {
      return context.isDisposed;
    },
    close: () => (context.isDisposed = true),
    /** Replaces cells in one step. The new cells have clocks from 100. */
    splice(start: number, count: number, ...added: Saved[]) {
      const widgets = structuredClone(added).map((saved, index) => newCell(saved, 100 + index));
      content.widgets.splice(start, count, ...widgets);
      ydoc.emit('update');
    },
    type(id: string, source: string) {
      cell(id).saved.source = source;
      model.dirty = true;
      model.contentChanged.emit();
      ydoc.emit('update');
    },
  };
}
