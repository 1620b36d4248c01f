// Reads the names that learning platforms give to the files and folders that students upload.

/** Who a submission belongs to, as far as its name says. */
export interface Identity {
  /** Submissions with the same key belong to the same student. */
  key: string;
  name: string;
  /** The user id in Canvas or Brightspace. */
  id?: string;
  /** The user name in JupyterHub or Blackboard, or the name of the student's folder. */
  login?: string;
  /**
   * Moodle's participant number. It isn't a user id, because Moodle issues a new number to each
   * student for each assignment.
   */
  participant?: string;
}

/** What a platform has recorded in the name of a file or folder. */
export interface Upload {
  student?: Identity;
  /** The start of the name, which is the same for all of a student's files in one assignment. */
  owner: string;
  /** The name that the student gave to the file. A folder has none. */
  file?: string;
  /** The time of the attempt, for sorting. Only Blackboard and Brightspace keep earlier attempts. */
  time?: number;
}

/** The first pattern that matches counts. Its groups are the fields of `Upload` and `Identity`. */
const PLATFORMS = {
  /** `Jane Doe_123_assignsubmission_file`, as a folder or as the start of a file's name. */
  moodle: /^(?<owner>(?<name>.+?)_(?<participant>\d+)_assignsubmission_)(?:file_(?<file>.+))?/,
  /** `Exercise 1_jdoe_attempt_2026-10-01-12-00-00_a.ipynb`. The title ends at the first underscore. */
  blackboard: /^(?<owner>[^_]+_(?<login>.+?)_attempt_)(?<time>\d{4}(?:-\d\d){5})(?:_(?<file>.+))?/,
  /**
   * `12346-67890 - Jane Doe - Oct 1, 2026 1000 AM`, as a folder or as the start of a file's name. In
   * any language, the time has three numbers or more, unlike `15-440 - Systems - Fall 2026`.
   */
  brightspace:
    /^(?<owner>(?<id>\d+)-\d+ - )(?<name>.+?) ?- (?<time>[^\d-]*\d+(?:(?:[^\d-]+|-)\d+){2}.*?)(?: - (?<file>.+))?$/,
  /** With anonymous grading, Canvas replaces the name and the user's id with a random code. */
  anonymousCanvas:
    /^(?<owner>(?:LATE_)?(?<name>anon_[A-Za-z\d]+)_)(?:\d+_(?<file>.*)|(?:text|link)\.html$)/,
  /**
   * `doe_jane123_question_88_456_a.ipynb`, from a quiz. The user's id, 123, follows the name without a
   * separator, and a name can end in digits too, so the id is unknown. The name never has two numbers
   * between underscores, unlike an assignment's upload that the student has named after a question.
   */
  canvasQuiz:
    /^(?<owner>(?<name>(?:(?!_\d+_\d+_)[a-z\d_-])*?\d)_question_[1-9]\d+_)[1-9]\d{2,}_(?<file>.+)/,
  /**
   * `doejane_LATE_123_456_a.ipynb`, in which 123 is the user's id and 456 is the file's. The pattern
   * requires several digits and an extension, so that it matches neither `exercise_1_2_ann.ipynb` nor a
   * folder such as `cs_101_2026_autumn`.
   */
  canvas:
    /^(?<owner>(?<name>[\p{Ll}\p{Lo}\p{Lm}\p{M}\d_]+?)(?:_LATE)?_(?<id>[1-9]\d+)_)(?:[1-9]\d{2,}_(?<file>.*\.\w+)|(?:text|link)\.html)$/u,
  /** A name that only resembles Canvas's identifies nobody, but it is enough to find an import. */
  likeCanvas: /^(?<owner>.*?_\d+_)\d+_(?<file>.+)/,
};

/** Returns what a file's or folder's name says, if a platform has chosen the name. */
export function uploadIn(fileName: string): Upload | undefined {
  for (const [platform, pattern] of Object.entries(PLATFORMS)) {
    const groups = pattern.exec(fileName)?.groups;
    if (!groups) continue;
    const { owner, file, time, id, participant, login, name = login } = groups;
    // A number is the better key, because a student's name may change between two downloads.
    const key = `${platform} ${id ?? participant ?? name}`;
    const student = name ? { key, name, id, login, participant } : undefined;
    return { student, owner, file, time: parseTime(time) };
  }
  return undefined;
}

const ENGLISH_TIME = /^([A-Z][a-z]{2} \d+, \d{4}) (\d\d?)(\d\d) ([AP]M)/;

function parseTime(text = ''): number | undefined {
  if (/^[\d-]{19}$/.test(text)) return Number(text.replaceAll('-', ''));
  const [, date, hour, minute, half] = ENGLISH_TIME.exec(text) ?? [];
  return (date && Date.parse(`${date} ${hour}:${minute} ${half} UTC`)) || undefined;
}
