// A Jupyter server and browser windows for `race`. Each window runs the real `NotebookFile`.
import { clientState, inMemory, race, type RaceFaults, type Remote } from '../../../../race';
import { NotebookFile } from '../../lease-lab/saving/notebook-file.mjs';
import type { Notebook, State, Tab } from '../../lease-lab/saving/saving-ports';

export const PATH = 'a.ipynb';
const notebookOf = (source: string): Notebook => ({ cells: [{ source }] });
export const textOf = (source: string): string => JSON.stringify(notebookOf(source));

/** A file's text serves as its version. */
export class Server {
  files: Record<string, string> = { [PATH]: textOf('') };
  /** The words that were typed into files without a window. */
  typed: string[] = [];

  constructor(private readonly checksWrites = true) {}

  async read(path: string) {
    return path in this.files ? { text: this.files[path], version: this.files[path] } : undefined;
  }

  async load(path: string) {
    return { notebook: JSON.parse(this.files[path]), version: this.files[path] };
  }

  async write(path: string, content: Notebook | string, expected?: string) {
    if (this.checksWrites && this.files[path] !== expected) return false;
    this.files[path] = typeof content === 'string' ? content : JSON.stringify(content);
    return true;
  }

  /** Adds a word to the first file whose name contains `part`. */
  edit(part: string, word: string) {
    const path = Object.keys(this.files).find((name) => name.includes(part));
    if (!path) return;
    this.files[path] = textOf(JSON.parse(this.files[path]).cells[0].source + word);
    this.typed.push(word);
  }

  rename(from: string, to: string) {
    this.files[to] = this.files[from];
    delete this.files[from];
  }

  reset() {
    if (PATH in this.files) this.files['reset.ipynb'] = this.files[PATH];
    this.restoreCheckpoint();
  }

  restoreCheckpoint() {
    this.files[PATH] = textOf('');
  }

  /** Does nothing. A key or a timer waits for this request, so that `race` tries it at every moment. */
  happen(_event: string) {}
}

/** What a window shows, and the words that were typed into it. */
export const newScreen = () => ({
  path: PATH,
  source: '',
  /** The text of removed cells, which the tab can still restore. */
  removed: '',
  typed: [] as string[],
  state: 'saved' as State,
});
type Screen = ReturnType<typeof newScreen>;

/** Returns a tab that has one cell. Every window chooses the same names for its copies. */
export function tabFor(screen: Screen): Tab {
  let copies = 0;
  return {
    path: () => screen.path,
    newCopyPath: () => `a.kept-${++copies}.ipynb`,
    notebook: () => notebookOf(screen.source),
    show: ({ cells }) => (screen.source = String(cells[0].source)),
    report: ({ state }) => (screen.state = state),
    isOpen: () => true,
    isBusy: () => false,
    autosaves: () => true,
    setTimeout: () => {},
  };
}

type Client = (
  shared: { server: Remote<Server>; screen: Screen },
  name: string,
) => Promise<unknown>;
type Deed = 'type' | 'remove' | 'focus' | 'rename' | 'checkpoint';

/** Returns a learner who does these things in order, and presses `button` at any time after the banner has appeared. */
export function learner(deeds: Deed[], button?: 'useFile' | 'useTab'): Client {
  return async ({ server, screen }, name) => {
    const pending: Promise<unknown>[] = [];
    const start = (work: Promise<unknown>) => pending.push(work.catch(() => {}));
    const moment = (event: string) => server.happen(event).catch(() => {});
    let hasSeenBanner = false;
    const tab: Tab = {
      ...tabFor(screen),
      setTimeout: (action) => start(moment('timer').then(action)),
      report({ state }) {
        screen.state = state;
        if (state !== 'conflict' || hasSeenBanner) return;
        hasSeenBanner = true;
        if (button) start(moment(button).then(() => file[button]()));
      },
    };
    const file: NotebookFile = new NotebookFile(tab, server, {
      version: textOf(''),
      isEdited: false,
    });
    const perform: Record<Deed, () => Promise<unknown>> = {
      async type() {
        const word = `<${name}${screen.typed.length}>`;
        screen.typed.push(word);
        screen.source += word;
        file.update();
      },
      async remove() {
        const before = tab.notebook();
        screen.removed += screen.source;
        screen.source = '';
        await file.keep(before, before.cells);
      },
      focus: () => file.refresh(),
      async rename() {
        await server.rename(PATH, 'b.ipynb');
        screen.path = 'b.ipynb';
      },
      async checkpoint() {
        await file.restoreCheckpoint(() => server.restoreCheckpoint());
        await file.useFile();
      },
    };
    for (const deed of deeds) {
      await moment(deed);
      start(perform[deed]());
    }
    while (pending.length > 0) await pending.shift();
  };
}

export const editor: Client = ({ server }) => server.edit(PATH, '<editor>').catch(() => {});

/** Causes a conflict, and then types into the conflict's copy. */
export const editorOfCopy: Client = async (shared, name) => {
  await editor(shared, name);
  await shared.server.edit('.kept-', '<copy>').catch(() => {});
};

export const reset: Client = ({ server }) => server.reset().catch(() => {});

export interface Story {
  clients: Record<string, Client>;
  faults?: RaceFaults;
  upTo?: number;
  merge?: boolean;
  /** No banner may be left at the end. */
  endsSaved?: boolean;
  /** The server ignores the expected version, as a hub's does. */
  isHub?: boolean;
}

type Seen = { server: Server; screen: Record<string, Screen> };
const filesIn = ({ server }: Seen) => Object.values(server.files);
const screensIn = ({ screen }: Seen) => Object.values(screen);

function hasAllWords(seen: Seen, texts: string[]): boolean {
  const words = [...seen.server.typed, ...screensIn(seen).flatMap(({ typed }) => typed)];
  return words.every((word) => texts.some((text) => text.includes(word)));
}

export function raceSaving({ isHub, endsSaved, ...options }: Story) {
  const endings: State[] = endsSaved ? ['saved'] : ['saved', 'conflict'];
  return race({
    shared: { server: inMemory(() => new Server(!isHub)), screen: clientState(newScreen) },
    invariants: {
      'typed text is in a tab or a file': (seen) =>
        hasAllWords(seen, [
          ...filesIn(seen),
          ...screensIn(seen).map(({ source, removed }) => source + removed),
        ]),
    },
    atEnd: {
      'typed text is in a file': (seen) => hasAllWords(seen, filesIn(seen)),
      'each tab is saved, or waits for a choice': (seen) =>
        screensIn(seen).every(({ state }) => endings.includes(state)),
    },
    ...options,
  });
}
