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
}

export interface Exercise {
  number: string;
  /** Its path without the extension, such as `exercises/3-three-jobs`. */
  name: string;
  cells: CodeCell[];
  timeLimitSeconds: number;
  questions: { id: string; title: string; points: number }[];
}

/** The contents of `course.json`. */
export interface Course {
  exercises: Exercise[];
}
