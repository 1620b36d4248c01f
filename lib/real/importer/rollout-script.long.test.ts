// Runs rollout.sql with psql, starting from the schema that a shop has before the rollout.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { after, before, test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import type { Database, Queries } from '../servers/database';
import { startPostgres } from '../servers/postgres';
import { requireProgram } from '../servers/programs';
import { host } from './host';
import type { PriceFile } from './import-file';
import { readPriceFile } from './price-file';
import { startRolloutPod } from './rollout-pods';
import { STAGE_4 } from './rollout-stages';
import { createShop, type Shop } from './shop';

const SCRIPT = 'lib/real/rollout.sql';
const OLD_SCHEMA = `
  CREATE TABLE import_lock (store_id integer PRIMARY KEY, holder text, expires_at timestamptz NOT NULL);
  CREATE TABLE store_catalogue (store_id integer PRIMARY KEY, file text, prices jsonb NOT NULL);
  INSERT INTO import_lock SELECT generate_series(1, 4), NULL, '-infinity';
  INSERT INTO store_catalogue SELECT generate_series(1, 4), NULL, '{}';
  GRANT ALL ON import_lock, store_catalogue TO importer;
  CREATE VIEW newest_upload AS SELECT store_id, 2 AS upload FROM store_catalogue`;
const [monday, tuesday] = [readPriceFile('monday'), readPriceFile('tuesday')];

let postgres: Database;
before(async () => {
  postgres = await startPostgres();
  await postgres.query('CREATE ROLE writers');
});
after(() => postgres.end());

/** A shop before the rollout, and the login that owns its tables, which isn't a superuser. */
type OldShop = Shop & { owner: Database };

async function open(t: TestContext, login = 'migrations'): Promise<OldShop> {
  const db = await host.createDatabase(postgres);
  const [pods, owner] = [await host.logIn(db, 'importer'), await host.logIn(db, login)];
  t.after(() => Promise.all([db.end(), pods.end(), owner.end()]));
  await db.query(`GRANT CREATE ON SCHEMA public TO ${login};
    GRANT pg_read_all_stats, pg_signal_backend TO migrations`);
  await owner.query(OLD_SCHEMA);
  return { ...db, pods, owner };
}

async function run({ owner }: OldShop, ...stages: number[]): Promise<void> {
  const psql = join(dirname(await requireProgram('postgres')), 'psql');
  for (const stage of stages) {
    const settings = ['--no-psqlrc', '--set', 'AUTOCOMMIT=off']; // Some people's .psqlrc sets this.
    const options = ['--set', `stage=${stage}`, '--file', SCRIPT];
    await promisify(execFile)(psql, [...settings, ...options, owner.url]);
  }
}

/** The whole import of a v1 pod, which knows only the old schema. */
async function importWithV1(pods: Queries, store: number, { file, prices }: PriceFile) {
  await pods.query(
    `UPDATE import_lock SET holder = 'v1', expires_at = now() + '30 s' WHERE store_id = $1`,
    [store],
  );
  const write = 'UPDATE store_catalogue SET file = $2, prices = $3 WHERE store_id = $1';
  await pods.query(write, [store, file, prices]);
}

const importWithV2 = async (shop: Shop, store: number, file: PriceFile) =>
  (await startRolloutPod(shop, 'new', store, file))();

const pricesOf = async (shop: Shop, store: number): Promise<unknown> =>
  (await shop.query('SELECT prices FROM store_catalogue WHERE store_id = $1', [store]))[0].prices;

test('both versions work during the rollout, and nothing from it survives stage 4', async (t) => {
  const shop = await open(t);
  await importWithV1(shop.pods, 1, monday);
  await run(shop, 1);
  assert.deepEqual(await pricesOf(shop, 1), monday.prices);

  const frozen = await startRolloutPod(shop, 'new', 1, monday, 1);
  await importWithV1(shop.pods, 1, tuesday);
  await importWithV1(shop.pods, 2, tuesday);
  assert.equal(await importWithV2(shop, 3, tuesday), 'imported');
  assert.deepEqual(await pricesOf(shop, 3), tuesday.prices);
  await run(shop, 2);
  assert.equal(await importWithV2(shop, 3, monday), 'superseded');
  await importWithV1(shop.pods, 3, monday);
  await run(shop, 3);
  await assert.rejects(importWithV1(shop.pods, 1, monday), { code: '42501' });
  await assert.rejects(shop.pods.query('DELETE FROM store_catalogue'), { code: '42501' });
  await run(shop, 4, 4);

  assert.equal(await frozen(), 'fencedOut');
  for (const store of [1, 2, 3, 4]) {
    assert.equal(await importWithV2(shop, store, monday), 'superseded');
    assert.equal(await importWithV2(shop, store, tuesday), 'imported');
    assert.deepEqual(await pricesOf(shop, store), tuesday.prices);
  }
});

