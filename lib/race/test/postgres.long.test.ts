import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, Pool, Query } from 'pg';
import { assertNoRace, onPostgres, race, type RaceOptions, type RaceOutcome } from '..';
import { type Database, startPostgres } from '../../real';
import { type Handles, read, RESET, SCHEMA, session, table, write } from './transaction';

type Shared = { db: ReturnType<typeof onPostgres> };

let server: Database;
let shared: Shared;
before(async () => {
  server = await startPostgres();
  shared = { db: onPostgres(server.url, RESET, { schema: SCHEMA }) };
});
after(() => server.end());

const twice = (A: (handles: Handles) => unknown) => ({ shared, clients: { A, B: A } });
const endsAs = (rows: string) => ({
  rows: async (views: Handles) => (await table(views)) === rows,
});
const somebodyGets = (code: string) => ({
  [code]: (_: unknown, { returned }: RaceOutcome) => Object.values(returned).includes(code),
});
const add = (id: number) => write(id, 'n + 1');
const oppositeUpdates = {
  A: session(`BEGIN; ${add(1)}`, add(2), 'COMMIT'),
  B: session(`BEGIN; ${add(2)}`, add(1), 'COMMIT'),
};

async function returnedBy(
  A: (handles: Handles) => unknown,
  more: Partial<RaceOptions<Shared>> = {},
) {
  const { replayed } = await assertNoRace({ shared, clients: { A }, replay: '', ...more });
  return replayed?.returned.A;
}

test('SELECT, then UPDATE loses an update in 4 of 6 orderings', async () => {
  const options = twice(async ({ db }) => {
    const { rows } = await db.query({ name: 'prepared', text: read(1) });
    await db.query(write(1, '$1'), [rows[0].n + 1]);
  });
  const result = await race({ ...options, atEnd: endsAs('2,0'), countAll: true });
  assert.deepEqual([result.violations, result.orderings], [4, 6]);
  assert.match(`${result}`, /B db: UPDATE t SET n = \$1 WHERE id = 1 \[1\] → 1 row/);
});

test("the pool is the driver's own, with callbacks and errors", async () => {
  const seen = await returnedBy(async ({ db }) => {
    const client = await db.connect();
    const rows = await new Promise((done) =>
      client.query(read(1), (_, result) => done(result.rows)),
    );
    client.release();
    const code = await db.query('SELECT 1 / 0').catch((error) => error.code);
    await db.end();
    return [db instanceof Pool, client instanceof Client, rows, code];
  });
  assert.deepEqual(seen, [true, true, [{ n: 0 }], '22012']);
});

test('a statement waits for a lock, and is answered by the step that releases it', async () => {
  const options = twice(session(`BEGIN; ${read(1)} FOR UPDATE`, add(1), 'COMMIT'));
  assert.equal((await assertNoRace({ ...options, atEnd: endsAs('2,0') })).orderings, 6);
  const text = `${await race({ ...options, replay: 'ABAA' })}`;
  assert.match(
    text,
    /B db: .* has to wait\n.*\n.*COMMIT.*\n.*B db: receives the reply .* → { n: 1 }/,
  );
});

test('opposite updates deadlock in 8 of 12 orderings, also without a superuser', async () => {
  await server.query("CREATE ROLE plain LOGIN PASSWORD 'plain'");
  await server.query('CREATE DATABASE plain OWNER plain');
  const plain = Object.assign(new URL(server.url), {
    username: 'plain',
    password: 'plain',
    pathname: '/plain',
  });
  for (const url of [server.url, plain.href]) {
    const { sometimes, orderings } = await assertNoRace({
      shared: { db: onPostgres(url, RESET, { schema: SCHEMA }) },
      clients: oppositeUpdates,
      sometimes: somebodyGets('40P01'),
    });
    assert.deepEqual([sometimes['40P01'], orderings], [8, 12]);
  }
});

