// A result says when the simulation itself may be the reason for a pass or a failure.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertNoRace, inMemory, onPostgres, race } from '..';
import { type Database, startPostgres } from '../../real';
import { needsPgBouncer, startPgBouncer } from '../../recipes/test/servers';
import { type Handles, read, RESET, SCHEMA, session, write } from './transaction';

let server: Database;
before(async () => {
  server = await startPostgres();
  await server.query(SCHEMA);
});
after(() => server.end());

const NOTHING_CHANGED = /^No client changed anything in any run/;

class Mailer {
  sent = 0;
  send() {
    this.sent += 1;
  }
}

test('a worker that never finds its job gets a warning, and fails once it does', async () => {
  const schema = 'CREATE TABLE IF NOT EXISTS job (run_at timestamptz)';
  const search = (comparison: string, merge: boolean) => {
    const worker = async ({ db, mailer }: Handles & { mailer: { send(): unknown } }) => {
      await db.query('BEGIN; COMMIT');
      await db.query("DELETE FROM job WHERE run_at < now() - interval '1 day'");
      const { rowCount } = await db.query(`SELECT FROM job WHERE run_at ${comparison} now()`);
      if (rowCount === 0) return;
      await mailer.send();
      await db.query('DELETE FROM job');
    };
    return race({
      shared: {
        db: onPostgres(server.url, 'DELETE FROM job; INSERT INTO job VALUES (now())', { schema }),
        mailer: inMemory(() => new Mailer()),
      },
      clients: { A: worker, B: worker },
      atEnd: { 'at most one mail': ({ mailer }) => mailer.sent <= 1 },
      merge,
    });
  };
  for (const merge of [false, true]) {
    const { ok, warnings } = await search('<', merge);
    assert.deepEqual([ok, warnings.length], [true, 1]);
    assert.match(warnings[0], NOTHING_CHANGED);
  }
  assert.equal((await search('<=', false)).violations, 1);
});

test('a non-breaking space is named, even if the client catches the error', async () => {
  const sql = 'SELECT\u00a01';
  const search = (A: (handles: Handles) => unknown, reset = RESET) =>
    race({ shared: { db: onPostgres(server.url, reset) }, clients: { A, B: A } });
  const named = /a non-breaking space.*`SELECT<U\+00A0>1`/;
  assert.match(`${await search(({ db }) => db.query(sql))}`, named);
  assert.match(`${await search(({ db }) => db.query(sql).catch(({ code }) => code))}`, named);
  await assert.rejects(
    search(({ db }) => db.query(read(1)), sql),
    named,
  );
  await assert.rejects(
    search(({ db }) => db.query(read(1)), 'SELECT n\u00a0FROM t'),
    /U\+00A0/,
  );
});

test('any write or advisory lock counts as a change', async () => {
  const queries = [
    write(1, 'n'),
    `WITH changed AS (${write(1, 1)} RETURNING n) SELECT FROM changed`,
    `${read(1)}; ${write(1, 1)}; ${read(1)}`,
    'TRUNCATE t',
    'SELECT pg_advisory_xact_lock(1)',
  ];
  for (const query of queries) {
    const clients = { A: session(query), B: session(read(1)) };
    const result = await assertNoRace({ shared: { db: onPostgres(server.url, RESET) }, clients });
    assert.deepEqual(result.warnings, [], query);
  }
});

test('a pass names the columns that use the real clock', async (t) => {
  t.after(() => server.query('DROP TABLE token'));
  await server.query('CREATE TABLE token (used bool, created_at timestamptz DEFAULT now())');
  const redeem = async ({ db }: Handles) => {
    const valid = "SELECT FROM token WHERE NOT used AND created_at > now() - interval '1 hour'";
    if ((await db.query(valid)).rowCount === 0) return false;
    await db.query('UPDATE token SET used = true');
    return true;
  };
  const reset = 'DELETE FROM token; INSERT INTO token (used) VALUES (false)';
  const result = await assertNoRace({
    shared: { db: onPostgres(server.url, reset, { allowRealTime: true }) },
    clients: { A: redeem, B: redeem },
    atEnd: { 'used once': (_, { returned }) => !(returned.A && returned.B) },
  });
  assert.match(result.warnings[0], /allowRealTime.*real clock: token\.created_at\./);
  assert.match(result.warnings[1], NOTHING_CHANGED);
});

