import sumBy from 'lodash/sumBy';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import has from 'lodash/has';
import type { ManifestEntry } from '../../../manifest';
import { isChallenge } from '../../challenges';
import { placeOf } from '../cell-place';
import { type Cell, exercisesIn } from '../cells';
import type { FileEntry } from './entries';
import { enforce, LIMITS, megabytes } from '../limits';
import {
  formatOf,
  type Notebook,
  type NotebookCell,
  parseNotebook,
  refuseNewerFormat,
  sourceOf,
} from '../read-notebook';
import { createWorkspace, withCourseImport } from './workspace';

/**
 * A notebook that is ready to be graded. Its cells are kept on disk, so memory use doesn't grow
 * with the class.
 */
export interface Submission {
  exercises: ManifestEntry[];
  /** The directory against which the notebook's relative imports are resolved. */
  directory: string;
  isSolution: boolean;
  hasSolutionCells: boolean;
}

/** The message of `NotAnExerciseError`. */
export const NOT_AN_EXERCISE =
  "it isn't an exercise of this course, because none of its cells match an exercise's questions";

/** Thrown for a valid notebook that answers none of the course's exercises. */
export class NotAnExerciseError extends Error {
  constructor() {
    super(NOT_AN_EXERCISE);
  }
}

/**
 * Copies a notebook's cells, and the files that they import, into the scratch directory, and
 * returns the submission.
 *
 * @param label the notebook's path, as messages should show it
 * @throws an error whose message continues the sentence "The file can't be graded: …"
 */
export async function stage(file: FileEntry, label: string, scratch: string): Promise<Submission> {
  const notebook = await readNotebook(file);
  refuseNewerFormat(notebook);
  enforce('its number of cells', notebook.cells.length, LIMITS.cells);
  const cells = notebook.cells.map((cell) => ({
    type: cell.cell_type,
    source: sourceOf(cell),
    id: typeof cell.id === 'string' ? cell.id : undefined,
  }));
  // A challenge becomes an empty text cell, so that the other cells keep their numbers.
  for (const cell of cells.filter(isChallenge)) Object.assign(cell, { type: 'raw', source: '' });
  enforceCodeLimits(cells);

  const exercises = exercisesIn(cells);
  if (exercises.length === 0) throw new NotAnExerciseError();
  if (formatOf(notebook) === 1) throw new Error(legacyAdvice(label));

  const code = cells.filter(({ type }) => type === 'code');
  for (const cell of code) cell.source = withCourseImport(cell.source, file);
  const directory = await createWorkspace(
    scratch,
    file,
    code.map(({ source }) => source),
  );
  await writeFile(path.join(directory, CELLS_FILE), JSON.stringify(cells));
  return {
    exercises,
    directory,
    isSolution: isSolution(notebook),
    hasSolutionCells: hasSolutionCells(notebook),
  };
}

/** Reads back the cells that `stage` has saved. */
export async function cellsOf({ directory }: Submission): Promise<Cell[]> {
  return JSON.parse(await readFile(path.join(directory, CELLS_FILE), 'utf8'));
}

/** Returns whether a file is a readable notebook in the prototype's format, which is format 1. */
export function isFromPrototype(file: FileEntry): Promise<boolean> {
  return readNotebook(file)
    .then((notebook) => formatOf(notebook) === 1)
    .catch(() => false);
}

/**
 * Returns whether a file is a readable notebook that contains cells from the course's solutions.
 */
export function isFromSolutions(file: FileEntry): Promise<boolean> {
  return readNotebook(file)
    .then(hasSolutionCells)
    .catch(() => false);
}

const CELLS_FILE = '../.cells';

async function readNotebook(file: FileEntry): Promise<Notebook> {
  enforce('its size', file.size, LIMITS.fileBytes, megabytes);
  return parseWithinLimit(await file.read());
}

/** Parses a notebook, or throws if it has so many objects that parsing would take too much memory. */
export function parseWithinLimit(bytes: Buffer): Notebook {
  enforce('its number of JSON objects', countObjects(bytes), LIMITS.jsonObjects);
  return parseNotebook(bytes);
}

function enforceCodeLimits(cells: Cell[]): void {
  const code = cells.map(({ type, source }) => (type === 'code' ? source : ''));
  enforce('the size of its code', sumBy(code, 'length'), LIMITS.codeBytes, megabytes);
  for (const [index, source] of code.entries()) {
    const depth = bracketDepth(source);
    if (depth <= LIMITS.bracketDepth) continue;
    enforce(
      `the nesting depth of brackets in the ${placeOf(cells, index)}`,
      depth,
      LIMITS.bracketDepth,
    );
  }
}

function bracketDepth(source: string): number {
  let depth = 0;
  let deepest = 0;
  for (const character of source) {
    if ('([{'.includes(character)) deepest = Math.max(deepest, ++depth);
    else if (')]}'.includes(character)) depth -= 1;
  }
  return deepest;
}

/**
 * Returns an upper bound on the number of objects and arrays, because it counts brackets in strings
 * too.
 */
function countObjects(json: Buffer): number {
  const [brace, bracket] = Buffer.from('{[');
  return json.reduce((sum, byte) => (byte === brace || byte === bracket ? sum + 1 : sum), 0);
}

function legacyAdvice(label: string): string {
  const cause =
    "it is from the course's prototype (notebook format 1), which had different questions";
  if (/\.zip\//i.test(label)) return `${cause}. Unpack it, and run: npm run legacy -- grade FILE`;
  const argument = /^[\w./-]+$/.test(label) ? label : `'${label.replaceAll("'", "'\\''")}'`;
  return `${cause}. Grade it with: npm run legacy -- grade ${argument}`;
}

// The course's solutions are recognised by their cells, because students also give their own files
// names such as "solution".

/**
 * Returns whether a notebook is one of the course's solutions, as opposed to an exercise with
 * pasted cells.
 */
export function isSolution(notebook: Notebook): boolean {
  return hasSolutionCells(notebook) && /^# Solution \d+ · /.test(sourceOf(notebook.cells[0]));
}

function hasSolutionCells({ cells }: Notebook): boolean {
  return cells.some(
    (cell) => isModelAnswer(cell) || isExplanation(cell) || SOLUTION_TEXT.test(sourceOf(cell)),
  );
}

/**
 * Identifies a solution of format 3 or 2 by its introduction, in case an editor has dropped the
 * metadata.
 */
const SOLUTION_TEXT = /^(Each answer is folded below its question|> \*\*This is the solution\.)/m;

function isModelAnswer(cell: NotebookCell): boolean {
  return cell.cell_type === 'code' && has(cell, 'metadata.lease_lab.stub');
}

/**
 * The heading of a solution's grade has the same tag as its explanations, but it reveals no answer.
 */
function isExplanation(cell: NotebookCell): boolean {
  const isTagged = [cell.metadata?.tags].flat().includes('solution-only');
  return isTagged && cell.cell_type === 'markdown' && !sourceOf(cell).startsWith('## Your grade');
}
