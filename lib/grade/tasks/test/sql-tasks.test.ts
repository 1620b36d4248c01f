import assert from 'node:assert/strict';
import test from 'node:test';
import { needsShipped, shipped } from '../../../test/shipped';
import { notAttempted, SetupError } from '../../checks/question';
import { checkFencedRead } from '../fenced-read';
import { checkPublish } from '../publish';
import { checkStoresToRepair } from '../repair';
import { LOCKS_SCHEMA } from '../unlock';
import { SQL_TASKS } from './sql-task-answers';

const servers: typeof import('../../../real/servers/postgres') = require('../../../real/servers/postgres');

test('a stub or a malformed answer gets its verdict without a server', async (t) => {
  const start = t.mock.method(servers, 'startPostgres');
  for (const { check } of Object.values(SQL_TASKS))
    assert.equal((await check(notAttempted())).verdict.result, 'not attempted');

  const update = 'UPDATE catalogue SET fence = $1';
  const malformed: [unknown, RegExp][] = [
    [17, /has to be a string/],
    [' -- Later.\n;', /has to be a string that contains an SQL statement/],
    [`BEGIN; ${update}, file = $2; COMMIT`, /contains 3 statements/],
    ['UPDTE catalogue SET fence = $1, file = $2', /begins with `UPDTE`/],
    ['UPDATE catalogue SET file = $2 -- $1', /doesn't use the parameter `\$1`, which is the token/],
    [`UPDATE catalogue SET fence = '$1', file = $2`, /`'\$1'` is ordinary text.*Remove the quotes/],
    [`${update}, file = $2 WHERE store = $3`, /uses `\$3`, but there is no such parameter/],
    ['SELECT $1, $2 FROM catalogue FOR UPDATE SKIP LOCKED', /With `SKIP LOCKED`/],
  ];
  for (const [sql, reason] of malformed) {
    const { verdict } = await checkPublish(sql as string);
    assert.equal(verdict.result, 'failed');
    assert.match(verdict.message, reason);
  }
  assert.match((await checkStoresToRepair('SELECT $1')).verdict.message, /no such parameter\.$/);
  assert.equal(start.mock.callCount(), 0);
});

test("a connection that fails during the statement isn't blamed on the answer", async (t) => {
  const [answer] = SQL_TASKS.fencedRead.right;
  t.mock.method(servers, 'startPostgres', async () => ({
    query: async (sql: string) => (sql === answer ? Promise.reject(new Error('ECONNRESET')) : []),
    end: async () => {},
  }));
  await assert.rejects(checkFencedRead(answer), SetupError);
});

const LESSON = 'notebooks/12-where-tokens-come-from.ipynb';

test(
  'the release is checked against the table and the function of lesson 12',
  needsShipped([LESSON]),
  () => {
    const cells: { source: string[] }[] = JSON.parse(shipped(LESSON)).cells;
    assert.ok(cells.some(({ source }) => source.join('').includes(LOCKS_SCHEMA)));
  },
);
