// Rows that a reset would destroy are copied first, and the copy can be restored.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test, type TestContext } from 'node:test';
import { onPostgres } from '..';
import { type Database, startPostgres } from '../../real';
import { openDatabase } from '../../real/servers/postgres';
import { compileRelease, needsHistory, RELEASES } from '../../test/release';
import { block, forEachTable, restore, search, wideTable } from './copies';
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

const stateOf = (db: Database) =>
  db.query(`SELECT ARRAY(SELECT owner::text FROM owner ORDER BY id) AS owners,
    ARRAY(SELECT account::text FROM account ORDER BY id) AS accounts,
    ARRAY(SELECT (sequencename, last_value)::text FROM pg_sequences ORDER BY 1) AS sequences,
    ARRAY(SELECT tgenabled::text FROM pg_trigger WHERE NOT tgisinternal) AS triggers`);
const ownSchemas = (db: Database) =>
  db.query("SELECT FROM pg_namespace WHERE nspname ^@ 'lease_lab'");

for (const [reset, schema] of [
  [`${EMPTY}; ${fill(300)}`],
  ["BEGIN; DELETE FROM owner; SELECT setval('owner_id_seq', 1), setval('log_id_seq', 1); COMMIT"],
  ['UPDATE owner SET n = 0'],
  [block("COMMIT; EXECUTE 'DELETE FROM owner'")],
  [block('ROLLBACK; DELETE FROM owner')],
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

test('the limit only refuses damage to a table without any copy, and then nothing has changed', async (t) => {
  const { db, printed } = await create(t, 101, wideTable('wide', 110));
  const state = await stateOf(db);
  const refusal = /first copy public\.wide.* limit of 100 MB.*disposable: true/;
  await db.query(`CREATE TABLE parent (id int PRIMARY KEY); ALTER TABLE wide ADD id int REFERENCES parent;
    CREATE PROCEDURE wipe() LANGUAGE plpgsql AS 'BEGIN COMMIT; TRUNCATE parent CASCADE; END'`);
  for (const reset of [
    "TRUNCATE wide; SELECT setval('owner_id_seq', 1)",
    block('ROLLBACK; DELETE FROM wide'),
    "TRUNCATE wide; INSERT INTO wide SELECT '' FROM generate_series(1, 150)",
    'CALL wipe()',
  ]) {
    await assert.rejects(search(db, reset), refusal, reset);
  }
  await assert.rejects(search(db, block(`ROLLBACK; ${EMPTY_ALL}`)), /limit of 100 MB/);
  assert.deepEqual([await stateOf(db), await ownSchemas(db), printed], [state, [], []]);
  assert.deepEqual(await db.query('SELECT count(*)::int FROM wide'), [{ count: 220 }]);
  assert.equal(
    (await db.query("SELECT FROM pg_proc WHERE proname = 'wipe' AND prosrc ~ 'COMMIT'")).length,
    1,
  );
});

test('a full store warns about tables that have a copy, and still copies those that have none', async (t) => {
  const { db, printed } = await create(t, 101, wideTable('wide', 99.5));
  await search(db, 'TRUNCATE wide');
  await db.query(`DROP TABLE wide; ${wideTable('wide', 60)}; ${wideTable('other', 60)}`);
  await search(db, 'TRUNCATE wide, other');
  assert.match(printed[1], /has copied public\.other\./);
  assert.match(printed[2], /not copied the current rows of public\.wide,.*limit of 100 MB/);
  await restore(db, printed[0]);
  assert.deepEqual(await db.query('SELECT count(*)::int FROM wide'), [{ count: 199 }]);
});

test('a test whose own seed exceeds the limit can be repeated', async (t) => {
  const { db, printed } = await create(t, 1);
  const schema = `DROP TABLE IF EXISTS wide; ${wideTable('wide', 110)}`;
  for (let i = 0; i < 2; i += 1) await search(db, '', { schema });
  assert.match(printed.join(), /not copied the current rows of public\.wide/);
});

test('a statement that fails only in the rehearsal, and loses no rows, goes unmentioned', async (t) => {
  const { db, printed } = await create(t, 1, wideTable('wide', 110));
  await search(db, EMPTY, { schema: 'CREATE INDEX CONCURRENTLY ON owner (n)' });
  await search(db, `${EMPTY}; INSERT INTO owner (mood) VALUES ('bad')`, {
    schema: "ALTER TYPE mood ADD VALUE 'bad'",
  });
  assert.deepEqual([await ownSchemas(db), printed], [[], []]);
});

test('a DELETE that depends on such a statement is protected', async (t) => {
  const { db, printed } = await create(t, 1, 'INSERT INTO log SELECT generate_series(1, 200)');
  const reset = `INSERT INTO owner (mood) VALUES ('bad'); DELETE FROM log WHERE (SELECT count(*) FROM owner) > 1`;
  await search(db, reset, { schema: "ALTER TYPE mood ADD VALUE 'bad'" });
  await restore(db, printed[0]);
  assert.equal((await db.query('TABLE log')).length, 200);
});

test("a reset that can't be rehearsed gets a copy whenever it changes another table", async (t) => {
  const { db, printed } = await create(t, 101, 'INSERT INTO log SELECT generate_series(1, 200)');
  const resetWith = async (body: string) => {
    await db.query(
      `CREATE OR REPLACE PROCEDURE wipe() LANGUAGE plpgsql AS 'BEGIN ROLLBACK; ${body}; END'`,
    );
    await search(db, 'CALL wipe()');
  };
  await resetWith('DELETE FROM log WHERE false');
  assert.deepEqual([await ownSchemas(db), printed], [[], []]);
  for (let i = 0; i < 3; i += 1) await resetWith('UPDATE owner SET n = random()');
  assert.equal(printed.length, 1);
  await resetWith('DELETE FROM log');
  assert.match(printed[1], /has changed public\.log, which race had copied.*restore\(2\)/s);
  await restore(db, printed[1]);
  assert.equal((await db.query('TABLE log')).length, 200);
});

test('copying works during a listing, after a dump without data, and where tables cannot be dropped', async (t) => {
  const { db, printed, tester } = await create(t, 1, 'GRANT ALL ON log TO tester');
  const copyAndRestore = async (role: { url: string }, rows: number) => {
    await db.query(`TRUNCATE log; INSERT INTO log SELECT generate_series(1, ${rows})`);
    await search(role, 'DELETE FROM log');
    await restore(role, printed.at(-1)!);
    assert.equal((await db.query('TABLE log')).length, rows);
  };
  await copyAndRestore(db, 101);
  const reader = await db.connect();
  t.after(() => reader.close());
  await reader.query('BEGIN; SELECT id, made, tables FROM lease_lab_race_copies.copies');
  await copyAndRestore(db, 102);
  await reader.query('ROLLBACK');
  for (const view of ['copies', 'leftovers', 'rows_0']) {
    await db.query(`REFRESH MATERIALIZED VIEW lease_lab_race_copies.${view} WITH NO DATA`);
  }
  await copyAndRestore(db, 103);
  await db.query(`CREATE FUNCTION forbid() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''No.''; END';
    CREATE EVENT TRIGGER forbid ON ddl_command_start WHEN TAG IN ('DROP TABLE') EXECUTE FUNCTION forbid()`);
  await copyAndRestore(db, 105);
  // A concurrent refresh needs a temporary table.
  await db.query(`REVOKE TEMP ON DATABASE ${new URL(db.url).pathname.slice(1)} FROM PUBLIC`);
  await copyAndRestore(tester, 104);
});

test("a copy can use a policy's function that depends on the search path", async (t) => {
  const { db, printed, tester } = await create(
    t,
    101,
    `INSERT INTO log SELECT generate_series(1, 101); GRANT ALL ON log, owner TO tester;
    CREATE FUNCTION has_owner() RETURNS boolean LANGUAGE plpgsql AS 'BEGIN RETURN EXISTS (TABLE owner); END';
    ALTER TABLE log ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON log USING (has_owner())`,
  );
  await search(tester, 'DELETE FROM log');
  await restore(db, printed[0]);
  assert.equal((await db.query('TABLE log')).length, 101);
});

test("hiding the copies changes neither the scripts' data nor their views", async (t) => {
  const { db } = await create(t, 1, 'CREATE TABLE note (text text)');
  const reset = "INSERT INTO note VALUES ('pg_catalog.pg_matviews'); TABLE pg_catalog.pg_matviews";
  await search(db, reset, { schema: 'CREATE VIEW report AS TABLE pg_catalog.pg_matviews' });
  assert.deepEqual(await db.query('SELECT DISTINCT text FROM note'), [
    { text: 'pg_catalog.pg_matviews' },
  ]);
  assert.deepEqual(await ownSchemas(db), [], "The view doesn't depend on race's schema.");
});

test("restoring doesn't reissue an id to which a row still refers", async (t) => {
  const { db, printed } = await create(t, 101);
  await search(db, 'UPDATE owner SET n = 0');
  await db.query('INSERT INTO owner DEFAULT VALUES; INSERT INTO account (owner) VALUES (102)');
  await restore(db, printed[0]);
  assert.deepEqual(await db.query('INSERT INTO owner DEFAULT VALUES RETURNING id'), [{ id: 103 }]);
});

test("restoring doesn't replace a constraint that isn't in its way", async (t) => {
  const { db, printed } = await create(
    t,
    101,
    'CREATE TABLE note AS SELECT id FROM owner; ALTER TABLE note ADD FOREIGN KEY (id) REFERENCES owner, ADD CHECK (id > 0)',
  );
  const constraints = () => db.query('SELECT oid FROM pg_constraint ORDER BY oid');
  const original = await constraints();
  await search(db, 'DELETE FROM note');
  await restore(db, printed[0]);
  assert.deepEqual(await constraints(), original);
});

test('a reset that drops every schema or function runs, with a warning instead of a copy', async (t) => {
  const dropSchemas = `FOR t IN SELECT nspname FROM pg_namespace WHERE nspname ~ 'public|copies'
    LOOP EXECUTE format('DROP SCHEMA %I CASCADE', t); END LOOP`;
  for (const body of [dropSchemas, `ROLLBACK; ${dropSchemas}`]) {
    const { db, printed } = await create(t, 101);
    await search(db, block(body));
    assert.match(printed.at(-1)!, /can't fully protect public\.owner.*every schema/);
    assert.equal(printed.length, 1);
  }
  const { db, printed } = await create(t, 101);
  await search(db, EMPTY);
  await search(db, 'DROP FUNCTION IF EXISTS lease_lab_race_copies.contents CASCADE');
  assert.match(printed[1], /can't fully protect its earlier copies/);
  await db.query(fill(101));
  await search(db, EMPTY);
  await restore(db, printed[2]);
  assert.equal((await db.query('TABLE owner')).length, 101);
});

test('restoring says which constraints the rows violate, and how to add them again', async (t) => {
  const { db, printed } = await create(
    t,
    101,
    "COMMENT ON CONSTRAINT account_owner_fkey ON account IS 'kept'",
  );
  await search(db, 'UPDATE owner SET n = id');
  await db.query(`INSERT INTO owner (n) VALUES (0); INSERT INTO account (owner) VALUES (102);
    UPDATE owner SET day = '2020-01-02'::date + id; SET CONSTRAINTS ALL IMMEDIATE;
    ALTER TABLE owner ADD CONSTRAINT one_a_day UNIQUE (day);
    CREATE TABLE holiday (day date REFERENCES owner (day))`);
  const constraints = () =>
    db.query(`SELECT conname, pg_get_constraintdef(oid), obj_description(oid) FROM pg_constraint
      WHERE oid >= 16384 AND conparentid = 0 ORDER BY 1, 2`);
  const original = await constraints();
  const warnings = await restore(db, printed[0]);
  assert.equal(warnings.length, 3);
  assert.match(
    warnings.join(),
    /one_a_day has been dropped.*account_owner_fkey is now NOT VALID.*holiday_day_fkey has been dropped/,
  );
  await db.query('DELETE FROM account WHERE owner = 102; UPDATE owner SET day = day + id');
  for (const warning of warnings) await db.query(warning.split('run: ')[1]);
  assert.deepEqual(await constraints(), original);
});

test('a copy is not reused for a table whose columns have been renamed', async (t) => {
  const { db, printed } = await create(
    t,
    1,
    'CREATE TABLE note AS SELECT generate_series(1, 200) AS a',
  );
  await search(db, 'DELETE FROM note');
  await restore(db, printed[0]);
  await db.query('ALTER TABLE note RENAME a TO b');
  await search(db, 'DELETE FROM note');
  await restore(db, printed[1]);
  assert.equal((await db.query('TABLE note')).length, 200);
});

test("a role that doesn't own the tables restores a copy unless other rows refer to it", async (t) => {
  const { db, printed, tester } = await create(
    t,
    1,
    `CREATE TABLE product AS SELECT generate_series(1, 200) AS id, 1 AS price; ALTER TABLE product ADD PRIMARY KEY (id);
    CREATE TABLE review (product int REFERENCES product ON DELETE CASCADE); GRANT ALL ON product, review TO tester`,
  );
  const prices = () =>
    db.query('SELECT sum(price)::int, (SELECT count(*)::int FROM review) FROM product');
  await search(tester, 'UPDATE product SET price = 0');
  await restore(tester, printed[0]);
  assert.deepEqual(await prices(), [{ sum: 200, count: 0 }]);
  await db.query('UPDATE product SET price = 0; INSERT INTO review VALUES (1)');
  await assert.rejects(restore(tester, printed[0]), /from review to a copied table.*superuser/);
  await restore(db, printed[0]);
  assert.deepEqual(await prices(), [{ sum: 200, count: 1 }]);
});

test(
  'the copies of 1.0.0 restore, before and after a reset that empties every table',
  needsHistory,
  async (t) => {
    const { db, printed } = await create(t, 101);
    const state = await stateOf(db);
    const program = `const { race, onPostgres } = require('./lib/dist/race'); console.error = console.log;
    race({ shared: { db: onPostgres(...process.argv.slice(1)) }, clients: { A: ({ db }) => db.query('SELECT 1') } })`;
    const options = { cwd: compileRelease(RELEASES['1.0.0']), encoding: 'utf8' } as const;
    const reset = `${EMPTY}; ${fill(200)}`;
    const message = execFileSync(process.execPath, ['-e', program, db.url, reset], options);
    await search(db, reset);
    assert.deepEqual(printed, [], 'The leftovers of 1.0.0 need no copy.');
    await restore(db, message);
    assert.deepEqual(await stateOf(db), state);
    await search(db, block(EMPTY_ALL));
    assert.match(printed[0], /restore\(2\)/);
    await db.query('CREATE TABLE newer (owner int REFERENCES owner)');
    await restore(db, message);
    assert.deepEqual(await stateOf(db), state);
  },
);

test("a second role gets a copy of its own, and can't read the first role's", async (t) => {
  const grant = 'GRANT ALL ON log TO tester; INSERT INTO log SELECT generate_series(1, 101)';
  const { db, printed, tester } = await create(t, 101, grant);
  await search(db, EMPTY);
  await search(tester, 'DELETE FROM log');
  const own = openDatabase(tester.url);
  t.after(() => own.end());
  await restore(tester, printed[1]);
  assert.equal((await db.query('TABLE log')).length, 101);
  await assert.rejects(own.query('TABLE lease_lab_race_copies.rows_0'), /permission denied/);
});

test('hidden rows get a warning, and restoring neither deletes nor repeats rows', async (t) => {
  const { db, printed, tester } = await create(
    t,
    101,
    `INSERT INTO log SELECT n / 2 FROM generate_series(1, 500) AS n;
    ALTER TABLE log ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON log USING (id <= 150);
    CREATE TABLE secret AS TABLE log; GRANT TRUNCATE ON secret TO tester; GRANT ALL ON log, owner TO tester`,
  );
  const rows = async () => [await stateOf(db), await db.query('TABLE log ORDER BY id')];
  const original = await rows();
  await search(tester, 'DELETE FROM log WHERE id > 50; UPDATE owner SET n = 0; TRUNCATE secret');
  assert.match(printed[0], /can't fully protect public\.secret.*permission denied/);
  assert.match(printed[1], /run this as a superuser/);
  assert.match(
    printed[2],
    /can't fully protect public\.log: .*row-level security hides.*in both versions\./,
  );
  for (let i = 0; i < 2; i += 1) {
    await restore(db, printed[1]);
    assert.deepEqual(await rows(), original);
  }
});

test("a table that another session has locked doesn't matter, and dblink isn't rehearsed", async (t) => {
  // This function stands in for the extension's.
  const { db, printed } = await create(
    t,
    101,
    `CREATE FUNCTION dblink_exec(text) RETURNS void LANGUAGE plpgsql AS 'BEGIN EXECUTE $1; END';
    CREATE TABLE busy AS SELECT 1`,
  );
  const other = await db.connect();
  t.after(() => other.close());
  await other.query("BEGIN; LOCK busy; SELECT nextval('log_id_seq')");
  const isUnchanged = async ({ db: pool }: Handles) =>
    (await pool.query('TABLE owner')).rowCount === 101;
  await search(db, 'UPDATE owner SET n = 0 WHERE id = 1', {}, { atEnd: { isUnchanged } });
  assert.deepEqual(printed, []);
  await other.query('ROLLBACK');
  await search(db, "SELECT dblink_exec('TRUNCATE owner CASCADE')");
  assert.match(printed[0], /has changed public\.owner and .*, which race had copied beforehand/);
});
