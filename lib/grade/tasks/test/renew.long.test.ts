import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startRedis } from '../../../real';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { raceForLock } from '../race-for-lock';
import { checkRenew } from '../renew';
import { testRenewAnswers } from './answers/renew';
import { testUnfinishedAnswers } from './race-answers';

stopTrackingPromises();

testUnfinishedAnswers(checkRenew);
testRenewAnswers('long');

test('raceForLock passes neither a lock that grants nothing nor a client that crashes', async (t) => {
  const server = await startRedis();
  t.after(server.end);
  const busy = Object.assign(new Error(), { name: 'LockBusyError' });
  const idle = await raceForLock(server.url, {}, () => Promise.reject(busy));
  assert.deepEqual([idle.ok, idle.counterexample], [false, undefined]);
  const broken = await raceForLock(server.url, {}, () => Promise.reject(new TypeError()));
  assert.equal(broken.counterexample?.failure.kind, 'threw');
});
