// Describes how the cells of a notebook depend on each other, from their code alone.
import { type CellFacts, type Definition, factsOf } from './cell-facts';

export interface Cell extends CellFacts {
  id: string;
  source: string;
  /** The cell's position among the code cells. */
  index: number;
  /** The definitions above that the cell refers to, directly or through other definitions. */
  inputs: Input[];
}

/** A definition, together with the cell that contains it. */
export interface Input extends Definition {
  parent: Cell;
  /** A cell above the parent defines the same name. */
  isRepeated: boolean;
}

/** Returns the cells in their order. A name refers to its nearest definition above. */
export function graphOf(sources: [id: string, source: string][]): Cell[] {
  const scope = new Map<string, Input>();
  return sources.map(([id, source], index) => {
    const facts = factsOf(source);
    const cell: Cell = { ...facts, id, source, index, inputs: inputsOf(facts, scope) };
    for (const definition of facts.definitions) {
      const earlier = scope.get(definition.name);
      // A repeated import means the same as the first one, and its cell may be a broken experiment.
      if (definition.imported && definition.imported === earlier?.imported) continue;
      const isRepeated = earlier !== undefined && (earlier.parent !== cell || earlier.isRepeated);
      scope.set(definition.name, { ...definition, parent: cell, isRepeated });
    }
    return cell;
  });
}

/** An older function sees the newest value of a name, so every name is looked up in the same scope. */
function inputsOf({ uses, definitions }: CellFacts, scope: Map<string, Input>): Input[] {
  const own = new Set(definitions.map(({ name }) => name));
  const names = new Set(uses);
  // A loop over a set also visits the members that are added during the loop.
  for (const name of names) {
    for (const other of scope.get(name)?.refersTo ?? []) if (!own.has(other)) names.add(other);
  }
  return [...names].flatMap((name) => scope.get(name) ?? []);
}

/** Returns the values of earlier cells that a cell may change, or whose changes it may notice. */
export function mutableInputsOf({ isDeferred, inputs }: Cell): Input[] {
  return isDeferred ? [] : inputs.filter(({ isMutable }) => isMutable);
}

/**
 * Editors give new cells hexadecimal ids, whereas the cells of a published notebook have names. The
 * JupyterLab extension has the same rule, and `shared-rules.unit.test.ts` tests both copies.
 */
export function isAddedCell(id: string): boolean {
  return /^[\da-f-]{8,}$/.test(id);
}
