import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { wordsOf } from './names';
import type { Outline } from './outline';

/** A request to run a cell. Times are by `Date.now()`, so that they compare with a file's. */
export interface CellRequest {
  /** JupyterLab and VS Code send the cell's id, but a console has none to send. */
  cellId?: string;
  /** The ids of the cells that were deleted since the previous request. */
  deletedCells: string[];
  source: string;
  /** The present code of all cells, if the client sends it. */
  notebook?: SavedCells;
  receivedAtMs: number;
}

/** A name whose value no longer corresponds to the notebook's text. */
export interface OutdatedName {
  name: string;
  /**
   * - `failed`: the cell that declares the name failed before it defined the name.
   * - `edited`: that cell has been edited since it ran.
   * - `replaced`: another cell, which no longer declares the name, overwrote the value.
   * - `derived`: the value was computed from `input`, whose cell has been changed and run since.
   * - `removed`: no cell declares the name any more.
   */
  reason: 'failed' | 'edited' | 'replaced' | 'derived' | 'removed';
  /** The text of the cell to run again or, if the name was removed, of the cell that declared it. */
  source: string;
  input?: string;
}

interface Run extends CellRequest, Outline {
  /** The declared names that got a value before the cell ended. */
  defined: string[];
  /** This is false if the cell was stopped before its first statement, as by a type error. */
  hasStarted: boolean;
  /** The names that the cell may have read while it ran, each with the run that had defined it. */
  inputs: Map<string, Run>;
  endedAtMs: number;
}

/** The longest time that a request is expected to take from the browser to the kernel. */
const IN_FLIGHT_MS = 300;
/** Matches an import with a relative path that doesn't lead into the course's library. */
const OWN_FILE = /['"](?!\.\.\/lib\b)\./;

/**
 * Remembers which cell defined each name. A value outlives the text that defined it, for example
 * when its cell is changed and no longer compiles, and this class finds such values. A Jupyter
 * console has no cells to edit, so there it finds only a name whose latest definition didn't compile.
 */
export class History {
  /** The most recent run of each cell, with the oldest first. */
  readonly #latest = new Map<string | Run, Run>();
  /** The run that gave each name its present value. */
  readonly #origins = new Map<string, Run>();

  /** Forgets the cells that a request reports as deleted. */
  forgetDeleted({ deletedCells, receivedAtMs }: CellRequest): void {
    for (const id of deletedCells) {
      const run = this.#latest.get(id);
      // JupyterLab repeats the list until a reply arrives, even if the deletion has been undone.
      const isRepeated =
        run?.deletedCells.includes(id) && receivedAtMs < run.endedAtMs + IN_FLIGHT_MS;
      if (!isRepeated) this.#latest.delete(id);
    }
  }

  /**
   * Records a run of a cell, whether it succeeded or not.
   *
   * @param defined the names that got a value. Omit it if the cell didn't start.
   */
  record(request: CellRequest, outline: Outline, defined?: string[]): void {
    const inputs = new Map<string, Run>();
    for (const name of this.#namesReadBy(outline)) {
      const origin = this.#origins.get(name);
      // An import gives the same value when its cell is changed to import something else as well.
      if (origin && !origin.imports.includes(name)) inputs.set(name, origin);
    }
    const outcome = { defined: defined ?? [], hasStarted: defined !== undefined };
    const run: Run = { ...request, ...outline, ...outcome, inputs, endedAtMs: Date.now() };
    const key = request.cellId ?? run;
    this.#latest.delete(key);
    if (run.declares.length > 0) this.#latest.set(key, run);
    for (const name of run.defined) this.#origins.set(name, run);
  }

  /** Returns the names that a cell declared when it last ran. */
  declaredBy({ cellId = '' }: CellRequest): string[] {
    return this.#latest.get(cellId)?.declares ?? [];
  }

  /**
   * Returns the trimmed source of a cell, and of the cells that defined the values which it reads. An
   * import counts as a definition only if it comes from one of the learner's own files.
   */
  codeBehind({ source }: CellRequest, outline: Outline): string[] {
    const sources = [...this.#namesReadBy(outline)].flatMap((name) => {
      const origin = this.#origins.get(name);
      if (!origin?.imports.includes(name)) return origin?.source ?? [];
      const statement = importOf(name, origin.source) ?? '';
      if (!OWN_FILE.test(statement)) return [];
      // The kernel may have run only the imports, but a record has to contain their whole cell.
      const cells = origin.cellId ? [] : [...(origin.notebook?.code.values() ?? [])];
      return cells.find((code) => code.includes(statement)) ?? origin.source;
    });
    return [...new Set([source, ...sources].map((text) => text.trim()))];
  }

  /** Finds an outdated name that a cell would read, either directly or through other names. */
  findOutdated(
    { cellId }: CellRequest,
    outline: Outline,
    saved?: SavedCells,
  ): OutdatedName | undefined {
    // The cell's own earlier run is about to be superseded, and an emptied cell declares nothing.
    const others = [...this.#latest.values()].filter(
      (run) => (!cellId || run.cellId !== cellId) && editedSource(run, saved)?.trim() !== '',
    );
    for (const name of this.#namesReadBy(outline)) {
      const outdated = this.#examine(name, others, saved);
      if (outdated) return outdated;
    }
    return undefined;
  }

  #examine(name: string, runs: Run[], saved?: SavedCells): OutdatedName | undefined {
    const origin = this.#origins.get(name);
    const run = runs.findLast(({ declares }) => declares.includes(name));
    if (!run) return origin && { name, reason: 'removed', source: origin.source };
    const edited = editedSource(run, saved);
    // A mistake elsewhere in a cell doesn't affect a name that the cell still imports in the same way.
    const unrunSource = edited ?? (run.hasStarted ? undefined : run.source);
    const statement = origin?.imports.includes(name) && importOf(name, origin.source);
    if (statement && statement === importOf(name, unrunSource ?? '')) return undefined;
    if (edited !== undefined) return { name, reason: 'edited', source: edited };
    const { source } = run;
    if (!run.defined.includes(name)) return { name, reason: 'failed', source };
    if (run !== origin) return { name, reason: 'replaced', source };
    if (run.imports.includes(name)) return undefined;
    for (const [input, before] of run.inputs) {
      const now = this.#origins.get(input)!;
      const isSameCell = now.cellId !== undefined && now.cellId === before.cellId;
      if (isSameCell && now.source !== before.source) {
        return { name, reason: 'derived', source, input };
      }
    }
    return undefined;
  }

  /** The names that a cell uses, the names that their cells use, and so on. */
  #namesReadBy({ uses, declares, isDeferred }: Outline): Set<string> {
    const names = new Set(isDeferred ? [] : uses);
    // A loop over a set also visits the members that are added during the loop.
    for (const name of names) {
      const origin = this.#origins.get(name);
      if (!origin || origin.imports.includes(name)) continue;
      for (const used of origin.uses) if (!declares.includes(used)) names.add(used);
    }
    return names;
  }
}

