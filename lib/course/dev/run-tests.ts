// `npm test` runs the notebooks and the test files as jobs, one for each core. It prints a line for
// each job as it ends, the details of failures, and the totals.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import clamp from 'lodash/clamp';
import countBy from 'lodash/countBy';
import { manifest, type ManifestEntry } from '../../manifest';
import { preparePrograms } from '../../real/servers/programs';
import { DATA_FILES, needsShipped, shipped, shippedCourse } from '../../test/shipped';
import { command, type Values } from '../commands/command.mjs';
import {
  closingLine,
  detailsIn,
  isForRelease,
  isSlow,
  isUnit,
  mayDownload,
  type Scope,
  selectTests,
  skipLine,
  skipReasonsIn,
  SLOW_SOLUTIONS,
  slowestFirst,
  type Tally,
  tallyOf,
} from './test-plan';

const HELP = `npm test                 tests whether the course works
npm run test:unit        only what needs no Python, browser or server
npm run test:all         also the style, the types, the long tests and the release tests
npm test -- --long       only the long tests
npm test -- WORD …       the test files of any kind whose path contains one of the words
npm test -- --no-skips   fails if a test is skipped, for example because a program is missing`;

const OPTIONS = {
  unit: 'boolean',
  long: 'boolean',
  all: 'boolean',
  'no-skips': 'boolean',
} as const;

const NODE = [process.execPath, '--test-reporter=./lib/dist/course/dev/test-reporter.js'];

/** With these, a second process watches the file. Its limit applies to the whole file, which can take minutes. */
const WATCHED = ['--test', '--test-timeout=3600000'];

/** A job can take a gigabyte of memory, and with more at once the slowest job decides the time anyway. */
const MAX_JOBS_AT_ONCE = 8;

/** With a company's certificates, each of the many Node processes would start a tenth of a second later. */
const WITHOUT_CERTIFICATES = { NODE_EXTRA_CA_CERTS: undefined };

/** Only slow tests download anything, so a download that has failed isn't tried again for each job. */
const WITHOUT_DOWNLOADS = { ...WITHOUT_CERTIFICATES, LEASE_LAB_OFFLINE: '1' };

interface Job {
  name: string;
  /** Returns the output, which ends with a closing line, and the exit code. */
  run(): Promise<Ended>;
}

interface Ended {
  output: string;
  exitCode: number | null;
}

async function runTests(values: Values<typeof OPTIONS>, words: string[]): Promise<void> {
  const scope = values.unit ? 'unit' : values.long ? 'long' : values.all ? 'all' : 'default';
  const waiting = slowestFirst(jobs(scope, words));
  // The servers are installed first, so that no test is skipped or times out while it waits for one.
  if (scope !== 'unit') await preparePrograms();
  // The test files share what is slow to build through this directory.
  const fixtures = (process.env.LEASE_LAB_FIXTURES = mkdtempSync(
    join(tmpdir(), 'lease-lab-fixtures-'),
  ));
  process.on('exit', () => rmSync(fixtures, { recursive: true, force: true }));

  const total = String(waiting.length);
  const sum: Tally = { passed: 0, failed: 0, skipped: 0 };
  const failedJobs: { name: string; details: string }[] = [];
  const skipReasons: string[] = [];
  let ended = 0;
  async function work(): Promise<void> {
    for (let job = waiting.shift(); job; job = waiting.shift()) {
      const startedAtMs = Date.now();
      const { output, exitCode } = await job.run();
      const tally = tallyOf(output, exitCode);
      for (const key of ['passed', 'failed', 'skipped'] as const) sum[key] += tally[key];
      skipReasons.push(...skipReasonsIn(output));
      const number = String(++ended).padStart(total.length);
      console.log(`${number}/${total} ${describeJob(job, tally, Date.now() - startedAtMs)}`);
      if (tally.failed === 0) continue;
      const details = `\n${detailsIn(output).replace(/^(?=.)/gm, '    ')}\n`;
      failedJobs.push({ name: job.name, details });
      console.log(details);
    }
  }
  await Promise.all(
    Array.from({ length: clamp(availableParallelism(), 2, MAX_JOBS_AT_ONCE) }, work),
  );

  const failsForSkips = values['no-skips'] && sum.skipped > 0;
  console.log();
  for (const [reason, count] of Object.entries(countBy(skipReasons))) {
    console.log(`${count} skipped: ${reason}`);
  }
  if (failsForSkips) console.log('With --no-skips, a skipped test fails the run.');
  for (const { name, details } of failedJobs) {
    console.log(`✗ ${name}`);
    // Of a long run's log, a terminal or a CI service may keep only the end.
    if (scope === 'all' || scope === 'long') console.log(details);
  }
  if (scope === 'long') console.log(await describeLeftOut(words, fixtures));
  console.log(closingLine(sum));
  process.exitCode = failedJobs.length > 0 || failsForSkips ? 1 : 0;
}

