// Tests which column of a result the checks read if the learner's SQL has renamed that column.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { needsPostgres } from '../../test/needs';
import { questions } from '../questions';
import { checkFencedRead } from '../tasks/fenced-read';
import { checkStoresToRepair } from '../tasks/repair';
import { SQL_TASKS } from '../tasks/test/sql-task-answers';
import { sharePostgres } from './shared-postgres';
import { judged, modelOf, needsSolutions } from './test-answers';

/** The columns that replace those of the model answer, and the reason if the answer has to fail. */
type Case = [columns: string, reason?: RegExp];

function testColumns(
  verdictOn: (columns: string) => Promise<{ result: string; message: string }>,
  cases: Case[],
): void {
  for (const [columns, reason] of cases) {
    test(`${reason ? 'rejects' : 'accepts'} ${columns}`, async () => {
      const { result, message } = await verdictOn(columns);
      assert.equal(result, reason ? 'failed' : 'passed', message);
      if (reason) assert.match(message, reason);
    });
  }
}

function replaced(source: string, from: string, to: string): string {
  assert.ok(source.includes(from), `The model answer doesn't contain ${from}.`);
  return source.replace(from, to);
}

describe('on PostgreSQL', needsPostgres, () => {
  sharePostgres();

  describe('question 4.3', needsSolutions, () => {
    const question = questions.find(({ id }) => id === '4.3')!;
    const verdictOn = (columns: string) =>
      judged(question, replaced(modelOf(question), 'entry FROM', `${columns} FROM`));
    testColumns(verdictOn, [
      ['entry AS script_entry'],
      ['fence, entry AS "scriptEntry"'],
      ['entry - 1 AS previous_entry, entry AS "Entry"'],
      ['entry AS script_entry, entry - 1 AS previous_entry', /no column named `entry`/],
      ['0 AS entry_id', /`0` in the column `entry_id`, but/],
    ]);
  });

  describe('lesson 05', () => {
    const [model] = SQL_TASKS.fencedRead.right;
    const verdictOn = async (columns: string) =>
      (await checkFencedRead(replaced(model, 'balance', columns))).verdict;
    testColumns(verdictOn, [
      ['id, balance AS current_balance, fence'],
      ['balance + 50 AS new_balance, balance'],
      ['balance AS old_balance, balance + 50 AS new_balance', /without a `balance` column/],
      ['id, fence AS current_balance', /returned .*1.*, but the balance is 100/],
    ]);
  });

  describe('lesson 15', () => {
    const [model] = SQL_TASKS.repair.right;
    const verdictOn = async (columns: string) =>
      (await checkStoresToRepair(replaced(model, 'store_id FROM', `${columns} FROM`))).verdict;
    testColumns(verdictOn, [
      ['store_id AS "storeId", entry AS "lastEntry"'],
      ['file AS store_file, store_id'],
      ['store_id AS "storeId", file AS "storeFile"', /no column named `store_id`/],
    ]);
  });
});
