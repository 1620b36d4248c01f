// The places where race imitates pg or has to understand SQL.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { QueryConfig } from 'pg';
import { assertNoRace, onPostgres, type PostgresOptions, race } from '..';
import { type Database, startPostgres } from '../../real';
import { type Handles, read, RESET, SCHEMA, session, table, write } from './transaction';

type Client = (handles: Handles) => unknown;

let server: Database;
before(async () => {
  server = await startPostgres();
  await server.query(SCHEMA);
});
after(() => server.end());

const sharing = (options?: PostgresOptions, reset = RESET) => ({
  shared: { db: onPostgres(server.url, reset, options) },
});
const replay = (A: Client, options?: PostgresOptions) =>
  race({ ...sharing(options), clients: { A }, replay: '' });
const endsAs = (rows: string) => ({
  rows: async (views: Handles) => (await table(views)) === rows,
});
const add = write(1, 'n + 1');

test('a refused search changes neither rows, tables nor sequences', async (t) => {
  t.after(() => server.query('DROP TABLE precious, stamped'));
  await server.query(`CREATE TABLE precious (id serial); INSERT INTO precious DEFAULT VALUES;
    CREATE TABLE stamped (at timestamptz DEFAULT now())`);
  const reset = "DELETE FROM precious; SELECT setval('precious_id_seq', 9)";
  const schema = 'BEGIN; DROP TABLE precious; CREATE TABLE precious (id serial); COMMIT';
  const allowed = { schema, allowRealTime: true };
  const other = { open: () => Promise.reject(new Error('Another resource is refused.')) };
  const cases: [object, RegExp][] = [
    [sharing({}, reset), /real clock.*stamped.at/],
    [sharing({ schema }, reset), /real clock.*stamped.at/],
    [sharing(allowed, `${reset}; INSERT INTO stamped VALUES ('now')`), /'now', which reads/],
    [sharing(allowed, 'DELET FROM precious'), /The reset fails: syntax error/],
    [{ shared: { ...sharing(allowed, reset).shared, other } }, /Another resource/],
  ];
  for (const [options, reason] of cases) {
    await assert.rejects(race({ ...sharing(), ...options, clients: { A: session(add) } }), reason);
    const left = await server.query('SELECT id, last_value::int FROM precious, precious_id_seq');
    assert.deepEqual(left, [{ id: 1, last_value: 1 }]);
  }
});

test('a write races with another if it reads rows, also through stored code', async (t) => {
  t.after(() =>
    server.query('DROP FUNCTION on_call_count, leave, grant_leave CASCADE; DROP VIEW spare'),
  );
  const schema = `
    CREATE TABLE IF NOT EXISTS builds (commit text);
    CREATE OR REPLACE FUNCTION on_call_count() RETURNS bigint STABLE LANGUAGE sql
      AS 'SELECT count(*) FROM t WHERE n = 0';
    CREATE OR REPLACE FUNCTION leave(who int) RETURNS void LANGUAGE plpgsql
      AS 'BEGIN IF on_call_count() > 1 THEN UPDATE t SET n = 1 WHERE id = who; END IF; END';
    CREATE OR REPLACE VIEW spare AS SELECT * FROM t WHERE (SELECT count(*) FROM t WHERE n = 0) > 1;
    CREATE TABLE IF NOT EXISTS requests (who int);
    CREATE OR REPLACE FUNCTION grant_leave() RETURNS trigger LANGUAGE plpgsql
      AS 'BEGIN PERFORM leave(NEW.who); RETURN NEW; END';
    CREATE OR REPLACE TRIGGER granting BEFORE INSERT ON requests FOR EACH ROW EXECUTE FUNCTION grant_leave()`;
  const build = "INSERT INTO builds (commit) SELECT 'a' WHERE NOT EXISTS (SELECT FROM builds)";
  const queries = [
    () => build,
    (id: number) => `${write(id, 1)} AND on_call_count() > 1`,
    (id: number) => `SELECT leave(${id})`,
    (id: number) => `UPDATE spare SET n = 1 WHERE id = ${id}`,
    (id: number) => `INSERT INTO requests VALUES (${id})`,
  ];
  const isFine = 'SELECT FROM t WHERE n = 0 AND (SELECT count(*) FROM builds) < 2';
  for (const query of queries) {
    const { counterexample } = await race({
      ...sharing({ schema }, `${RESET}; DELETE FROM builds`),
      clients: { A: session(query(1)), B: session(query(2)) },
      atEnd: { fine: async ({ db }) => (await db.query(isFine)).rowCount! > 0 },
    });
    assert.equal(counterexample?.ordering, 'ABBA', query(1));
  }
});

