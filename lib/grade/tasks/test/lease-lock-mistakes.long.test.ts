import assert from 'node:assert/strict';
import test from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { challengeOf, runChallenge } from '../../test/challenge-cells';
import { checkLeaseLock } from '../lease-lock';
import { PUT, testLeaseLockAnswers, WRONG } from './answers/lease-lock';

stopTrackingPromises();

const { model, stub } = challengeOf(3);

test('the model lock passes every stage, and the stub is not attempted', async () => {
  assert.match((await runChallenge(model)).text, /^✓ Right.*all 7 stages.*a late retry/);
  assert.equal((await runChallenge(stub)).verdict.result, 'not attempted');
});

testLeaseLockAnswers('long');

test('the drawing shows the tokens, and ends at the step that fails', async () => {
  const { text } = await runChallenge(model, [': 0, token }', ': 0, token: 0 }']);
  assert.match(text, /A gets 1 from acquire[^]*A calls release[^]*B gets 1 from acquire\n.*fails/);
  assert.doesNotMatch(text, /B calls release|C get/);
  assert.match(text, /A get\(\) → version 0, nowMs 1 /);
});

test('the drawing shows a stolen lease, a pause, a lost reply and an expiry', async () => {
  for (const [mistake, drawn] of [
    ['steals a valid lease', /A isn't told that its lease is gone/],
    ['ignores a rejected put after a pause', / 0 s +(\w) pauses for 15 s[^]*15 s +\1 put.*false/],
    [
      'returns the token of an expired lease',
      /A put.*reply lost.*owner 'A'.*\n *10 s +A's lease expires\n *15 s +A get/,
    ],
  ] as const) {
    const [, , , ...changes] = WRONG.find(([name]) => name === mistake)!;
    assert.match((await runChallenge(model, ...changes)).text, drawn);
  }
});

test('the drawing shows a lost request, even if the lock catches the error', async () => {
  const { text } = await runChallenge(model, [PUT, `try { ${PUT} } catch { return token; }`]);
  assert.match(text, /put.*request lost.*\n.*gets 1 from acquire/);
});

test('a lock that never settles is told that it waits for something else', async () => {
  const { text } = await runChallenge(model, [PUT, 'await new Promise(() => {});']);
  assert.match(text, /^✗.*waits for something other than a request or a timer/);
});

test('an error outside every call is quoted, although there is no step to draw for it', async () => {
  const late = "setTimeout(() => { throw new Error('Oops'); }, 500);";
  const { text } = await runChallenge(model, ['const token =', `${late} const token =`]);
  assert.match(text, /^✗.*threw `?Error: Oops.*failed stage 1/);
});

test('an answer without both functions is told which one is missing', async () => {
  assert.match((await checkLeaseLock(7)).text, /^✗.*`acquire` is `undefined`/);
  assert.match((await checkLeaseLock({ acquire() {} })).text, /^✗.*`release` is `undefined`/);
});
