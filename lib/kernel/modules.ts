import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { types } from 'node:util';
import vm from 'node:vm';
import { addSourceMaps } from './errors';

/** Loads what cells import: packages, and TypeScript files beside the notebook. */
export class Modules {
  /** The TypeScript files that are loaded, each as it was then. */
  readonly #files = new Map<string, { changedAtMs: number; module: Promise<object> }>();

  /** @param provided modules that take the place of installed ones */
  constructor(private readonly provided: Record<string, unknown> = {}) {}

  /**
   * Imports a module for a cell. When a TypeScript file has changed, all are read again, since they
   * may import each other.
   *
   * @param from absolute path of the importing file
   */
  async import(name: string, from: string): Promise<unknown> {
    const files = [...this.#files];
    if (files.some(([file, { changedAtMs }]) => changedAtMs !== changeOf(file)))
      this.#files.clear();
    return this.#import(name, from);
  }

  /** @param loading what the files that wait for this module export so far */
  async #import(name: string, from: string, loading: Record<string, object> = {}) {
    if (name in this.provided) return this.provided[name];
    const file = path.resolve(from, '..', name.replace(/(\.[jt]s)?$/, '.ts'));
    const changedAtMs = changeOf(file);
    if (name.startsWith('.') && changedAtMs) {
      const loaded = this.#files.get(file) ?? { changedAtMs, module: this.#run(file, loading) };
      this.#files.set(file, loaded);
      return loading[file] ?? loaded.module;
    }
    try {
      return withDefault(createRequire(from)(name));
    } catch (error) {
      if (!/^ERR_(REQUIRE|PACKAGE_PATH)/.test((error as NodeJS.ErrnoException).code!)) throw error;
      return nativeImport(name, from);
    }
  }

  async #run(file: string, loading: Record<string, object>): Promise<object> {
    // Loaded here, since this package can't be in every process that runs cells.
    const { compileModule } = await import('./compile');
    const { code, maps } = compileModule(readFileSync(file, 'utf8'), path.basename(file));
    addSourceMaps(file, maps);
    const exports = {};
    const load = (name: string) => this.#import(name, file, { ...loading, [file]: exports });
    const scope = {
      __vite_ssr_exports__: exports,
      __vite_ssr_import_meta__: metaOf(file),
      __vite_ssr_import__: load,
      __vite_ssr_dynamic_import__: load,
      __vite_ssr_exportAll__: (from: object) =>
        Object.defineProperties(exports, Object.getOwnPropertyDescriptors(from)),
    };
    const wrapped = `return async () => { 'use strict';\n${code}\n}`;
    const options = { filename: file, lineOffset: -1 };
    await vm.compileFunction(wrapped, Object.keys(scope), options)(...Object.values(scope))();
    return exports;
  }
}

/** What `import.meta` is in a file. */
export function metaOf(file: string): object {
  return { url: pathToFileURL(file).href, dirname: path.dirname(file), filename: file };
}

const changeOf = (file: string) => statSync(file, { throwIfNoEntry: false })?.mtimeMs;

/** `import a from 'm'` gets all of a CommonJS module. */
function withDefault(module: any): unknown {
  if (module?.__esModule || types.isModuleNamespaceObject(module)) return module;
  const own = Object.getOwnPropertyDescriptors(Object(module));
  return Object.create(Object(module), { ...own, default: { value: module, enumerable: true } });
}

/** For packages that are ES modules only. It's in a text, since TypeScript would write `require`. */
function nativeImport(name: string, from: string): Promise<unknown> {
  return vm.compileFunction('return import(name)', ['name'], {
    filename: from,
    importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  })(name);
}
