// Decides which of the cells above have to run before a cell, so that it uses the code that is on the
// screen. README.md states the rule under "Earlier cells".
import { factsOf } from './cell-facts';
import { type Cell, graphOf, type Input, isAddedCell, mutableInputsOf } from './cell-graph';
import type { Plan } from './earlier-cells';
import type { KernelState } from './state';

/** The source of each cell of the notebook, in order, by the cell's id. */
type Code = Map<string, string>;

/** Returns what has to happen before a cell runs. */
export function planFor(targetId: string, code: Code, state: KernelState): Plan {
  const cells = cellsUpTo(targetId, code, state);
  const target = cells.at(-1);
  if (!target) return { prerequisites: [], skipped: [], repeated: [] };
  const outdated = state.outdatedAmong(cells);
  /** The cells that will run. */
  const chosen = new Set([target]);

  /** Returns the cells that have to run because they define one of a cell's inputs. */
  function parentsToRun(cell: Cell): Cell[] {
    const overwritten = namesIn([...chosen].filter(({ index }) => index < cell.index));
    const isStale = (input: Input): boolean =>
      outdated.has(input.parent) || state.isLost(input) || overwritten.has(input.name);
    return cell.inputs
      .filter((input) => !input.imported && isStale(input))
      .map(({ parent }) => parent)
      .filter((parent) => !state.hasStartedServer(parent));
  }

  /** Returns the other cells that may change one of a cell's inputs, but haven't run with its latest value. */
  function missedChanges(cell: Cell): { other: Cell; name: string }[] {
    const values = new Set(mutableInputsOf(cell));
    return cells.slice(0, cell.index).flatMap((other) => {
      if (chosen.has(other) || state.hasStartedServer(other)) return [];
      const isMissed = (input: Input): boolean =>
        state.isEdited(other) || chosen.has(input.parent) || !state.hasSeen(other, input);
      const missed = mutableInputsOf(other).find((input) => values.has(input) && isMissed(input));
      return missed ? { other, name: missed.name } : [];
    });
  }

  // Choosing a cell can change what the cells that were chosen earlier need, so this repeats.
  for (let count = 0; count < chosen.size;) {
    count = chosen.size;
    for (const cell of chosen) {
      for (const parent of parentsToRun(cell)) chosen.add(parent);
      for (const { other } of missedChanges(cell)) {
        // The learner's own code may do anything, so it runs only for its definitions.
        if (!isAddedCell(other.id) && !state.isEdited(other)) chosen.add(other);
      }
    }
  }

  const inputs = new Set([...chosen].flatMap((cell) => cell.inputs));
  const imports = [...inputs].filter((input) => isMissingImport(input, code, state));
  const needed = new Set([...chosen, ...imports.map(({ parent }) => parent)]);
  const skipped = [...chosen].flatMap(missedChanges);
  return {
    prerequisites: cells
      .filter((cell) => cell !== target && needed.has(cell))
      .map((cell) => ({
        cellId: cell.id,
        source: chosen.has(cell) ? cell.source : cell.imports,
        isImportsOnly: !chosen.has(cell),
        cellsAbove: target.index - cell.index,
        defines: cell.definitions.find(({ imported }) => !imported)?.name,
      })),
    skipped: skipped.map(({ other, name }) => ({
      cellId: other.id,
      source: other.source,
      mayChange: name,
    })),
    repeated: target.inputs
      .filter(({ isRepeated }) => isRepeated)
      .map(({ name, parent }) => ({ name, cellsAbove: target.index - parent.index })),
  };
}

/**
 * Returns the target and the code cells above it. A name that a cell further down has redefined
 * doesn't count as an input, so its value stays until the definition above is edited.
 */
function cellsUpTo(targetId: string, code: Code, state: KernelState): Cell[] {
  const sources = [...code].filter(
    ([id, source]) => source.trim() !== '' && (id === targetId || !isAbandoned(id, source, state)),
  );
  const count = sources.findIndex(([id]) => id === targetId) + 1;
  const below = new Map(sources.slice(count));
  const isRedefinedBelow = ({ name, imported, parent }: Input): boolean => {
    const { cellId = '', notebook } = state.originOf(name) ?? {};
    const isBelow = factsOf(below.get(cellId) ?? '').definitions.some((each) => each.name === name);
    return !imported && isBelow && notebook?.get(parent.id) === parent.source;
  };
  const cells = graphOf(sources.slice(0, count));
  for (const cell of cells) cell.inputs = cell.inputs.filter((input) => !isRedefinedBelow(input));
  return cells;
}

/** A scratch cell is abandoned if it failed, and another cell has defined the same name since. */
function isAbandoned(id: string, source: string, state: KernelState): boolean {
  if (!isAddedCell(id) || !state.hasFailed(id, source)) return false;
  return factsOf(source).definitions.some(
    ({ name, imported }) => !imported && (state.originOf(name)?.cellId ?? id) !== id,
  );
}

/** An import isn't missing if any cell has made the same one, and hasn't been edited or deleted since. */
function isMissingImport({ name, imported }: Input, code: Code, state: KernelState): boolean {
  if (!imported) return false;
  const { cellId, source = '' } = state.originOf(name) ?? {};
  if (cellId && code.get(cellId) !== source) return true;
  return !factsOf(source).definitions.some(
    (each) => each.name === name && each.imported === imported,
  );
}

function namesIn(cells: Cell[]): Set<string> {
  return new Set(cells.flatMap(({ definitions }) => definitions.map(({ name }) => name)));
}
