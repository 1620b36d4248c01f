// A database that holds somebody's data is refused, and the leftovers of a search are not.
import assert from 'node:assert/strict';
import { after, before, describe, test, type TestContext } from 'node:test';
import pg from 'pg';
import { onPostgres, race } from '..';
import { type Database, startPostgres } from '../../real';
import { openDatabase } from '../../real/servers/postgres';
import { Mark } from '../postgres/mark';
import { Session } from '../postgres/session';
import { fullIdOf, survey } from '../postgres/survey';
import { type Handles, session } from './transaction';

let server: Database;
let databases = 0;
before(async () => {
  server = await startPostgres();
  // Autovacuum would take locks and transaction ids at unpredictable times.
  await server.query('ALTER SYSTEM SET autovacuum = off');
  await server.query('SELECT pg_reload_conf()');
  await server.query("CREATE ROLE tester LOGIN PASSWORD 'secret-of-tester'");
});
after(() => server.end());

const TABLES = `
  CREATE TABLE owner (id int PRIMARY KEY); INSERT INTO owner VALUES (1);
  CREATE TABLE account (id serial PRIMARY KEY, owner int DEFAULT 1 REFERENCES owner ON DELETE CASCADE, n int);
  CREATE TABLE log (id int GENERATED ALWAYS AS IDENTITY);
  CREATE TABLE scratch (n int)`;
const OPEN_ACCOUNT = 'INSERT INTO account (n) VALUES (7)';
const SCRATCH = 'DELETE FROM scratch; INSERT INTO scratch VALUES (0)';
const LOSES_ACCOUNTS = /would delete or overwrite 300 rows of account\b/;

const block = (body: string): string => `DO $$ BEGIN ${body}; END $$`;
/** Returns SQL that runs a statement many times, each time in a transaction of its own. */
const repeat = (times: number, statement: string): string =>
  block(`FOR i IN 1..${times} LOOP ${statement}; COMMIT; END LOOP`);

/** Creates a database that no search has used, and runs some queries in it. */
async function create(t: TestContext, ...queries: string[]): Promise<Database> {
  const name = `db${(databases += 1)}`;
  await server.query(`CREATE DATABASE ${name}`);
  await server.query(`GRANT CREATE ON DATABASE ${name} TO tester`);
  const db = openDatabase(server.url.replace(/postgres$/, name));
  t.after(() => db.end());
  for (const query of [TABLES, ...queries]) await db.query(query);
  return db;
}

const inUse = (t: TestContext, ...queries: string[]): Promise<Database> =>
  create(t, repeat(300, OPEN_ACCOUNT), ...queries);

const asTester = ({ url }: Database) => ({
  url: url.replace(/\/\/.*@/, '//tester:secret-of-tester@'),
});

function search({ url }: { url: string }, reset: string, schema?: string, options = {}) {
  const shared = { db: onPostgres(url, reset, { schema }) };
  return race({ shared, clients: { A: session('SELECT 1') }, ...options });
}

async function assertAccepted(...args: Parameters<typeof search>): Promise<void> {
  assert.ok((await search(...args)).ok);
}

/** Describes the rows, sequences and definitions, and the advisory locks that are held. */
const stateOf = (db: Database) =>
  db.query(`SELECT
    (SELECT md5(string_agg(xmin || account::text, '' ORDER BY id)) FROM account) AS accounts,
    (SELECT count(*) FROM owner) AS owners, (SELECT count(*) FROM log) AS logs,
    (SELECT json_agg(s ORDER BY sequencename) FROM pg_sequences s) AS sequences,
    ARRAY(SELECT (oid, xmin, relfilenode)::text FROM pg_class WHERE oid >= 16384 ORDER BY oid) AS relations,
    ARRAY(SELECT (oid, xmin)::text FROM pg_proc WHERE oid >= 16384 ORDER BY oid) AS functions,
    ARRAY(SELECT nspname::text FROM pg_namespace ORDER BY oid) AS schemas,
    (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory') AS locks`);

const REFILL = `DELETE FROM account; PERFORM setval('account_id_seq', 1); ${OPEN_ACCOUNT};
  INSERT INTO log DEFAULT VALUES`;
