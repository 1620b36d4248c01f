// Tests what lesson 23's check draws and hints. Its table of answers tests the verdicts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { checkBonus, drawBonus } from '../bonus/check';
import { type Bonus, locked, RIGHT, WRONG } from './answers/bonus';
import { drawnRows, firstHint } from './drawn-rows';

stopTrackingPromises();

const wrong = (name: string) => WRONG[name][0] as Bonus;

const FAILURES: [name: string, faults: number, hint: RegExp][] = [
  ['retrying the whole job', 0, /^A job must not repeat a batch/],
  ['saving the progress after the batch', 1, /^A job must not repeat a batch/],
  ['saving the progress before the batch', 1, /^A job must not skip a batch/],
  ['crediting all accounts at once', 0, /only one account/],
  ['retrying with a rejected token', 1, /^A job must finish/],
  ['an invented token', 0, /without an error/],
  ['keeping the lock', 0, /must release the lock/],
];
for (const [name, faults, hint] of FAILURES) {
  test(`${name} is drawn with ${faults} faults, and gets a hint about its rule`, async () => {
    const checked = await checkBonus(wrong(name));
    assert.equal(drawnRows(checked).filter((row) => /pauses|crashes/.test(row)).length, faults);
    assert.match(firstHint(checked), hint);
  });
}

test('the drawing of an endless retry shows the loop', async () => {
  const rows = drawnRows(await checkBonus(wrong('retrying with a rejected token')));
  for (const row of rows.slice(-3)) assert.match(row, /A read\(1, 'may'\) → null/);
});

test('progress in a variable gets a verdict and a hint about variables', async () => {
  const credited = new Set<string>();
  const answer = locked(async (db, token, { id, accounts }) => {
    for (const account of accounts.filter((each) => !credited.has(id + each))) {
      if (!(await db.add(token, { [account]: 50 }))) return false;
      credited.add(id + account);
    }
    return true;
  });
  const checked = await checkBonus(answer);
  assert.match(checked.verdict.message, /progress in a variable/);
  assert.match(firstHint(checked), /a variable outside your function/);
});

test("the drawing shows that `peek` doesn't raise the highest token", async () => {
  const rows = drawnRows(await checkBonus(wrong('an unfenced read of the progress')));
  assert.match(
    rows.find((row) => row.includes('B peek'))!,
    /highest token 0$/,
  );
});

const DRAWINGS: [name: string, Bonus, RegExp][] = [
  ['the unsafe job', wrong('retrying the whole job'), /200, 200 and 150[^]*pauses[^]*rejected/],
  ['a repaired job', RIGHT['a counter'], /150, 150 and 150[^]*bob: 50.*\n.*pauses/],
  ['a job with one write', locked((db, token) => db.add(token, { ann: 50 })), /200, 100 and 100/],
  ['a job without requests', async () => true, /100, 100 and 100/],
  ['a job that throws', () => Promise.reject(new Error('no')), /threw `Error: no`/],
];
for (const [name, answer, expected] of DRAWINGS) {
  test(`drawBonus shows what ${name} does`, async () => {
    assert.match((await drawBonus(answer)).text, expected);
  });
}
