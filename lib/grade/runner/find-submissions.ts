import sortBy from 'lodash/sortBy';
import { basename, dirname, join } from 'node:path';
import { manifest } from '../../manifest';
import { LIBRARY_ROOT } from '../../root';
import { type Directory, type Entry, entryAt, type FileEntry } from './entries';
import { enforce, LIMITS } from './limits';
import { decodeText } from './read-notebook';
import {
  isFromSolutions,
  isOfFormat1,
  NotAnExerciseError,
  stage,
  type Submission,
} from './submission';
import { type Allowance, isZip, withZip } from './zip';

/** A file, zip or directory to grade. */
export interface Place {
  path: string;
  label: string;
}

/** What will be a row. */
export type Found = { notebook: string; warning?: string } & (Submission | { error: string });

export interface LeftOut {
  label: string;
  reason: string;
}

export interface Findings {
  found: Found[];
  leftOut: LeftOut[];
}

/** Finds the notebooks in files, directories, zips and clones, and stages them in `scratch`. */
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

interface Position {
  label: string;
  /** In a course, there are files and notebooks that aren't meant to be graded. */
  inCourse: boolean;
  /** The user has asked for the solutions of the course that grades. */
  inOurSolutions: boolean;
  /** 0 for what the user has named, which is taken for a submission unless it's code. */
  depth: number;
  zipDepth: number;
  allowance?: Allowance;
}

/** Browsers and editors add an ending. */
const NOTEBOOK = /\.ipynb(\.txt|\.json)?$/i;
/** For these, the content decides. */
const MAYBE_NOTEBOOK = /\.ipynb|\.(txt|json)$|^[^.]+$/i;
const COURSE_MATERIAL = /^(lib|data|\..*)$/;
const CODE = /\.([cm]?[jt]s|sql)$/i;
const LESSONS = manifest.filter(({ kind }) => kind === 'lesson').map(({ file }) => basename(file));

const SOLUTIONS = "the course's solutions";
const LEFT_OUT_BY_NAME: [RegExp, string][] = [
  [/^(__MACOSX$|\._)/, 'metadata that macOS adds'],
  [/^\.(ipynb_checkpoints|virtual_documents)$/, "JupyterLab's own copies"],
  [/\.(tar|tgz|gz|bz2|xz|rar|7z)$/i, 'an archive, but not a zip: unpack it first'],
];

class Search {
  readonly found: Found[] = [];
  readonly leftOut: LeftOut[] = [];

  constructor(private readonly scratch: string) {}

  async visit(entry: Entry, at: Position): Promise<void> {
    const reason = at.depth > 0 && (await whyLeftOut(entry));
    if (reason) return this.leaveOut(at, reason);
    try {
      if (entry.kind === 'directory') await this.visitDirectory(entry, at);
      else if (entry.kind === 'unreadable') throw new Error(entry.reason);
      else if (isZip(entry.name)) await this.visitZip(entry, at);
      else await this.visitFile(entry, at);
    } catch (error) {
      const { message } = error as Error;
      if (deservesRow(entry, at, error)) this.found.push({ notebook: at.label, error: message });
      else this.leaveOut(at, message);
    }
  }

  private async visitDirectory(directory: Directory, at: Position): Promise<void> {
    enforce('the nesting of its directories', at.depth, LIMITS.directoryDepth);
    const [foundBefore, leftOutBefore] = [this.found.length, this.leftOut.length];
    const entries = sortBy(directory.list(), 'name');
    const isClone = isCourse(entries);
    // Any other directory in a course may be where a teacher keeps the submissions.
    const inCourse = isClone || ['exercises', 'notebooks'].includes(directory.name);
    const solutions =
      at.inCourse && directory.name === 'solutions' ? await solutionsIn(entries) : [];
    if (solutions.length > 0 && solutions.length === entries.length)
      return this.leaveOut(at, SOLUTIONS);
    for (const entry of entries) {
      const label = at.label === '.' ? entry.name : `${at.label}/${entry.name}`;
      const position = { ...at, label, inCourse, depth: at.depth + 1 };
      const isLesson =
        at.inCourse && directory.name === 'notebooks' && LESSONS.includes(entry.name);
      if (isLesson || (isClone && COURSE_MATERIAL.test(entry.name))) continue;
      if (solutions.includes(entry)) this.leaveOut(position, SOLUTIONS);
      else await this.visit(entry, position);
    }
    if (this.found.length > foundBefore) return;

    // The directory has produced no row. It may be a student's whole submission, so the teacher
    // has to be told. A clone is always listed, because most of its files are skipped silently.
    // Any other directory is listed unless it is part of a course, where directories without
    // exercises are normal, or the list already names something inside it.
    const hasListedContents = this.leftOut.length > leftOutBefore;
    if (isClone || (!at.inCourse && !hasListedContents)) this.leaveOut(at, 'no exercise in it');
  }

  private async visitZip(zip: FileEntry, at: Position): Promise<void> {
    const zipDepth = at.zipDepth + 1;
    enforce('the nesting of its zips', zipDepth, LIMITS.zipDepth);
    const allowance = at.allowance ?? { bytes: LIMITS.unpackedBytes(zip.size) };
    await zip.withPath((file) =>
      withZip(file, allowance, (top) => this.visitDirectory(top, { ...at, zipDepth, allowance })),
    );
  }

  private async visitFile(file: FileEntry, at: Position): Promise<void> {
    const isCode = CODE.test(file.name);
    if ((at.depth > 0 || isCode) && !(await isNotebook(file))) {
      const reason = isCode ? 'code, which counts if a notebook imports it' : 'not a notebook';
      if (!at.inCourse) this.leaveOut(at, reason);
      return;
    }
    const submission = await stage(file, at.label, this.scratch);
    // A solution has its exercise's file name and shows the grade, so it's easily handed in instead.
    const wasAskedFor = at.depth === 0 || (at.depth === 1 && file.parent().name === 'solutions');
    if (submission.isSolution && !wasAskedFor) {
      throw new Error("it's the course's solution. The notebook to hand in is in exercises/");
    }
    const found: Found = { notebook: at.label, ...submission };
    if (submission.hasSolutionCells && !at.inOurSolutions) {
      found.warning = "it has cells from the course's solution";
    }
    this.found.push(found);
  }

  private leaveOut({ label }: Position, reason: string): void {
    this.leftOut.push({ label, reason });
  }
}

async function whyLeftOut(entry: Entry): Promise<string | undefined> {
  const rule = LEFT_OUT_BY_NAME.find(([pattern]) => pattern.test(entry.name));
  if (rule) return rule[1];
  if (!entry.name.includes('.kept-')) return undefined;
  return entry.kind === 'file' && (await isOfFormat1(entry))
    ? 'kept from the first release: npm run legacy -- grade FILE'
    : 'a copy that reset or update has kept';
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

/** Whether something that can't be graded was probably meant to be. */
function deservesRow({ kind, name }: Entry, at: Position, error: unknown): boolean {
  if (at.inCourse && error instanceof NotAnExerciseError) return false;
  return at.depth === 0 || kind !== 'unreadable' || NOTEBOOK.test(name) || isZip(name);
}

/** Any part may have been withheld or deleted, so two of them are enough. */
function isCourse(entries: Entry[]): boolean {
  const parts = ['exercises', 'solutions', 'notebooks', 'lib'];
  return entries.filter(({ name }) => parts.includes(name)).length >= 2;
}
