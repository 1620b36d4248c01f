import assert from 'node:assert/strict';
import { test } from 'node:test';
import { difference, uniq } from 'lodash';
import { checksOf } from './course/jupyterlab/lease-lab/panel/progress.mjs';
import { manifest, NOTEBOOK_FORMAT } from './manifest';
import { PROGRAM_NAMES } from './real/servers/programs';
import { needsShipped, NOTEBOOKS, shipped } from './test/shipped';

test('the manifest lists each notebook once, under its number', () => {
  assert.deepEqual(NOTEBOOKS, uniq(NOTEBOOKS));
  for (const { file, number } of manifest) assert.ok(file.includes(`/${number}-`), file);
});

test("the manifest has the number and the names of each notebook's checks", needsShipped(), () => {
  for (const entry of manifest) {
    const { file, kind, checks = 0 } = entry;
    const inCells = checksOf({ kind }, JSON.parse(shipped(file)).cells);
    const listed = checksOf(entry, []).map(({ name, answer }) => ({ name, answer }));
    assert.deepEqual(listed, inCells, file);
    assert.equal(checks, listed.length, file);
  }
});

test("an answer to lesson 23's task that an update kept in lesson 13 doesn't count there", () => {
  const lesson = manifest.find(({ number }) => number === '13')!;
  assert.deepEqual(
    checksOf(lesson, [{ cell_type: 'code', source: 'await checkBonus(payBonus)' }]),
    [],
  );
});

test('every notebook carries the format version', needsShipped(), () => {
  for (const file of NOTEBOOKS) {
    const { metadata } = JSON.parse(shipped(file));
    assert.equal(metadata.lease_lab?.format, NOTEBOOK_FORMAT, file);
  }
});

test(
  'a notebook lists only known programs, and among them each that it starts or has a tag for',
  needsShipped(),
  () => {
    for (const { file, solution, programs = [] } of manifest) {
      const text = shipped(solution ?? file);
      const named = PROGRAM_NAMES.filter((name) =>
        new RegExp(`\\bstart${name}|"needs-${name}"`, 'i').test(text),
      );
      assert.deepEqual(difference(programs, PROGRAM_NAMES), [], file);
      assert.deepEqual(difference(named, programs), [], file);
    }
  },
);

test(
  'exactly the notebooks that run `race` on Redis are marked as simulating its time',
  needsShipped(),
  () => {
    for (const { file, simulatesRedisTime = false } of manifest) {
      assert.equal(
        /\b(onRedis|checkRelease|checkRenew)\(/.test(shipped(file)),
        simulatesRedisTime,
        file,
      );
    }
  },
);
