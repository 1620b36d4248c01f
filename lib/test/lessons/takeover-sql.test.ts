// Runs the SQL that lesson 23 offers for copying, and follows the instructions in its comments.
import assert from 'node:assert/strict';
import { execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { after, afterEach, before, beforeEach, describe, test } from 'node:test';
import { Client } from 'pg';
import type { Database } from '../../real/servers/database';
import { startPostgres } from '../../real/servers/postgres';
import { needsAll, needsPostgres } from '../needs';
import { needsShipped } from '../shipped';
import { cellsOf, readNotebook } from './cells';
import { finish, type Listings, send, statements } from './takeover-worker';

const LESSON = 'notebooks/23-taking-over-a-job.ipynb';

const section = () =>
  cellsOf(readNotebook(LESSON))
    .flatMap(({ source }) => source.split(/^## /m))
    .find((each) => each.startsWith('Going further: taking over a job'))!;
const listings = () => section().match(/(?<=```sql\n).*?(?=```)/gs) as Listings;

describe("lesson 23's SQL", needsAll(needsShipped([LESSON]), needsPostgres), () => {
  let db: Database;
  let a: Client;
  let b: Client;
  before(async () => void (db = await startPostgres()));
  after(() => db.end());
  beforeEach(async () => {
    await db.query(`DROP TABLE IF EXISTS account, account_fence, job;
      CREATE TABLE account AS SELECT id, 100 AS balance FROM generate_series(1, 3000) AS id;
      CREATE TABLE account_fence AS SELECT 0 AS fence;
      CREATE TABLE job (id text, last_id integer, end_id integer);
      ${listings()[0]}`);
    [a, b] = [new Client(db.url), new Client(db.url)];
    await Promise.all([a.connect(), b.connect()]);
  });
  afterEach(() => Promise.all([a.end(), b.end()]));

  const takeOver = async (client: Client, token: number) =>
    (await send(client, statements(listings()[1], token)))?.[0].last_id;
  const batch = (token: number, lastId: number) => statements(listings()[2], token, lastId);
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

  for (const [name, condition, count] of [
    ['no accounts', 'true', 0],
    ['a short last batch', 'id > 2500', 2500],
    ['a batch without accounts', 'id BETWEEN 1001 AND 2000', 2000],
  ] as const) {
    test(`finishes a job with ${name}, and credits no account that was opened later`, async () => {
      await db.query(`DELETE FROM account WHERE ${condition}; DELETE FROM job; ${listings()[0]}
        INSERT INTO account SELECT end_id + 1, 7 FROM job`);
      await finish(a, listings(), 1);
      await finish(b, listings(), 2);
      assert.deepEqual(await balances(), count ? ['1 × 7', `${count} × 150`] : ['1 × 7']);
    });
  }

  for (const listens of [true, false]) {
    const fate = listens ? "survives with the lesson's listener" : 'dies without a listener';
    test(`the successor finishes while the holder is frozen in a batch, and the holder ${fate}`, async (t) => {
      const listener = listens ? /`(client\.on\(.*?)`/.exec(section())![1] : '';
      const args = [db.url, JSON.stringify(listings()), listener];
      const holder = fork(require.resolve('./takeover-worker'), args, { silent: true });
      t.after(() => holder.kill('SIGKILL'));
      const ended = Promise.all([text(holder.stdout!), text(holder.stderr!), once(holder, 'exit')]);
      await Promise.race([once(holder, 'message'), ended]);
      const isFrozen = () =>
        execFileSync('ps', ['-o', 'stat=', '-p', `${holder.pid}`]).includes('T');
      while (!isFrozen()) await db.query('SELECT');

      await b.query("SET lock_timeout = '10s'; INSERT INTO account VALUES (3001, 7)");
      await finish(b, listings(), 2);
      assert.ok(isFrozen());
      assert.deepEqual(await balances(), ['1 × 7', '3000 × 150']);

      holder.kill('SIGCONT');
      const [output, errors, [exitCode]] = await ended;
      assert.match(errors, /idle-in-transaction timeout/);
      assert.deepEqual([output, exitCode], listens ? ['The retry has finished.\n', 0] : ['', 1]);
      assert.deepEqual(await balances(), ['1 × 7', '3000 × 150']);
    });
  }
});
