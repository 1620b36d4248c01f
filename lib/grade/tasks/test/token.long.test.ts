import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { checkToken } from '../token';
import { testTokenAnswers } from './answers/token';
import { drawnRows } from './drawn-rows';
import { testUnfinishedAnswers } from './race-answers';

stopTrackingPromises();

testUnfinishedAnswers(checkToken);
testTokenAnswers('long');

test('the drawing shows the pause of the one client that it interrupts', async () => {
  const { text, html } = await checkToken(async (lock, counter, me) =>
    (await lock.acquire(me)) ? counter.increment() : null,
  );
  assert.match(text, /0 s +A pauses for 15,000 ms/);
  assert.doesNotMatch(html, /clients pause/);
});

test('the drawing shows which requests acquired a lease, and which were rejected', async () => {
  const checked = await checkToken(async (lock, counter, me) => {
    await lock.acquire(me);
    return counter.increment();
  });
  assert.deepEqual(drawnRows(checked), [
    "A acquire('A') → true (A's lease lasts until 10,000 ms)",
    'A increment() → 1',
    "B acquire('B') → false (rejected)",
    'B increment() → 2',
  ]);
});

test("the drawing of a narrow miss has the stated times, and omits the check's timers", async () => {
  const checked = await checkToken(async (lock, counter, me) => {
    const startMs = performance.now();
    if (!(await lock.acquire(me))) return null;
    const token = await counter.increment();
    return performance.now() - startMs < 11_000 ? token : null;
  });
  assert.deepEqual(drawnRows(checked), [
    "0 s A acquire('A') → true (A's lease lasts until 10,000 ms)",
    "10 s B acquire('B') → true (B's lease lasts until 20,000 ms)",
    '10 s B increment() → 1',
    '10.001 s A increment() → 2',
    'This step violates "a later grant has a higher token".',
  ]);
});

test("a counter in a variable is refused in the task's own terms", async () => {
  let calls = 0;
  const { verdict } = await checkToken(async (lock, counter, me) => {
    if (++calls % 2 === 0) await lock.holder();
    if (!(await lock.acquire(me))) return null;
    const token = await counter.increment();
    return (await lock.holder()) === me ? token : null;
  });
  assert.match(verdict.message, /^Your function seems to keep something in a variable/);
});
