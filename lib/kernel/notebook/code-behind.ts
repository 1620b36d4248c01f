// Finds the code from which a cell's value is computed, so that a verdict can record what it judged.
import type { CellRequest, History } from './history';
import { importOf } from '../compiler/names';
import type { Outline } from '../compiler/outline';

/** Matches an import with a relative path that doesn't lead into the course's library. */
const OWN_FILE = /['"](?!\.\.\/lib\b)\./;

/**
 * Returns the trimmed source of a cell, and of the cells that defined the values which it reads. An
 * import counts as a definition only if it comes from one of the learner's own files. The list is
 * empty if a value was computed from a cell further down, because no run from the top would do that.
 */
export function codeBehind(cell: CellRequest, outline: Outline, history: History): string[] {
  const origins = [...history.readBy(outline)].flatMap(([name, run]) => {
    const isImported = run?.imports.includes(name);
    return !run || (isImported && !OWN_FILE.test(importOf(name, run.source) ?? '')) ? [] : run;
  });
  const runs = new Set(origins);
  const ids = [...(cell.notebook?.code.keys() ?? [])];
  // A name may have been redefined since a value was computed from it, so the earlier definition counts too.
  for (const run of cell.notebook ? runs : []) {
    const below = ids.includes(run.cellId!) ? ids.slice(ids.indexOf(run.cellId!) + 1) : [];
    for (const input of run.inputs.values()) {
      if (below.includes(input.cellId!)) return [];
      runs.add(input);
    }
  }
  // The kernel may have run only the imports, but a record has to contain their whole cell.
  const sources = [...runs].map((run) => run.notebook?.code.get(run.importsOf!) ?? run.source);
  return [...new Set([cell.source, ...sources].map((text) => text.trim()))];
}
