import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { manifest } from '../../manifest';
import { Directory } from '../test/scratch';
import {
  detailsIn,
  DOWNLOADING,
  selectTests,
  skipReasonsIn,
  SLOWEST,
  slowestFirst,
  tallyOf,
} from './test-plan';

test('a scope and words select the test files', () => {
  const [unit, usual, long] = ['sim/a.unit.test.ts', 'real/b.test.ts', 'sim/c.long.test.ts'];
  const files = [unit, usual, long, 'sim/a.ts'];
  assert.deepEqual(selectTests(files, 'unit', []), [unit]);
  assert.deepEqual(selectTests(files, 'default', []), [unit, usual]);
  assert.deepEqual(selectTests(files, 'all', ['sim', 'typo']), [unit, long]);
});

test('a word also finds the long files, even by the name that they had before they were marked', () => {
  const files = ['kernel/kernel.test.ts', 'kernel/kernel.long.test.ts', 'test/update.long.test.ts'];
  assert.deepEqual(selectTests(files, 'default', ['kernel.test']), files.slice(0, 2));
  assert.deepEqual(selectTests(files, 'default', ['kernel.long']), [files[1]]);
  for (const word of ['update', 'update.test', 'test/update.test.ts']) {
    assert.deepEqual(selectTests(files, 'default', [word]), [files[2]], word);
  }
  assert.deepEqual(selectTests(files, 'unit', ['kernel']), []);
});

test('a word finds a release test by its earlier names too, except among the long tests', () => {
  const files = ['hub.release.test.ts'];
  for (const word of ['hub', 'hub.test', 'hub.long', '.long.test.ts', '.release.']) {
    assert.deepEqual(selectTests(files, 'default', [word]), files, word);
    assert.deepEqual(selectTests(files, 'long', [word]), [], word);
  }
});

test('each form of .ci/run runs its test files exactly once', (t) => {
  const always = ['a.unit.test.ts', 'long/c.test.ts', 'b.long.test.ts', 'a/release.long.test.ts'];
  const files = [...always, 'b.release.test.ts'];
  const [choice] = /^case [^]*^esac/m.exec(readFileSync('.ci/run', 'utf8'))!;
  const stubs = 'run() { echo "$@"; }; run_on_newest() { echo newest; }';
  for (const [form, expected] of Object.entries({ '': always, release: files })) {
    const script = `script=${form}; ${stubs}; ${choice}`;
    const calls = Directory.scratch(t).run('bash', '-c', script).split('\n');
    assert.ok(['test --no-skips', 'lint', 'newest'].every((call) => calls.includes(call)));
    const selected = calls.flatMap((call) => {
      const [name, ...args] = call.split(' ');
      const scope = args.includes('--long') ? 'long' : name === 'test' ? 'default' : 'all';
      const words = args.filter((arg) => !arg.startsWith('--'));
      return name.startsWith('test') ? selectTests(files, scope, words) : [];
    });
    assert.deepEqual(selected, expected, form);
  }
  assert.deepEqual(selectTests(files, 'all', []), files);
});

test('the tests that are left out are counted without being run', (t) => {
  const directory = Directory.scratch(t).write({
    'a.js': `const { before, describe, test } = require('node:test');
      const fail = () => process.exit(1);
      before(fail);
      describe('a', { skip: false }, () => ['b', 'c'].forEach((name) => test(name, fail)));
      describe('d', { skip: 'It needs a browser.' }, fail);`,
    'b.js': "require('node:test').test('e', () => {});",
  });
  const counter = require.resolve('./count-tests');
  assert.equal(directory.run(process.execPath, counter, 'a.js', 'b.js'), '4\n');
});

test('a job that crashes or counts nothing has failed', () => {
  assert.deepEqual(tallyOf('3 passed, 0 failed\n', null), { passed: 3, failed: 1, skipped: 0 });
  assert.deepEqual(tallyOf('', 0), { passed: 0, failed: 1, skipped: 0 });
});

test('a skipped test or suite is counted as skipped, never as passed', () => {
  const input = `const { describe, test } = require('node:test');
    describe('a', () => { test('b', () => {}); test('c', () => { throw 1 }) });
    test('d', { skip: 'needs a browser' }, () => {});
    describe('e', { skip: true }, () => { test('f', () => {}) });`;
  const reporter = `--test-reporter=${require.resolve('./test-reporter')}`;
  const run = spawnSync(process.execPath, [reporter], { input, env: {}, encoding: 'utf8' });
  assert.deepEqual(tallyOf(run.stdout, run.status), { passed: 1, failed: 1, skipped: 2 });
  assert.deepEqual(skipReasonsIn(run.stdout), ['needs a browser', '"e" gives no reason.']);
});

test("a failure is printed once, with a line of the source, and a pass isn't printed", () => {
  const input = `const { describe, test } = require('node:test');
    const { slowestFirst } = require(${JSON.stringify(require.resolve('./test-plan'))});
    describe('suite', () => { test('passes', () => {}); test('fails', () => slowestFirst(0)) });`;
  const reporter = `--test-reporter=${require.resolve('./test-reporter')}`;
  const { stdout } = spawnSync(process.execPath, [reporter], { input, env: {}, encoding: 'utf8' });
  const details = detailsIn(stdout);
  assert.deepEqual(details.match(/^✗.*/gm), ['✗ fails']);
  assert.doesNotMatch(details, /passes|lib\/dist|node:/);
  const [, file, line] = /\((lib\/.*\.ts):(\d+)\)/.exec(details)!;
  assert.match(readFileSync(file, 'utf8').split('\n')[Number(line) - 1], /jobs\.toSorted/);
});

test('the slowest jobs start first, and each of them exists', () => {
  const names = ['a.unit.test.ts', 'b.test.ts', 'c.long.test.ts', SLOWEST[1], SLOWEST[0]];
  const started = slowestFirst(names.map((name) => ({ name })));
  assert.deepEqual(
    started.map(({ name }) => name),
    names.toReversed(),
  );
  const files = [
    ...readdirSync('lib', { recursive: true, encoding: 'utf8' }),
    ...manifest.map(({ file, solution = file }) => solution),
  ];
  assert.deepEqual(
    SLOWEST.filter((part) => !files.some((file) => file.includes(part))),
    [],
  );
});

test('each long test that is listed as downloading exists', () => {
  const files = readdirSync('lib', { recursive: true, encoding: 'utf8' });
  assert.deepEqual(
    DOWNLOADING.filter((part) => !files.some((file) => file.includes(part))),
    [],
  );
});

test('npm test never downloads kube-apiserver, because only optional lessons need it', () => {
  const downloading = manifest.filter(({ programs }) => programs?.includes('kube-apiserver'));
  assert.ok(downloading.length > 0);
  assert.ok(downloading.every(({ optional }) => optional));
});
