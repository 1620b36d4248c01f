// `npm test` runs the notebooks and the test files, two jobs at a time. It prints each job's report as
// soon as the job ends, and the total result at the end.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { manifest } from '../../manifest';
import { preparePrograms } from '../../real/servers/programs';
import { command, type Values } from '../commands/command.mjs';
import { closingLine, type Scope, selectTests, type Tally, tallyOf } from './test-plan';

const HELP = `npm test                 tests whether the course works
npm run test:unit        only what needs no Python, browser or server
npm run test:all         also the style, the types and the long tests
npm test -- WORD …       the test files, long or not, whose path contains one of the words
npm test -- --no-skips   fails if a test is skipped because a program is missing`;

const OPTIONS = { unit: 'boolean', all: 'boolean', 'no-skips': 'boolean' } as const;

const TEST_FILE = [
  process.execPath,
  '--test',
  '--test-reporter=./lib/dist/course/dev/test-reporter.js',
  '--test-timeout=3600000', // This limit applies to a whole file, and the slowest takes minutes.
];

/** A name for the report, and the program with its arguments. */
type Job = [name: string, argv: string[]];

async function runTests(values: Values<typeof OPTIONS>, words: string[]): Promise<void> {
  const scope = values.unit ? 'unit' : values.all ? 'all' : 'default';
  const waiting = jobs(scope, words);
  // The servers are installed first, so that no test is skipped or times out while it waits for one.
  if (scope !== 'unit') for (const advice of await preparePrograms()) console.log(advice);

  // The test files share what is slow to build through this directory.
  const fixtures = mkdtempSync(join(tmpdir(), 'lease-lab-fixtures-'));
  const sum: Tally = { passed: 0, failed: 0, skipped: 0 };
  const faulty: string[] = [];
  async function work(): Promise<void> {
    for (let job = waiting.shift(); job; job = waiting.shift()) {
      const tally = await run(job, fixtures);
      for (const key of ['passed', 'failed', 'skipped'] as const) sum[key] += tally[key];
      if (tally.failed > 0 || (values['no-skips'] && tally.skipped > 0)) {
        faulty.push(`✗ ${job[0]}: ${closingLine(tally)}`);
      }
    }
  }
  await Promise.all([work(), work()]);
  rmSync(fixtures, { recursive: true });
  if (values['no-skips'] && sum.skipped > 0) {
    console.log('With --no-skips, a skipped test fails the run.');
  }
  console.log([...faulty, closingLine(sum)].join('\n'));
  process.exitCode = faulty.length > 0 ? 1 : 0;
}

function jobs(scope: Scope, words: string[]): Job[] {
  const sources = readdirSync('lib', { recursive: true, encoding: 'utf8' })
    .map((file) => `lib/${file}`)
    .filter((file) => !file.startsWith('lib/dist/'));
  const tests = selectTests(sources.toSorted(), scope, words).map((file): Job => [
    file,
    [...TEST_FILE, file.replace(/^lib\/(.*)\.ts$/, 'lib/dist/$1.js')],
  ]);
  if (tests.length === 0) {
    const areElsewhere = selectTests(sources, 'all', words).length > 0;
    const hint = areElsewhere ? ` Try npm test -- ${words.join(' ')}` : '';
    throw new Error(`None of these test files has "${words.join('" or "')}" in its path.${hint}`);
  }
  if (scope === 'unit' || words.length > 0) return tests;

  // The optional lessons are a long test.
  const core = manifest.filter(({ optional }) => !optional).map(({ number }) => number);
  const make = ['python', 'lib/course/make.py', '--check', ...core];
  const lint: Job = ['Style and types', [process.execPath, 'lib/dist/course/dev/lint.js']];
  return [...(scope === 'all' ? [lint] : []), ['Core lessons and solutions', make], ...tests];
}

async function run([name, [program, ...args]]: Job, fixtures: string): Promise<Tally> {
  const startedAtMs = Date.now();
  // With npm's INIT_CWD, a command that a test runs elsewhere would resolve its paths in this course.
  const env = { ...process.env, INIT_CWD: undefined, LEASE_LAB_FIXTURES: fixtures };
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
  const [exitCode] = await once(child, 'close');
  console.log(`${name} (${((Date.now() - startedAtMs) / 1000).toFixed(1)} s)\n${output}`);
  return tallyOf(output, exitCode);
}

void command({ help: HELP, options: OPTIONS, accepts: 'words', errorCode: 2, run: runTests });
