import { join } from 'node:path';
import { mergeNotebook } from '../../course/update/merge-notebook.mjs';
import { CURRENT_RELEASE, unpackRelease } from '../release';
import { cellsOf, type LessonCell, readNotebook } from './cells';

const release = unpackRelease(['notebooks'], [], CURRENT_RELEASE);

/**
 * The lock that lesson 19 used to build has moved into files, and its method `confirm` has a new
 * name. An update keeps every edited cell, but only these can still run beside the new cells.
 */
const STILL_RUNNING_SINCE_0_3: Record<string, string[] | undefined> = {
  'notebooks/19-a-complete-lock.ipynb': [
    'ts-redis-lock',
    'ts-wait-for-lock',
    'ts-four-mistakes',
    'ts-the-signal',
    'ts-finally',
    'ts-fencing-hides-bugs',
    'ts-postgres-lock',
  ],
};

/** The exception ends with the next release, which has the rewritten lesson. */
const STILL_RUNNING = (CURRENT_RELEASE as string) === '3557612' ? STILL_RUNNING_SINCE_0_3 : {};

/** Returns the released cells that still run after an update if the learner had edited them. */
export const editableIds = (file: string): string[] =>
  STILL_RUNNING[file] ?? releasedCode(file).map(({ id }) => id);

export const isRewritten = (file: string): boolean => file in STILL_RUNNING;

export const releasedCode = (file: string): LessonCell[] =>
  cellsOf(readNotebook(join(release, file))).filter(({ isCode }) => isCode);

/** Returns a lesson's code cells after an update, for a learner who had edited the cells with these ids. */
export function codeAfterUpdate(file: string, editedIds: string[]): LessonCell[] {
  const [base, mine] = [1, 2].map(() => readNotebook(join(release, file)));
  for (const cell of mine.cells) {
    if (editedIds.includes(cell.id)) cell.source.unshift('// The learner has edited this cell.\n');
  }
  const { notebook } = mergeNotebook(base, mine, readNotebook(file));
  return cellsOf(notebook).filter(({ isCode }) => isCode);
}
