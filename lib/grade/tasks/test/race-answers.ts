// Declares the tests of a task whose check uses `race`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { notAttempted } from '../../checks/question';
import type { Wrong } from '../../test/parts';
import type { TaskCheck } from '../task';

/** Tests that each right answer passes, and that each wrong one fails with its reason and a drawing. */
export function testAnswers<Answer extends (...args: never[]) => unknown>(
  check: TaskCheck<Answer>,
  right: Record<string, NoInfer<Answer>>,
  wrong: Record<string, Wrong<NoInfer<Answer>>>,
): void {
  for (const [name, answer] of Object.entries(right)) {
    test(`${name} passes`, async () => {
      const { verdict, text } = await check(answer);
      assert.equal(verdict.result, 'passed', text);
      assert.match(verdict.message, /\d+ (simplest )?orderings/);
    });
  }
  for (const [name, [answer, reason]] of Object.entries(wrong)) {
    test(`${name} fails`, async () => {
      const { verdict, text, html } = await check(answer as Answer);
      assert.equal(verdict.result, 'failed', text);
      assert.match(verdict.message, reason);
      assert.match(html, /data-run=|No client has made a request/);
      assert.match(html, /Another hint/);
    });
  }
}

/** Tests the verdicts on an untouched stub, and on answers that can't be run to their end. */
export function testUnfinishedAnswers<Answer>(check: TaskCheck<Answer>): void {
  test('the stub is not attempted, with the same output each time', async () => {
    const stub = (async () => notAttempted()) as Answer;
    const [first, second] = [await check(stub), await check(stub)];
    assert.equal(first.verdict.result, 'not attempted');
    assert.equal(first.html, second.html);
  });

  const unfinished: [name: string, answer: unknown, reason: RegExp][] = [
    ["isn't a function", 'text', /is `'text'`, but it must be a function/],
    ['throws', () => Promise.reject(new Error('**no**')), /threw `Error: \*\*no\*\*` when A ran/],
    [
      'hangs',
      () => new Promise(() => {}),
      /^Your function waits for something other than a request or a timer/,
    ],
  ];
  for (const [name, answer, reason] of unfinished) {
    test(`an answer that ${name} fails`, async () => {
      const { verdict } = await check(answer as Answer);
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, reason);
    });
  }
}
