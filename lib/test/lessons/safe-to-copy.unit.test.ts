// A reader may run a lesson's code against a server that has data.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { needsShipped, NOTEBOOKS, shipped } from '../shipped';

test('no cell that a reader might copy empties a Redis server', needsShipped(), () => {
  for (const file of NOTEBOOKS) {
    assert.doesNotMatch(shipped(file), /flush(db|all)/i, file);
  }
});
