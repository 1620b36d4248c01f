import assert from 'node:assert/strict';
import { test } from 'node:test';
import omit from 'lodash/omit';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { checkFencedJob } from '../fenced-job/check';
import { acquire, attempt, job, right, type Services, type Withdraw } from './fenced-job-answers';
import { testAnswers } from './race-answers';

stopTrackingPromises();

// The quick tests have the plain loop.
testAnswers<Withdraw>(checkFencedJob, omit(right, 'a loop'), {});

test('a delay that overflows is named, and a long run is drawn up to its damage', async () => {
  const backoff = job(attempt, { take: (lock) => acquire(lock, (n) => 1000 * 2 ** n) });
  const { text } = await checkFencedJob(backoff);
  assert.match(text, /upper limit on the delay[^]*The last 20 steps[^]*This step violates/);
});

test('a job that gives up after a day fails', async () => {
  const { text } = await checkFencedJob((services: Services, amount) => {
    const deadline = Date.now() + 86_400_000;
    return job(async (...args) => Date.now() < deadline && attempt(...args))(services, amount);
  });
  assert.match(text, /must never give up/);
});