test("a migration tool's timestamps aren't refused, unlike those of similar tables", async (t) => {
  t.after(() => server.query('DROP TABLE _prisma_migrations; DROP SCHEMA drizzle, app CASCADE'));
  const stamp = 'timestamptz DEFAULT now()';
  await server.query(`CREATE SCHEMA drizzle; CREATE SCHEMA app;
    CREATE TABLE _prisma_migrations (started_at ${stamp});
    CREATE TABLE app._prisma_migrations (started_at ${stamp});
    CREATE TABLE drizzle.__drizzle_migrations (applied_at ${stamp})`);
  const clients = { A: session(write(1, 1)), B: session(read(1)) };
  const search = () => assertNoRace({ shared: { db: onPostgres(server.url, RESET) }, clients });
  assert.deepEqual((await search()).warnings, []);
  await server.query(`CREATE TABLE app.migrations (applied_at ${stamp});
    CREATE TABLE app.my_prisma_migrations (started_at ${stamp})`);
  await assert.rejects(
    search(),
    /one: app\.migrations\.applied_at, app\.my_prisma_migrations\.started_at\. /,
  );
});

test('a failure of an optimistic lock on a timestamp names the clock as its cause', async () => {
  const schema = 'CREATE TABLE IF NOT EXISTS doc (n int, updated_at timestamptz)';
  const reset = 'DELETE FROM doc; INSERT INTO doc VALUES (0, now())';
  const adviceFor = async (update: string, values: (row: { updated_at: Date }) => unknown[]) => {
    const edit = async ({ db }: Handles) => {
      const [row] = (await db.query('TABLE doc')).rows;
      return (await db.query(`UPDATE doc SET n = ${row.n + 1}, ${update}`, values(row))).rowCount;
    };
    const { violations, advice = [] } = await race({
      shared: { db: onPostgres(server.url, reset, { schema }) },
      clients: { A: edit, B: edit },
      atEnd: {
        'no edit is lost': async ({ db }, { returned }) =>
          (await db.query('TABLE doc')).rows[0].n === Number(returned.A) + Number(returned.B),
      },
    });
    assert.equal(violations, 1);
    return advice.join();
  };
  const cause = /tested a timestamp for equality/;
  assert.match(
    await adviceFor('updated_at = now() WHERE updated_at = $1', (row) => [row.updated_at]),
    cause,
  );
  assert.match(
    await adviceFor('updated_at = $1 WHERE updated_at = $2', (row) => [
      new Date(),
      row.updated_at.toISOString(),
    ]),
    cause,
  );
  assert.equal(await adviceFor('updated_at = now()', () => []), '');
  const byQueue =
    'updated_at = now() WHERE n >= 0 AND 0 = (SELECT 0 FROM doc WHERE updated_at <= now())';
  assert.equal(await adviceFor(byQueue, () => []), '');
  const nowTwice = () => [new Date(), new Date()];
  assert.equal(await adviceFor('updated_at = greatest($1::timestamptz, $2)', nowTwice), '');
  assert.equal(await adviceFor('updated_at = $1 WHERE updated_at <= $2', nowTwice), '');
});

test('a query that writes and has its own COMMIT gets a warning', async () => {
  const client = session(
    'BEGIN; DELETE FROM t WHERE n = 0; INSERT INTO t VALUES (3, 0) ON CONFLICT DO NOTHING; COMMIT',
  );
  const shared = { db: onPostgres(server.url, RESET) };
  const { warnings } = await assertNoRace({ shared, clients: { A: client, B: client } });
  assert.match(
    warnings.join(),
    /A single query writes and commits.*Send COMMIT as a query of its own/,
  );
});

test("a query that would wait forever isn't shown as cancelled", async () => {
  const A = async ({ db }: Handles) => {
    await (await db.connect()).query(`BEGIN; ${write(1, 1)}`);
    await db.query(write(1, 2));
  };
  const result = await race({ shared: { db: onPostgres(server.url, RESET) }, clients: { A } });
  assert.match(`${result}`, /would wait forever[^]*SET n = 2 WHERE id = 1 has to wait$/);
});

const STILL_CLOCK = /database's clock, which only advances.*pauses: \[1\]/;

