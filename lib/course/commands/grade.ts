// `npm run grade` grades saved notebooks. Results go to standard output, and everything else to standard error.
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import path from 'node:path';
import { EXERCISES, questionsOf } from '../../grade/runner/cells';
import { findSubmissions, type Found, type Place } from '../../grade/runner/find-submissions';
import { exerciseFile, SAVE_FIRST } from '../../grade/runner/grade';
import { defaultJobs, gradeClass, type Row } from '../../grade/runner/grade-class';
import { MostMissed } from '../../grade/runner/most-missed';
import {
  csvHeader,
  csvRow,
  describeCopiedSolutions,
  describeLeftOut,
  jsonRow,
} from '../../grade/runner/output';
import { report } from '../../grade/runner/report';
import { withScratch } from '../../grade/runner/scratch';
import { findWorkingCopy } from '../../root';
import { dataTable } from '../../show/data-table';
import { printableLine } from '../../show/text';
import { command, fromCaller, type Values, wholeNumber } from './command.mjs';

const HELP = `npm run grade            grades your exercises, as you last saved them
npm run grade -- 1       grades exercise 1
npm run grade -- PATH…   grades notebooks, folders, zips and clones

  --json     a line of JSON for each notebook
  --csv      a line of CSV for each notebook
  --jobs N   how many notebooks to grade at once (default: one for each core)

With --json and --csv, use "npm run --silent grade", so that npm adds no lines of its own.
Exit code: 0 all were graded, whatever their points; 1 one couldn't be; 2 wrong usage, or no notebook.
exercises/README.md has the formats and limits.`;

type Format = 'text' | 'json' | 'csv';

const OPTIONS = { json: 'boolean', csv: 'boolean', jobs: 'string' } as const;

async function grade(values: Values<typeof OPTIONS>, positionals: string[]): Promise<void> {
  if (values.json && values.csv) throw new Error('Use either --json or --csv, but not both.');
  const format = values.json ? 'json' : values.csv ? 'csv' : 'text';
  const jobs = values.jobs === undefined ? defaultJobs() : wholeNumber('jobs', values.jobs, 1);
  const places = placesOf(positionals);

  await withScratch(async (scratch) => {
    const { found, leftOut } = await findSubmissions(places, scratch);
    if (found.length === 0) {
      console.error(describeLeftOut(leftOut));
      throw new Error(
        `There's no notebook to grade in ${places.map(({ label }) => label).join(', ')}.`,
      );
    }
    const { errors, missed } = await gradeAll(found, jobs, format);
    if (errors > 0) process.exitCode = 1;

    const copies = found.filter(({ warning }) => warning);
    if (copies.length > 0) console.error(`\n${describeCopiedSolutions(copies)}`);

    const isOwnWork = positionals.every(isExerciseNumber);
    const named = leftOut.filter(
      ({ label }) => !(isOwnWork && path.basename(label).startsWith('.')),
    );
    if (named.length > 0) console.error(`\n${describeLeftOut(named)}`);
    if (isOwnWork) console.error(`\n${SAVE_FIRST}`);
    else if (found.length > 1) {
      console.error(
        `\n${found.length - errors} graded, ${errors} not graded, ${leftOut.length} left out.`,
      );
      const top = missed.top(5);
      if (top.length > 0) console.error(`\n${dataTable(top, 'Missed most').text}`);
    }
  });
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

async function gradeAll(
  found: Found[],
  jobs: number,
  format: Format,
): Promise<{ errors: number; missed: MostMissed }> {
  const present = new Set(found.flatMap((each) => ('error' in each ? [] : each.exercises)));
  const ids = EXERCISES.filter((each) => present.has(each))
    .flatMap(questionsOf)
    .map(({ id }) => id);
  const missed = new MostMissed();
  let done = 0;
  let errors = 0;

  console.error(
    `Grading ${found.length === 1 ? printableLine(found[0].notebook) : `${found.length} notebooks`} …`,
  );
  if (format === 'csv') process.stdout.write(csvHeader(ids));
  await gradeClass(found, jobs, {
    onProgress(row) {
      const outcome = 'error' in row ? 'not graded' : `${row.points} of ${row.of}`;
      if (found.length > 1)
        console.error(`[${++done}/${found.length}] ${printableLine(row.notebook)}: ${outcome}`);
    },
    onResult(row) {
      if ('error' in row) errors += 1;
      else missed.add(row);
      print(row, format, ids);
    },
  });
  return { errors, missed };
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

// The scratch directory is deleted on 'exit', which a fatal signal would skip.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => process.exit(128 + constants.signals[signal]));
}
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
