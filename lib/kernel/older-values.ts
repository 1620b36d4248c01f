// Finds the definitions that a cell still depends on although their names have been redefined, and
// explains them. The pages show the same notices as the kernel.
import { type Defining, originOf } from './origin';
import type { Binding, References } from './references';

export interface CellRun extends Defining, References {
  cellId?: string;
}

export interface OlderValue {
  name: string;
  /** The function that keeps the older value, or the value that was computed from it. */
  user: Binding;
}

/**
 * Returns one user for each older value that a cell may reach.
 *
 * @param cell the cell that is about to run, with all the names that it would define
 * @param earlier the runs before it, with the oldest first
 */
export function findOlderValues(cell: CellRun, earlier: CellRun[]): OlderValue[] {
  const runs = [...earlier, cell];
  const found = new Map<string, OlderValue>();
  const visited = new Set<string>();

  /**
   * @param seen the runs that had happened when the name was read
   * @param computed the value for which it was read, unless the cell itself reads it
   */
  function visit(name: string, run: CellRun, seen: CellRun[], computed?: Binding): void {
    const binding = bindingOf(name, run);
    const key = `${name} ${runs.indexOf(run)} ${seen.length}`;
    if (!binding || visited.has(key)) return;
    visited.add(key);
    const user = binding.isDeferred ? computed : (computed ?? binding);
    const scope = binding.isDeferred ? seen : runs.slice(0, runs.indexOf(run) + 1);
    for (const { name: read } of binding.reads) {
      const used = originOf(read, [...scope, run]);
      if (!used) continue;
      if (!isSame(read, used, originOf(read, runs)!) && !found.has(read)) {
        found.set(read, { name: read, user: user ?? binding });
      }
      visit(read, used, scope, user);
    }
  }

  for (const name of cell.uses) {
    const origin = originOf(name, earlier);
    if (origin) visit(name, origin, runs);
  }
  return [...found.values()];
}

export function describeOlderValue({ name, user }: OlderValue): string {
  return user.isDeferred
    ? `\`${user.name}\` still uses the \`${name}\` from its own cell, although another cell has redefined \`${name}\`. To change what it uses, edit the cell that defines \`${user.name}\`.`
    : `\`${user.name}\` may still depend on an earlier \`${name}\`, which has since been redefined. To change \`${user.name}\`, edit the earlier definition of \`${name}\`.`;
}

export function bindingOf(name: string, { bindings }: Partial<References>): Binding | undefined {
  return bindings?.find((each) => each.name === name);
}

/** Two runs of one cell count as the same definition, because `outdated.ts` reports an edit between them. */
function isSame(name: string, one: CellRun, other: CellRun): boolean {
  if (one === other || (one.cellId && one.cellId === other.cellId)) return true;
  const code = bindingOf(name, one)?.repeatableCode;
  return code !== undefined && code === bindingOf(name, other)?.repeatableCode;
}