test('the rollout ends with the columns and functions of importer.sql', async (t) => {
  const [shop, complete] = [await open(t), await createShop(postgres)];
  t.after(complete.end);
  await run(shop, 1, 2, 3, 4);
  for (const sql of [
    `SELECT table_name, column_name, data_type, is_nullable FROM information_schema.columns
      WHERE table_name IN ('import_lock', 'store_catalogue') ORDER BY 1, 2`,
    `SELECT pg_get_functiondef(oid), has_function_privilege('writers', oid, 'EXECUTE') FROM pg_proc
      WHERE proname IN ('acquire_import', 'release_import', 'write_prices') ORDER BY 1`,
  ]) {
    assert.deepEqual(await shop.query(sql), await complete.query(sql));
  }
  assert.ok(readFileSync(SCRIPT, 'utf8').includes(STAGE_4.replaceAll('\n  ', '\n')));
});

test('until stage 2, two v2 pods can publish half a file', async (t) => {
  const shop = await open(t);
  await run(shop, 1);
  const stale = await startRolloutPod(shop, 'new', 1, monday, 1);
  const holder = await startRolloutPod(shop, 'new', 1, tuesday, 2);
  await stale();
  assert.equal(await holder(), 'imported');
  const secondBatch = Object.entries(tuesday.prices).slice(2);
  assert.deepEqual(await pricesOf(shop, 1), Object.fromEntries(secondBatch));
});

test("stage 1 gives up behind a frozen pod's transaction, and can be run again", async (t) => {
  const shop = await open(t);
  const pod = await shop.pods.connect();
  await pod.query('BEGIN; SELECT FROM store_catalogue');
  await assert.rejects(run(shop, 1), /lock timeout/).finally(pod.close);
  await importWithV1(shop.pods, 2, monday);
  await run(shop, 1);
  assert.equal(await importWithV2(shop, 1, monday), 'imported');
});

/** Repeats a query until it returns a row. */
async function untilFound(db: Queries, sql: string): Promise<void> {
  const deadline = Date.now() + 60_000;
  while ((await db.query(sql)).length === 0) assert.ok(Date.now() < deadline, sql);
}

const [WRITE, RELEASE] = [
  "UPDATE store_catalogue SET file = 'v1.csv' WHERE store_id = 1",
  "UPDATE import_lock SET expires_at = '-infinity' WHERE store_id = 1",
];
for (const [table, first, second] of [
  ['store_catalogue', WRITE, RELEASE],
  ['import_lock', RELEASE, WRITE],
]) {
  test(`stage 1 and a healthy pod that uses ${table} first both succeed`, async (t) => {
    const shop = await open(t);
    const pod = await shop.pods.connect();
    await pod.query(`BEGIN; ${first}`);
    const finish = async (): Promise<void> => {
      await untilFound(
        shop,
        `SELECT FROM pg_locks WHERE relation = '${table}'::regclass AND NOT granted`,
      );
      await pod.query(`${second}; COMMIT`);
    };
    await Promise.all([run(shop, 1), finish().finally(pod.close)]);
    assert.equal((await shop.query("SELECT FROM store_catalogue WHERE file = 'v1.csv'")).length, 1);
    assert.equal(await importWithV2(shop, 2, monday), 'imported');
  });
}

test('stage 1 waits until PostgreSQL has cancelled autovacuum', async (t) => {
  const shop = await open(t);
  const setNaptime = async (value: string): Promise<void> => {
    await postgres.query(`ALTER SYSTEM SET autovacuum_naptime = ${value}`);
    await postgres.query('SELECT pg_reload_conf()');
  };
  t.after(() => setNaptime('DEFAULT'));
  // These settings make autovacuum work on the table for minutes.
  await shop.query(`ALTER TABLE store_catalogue
      SET (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1);
    INSERT INTO store_catalogue SELECT generate_series(5, 100000), NULL, '{}';
    DELETE FROM store_catalogue WHERE store_id > 4;
    SELECT pg_stat_force_next_flush()`);
  await setNaptime('1');
  await untilFound(
    shop,
    "SELECT FROM pg_stat_progress_vacuum WHERE relid = 'store_catalogue'::regclass",
  );
  await run(shop, 1);
  assert.equal(await importWithV2(shop, 1, monday), 'imported');
});

