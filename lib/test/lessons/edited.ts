import { mergeNotebook } from '../../course/update/merge-notebook.mjs';
import { RECENT_RELEASES, released, releasedNotebooks, RELEASES } from '../release';
import { cellsOf, type LessonCell, lessons, readNotebook } from './cells';

/**
 * The lock that lesson 19 built in 0.3.0 has moved into files, and its method `confirm` has a new
 * name. An update keeps every edited cell, but only these can still run beside the new cells.
 */
const STILL_RUNNING: Record<string, string[] | undefined> = {
  [`${RELEASES['0.3.0']} notebooks/19-a-complete-lock.ipynb`]: [
    'ts-redis-lock',
    'ts-wait-for-lock',
    'ts-four-mistakes',
    'ts-the-signal',
    'ts-finally',
    'ts-fencing-hides-bugs',
    'ts-postgres-lock',
  ],
};

/** A lesson as a release had it. */
export interface ReleasedLesson {
  file: string;
  /** The release and the file, for the title of a test. */
  name: string;
  code: LessonCell[];
  /** The cells that still run after an update if the learner had edited them. */
  editableIds: string[];
  isRewritten: boolean;
  /** Returns the code cells after an update, for a learner who had edited the cells with these ids. */
  codeAfterUpdate(editedIds: string[]): LessonCell[];
}

/** Returns the lessons of the recent releases. */
export function releasedLessons(): ReleasedLesson[] {
  return RECENT_RELEASES.flatMap((commit) => {
    const files = releasedNotebooks(commit, 'notebooks');
    return lessons
      .filter(({ file }) => files.includes(file))
      .map(({ file }) => releasedLesson(`${commit} ${file}`, file, released(commit, file)));
  });
}

function releasedLesson(name: string, file: string, text: string): ReleasedLesson {
  const code = cellsOf(JSON.parse(text)).filter(({ isCode }) => isCode);
  return {
    file,
    name,
    code,
    editableIds: STILL_RUNNING[name] ?? code.map(({ id }) => id),
    isRewritten: name in STILL_RUNNING,
    codeAfterUpdate(editedIds) {
      const [base, mine] = [1, 2].map(() => JSON.parse(text));
      for (const cell of mine.cells) {
        if (editedIds.includes(cell.id))
          cell.source.unshift('// The learner has edited this cell.\n');
      }
      const { notebook } = mergeNotebook(base, mine, readNotebook(file));
      return cellsOf(notebook).filter(({ isCode }) => isCode);
    },
  };
}
