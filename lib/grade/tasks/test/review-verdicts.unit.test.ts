// Judges whole reviews of a pull request that is much smaller than those of lesson 22.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import type { Code } from '../review/requirement';
import { review } from '../review/review';

stopTrackingPromises();

type Args = [counter: string];

async function verdictOn(code: Code<Args>, decision: string, isSound = false) {
  const rows = { x: 0, y: 0 };
  const check = review<Args>({
    name: 'increment',
    isSound,
    cases: [{ setting: '', rows, calls: [['x'], ['x']] }],
    unrelated: { setting: '', rows, calls: [['x'], ['y']] },
    later: ['x'],
    atEnd: ({ db }, returned) =>
      Number(db.rows.x) + Number(db.rows.y) === returned.length ? undefined : 'A count is lost.',
    hints: ['Hint.'],
  });
  return (await check({ decision, code })).verdict;
}

const increment: Code<Args> = async ({ db }, key) => db.set(key, (await db.get(key)) + 1);
const locked: Code<Args> = (app, key) => app.locks.withLock(key, () => increment(app, key));

test('a repair passes', async () => {
  const { result, message } = await verdictOn(locked, 'request changes');
  assert.equal(result, 'passed', message);
});

test('a correct function has to be approved', async () => {
  assert.equal((await verdictOn(locked, 'approve', true)).result, 'passed');
  assert.equal((await verdictOn(locked, 'request changes', true)).result, 'failed');
});

test('an approval fails if the learner has broken a correct function', async () => {
  assert.equal((await verdictOn(increment, 'approve', true)).result, 'failed');
});

/** Each of these functions passes the scenarios that come before the one that exposes it. */
const WRONG: Record<string, [Code<Args>, RegExp]> = {
  'has no lock': [increment, /count is lost/],
  'has one lock for all counters': [
    (app, key) => app.locks.withLock('all', () => increment(app, key)),
    /too broad/,
  ],
  'keeps its lock after an error': [
    async (app, key) => {
      await app.locks.acquire(key);
      await increment(app, key);
      await app.locks.release(key);
    },
    /without releasing/,
  ],
  'swallows an error': [(app, key) => locked(app, key).catch(() => {}), /count is lost/],
};

for (const [name, [code, reason]] of Object.entries(WRONG)) {
  test(`a repair that ${name} fails`, async () => {
    const { result, message } = await verdictOn(code, 'request changes');
    assert.equal(result, 'failed');
    assert.match(message, reason);
  });
}