test('a stage that is unknown, too early or already done changes nothing', async (t) => {
  const shop = await open(t);
  await assert.rejects(run(shop, 5), /must be 1, 2, 3 or 4/);
  await assert.rejects(run(shop, 2), /"write_prices" does not exist/);
  await run(shop, 1, 2);
  await assert.rejects(run(shop, 1), /ERROR: .* already exists/);
  await importWithV2(shop, 1, tuesday);
  assert.equal(await importWithV2(shop, 1, monday), 'superseded');
});

for (const grant of [
  'UPDATE ON store_catalogue TO writers',
  'UPDATE (prices) ON store_catalogue TO writers',
  'DELETE ON store_catalogue TO writers',
  'INSERT ON import_lock TO PUBLIC',
]) {
  test(`stage 3 fails after GRANT ${grant}, which REVOKE leaves in force`, async (t) => {
    const shop = await open(t);
    await shop.query(`GRANT ${grant}; GRANT writers TO importer`);
    await run(shop, 1, 2);
    await assert.rejects(run(shop, 3), /importer can still change/);
    await shop.query(`REVOKE ${grant.replace(' TO ', ' FROM ')}`);
    await run(shop, 3);
  });
}

test("stage 3 fails if the pods' login is the owner, because REVOKE would stop v2", async (t) => {
  const shop = await open(t, 'importer');
  await run(shop, 1, 2);
  await assert.rejects(run(shop, 3), /importer can act as the owner/);
  assert.equal(await importWithV2(shop, 1, monday), 'imported');
  await shop.query('REVOKE UPDATE ON store_catalogue FROM importer');
  assert.equal(await importWithV2(shop, 1, tuesday), 'denied');
});

test("stage 4 changes nothing if it can't end the pods' transactions", async (t) => {
  const shop = await open(t);
  await run(shop, 1, 2, 3);
  await shop.query('REVOKE pg_signal_backend FROM migrations');
  const pod = await shop.pods.connect();
  await pod.query('BEGIN');
  await assert.rejects(run(shop, 4), /pg_signal_backend/).finally(pod.close);
  assert.deepEqual(await shop.query('SELECT FROM store_catalogue WHERE fence > 0'), []);
});

test('a stage is refused if the one before it was skipped', async (t) => {
  const shop = await open(t);
  await assert.rejects(run(shop, 3), /"write_prices" does not exist/);
  await run(shop, 1);
  for (const stage of [3, 4]) await assert.rejects(run(shop, stage), /run stage 2 first/);
  await run(shop, 2);
  await assert.rejects(run(shop, 4), /run stage 3 first/);
  await importWithV1(shop.pods, 1, monday);
});

test('stage 4 refuses a list of uploads that would leave a store unprotected', async (t) => {
  const shop = await open(t);
  await run(shop, 1, 2, 3);
  await importWithV2(shop, 4, tuesday);
  for (const store4 of ['(5, 2)', '(4, 1), (4, 2)', '(4, NULL)', '(4, 1)']) {
    await shop.owner.query(`CREATE OR REPLACE VIEW newest_upload (store_id, upload) AS
      VALUES (1, 0), (2, 2), (3, 2), ${store4}`);
    await assert.rejects(run(shop, 4), /one up-to-date row for store 4/, store4);
  }
  assert.equal(await importWithV2(shop, 4, tuesday), 'superseded');
});

test('stage 3 fails if the pods can switch to a role that writes, or own a function', async (t) => {
  const shop = await open(t);
  await run(shop, 1, 2);
  await shop.query(`CREATE ROLE loaders; CREATE ROLE staff NOINHERIT IN ROLE loaders ROLE importer;
    GRANT UPDATE ON store_catalogue TO loaders`);
  await assert.rejects(run(shop, 3), /importer can still change/);
  await shop.query(`REVOKE UPDATE ON store_catalogue FROM loaders;
    ALTER FUNCTION write_prices OWNER TO importer`);
  await assert.rejects(run(shop, 3), /importer can act as the owner/);
});

test("the operator's own settings don't change what a stage does", async (t) => {
  const shop = await open(t);
  await shop.query('CREATE SCHEMA migrations AUTHORIZATION migrations');
  await run(shop, 1, 2);
  assert.equal(await importWithV2(shop, 1, tuesday), 'imported');
  assert.equal(await importWithV2(shop, 1, monday), 'superseded');
});