test('a pass that read the clock suggests a pause, which finds a ledger that sorts by now()', async (t) => {
  t.after(() => server.query('DROP TABLE ledger'));
  // now() is the start of the transaction, which may be before the previous holder of the lock wrote.
  const deposit = session(
    'BEGIN',
    'LOCK ledger',
    'INSERT INTO ledger (n) SELECT n + 1 FROM ledger ORDER BY at DESC, id DESC LIMIT 1',
    'COMMIT',
  );
  for (const now of ['now()', 'CURRENT_TIMESTAMP']) {
    const schema = `DROP TABLE IF EXISTS ledger; CREATE TABLE ledger (id serial, n int, at timestamptz DEFAULT ${now})`;
    const reset =
      "TRUNCATE ledger RESTART IDENTITY; INSERT INTO ledger (n, at) VALUES (0, '2020-01-01')";
    const latest = 'SELECT n FROM ledger ORDER BY at DESC, id DESC LIMIT 1';
    const options = {
      shared: { db: onPostgres(server.url, reset, { schema }) },
      clients: { A: deposit, B: deposit },
      atEnd: {
        'no deposit is lost': async ({ db }: Handles) => (await db.query(latest)).rows[0].n === 2,
      },
    };
    const pass = await assertNoRace(options);
    assert.deepEqual(pass.warnings, []);
    assert.match(`${pass}`, STILL_CLOCK);
    const failure = await race({ ...options, faults: { pauses: [1] } });
    assert.equal(failure.violations, 1);
    assert.match(`${failure}`, /may have tied in the ORDER BY/);
    assert.doesNotMatch(`${failure}`, STILL_CLOCK);
  }
});

test('equal timestamps are only blamed if two writes happened at the same time before the comparison', async () => {
  const schema = 'DROP TABLE IF EXISTS doc; CREATE TABLE doc (n int, updated_at timestamptz)';
  const reset = 'DELETE FROM doc; INSERT INTO doc VALUES (0, now())';
  const adviceFor = async (isAtomic: boolean, names: string) => {
    const edit = async ({ db }: Handles) => {
      await new Promise((resolve) => setTimeout(resolve, 10));
      const [{ n, updated_at }] = (await db.query('TABLE doc')).rows;
      const [update, isSame] = [
        `UPDATE doc SET n = ${n + 1}, updated_at = now()`,
        'WHERE updated_at = $1',
      ];
      if (isAtomic) return (await db.query(`${update} ${isSame}`, [updated_at])).rowCount;
      const { rowCount } = await db.query(`SELECT FROM doc ${isSame}`, [updated_at]);
      return rowCount && (await db.query(update)).rowCount;
    };
    const { violations, advice = [] } = await race({
      shared: { db: onPostgres(server.url, reset, { schema }) },
      clients: Object.fromEntries([...names].map((name) => [name, edit])),
      faults: { slow: 0 },
      atEnd: {
        'no edit is lost': async ({ db }, { returned }) =>
          (await db.query('TABLE doc')).rows[0].n ===
          Object.values(returned).filter(Boolean).length,
      },
    });
    assert.equal(violations, 1);
    return advice.join();
  };
  assert.equal(await adviceFor(false, 'AB'), '');
  // The third client is fooled, because the second has stored the same time as the first.
  assert.match(await adviceFor(true, 'ABC'), /tested a timestamp for equality/);
});

test('the statements that redefine a default also undo that change, as the refusal says', async () => {
  await server.query(
    'CREATE TABLE stamped (a timestamptz DEFAULT now(), b date DEFAULT CURRENT_DATE)',
  );
  const search = (schema?: string) =>
    race({
      shared: { db: onPostgres(server.url, '', { schema }) },
      clients: { A: session('SELECT 1') },
    });
  const defaults = async () =>
    (
      await server.query(
        "SELECT pg_get_expr(adbin, adrelid) AS text FROM pg_attrdef WHERE adrelid = 'stamped'::regclass ORDER BY adnum",
      )
    ).map(({ text }) => text);
  try {
    const original = await defaults();
    const { message } = await search().catch((error) => error);
    assert.match(message, /depend on the schema lease_lab_race.*rerun the statements outside race/);
    const statements = message.slice(message.indexOf('\n'));
    assert.ok((await search(statements)).ok);
    assert.deepEqual(
      (await defaults()).map((text) => text.includes('lease_lab_race.')),
      [true, true],
    );
    await server.query(statements);
    assert.deepEqual(await defaults(), original);
  } finally {
    await server.query('DROP TABLE stamped');
  }
});

test('the pause also finds a poller that never saw a due job, and is only suggested if it can matter', async () => {
  const schema = `CREATE TABLE IF NOT EXISTS task (run_at timestamptz DEFAULT CURRENT_TIMESTAMP, runs int)`;
  const reset =
    'DELETE FROM t; INSERT INTO t VALUES (1, 0); DELETE FROM task; INSERT INTO task VALUES (now(), 0)';
  const poll = async ({ db }: Handles) => {
    await db.query(write(1, 'n + 1')); // This is the heartbeat.
    const { rowCount } = await db.query(
      'SELECT FROM task WHERE runs = 0 AND run_at < now() ORDER BY runs',
    );
    if (rowCount) await db.query('UPDATE task SET runs = runs + 1');
  };
  const options = {
    shared: { db: onPostgres(server.url, reset, { schema }) },
    clients: { A: poll, B: poll },
    atEnd: {
      'run once': async ({ db }: Handles) => (await db.query('TABLE task')).rows[0].runs < 2,
    },
  };
  assert.match(`${await assertNoRace(options)}`, STILL_CLOCK);
  const faults = { pauses: [1] };
  const { violations, advice } = await race({ ...options, faults });
  assert.deepEqual([violations, advice], [1, undefined]);
  assert.equal(
    (await assertNoRace({ ...options, clients: { A: poll }, faults })).advice,
    undefined,
  );
  const shared = { db: onPostgres(server.url, RESET, { schema }) };
  assert.equal(
    (await assertNoRace({ shared, clients: { A: session(write(1, 1)) } })).advice,
    undefined,
  );
});

