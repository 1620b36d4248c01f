// Rows that a reset would destroy are copied first, and the copy can be restored.
import assert from 'node:assert/strict';
import { after, before, test, type TestContext } from 'node:test';
import { onPostgres, type PostgresOptions, race } from '..';
import { type Database, startPostgres } from '../../real';
import { openDatabase } from '../../real/servers/postgres';
import { type Handles, session } from './transaction';

let server: Database;
let databases = 0;
before(async () => {
  server = await startPostgres();
  await server.query("CREATE ROLE tester LOGIN PASSWORD 'tester'");
});
after(() => server.end());

// The tables have a cycle of foreign keys, a partition, a trigger, and three kinds of sequence.
const TABLES = `CREATE TYPE mood AS ENUM ('good'); CREATE SEQUENCE numbers;
  CREATE TABLE owner (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, mood mood DEFAULT 'good',
    n float8 DEFAULT random(), twice float8 GENERATED ALWAYS AS (n * 2) STORED, main int,
    "it's $$" text[] DEFAULT '{"a,b",NULL}', day date DEFAULT '2020-01-02', span interval DEFAULT '-1 day 2 s');
  CREATE TABLE account (id serial PRIMARY KEY, owner int REFERENCES owner ON DELETE CASCADE,
    number bigint DEFAULT nextval('numbers')) PARTITION BY HASH (id);
  CREATE TABLE "Part ""0""" PARTITION OF account FOR VALUES WITH (MODULUS 1, REMAINDER 0);
  ALTER TABLE owner ADD FOREIGN KEY (main) REFERENCES account DEFERRABLE INITIALLY DEFERRED;
  CREATE TABLE log (id serial);
  CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.n := random(); RETURN NEW; END';
  CREATE TRIGGER note BEFORE INSERT ON owner FOR EACH ROW EXECUTE FUNCTION note()`;
const fill = (rows: number): string => `INSERT INTO owner SELECT FROM generate_series(1, ${rows});
  INSERT INTO account (owner) SELECT id FROM owner`;
const EMPTY = 'TRUNCATE owner RESTART IDENTITY CASCADE';
const block = (body: string): string => `DO $$ DECLARE t text; BEGIN ${body}; END $$`;
const forEachTable = (statement: string): string =>
  `FOR t IN SELECT ${statement} FROM pg_tables WHERE schemaname !~ '^(pg_|information)' LOOP EXECUTE t; END LOOP`;
const EMPTY_ALL = forEachTable("format('TRUNCATE %I.%I CASCADE', schemaname, tablename)");

async function create(t: TestContext, rows: number, setUp = '') {
  const name = `db${(databases += 1)}`;
  await server.query(`CREATE DATABASE ${name}`);
  await server.query(`GRANT CREATE ON DATABASE ${name} TO tester`);
  const db = openDatabase(server.url.replace(/postgres$/, name));
  t.after(() => db.end());
  await db.query(`${TABLES}; ${fill(rows)}; UPDATE owner SET main = id`);
  await db.query(setUp);
  const printed: string[] = [];
  t.mock.method(console, 'error', (text: string) => printed.push(text));
  return { db, printed, tester: { url: db.url.replace(/\/\/.*@/, '//tester:tester@') } };
}

async function search(
  { url }: { url: string },
  reset: string,
  options?: PostgresOptions,
  more = {},
) {
  const shared = { db: onPostgres(url, reset, options) };
  const result = await race({
    shared,
    clients: { A: session('SELECT 1') },
    onProgress() {},
    ...more,
  });
  assert.ok(result.ok, `${result}`);
  return result;
}

const stateOf = (db: Database) =>
  db.query(`SELECT ARRAY(SELECT owner::text FROM owner ORDER BY id) AS owners,
    ARRAY(SELECT account::text FROM account ORDER BY id) AS accounts,
    ARRAY(SELECT (sequencename, last_value)::text FROM pg_sequences ORDER BY 1) AS sequences,
    ARRAY(SELECT tgenabled::text FROM pg_trigger WHERE NOT tgisinternal) AS triggers`);
const ownSchemas = (db: Database) =>
  db.query("SELECT FROM pg_namespace WHERE nspname ^@ 'lease_lab'");
const restore = (db: Database, message: string) => db.query(/^ {2}SELECT .*$/m.exec(message)![0]);

