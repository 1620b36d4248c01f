// Tests how a design is shortened, called and described. show/puzzle-verdict.unit.test.ts tests the
// verdicts on the most common malformed designs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { markedRecord } from '.';
import { validFunction, validSteps } from './design';

/** Each step is a letter, and `W` can occur only once. */
const played = (steps: string): string =>
  validSteps([...steps], { steps: ['m', 'r', 'W'], once: ['W'] }).join('');

test('a list of up to six steps is played as it was written', () => {
  assert.equal(played('mmmmmW'), 'mmmmmW');
  assert.equal(played('mmmmmmW'), 'mmW');
});

test('a longer list keeps the first and the last of each step, before and after a single step', () => {
  assert.equal(played('mrmrmrWmmmr'), 'mrmrWmmr');
  assert.equal(played('Wmmmrrr'), 'Wmmrr');
  assert.equal(played('mmmmmmr'), 'mmr');
});

test("a design that changes its arguments doesn't change the world's state", () => {
  const commits = ['B', 'A'];
  const design = validFunction((name: string, all: string[]) => all.pop() === name, 'isLast');
  assert.equal(design('A', commits), true);
  assert.deepEqual(commits, ['B', 'A']);
});

test('a design that keeps state is noticed even if the world calls it only once', () => {
  let calls = 0;
  const design = validFunction(() => (calls += 1) < 3, 'decide');
  assert.throws(design, /returned `true` at first and `false` later/);
});

test('a message shows the call, and describes what the design returned or threw', () => {
  const call = (design: () => unknown) => (): unknown =>
    validFunction<unknown[], unknown>(design, 'decide')('ok', NaN, ['A', 'B']);
  const throwsText = (): never => {
    throw 'no';
  };
  const start = '`decide(\'ok\', NaN, ["A","B"])`';
  const expected = 'It has to return `true` or `false`.';
  for (const [design, message] of [
    [() => () => true, `${start} returned a function. ${expected}`],
    [() => ({ ok: true }), `${start} returned an object. ${expected}`],
    [throwsText, `${start} threw \`'no'\`.`],
  ] as const) {
    assert.throws(call(design), { message });
  }
});

test('a list inside the list gets its own advice', () => {
  assert.throws(() => validSteps([['m']], { steps: ['m'] }), /Remove the extra square brackets/);
});

test('a deposit that writes before it reads is told why it has no world', () => {
  const { start } = markedRecord(['mark', 'write', 'read']);
  assert.throws(start, /`'read'` has to come before `'write'`/);
});