/** Returns the cell's saved text if that is newer than the text that ran, and differs from it. */
function editedSource(
  { cellId, source, receivedAtMs }: Run,
  saved?: SavedCells,
): string | undefined {
  if (!cellId || !saved || saved.savedAtMs <= receivedAtMs) return undefined;
  const text = saved.code.get(cellId);
  return text?.trim() === source.trim() ? undefined : text;
}

/** Returns the statement that imports a name. It also works on a cell that can't be parsed. */
function importOf(name: string, source: string): string | undefined {
  const statements: string[] = source.match(/^\s*import\b[^;'"]*['"].*?['"]/gm) ?? [];
  return statements.find((statement) => wordsOf(statement).has(name))?.trim();
}

/** The code of a notebook's cells at one moment. */
export interface SavedCells {
  savedAtMs: number;
  /** The code of each cell, by the cell's id. It is empty for a Markdown or raw cell. */
  code: Map<string, string>;
}

interface SavedCell {
  id: string;
  cell_type: string;
  source: string | string[];
}

/**
 * Reads the code that a client has sent with its request, which is newer than any earlier run.
 *
 * @param cellIds gives the cells' order, which an object loses if their ids are integers
 */
export function cellsInRequest(codeOfCells: unknown, cellIds: unknown): SavedCells | undefined {
  if (typeof codeOfCells !== 'object' || codeOfCells === null) return undefined;
  const ids: string[] = Array.isArray(cellIds) ? cellIds : Object.keys(codeOfCells);
  const entries = ids.map((id) => [id, String(Reflect.get(codeOfCells, id))] as const);
  return { savedAtMs: Infinity, code: new Map(entries) };
}

/**
 * Reads the notebook that this kernel was started for. Most clients send only the cells that are
 * run, so the saved file is then the only evidence that a cell was edited afterwards.
 *
 * @returns `undefined` if Jupyter didn't name a file, or if the file can't be read at the moment
 */
export function readSavedCells(folder: string): SavedCells | undefined {
  const session = process.env.JPY_SESSION_NAME;
  if (!session) return undefined;
  const file = path.join(folder, path.basename(session));
  try {
    const savedAtMs = statSync(file).mtimeMs;
    const cells: SavedCell[] = JSON.parse(readFileSync(file, 'utf8')).cells;
    const codeOf = ({ cell_type, source }: SavedCell): string =>
      cell_type === 'code' ? [source].flat().join('') : '';
    return { savedAtMs, code: new Map(cells.map((cell) => [cell.id, codeOf(cell)])) };
  } catch {
    return undefined;
  }
}
