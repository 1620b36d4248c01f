import assert from 'node:assert/strict';
import { test } from 'node:test';
import { race } from '..';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { requests, shared } from './counter';

stopTrackingPromises();

test('3 clients of 4 requests have 34,650 orderings', async () => {
  const clients = { A: requests(4), B: requests(4), C: requests(4) };
  const { orderings } = await race({ shared, clients, maxMs: Infinity, onProgress() {} });
  assert.equal(orderings, 34_650);
});
