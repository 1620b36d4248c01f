// Finds a learner's own copies of an exercise. After Save Notebook As, their later answers are in such a copy.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { withoutComments } from '../../../kernel/compiler/comments';
import type { Grade } from '../../score';
import { type Cell, declares, EXERCISES, exercisesIn, questionsOf } from '../cells';
import { parseNotebook, sourceOf } from '../read-notebook';
import { isSolution } from './submission';

/**
 * Returns a warning for each copy that has an answer which the exercise's own file lacks, or a newer
 * version of an answer that didn't pass. The copies aren't run.
 *
 * @param course the learner's working copy, whose top directory is searched too
 * @param graded the path of the graded notebook within `course`
 */
export function copyWarnings(course: string, graded: string, grade: Grade): string[] {
  const exercise = EXERCISES.find(({ file }) => file === graded);
  if (!exercise) return [];
  const original = readWork(path.join(course, exercise.file));
  const passed = grade.questions.filter(({ result }) => result === 'passed').map(({ id }) => id);
  const files = ['exercises', '.'].flatMap((directory) =>
    readdirSync(path.join(course, directory))
      .filter((name) => /^[^.].*\.ipynb$/.test(name) && !name.includes('.kept-'))
      .map((name) => path.join(directory, name)),
  );
  return files.flatMap((file) => {
    const copy = readWork(path.join(course, file));
    if (!original || !copy || !exercisesIn(copy.cells).includes(exercise)) return [];
    const further = questionsOf(exercise).filter(({ id, answer }) => {
      const [counted, copied] = [original, copy].map(({ cells }) => answerIn(cells, answer));
      const isNewer = !counted || copy.savedAtMs > original.savedAtMs;
      return !passed.includes(id) && copied && copied !== counted && isNewer;
    });
    if (further.length === 0) return [];
    const ids = new Intl.ListFormat('en-GB').format(further.map(({ id }) => id));
    return `${file} has further answers (to ${ids}), but only ${exercise.file} counts for your grade of exercise ${exercise.number}. If you want them to count, copy them into ${exercise.file} together with any helpers that they use, save that file, and grade it again.`;
  });
}

/** Returns nothing for a copy of a solution, or for a file that isn't a readable notebook. */
function readWork(file: string): { cells: Cell[]; savedAtMs: number } | undefined {
  try {
    const notebook = parseNotebook(readFileSync(file));
    const cells = notebook.cells.map((cell) => ({ type: cell.cell_type, source: sourceOf(cell) }));
    return isSolution(notebook) ? undefined : { cells, savedAtMs: statSync(file).mtimeMs };
  } catch {
    return undefined;
  }
}

/** Returns the code of the last cell that defines an answer, unless it is still a stub. */
function answerIn(cells: Cell[], answer: string): string | undefined {
  const cell = cells.findLast((each) => each.type === 'code' && declares(each, answer));
  const code = withoutComments(cell?.source ?? '').trim();
  return code.includes('notAttempted(') ? undefined : code;
}