test('a query that is queued behind another still commits in a step of its own', async () => {
  const A = async ({ db }: Handles) => {
    const client = await db.connect();
    await Promise.all([client.query(read(2)), client.query(write(1, `(${read(1)}) + 1`))]);
  };
  assert.ok((await race({ ...sharing(), clients: { A, B: A }, atEnd: endsAs('2,0') })).violations);
});

test('a waiting query that reads and writes is committed although its client has crashed', async () => {
  const clients = { A: session(`BEGIN; ${add}`, 'COMMIT'), B: session(write(1, `n + (SELECT 1)`)) };
  const faults = { crashes: 1 };
  await assertNoRace({ ...sharing(), clients, faults, replay: 'ABB!', atEnd: endsAs('2,0') });
});

test('a pass warns of the SQL that race could not look into', async () => {
  const { warnings } = await replay(
    session(
      `BEGIN; ${write(1, `(${read(2)})`)}; COMMIT`,
      "DO $$ BEGIN EXECUTE 'SELECT current_' || 'time'; END $$",
      'CREATE TEMP VIEW v AS SELECT 1',
      "CREATE TEMP TABLE days (day date); INSERT INTO days VALUES ('today')",
    ),
  );
  const expected = [/reads, writes and commits/, /dynamic SQL/, /created a function/, /'today'/];
  for (const warning of expected) assert.match(warnings.join('\n'), warning);
});

test('age() and uuidv7() read the simulated clock, and a column may be called current_time', async () => {
  const { replayed } = await replay(async ({ db }) => {
    await sleep(1500);
    const { rows } = await db.query(`SELECT now() AS current_time, uuidv7() < uuidv7() AS grows,
      age(timestamp '2020-01-01')::text, uuid_extract_timestamp(uuidv7()) AS created`);
    const [{ current_time, grows, age, created }] = rows;
    return [current_time - Date.now(), created - Date.now(), grows, age];
  });
  assert.deepEqual(replayed?.returned.A, [0, 0, true, '10 years']);
});

test("'today' is refused where the server reads it as a date, and accepted as text", async () => {
  const schema = 'CREATE TABLE IF NOT EXISTS notes (day date, note text)';
  const send = (text: string, ...values: unknown[]) =>
    replay(({ db }) => db.query(text, values), { schema });
  await assert.rejects(send("SELECT FROM notes WHERE day < 'today'"), /'today', which reads/);
  await assert.rejects(send('INSERT INTO notes VALUES ($1, $2)', 'tomorrow', ''), /real clock/);
  await assert.rejects(send('SELECT FROM notes WHERE day = ANY ($1)', ['now']), /real clock/);
  const { ok, warnings } = await send("INSERT INTO notes VALUES ($1, 'now' || $2)", null, 'today');
  assert.deepEqual([ok, warnings], [true, []]);
});

test('stored code that is bound to the real clock is refused by name', async (t) => {
  t.after(() => server.query('DROP TABLE old; DROP FUNCTION pinned, fine'));
  await server.query(`
    CREATE TABLE old (id uuid DEFAULT uuidv7(), born date CHECK (age(born) > '18 years'), note text DEFAULT 'localtime');
    CREATE FUNCTION pinned() RETURNS timestamptz LANGUAGE sql SET search_path = public AS 'SELECT now()';
    CREATE FUNCTION fine() RETURNS timestamptz LANGUAGE sql AS 'SELECT now() AS current_time'`);
  await assert.rejects(replay(session(add)), /simulated one: old.id, old_born_check, pinned\./);
});