function describeJob({ name }: Job, { failed, skipped }: Tally, elapsedMs: number): string {
  const mark = failed > 0 ? '✗' : skipped > 0 ? '-' : '✓';
  const facts = [failed && `${failed} failed`, skipped && `${skipped} skipped`].filter(Boolean);
  return `${mark} ${name} (${[...facts, `${(elapsedMs / 1000).toFixed(1)} s`].join(', ')})`;
}

async function describeLeftOut(words: string[], scratch: string): Promise<string> {
  const files = selectTests(listSources(), 'all', words).filter(isForRelease);
  const argv = [process.execPath, 'lib/dist/course/dev/count-tests.js', ...files.map(compiledOf)];
  const { output, exitCode } = await run(argv, '.', { TMPDIR: scratch });
  if (exitCode !== 0) throw new Error(`The release tests couldn't be counted:\n${output}`);
  const count = output.trim().split('\n').at(-1);
  return `This run left out ${count} release tests, which \`npm run test:all\` includes.`;
}

function listSources(): string[] {
  return readdirSync('lib', { recursive: true, encoding: 'utf8' })
    .map((file) => `lib/${file}`)
    .filter((file) => !file.startsWith('lib/dist/'));
}

function compiledOf(file: string): string {
  return file.replace(/^lib\/(.*)\.ts$/, 'lib/dist/$1.js');
}

function jobs(scope: Scope, words: string[]): Job[] {
  const sources = listSources();
  const tests = selectTests(sources.toSorted(), scope, words).map((file) => ({
    name: file,
    run: () => runTestFile(file),
  }));
  if (tests.length === 0) {
    const areElsewhere = selectTests(sources, 'all', words).length > 0;
    const hint = areElsewhere ? ` Try npm test -- ${words.join(' ')}` : '';
    throw new Error(`None of these test files has "${words.join('" or "')}" in its path.${hint}`);
  }
  if (scope === 'unit' || scope === 'long' || words.length > 0) return tests;

  // The optional lessons and the slow solutions are long tests.
  const notebooks = manifest
    .filter(({ optional, number }) => !optional && !SLOW_SOLUTIONS.includes(number))
    .map((entry) => ({ name: entry.solution ?? entry.file, run: () => checkNotebook(entry) }));
  const lint = {
    name: 'Style and types',
    run: () => run([process.execPath, 'lib/dist/course/dev/lint.js']),
  };
  return [...(scope === 'all' ? [lint] : []), ...notebooks, ...tests];
}

function runTestFile(file: string): Promise<Ended> {
  // Most unit tests end sooner than a second process would start.
  const options = isUnit(file) ? [] : WATCHED;
  const argv = [...NODE, ...options, compiledOf(file)];
  if (!isSlow(file)) return run(argv, '.', WITHOUT_DOWNLOADS);
  return run(argv, '.', mayDownload(file) ? {} : WITHOUT_CERTIFICATES);
}

/** Compares a shipped lesson, or a solution and its exercise, with a fresh run. */
async function checkNotebook({ number, file, solution }: ManifestEntry): Promise<Ended> {
  // That module looks for the servers when it is loaded, which has to be after their installation.
  const { needsOfNotebook, needsToRun } = await import('../../test/needs');
  const skip =
    needsShipped(solution ? [file, solution] : [file]).skip ||
    needsShipped(/monday|tuesday/i.test(shipped(file)) ? DATA_FILES : []).skip ||
    needsToRun(file).skip;
  if (skip) {
    const closing = closingLine({ passed: 0, failed: 0, skipped: 1 });
    return { output: `${skipLine(skip)}\n${closing}`, exitCode: 0 };
  }
  const make = ['python', 'lib/course/make.py', '--check', number];
  const { output, exitCode } = await run(make, shippedCourse(), WITHOUT_DOWNLOADS);
  const isPartial = tallyOf(output, exitCode).skipped > 0;
  const reason = isPartial && needsOfNotebook(file).skip;
  return { output: reason ? `${skipLine(reason)}\n${output}` : output, exitCode };
}

async function run([program, ...args]: string[], cwd = '.', variables = {}): Promise<Ended> {
  // With npm's INIT_CWD, a command that a test runs elsewhere would resolve its paths in this course.
  const env = { ...process.env, INIT_CWD: undefined, ...variables };
  const child = spawn(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const texts = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].setEncoding('utf8').on('data', (text: string) => (texts[name] += text));
  }
  const [exitCode] = await once(child, 'close');
  return { output: `${texts.stderr}\n${texts.stdout}`, exitCode };
}

void command({ help: HELP, options: OPTIONS, accepts: 'words', errorCode: 2, run: runTests });
