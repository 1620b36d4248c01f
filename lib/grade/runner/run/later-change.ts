// A grade judges each answer after the last cell, whereas its check runs further up. This finds a cell
// in between that may make them disagree.
import { bindingOf } from '../../../kernel/notebook/ignored-redefinitions';
import { originOf } from '../../../kernel/notebook/origin';
import type { Binding } from '../../../kernel/compiler/references';
import type { CellOutcome } from './protocol';

export interface LaterChange<Cell> {
  cell: Cell;
  name: string;
  verb: 'redefines' | 'may modify';
}

/**
 * Returns the later cells that redefine one of an answer's helpers, or modify a value that it uses.
 *
 * @param above the cells above the answer's check
 * @param below the remaining cells
 */
export function findLaterChanges<Cell extends CellOutcome>(
  answer: string,
  above: Cell[],
  below: Cell[],
): LaterChange<Cell>[] {
  const changes = new Map<string, LaterChange<Cell>>();
  const visited = new Set<Binding>();

  function visit(name: string, origin?: Cell): void {
    const binding = origin && bindingOf(name, origin);
    if (!binding || visited.has(binding)) return;
    visited.add(binding);
    const modifier = below.find(
      (cell, index) =>
        cell.modifies?.includes(name) &&
        originOf(name, [...above, ...below.slice(0, index + 1)]) === origin,
    );
    if (modifier) changes.set(name, { cell: modifier, name, verb: 'may modify' });
    for (const { name: read, place } of binding.reads) {
      // A definition keeps the names of its own cell, and the values that it has already read.
      const used: Cell | undefined = originOf(read, [...above, origin]);
      const cell = used && used !== origin && place === 'function' && originOf(read, below);
      const code = used && bindingOf(read, used)?.repeatableCode;
      if (cell && (!code || code !== bindingOf(read, cell)?.repeatableCode)) {
        changes.set(read, { cell, name: read, verb: 'redefines' });
      }
      visit(read, used);
    }
  }

  // A second definition of the answer itself gets a note of its own.
  if (!originOf(answer, below)) visit(answer, originOf(answer, above));
  return [...changes.values()];
}
