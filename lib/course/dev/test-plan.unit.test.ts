import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { manifest } from '../../manifest';
import { selectNotebooks, selectTests, tallyOf } from './test-plan';

test('a scope and words select the test files', () => {
  const [unit, usual, long] = ['sim/a.unit.test.ts', 'real/b.test.ts', 'sim/c.long.test.ts'];
  const files = [unit, usual, long, 'sim/a.ts'];
  assert.deepEqual(selectTests(files, 'unit', []), [unit]);
  assert.deepEqual(selectTests(files, 'default', []), [unit, usual]);
  assert.deepEqual(selectTests(files, 'all', ['sim', 'typo']), [unit, long]);
});

test('a stage that crashes or counts nothing has failed', () => {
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
  assert.match(run.stdout, /needs a browser/);
});

test('npm test leaves out exactly the notebooks that download kube-apiserver, and test:all runs them', () => {
  const leftOut = (scope: 'default' | 'all') =>
    manifest.filter(({ number }) => !selectNotebooks(manifest, scope).includes(number));
  const downloading = manifest.filter(({ file }) =>
    readFileSync(file, 'utf8').includes('startKubernetes'),
  );
  assert.ok(downloading.length > 0);
  assert.deepEqual(leftOut('default'), downloading);
  assert.deepEqual(leftOut('all'), []);
});
