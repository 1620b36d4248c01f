// Stands in for the parts of JupyterLab in `api.d.ts`, so that the extension's plugins run in Node. It
// draws nothing, and only the browser tests show that the real JupyterLab behaves in the same way.
import { dirname } from 'node:path';
import type { TestContext } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { element, newPanel, type Saved, Signal } from './fake-panel';

export const httpError = (status: number, message = 'The request failed.') =>
  Object.assign(new Error(message), { response: { status } });

export const textOf = (cells: Saved[]): string => JSON.stringify({ cells });

/** Jupyter's server, with the conditional writes of `config.py`. A file's text serves as its hash. */
class Contents {
  files: Record<string, string> = {};
  readonly fileChanged = new Signal();

  async get(path: string, { type = 'file', hash = false } = {}): Promise<any> {
    const text = this.files[path];
    if (text !== undefined) {
      const content = type === 'notebook' ? JSON.parse(text) : text;
      return { content, hash: hash ? text : undefined, last_modified: 'today' };
    }
    const content = Object.keys(this.files)
      .flatMap((file) => [file, dirname(file)])
      .filter((each) => dirname(each) === path)
      .map((each) => ({ path: each, last_modified: this.files[each] }));
    if (content.length === 0) throw httpError(404);
    return { content };
  }

  async save(path: string, { type, content, expected_hash }: any): Promise<void> {
    if (type === 'directory') return;
    if (expected_hash !== undefined && expected_hash !== (this.files[path] ?? null)) {
      throw httpError(412);
    }
    this.files[path] = type === 'notebook' ? JSON.stringify(content) : content;
  }
}

let labCount = 0;

export class FakeLab {
  readonly contents = new Contents();
  readonly window = new EventTarget();
  readonly notices: string[] = [];
  readonly executed: [id: string, args?: object][] = [];
  readonly options: Record<string, string> = {};
  sessions: any[] = [];
  places: object = {};
  autosaves = true;
  /** Changes each new tab before the plugins see it. */
  prepare = (_panel: any): void => {};
  private readonly panels: any[] = [];
  private readonly extensions: any[] = [];

  readonly app: any = {
    info: { isConnected: true },
    shell: { currentChanged: new Signal(), widgets: () => this.openPanels() },
    docRegistry: { addWidgetExtension: (_: string, each: object) => this.extensions.push(each) },
    commands: {
      keyBindings: [],
      commandExecuted: new Signal(),
      isToggled: (id: string) => id === 'docmanager:toggle-autosave' && this.autosaves,
      execute: async (id: string, args?: object) => this.executed.push([id, args]),
    },
    serviceManager: {
      contents: this.contents,
      sessions: {
        shutdown: async (id: string) =>
          (this.sessions = this.sessions.filter((each) => each.id !== id)),
        refreshRunning: async () => {},
      },
      workspaces: {
        fetch: async () => ({ data: this.places }),
        save: async (_: string, { data }: any) => (this.places = data),
      },
    },
  };

  readonly packages: any = {
    NotebookActions: { executed: new Signal() },
    Notification: { info: (text: string) => this.notices.push(text), dismiss() {} },
    PageConfig: { getOption: (name: string) => this.options[name] ?? '' },
    showErrorMessage: (_: string, text: string) => this.notices.push(text),
    SessionAPI: { listRunning: async () => this.sessions },
  };

  constructor(
    private readonly t: TestContext,
    ...plugins: ((app: any, packages: any) => unknown)[]
  ) {
    // Each test has a day of its own, because the extension remembers its recent notices.
    t.mock.timers.enable({ apis: ['setTimeout', 'Date'], now: ++labCount * 86_400_000 });
    const Observer = class {
      observe() {}
      disconnect() {}
    };
    Object.assign(globalThis, {
      window: this.window,
      location: new URL('http://127.0.0.1:8888/lab'),
      document: { createElement: element, head: element(), hasFocus: () => true },
      ResizeObserver: Observer,
      MutationObserver: Observer,
    });
    for (const plugin of plugins) plugin(this.app, this.packages);
  }

  openPanels(): any[] {
    return this.panels.filter(({ isDisposed }) => !isDisposed);
  }

  /** Writes a notebook, opens it in front, and starts its kernel. */
  async open(path: string, cells: Saved[], kernelName = 'tslab'): Promise<any> {
    const panel = newPanel(path, cells, kernelName);
    this.prepare(panel);
    this.contents.files[path] = textOf(cells);
    panel.context.contentsModel ??= { hash: textOf(cells) };
    this.sessions.push({ id: path, path, kernel: { connections: 1, execution_state: 'idle' } });
    await this.show(panel);
    return panel;
  }

  /** Adds a tab, and turns to it. */
  async show(panel: any): Promise<void> {
    this.panels.push(panel);
    for (const extension of this.extensions) extension.createNew(panel, panel.context);
    await this.turnTo(panel);
  }

  async turnTo(panel: object): Promise<void> {
    for (const each of this.panels) each.isVisible = each === panel;
    this.app.shell.currentWidget = panel;
    this.app.shell.currentChanged.emit();
    await this.pass();
  }

  /** Gives a cell these outputs, as if it had run. */
  async run(panel: any, id: string, outputs: object[]): Promise<void> {
    const cell = panel.cell(id);
    cell.saved.outputs = outputs;
    this.packages.NotebookActions.executed.emit({ notebook: { parent: panel }, cell });
    await this.pass();
  }

  async send(type: string): Promise<void> {
    this.window.dispatchEvent(new Event(type));
    await this.pass();
  }

  /** Advances the fake clock, and lets all work that is due finish. */
  async pass(ms = 0): Promise<void> {
    for (const step of [0, ...Array(ms / 100).fill(100)]) {
      await setImmediate();
      this.t.mock.timers.tick(step);
    }
    await setImmediate();
  }
}