test("a pass warns of a deferred trigger that a client fired, and the warning's advice finds the race", async (t) => {
  t.after(() => server.query('DROP TABLE admin; DROP FUNCTION has_admin'));
  const searchWith = (timing: string, queries: (id: number) => string[]) => {
    const schema = `DROP TABLE IF EXISTS admin; CREATE TABLE admin (id int REFERENCES t ON DELETE CASCADE);
      CREATE OR REPLACE FUNCTION has_admin() RETURNS trigger STABLE LANGUAGE plpgsql
        AS 'BEGIN IF NOT EXISTS (TABLE admin) THEN RAISE ''no admin''; END IF; RETURN NULL; END';
      CREATE CONSTRAINT TRIGGER keep_one AFTER DELETE ON admin DEFERRABLE INITIALLY ${timing}
        FOR EACH ROW EXECUTE FUNCTION has_admin()`;
    const reset = `TRUNCATE admin; ${RESET}; INSERT INTO admin VALUES (1), (2)`;
    const leave = (id: number) => session('BEGIN', ...queries(id), 'COMMIT');
    return race({
      shared: { db: onPostgres(server.url, reset, { schema }) },
      clients: { A: leave(1), B: leave(2) },
      atEnd: {
        'an admin is left': async ({ db }) => (await db.query('TABLE admin')).rowCount! > 0,
      },
    });
  };
  const remove = (id: number, table = 'admin') => `DELETE FROM ${table} WHERE id = ${id}`;
  for (const { ok, warnings } of [
    await searchWith('DEFERRED', (id) => [remove(id)]),
    await searchWith('DEFERRED', (id) => [remove(id, 't')]),
    await searchWith('IMMEDIATE', (id) => ['SET CONSTRAINTS ALL DEFERRED', remove(id)]),
  ]) {
    assert.ok(ok);
    assert.match(
      warnings.join(),
      /deferred trigger keep_one.*SET CONSTRAINTS ALL IMMEDIATE before COMMIT/,
    );
  }
  const raced = await searchWith('DEFERRED', (id) => [remove(id), 'SET CONSTRAINTS ALL IMMEDIATE']);
  assert.equal(raced.violations, 1);
  assert.deepEqual((await searchWith('IMMEDIATE', () => [remove(1)])).warnings, []);
  assert.deepEqual(
    (await searchWith('DEFERRED', () => ['SELECT pg_advisory_xact_lock(1)'])).warnings,
    [],
  );
});

test('the refusal of a migrated table prints statements that simulate its defaults', async (t) => {
  t.after(() => server.query('DROP TABLE "Order"'));
  await server.query(`CREATE TABLE "Order" (id serial, "createdAt" timestamp(3) DEFAULT CURRENT_TIMESTAMP,
    due timestamptz DEFAULT now() + interval '1 day')`);
  const insert = 'INSERT INTO "Order" DEFAULT VALUES RETURNING "createdAt"::text, due::date::text';
  const search = (schema?: string) =>
    assertNoRace({
      shared: { db: onPostgres(server.url, 'TRUNCATE "Order" RESTART IDENTITY', { schema }) },
      clients: { A: session(insert) },
      replay: '',
    });
  const message = await search().then(String, (error) => error.message);
  const statements = message.match(/^ {2}ALTER TABLE .*/gm);
  assert.equal(statements?.length, 2, message);
  const { replayed } = await search(statements.join('\n'));
  assert.equal(replayed?.returned.A, '2030-01-01 00:00:00,2030-01-02');
  assert.doesNotMatch(
    JSON.stringify(await server.query(insert)),
    /2030-01-01/,
    'Other sessions keep the real time.',
  );
});

test(
  'a connection through PgBouncer is refused with the way forward',
  needsPgBouncer,
  async (t) => {
    const shared = { db: onPostgres(await startPgBouncer(t, server.url), RESET) };
    await assert.rejects(
      race({ shared, clients: { A: session(read(1)) } }),
      /PgBouncer.*direct connection/,
    );
  },
);