const ROUTINES = `
  CREATE FUNCTION refill() RETURNS void LANGUAGE plpgsql AS $$ BEGIN ${REFILL}; END $$;
  CREATE PROCEDURE commits() LANGUAGE plpgsql
    AS $$ BEGIN INSERT INTO log DEFAULT VALUES; COMMIT; ${REFILL}; COMMIT; END $$`;

test('every way to destroy the rows is refused, also repeatedly, and changes nothing', async (t) => {
  const db = await inUse(t, ROUTINES);
  const state = await stateOf(db);
  const cases: [reset: string, schema?: string][] = [
    ['DELETE FROM owner'],
    [`DELETE FROM account; ${OPEN_ACCOUNT}; SELECT setval('account_id_seq', 1)`],
    ['TRUNCATE account RESTART IDENTITY'],
    ['TRUNCATE owner CASCADE'],
    ['DROP TABLE account; CREATE TABLE account (id serial)'],
    ['DROP SCHEMA public CASCADE; CREATE SCHEMA public'],
    ['UPDATE account SET n = 0'],
    [
      'INSERT INTO account (id) SELECT generate_series(1, 300) ON CONFLICT (id) DO UPDATE SET n = 0',
    ],
    ['SELECT refill()'],
    [block(REFILL)],
    [block(`EXECUTE 'TRUNCATE ' || 'account'; EXECUTE 'SELECT setval(''account_id_seq'', 1)'`)],
    ['BEGIN; DELETE FROM account; COMMIT; BEGIN; INSERT INTO log DEFAULT VALUES; END'],
    ['SELECT pg_advisory_lock(1); DELETE FROM account; SET ROLE tester'],
    ["DELETE FROM account WHERE CURRENT_TIMESTAMP = '2030-01-01 00:00Z'"],
    [SCRATCH, 'DROP TABLE IF EXISTS account; CREATE TABLE account (id serial)'],
    ['CALL wipe()', "CREATE PROCEDURE wipe() LANGUAGE plpgsql AS 'BEGIN TRUNCATE account; END'"],
  ];
  for (const [reset, schema] of cases) {
    await assert.rejects(search(db, reset, schema), LOSES_ACCOUNTS, reset);
    assert.deepEqual(await stateOf(db), state, reset);
  }
});

