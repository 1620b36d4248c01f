// Our own answers to every task, question and challenge, from which the tests derive common slips.
import { parseSync } from 'oxc-parser';
import { declaredNames } from '../../kernel/compiler/names';
import type { ManifestEntry } from '../../manifest';
import { cellsOf, readNotebook, tasksOf } from './cells';

export interface Answer {
  /** The id of the cell in which the learner answers. */
  id: string;
  stub: string;
  solved: string;
}

/** Returns the code of a lesson or an exercise as the learner gets it, by the cells' ids. */
export function codeOf({ file }: ManifestEntry): Record<string, string> {
  const code = cellsOf(readNotebook(file)).filter(({ isCode }) => isCode);
  return Object.fromEntries(code.map(({ id, source }) => [id, source]));
}

/** Returns our answers to a lesson or an exercise. */
export function answersOf(entry: ManifestEntry): Answer[] {
  if (!entry.solution) return tasksOf(entry.file);
  const stubs = codeOf(entry);
  return cellsOf(readNotebook(entry.solution))
    .filter(({ id }) => stubs[id]?.includes('notAttempted('))
    .map(({ id, source }) => ({ id, stub: stubs[id], solved: source }));
}

/** These tasks use a helper from an earlier cell. So does a copy of such a task, whose id has a suffix. */
const EARLIER_CELLS: Record<string, string | undefined> = {
  'ts-task-fenced-deposit': 'ts-bad-deposit',
};

/** Returns the id of the cell that has to run before a task, if there is one. */
export function earlierCellOf(taskId: string): string | undefined {
  return Object.entries(EARLIER_CELLS).find(([task]) => taskId.startsWith(task))?.[1];
}

/** Returns a lesson's puzzles, each with the folded fix applied to its design. */
export function puzzlesOf({ file }: ManifestEntry): Answer[] {
  const notebook = readNotebook(file);
  const cells = cellsOf(notebook);
  return cells.flatMap(({ id, source }, index) => {
    if (!notebook.cells[index].metadata.lease_lab?.level) return [];
    const [, diff] = /```diff\n(.*?\n)```/s.exec(cells[index + 1].source)!;
    const unmarked = (lines: string) => lines.replace(/^[-+] /gm, '').trim();
    let solved = source;
    for (const [, removed, added] of diff.matchAll(/^((?:-.*\n)+)((?:\+.*\n)*)/gm)) {
      solved = solved.replace(unmarked(removed), () => unmarked(added));
    }
    return { id, stub: source, solved };
  });
}

/** Returns a cell's top-level declarations, apart from its imports. */
export function declarationsIn(source: string): { name: string; text: string }[] {
  return parseSync('cell.ts', source, { sourceType: 'module' }).program.body.flatMap((statement) =>
    declaredNames(statement).map(({ name }) => ({
      name,
      text: source.slice(statement.start, statement.end),
    })),
  );
}