test('serialization failures reach the client, and a deferrable transaction waits', async () => {
  const A = session(`BEGIN ISOLATION LEVEL SERIALIZABLE; ${read(1)}`, add(1), 'COMMIT');
  await assertNoRace({ ...twice(A), sometimes: somebodyGets('40001') });
  const B = session(`BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE; ${read(1)}; COMMIT`);
  assert.match(`${await race({ shared, clients: { A, B }, replay: 'AB' })}`, /has to wait/);
});

test('a lock that nobody releases is a failure, and a crash or a disconnect releases it', async () => {
  const options = twice(session('SELECT pg_advisory_lock(1)', add(1)));
  const { counterexample } = await race(options);
  assert.deepEqual(counterexample?.failure, { kind: 'stuck', clients: ['B'] });
  for (const replay of ['ABA!', 'ABA#', 'ABA-']) {
    const faults = { crashes: 1, disconnects: 1, lost: 1 };
    await assertNoRace({ ...options, faults, replay, atEnd: endsAs('1,0') });
  }
});

test('a COMMIT whose reply is lost has happened, and so has the waiting UPDATE of a dead client', async () => {
  const clients = { A: session(`BEGIN; ${add(1)}`, 'COMMIT'), B: session(add(1)) };
  const options = { shared, clients, faults: { lost: 1, crashes: 1, late: 1, disconnects: 1 } };
  for (const [replay, rows] of Object.entries({ 'AA?': '2,0', 'AA-': '1,0', 'ABB!': '2,0' })) {
    await assertNoRace({ ...options, replay, atEnd: endsAs(rows) });
  }
  await assertNoRace({ ...options, upTo: 2 });
});

test("it's no pass when the server decides: two woken at once, a timeout, a queue to reorder", async () => {
  const insert = 'INSERT INTO t VALUES (3, 0)';
  const lock = (key: number, mode = '') => `SELECT pg_advisory_xact_lock${mode}(${key})`;
  const cases: [Omit<RaceOptions<Shared>, 'shared'>, RegExp][] = [
    [
      {
        clients: {
          A: session(`BEGIN; ${insert}`, 'ROLLBACK'),
          B: session(insert),
          C: session(insert),
        },
      },
      /woke several/,
    ],
    [twice(session(`BEGIN; SET LOCAL lock_timeout = '1h'; ${add(1)}`, 'COMMIT')), /lock_timeout/],
    [
      {
        clients: {
          A: session(`BEGIN; ${lock(1, '_shared')}`, lock(2), 'COMMIT'),
          B: session(lock(1)),
          C: session(`BEGIN; ${lock(2)}`, lock(1, '_shared'), 'COMMIT'),
        },
        replay: 'ABCCA',
      },
      /reordering the queue/,
    ],
  ];
  for (const [options, gap] of cases) {
    const result = await race({ shared, ...options });
    assert.deepEqual([result.ok, result.exhausted], [false, false]);
    assert.match(`${result}`, gap);
  }
  const queues = session(`BEGIN; ${lock(1)}`, 'COMMIT');
  await assertNoRace({ shared, clients: { A: queues, B: queues, C: queues } });
});

test('a query that reads and writes races with another until it has committed', async () => {
  const insert = 'INSERT INTO t SELECT 3, 0 WHERE NOT EXISTS (SELECT FROM t WHERE id = 3)';
  const { counterexample } = await race(twice(({ db }) => db.query(insert)));
  assert.match(`${counterexample?.steps.map(({ reply }) => reply)}`, /duplicate key/);

  const isSafe = async (...queries: string[]) =>
    (await race({ ...twice(session(...queries)), atEnd: endsAs('2,0') })).ok;
  const locking = write(1, `(${read(1)} FOR UPDATE) + 1`);
  assert.equal(await isSafe(write(1, `(${read(1)}) + 1`)), false);
  assert.equal(await isSafe(locking), true);
  assert.equal(await isSafe('BEGIN', locking, 'ROLLBACK', add(1)), true);

  for (const [replay, rows] of Object.entries({ 'A-': '0,0', 'AA-': '0,0', 'AA?': '1,0' })) {
    const A = ({ db }: Handles) => db.query(locking).catch(() => 'lost');
    const options = { shared, clients: { A }, replay, faults: { lost: 1 }, atEnd: endsAs(rows) };
    const { violations, replayed } = await race(options);
    assert.deepEqual([violations, replayed?.returned.A], [0, 'lost'], replay);
  }
});

