// Decides which of the cells above have to run before a cell, so that it uses the code that is on the
// screen. README.md has an example under "Earlier cells". Two kinds of cell run, from top to bottom:
// - A cell that defines a needed name runs if it hasn't run yet, if it has been edited, or if a variable,
//   function or class that it depends on has been redefined.
// - A cell that may modify a needed value runs if it hasn't run since that value was last defined.
// The names that these cells use are needed too, so the same rules apply to them.
import { factsOf } from './cell-facts';
import { type Cell, graphOf, type Input, isAddedCell, mutableInputsOf } from './cell-graph';
import type { Plan } from './earlier-cells';
import type { History } from './history';
import { hasSeen, hasStartedServer, isEdited, cellsThatNeedToRun } from './needs-to-run';

/** The source of each cell of the notebook, in order, by the cell's id. */
export type Code = Map<string, string>;

/**
 * Returns what has to happen before a cell runs.
 *
 * @param reclaimed the names whose definitions above count even if a cell further down has redefined them
 */
export function planFor(
  targetId: string,
  code: Code,
  history: History,
  reclaimed: string[] = [],
): Plan {
  const { cells, redefined } = cellsUpTo(targetId, code, history, reclaimed);
  const target = cells.at(-1);
  if (!target) return { prerequisites: [], skipped: [], repeated: [] };
  const needToRun = cellsThatNeedToRun(cells, history);
  /** The cells that will run. */
  const chosen = new Set([target]);

  /** Returns the cells that have to run because they define one of a cell's inputs. */
  function parentsToRun(cell: Cell): Cell[] {
    const overwritten = namesIn([...chosen].filter(({ index }) => index < cell.index));
    const needsParent = (input: Input): boolean =>
      needToRun.has(input.parent) || isLost(input, history) || overwritten.has(input.name);
    return cell.inputs
      .filter((input) => !input.imported && needsParent(input))
      .map(({ parent }) => parent)
      .filter((parent) => !hasStartedServer(parent, history));
  }

  /** Returns the other cells that may change one of a cell's inputs, but haven't run with its latest value. */
  function missedChanges(cell: Cell): { other: Cell; name: string }[] {
    const values = new Set(mutableInputsOf(cell));
    return cells.slice(0, cell.index).flatMap((other) => {
      if (chosen.has(other) || hasStartedServer(other, history)) return [];
      const isMissed = (input: Input): boolean =>
        isEdited(other, history) || chosen.has(input.parent) || !hasSeen(other, input, history);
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
        if (!isAddedCell(other.id) && !isEdited(other, history)) chosen.add(other);
      }
    }
  }

  // If one of these cells overwrites a value from further down, that value's users may need to run too.
  const defined = namesIn([...chosen].filter((cell) => cell !== target));
  const lost = redefined.filter((name) => defined.has(name));
  if (lost.length > 0) return planFor(targetId, code, history, [...reclaimed, ...lost]);

  const inputs = new Set([...chosen].flatMap((cell) => cell.inputs));
  const imports = [...inputs].filter((input) => isMissingImport(input, code, history));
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
function cellsUpTo(
  targetId: string,
  code: Code,
  history: History,
  reclaimed: string[],
): { cells: Cell[]; redefined: string[] } {
  const sources = [...code].filter(
    ([id, source]) =>
      source.trim() !== '' && (id === targetId || !isAbandoned(id, source, history)),
  );
  const count = sources.findIndex(([id]) => id === targetId) + 1;
  const below = new Map(sources.slice(count));
  const isRedefinedBelow = ({ name, imported, parent }: Input): boolean => {
    if (imported || reclaimed.includes(name)) return false;
    const { cellId = '', notebook } = history.validOriginOf(name) ?? {};
    const isBelow = factsOf(below.get(cellId) ?? '').definitions.some((each) => each.name === name);
    return isBelow && notebook?.code.get(parent.id) === parent.source;
  };
  const cells = graphOf(sources.slice(0, count));
  const hidden = [...new Set(cells.flatMap(({ inputs }) => inputs))].filter(isRedefinedBelow);
  for (const cell of cells) cell.inputs = cell.inputs.filter((input) => !hidden.includes(input));
  return { cells, redefined: hidden.map(({ name }) => name) };
}

/**
 * Returns whether running an input's cell again would restore its value, because another cell has
 * overwritten it or because the cell didn't start. A cell that threw before the definition would only throw again.
 */
function isLost({ name, parent }: Input, history: History): boolean {
  const run = history.latestOf(parent.id);
  return history.validOriginOf(name) !== run && (!run?.hasThrown || run.defined.includes(name));
}

/** A scratch cell is abandoned if it failed, and another cell has defined the same name since. */
export function isAbandoned(id: string, source: string, history: History): boolean {
  const run = isAddedCell(id) ? history.latestOf(id) : undefined;
  if (run?.source !== source || run.declares.every((name) => run.defined.includes(name)))
    return false;
  return factsOf(source).definitions.some(
    ({ name, imported }) => !imported && (history.validOriginOf(name)?.cellId ?? id) !== id,
  );
}

/** An import isn't missing if any cell has made the same one, and hasn't been edited or deleted since. */
function isMissingImport({ name, imported }: Input, code: Code, history: History): boolean {
  if (!imported) return false;
  const { cellId, source = '' } = history.validOriginOf(name) ?? {};
  if (cellId && code.get(cellId) !== source) return true;
  return !factsOf(source).definitions.some(
    (each) => each.name === name && each.imported === imported,
  );
}

function namesIn(cells: Cell[]): Set<string> {
  return new Set(cells.flatMap(({ definitions }) => definitions.map(({ name }) => name)));
}
