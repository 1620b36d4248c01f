// What the build tells the pages about the course.

/**
 * What a cell needs in order to run. A page provides `postgres` through PGlite, but it can't
 * provide a `server`, so it shows the saved output of such a cell.
 */
export type Needs = 'nothing' | 'postgres' | 'server';

export interface CodeCell {
  id: string;
  source: string;
  /** The id of the question that this cell checks. */
  question?: string;
  /** Whether this cell holds a puzzle's design. */
  isPuzzle?: boolean;
}

export interface Exercise {
  number: string;
  /** Its path without the extension, such as `exercises/3-three-jobs`. */
  name: string;
  cells: CodeCell[];
  timeLimitSeconds: number;
  questions: { id: string; title: string; points: number }[];
}

/** A lesson that has tasks which can be solved on its page. A puzzle counts as a task. */
export interface Lesson {
  name: string;
  /** Its code cells, up to the last of those tasks. */
  cells: CodeCell[];
  /** The positions of those tasks in `cells`. */
  tasks: number[];
}

/** The contents of `course.json`. */
export interface Course {
  exercises: Exercise[];
  lessons: Lesson[];
}

/** The id of a covered explanation is the id of its task or puzzle, followed by this suffix. */
export const EXPLANATION_SUFFIX = '-explanation';

/**
 * Returns whether a cell is a lesson's task or an exercise's challenge, which passes the reader's
 * answer to a check of its own, as in `await checkToken(answer)`. No other cell uses that answer.
 */
export const isTask = (source: string): boolean => checkIn(source) !== undefined;

/** Returns the name of the last check of a task that a cell calls, such as `checkToken`. */
export const checkIn = (source: string): string | undefined =>
  [...source.matchAll(/^await (check(?!World\()[A-Z]\w*)\(/gm)].at(-1)?.[1];

/** Returns a cell's code as a grade sees it. A challenge counts as empty, so it can't cost a point. */
export const gradedSource = (original: string, present = original): string =>
  isTask(original) ? '' : present;

/** Returns what a message calls a cell, because a page doesn't number its cells. */
export const nameOfCell = (source: string): string =>
  `the cell that begins with “${source.trim().split('\n')[0]}”`;
