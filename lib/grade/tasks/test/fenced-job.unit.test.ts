// The check stops at a wrong answer's first failing run, so these tests are quick.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { checkFencedJob } from '../fenced-job/check';
import { type Withdraw, wrong } from './fenced-job-answers';
import { testAnswers, testUnfinishedAnswers } from './race-answers';

stopTrackingPromises();

testUnfinishedAnswers(checkFencedJob);
testAnswers<Withdraw>(checkFencedJob, {}, wrong);

test('the drawing shows that a client returns before a release that it has not awaited', async () => {
  const { text } = await checkFencedJob(wrong['not awaiting the release'][0]);
  assert.match(text, /A returns → true\s+A lock\.release/);
});
