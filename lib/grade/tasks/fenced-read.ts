// The task of lesson 05, in which the learner writes a fenced read in SQL.
import type { Row } from '../../real/servers/database';
import { mention } from '../checks/message';
import { valueIn } from './sql-answer';
import { judgeSql, type Outcome, type Request, type SqlTask } from './sql-run';
import { task } from './task';

/** The learner's read. With `mustSave`, an unsaved token fails before it has done any harm. */
const read = (who: string, token: number, mustSave = true): Request => ({
  who,
  token,
  values: [token],
  describe(before, after, reply) {
    const value = reply.length > 0 ? valueIn(reply[0], 'balance') : undefined;
    const balance = typeof value === 'bigint' ? Number(value) : value;
    const refused = reply.length === 0 && after.fence === before.fence;
    const says = refused ? 'tries to read: rejected' : `reads ${balance ?? 'no balance'}`;
    const mistake =
      damage(before, after, token) ??
      wrongReply(before, after, token, reply.length, balance) ??
      (mustSave ? unsavedToken(after, token) : undefined);
    return { says, refused, ...mistake };
  },
});

type Mistake = Pick<Outcome, 'problem' | 'violation'> | undefined;

function damage(before: Row, after: Row, token: number): Mistake {
  if (after.balance !== before.balance) {
    return {
      problem:
        'Your statement changed or deleted the balance of account 7, but it should only read it.',
      violation: 'A read has changed the balance.',
    };
  }
  const highest = Math.max(before.fence, token);
  if (after.fence === before.fence || after.fence === highest) return undefined;
  return {
    problem: `A read with token ${token} changed \`fence\` from ${before.fence} to ${after.fence}, but \`fence\` has to be the highest token so far, which is ${highest}.`,
    violation: `The fence should be ${highest}.`,
  };
}

function wrongReply(
  before: Row,
  after: Row,
  token: number,
  rowCount: number,
  balance: unknown,
): Mistake {
  if (token < before.fence) {
    if (rowCount === 0) return undefined;
    return {
      problem: `Token ${token} is stale, because \`fence\` was already ${before.fence}, so your statement should have returned no rows.`,
      violation: 'A stale read is accepted.',
    };
  }
  const violation = `The read should return ${before.balance}.`;
  if (rowCount === 0) {
    const fault =
      after.fence === before.fence
        ? `returned no rows, although token ${token} isn't lower than \`fence\`, which was ${before.fence}`
        : `saved token ${token} in \`fence\`, but it returned no rows`;
    return {
      problem: `Your statement ${fault}. It should have returned the balance, which is ${before.balance}.`,
      violation,
    };
  }
  if (rowCount > 1) {
    const problem = `Your statement returned ${rowCount} rows, but it should return only the row of account 7.`;
    return { problem, violation };
  }
  if (Number(balance) === before.balance) return undefined;
  const problem =
    balance === undefined
      ? 'Your statement returned a row without a `balance` column. Return that column.'
      : `Your statement returned ${mention(balance)}, but the balance is ${before.balance}.`;
  return { problem, violation };
}

function unsavedToken(after: Row, token: number): Mistake {
  if (after.fence >= token) return undefined;
  return {
    problem: `A read with token ${token} left \`fence\` at ${after.fence}, so a write with a lower token would still be accepted.`,
    violation: `The fence should be ${token}.`,
  };
}

/** The lesson's fenced write. With `basedOn`, the run fails if it overwrites any other balance. */
const write = (who: string, token: number, balance: number, basedOn?: number): Request => ({
  who,
  token,
  sql: 'UPDATE account SET balance = $2, fence = $1 WHERE id = 7 AND fence <= $1 RETURNING id',
  values: [token, balance],
  describe(before, _after, reply) {
    if (reply.length === 0) return { says: `tries to write ${balance}: rejected`, refused: true };
    return {
      says: `writes ${balance}`,
      problem:
        basedOn !== undefined &&
        before.balance !== basedOn &&
        `The balance ended at ${balance} instead of 160. B's read didn't save its token, so A's stale write was accepted, and B then overwrote it.`,
      violation: "A's deposit is lost.",
    };
  },
});

const FENCED_READ: SqlTask = {
  parameters: ['the token'],
  table: 'account',
  schema: 'CREATE TABLE account (id integer PRIMARY KEY, balance integer, fence bigint)',
  contents: 'INSERT INTO account VALUES (6, 100, 0), (7, 100, 0), (8, 500, 5)',
  target: 'id = 7',
  columns: 'balance, fence::float8',
  changedOthers: 'Your statement changed another account. Restrict it to the row of account 7.',
  show: ({ balance, fence }) => ({ balance: balance ?? '–', fence: fence ?? '–' }),
  runs: [
    // This is the lesson's scenario 3, followed by A's retry.
    async (run) => {
      await run.send(read('A', 1, false));
      await run.send(read('B', 2, false));
      await run.send(write('A', 1, 150));
      await run.send(write('B', 2, 110, 100));
      await run.send(read('A', 3));
      await run.send(write('A', 3, 160));
    },
    async (run) => {
      await run.send(read('B', 2));
      await run.send(read('B', 2));
      await run.send(read('A', 1));
    },
    // Tokens can have gaps, and they must be compared as numbers.
    async (run) => {
      await run.send(read('A', 9));
      await run.send(read('B', 40));
      await run.send(read('A', 9));
    },
    // An account can be empty or overdrawn, and a token can be far ahead of the fence.
    async (run) => {
      await run.send(write('A', 1, -20));
      await run.send(read('A', 1));
      await run.send(write('A', 1, 0));
      await run.send(read('B', 70_000));
    },
    (run) => run.sendDuring(write('B', 2, 110), read('A', 1)),
    async (run) => {
      await run.send(read('A', 1));
      await run.sendDuring(write('A', 1, 150), read('B', 2));
    },
  ],
  success:
    'Scenario 3 ended at 160, and your statement rejected stale tokens and accepted equal ones.',
};

/** Checks the fenced read of lesson 05, in which `$1` is the token. */
export const checkFencedRead = task<string>(
  [
    "A fenced request does two things with its token: it compares the token with `fence`, and it saves the token there. Which of them does B's read need in order to stop A's write?",
    'A `SELECT` changes nothing, so it cannot save the token. Start from the fenced write instead.',
    'An `UPDATE` can end with `RETURNING` and a list of columns. It then returns those columns for each row that it has updated, and no rows if its condition matched none.',
  ],
  (sql) => judgeSql(FENCED_READ, sql),
);
