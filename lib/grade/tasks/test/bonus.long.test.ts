import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { checkBonus } from '../bonus/check';
import { type Bonus, RIGHT, testBonusAnswers, WRONG } from './answers/bonus';
import { testUnfinishedAnswers } from './race-answers';

stopTrackingPromises();

testUnfinishedAnswers(checkBonus);
testBonusAnswers('long');

test('the search of our answer is complete', async () => {
  assert.match((await checkBonus(RIGHT['a counter'])).text, /in all [\d,]+ orderings/);
});

test('a search that reaches its limit says so', async () => {
  const { text } = await checkBonus(RIGHT['a marker for each account, with Promise.all']);
  assert.match(text, /stopped at its limit/);
});

test('a crash is drawn as a crash', async () => {
  const { text } = await checkBonus(WRONG['waiting for the worker that began the job'][0] as Bonus);
  assert.match(text, /ann: 50.*\n.*A crashes/);
});
