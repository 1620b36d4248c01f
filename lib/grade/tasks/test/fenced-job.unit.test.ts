// The check stops at a wrong answer's first failing run, so these tests are quick.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { checkFencedJob } from '../fenced-job/check';
import { debitThen, job, type Withdraw, wrong } from './fenced-job-answers';
import { testAnswers, testUnfinishedAnswers } from './race-answers';

stopTrackingPromises();

testUnfinishedAnswers(checkFencedJob);
testAnswers<Withdraw>(checkFencedJob, {}, wrong);

test("a job that doesn't wait for the statement's reply fails", async () => {
  const hasty = debitThen(async ({ statement }, token, balance) => {
    void statement.write(token, balance);
    return true;
  });
  const { verdict } = await checkFencedJob(job(hasty));
  assert.match(verdict.message, /too early. Its call to `statement.write` hadn't finished/);
});

test('the drawing shows that a client returns before a release that it has not awaited', async () => {
  const { text } = await checkFencedJob(wrong['not awaiting the release'][0]);
  assert.match(text, /A returns → true\s+A lock\.release/);
});
