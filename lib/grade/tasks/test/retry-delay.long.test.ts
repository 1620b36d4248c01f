import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import test from 'node:test';
import { notAttempted } from '../../checks/question';
import { checkRetryDelay } from '../retry-delay';
import { drawnRows } from './drawn-rows';

type Answer = Parameters<typeof checkRetryDelay>[0];

const modelAnswer: Answer = (n) => Math.random() * Math.min(10_000, 100 * 2 ** n);

const RIGHT: Record<string, Answer> = {
  'the model answer': modelAnswer,
  'full jitter with a small base and a low cap': (n) =>
    Math.random() * Math.min(1_000, 50 * 2 ** (n - 1)),
  'equal jitter with a large base and no cap': (n) => 100 * 2 ** n * (1 + Math.random()),
  'jitter of 20% either way': (n) => 200 * 2 ** n * (0.8 + 0.4 * Math.random()),
  'decorrelated jitter'(n) {
    let ms = 100;
    for (let i = 0; i < n; i += 1) ms = Math.min(10_000, 100 + Math.random() * (3 * ms - 100));
    return ms;
  },
  'randomised linear growth': (n) => Math.random() * 100 * n,
  'crypto randomness': (n) => randomInt(Math.min(10_000, 100 * 2 ** n)),
};

const IN_STEP =
  /With 50 clients, each client wasted 24\.5 attempts on average, and the limit is 12\. .* every client gets the same delay.* no matter how long they wait\.$/;

const WRONG: Record<string, [Answer, RegExp]> = {
  'no jitter': [(n) => 100 * 2 ** n, IN_STEP],
  'no delay': [() => 0, IN_STEP],
  'a constant': [() => 500, IN_STEP],
  'tiny jitter': [
    (n) => Math.min(10_000, 100 * 2 ** n) + Math.random() * 10,
    /wasted 24\.5 attempts.* between 10,000 and 10,010 ms\. That range is too narrow/,
  ],
  'a short range that never grows': [
    () => Math.random() * 100,
    /wasted 17\.\d attempts.* between \d and \d+ ms\. That range is too narrow/,
  ],
  'jitter that never grows': [
    (n) => Math.min(10_000, 100 * 2 ** n) + Math.random() * 100,
    /With 50 clients, the last write .* the limit is 90 s.* between 10,00\d and 10,\d+ ms\. These delays are long, and vary little/,
  ],
  'a huge delay': [
    () => Math.random() * 60_000,
    /With 3 clients, .* the limit is 3 s.* delays are too long/,
  ],
  'long delays without jitter': [(n) => 1_000 * 2 ** n, /With 3 clients, .* gets the same delay/],
  'a long delay with a little jitter': [
    () => 5_000 + Math.random() * 500,
    /With 3 clients, .* delays are too long/,
  ],
  'a range that grows too quickly': [
    (n) => Math.random() * 10 * 10 ** n,
    /With 50 clients, .* delays are too long/,
  ],
};

for (const [name, answer] of Object.entries(RIGHT)) {
  test(`retryDelayMs passes with ${name}`, async () => {
    const { verdict } = await checkRetryDelay(answer);
    assert.equal(verdict.result, 'passed', verdict.message);
    assert.doesNotMatch(verdict.message, / 1 wasted attempts/);
  });
}

for (const [name, [answer, reason]] of Object.entries(WRONG)) {
  test(`retryDelayMs fails with ${name}`, async () => {
    const { verdict, text } = await checkRetryDelay(answer);
    assert.equal(verdict.result, 'failed');
    assert.match(verdict.message, reason);
    assert.match(text, /0\.1 s {2}[ABC] is rejected and waits/);
  });
}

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