for (const [reset, schema] of [
  [`${EMPTY}; ${fill(300)}`],
  ["BEGIN; DELETE FROM owner; SELECT setval('owner_id_seq', 1), setval('log_id_seq', 1); COMMIT"],
  ['UPDATE owner SET n = 0'],
  [block("COMMIT; EXECUTE 'DELETE FROM owner'")],
  ['SELECT 1', `DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${TABLES}`],
  ['SELECT 1', 'ALTER TABLE owner DROP day, DROP span, ADD day date, ADD span interval'],
]) {
  test(`the printed statement restores the database after ${(schema ?? reset).slice(0, 30)}`, async (t) => {
    const { db, printed } = await create(t, 101, "SELECT setval('log_id_seq', 50)");
    const state = await stateOf(db);
    const url = `${db.url}?options=-cDateStyle=SQL,DMY -cextra_float_digits=-5 -cIntervalStyle=sql_standard`;
    const { warnings } = await search({ url }, reset, { schema });
    assert.doesNotMatch(warnings.join(), /restore|copi/);
    assert.notDeepEqual(await stateOf(db), state);
    assert.equal(printed.length, 1);
    await restore(db, printed[0]);
    assert.deepEqual(await stateOf(db), state);
  });
}

test("restoring doesn't set back the sequence of a table that wasn't copied", async (t) => {
  const { db, printed } = await create(t, 101, 'INSERT INTO log DEFAULT VALUES');
  await search(db, EMPTY);
  await db.query('INSERT INTO log DEFAULT VALUES');
  await restore(db, printed[0]);
  assert.deepEqual(await db.query('INSERT INTO log DEFAULT VALUES RETURNING id'), [{ id: 3 }]);
});

test("a search's leftovers are not copied, and new rows don't replace a copy", async (t) => {
  const { db, printed } = await create(t, 101);
  const state = await stateOf(db);
  for (let i = 0; i < 3; i += 1) await search(db, `${EMPTY}; ${fill(200)}`);
  assert.equal(printed.length, 1);
  await db.query(fill(1));
  await search(db, EMPTY);
  assert.match(printed[1], /restore\(2\)/);
  await restore(db, printed[0]);
  assert.deepEqual(await stateOf(db), state);
  await search(db, EMPTY);
  assert.match(printed[2], /restore\(1\)/);
});

test('a small loss, a new default or a disposable database leaves nothing behind', async (t) => {
  const { db, printed } = await create(t, 200);
  const schema = 'ALTER TABLE owner ALTER n SET DEFAULT 0; INSERT INTO log DEFAULT VALUES';
  await search(db, 'UPDATE owner SET n = 0 WHERE id <= 100', { schema });
  assert.deepEqual(await db.query('TABLE log'), [{ id: 1 }], 'The rehearsal has used no id.');
  await search(db, 'VACUUM');
  await search(db, EMPTY, { disposable: true });
  assert.deepEqual([await ownSchemas(db), printed], [[], []]);
  assert.throws(() => onPostgres(db.url, '', { disposable: 'false' as never }), /true or false/);
});

test('seeds from many transactions, and the mark of an earlier release, are accepted', async (t) => {
  const seed = block('FOR i IN 1..250 LOOP INSERT INTO log DEFAULT VALUES; COMMIT; END LOOP');
  const { db, printed, tester } = await create(t, 1, seed);
  await db.query(`CREATE SCHEMA lease_lab_race_mark; GRANT ALL ON ALL TABLES IN SCHEMA public TO tester;
    CREATE TABLE lease_lab_race_mark.race_searches AS SELECT 1::bigint AS first_id, 9::bigint AS last_id`);
  await search(db, 'UPDATE log SET id = id');
  assert.match(printed.join(), /has copied public\.log\./);
  const clients = { A: session('SELECT 1', 'SELECT 2'), B: session('SELECT 1', 'SELECT 2') };
  const withCopies = await search(tester, '', {}, { clients, merge: true });
  await db.query('DROP SCHEMA lease_lab_race_mark, lease_lab_race_copies CASCADE');
  const without = await search(tester, '', {}, { clients, merge: true });
  assert.deepEqual(withCopies, without);
});

