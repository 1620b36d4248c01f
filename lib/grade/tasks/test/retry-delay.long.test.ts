import assert from 'node:assert/strict';
import test from 'node:test';
import { notAttempted } from '../../checks/question';
import { checkRetryDelay } from '../retry-delay';
import { modelAnswer, testRetryDelayAnswers } from './answers/retry-delay';
import { drawnRows } from './drawn-rows';

testRetryDelayAnswers('long');

test('the drawing shows every write of three clients', async () => {
  assert.deepEqual(drawnRows(await checkRetryDelay((n) => 1_000 * 2 ** n)), [
    'The writes in one run',
    '0.1 s A writes successfully',
    '0.1 s B is rejected and waits 2,000 ms',
    '0.1 s C is rejected and waits 2,000 ms',
    '2.2 s B writes successfully',
    '2.2 s C is rejected and waits 4,000 ms',
    '6.3 s C writes successfully',
  ]);
});

test('the drawing shows only three writes each of the three slowest of many clients', async () => {
  assert.deepEqual(drawnRows(await checkRetryDelay(() => 500)), [
    'The first writes of the three slowest of the 50 clients, in one run',
    ...['0.1 s', '0.7 s', '1.3 s'].flatMap((time) =>
      [...'ABC'].map((client) => `${time} ${client} is rejected and waits 500 ms`),
    ),
  ]);
});

test('if only a few runs are too slow, one of those is drawn', async () => {
  const { text } = await checkRetryDelay(() => (Math.random() < 0.05 ? 100_000 : 100));
  assert.match(text, /With 3 clients[^]* is rejected and waits 100,000 ms/);
});

test('a result that is not a delay is named', async () => {
  for (const result of [NaN, -1, Infinity, undefined, '5', Promise.resolve(5)]) {
    const { verdict } = await checkRetryDelay(() => result as number);
    assert.match(verdict.message, /^`retryDelayMs\(1\)` returned .* must return a finite number/);
  }
});

test('the stub is not attempted, and a value that is no function fails', async () => {
  assert.equal((await checkRetryDelay(() => notAttempted())).verdict.result, 'not attempted');
  assert.match((await checkRetryDelay(3 as never)).verdict.message, /must be a function/);
});

test('a verdict repeats, and Math.random comes back even after an error', async () => {
  const { random } = Math;
  const first = await checkRetryDelay(modelAnswer);
  assert.equal((await checkRetryDelay(modelAnswer)).text, first.text);
  const { verdict } = await checkRetryDelay(() => assert.fail('oops'));
  assert.match(verdict.message, /oops/);
  assert.equal(Math.random, random);
});
