import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import test from 'node:test';
import { answersIn, type Part, type Slow } from '../../../test/parts';
import { checkRetryDelay } from '../../retry-delay';

type Answer = Parameters<typeof checkRetryDelay>[0];

export const modelAnswer: Answer = (n) => Math.random() * Math.min(10_000, 100 * 2 ** n);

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

const WRONG: Record<string, [Answer, RegExp, Slow?]> = {
  'no jitter': [(n) => 100 * 2 ** n, IN_STEP],
  'no delay': [() => 0, IN_STEP, 'slow'],
  'a constant': [() => 500, IN_STEP, 'slow'],
  'tiny jitter': [
    (n) => Math.min(10_000, 100 * 2 ** n) + Math.random() * 10,
    /wasted 24\.5 attempts.* between 10,000 and 10,010 ms\. That range is too narrow/,
    'slow',
  ],
  'a short range that never grows': [
    () => Math.random() * 100,
    /wasted 17\.\d attempts.* between \d and \d+ ms\. That range is too narrow/,
    'slow',
  ],
  'jitter that never grows': [
    (n) => Math.min(10_000, 100 * 2 ** n) + Math.random() * 100,
    /With 50 clients, the last write .* the limit is 90 s.* between 10,00\d and 10,\d+ ms\. These delays are long, and vary little/,
    'slow',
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

export function testRetryDelayAnswers(part: Part): void {
  const [right, wrong] = answersIn(part, RIGHT, WRONG);
  for (const [name, answer] of Object.entries(right)) {
    test(`retryDelayMs passes with ${name}`, async () => {
      const { verdict } = await checkRetryDelay(answer);
      assert.equal(verdict.result, 'passed', verdict.message);
      assert.doesNotMatch(verdict.message, / 1 wasted attempts/);
    });
  }

  for (const [name, [answer, reason]] of Object.entries(wrong)) {
    test(`retryDelayMs fails with ${name}`, async () => {
      const { verdict, text } = await checkRetryDelay(answer);
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, reason);
      assert.match(text, /0\.1 s {2}[ABC] is rejected and waits/);
    });
  }
}
