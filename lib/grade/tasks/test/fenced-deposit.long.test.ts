import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { checkFencedDeposit, drawFencedDeposit } from '../fenced-job/deposit';
import { RIGHT, testFencedDepositAnswers, WRONG } from './answers/fenced-deposit';
import { testUnfinishedAnswers } from './race-answers';

stopTrackingPromises();

testUnfinishedAnswers(checkFencedDeposit);
testFencedDepositAnswers('long');

test('the search of a right answer is complete', async () => {
  const { verdict } = await checkFencedDeposit(RIGHT['a loop']);
  assert.match(verdict.message, /in all \d+ orderings/);
});

test("a faulty client is drawn as the check draws it, but without the check's verdict", async () => {
  const faulty = WRONG['resending the old balance'][0] as (typeof RIGHT)[string];
  const { text } = await drawFencedDeposit(faulty);
  assert.match(text, /A account\.write\(3, 150\) → true\n *This step violates/);
  assert.doesNotMatch(text, /Not yet/);
  assert.ok((await checkFencedDeposit(faulty)).text.includes(text));
});

test('a repaired client is drawn up to its return', async () => {
  const { text } = await drawFencedDeposit(RIGHT['a loop']);
  assert.match(text, /write\(1, 150\) → false[^]*write\(3, 160\) → true[^]*A returns/);
  assert.doesNotMatch(text, /violates/);
});
