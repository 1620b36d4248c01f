import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { checkRelease } from '../release';
import { testReleaseAnswers } from './answers/release';
import { testUnfinishedAnswers } from './race-answers';

stopTrackingPromises();

testUnfinishedAnswers(checkRelease);
testReleaseAnswers('long');

test('the drawing shows that only A pauses', async () => {
  const { text } = await checkRelease((redis, key) => redis.del(key));
  assert.match(text, /0 s +A pauses for 15,000 ms/);
});
