// `npm run grade` grades saved notebooks. Results go to standard output, and everything else to standard error.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { inspect } from 'node:util';
import { EXERCISES, questionsOf } from '../../grade/runner/cells';
import {
  type Findings,
  findSubmissions,
  type Found,
  type LeftOut,
  type Place,
} from '../../grade/runner/find/find-submissions';
import { copyWarnings } from '../../grade/runner/find/saved-copies';
import { exerciseFile, SAVE_FIRST } from '../../grade/runner/grade';
import { defaultJobs, gradeClass, type Row } from '../../grade/runner/run/grade-class';
import { describeGradebook, gradebookCsv } from '../../grade/runner/export/gradebook';
import { gradescopeJson } from '../../grade/runner/export/gradescope';
import { MostMissed } from '../../grade/runner/export/most-missed';
import {
  csvHeader,
  csvRow,
  describeCopiedSolutions,
  describeLeftOut,
  jsonRow,
} from '../../grade/runner/export/output';
import { report } from '../../grade/runner/export/report';
import { withScratch } from '../../grade/runner/scratch';
import { exercisesSetIn, gradeStudent, type Rows } from '../../grade/runner/export/student-grade';
import { type SearchedPlace, studentsIn } from '../../grade/runner/find/students';
import type { ManifestEntry } from '../../manifest';
import { findWorkingCopy } from '../../root';
import { dataTable } from '../../show/data-table';
import { printableLine } from '../../show/text';
import { lineMergeWarnings } from '../update/line-merges.mjs';
import { command, exitOnSignals, fromCaller, type Values, wholeNumber } from './command.mjs';

const HELP = `npm run grade            grades your exercises, as you last saved them
npm run grade -- 1       grades exercise 1
npm run grade -- PATH…   grades notebooks, folders, zips and clones

  --json                a line of JSON for each notebook
  --csv                 a line of CSV for each notebook
  --gradebook           a line of CSV for each student, for Canvas or Moodle
  --gradescope          Gradescope's results.json, for one student's submission
  --exercises 1,2       the exercises that count in --gradebook or --gradescope
  --fail-under PERCENT  exit with 3 if a result has a smaller share of its points
  --jobs N              how many notebooks to grade at once (default: one for each core)

With the first four options, use "npm run --silent grade", so that npm adds no lines of its own.
Exit code: 0 all were graded, whatever their points; 1 one couldn't be; 2 wrong usage, or no notebook;
3 all were graded, but one is below --fail-under.
exercises/README.md has the formats and limits.`;

const FORMATS = ['json', 'csv', 'gradebook', 'gradescope'] as const;
type Format = 'text' | (typeof FORMATS)[number];

const OPTIONS = {
  json: 'boolean',
  csv: 'boolean',
  gradebook: 'boolean',
  gradescope: 'boolean',
  exercises: 'string',
  'fail-under': 'string',
  jobs: 'string',
} as const;

interface Settings {
  format: Format;
  jobs: number;
  /** The exercises that count, if the user has named them. */
  exercises?: ManifestEntry[];
  /** The percentage of its points that every result has to reach. */
  failUnder: number;
}

async function grade(values: Values<typeof OPTIONS>, positionals: string[]): Promise<void> {
  const settings = settingsOf(values);
  const places = placesOf(positionals);
  const isOwnWork = positionals.every(isExerciseNumber);

  await withScratch(async (scratch) => {
    const searched: SearchedPlace[] = [];
    for (const place of places) {
      searched.push({ place, ...(await findSubmissions([place], scratch)) });
    }
    const found = searched.flatMap((each) => each.found);
    const leftOut = searched.flatMap((each) => each.leftOut);
    if (found.length === 0) {
      // Gradescope shows the student nothing but this file, so it has to explain the failure.
      if (settings.format === 'gradescope') await writeGradescope({ found, leftOut }, settings);
      console.error(describeLeftOut(leftOut));
      throw new Error(
        `There's no notebook to grade in ${places.map(({ label }) => label).join(', ')}.`,
      );
    }

    let outcomes: Outcome[];
    if (settings.format === 'gradebook') outcomes = await writeGradebook(searched, settings);
    else if (settings.format === 'gradescope') {
      outcomes = await writeGradescope({ found, leftOut }, settings);
    } else outcomes = await writeRows({ found, leftOut }, settings, isOwnWork);
    process.exitCode = exitCodeOf(outcomes, settings.failUnder);
  });
}

