// The list of notebooks. The list itself is JSON, so that the Python commands can read it too.
import data from './manifest.json';

export interface ManifestEntry {
  /** `03` for a lesson, `1` for an exercise. */
  number: string;
  kind: 'lesson' | 'exercise';
  /** The notebook's path, relative to the course's directory. */
  file: string;
  /** The notebook from which an exercise is generated. */
  solution?: string;
  /** A few words that a reader would search for. The contents show them beside the title. */
  topic: string;
  /** An estimate of the time that it takes to read a lesson and run its cells, or to do an exercise. */
  minutes?: number;
  /** An estimate of the additional time for a lesson's task and puzzles before "Going further", if it has any. */
  taskMinutes?: number;
  /** The number of its graded questions, or of its tasks and puzzles before "Going further". */
  checks?: number;
  /**
   * The names of those tasks' checks and of those puzzles, such as `checkToken` and `awsDns`, for the Course panel.
   * If a lesson loses its last task, keep an empty list, or the panel will count an answer that an update has kept.
   */
  tasks?: string[];
  /** The name of each graded question's answer, by the question's id, for the Course panel. */
  answers?: Record<string, string>;
  /** The time limit for one cell or one check. */
  timeLimitSeconds: number;
  /** The programs that its cells and checks start, by their names in `npm run offline`. */
  programs?: string[];
  /** It runs `race` on Redis, which needs a newer Redis than the other notebooks do. */
  simulatesRedisTime?: boolean;
  /** The heading of the part of the course that begins here. */
  section?: string;
  /** An ordering that the pages draw beside the title. `!` marks a rejection, and `*` a lost update. */
  beads?: string;
  /** The lesson is on the short path. */
  shortPath?: boolean;
  /** The contents list it after the core course, under "Optional lessons", and `npm test` leaves it out. */
  optional?: boolean;
}

/** The lessons and exercises, in the order of the course. */
export const manifest = data.notebooks as readonly ManifestEntry[];

/** The version of the notebook format, which each notebook records as `metadata.lease_lab.format`. */
export const NOTEBOOK_FORMAT: number = data.format;
