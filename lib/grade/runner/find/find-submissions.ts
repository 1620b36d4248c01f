import sortBy from 'lodash/sortBy';
import { basename, dirname, join } from 'node:path';
import { manifest } from '../../../manifest';
import { LIBRARY_ROOT } from '../../../root';
import { type Directory, type Entry, entryAt, type FileEntry } from './entries';
import { enforce, LIMITS } from '../limits';
import { decodeText } from '../read-notebook';
import {
  isFromSolutions,
  isFromPrototype,
  NotAnExerciseError,
  stage,
  type Submission,
} from './submission';
import { type UnpackBudget, isZip, withZip } from './zip';

/** A file, zip or directory to grade. */
export interface Place {
  path: string;
  label: string;
}

/**
 * A notebook that is ready to be graded, or the reason why it can't be. Each becomes a row of the
 * output.
 */
export type Found = { notebook: string; warning?: string } & (Submission | { error: string });

/** A file or directory that gets no row, and is listed on standard error instead. */
export interface LeftOut {
  label: string;
  reason: string;
}

export interface Findings {
  found: Found[];
  leftOut: LeftOut[];
}

/**
 * Searches files, directories, zips and clones for notebooks, and copies each one's code into
 * `scratch`. Returns what will get a row, and what was left out.
 */
export async function findSubmissions(places: Place[], scratch: string): Promise<Findings> {
  const search = new Search(scratch);
  for (const { path, label } of places) {
    const inOurSolutions = [path, dirname(path)].includes(join(LIBRARY_ROOT, 'solutions'));
    await search.visit(entryAt(path), {
      label,
      inCourse: false,
      inOurSolutions,
      depth: 0,
      zipDepth: 0,
    });
  }
  return { found: search.found, leftOut: search.leftOut };
}

/** Where the search found an entry, which affects how the entry is treated. */
interface SearchContext {
  label: string;
  /** In a course, there are files and notebooks that aren't meant to be graded. */
  inCourse: boolean;
  /**
   * Whether the user named this course's own solutions, which then get no warning about copying.
   */
  inOurSolutions: boolean;
  /**
   * It is 0 for a path that the user named, which is treated as a submission unless it is source
   * code.
   */
  depth: number;
  zipDepth: number;
  budget?: UnpackBudget;
}

/** Browsers and editors sometimes append `.txt` or `.json` to a notebook's name. */
const NOTEBOOK = /\.ipynb(\.txt|\.json)?$/i;
/** A file with one of these names is treated as a notebook only if its content looks like one. */
const MAYBE_NOTEBOOK = /\.ipynb|\.(txt|json)$|^[^.]+$/i;
const COURSE_MATERIAL = /^(lib|data|\..*)$/;
const CODE = /\.([cm]?[jt]s|sql)$/i;
/** The course has no such files, so one of them may be a student's whole submission. */
const EXPORT = /\.(pdf|html?|docx?|odt|tex)$/i;
const LESSONS = manifest.filter(({ kind }) => kind === 'lesson').map(({ file }) => basename(file));

const SOLUTIONS = "the course's solutions";
const LEFT_OUT_BY_NAME: [RegExp, string][] = [
  [/^(__MACOSX$|\._)/, 'metadata that macOS adds'],
  [/^\.(ipynb_checkpoints|virtual_documents)$/, "JupyterLab's own copies"],
  [
    /\.(tar|tgz|gz|bz2|xz|rar|7z)$/i,
    "an archive that isn't a zip, so unpack it and grade its contents",
  ],
];

class Search {
  readonly found: Found[] = [];
  readonly leftOut: LeftOut[] = [];

  constructor(private readonly scratch: string) {}

  async visit(entry: Entry, context: SearchContext): Promise<void> {
    const reason = context.depth > 0 && (await reasonToLeaveOut(entry));
    if (reason) return this.leaveOut(context, reason);
    try {
      if (entry.kind === 'directory') await this.visitDirectory(entry, context);
      else if (entry.kind === 'unreadable') throw new Error(entry.reason);
      else if (isZip(entry.name)) await this.visitZip(entry, context);
      else await this.visitFile(entry, context);
    } catch (error) {
      const { message } = error as Error;
      if (getsErrorRow(entry, context, error))
        this.found.push({ notebook: context.label, error: message });
      else this.leaveOut(context, message);
    }
  }