function settingsOf(values: Values<typeof OPTIONS>): Settings {
  const [format = 'text', second] = FORMATS.filter((each) => values[each]) as Format[];
  if (second) throw new Error(`Use either --${format} or --${second}, but not both.`);
  if (values.exercises !== undefined && !values.gradebook && !values.gradescope) {
    throw new Error('--exercises works only with --gradebook or --gradescope.');
  }
  const files = values.exercises?.split(',').map((number) => exerciseFile(number.trim() || "''"));
  return {
    format,
    jobs: values.jobs === undefined ? defaultJobs() : wholeNumber('jobs', values.jobs, 1),
    exercises: files && EXERCISES.filter(({ file }) => files.includes(file)),
    failUnder: percentage(values['fail-under'] ?? '0'),
  };
}

function percentage(text: string): number {
  const number = /^\d+(\.\d+)?%?$/.test(text) ? parseFloat(text) : NaN;
  if (number <= 100) return number;
  throw new Error(`--fail-under must be a number from 0 to 100, but is ${inspect(text)}.`);
}

function isExerciseNumber(argument: string): boolean {
  return /^\d$/.test(argument);
}

function placesOf(args: string[]): Place[] {
  const placeAt = (file: string): Place => {
    if (!existsSync(file)) throw new Error(`${file} doesn't exist.`);
    return { path: file, label: path.relative(fromCaller('.'), file) || '.' };
  };
  if (args.length === 0) return [placeAt(path.join(findWorkingCopy(), 'exercises'))];
  return args.map((arg) =>
    placeAt(
      isExerciseNumber(arg) ? path.join(findWorkingCopy(), exerciseFile(arg)) : fromCaller(arg),
    ),
  );
}

/** What the exit code needs to know about a notebook, a student or a whole submission. */
interface Outcome {
  name: string;
  points: number;
  of: number;
  hasError: boolean;
}

function exitCodeOf(outcomes: Outcome[], failUnder: number): number {
  const below = outcomes.filter(
    ({ points, of, hasError }) => !hasError && (100 * points) / of < failUnder,
  );
  for (const { name, points, of } of below) {
    console.error(
      printableLine(`${name} has ${points} of ${of} points, which is below ${failUnder}%.`),
    );
  }
  if (outcomes.some(({ hasError }) => hasError)) return 1;
  return below.length > 0 ? 3 : 0;
}

/** Prints each notebook's result as soon as it is known, and then a summary. */
async function writeRows(
  { found, leftOut }: Findings,
  { format, jobs }: Settings,
  isOwnWork: boolean,
): Promise<Outcome[]> {
  const present = new Set(found.flatMap((each) => ('error' in each ? [] : each.exercises)));
  const ids = EXERCISES.filter((each) => present.has(each))
    .flatMap(questionsOf)
    .map(({ id }) => id);
  const missed = new MostMissed();
  const outcomes: Outcome[] = [];
  const ownWarnings: string[] = [];

  if (format === 'csv') process.stdout.write(csvHeader(ids));
  await gradeWithProgress(found, jobs, (row) => {
    const { points, of } = 'error' in row ? { points: 0, of: 0 } : row;
    outcomes.push({ name: row.notebook, points, of, hasError: 'error' in row });
    if (!('error' in row)) missed.add(row);
    print(row, format, ids);
    if (format !== 'text') warnAboutGrade(row, found);
    if (!isOwnWork || 'error' in row) return;
    const file = path.relative(findWorkingCopy(), fromCaller(row.notebook));
    ownWarnings.push(...copyWarnings(findWorkingCopy(), file, row));
  });

  listWarnings({ found, leftOut: leftOut.filter((each) => !(isOwnWork && isHidden(each))) });
  if (isOwnWork) {
    // Only the learner's own clone is examined, because git would obey a submitted clone's settings.
    const warnings = [...lineMergeWarnings(findWorkingCopy()), ...ownWarnings.map(printableLine)];
    if (warnings.length > 0) console.error(`\nWarning: ${warnings.join('\n')}`);
    console.error(`\n${SAVE_FIRST}`);
  } else if (found.length > 1) {
    const errors = outcomes.filter(({ hasError }) => hasError).length;
    console.error(
      `\n${found.length - errors} graded, ${errors} not graded, ${leftOut.length} left out.`,
    );
    listMostMissed(missed);
  }
  return outcomes;
}

