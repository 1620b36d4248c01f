// Decides which of the cells above have to run before a cell, so that it gives the same result as
// after running the notebook from the top.
import { type CellFacts, type Definition, factsOf } from './cell-facts';

/** What has happened in a kernel so far. */
export interface KernelState {
  /** The ids of the cells that have run, whether they succeeded or not. */
  ran: Set<string>;
  /** The code that gave each value and type its present meaning. */
  origins: Map<string, { cellId?: string; source: string }>;
}

/** Code that has to run first. */
export interface Prerequisite {
  cellId: string;
  source: string;
  /** The source has only the cell's imports, because nothing else in that cell is needed. */
  isImportsOnly: boolean;
  /** The distance from the cell that needs it, which is 1 for the code cell directly above. */
  cellsAbove: number;
  /** The first name that the cell declares, which helps the reader to find the cell. */
  defines?: string;
}

interface Cell extends CellFacts {
  id: string;
  source: string;
  index: number;
}

/** Editors give new cells hexadecimal ids, whereas the cells of a published notebook have names. */
const ADDED_BY_READER = /^[0-9a-f-]{8,}$/;
/** JavaScript moves such keys to the front of an object, so a request loses these cells' positions. */
const INTEGER = /^(0|[1-9]\d*)$/;

/**
 * Returns the code that has to run before a cell, in the notebook's order. It never contains a cell
 * that has run, and it is empty if it is unclear what is needed.
 *
 * @param code the source of each cell of the notebook, in order, by the cell's id
 */
export function prerequisitesOf(
  targetId: string,
  code: Map<string, string>,
  state: KernelState,
): Prerequisite[] {
  const sources = [...code].filter(([, source]) => source.trim() !== '');
  const ids = sources.map(([id]) => id);
  if (!ids.includes(targetId) || ids.some((id) => INTEGER.test(id))) return [];
  const cells = sources
    .slice(0, ids.indexOf(targetId) + 1)
    .map(([id, source], index): Cell => ({ id, source, index, ...factsOf(source) }));
  const target = cells.at(-1)!;
  const needs = findNeeds(cells, state);
  if (!needs) return [];

  const steps = cells
    .slice(0, -1)
    .filter((cell) => needs.whole.has(cell) || needs.imports.has(cell));
  const isFromBelow = (name: string, cell: Cell): boolean =>
    ids.indexOf(state.origins.get(name)?.cellId ?? '') > cell.index;
  // A cell below may have run and redefined a name. That cell can't be repeated, so its value must
  // neither be overwritten, nor be read in place of the earlier value.
  const isOutOfOrder = (cell: Cell): boolean =>
    (needs.whole.has(cell)
      ? [...cell.definitions, ...reachedBy(cell, cells).keys()]
      : cell.definitions.filter(({ imported }) => imported)
    ).some((each) => isFromBelow(each.name, cell) && !isImported(each, state));
  if (steps.some(isOutOfOrder)) return [];

  return steps.map((cell) => ({
    cellId: cell.id,
    source: needs.whole.has(cell) ? cell.source : cell.imports,
    isImportsOnly: !needs.whole.has(cell),
    cellsAbove: target.index - cell.index,
    defines: cell.definitions.find(({ imported }) => !imported)?.name,
  }));
}

/** Finds the cells that the last one needs, or returns `undefined` if that is unclear. */
function findNeeds(
  cells: Cell[],
  state: KernelState,
): { whole: Set<Cell>; imports: Set<Cell> } | undefined {
  const whole = new Set(cells.slice(-1));
  const imports = new Set<Cell>();
  const mayChange = new Set<Cell>();
  const defining = new Set<Cell>();
  // A loop over a set also visits the members that are added during the loop.
  for (const cell of whole) {
    for (const [definition, origin] of reachedBy(cell, cells)) {
      if (state.ran.has(origin.id) || isImported(definition, state)) continue;
      if (definition.imported) imports.add(origin);
      else for (const set of [whole, defining]) set.add(origin);
    }
    const mutable = mutableValuesOf(cell, cells);
    for (const other of cells.slice(0, cell.index)) {
      if (state.ran.has(other.id)) continue;
      if (!mutableValuesOf(other, cells).some((each) => mutable.includes(each))) continue;
      for (const set of [whole, mayChange]) set.add(other);
    }
  }
  // A reader's own cell may do anything, so it runs only if it defines something that is needed.
  const isRisky = (cell: Cell): boolean => ADDED_BY_READER.test(cell.id) && !defining.has(cell);
  return [...mayChange].some(isRisky) ? undefined : { whole, imports };
}

/**
 * Returns the definitions that a cell refers to, directly or through others, each with its cell. The
 * nearest definition above counts, even in an older function, because functions see new values.
 */
function reachedBy(cell: Cell, cells: Cell[]): Map<Definition, Cell> {
  const reached = new Map<Definition, Cell>();
  const names = new Set(cell.uses);
  for (const name of names) {
    const isIt = (definition: Definition): boolean => definition.name === name;
    const origin = cells.slice(0, cell.index).findLast((each) => each.definitions.some(isIt));
    for (const definition of origin?.definitions.filter(isIt) ?? []) {
      reached.set(definition, origin!);
      for (const other of definition.refersTo) names.add(other);
    }
  }
  return reached;
}

/** Returns the values of earlier cells that a cell may change, or whose changes it may notice. */
function mutableValuesOf(cell: Cell, cells: Cell[]): Definition[] {
  if (cell.isDeferred) return [];
  return [...reachedBy(cell, cells).keys()].filter(({ isMutable }) => isMutable);
}

/** Returns whether the kernel already has the same import, from any cell. */
function isImported({ name, imported }: Definition, { origins }: KernelState): boolean {
  const origin = origins.get(name);
  if (!imported || !origin) return false;
  return factsOf(origin.source).definitions.some(
    (each) => each.name === name && each.imported === imported,
  );
}
