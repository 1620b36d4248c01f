// Finds the definitions that a cell still depends on although their names have been redefined, and
// explains them. The pages show the same notices as the kernel.
//
// The search can miss a value that was filled after its declaration by another cell, by a function, or
// by a method that wasn't awaited. It can also miss a value that the redefining cell computed before
// its new definition.
import { type Defining, originOf } from './origin';
import type { Binding, References } from '../compiler/references';

export interface CellRun extends Defining, References {
  cellId?: string;
  source?: string;
}

export interface IgnoredRedefinition {
  name: string;
  /** The function that keeps the earlier definition, or the value that was computed from it. */
  user: string;
  /** In the last case, we can't tell whether a function or a statement that reads the name has affected the value. */
  reason: 'same cell' | 'computed' | 'perhaps computed';
}

/**
 * Returns one user for each earlier definition that a cell may still reach.
 *
 * @param cell the cell that is about to run, with all the names that it would define
 * @param earlier the runs before it, with the oldest first
 * @param current those of them whose definitions are still in the notebook
 */
export function findIgnoredRedefinitions(
  cell: CellRun,
  earlier: CellRun[],
  current: CellRun[] = earlier,
): IgnoredRedefinition[] {
  const runs = [...earlier, cell];
  const found = new Map<string, IgnoredRedefinition>();
  const visited = new Set<string>();
  const latestOf = (name: string): CellRun | undefined => originOf(name, [...current, cell]);

  /**
   * @param seen the runs that had happened when the name was read
   * @param computed the value for which it was read, unless the cell itself reads it
   * @param holder the nearest name on the way here that hasn't been redefined itself
   */
  function visit(
    name: string,
    run: CellRun,
    seen: CellRun[],
    computed?: string,
    holder = name,
  ): void {
    const binding = bindingOf(name, run);
    const key = `${name} ${runs.indexOf(run)} ${seen.length}`;
    if (!binding || visited.has(key)) return;
    visited.add(key);
    const user = binding.isDeferred ? computed : (computed ?? name);
    const scope = binding.isDeferred ? seen : runs.slice(0, runs.indexOf(run) + 1);
    const blamed = latestOf(name) === run ? name : holder;
    for (const { name: read, place } of binding.reads) {
      const used = originOf(read, [...scope, run]);
      if (!used) continue;
      visit(read, used, scope, user, blamed);
      const latest = latestOf(read);
      if (!latest || runs.indexOf(latest) <= runs.indexOf(used) || isSame(read, used, latest))
        continue;
      if (place === 'declaration' || (place === 'function' && used === run)) {
        const isKept =
          place === 'function' && (blamed === name || originOf(blamed, earlier) === run);
        found.set(read, { name: read, user: blamed, reason: isKept ? 'same cell' : 'computed' });
      } else if (!found.has(read)) {
        found.set(read, { name: read, user: user ?? blamed, reason: 'perhaps computed' });
      }
    }
  }

  for (const name of cell.uses) {
    const origin = originOf(name, earlier);
    if (origin) visit(name, origin, runs);
  }
  return [...found.values()];
}

export function describeIgnoredRedefinition({ name, user, reason }: IgnoredRedefinition): string {
  const fact = {
    'same cell': `\`${user}\` still uses the earlier \`${name}\`, because both are defined in the same cell.`,
    computed: `\`${user}\` was computed from the earlier \`${name}\`, and hasn't been computed again.`,
    'perhaps computed': `If \`${user}\` stores a result that was computed from the earlier \`${name}\`, that result hasn't been updated.`,
  }[reason];
  return `\`${name}\` has been redefined. ${fact} To change \`${name}\` everywhere, remove the new definition, and edit the earlier definition instead.`;
}

export function bindingOf(name: string, { bindings }: Partial<References>): Binding | undefined {
  return bindings?.find((each) => each.name === name);
}

/** Rerunning an unchanged cell, or copying a definition unchanged, doesn't count as a redefinition. */
function isSame(name: string, one: CellRun, other: CellRun): boolean {
  if (one.cellId && one.cellId === other.cellId && one.source === other.source) return true;
  const code = bindingOf(name, one)?.repeatableCode;
  return code !== undefined && code === bindingOf(name, other)?.repeatableCode;
}
