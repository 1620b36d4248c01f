import { createRequire } from 'node:module';
import path from 'node:path';
import vm from 'node:vm';
import type { CompiledCell } from '../compiler/compile';
import { addSourceMaps, STOPPED } from './errors';
import { metaOf, Modules } from './modules';
import { wordsOf } from '../compiler/names';
import { isQuiet, resumeAs } from './quiet';

/**
 * Runs the cells of one notebook, one after another, with shared names. It needs neither Jupyter
 * nor the compiler, so the cells may have been compiled in another process.
 *
 * ```ts
 * const cells = new Cells('/course/notebooks');
 * await cells.run(compileCell('let a = 2'));
 * await cells.run(compileCell('a += 1; a * 2')); // { value: 6 }
 * cells.names.a; // 3
 * ```
 */
export class Cells {
  readonly #names: Record<string, unknown> = Object.create(null);
  /** For each name that cells have copied, the functions with which they copy it again. */
  readonly #rebinds = new Map<string, Array<() => void>>();
  readonly #defined = new Set<string>();
  readonly #file: string;
  readonly #modules: Modules;
  #running = { isStopped: false };

  /**
   * @param folder the directory from which imports are resolved
   * @param provided modules that cells get in place of installed ones
   */
  constructor(folder: string, provided: Record<string, unknown> = {}) {
    this.#file = path.join(folder, 'cell.js');
    this.#modules = new Modules(provided);
  }

  /** The names that the cells have declared so far, with their current values. */
  get names(): Record<string, unknown> {
    return this.#names;
  }

  /** The names to which the most recent cell gave a value before it ended. */
  get defined(): string[] {
    return [...this.#defined];
  }

  /**
   * Runs a cell. If the cell throws, the names that it had already defined remain available.
   *
   * @param state has the cell's title for stack traces. Once `isStopped` is set, the cell throws at its next `await`.
   * @returns the value of the cell's last expression, wrapped in an object so that a promise isn't awaited
   * @throws what the cell throws
   */
  async run(cell: CompiledCell, state = { title: 'cell', isStopped: false }) {
    this.#defined.clear();
    this.#running = state;
    addSourceMaps(state.title, [cell.map]);
    const result = { value: undefined as unknown };
    const $import = (name: string) => this.#modules.import(name, this.#file);
    // `await x` is compiled to `$resume()(await x)`. The first call notes which cell is running, and
    // the second call throws if that cell has been stopped in the meantime.
    const $resume = () => {
      const awaiting = this.#running;
      const wasQuiet = isQuiet();
      return (awaited: unknown) => {
        resumeAs(wasQuiet);
        if (awaiting.isStopped || awaited === STOPPED) throw STOPPED;
        return awaited;
      };
    };
    // Earlier cells have a copy of a variable only if its name used to be a constant's.
    const copied = cell.names.filter(({ name, kind }) => kind === 'let' && this.#rebinds.has(name));
    const updateCopies = (value: unknown): unknown => {
      for (const { name } of copied) this.#rebind(name);
      return value;
    };
    const run = this.#wrap(cell.code, state.title, {
      $import: Object.assign($import, { meta: metaOf(this.#file) }),
      $declare: (declared: Record<string, Accessors>) => state.isStopped || this.#share(declared),
      $onAssigned: copied.length > 0 ? updateCopies : (value: unknown) => value,
      $resume,
      // This wraps the iterable of a `for await` loop, so that Stop also ends such a loop.
      async *$each(values: AsyncIterable<unknown>) {
        const resume = $resume();
        for await (const value of values) yield resume(value);
      },
      $result: (value: unknown) => (result.value = value),
      require: createRequire(this.#file),
      babelHelpers: { usingCtx: require('@oxc-project/runtime/helpers/usingCtx') },
    });
    await run();
    return result;
  }

  /**
   * Wraps the code in a scope that has the names of earlier cells. Constants are copied into local
   * variables, which are fast. An earlier `let` needs a `with` statement, which slows down every global
   * name, so only a cell that mentions such a variable gets one.
   *
   * @returns a function that runs the cell
   */
  #wrap(code: string, title: string, helpers: object): () => Promise<void> {
    const { names } = this;
    const words = wordsOf(code);
    const mentioned = Object.keys(names).filter((name) => words.has(name));
    const isConstant = (name: string) => !Object.getOwnPropertyDescriptor(names, name)!.set;
    const copied = mentioned.filter(isConstant);
    const constants = `{ ${copied.join(', ')} } = $names`;
    const scope = mentioned.every(isConstant) ? '' : 'with ($names)';
    const wrapped = `${scope} { let ${constants}; const $assigned = $onAssigned, $cell = async () => { 'use strict';
      ${code}
    }; return [$cell, () => { (${constants}) }]; }`;
    const globals = { ...helpers, $names: names };
    const options = { filename: title, lineOffset: -1 };
    const wrapper = vm.compileFunction(wrapped, Object.keys(globals), options);
    const [run, rebind] = wrapper(...Object.values(globals));
    for (const name of copied)
      this.#rebinds.set(name, [...(this.#rebinds.get(name) ?? []), rebind]);
    return run;
  }

  /** Shares the names that a statement has just defined. */
  #share(declared: Record<string, Accessors>): void {
    for (const [name, [get, assign]] of Object.entries(declared)) {
      const assignAndRebind = (value: unknown): void => {
        assign!(value);
        this.#rebind(name);
      };
      try {
        get();
      } catch {
        continue; // The name exists only for the type checker, as in `declare const a: number`.
      }
      const set = assign && this.#rebinds.has(name) ? assignAndRebind : assign;
      Object.defineProperty(this.#names, name, { get, set, enumerable: true, configurable: true });
      this.#defined.add(name);
      this.#rebind(name);
    }
  }

  /** Lets the functions of earlier cells see the present value of a name that they have copied. */
  #rebind(name: string): void {
    for (const rebind of this.#rebinds.get(name) ?? []) rebind();
  }
}

/** The getter of a cell's name and, if the name is a `let`, its setter. */
type Accessors = [get: () => unknown, set?: (value: unknown) => void];
