import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { paragraph, quiet, type Shown, stack } from '../../show/shown';
import { EXERCISES } from './cells';

export const SAVE_FIRST =
  'Only what you have saved counts. Save the exercise first (Ctrl+S, or ⌘S on a Mac), then grade it.';

/** Grades your notebook of an exercise, as you last saved it. */
export async function grade(exercise: string): Promise<Shown> {
  const stop: AbortSignal | undefined = Reflect.get(globalThis, Symbol.for('Jupyter.stopSignal'));
  // Loaded here, because lessons don't need it.
  const [{ gradeUnlessAborted, ROOT }, { report }] = await Promise.all([
    import('./notebook'),
    import('./report'),
  ]);
  const name = exerciseFile(String(exercise));
  // A kernel runs in its notebook's directory, and a copy of the course may link to this library.
  const isInCourse = path.basename(process.cwd()) === 'solutions' && existsSync('../exercises');
  const file = path.resolve(isInCourse ? '..' : ROOT, name);
  if (!existsSync(file)) {
    throw new Error(
      `${name} is missing. If you renamed it, rename it back. For a fresh one, run: npm run reset -- ${exercise}`,
    );
  }
  const savedAt = statSync(file).mtime.toLocaleString('en-GB', {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  const earned = await gradeUnlessAborted(file, stop).catch((error: Error) => {
    throw new Error(`${name} can't be graded: ${error.message}`);
  });
  return stack(report(name, earned), paragraph(quiet(`As saved on ${savedAt}. ${SAVE_FIRST}`)));
}

/** Relative to the course's directory. */
export function exerciseFile(exercise: string): string {
  const entry = EXERCISES.find(({ number }) => number === exercise);
  if (entry) return entry.file;
  const numbers = EXERCISES.map(({ number }) => number).join(', ');
  throw new Error(`There's no exercise ${exercise}. Take one of ${numbers}.`);
}
