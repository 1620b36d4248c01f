// The kernel's only record of what has run, and of the run that gave each name its value.
import { type Defining, originOf } from './origin';
import type { Outline } from '../compiler/outline';
import type { SavedCells } from './saved-cells';

/** A request to run a cell. Times are by `Date.now()`, so that they compare with a file's. */
export interface CellRequest {
  /** JupyterLab and VS Code send the cell's id, but a console has none to send. */
  cellId?: string;
  /** If only a cell's imports run, this has that cell's id, and `cellId` is missing. */
  importsOf?: string;
  /** If the kernel runs this code on another cell's behalf, this is that cell's id. */
  neededBy?: string;
  /** The ids of the cells that were deleted since the previous request. */
  deletedCells: string[];
  source: string;
  /** The present code of all cells, if the client sends it. */
  notebook?: SavedCells;
  receivedAtMs: number;
}

interface Ending extends Defining {
  hasThrown?: boolean;
  hasStartedServer?: boolean;
}

/** One attempt to run a cell, whether it succeeded or not. */
export interface Run extends CellRequest, Outline, Ending {
  /** This is false if the cell was stopped before its first statement, as by a type error. */
  hasStarted: boolean;
  /** The names that the cell may have read while it ran, each with the run that had defined it. */
  inputs: Map<string, Run>;
  endedAtMs: number;
  isDeleted?: boolean;
}

/** The longest time that a request is expected to take from the browser to the kernel. */
const IN_FLIGHT_MS = 300;

export class History {
  /** The latest run of each cell, and every run that has left something behind, with the oldest first. */
  runs: Run[] = [];

  /** @param ending is omitted if the cell didn't start */
  record(request: CellRequest, outline: Outline, ending?: Ending): void {
    const inputs = new Map<string, Run>();
    for (const [name, origin] of this.readBy(outline)) {
      // An import gives the same value when its cell is changed to import something else as well.
      if (origin && !origin.imports.includes(name)) inputs.set(name, origin);
    }
    const outcome = { defined: [], ...ending, hasStarted: ending !== undefined };
    this.runs = this.runs.filter((run) => run.cellId !== request.cellId || hasTraces(run));
    this.runs.push({ ...request, ...outline, ...outcome, inputs, endedAtMs: Date.now() });
  }

  /** Notes which cells have been deleted. Only a client that sends the notebook shows that one is back. */
  noteDeletions({ deletedCells, notebook, receivedAtMs }: CellRequest): void {
    for (const run of this.runs) {
      const id = run.cellId ?? run.importsOf;
      if (!id) continue;
      // JupyterLab repeats the list until a reply arrives, even if the deletion has been undone.
      const isRepeated =
        run.deletedCells.includes(id) && receivedAtMs < run.endedAtMs + IN_FLIGHT_MS;
      if (notebook?.code.has(id)) run.isDeleted = false;
      else run.isDeleted ||= (deletedCells.includes(id) && !isRepeated) || hasLeft(run, notebook);
    }
  }

  /** Returns the most recent run of a cell. */
  latestOf(cellId: string): Run | undefined {
    return this.runs.findLast((run) => run.cellId === cellId);
  }

  /** Returns whether a run's cell still exists, and hasn't run again. */
  isCurrent(run: Run): boolean {
    return !run.isDeleted && (!run.cellId || this.latestOf(run.cellId) === run);
  }

  /** Returns the names that a cell uses, the names that their cells use, and so on, each with the run that defined it. */
  readBy({ uses, declares, isDeferred }: Outline): Map<string, Run | undefined> {
    const origins = new Map<string, Run | undefined>();
    const names = new Set(isDeferred ? [] : uses);
    // A loop over a set also visits the members that are added during the loop.
    for (const name of names) {
      const origin = originOf(name, this.runs);
      origins.set(name, origin);
      if (!origin || origin.imports.includes(name)) continue;
      for (const used of origin.uses) if (!declares.includes(used)) names.add(used);
    }
    return origins;
  }

  /** Returns the origin of a value or a type, unless its cell is gone or a later attempt to define it has failed. */
  validOriginOf(name: string): Run | undefined {
    const origin = originOf(name, this.runs, 'value or type');
    if (!origin || origin.isDeleted) return undefined;
    const later = this.runs.slice(this.runs.indexOf(origin) + 1);
    return later.some((run) => run.declares.includes(name) && this.isCurrent(run))
      ? undefined
      : origin;
  }
}

function hasTraces({ declares, types = [], hasStartedServer = false }: Run): boolean {
  return declares.length + types.length > 0 || hasStartedServer;
}

/** JupyterLab doesn't report a cell that disappears in a merge or an undo. A merged cell's server still counts. */
function hasLeft({ notebook: before, hasStartedServer }: Run, now?: SavedCells): boolean {
  // Notebooks can share a kernel, so the run may belong to another one.
  return !hasStartedServer && [...(before?.code.keys() ?? [])].some((id) => now?.code.has(id));
}