test("the server's timeouts are switched off, and a pass says so", async () => {
  const names = ['transaction_timeout', 'idle_session_timeout', 'statement_timeout'];
  const url = `${server.url}?options=-c${names[0]}=1h -c${names[1]}=1h&${names[2]}=3600000`;
  const { replayed, warnings } = await race({
    shared: { db: onPostgres(url, RESET) },
    clients: { A: session(...names.map((name) => `SHOW ${name}`)) },
    replay: '',
  });
  assert.equal(replayed?.returned.A, '0,0,0');
  for (const name of names) assert.match(warnings.join(), new RegExp(`${name} of 3600000 ms`));
});

test('a query object may have getters on its prototype, or only the name of an earlier query', async () => {
  class Statement {
    name = 'mine';
    get text() {
      return 'SELECT $1::int AS n';
    }
    get values() {
      return [7];
    }
  }
  const { replayed } = await replay(async ({ db }) => [
    (await db.query(new Statement())).rows[0].n,
    (await db.query({ name: 'mine', values: [8] } as QueryConfig)).rows[0].n,
  ]);
  assert.deepEqual(replayed?.returned.A, [7, 8]);
});

test("a client exits if its connection is lost and nobody listens for 'error'", async () => {
  const retrying =
    (listens: boolean) =>
    async ({ db }: Handles) => {
      for (;;) {
        const client = await db.connect();
        if (listens) client.on('error', () => {});
        try {
          await client.query('BEGIN');
          await client.query(add);
          await client.query('COMMIT');
          return;
        } catch {
          continue;
        } finally {
          client.release();
        }
      }
    };
  const options = { ...sharing(), faults: { disconnects: 1 }, atEnd: endsAs('1,0') };
  const result = await race({ ...options, clients: { A: retrying(false) } });
  assert.deepEqual(result.counterexample?.unfinished, ['A']);
  assert.match(`${result}`, /client.on\('error'/);
  assert.deepEqual(
    (await assertNoRace({ ...options, clients: { A: retrying(true) } })).warnings,
    [],
  );
});

test("a pass warns if an idle connection is lost and the pool has no listener for 'error'", async () => {
  for (const listens of [false, true]) {
    const A = async ({ db }: Handles) => {
      if (listens) db.on('error', () => {});
      await db.query(add);
      await sleep(1);
    };
    const faults = { disconnects: 1, crashes: 1 };
    const { warnings } = await assertNoRace({ ...sharing(), clients: { A }, faults });
    assert.equal(/pool.on\('error'/.test(warnings.join()), !listens);
  }
});

test('a pool that runs out of connections is a failure', async () => {
  const A = ({ db }: Handles) =>
    Promise.all(
      [1, 2].map(async () => {
        const client = await db.connect();
        await client.query('BEGIN');
        await db.query(read(1));
        await client.query('COMMIT');
        client.release();
      }),
    );
  assert.deepEqual((await replay(A, { max: 2 })).counterexample?.failure, {
    kind: 'stuck',
    clients: ['A'],
    waitsFor: 'a connection from its pool',
  });
  assert.ok((await replay(A, { max: 3 })).ok);
  assert.throws(() => sharing({ max: 0 }), /at least 1, not 0/);
});

test('a delayed query takes effect later, and its session lives until then', async () => {
  const giveUp =
    (...queries: string[]) =>
    async ({ db }: Handles) => {
      const client = await db.connect();
      client.on('error', () => {});
      await Promise.allSettled(queries.map((query) => client.query(query)));
      client.release();
    };
  const cases: [Client, ordering: string, rows: string][] = [
    [giveUp(add), 'A>BA@', '6,0'],
    [giveUp(write(1, `(${read(1)}) + 1`)), 'A>ABA@', '6,0'],
    // The query that is queued behind the delayed one never leaves the client.
    [giveUp(add, write(2, 1)), 'A>ABA@', '6,0'],
    // B has to wait for A's row lock until the COMMIT arrives.
    [giveUp(`BEGIN; ${add}; ${write(2, 1)}`, 'COMMIT'), 'AA>BA@', '5,1'],
  ];
  for (const [A, ordering, rows] of cases) {
    const clients = { A, B: session(write(1, 5)) };
    const faults = { delayed: 1 };
    await assertNoRace({ ...sharing(), clients, faults, replay: ordering, atEnd: endsAs(rows) });
  }
});
