// Finds a definition that a cell uses although a run from the top wouldn't, and explains that. The name
// may have been redefined further down, or be defined only there. The notice is saved with the cell's
// output, but there is none if an earlier cell that the cell needs fails first.
import { type Cell, graphOf, isAddedCell } from './cell-graph';
import { placeOf } from './earlier-cells';
import type { History } from './history';
import { type Code, isAbandoned } from './prerequisites';

/** Returns a notice about the first such definition. The cell's prerequisites must have run. */
export function describeOutOfOrder(
  targetId: string,
  code: Code,
  history: History,
): string | undefined {
  const sources = [...code].filter(([, source]) => source.trim() !== '');
  const ids = sources.map(([id]) => id);
  const targetIndex = ids.indexOf(targetId);
  const placeAt = (index: number): string => placeOf(targetIndex - index, 'in ');
  const needed = new Set<Cell>(graphOf(sources.slice(0, targetIndex + 1)).slice(-1));
  // A loop over a set also visits the members that are added during the loop.
  for (const cell of needed) {
    for (const name of cell.uses) {
      const { importsOf = '', cellId = importsOf } = history.validOriginOf(name) ?? {};
      const index = ids.indexOf(cellId);
      const input = cell.inputs.find((each) => each.name === name);
      if (!input && index > cell.index) return describeOnlyBelow(name, placeAt(index));
      if (!input || input.imported) continue;
      if (index > targetIndex) return describeRedefined(name, placeAt(index), cellId);
      const { parent } = input;
      if (isAbandoned(parent.id, parent.source, history)) {
        return describeAbandoned(name, placeAt(parent.index));
      }
      needed.add(parent);
    }
  }
  return undefined;
}

function describeRedefined(name: string, place: string, cellId: string): string {
  // A lesson may reuse a name on purpose, so the learner is asked to change only their own cells.
  const remedy = isAddedCell(cellId) ? 'delete or rename the new definition' : 'run its cell again';
  return `\`${name}\` has been redefined further down, so this cell's result may differ from a run from the top. The new definition is ${place}. To use the definition above, ${remedy}, and then rerun this cell.`;
}

function describeOnlyBelow(name: string, place: string): string {
  return `\`${name}\` is used before it is defined, so running the notebook from the top would fail. The definition is ${place}. Move it above the first cell that uses it, and then rerun this cell.`;
}

function describeAbandoned(name: string, place: string): string {
  return `The kernel ignored a definition of \`${name}\`, because its cell has an error. That definition is ${place}. Fix or delete it, and then rerun this cell.`;
}