test('a pass says that it has not looked into stored functions', async () => {
  await server.query(`CREATE FUNCTION bump() RETURNS void LANGUAGE sql AS '${add(1)}'`);
  const result = await race(twice(session('SELECT bump()')));
  await server.query('DROP FUNCTION bump');
  assert.match(`${result}`, /stored function.*bump/);
});

test("it's no pass if pool.query begins a transaction or takes a session's lock", async () => {
  const through = (...queries: string[]) =>
    race(
      twice(async ({ db }) => {
        for (const query of queries) await db.query(query);
      }),
    );
  for (const result of [
    await through('BEGIN', 'COMMIT'),
    await through('SELECT pg_try_advisory_lock(1)', 'SELECT pg_advisory_unlock(1)'),
  ]) {
    assert.equal(result.ok, false);
    assert.match(`${result}`, /pool.connect/);
  }
  assert.ok((await through(`BEGIN; SELECT pg_advisory_xact_lock(1); ${add(1)}; COMMIT`)).ok);
});

test('the real clock is refused in its other spellings', async () => {
  for (const now of ["timestamptz 'now'", "CAST('now' AS timestamp)", '"pg_catalog"."now"()']) {
    await assert.rejects(returnedBy(session(`SELECT ${now}`)), /real clock/, now);
  }
  assert.equal(await returnedBy(session("SELECT 'now' AS word")), 'now');
  const query = { text: read(1), query_timeout: 60_000 };
  await assert.rejects(
    returnedBy(({ db }) => db.query(query)),
    /query_timeout/,
  );
});

test('time is simulated: now() is the start of the transaction, clock_timestamp() goes on', async () => {
  const seen = await returnedBy(async ({ db }) => {
    const start = Date.now();
    const client = await db.connect();
    await sleep(29_999);
    await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
    await sleep(1);
    const sql = "SELECT now(), CURRENT_TIMESTAMP(3), clock_timestamp(), 'current_date' AS text";
    const [{ text, ...times }] = (await client.query(sql)).rows;
    return [text, ...Object.entries(times).map(([name, at]) => `${name} ${Number(at) - start}`)];
  });
  assert.deepEqual(seen, [
    'current_date',
    'now 29999',
    'current_timestamp 29999',
    'clock_timestamp 30000',
  ]);
});

test('a default on the real clock is refused, unless it is allowed or comes from the schema', async () => {
  const schema = `DROP TABLE IF EXISTS log;
    CREATE TABLE log (a timestamptz DEFAULT now(), b timestamptz DEFAULT CURRENT_TIMESTAMP)`;
  const insert = 'INSERT INTO log DEFAULT VALUES RETURNING a = now() AND b = now() AS agrees';
  const agrees = (options: object) =>
    returnedBy(session(insert), { shared: { db: onPostgres(server.url, '', options) } });
  await server.query(schema);
  await assert.rejects(agrees({}), /real clock.*: log.a, log.b/);
  assert.equal(await agrees({ allowRealTime: true }), 'false');
  assert.equal(await agrees({ schema }), 'true');
  assert.deepEqual(await server.query(insert), [{ agrees: true }], 'others get the real time');
  await server.query('DROP TABLE log');
});

test('only the given reset runs, and nothing of race stays behind', async () => {
  await server.query('CREATE TABLE precious AS SELECT 1 AS n');
  await race({ shared, clients: oppositeUpdates, maxMs: 20 });
  const left = await server.query(`SELECT n, to_regnamespace('lease_lab_race') AS schema,
    (SELECT count(*)::int FROM pg_locks WHERE locktype = 'advisory') AS locks FROM precious`);
  assert.deepEqual(left, [{ n: 1, schema: null, locks: 0 }]);
});

