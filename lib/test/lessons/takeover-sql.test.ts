// Runs the SQL that lesson 13 offers for copying, and follows the instructions in its comments.
import assert from 'node:assert/strict';
import { after, afterEach, before, beforeEach, describe, test } from 'node:test';
import { Client } from 'pg';
import type { Database } from '../../real/servers/database';
import { startPostgres } from '../../real/servers/postgres';
import { needsAll, needsPostgres } from '../needs';
import { needsShipped } from '../shipped';
import { cellsOf, readNotebook } from './cells';

const LESSON = 'notebooks/13-choosing.ipynb';

/** Returns the statements of the takeover and of the batch, with another token and progress. */
function statements(token: number, lastId = 0): string[][] {
  const { source } = cellsOf(readNotebook(LESSON)).find(({ id }) => id === 'md-answer-bonus')!;
  const values: Record<string, number> = { 2: token, 2000: lastId, 3000: lastId + 1000 };
  const sql = /```sql\n(.*?)```/s.exec(source)![1].replace(/\d+/g, (n) => String(values[n] ?? n));
  return sql.split('\n\n').map((part) => part.replace(/--.*/g, '').split(';').slice(0, -1));
}

describe("lesson 13's SQL", needsAll(needsShipped([LESSON]), needsPostgres), () => {
  let db: Database;
  let a: Client;
  let b: Client;
  before(async () => void (db = await startPostgres()));
  after(() => db.end());
  beforeEach(async () => {
    await db.query(`DROP TABLE IF EXISTS account, account_fence, job;
      CREATE TABLE account AS SELECT id, 100 AS balance FROM generate_series(1, 3000) AS id;
      CREATE TABLE account_fence AS SELECT 0 AS fence;
      CREATE TABLE job AS SELECT 'may' AS id, 0 AS last_id`);
    [a, b] = [new Client(db.url), new Client(db.url)];
    await Promise.all([a.connect(), b.connect()]);
  });
  afterEach(() => Promise.all([a.end(), b.end()]));

  /** Returns the last statement's rows, or `undefined` if the worker has to stop. */
  async function send(client: Client, list: string[]) {
    let result;
    for (const statement of list) {
      result = await client.query(statement);
      if (result.rowCount === 0) return void (await client.query('ROLLBACK'));
    }
    return result!.rows;
  }
  const takeOver = async (client: Client, token: number) =>
    (await send(client, statements(token)[0]))?.[0].last_id;
  const batch = (token: number, lastId: number) => statements(token, lastId)[1];
  const balances = async () =>
    (
      await db.query(
        `SELECT count(*) || ' × ' || balance AS line FROM account GROUP BY balance ORDER BY balance`,
      )
    ).map(({ line }) => line);

  /** Commits A's open transaction once B is waiting for one of its locks. */
  async function commitWhenBlocking<Result>(request: Promise<Result>): Promise<Result> {
    let hasEnded = false;
    const result = request.finally(() => (hasEnded = true));
    while ((await db.query('SELECT FROM pg_locks WHERE NOT granted')).length === 0)
      assert.ok(!hasEnded, "B didn't wait for A.");
    await a.query('COMMIT');
    return result;
  }

  test('rejects a stale holder, and lets its successor finish the job', async () => {
    await send(a, batch(1, await takeOver(a, 1)));
    assert.equal(await takeOver(b, 2), 1000);
    assert.equal(await send(a, batch(1, 1000)), undefined);
    assert.equal(await takeOver(a, 1), undefined);
    await send(b, [...batch(2, 1000), ...batch(2, 2000)]);
    assert.deepEqual(await balances(), ['3000 × 150']);
  });

  test("waits for the earlier holder's open batch before it reads the progress", async () => {
    await send(a, batch(1, 0).slice(0, -1));
    assert.equal(await commitWhenBlocking(takeOver(b, 2)), 1000);
  });

  test('saves neither the batch nor its progress if the worker crashes', async () => {
    await send(a, batch(1, 0).slice(0, -1));
    await a.end();
    assert.equal(await takeOver(b, 2), 0);
    assert.deepEqual(await balances(), ['3000 × 100']);
  });

  test('rejects a repeated batch, both during and after the original', async () => {
    await send(a, batch(1, 0).slice(0, -1));
    assert.equal(await commitWhenBlocking(send(b, batch(1, 0))), undefined);
    assert.equal(await send(b, batch(1, 0)), undefined);
    assert.deepEqual(await balances(), ['2000 × 100', '1000 × 150']);
  });

  test("keeps another writer's concurrent change", async () => {
    await a.query('BEGIN; UPDATE account SET balance = balance + 7 WHERE id = 1');
    await commitWhenBlocking(send(b, batch(1, 0)));
    assert.deepEqual(await balances(), ['2000 × 100', '999 × 150', '1 × 157']);
  });
});