test("a statement that can't be rehearsed is refused if it could destroy rows", async (t) => {
  // This function stands in for the extension's.
  const dblink = 'CREATE FUNCTION dblink_exec(text) RETURNS text RETURN $1';
  const db = await inUse(t, ROUTINES, dblink);
  const state = await stateOf(db);
  await assert.rejects(search(db, 'CALL commits()'), {
    message:
      `The database "db${databases}" seems to hold somebody's data, so race has changed nothing. ` +
      `The statement "CALL commits()" commits, so race can't tell which rows it would destroy. ` +
      'Use another database that is only for tests, or change that statement.',
  });
  for (const [reset, reason] of [
    [block("COMMIT; EXECUTE 'TRUNC' || 'ATE account'"), /" commits, so/],
    ["SELECT dblink_exec('TRUNCATE account')", /" acts outside its transaction/],
    ['DELETE FROM account WHERE m', /fails in a rehearsal \(column "m" does not exist\)/],
  ] as const) {
    await assert.rejects(search(db, reset), reason);
  }
  assert.deepEqual(await stateOf(db), state);
  await assertAccepted(db, block('INSERT INTO scratch VALUES (1); COMMIT'));
  await assertAccepted(await create(t, ROUTINES), 'CALL commits()');
});

test('the message names the rows and a way to proceed, which works', async (t) => {
  const db = await inUse(t);
  const reset = 'TRUNCATE owner CASCADE';
  await assert.rejects(search(db, reset), {
    name: 'RaceError',
    message:
      `The database "db${databases}" seems to hold somebody's data, so race has changed nothing. ` +
      'Running the reset would delete or overwrite 300 rows of account and 1 row of owner. They ' +
      'were written by 301 or more transactions, which is too many for the leftovers of a search. ' +
      'Use another database that is only for tests. If nobody needs these rows, run the reset once ' +
      'yourself, and then start the search again.',
  });
  await db.query(reset);
  await assertAccepted(db, reset);
});

test('a role with few privileges is guarded, and changes no sequence of another role', async (t) => {
  const db = await inUse(
    t,
    ROUTINES,
    `CREATE TABLE unreadable AS SELECT 1; CREATE SCHEMA closed; CREATE TABLE closed.t AS SELECT 1;
     CREATE TABLE tenants AS SELECT 1; ALTER TABLE tenants ENABLE ROW LEVEL SECURITY;
     CREATE POLICY own ON tenants USING (current_setting('app.tenant') = 'a');
     GRANT ALL ON account, account_id_seq, log, scratch, tenants, closed.t TO tester`,
  );
  const state = await stateOf(db);
  const plain = `DELETE FROM account; ${OPEN_ACCOUNT}; SELECT setval('account_id_seq', 1)`;
  await assert.rejects(search(asTester(db), plain), LOSES_ACCOUNTS);
  await assert.rejects(
    search(asTester(db), 'SELECT refill()'),
    /setval on another role's sequence/,
  );
  assert.deepEqual(await stateOf(db), state);
  const harmless = `${SCRATCH}; INSERT INTO account (n) VALUES (length('delete'));
    SELECT setval('account_id_seq', (SELECT max(id) FROM account))`;
  await assertAccepted(asTester(db), harmless);
});

describe('cases that wait', { concurrency: true }, () => {
  test('a large table is sampled, and a slow reset is cut short', async (t) => {
    const db = await create(
      t,
      'CREATE TABLE "Wide ""one""" (xid int, filler char(900)) WITH (fillfactor = 10)',
      repeat(3000, `INSERT INTO "Wide ""one""" VALUES (i, '')`),
      `CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(60); END';
     CREATE TRIGGER stall AFTER DELETE ON "Wide ""one""" EXECUTE FUNCTION stall()`,
    );
    const reset = 'SET statement_timeout = 0; DELETE FROM "Wide ""one"""';
    await assert.rejects(search(db, reset), /takes more than two seconds/);
    const truncate = 'TRUNCATE "Wide ""one"""';
    await assert.rejects(search(db, truncate), /overwrite about [23],\d{3} rows of "Wide ""one"""/);
    await assertAccepted(db, SCRATCH);
  });

  test("somebody's lock ends in a refusal, and doesn't hold up the table's other users", async (t) => {
    const db = await inUse(t);
    const other = await db.connect();
    t.after(() => other.close());
    await other.query(`BEGIN; ${OPEN_ACCOUNT}`);
    await assert.rejects(search(db, 'DELETE FROM account'), LOSES_ACCOUNTS);

    let isWaiting = true;
    const refusal = assert
      .rejects(search(db, 'TRUNCATE account'), /somebody's data.* waits for another session's lock/)
      .finally(() => (isWaiting = false));
    const read =
      'SET LOCAL lock_timeout = 2000; SELECT count(*) FROM account; SELECT pg_sleep(0.05)';
    // oxlint-disable-next-line no-unmodified-loop-condition -- the refusal's `finally` changes it
    while (isWaiting) await db.query(read);
    await refusal;

    // The rows of a table that is locked against readers are examined once the lock is released.
    await other.query('LOCK account');
    const release = other.query('SELECT pg_sleep(0.3); ROLLBACK');
    await assert.rejects(search(db, 'DELETE FROM account'), LOSES_ACCOUNTS);
    await release;
  });

  test('a table that stays locked only matters if the scripts need it', async (t) => {
    const db = await create(t);
    const other = await db.connect();
    t.after(() => other.close());
    await other.query('BEGIN; LOCK log');
    await assert.rejects(search(db, 'DELETE FROM log'), /has a table that is locked.* waits for/);
    await assertAccepted(db, SCRATCH);
  });
});

test('rows that the scripts leave alone are accepted, and the trial leaves no trace', async (t) => {
  const db = await inUse(t);
  const reset = `DELETE FROM account WHERE id > 290; PREPARE p AS SELECT 1; SELECT pg_advisory_lock(1);
    INSERT INTO log DEFAULT VALUES; SELECT 1 / pg_advisory_unlock(1)::int; DEALLOCATE p`;
  const schema = 'PREPARE once AS SELECT 1; ALTER TABLE account ADD note text';
  const isClean = `SELECT FROM log WHERE (SELECT min(id) FROM log) = 1
    AND (SELECT count(*) FROM account) = 290 AND current_setting('lock_timeout') = '5s'
    AND NOT EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND objid = 1)`;
  const atEnd = { clean: async ({ db }: Handles) => (await db.query(isClean)).rowCount! > 0 };
  await assertAccepted(db, reset, schema, { atEnd });
});

test("a statement that fails only in the trial is accepted if it doesn't name the data", async (t) => {
  const db = await inUse(t, "CREATE TYPE mood AS ENUM ('old'); ALTER TABLE scratch ADD mood mood");
  await assertAccepted(db, "UPDATE scratch SET mood = 'new'", "ALTER TYPE mood ADD VALUE 'new'");
});

test('a survey locks only some of the tables at a time', async (t) => {
  const addTable = "EXECUTE format('CREATE TABLE t%s AS SELECT 1', i)";
  const db = await create(t, block(`FOR i IN 1..250 LOOP ${addTable}; END LOOP`));
  const own = await new Session(pg, new URL(db.url), {}).open();
  t.after(() => own.end());
  await own.rows('BEGIN');
  assert.equal((await survey(own)).tables.length, 251);
  const locks = 'SELECT FROM pg_locks WHERE pid = pg_backend_pid() AND relation >= 16384';
  assert.ok((await own.rows(locks)).length <= 100);
});

test("looking for a mark that doesn't exist causes no error in the server's log", async (t) => {
  const own = await new Session(pg, new URL(server.url), {}).open();
  t.after(() => own.end());
  await own.rows('BEGIN');
  await new Mark(own, 200).read();
  assert.equal(own.status, 'T');
});

test('a reset may replace its own 5,000 rows next to rows that it leaves alone', async (t) => {
  const fill = 'INSERT INTO account (n) SELECT 0 FROM generate_series(1, 5000)';
  await assertAccepted(await inUse(t, fill), `DELETE FROM account WHERE n = 0; ${fill}`);
});

const SUBTRANSACTIONS = block(
  `FOR i IN 1..300 LOOP BEGIN ${OPEN_ACCOUNT}; EXCEPTION WHEN OTHERS THEN END; END LOOP`,
);

const open = (times: number) => session(...Array<string>(times).fill(OPEN_ACCOUNT));
const EMPTY = 'DELETE FROM account';
/** With a reset that misses the accounts, each search of these clients adds a dozen rows or more. */
const GROWS = { clients: { A: open(2), B: open(1) } };

const hasSchema = async (db: Database): Promise<boolean> =>
  (await db.query("SELECT FROM pg_namespace WHERE nspname ^@ 'lease_lab_race'")).length > 0;

test('a large fixture from a few transactions is accepted', async (t) => {
  const fill = repeat(20, 'INSERT INTO account (n) SELECT generate_series(1, 250)');
  await assertAccepted(await create(t, fill), EMPTY);
});

test('without a mark, the limit is 10 more than maxSteps, and at least 210', async (t) => {
  const db = await create(t, repeat(211, OPEN_ACCOUNT));
  await assert.rejects(search(db, EMPTY), /211 rows of account/);
  await assertAccepted(db, EMPTY, undefined, { maxSteps: 201 });
  await db.query(repeat(210, OPEN_ACCOUNT));
  await assertAccepted(db, EMPTY, undefined, { maxSteps: 5 });
});

test('an ordinary search leaves nothing behind', async (t) => {
  const db = await create(t);
  const reset = `BEGIN; ${EMPTY}; ${OPEN_ACCOUNT}; COMMIT; ${SCRATCH}`;
  const hasNoMark = async ({ db: pool }: Handles) =>
    (await pool.query("SELECT FROM pg_tables WHERE schemaname ^@ 'lease_lab'")).rowCount === 0;
  const options = { ...GROWS, atEnd: { hasNoMark } };
  await assertAccepted(db, reset, 'INSERT INTO log DEFAULT VALUES', options);
  assert.equal(await hasSchema(db), false);
});

test('the leftovers of a long run or of subtransactions are accepted', async (t) => {
  const db = await create(t);
  await assertAccepted(db, EMPTY, undefined, { clients: { A: open(300) }, maxSteps: 500 });
  assert.equal(await hasSchema(db), true);
  await assertAccepted(db, `${EMPTY}; ${SUBTRANSACTIONS}`);
  await assertAccepted(db, EMPTY);
  assert.equal(await hasSchema(db), false);
});

/** Runs a search whose connections are all ended after a number of runs. */
async function searchAndKill(db: Database, runs: number, reset: string, options: object) {
  const kill = 'SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = $1';
  const name = new URL(db.url).pathname.slice(1);
  const killed = async ({ db: pool }: Handles) => {
    if ((runs -= 1) === 0) await server.query(`${kill} AND pid <> $2`, [name, pid]);
    return (await pool.query('SELECT')).rowCount === 1;
  };
  const [{ pid }] = await db.query('SELECT pg_backend_pid() AS pid');
  await assert.rejects(
    search(db, reset, undefined, { ...options, atEnd: { killed } }),
    /mid-search/,
  );
  assert.equal(await hasSchema(db), true);
}

test('the leftovers of a killed search are accepted', async (t) => {
  const db = await create(t);
  await searchAndKill(db, 1, EMPTY, { clients: { A: open(300) }, maxSteps: 500 });
  await assertAccepted(db, EMPTY);
  await searchAndKill(db, 40, SCRATCH, { clients: { A: open(4), B: open(4) } });
  assert.deepEqual(await db.query('SELECT count(*)::int AS n FROM account'), [{ n: 320 }]);
  await assertAccepted(db, EMPTY);
  assert.equal(await hasSchema(db), false);
});

test('a table that grew over twenty tiny searches is accepted once the reset empties it', async (t) => {
  const db = await create(t);
  for (let i = 0; i < 20; i += 1) await assertAccepted(db, SCRATCH, undefined, GROWS);
  const sizes = `SELECT count(*) >= 240 AS grew,
    (SELECT count(*)::int FROM lease_lab_race_mark.race_searches) AS ranges FROM account`;
  assert.deepEqual(await db.query(sizes), [{ grew: true, ranges: 1 }]);
  await assertAccepted(db, EMPTY);
  assert.equal(await hasSchema(db), false);
});

test('a database that was searched, and then used by an application, is refused', async (t) => {
  const application = repeat(
    300,
    `INSERT INTO account (n) VALUES (-1); ROLLBACK; INSERT INTO account (n) VALUES (-i); COMMIT;
     UPDATE account SET owner = 1 WHERE n = -i AND i % 3 = 0`,
  );
  for (const searchFirst of [
    (db: Database) => assertAccepted(db, EMPTY),
    (db: Database) => assertAccepted(db, SCRATCH, undefined, GROWS),
    (db: Database) => searchAndKill(db, 1, SCRATCH, {}),
  ]) {
    const db = await create(t);
    await searchFirst(db);
    await db.query(application);
    await assert.rejects(search(db, EMPTY), /overwrite (300|2[789]\d) rows of account/);
    // A search that leaves the application's rows alone doesn't make them its own.
    await assertAccepted(db, SCRATCH, undefined, GROWS);
    await assert.rejects(search(db, EMPTY), /overwrite (300|2[789]\d) rows of account/);
  }
});

test('another role can search a database that has a mark', async (t) => {
  const db = await create(t, 'GRANT ALL ON scratch TO tester');
  await assertAccepted(db, SCRATCH, undefined, { clients: { A: session(SUBTRANSACTIONS) } });
  // This role can't see the rows that need the mark, so it has to keep the mark.
  await assertAccepted(asTester(db), SCRATCH);
  await db.query('GRANT ALL ON account TO tester');
  await assertAccepted(asTester(db), EMPTY);
  await assertAccepted(db, EMPTY);
  assert.equal(await hasSchema(db), false);
});

test('an xmin is matched with its full id after the 32 bits have wrapped around', () => {
  const epoch = 2 ** 32;
  assert.equal(fullIdOf(700, 900), 700);
  assert.equal(fullIdOf(700, 3 * epoch + 900), 3 * epoch + 700);
  assert.equal(fullIdOf(epoch - 5, 3 * epoch + 900), 3 * epoch - 5);
});