test('a bad set-up is refused with its cause', async () => {
  assert.throws(() => onPostgres(undefined as never, RESET), /needs the URL/);
  assert.throws(() => onPostgres('postgres://example.invalid', RESET), /name the database/);
  assert.throws(() => onPostgres(server.url, undefined as never), /restores the initial rows/);
  const cases: [Shared, RegExp][] = [
    [{ db: onPostgres(server.url, 'DELETE FROM typo') }, /The reset fails: relation "typo"/],
    [{ db: onPostgres(server.url, 'BEGIN') }, /leaves a transaction open/],
    [{ db: onPostgres(`${server.url}_typo`, '') }, /Can't connect .* does not exist/],
    [{ ...shared, again: shared.db } as Shared, /Another race/],
  ];
  for (const [bad, reason] of cases) {
    await assert.rejects(race({ ...twice(session(add(1))), shared: bad }), reason);
  }
});

test('a reset that misses a table is refused when that changes what clients send', async () => {
  const claim = 'INSERT INTO claims VALUES (1) ON CONFLICT DO NOTHING RETURNING id';
  const schema = `${SCHEMA}; CREATE TABLE claims (id int PRIMARY KEY)`;
  const search = race({
    ...twice(async ({ db }) => (await db.query(claim)).rowCount && db.query(add(1))),
    shared: { db: onPostgres(server.url, RESET, { schema }) },
  });
  await assert.rejects(search, /Not repeatable.*may hide a race in the next search/);
});

test("what isn't supported is refused by name, but not within a string", async () => {
  const cases = {
    LISTEN: 'LISTEN news',
    pg_sleep: 'SELECT pg_sleep(1)',
    search_path: 'SET search_path = public',
  };
  for (const [name, query] of Object.entries(cases)) {
    await assert.rejects(returnedBy(session(query)), new RegExp(`doesn't support ${name}, which`));
    assert.equal(await returnedBy(session(`SELECT '${query}'`)), query);
  }
  await assert.rejects(
    returnedBy(async ({ db }) => (await db.connect()).query(new Query(read(1)))),
    /cursors and streams/,
  );
});

test('a session that the server ends stops the search, and is no pass', async () => {
  const kill =
    "SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity WHERE query = 'SELECT 42'";
  const search = race({
    ...twice((handles) => session('SELECT 42', add(1))(handles).catch(() => {})),
    invariants: { kill: () => server.query(kill).then(() => true) },
  });
  await assert.rejects(search, /failed in mid-search/);
});

test('a report marks the last commit to the table that the property reads', async () => {
  const options = twice(session('BEGIN', write(1, '1'), 'COMMIT', read(1)));
  const result = await race({ ...options, atEnd: endsAs('2,0'), replay: 'AAAABBBB' });
  assert.deepEqual(result.counterexample?.evidence?.lastWrite, {
    step: 6,
    resource: 'db',
    name: 't',
  });
  assert.match(`${result}`, /At the end of the run, db replied to ".*" with \{ .*n: 1 \}/);
});

test('a report shows who holds an advisory lock, even while a table is locked', async () => {
  const lock = 'SELECT pg_advisory_xact_lock(-42)';
  const options = twice(session(`BEGIN; ${lock}; LOCK t`, 'COMMIT'));
  const { replayed } = await assertNoRace({ ...options, replay: 'ABA' });
  assert.deepEqual(
    replayed?.steps.map(({ locks = [] }) => locks.map((each) => `${each.holder} ${each.change}`)),
    [['A acquired'], [], ['A ended'], ['B acquired'], ['B ended']],
  );
  assert.equal(replayed?.steps[0].locks?.[0].name, 'advisory lock -42');
});
