// Runs the cells of lesson 22 as they were shipped, so that a pull request and its check can't drift apart.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { transformSync } from 'oxc-transform';
import { tasksOf } from '../../../test/lessons/cells';
import { needsShipped } from '../../../test/shipped';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import type { Checked } from '../../checks/verdict';
import * as checks from '../review/pull-requests';

stopTrackingPromises();

const LESSON = 'notebooks/22-reviewing-code.ipynb';

/** What the verdict has to say about each submitted function. A sound function has no fault. */
const FAULTS: Record<string, RegExp | undefined> = {
  'ts-task-login': /The refresh token `'r1'` is used twice/,
  'ts-task-report': undefined,
  'ts-task-points': /add up to a balance of 130, but the committed balance is 1[12]0\.$/,
  'ts-task-stock': /without releasing `'lock:stock:tea'`, so B is left waiting/,
  'ts-task-price': /the database has \d and the search index has \d/,
  'ts-task-transfer': /the total of all balances has fallen by \d+\.$/,
  'ts-task-ticket': undefined,
};

/** Runs a cell, in which `decision` takes the place of `notAttempted()`. */
function run(cell: string, decision?: string): Promise<Checked> {
  const body = cell.replace(/^import .*/, '').replace(/^await (?=check)/m, 'return ');
  const { code } = transformSync('cell.ts', `function cell() {${body}\n}`);
  const names = { ...checks, notAttempted: () => decision };
  return new Function(...Object.keys(names), `${code}; return cell();`)(...Object.values(names));
}

describe('lesson 22', needsShipped([LESSON]), () => {
  const tasks = tasksOf(LESSON);

  test('every pull request is tested', () => {
    assert.deepEqual(
      tasks.map(({ id }) => id),
      Object.keys(FAULTS),
    );
  });

  for (const { id, stub, solved } of tasks) {
    const fault = FAULTS[id];

    test(`${id}: our answer passes, without reaching the check's limit`, async () => {
      const { verdict } = await run(solved);
      assert.equal(verdict.result, 'passed', verdict.message);
      assert.match(verdict.message, /in all [\d,]+ orderings/);
      assert.equal(verdict.message.startsWith('You have repaired the fault. The'), Boolean(fault));
    });

    test(`${id}: the submitted function is ${fault ? 'faulty' : 'sound'}`, async () => {
      const { verdict, text } = await run(stub, 'request changes');
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, fault ?? /^The submitted function needs no change/);
      assert.equal(text.startsWith('Your decision is right'), Boolean(fault));
      if (!fault) assert.equal((await run(stub, 'approve')).verdict.result, 'passed');
    });
  }

  const reserve = tasks.find(({ id }) => id === 'ts-task-stock')!.stub;

  test('approving a faulty function gets no credit', async () => {
    const { text } = await run(reserve, 'approve');
    assert.match(text, /^✗ Not yet. You approved this function/);
  });

  test("a decision's capitals don't matter, but its words do", async () => {
    for (const decision of ['request changes', 'Request Changes', 'REQUEST CHANGES']) {
      const { text } = await run(reserve, decision);
      assert.match(text, /^Your decision is right.*\n✗ Not yet. The shop has/s);
    }
    assert.match((await run(reserve, 'Approve')).text, /You approved this function/);
    assert.match((await run(reserve, 'reject')).text, /Your decision is `'reject'`, but/);
  });
});