async function writeGradebook(searched: SearchedPlace[], settings: Settings): Promise<Outcome[]> {
  const students = studentsIn(searched);
  const found = students.flatMap((student) => student.found);
  const rows = await gradeSetExercises(found, settings);
  const exercises = settings.exercises ?? exercisesSetIn(rows);
  const gradebook = students.map((each) => ({ ...each, ...gradeStudent(each, rows, exercises) }));
  process.stdout.write(gradebookCsv(gradebook, exercises));

  // Every home directory has hidden files, and listing them would bury the rest.
  const hidden = new Set(students.flatMap(({ leftOut }) => leftOut).filter(isHidden));
  const leftOut = searched.flatMap((each) => each.leftOut).filter((each) => !hidden.has(each));
  for (const row of rows.values()) warnAboutGrade(row, found);
  listWarnings({ found, leftOut });
  const missed = new MostMissed();
  for (const { grade } of gradebook.flatMap(({ results }) => results)) if (grade) missed.add(grade);
  listMostMissed(missed);
  console.error(`\n${describeGradebook(gradebook)}`);
  return gradebook;
}

async function writeGradescope(work: Findings, settings: Settings): Promise<Outcome[]> {
  const rows = await gradeSetExercises(work.found, settings);
  const result = gradeStudent(work, rows, settings.exercises ?? exercisesSetIn(rows));
  process.stdout.write(gradescopeJson(result));
  for (const note of result.notes) console.error(printableLine(note));
  return [{ name: 'The submission', ...result }];
}

/** Grades the notebooks, except those that contain none of the exercises in `--exercises`. */
async function gradeSetExercises(
  found: Found[],
  { jobs, exercises = EXERCISES }: Settings,
): Promise<Rows> {
  const wanted = found.filter(
    (each) => 'error' in each || each.exercises.some((exercise) => exercises.includes(exercise)),
  );
  const rows: Row[] = [];
  if (wanted.length > 0) await gradeWithProgress(wanted, jobs, (row) => rows.push(row));
  return new Map(wanted.map((each, index) => [each, rows[index]]));
}

function gradeWithProgress(
  found: Found[],
  jobs: number,
  onResult: (row: Row) => void,
): Promise<void> {
  let done = 0;
  console.error(
    `Grading ${found.length === 1 ? printableLine(found[0].notebook) : `${found.length} notebooks`} …`,
  );
  return gradeClass(found, jobs, {
    onProgress(row) {
      const outcome = 'error' in row ? 'not graded' : `${row.points} of ${row.of}`;
      if (found.length > 1)
        console.error(`[${++done}/${found.length}] ${printableLine(row.notebook)}: ${outcome}`);
    },
    onResult,
  });
}

function isHidden({ label }: LeftOut): boolean {
  return path.basename(label).startsWith('.');
}

/** Prints a warning that arose during a grade. `listWarnings` prints those that the search found. */
function warnAboutGrade({ notebook, warning }: Row, found: Found[]): void {
  if (!warning || found.some((each) => each.warning === warning)) return;
  console.error(printableLine(`Warning about ${notebook}: ${warning}.`));
}

function listWarnings({ found, leftOut }: Findings): void {
  const copies = found.filter(({ warning }) => warning);
  if (copies.length > 0) console.error(`\n${describeCopiedSolutions(copies)}`);
  if (leftOut.length > 0) console.error(`\n${describeLeftOut(leftOut)}`);
}

function listMostMissed(missed: MostMissed): void {
  const top = missed.top(5);
  if (top.length > 0) console.error(`\n${dataTable(top, 'Missed most').text}`);
}

function print(row: Row, format: Format, ids: string[]): void {
  if (format === 'json') process.stdout.write(jsonRow(row));
  else if (format === 'csv') process.stdout.write(csvRow(row, ids));
  else if ('error' in row)
    console.error(printableLine(`✗ ${row.notebook} can't be graded: ${row.error}`));
  else {
    console.log(`\n${report(printableLine(row.notebook), row).text}\n`);
    if (row.warning) console.log(`Warning: ${row.warning}.\n`);
  }
}

exitOnSignals(); // The scratch directory is deleted on 'exit'.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(); // The reader, such as `head`, has closed the pipe.
  console.error(`The grades can't be written: ${error.message}`);
  process.exit(1);
});

void command({
  help: HELP,
  options: OPTIONS,
  accepts: 'words',
  errorCode: 2,
  // A message may quote the name of a student's file.
  run: (values, paths) =>
    grade(values, paths).catch((error: Error) => {
      throw new Error(`${printableLine(error.message)}\n\n${HELP}`);
    }),
});
