import { createRequire } from 'node:module';
import path from 'node:path';
import vm from 'node:vm';
import type { CompiledCell } from './compile';
import { addSourceMaps, STOPPED } from './errors';
import { metaOf, Modules } from './modules';
import { wordsOf } from './names';

/**
 * Runs the cells of one notebook, one after another, with shared names. Needs no Jupyter, and no
 * compiler either: cells may come compiled from another process.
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
  readonly #rebinds: Array<() => void> = [];
  readonly #file: string;
  readonly #modules: Modules;
  #declared: Record<string, Accessors> = {};
  #defined: string[] = [];
  #running = { isStopped: false };

  /**
   * @param folder where relative imports start, and packages are looked for
   * @param provided modules that cells get in place of installed ones
   */
  constructor(folder: string, provided: Record<string, unknown> = {}) {
    this.#file = path.join(folder, 'cell.js');
    this.#modules = new Modules(provided);
  }

  /** What the cells have declared so far, with its present values. */
  get names(): Record<string, unknown> {
    this.#adoptDeclared();
    return this.#names;
  }

  /** The names to which the most recent cell gave a value before it ended. */
  get defined(): string[] {
    this.#adoptDeclared();
    return this.#defined;
  }

  /**
   * Runs a cell. What it declared before it threw stays.
   *
   * @param own names the cell in stacks; when it `isStopped`, the cell doesn't go on after an `await`
   * @returns the value of the cell's last expression; it's in an object since it may be a promise
   * @throws what the cell throws
   */
  async run(cell: CompiledCell, own = { title: 'cell', isStopped: false }) {
    this.#adoptDeclared();
    this.#defined = [];
    this.#running = own;
    addSourceMaps(own.title, [cell.map]);
    const result = { value: undefined as unknown };
    const $import = (name: string) => this.#modules.import(name, this.#file);
    // Each `await x` is a `$resume()(await x)`: whose was it, and may that cell go on?
    const $resume = () => {
      const awaiting = this.#running;
      return (awaited: unknown) => {
        if (awaiting.isStopped || awaited === STOPPED) throw STOPPED;
        return awaited;
      };
    };
    const [run, rebind] = this.#wrap(cell.code, own.title, {
      $import: Object.assign($import, { meta: metaOf(this.#file) }),
      $declare: (declared: Record<string, Accessors>) => (this.#declared = declared),
      $resume,
      // What `for await` loops over.
      async *$each(values: AsyncIterable<unknown>) {
        const resume = $resume();
        for await (const value of values) yield resume(value);
      },
      $result: (value: unknown) => (result.value = value),
      require: createRequire(this.#file),
      babelHelpers: { usingCtx: require('@oxc-project/runtime/helpers/usingCtx') },
    });
    this.#rebinds.push(rebind);
    await run();
    return result;
  }

  /**
   * Puts the names of earlier cells around the code. Constants become variables there, which are
   * fast; only a cell that mentions an earlier `let` gets `with`, which slows every global name.
   *
   * @returns what runs the cell, and what reads the constants again
   */
  #wrap(code: string, title: string, helpers: object): [() => Promise<void>, () => void] {
    const { names } = this;
    const words = wordsOf(code);
    const mentioned = Object.keys(names).filter((name) => words.has(name));
    const isConstant = (name: string) => !Object.getOwnPropertyDescriptor(names, name)!.set;
    const constants = `{ ${mentioned.filter(isConstant).join(', ')} } = $names`;
    const scope = mentioned.every(isConstant) ? '' : 'with ($names)';
    const wrapped = `${scope} { let ${constants}; const $cell = async () => { 'use strict';
      ${code}
    }; return [$cell, () => { (${constants}) }]; }`;
    const globals = { ...helpers, $names: names };
    const options = { filename: title, lineOffset: -1 };
    return vm.compileFunction(wrapped, Object.keys(globals), options)(...Object.values(globals));
  }

  /** Takes over what the last cell declared, as far as it came, also if it was ended by force. */
  #adoptDeclared(): void {
    const declared = Object.entries(this.#declared);
    this.#declared = {};
    for (const [name, [get, set]] of declared) {
      try {
        get();
      } catch {
        continue; // the cell threw before this line
      }
      Object.defineProperty(this.#names, name, { get, set, enumerable: true, configurable: true });
      this.#defined.push(name);
    }
    // So that functions of earlier cells see the new value when a cell is changed and run again.
    if (declared.length > 0) for (const rebind of this.#rebinds) rebind();
  }
}

/** How to read a name of a cell and, if it's a `let`, how to assign to it. */
type Accessors = [get: () => unknown, set?: (value: unknown) => void];