  private async visitDirectory(directory: Directory, context: SearchContext): Promise<void> {
    enforce('its nesting depth of directories', context.depth, LIMITS.directoryDepth);
    const [foundBefore, leftOutBefore] = [this.found.length, this.leftOut.length];
    const entries = sortBy(directory.list(), 'name');
    const isClone = isCourse(entries);
    // Other directories in a clone don't count as the course, because a teacher may keep the
    // submissions in one of them.
    const inCourse = isClone || ['exercises', 'notebooks'].includes(directory.name);
    const solutions =
      context.inCourse && directory.name === 'solutions' ? await solutionsIn(entries) : [];
    if (solutions.length > 0 && solutions.length === entries.length)
      return this.leaveOut(context, SOLUTIONS);
    for (const entry of entries) {
      const label = context.label === '.' ? entry.name : `${context.label}/${entry.name}`;
      const childContext = { ...context, label, inCourse, depth: context.depth + 1 };
      const isLesson =
        context.inCourse && directory.name === 'notebooks' && LESSONS.includes(entry.name);
      if (isLesson || (isClone && COURSE_MATERIAL.test(entry.name))) continue;
      if (solutions.includes(entry)) this.leaveOut(childContext, SOLUTIONS);
      else await this.visit(entry, childContext);
    }
    if (this.found.length > foundBefore) return;

    // The directory has produced no row. It may be a student's whole submission, so the teacher
    // has to be told. A clone is always listed, because most of its files are skipped silently.
    // Any other directory is listed unless it is part of a course, where directories without
    // exercises are normal, or the list already names something inside it.
    const hasListedContents = this.leftOut.length > leftOutBefore;
    if (isClone || (!context.inCourse && !hasListedContents))
      this.leaveOut(context, 'a directory or zip that contains no exercise');
  }

  private async visitZip(zip: FileEntry, context: SearchContext): Promise<void> {
    const zipDepth = context.zipDepth + 1;
    enforce('its nesting depth of zips', zipDepth, LIMITS.zipDepth);
    const budget = context.budget ?? { bytes: LIMITS.unpackedBytes(zip.size) };
    await zip.withPath((file) =>
      withZip(file, budget, (top) => this.visitDirectory(top, { ...context, zipDepth, budget })),
    );
  }

  private async visitFile(file: FileEntry, context: SearchContext): Promise<void> {
    const isCode = CODE.test(file.name);
    if ((context.depth > 0 || isCode) && !(await isNotebook(file))) {
      const reason = isCode
        ? 'source code, which is used only if a notebook imports it'
        : 'not a notebook';
      if (!context.inCourse || EXPORT.test(file.name)) this.leaveOut(context, reason);
      return;
    }
    const submission = await stage(file, context.label, this.scratch);
    // A solution has the same file name as its exercise, and it shows the grade, so students easily
    // hand it in by mistake.
    const wasAskedFor =
      context.depth === 0 || (context.depth === 1 && file.parent().name === 'solutions');
    if (submission.isSolution && !wasAskedFor) {
      throw new Error(
        "it is the course's solution instead of the exercise. Hand in the notebook from exercises/",
      );
    }
    const found: Found = { notebook: context.label, ...submission };
    if (submission.hasSolutionCells && !context.inOurSolutions) {
      found.warning = "it has cells from the course's solution";
    }
    this.found.push(found);
  }

  private leaveOut({ label }: SearchContext, reason: string): void {
    this.leftOut.push({ label, reason });
  }
}

async function reasonToLeaveOut(entry: Entry): Promise<string | undefined> {
  const rule = LEFT_OUT_BY_NAME.find(([pattern]) => pattern.test(entry.name));
  if (rule) return rule[1];
  if (entry.kind === 'directory' && /^\.[^.]/.test(entry.name)) {
    return 'a hidden directory, which is searched only if you name it';
  }
  if (!entry.name.includes('.kept-')) return undefined;
  return entry.kind === 'file' && (await isFromPrototype(entry))
    ? 'a backup of a notebook from the prototype, which you can grade with: npm run legacy -- grade FILE'
    : 'a backup that JupyterLab, npm run reset or npm run update made';
}

async function solutionsIn(entries: Entry[]): Promise<Entry[]> {
  const solutions: Entry[] = [];
  for (const entry of entries) {
    if (entry.kind === 'file' && (await isFromSolutions(entry))) solutions.push(entry);
  }
  return solutions;
}

async function isNotebook({ name, size, read }: FileEntry): Promise<boolean> {
  if (NOTEBOOK.test(name)) return true;
  if (!MAYBE_NOTEBOOK.test(name) || size > LIMITS.fileBytes) return false;
  return decodeText(await read()).includes('"cell_type"');
}

/**
 * Returns whether an entry that can't be graded was probably meant as a submission, and so gets a
 * row.
 */
function getsErrorRow({ kind, name }: Entry, context: SearchContext, error: unknown): boolean {
  if (context.inCourse && error instanceof NotAnExerciseError) return false;
  return context.depth === 0 || kind !== 'unreadable' || NOTEBOOK.test(name) || isZip(name);
}

/**
 * Recognises a copy of the course by any two of its directories, because the others may have been
 * withheld or deleted.
 */
function isCourse(entries: Entry[]): boolean {
  const parts = ['exercises', 'solutions', 'notebooks', 'lib'];
  return entries.filter(({ name }) => parts.includes(name)).length >= 2;
}
