// `npm test` runs the tests in stages, and prints the time of each stage and the total result.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { manifest } from '../../manifest';
import { preparePrograms } from '../../real/servers/programs';
import { command, type Values } from '../commands/command.mjs';
import {
  closingLine,
  type Scope,
  selectNotebooks,
  selectTests,
  type Tally,
  tallyOf,
} from './test-plan';

const HELP = `npm test                 tests what a learner meets
npm run test:unit        only what needs no Python, browser or server
npm run test:all         also what takes longer
npm test -- WORD …       only the test files whose path contains one of the words
npm test -- --no-skips   fails if a test is skipped because a program is missing`;

const OPTIONS = { unit: 'boolean', all: 'boolean', 'no-skips': 'boolean' } as const;

async function runTests(values: Values<typeof OPTIONS>, positionals: string[]): Promise<void> {
  const scope = values.unit ? 'unit' : values.all ? 'all' : 'default';
  const plan = stages(scope, positionals);
  // The servers are installed first, so that no test is skipped or times out while it waits for one.
  if (scope !== 'unit') for (const advice of await preparePrograms()) console.log(advice);

  const sum: Tally = { passed: 0, failed: 0, skipped: 0 };
  for (const [name, argv] of Object.entries(plan)) {
    console.log(`\n${name} …`);
    const startedAtMs = Date.now();
    const { passed, failed, skipped } = await run(argv, scope);
    sum.passed += passed;
    sum.failed += failed;
    sum.skipped += skipped;
    console.log(`${name} took ${((Date.now() - startedAtMs) / 1000).toFixed(1)} s`);
  }
  const hasForbiddenSkips = values['no-skips'] && sum.skipped > 0;
  if (hasForbiddenSkips) console.log('\nWith --no-skips, a skipped test fails the run.');
  console.log(`\n${closingLine(sum)}`);
  process.exitCode = sum.failed > 0 || hasForbiddenSkips ? 1 : 0;
}

function stages(scope: Scope, words: string[]): Record<string, string[]> {
  const sources = readdirSync('lib', { recursive: true, encoding: 'utf8' })
    .map((file) => `lib/${file}`)
    .filter((file) => !file.startsWith('lib/dist/'));
  const files = selectTests(sources, scope, words);
  if (files.length === 0) {
    const areElsewhere = selectTests(sources, 'all', words).length > 0;
    const hint = areElsewhere ? ` Try npm run test:all -- ${words.join(' ')}` : '';
    throw new Error(`None of these test files has "${words.join('" or "')}" in its path.${hint}`);
  }
  const tests = [
    process.execPath,
    '--test',
    '--test-reporter=./lib/dist/course/dev/test-reporter.js',
    '--test-concurrency=2',
    '--test-timeout=1200000', // This limit applies to a whole file.
    ...files.map((file) => file.replace(/^lib\/(.*)\.ts$/, 'lib/dist/$1.js')),
  ];
  if (scope === 'unit' || words.length > 0) return { Tests: tests };
  return {
    'Style and types': [process.execPath, 'lib/dist/course/dev/lint.js'],
    Tests: tests,
    'Lessons and solutions': [
      'python',
      'lib/course/make.py',
      '--check',
      ...selectNotebooks(manifest, scope),
    ],
  };
}

async function run([program, ...args]: string[], scope: Scope): Promise<Tally> {
  // With npm's INIT_CWD, a command that a test runs elsewhere would resolve its paths in this course.
  const env = {
    ...process.env,
    INIT_CWD: undefined,
    LEASE_LAB_TEST_ALL: scope === 'all' ? 'yes' : '',
  };
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    process.stdout.write(text);
    output += text;
  });
  const [exitCode] = await once(child, 'close');
  return tallyOf(output, exitCode);
}

void command({ help: HELP, options: OPTIONS, accepts: 'words', errorCode: 2, run: runTests });
