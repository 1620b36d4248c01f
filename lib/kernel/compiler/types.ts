import { readdirSync } from 'node:fs';
import path from 'node:path';
import { operandOffset, withHints } from './hints';
import { LanguageServer, type Responses } from './language-server';
import { type DeclaredName, wordsOf } from './names';
import { adviceOnCodeFence } from './syntax-error';

/** A type error in a cell. `line` and `column` start at 1. */
export interface Diagnostic {
  message: string;
  code: number;
  line: number;
  column: number;
}

/** The suggestions that could replace the text between two offsets. */
export interface Completions {
  start: number;
  end: number;
  matches: string[];
}

type SharedName = DeclaredName & { file: string };

const PACKAGES = path.resolve(require.resolve('@types/node/package.json'), '../../..');
const [NODE_VERSION] = process.versions.node.split('.');

const CONFIG = JSON.stringify({
  compilerOptions: {
    strict: true,
    target: 'esnext',
    lib: NODE_VERSION === '20' ? ['es2023', 'esnext.disposable'] : ['esnext'],
    module: 'esnext',
    moduleResolution: 'bundler',
    allowImportingTsExtensions: true,
    types: ['node'],
    // The types for the running version of Node are preferred, if they are installed.
    typeRoots: [`${PACKAGES}/@types-${NODE_VERSION}`, `${PACKAGES}/@types`],
    skipLibCheck: true,
  },
  // tsconfig.json lists itself, because the server would otherwise start a second project for it.
  files: ['cell.ts', 'tsconfig.json'],
});

/**
 * Provides type checking, completion and help for a notebook's cells.
 *
 * Each cell that has run is a module in memory. It exports what it declares, and imports what it
 * uses from the cells before.
 */
export class Types {
  #runningServer?: LanguageServer;
  /** Where each name that cells share was declared last. */
  readonly #names = new Map<string, SharedName>();
  /** Maps each module to its text and to the modules that it imports. */
  readonly #modules = new Map<string, { text: string; imported: string[] }>();
  #cellCount = 0;

  /** @param folder the directory from which imports are resolved */
  constructor(private readonly folder: string) {
    this.#runningServer = this.#startServer();
  }

  /** Returns the type errors that a cell would have if it ran now, or `undefined` if the server isn't running. */
  async check(source: string, names: DeclaredName[]): Promise<Diagnostic[] | undefined> {
    // A cell may import the files beside its notebook, and the server doesn't watch them for changes.
    await this.#server.reread(importablePathsIn(this.folder));
    await this.#server.change('cell.ts', this.#moduleOf(source, names));
    const report = await this.#server.ask('diagnostic', 'cell.ts');
    const lines = source.split('\n');
    const errors = report?.items
      .filter(({ severity, code, range: { start } }) => {
        const isImplicitAny = code >= 7005 && code <= 7057;
        return severity === 1 && !isImplicitAny && start.line >= 1 && start.line <= lines.length;
      })
      .map(async ({ message, code, range: { start }, relatedInformation = [] }) => {
        const offset = operandOffset(code, lines[start.line - 1].slice(start.character));
        const name = { ...start, character: start.character + (offset ?? 0) };
        const operand =
          offset === undefined ? null : await this.#server.ask('hover', 'cell.ts', name);
        const related = relatedInformation.map((each) => each.message);
        const hinted = withHints({ code, message, related, operand: operand?.contents.value });
        const place = { line: start.line, column: start.character + 1 };
        return { message: adviceOnCodeFence(source) ?? hinted, code, ...place };
      });
    return errors && Promise.all(errors);
  }

