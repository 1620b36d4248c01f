// Compares the record of what has run with the notebook's present cells, for `prerequisites.ts`.
import type { Cell, Input } from './cell-graph';
import type { History, Run } from './history';
import { originOf } from './origin';

/** A cell gets a new id and new blank lines if it is split and merged again, so its code identifies it too. */
export function hasStartedServer({ id, source }: Cell, { runs }: History): boolean {
  const withoutSpaces = (code: string): string => code.replace(/\s/g, '');
  const isSame = (run: Run): boolean =>
    run.cellId === id || withoutSpaces(run.source) === withoutSpaces(source);
  return runs.some((run) => run.hasStartedServer && isSame(run));
}

/** Returns whether a cell has run, and has been edited since. */
export function isEdited({ id, source }: Cell, history: History): boolean {
  return (history.latestOf(id)?.source ?? source).trim() !== source.trim();
}

/** Returns the cells that haven't run, have been edited, or ran with other inputs than they have now. */
export function cellsThatNeedToRun(cells: Cell[], history: History): Set<Cell> {
  const needToRun = new Set<Cell>();
  for (const cell of cells) {
    if (hasStartedServer(cell, history)) continue; // It is never repeated, so its values stay.
    const hasChanged = (input: Input): boolean =>
      !input.imported && (needToRun.has(input.parent) || !hasSeen(cell, input, history));
    const isNew = !history.latestOf(cell.id) || isEdited(cell, history);
    if (isNew || cell.inputs.some(hasChanged)) needToRun.add(cell);
  }
  return needToRun;
}

/** Returns whether a cell ran with an input's latest value. Rerunning unchanged code renews only a mutable value. */
export function hasSeen({ id }: Cell, input: Input, history: History): boolean {
  const [run, latest] = [history.latestOf(id), history.latestOf(input.parent.id)];
  if (!run || !latest) return false;
  const before = history.runs.slice(0, history.runs.lastIndexOf(run));
  const seen = originOf(input.name, before, 'value or type');
  return input.isMutable ? seen === latest : seen?.source === latest.source;
}
