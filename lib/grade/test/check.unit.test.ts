import assert from 'node:assert/strict';
import test from 'node:test';
import fc from 'fast-check';
import unescape from 'lodash/unescape';
import { firstLines, htmlOf, oneLine, plainText, quote } from '../checks/message';
import { judge, notAttempted, passed, type Question, SetupError } from '../checks/question';
import { check, pageQuestions } from '../questions/check';

/** A question that calls the answer, and takes whatever doesn't throw. */
const calling: Question = {
  ...pageQuestions[0],
  async check(answer) {
    await (answer as () => unknown)();
    return passed('Fine.');
  },
};
const throwing = (error: unknown) => judge(calling, () => Promise.reject(error));

test('a verdict is data, with points only for a pass', async () => {
  const { message, ...mark } = (await check('1.5', 'APABBAB')).verdict;
  const title = 'Another lost update with fencing on writes';
  assert.deepEqual(mark, { id: '1.5', title, result: 'passed', points: 2, of: 2 });
  assert.match(message, /^Your ordering loses an update/);
  assert.equal((await check('1.5', 'AB')).verdict.points, 0);
  assert.equal((await check('1.5', notAttempted())).verdict.points, 0);
});

test('the run of 3.7 says what happened in each step, and hides the bookkeeping', async () => {
  const { text } = await check('3.7', { sample: 3, ordering: 'APBA' });
  assert.match(
    text,
    /A acquires the lock[^]*expires A's key[^]*B acquires the lock[^]*A renews with XX, overwriting B's key/,
  );
  assert.doesNotMatch(text, /A XX|renews A/);
});

test('case, spaces, quotes and a full stop never change a verdict', async () => {
  const cases: [id: string, text: string, wrap: (text: string) => unknown][] = [
    ['1.2', "A's write", (refused) => ({ finalBalance: 160, refused })],
    ['1.2', "B's read", (refused) => ({ finalBalance: 160, refused })],
    ['1.5', 'APABBAB', String],
    ['1.7', 'AAPBBBBA', String],
    ['3.1', 'C', String],
    ['3.3', 'A', String],
    ['3.7', 'APBA', (ordering) => ({ sample: 3, ordering })],
  ];
  const style = fc.record({
    inCase: fc.constantFrom('toLowerCase', 'toUpperCase'),
    space: fc.constantFrom('', ' ', '\t', '\n', '\u00a0', '\u200b'),
    mark: fc.constantFrom('', "'", '"', '’', '“', '`', '´'),
    stop: fc.constantFrom('', '.'),
  });
  const property = fc.asyncProperty(
    fc.constantFrom(...cases),
    style,
    async ([id, text, wrap], { inCase, space, mark, stop }) => {
      const typed = [mark, ...text[inCase]().replace("'", mark), mark, stop, ''].join(space);
      assert.deepEqual(
        (await check(id, wrap(typed))).verdict,
        (await check(id, wrap(text))).verdict,
      );
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test('an answer of the wrong kind fails with a reason of ours', async () => {
  for (const question of pageQuestions) {
    for (const answer of [undefined, null, 0, true, '', [], {}, Symbol(), () => {}]) {
      const { result, message } = await judge(question, answer);
      assert.equal(result, 'failed', `${question.id} ${String(answer)}`);
      assert.doesNotMatch(message, /^The check was stopped/, question.id);
    }
  }
});

test('checks that start together each get their own verdict, and give the console back', async () => {
  const { log } = console;
  const unfinished = () => assert.equal(notAttempted(), 1);
  const verdicts = await Promise.all([
    judge(calling, () => new Promise(setImmediate)),
    judge(calling, unfinished),
    throwing('no'),
  ]);
  assert.deepEqual(
    verdicts.map(({ result }) => result),
    ['passed', 'not attempted', 'failed'],
  );
  assert.equal(verdicts[0].message, 'Fine.');
  assert.equal(console.log, log);
});

test('a check that was stopped holds up no other, and gives the console back', async (t) => {
  const { log } = console;
  const key = Symbol.for('Jupyter.stopSignal');
  const stop = new AbortController();
  Reflect.set(globalThis, key, stop.signal);
  t.after(() => Reflect.deleteProperty(globalThis, key));
  await new Promise((started) => void judge(calling, () => new Promise(() => started(true))));
  stop.abort();
  assert.equal(console.log, log);
  assert.equal((await judge(calling, () => {})).result, 'passed');
});

test("what an answer prints in a check's many runs doesn't bury the verdict", async (t) => {
  for (const name of ['log', 'error'] as const) {
    const { mock } = t.mock.method(console, name, () => {});
    await judge(calling, () => Array.from({ length: 1_000 }, () => console[name]('here')));
    assert.equal(mock.callCount(), 22); // The first and the last message are the check's own.
  }
});

test('a check says that messages can come from several runs, unless there are none', async (t) => {
  const { mock } = t.mock.method(console, 'log', () => {});
  await judge(calling, () => {});
  assert.equal(mock.callCount(), 0);
  await judge(calling, () => console.log('here'));
  const printed = mock.calls.map((call) => call.arguments).join('|');
  assert.match(printed, /several runs[^|]*aren't necessarily from that run\.\|here$/);
});

test('a `notAttempted()` that was left in is named, and costs a right answer nothing', async () => {
  assert.deepEqual(
    await judge(calling, notAttempted),
    passed('Your code still calls `notAttempted()`, which you can now delete. Fine.'),
  );
  const { verdict } = await check('1.1', { finalBalance: 150, refused: notAttempted() });
  assert.equal(
    verdict.message,
    'The value of `refused` is still `notAttempted()`. Replace it with your answer.',
  );
});

test("a check that can't run gives no verdict", async () => {
  await assert.rejects(throwing(new SetupError('no server')), SetupError);
  assert.equal((await judge(calling, () => {})).result, 'passed');
});

test('an error stays text, and is cut short', async () => {
  const { message } = await throwing(new Error('\x1b[31m2 ** 3 ** `x`\r\n<b>\x07'));
  assert.equal(
    plainText(message),
    'The check was stopped by this error: `` Error: 2 ** 3 ** `x` <b> ``.',
  );
  assert.equal(
    htmlOf(message),
    'The check was stopped by this error: <code>Error: 2 ** 3 ** `x` &lt;b&gt;</code>.',
  );
  assert.ok((await throwing('x'.repeat(1e6))).message.length < 400);
  assert.equal((await throwing(Object.create(null))).result, 'failed');
  assert.equal(firstLines('\x1b[32m+ 1\n'.repeat(1e4), 2), '+ 1\n+ 1\n…');
});

test('no quoted text becomes markup', () => {
  const texts = fc.string({ unit: fc.constantFrom(...'`*<>&a \n\x1b\x9b\u2028') });
  const property = fc.property(texts, (text) => {
    const html = htmlOf(`**a** ${quote(text)} \`b\``);
    const [, code] = /^<b>a<\/b> <code>([^<\p{Cc}]*)<\/code> <code>b<\/code>$/u.exec(html)!;
    assert.equal(unescape(code), oneLine(text) || "''");
  });
  fc.assert(property, { seed: 1, numRuns: 1_000 });
});
