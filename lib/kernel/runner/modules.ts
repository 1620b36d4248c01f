import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { types } from 'node:util';
import vm from 'node:vm';
import { addSourceMaps } from './errors';
import { adviceOnImport, sourceFileOf, withoutLibraryIndex } from './import-paths';

/** Loads the packages and the local TypeScript files that cells import. */
export class Modules {
  /** The TypeScript files that have been loaded, each with its modification time at that moment. */
  readonly #files = new Map<string, { changedAtMs: number; module: Promise<object> }>();

  /** @param provided modules that take the place of installed ones */
  constructor(private readonly provided: Record<string, unknown> = {}) {}

  /**
   * Imports a module for a cell, and returns its exports. If one TypeScript file has changed, all of
   * them are reloaded, because they may import each other.
   *
   * @param from absolute path of the importing file
   */
  async import(name: string, from: string): Promise<unknown> {
    const files = [...this.#files];
    if (files.some(([file, { changedAtMs }]) => changedAtMs !== modifiedTimeOf(file)))
      this.#files.clear();
    return this.#import(name, from);
  }

  /** @param loading the exports so far of the files that are still loading, which a circular import gets */
  async #import(name: string, from: string, loading: Record<string, object> = {}) {
    try {
      return await this.#load(withoutLibraryIndex(name, from), from, loading);
    } catch (error) {
      const advice = adviceOnImport(name, from);
      throw advice ? new Error(advice, { cause: error }) : error;
    }
  }

  async #load(name: string, from: string, loading: Record<string, object>): Promise<unknown> {
    if (name in this.provided) return this.provided[name];
    const file = sourceFileOf(name, from);
    const changedAtMs = file && modifiedTimeOf(file);
    if (file && changedAtMs) {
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
    // The compiler is loaded only when needed, because not every process that runs cells can load it.
    const { compileModule } = await import('../compiler/compile');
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

/** Returns the value of `import.meta` for a file. */
export function metaOf(file: string): object {
  return { url: pathToFileURL(file).href, dirname: path.dirname(file), filename: file };
}

const modifiedTimeOf = (file: string) => statSync(file, { throwIfNoEntry: false })?.mtimeMs;

/** Makes a CommonJS module its own default export, so that `import a from 'm'` works. */
function withDefault(module: any): unknown {
  if (module?.__esModule || types.isModuleNamespaceObject(module)) return module;
  const own = Object.getOwnPropertyDescriptors(Object(module));
  return Object.create(Object(module), { ...own, default: { value: module, enumerable: true } });
}

/** Imports a package that is only an ES module. The call is in a string, or TypeScript would compile it to `require`. */
function nativeImport(name: string, from: string): Promise<unknown> {
  return vm.compileFunction('return import(name)', ['name'], {
    filename: from,
    importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  })(name);
}
