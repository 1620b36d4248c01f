// A reader may run a lesson's code against a server that has data.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { manifest } from '../../manifest';

test('no cell that a reader might copy empties a Redis server', () => {
  for (const file of manifest.flatMap(({ file, solution }) => [file, solution ?? []].flat())) {
    assert.doesNotMatch(readFileSync(file, 'utf8'), /flush(db|all)/i, file);
  }
});
