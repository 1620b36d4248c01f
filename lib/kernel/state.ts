// Remembers what the kernel has run, and compares that with the notebook's present code.
import type { Cell, Input } from './cell-graph';

/** One attempt to run a cell, whether it succeeded or not. */
interface Run {
  /** It is missing if the client sent none, or if only the cell's imports ran. */
  cellId?: string;
  source: string;
  /** The code that all cells had at that moment, by their ids, if the client sent it. */
  notebook?: Map<string, string>;
  /** The run that had defined each name when this run began. */
  inputs: Map<string, Run>;
  /** The run didn't define all the names that the cell declares. */
  isIncomplete: boolean;
  /** The cell started, but it threw an error or was stopped. */
  hasThrown?: boolean;
  /** The cell left a server running. */
  hasStartedServer?: boolean;
}

export class KernelState {
  /** The most recent run of each cell, by the cell's id. */
  readonly #runs = new Map<string, Run>();
  /** The run that gave each value and type its present meaning. */
  readonly #origins = new Map<string, Run>();
  readonly #serverRuns: Run[] = [];

  /**
   * @param declared the names that the cell was meant to define
   * @param defined the names that it did define before it ended
   */
  record(
    attempt: Omit<Run, 'inputs' | 'isIncomplete'>,
    declared: string[],
    defined: string[],
  ): void {
    const isIncomplete = declared.some((name) => !defined.includes(name));
    const run: Run = { ...attempt, inputs: new Map(this.#origins), isIncomplete };
    if (run.cellId) this.#runs.set(run.cellId, run);
    if (run.hasStartedServer) this.#serverRuns.push(run);
    for (const name of declared) this.#origins.delete(name);
    for (const name of defined) this.#origins.set(name, run);
  }

  /** A cell gets a new id and new blank lines if it is split and merged again, so its code identifies it too. */
  hasStartedServer({ id, source }: Cell): boolean {
    const withoutSpaces = (code: string): string => code.replace(/\s/g, '');
    return this.#serverRuns.some(
      (run) => run.cellId === id || withoutSpaces(run.source) === withoutSpaces(source),
    );
  }

  /** Returns whether a cell has run, and has been edited since. */
  isEdited({ id, source }: Cell): boolean {
    const run = this.#runs.get(id);
    return run !== undefined && run.source.trim() !== source.trim();
  }

  /** Returns the cells that haven't run, have been edited, or ran with other inputs than they have now. */
  outdatedAmong(cells: Cell[]): Set<Cell> {
    const outdated = new Set<Cell>();
    for (const cell of cells) {
      if (this.hasStartedServer(cell)) continue; // It is never repeated, so its values stay.
      const hasChanged = (input: Input): boolean =>
        !input.imported && (outdated.has(input.parent) || !this.hasSeen(cell, input));
      if (!this.#runs.has(cell.id) || this.isEdited(cell) || cell.inputs.some(hasChanged)) {
        outdated.add(cell);
      }
    }
    return outdated;
  }

  /** Returns whether a cell ran with an input's latest value. Rerunning unchanged code renews only a mutable value. */
  hasSeen({ id }: Cell, { name, isMutable, parent }: Input): boolean {
    const [seen, latest] = [this.#runs.get(id)?.inputs.get(name), this.#runs.get(parent.id)];
    if (!seen || !latest) return false;
    return isMutable ? seen === latest : seen.source === latest.source;
  }

  /**
   * Returns whether running an input's cell again would restore its value, because another cell has
   * overwritten it or because the cell didn't start. A cell that threw would only throw again.
   */
  isLost({ name, parent }: Input): boolean {
    const run = this.#runs.get(parent.id);
    return this.#origins.get(name) !== run && !run?.hasThrown;
  }

  /** Returns whether a cell last ran with this code, and left one of its names undefined. */
  hasFailed(id: string, source: string): boolean {
    const run = this.#runs.get(id);
    return run?.source === source && run.isIncomplete;
  }

  /** Returns the run that gave a name its present meaning. */
  originOf(name: string): Run | undefined {
    return this.#origins.get(name);
  }
}