test('only copies above the limit are refused, and then nothing has changed', async (t) => {
  const wide = `CREATE TABLE wide AS SELECT repeat('x', 500000) AS text FROM generate_series(1, 120);
    GRANT ALL ON wide, owner_id_seq TO tester`;
  const { db, tester } = await create(t, 101, wide);
  await db.query("INSERT INTO wide SELECT 'y' FROM generate_series(1, 101)");
  await search(tester, "UPDATE wide SET text = 'z' WHERE text = 'y'");
  const state = await stateOf(db);
  const reset = "TRUNCATE wide; SELECT setval('owner_id_seq', 1)";
  const refusal = /first copy public\.wide.* limit of 100 MB.*disposable: true/;
  await db.query("INSERT INTO wide VALUES ('new')");
  await assert.rejects(search(tester, reset), refusal, 'The earlier copy counts.');
  await db.query('INSERT INTO wide TABLE wide');
  await assert.rejects(search(db, reset), refusal);
  assert.deepEqual(await stateOf(db), state);
  assert.deepEqual(await db.query('SELECT count(*)::int FROM wide'), [{ count: 444 }]);
});

test('a reset that goes through every schema runs, with a warning instead of a copy', async (t) => {
  const unqualified = forEachTable("format('TRUNCATE %I CASCADE', tablename)");
  for (const body of [EMPTY_ALL, unqualified, `COMMIT; ${EMPTY_ALL}`]) {
    const { db, printed } = await create(t, 101);
    await search(db, block(body));
    assert.match(printed.at(-1)!, /can't fully protect public\.owner.*every schema/);
    assert.equal(printed.length, body.startsWith('COMMIT') ? 2 : 1);
  }
  const { db, printed } = await create(t, 101);
  await search(db, EMPTY);
  await search(db, block(EMPTY_ALL));
  assert.match(printed[1], /can't fully protect its earlier copies/);
});

test("a second role gets a copy of its own, and can't read the first role's", async (t) => {
  const grant = 'GRANT ALL ON log TO tester; INSERT INTO log SELECT generate_series(1, 101)';
  const { db, printed, tester } = await create(t, 101, grant);
  await search(db, EMPTY);
  await search(tester, 'DELETE FROM log');
  const own = openDatabase(tester.url);
  t.after(() => own.end());
  await restore(own, printed[1]);
  assert.equal((await db.query('TABLE log')).length, 101);
  await assert.rejects(own.query('TABLE lease_lab_race_copies.rows'), /permission denied/);
});

test("hidden rows get a warning, and restoring doesn't delete them", async (t) => {
  const { db, printed, tester } = await create(
    t,
    101,
    `INSERT INTO log SELECT generate_series(1, 300);
    ALTER TABLE log ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON log USING (id <= 200);
    GRANT ALL ON log, owner, account TO tester`,
  );
  const accounts = await db.query('TABLE account');
  await search(tester, 'DELETE FROM log; UPDATE owner SET n = 0');
  assert.match(printed[0], /can't fully protect public\."Part ""0""".*permission denied/);
  assert.match(printed[2], /can't fully protect public\.log: .*row-level security hides/);
  assert.match(printed[1], /run this as a superuser/);
  await assert.rejects(restore(db, printed[1]), /cannot truncate/);
  assert.deepEqual(await db.query('TABLE account'), accounts);
  await db.query(`${EMPTY}; ALTER TABLE owner DROP CONSTRAINT owner_main_fkey`);
  await restore(db, printed[1]);
  assert.deepEqual(
    [(await db.query('TABLE log')).length, (await db.query('TABLE owner')).length],
    [300, 101],
  );
});

test("a table that another session has locked doesn't matter, and dblink isn't rehearsed", async (t) => {
  // This function stands in for the extension's.
  const { db, printed } = await create(
    t,
    101,
    'CREATE FUNCTION dblink_exec(text) RETURNS text RETURN $1; CREATE TABLE busy AS SELECT 1',
  );
  const other = await db.connect();
  t.after(() => other.close());
  await other.query("BEGIN; LOCK busy; SELECT nextval('log_id_seq')");
  const isUnchanged = async ({ db: pool }: Handles) =>
    (await pool.query('TABLE owner')).rowCount === 101;
  await search(db, 'UPDATE owner SET n = 0 WHERE id = 1', {}, { atEnd: { isUnchanged } });
  assert.deepEqual(printed, []);
  await other.query('ROLLBACK');
  await search(db, "SELECT dblink_exec('TRUNCATE owner')");
  assert.match(printed[0], /isn't possible to predict.*dblink.*has copied public\.owner/);
});