  /** Makes the types of a cell's names available to later cells. */
  async keep(source: string, names: DeclaredName[]): Promise<void> {
    if (names.length === 0) return;
    const server = this.#server; // A server that started later would open the new module twice.
    const words = wordsOf(source);
    const used = [...this.#names.values()].filter(({ name }) => words.has(name));
    const text = this.#moduleOf(source, names, used);
    const file = `cell${++this.#cellCount}`;
    const imported = used.map((each) => each.file);
    this.#modules.set(file, { text, imported });
    for (const each of names) this.#names.set(each.name, { ...each, file });
    // The module is imported before it is opened, because the server starts a separate project for a
    // file that nothing imports.
    await server.change('cell.ts', this.#moduleOf('', []));
    await server.open(`${file}.ts`, text);
    await this.#closeUnused();
  }

  /** Returns the completions at an offset in a cell. */
  async complete(source: string, offset: number): Promise<Completions> {
    const list = await this.#askAt('completion', source, offset);
    const needsBrackets = /^\??\./;
    const items = (list?.items ?? []).filter((item) => !needsBrackets.test(item.filterText ?? ''));
    const before = source.slice(0, offset);
    let start = before.search(/[\p{ID_Continue}$]*$/u);
    let end = offset;
    // Inside a string, the server gives the range to replace, which may be several words, as in `node:f`.
    const edit = items[0]?.textEdit;
    if (edit && 'range' in edit) {
      const lineStart = before.lastIndexOf('\n') + 1;
      start = lineStart + edit.range.start.character;
      end = lineStart + edit.range.end.character;
    }
    const matches = items
      .sort((a, b) => (a.sortText + a.label < b.sortText + b.label ? -1 : 1))
      .map(({ label, insertText }) => insertText ?? label)
      .filter((text) => text.startsWith(before.slice(start)));
    return { start, end, matches };
  }

  /** Returns Markdown that describes the name at an offset, or else the function that is being called there. */
  async inspect(source: string, offset: number): Promise<string | undefined> {
    const hover = await this.#askAt('hover', source, offset);
    if (hover) return hover.contents.value;
    const help = await this.#askAt('signatureHelp', source, offset);
    const signature = help?.signatures[help.activeSignature ?? 0];
    if (!signature) return undefined;
    const { label, documentation = '' } = signature;
    const text = typeof documentation === 'string' ? documentation : documentation.value;
    return ['```ts', label, '```', text].join('\n');
  }

  /** Ends the server, which frees its memory. No type is lost, because the next use starts another. */
  async close(): Promise<void> {
    const server = this.#runningServer;
    this.#runningServer = undefined;
    await server?.end();
  }

  get #server(): LanguageServer {
    return (this.#runningServer ??= this.#startServer());
  }

  #startServer(): LanguageServer {
    const server = new LanguageServer(this.folder);
    void server.open('tsconfig.json', CONFIG);
    void server.open('cell.ts', this.#moduleOf('', []));
    // The newest module comes first, so that each one is imported before it is opened.
    for (const [file, { text }] of [...this.#modules].reverse())
      void server.open(`${file}.ts`, text);
    return server;
  }

  async #askAt<Method extends keyof Responses>(
    method: Method,
    source: string,
    offset: number,
  ): Promise<Responses[Method] | undefined> {
    await this.#server.change('cell.ts', this.#moduleOf(source, []));
    const lines = source.slice(0, offset).split('\n');
    const position = { line: lines.length, character: lines.at(-1)!.length };
    return this.#server.ask(method, 'cell.ts', position);
  }

  /**
   * Returns a cell as the text of a module. Line 0 has the imports, so the cell's own lines start at 1. Names are
   * exported with a `$`, which works whether or not the cell exports them itself.
   */
  #moduleOf(source: string, names: DeclaredName[], others = [...this.#names.values()]): string {
    const own = new Set(names.map(({ name }) => name));
    const imports = others
      .filter(({ name }) => !own.has(name))
      .map(({ name, kind, file }) =>
        // A `let` is declared instead of imported, because code can't assign to an import.
        kind === 'let'
          ? `declare let ${name}: typeof import('./${file}').$${name};`
          : `import { $${name} as ${name} } from './${file}';`,
      );
    const exports = [...own].map((name) => `${name} as $${name}`);
    return `${imports.join(' ')}\n${source}\nexport { ${exports.join(', ')} };`;
  }

  /** Closes the modules that no current name depends on. One pass is enough, because modules only import older ones. */
  async #closeUnused(): Promise<void> {
    const used = new Set([...this.#names.values()].map(({ file }) => file));
    for (const [file, { imported }] of [...this.#modules].reverse()) {
      if (used.has(file)) imported.forEach((each) => used.add(each));
      else {
        this.#modules.delete(file);
        await this.#server.close(`${file}.ts`);
      }
    }
  }
}

/**
 * Lists the paths that the server has to reread: a directory's subdirectories, and the TypeScript and
 * JSON files in it or directly in them. It goes no deeper, because every cell waits for this list.
 */
function importablePathsIn(folder: string): string[] {
  const isImportable = (name: string): boolean => /\.(ts|json)$/.test(name);
  return (namesIn(folder) ?? []).flatMap((name) => {
    const inner = namesIn(path.join(folder, name));
    if (!inner) return isImportable(name) ? name : [];
    return [name, ...inner.filter(isImportable).map((file) => path.join(name, file))];
  });
}

/** Returns `undefined` if the path isn't a directory that can be read. */
function namesIn(directory: string): string[] | undefined {
  try {
    return readdirSync(directory);
  } catch {
    return undefined;
  }
}
