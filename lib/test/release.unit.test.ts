import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { RELEASES } from './release';

test("the manual's table has the releases that the tests use", () => {
  const rows = readFileSync('lib/README.md', 'utf8').matchAll(/^\| (.*?) +\| ([\da-f]{7}) \|$/gm);
  assert.deepEqual(
    [...rows].map(([, version, commit]) => [version, commit]),
    Object.entries(RELEASES),
  );
});
