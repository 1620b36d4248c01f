// Finds a learner's own copies of an exercise. After Save Notebook As, their later answers are in such a copy.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { withoutComments } from '../../../kernel/compiler/comments';
import type { Grade } from '../../score';
import { declares, EXERCISES, exercisesIn, questionsOf } from '../cells';
import { parseNotebook, sourceOf } from '../read-notebook';
import { isSolution } from './submission';

/** Returns a warning for each copy with an answer that the graded file lacks, or a newer version of one that didn't pass. */
export function copyWarnings(course: string, graded: string, { questions }: Grade): string[] {
  if (!EXERCISES.some(({ file }) => file === graded)) return [];
  const original = readAnswers(path.join(course, graded));
  const unpassed = questions.filter(({ result }) => result !== 'passed').map(({ id }) => id);
  const files = ['exercises', '.']
    .flatMap((folder) =>
      readdirSync(path.join(course, folder)).map((name) => path.join(folder, name)),
    )
    .filter((file) => /^[^.].*\.ipynb$/.test(path.basename(file)) && !file.includes('.kept-'));
  return files.flatMap((file) => {
    const { code, savedAtMs } = readAnswers(path.join(course, file));
    const isNewer = (id: string) => !original.code[id] || savedAtMs > original.savedAtMs;
    const ids = unpassed.filter((id) => code[id] && code[id] !== original.code[id] && isNewer(id));
    if (ids.length === 0) return [];
    return `${file} has further answers (to ${ids.join(', ')}), but your grade counts only ${graded}. If you want those answers to count, copy them and any helpers that they use into ${graded}, save it, and grade it again.`;
  });
}

/** Returns the code of each attempted answer by its question's id. A solution or a damaged file has none. */
function readAnswers(file: string): { code: Record<string, string>; savedAtMs: number } {
  try {
    const notebook = parseNotebook(readFileSync(file));
    const cells = notebook.cells.map((cell) => ({ type: cell.cell_type, source: sourceOf(cell) }));
    const code: Record<string, string> = {};
    const exercises = isSolution(notebook) ? [] : exercisesIn(cells);
    for (const { id, answer } of exercises.flatMap(questionsOf)) {
      const last = cells.findLast((cell) => cell.type === 'code' && declares(cell, answer));
      if (last && !withoutComments(last.source).includes('notAttempted(')) code[id] = last.source;
    }
    return { code, savedAtMs: statSync(file).mtimeMs };
  } catch {
    return { code: {}, savedAtMs: 0 };
  }
}
