// The grader has three parts. find/ searches folders and zips for notebooks, and decides whose they
// are. run/ judges each notebook in a supervised process. export/ turns the results into reports,
// gradebooks and Gradescope's file.
// Each notebook gets a new process and type checker, so that one student's code can't accidentally
// affect another's grade.
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { findWorkingCopy } from '../../root';
import { withRecord } from '../../show/record';
import { type Shown, stack } from '../../show/shown';
import { prose } from '../checks/verdict';
import { EXERCISES } from './cells';

/** The reminder that the grade command prints when learners grade their own exercises. */
export const SAVE_FIRST =
  'A grade is based on the saved file, so it ignores any changes that you have not saved. In JupyterLab, choose File > Save All, and then grade the exercise again.';

/** An exercise that is saved during its grade is graded again, up to this many times in total. */
const MAX_ATTEMPTS = 3;

/**
 * Grades your notebook for an exercise, as you last saved it, and returns a table of the points for
 * each question.
 *
 * @param exercise the exercise's number, such as `'1'`
 */
export async function grade(exercise: string): Promise<Shown> {
  const stop: AbortSignal | undefined = Reflect.get(globalThis, Symbol.for('Jupyter.stopSignal'));
  // These modules are loaded here, because lessons don't need them.
  const [{ gradeUnlessAborted }, { report, savedFileNotice }, { gradesOf }, { lineMergeWarnings }] =
    await Promise.all([
      import('./run/notebook'),
      import('./export/report'),
      import('./export/record'),
      import('../../course/update/line-merges.mjs'),
    ]);
  const { copyWarnings } = await import('./find/saved-copies');
  const name = exerciseFile(String(exercise));
  const workingCopy = findWorkingCopy();
  const file = path.join(workingCopy, name);
  if (!existsSync(file)) {
    throw new Error(
      `${name} is missing. If you renamed it, rename it back. To get a fresh copy, run: npm run reset -- ${exercise}`,
    );
  }
  // JupyterLab saves the exercise when the learner leaves its tab, which may be only a moment ago.
  for (let attempt = 1; ; attempt++) {
    const savedAt = statSync(file).mtime;
    const content = readFileSync(file);
    const earned = await gradeUnlessAborted(file, stop).catch((error: Error) => error);
    const hasChanged = !content.equals(readFileSync(file));
    if (hasChanged && attempt < MAX_ATTEMPTS) continue;
    const warnings = lineMergeWarnings(workingCopy, name);
    if (earned instanceof Error) {
      throw new Error([`${name} can't be graded: ${earned.message}`, ...warnings].join('\n'));
    }
    if (earned.warning) warnings.unshift(`${earned.warning}.`);
    warnings.push(...copyWarnings(workingCopy, name, earned));
    const notice = savedFileNotice({ savedAt, gradedAt: new Date(), hasChanged });
    // The warnings come first, because a report can be taller than the window.
    const shown = stack(
      ...(warnings.length > 0 ? [prose(`**Warning:** ${warnings.join(' ')}`)] : []),
      report(name, earned),
      notice,
    );
    // If the file has changed again, it is unknown which version earned the grade.
    const grades = hasChanged ? [] : gradesOf(String(exercise), content, earned);
    return grades.length > 0 ? withRecord(shown, () => ({ grades })) : shown;
  }
}

/** Returns the path of an exercise, relative to the course's directory. */
export function exerciseFile(exercise: string): string {
  const entry = EXERCISES.find(({ number }) => number === exercise);
  if (entry) return entry.file;
  const numbers = EXERCISES.map(({ number }) => number).join(', ');
  throw new Error(`There is no exercise ${exercise}. Use one of ${numbers}.`);
}
