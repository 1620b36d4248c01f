// The second search, in which one write outside a transaction commits in a later step.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertNoRace, onPostgres, race } from '..';
import { type Database, startPostgres } from '../../real';
import { stopRealTime } from './real-time';
import { type Handles, read, RESET, SCHEMA, session, table, write } from './transaction';

let server: Database;
before(async () => {
  server = await startPostgres();
  await server.query(`${SCHEMA};
    CREATE TABLE address (id int, is_default bool);
    CREATE TABLE plan (active bool);
    CREATE TABLE tag (post int, name text);
    CREATE TABLE event (id bigserial, at timestamptz);
    CREATE TABLE seat (id serial, number int UNIQUE DEFERRABLE INITIALLY DEFERRED)`);
});
after(() => server.end());

const sharing = (reset = RESET) => ({ shared: { db: onPostgres(server.url, reset) } });
const send =
  (...queries: string[]) =>
  async ({ db }: Handles) => {
    for (const query of queries) await db.query(query);
  };
const isTrue = (condition: string) => ({
  property: async ({ db }: Handles) => (await db.query(`SELECT ${condition} AS ok`)).rows[0].ok,
});
const add = write(1, 'n + 1');

const makeDefault =
  (id: number) =>
  ({ db }: Handles) =>
    db.query('UPDATE address SET is_default = (id = $1) WHERE is_default OR id = $1', [id]);
const addresses = () => ({
  ...sharing('DELETE FROM address; INSERT INTO address VALUES (1, true), (2, false), (3, false)'),
  clients: { A: makeDefault(2), B: makeDefault(3) },
  atEnd: isTrue('(SELECT count(*) FROM address WHERE is_default) = 1'),
});
const replacePlan = send(
  'WITH old AS (UPDATE plan SET active = false WHERE active) INSERT INTO plan VALUES (true)',
);
const replaceTags = (name: string) =>
  send(`DELETE FROM tag WHERE post = 1; INSERT INTO tag VALUES (1, '${name}')`);
const createTable = send('CREATE TABLE IF NOT EXISTS created (id int)');
const addEvent = send('INSERT INTO event DEFAULT VALUES');

/** Returns the last id that it saw, and how many rows it saw. */
async function followEvents({ db }: Handles) {
  let [last, seen] = [0, 0];
  for (let poll = 0; poll < 2; poll += 1) {
    const { rows } = await db.query('SELECT id::int FROM event WHERE id > $1 ORDER BY id', [last]);
    last = rows.at(-1)?.id ?? last;
    seen += rows.length;
  }
  return { last, seen };
}

const RACY: Record<
  string,
  () => Parameters<typeof race<{ db: ReturnType<typeof onPostgres> }>>[0]
> = {
  'moving a default with one UPDATE': addresses,
  'replacing a row with a writable CTE': () => ({
    ...sharing('DELETE FROM plan; INSERT INTO plan VALUES (true)'),
    clients: { A: replacePlan, B: replacePlan },
    atEnd: isTrue('(SELECT count(*) FROM plan WHERE active) = 1'),
  }),
  'DELETE and INSERT in one query': () => ({
    ...sharing("DELETE FROM tag; INSERT INTO tag VALUES (1, 'old')"),
    clients: { A: replaceTags('a'), B: replaceTags('b') },
    atEnd: isTrue('(SELECT count(*) FROM tag) = 1'),
  }),
  'CREATE TABLE IF NOT EXISTS': () => ({
    ...sharing('DROP TABLE IF EXISTS created'),
    clients: { A: createTable, B: createTable },
  }),
  'following a serial column': () => ({
    ...sharing("DELETE FROM event; SELECT setval('event_id_seq', 1, false)"),
    clients: { A: addEvent, B: addEvent, C: followEvents },
    atEnd: {
      'no row is skipped': (_, { returned }) => {
        const { last, seen } = returned.C as { last: number; seen: number };
        return last === seen;
      },
    },
  }),
};

for (const [name, options] of Object.entries(RACY)) {
  test(`by default, a search finds the race in ${name}`, async () => {
    const without = await assertNoRace({ ...options(), slowCommits: 'none' });
    assert.match(
      `${without}`,
      /did not try races inside a statement or slow commits, and did not inject any faults/,
    );
    for (const merge of [false, true]) {
      const { ok, counterexample, orderings, slowCommits } = await race({ ...options(), merge });
      assert.equal(ok, false);
      assert.match(counterexample!.ordering, /^[^+]*\+[^+]*$/);
      assert.equal(orderings, without.orderings + slowCommits!.orderings);
      const replayed = await race({ ...options(), replay: counterexample!.ordering });
      assert.deepEqual(replayed.counterexample?.steps, counterexample!.steps);
    }
  });
}

test("whether the default search finds a race doesn't depend on the clients' names", async () => {
  const writer = send("INSERT INTO tag VALUES (2, 'audit')", 'INSERT INTO event DEFAULT VALUES');
  for (const reader of 'ABC') {
    const { counterexample } = await race({
      ...sharing("DELETE FROM tag; DELETE FROM event; SELECT setval('event_id_seq', 1, false)"),
      clients: { A: writer, B: writer, C: writer, [reader]: followEvents },
      upTo: 1,
      atEnd: {
        'no row is skipped': (_, { returned }) => {
          const { last, seen } = returned[reader] as { last: number; seen: number };
          return last === seen;
        },
      },
    });
    assert.ok(counterexample, reader);
  }
});

test('a counterexample shows the write, the wait and the commit', async () => {
  const text = `${await race(addresses())}`.replace(/UPDATE address.*?(\[\d]|…)/g, 'UPDATE');
  const steps = text.split('\n').filter((line) => !line.includes('↑'));
  assert.deepEqual(
    steps.slice(1, 6).map((line) => line.replace(/^ +0 ms +/, '')),
    [
      'Ordering A+B',
      'A db: UPDATE → 2 rows (not committed yet)',
      'B db: UPDATE has to wait',
      'A db: (autocommit) → done',
      'B db: receives the reply to UPDATE → 1 row',
    ],
  );
  assert.match(text, /A's query had a slow commit/);
});

test('a reader that follows a timestamp skips a row that commits while it sleeps', async () => {
  const B = async ({ db }: Handles) => {
    await new Promise((resolve) => setTimeout(resolve, 100));
    return (await db.query('SELECT FROM event WHERE at < now()')).rowCount;
  };
  const options = {
    ...sharing('DELETE FROM event'),
    clients: { A: send('INSERT INTO event (at) VALUES (now())'), B },
    atEnd: {
      'B saw all earlier rows': async (
        { db }: Handles,
        { returned }: { returned: { B?: unknown } },
      ) =>
        returned.B ===
        (await db.query("SELECT FROM event WHERE at < '2030-01-01 00:00:00.1Z'")).rowCount,
    },
  };
  await assertNoRace({ ...options, slowCommits: 'none' });
  assert.match((await race(options)).counterexample!.ordering, /^A\+T/);
});

test('a lock is held until a slow commit, unless it needs a real transaction', async () => {
  const outcomesOf = async (A: string, B: string) => {
    const outcomes = new Set();
    await assertNoRace({
      ...sharing(),
      clients: { A: session(A), B: session(B) },
      atEnd: { collect: (_, { returned }) => Boolean(outcomes.add(`${returned.A}|${returned.B}`)) },
    });
    return [...outcomes].sort();
  };
  const tryLock = 'SELECT pg_try_advisory_xact_lock(1)';
  assert.deepEqual(await outcomesOf(tryLock, tryLock), ['false|true', 'true|false', 'true|true']);
  const lock = `LOCK t NOWAIT; ${read(1)}`;
  assert.deepEqual(await outcomesOf(lock, lock), ['0|0', '0|55P03', '55P03|0']);
  assert.deepEqual(await outcomesOf('LOCK t', lock), ['25P01|0']);
});

test('orderings that were saved with 0.3.0 have no step for the commit of a single write', async () => {
  const conditional = 'INSERT INTO t SELECT 3, 0 WHERE NOT EXISTS (SELECT FROM t WHERE id = 3)';
  const clients = { A: send(add, conditional), B: send(add, read(1)) };
  const { replayed } = await assertNoRace({ ...sharing(), clients, replay: 'ABABA' });
  assert.deepEqual(
    replayed!.steps.map(({ move, request, reply }) => `${move} ${request!.split(' ')[0]} ${reply}`),
    [
      'A UPDATE 1 row',
      'B UPDATE 1 row',
      'A INSERT 1 row',
      'B SELECT { n: 2 }',
      'A (autocommit) done',
    ],
  );
});

test('a query that also truncates a table commits slowly under an invariant', async () => {
  const { counterexample } = await race({
    ...sharing("DELETE FROM plan; DELETE FROM tag; INSERT INTO tag VALUES (1, 'old')"),
    clients: {
      A: send("TRUNCATE plan; DELETE FROM tag WHERE post = 1; INSERT INTO tag VALUES (1, 'a')"),
      B: send("TRUNCATE event; DELETE FROM tag WHERE post = 1; INSERT INTO tag VALUES (1, 'b')"),
    },
    invariants: isTrue('(SELECT count(*) FROM plan, event) + (SELECT count(*) FROM tag) <= 1'),
  });
  assert.equal(counterexample?.ordering, 'A+B');
});

test('a commit that fails gives its error to the client', async () => {
  const take = session('INSERT INTO seat (number) VALUES (7)');
  const outcomes = new Set();
  const result = await assertNoRace({
    ...sharing('DELETE FROM seat'),
    clients: { A: take, B: take },
    atEnd: { collect: (_, { returned }) => Boolean(outcomes.add(`${returned.A}|${returned.B}`)) },
  });
  assert.deepEqual([...outcomes].sort(), ['23505|', '|23505']);
  assert.deepEqual(result.slowCommits, { orderings: 2, exhausted: true });
});

test('correct programs pass every ordering with a slow commit, with no gap or warning', async (t) => {
  const total = (sum: number) => isTrue(`(SELECT sum(n) FROM t) = ${sum}`);
  const both = ({ db }: Handles) => Promise.all([db.query(add), db.query(add)]);
  const noNegative = (lock: string) => ({
    property: async ({ db }: Handles) =>
      (await db.query(`SELECT n FROM t ${lock}`)).rows.every(({ n }) => n >= 0),
  });
  const ifNew = send(
    'INSERT INTO t VALUES (nextval($$seat_id_seq$$) * 0 + 1, 0) ON CONFLICT DO NOTHING',
  );
  const programs = {
    'three clients on one row': {
      clients: { A: send(add), B: send(add), C: send(add) },
      atEnd: total(3),
    },
    'Promise.all': { clients: { A: both, B: send(add) }, atEnd: total(3) },
    statement_timeout: {
      clients: { A: send(add), B: session("SET statement_timeout = '1s'", add) },
      atEnd: total(2),
    },
    VACUUM: { clients: { A: send('VACUUM t', add), B: send(add) }, atEnd: total(2) },
    'CREATE INDEX CONCURRENTLY': {
      clients: { A: send('CREATE INDEX CONCURRENTLY i ON t (n)', 'DROP INDEX i'), B: send(add) },
      atEnd: total(1),
    },
    'TRUNCATE under an invariant': {
      clients: { A: send('TRUNCATE t'), B: send(add) },
      invariants: noNegative(''),
    },
    'an invariant that locks rows': {
      clients: { A: send(add), B: send(add) },
      invariants: noNegative('FOR UPDATE'),
      atEnd: total(2),
    },
    'a write that only advances a sequence': { clients: { A: session(add), B: ifNew, C: ifNew } },
    'a transaction and a single write': {
      clients: { A: session('BEGIN', add, write(2, 'n + 1'), 'COMMIT'), B: send(add, add) },
      atEnd: total(4),
    },
  };
  for (const [name, program] of Object.entries(programs)) {
    await t.test(name, async () => {
      const result = await race({ ...sharing(), ...program, slowCommits: 'all' });
      const { ok, slowCommits, warnings } = result;
      assert.deepEqual([ok, slowCommits?.exhausted, warnings], [true, true, []], `${result}`);
      assert.ok(slowCommits!.orderings > 0);
    });
  }
});

test("CREATE INDEX CONCURRENTLY isn't taken to be stuck when it waits for race's own query", async () => {
  const A = send('CREATE INDEX CONCURRENTLY i ON t (n)', 'DROP INDEX i');
  // The mistake depended on timing, and affected about one search in three.
  for (let search = 0; search < 10; search += 1) {
    await assertNoRace({ ...sharing(), clients: { A, B: send(add) }, slowCommits: 'all' });
  }
});

test('other faults can happen during a slow commit', async () => {
  for (const faults of [
    { crashes: 1 },
    { disconnects: 1 },
    { lost: 1 },
    { delayed: 1 },
    { late: 1 },
  ]) {
    const client = async ({ db }: Handles) => {
      db.on('error', () => {});
      if (faults.disconnects) await db.query(read(2));
      await db.query(add);
    };
    const result = await assertNoRace({
      ...sharing(),
      clients: { A: client, B: client },
      faults,
      slowCommits: 'all',
      atEnd: {
        'each confirmed write counts': async (shared, { returned }) =>
          parseInt(await table(shared)) >= Object.keys(returned).length,
      },
    });
    assert.ok(result.slowCommits!.orderings > 2, JSON.stringify(faults));
  }
});

test("a write whose client has died during its slow commit isn't lost", async () => {
  const listening = (handles: Handles) => {
    handles.db.on('error', () => {});
    return send(add)(handles);
  };
  // Without a listener, losing the second connection ends the process.
  const exiting = async (handles: Handles) => {
    const other = await handles.db.connect();
    await Promise.all([handles.db.query(add), other.query('SELECT 1')]);
  };
  const cases = [
    { A: listening, faults: { crashes: 1 } },
    { A: listening, faults: { disconnects: 1 } },
    { A: exiting, faults: { lost: 1 } },
  ];
  for (const { A, faults } of cases) {
    const B = ({ db }: Handles) =>
      db
        .on('error', () => {})
        .query(`${read(1)} FOR UPDATE SKIP LOCKED`)
        .then(({ rowCount }) => rowCount);
    await assertNoRace({
      ...sharing(),
      clients: { A, B },
      faults,
      slowCommits: 'all',
      atEnd: {
        'a skipped row was written': async (shared, { returned }) =>
          returned.B !== 0 || (await table(shared)) === '1,0',
      },
    });
  }
});

test('an invariant that reads twice and locks rows sees one state', async () => {
  const isStable = async ({ db }: Handles) =>
    (await db.query(read(1))).rows[0].n === (await db.query(`${read(1)} FOR SHARE`)).rows[0].n;
  await assertNoRace({
    ...sharing(),
    clients: { A: send(add), B: send(add) },
    invariants: { isStable },
  });
});

const separateRows = (writes: number) => ({
  ...sharing(),
  clients: {
    A: send(...Array(writes).fill(add)),
    B: send(...Array(writes).fill(write(2, 'n + 1'))),
  },
});

test("'all' plays each ordering once in which something happens before the commit", async () => {
  // For each of the 4 writes, its client's 3 steps interleave with the other's 2 in 10 ways. In 6 of
  // those, the commit directly follows the write.
  for (const merge of [false, true]) {
    const result = await assertNoRace({ ...separateRows(2), slowCommits: 'all', merge });
    assert.equal(result.orderings, 6);
    assert.deepEqual(result.slowCommits, { orderings: 4 * (10 - 6), exhausted: true });
    assert.match(
      `${result}`,
      /also tried 16 orderings with a slow commit\. It did not try races inside a statement, and did not inject any other faults\./,
    );
  }
  const bounded = (upTo: number) => assertNoRace({ ...separateRows(2), slowCommits: 'all', upTo });
  assert.deepEqual((await bounded(0)).slowCommits, { orderings: 0, exhausted: true });
  assert.deepEqual((await bounded(1)).slowCommits, { orderings: 4, exhausted: true });
});

test('the default search is short and repeatable, and says that it left some out', async () => {
  const [first, second] = [
    await assertNoRace(separateRows(4)),
    await assertNoRace(separateRows(4)),
  ];
  assert.deepEqual(
    [first.orderings, first.exhausted, first.slowCommits!.exhausted],
    [70, true, false],
  );
  assert.ok(first.slowCommits!.orderings > 8 && first.slowCommits!.orderings < 70);
  assert.deepEqual(second.slowCommits, first.slowCommits);
  assert.match(
    `${first}`,
    /did not try races inside a statement or the remaining orderings with a slow commit \(.*'all'\), and/,
  );
});

test('a read costs the second search only one run', async () => {
  let runs = 0;
  const reads = Array(3).fill(read(1));
  const A = (handles: Handles) => ((runs += 1), send(...reads)(handles));
  const options = { ...sharing(), clients: { A, B: send(...reads) } };
  await race({ ...options, slowCommits: 'none' });
  const ordinary = runs;
  assert.deepEqual((await race(options)).slowCommits, { orderings: 0, exhausted: true });
  assert.equal(runs - ordinary, ordinary + 1);
});

test("a limit ends the default search with a warning, but fails 'all'", async () => {
  const limited = { ...separateRows(2), maxOrderings: 10 };
  const result = await assertNoRace(limited);
  assert.deepEqual([result.orderings, result.stoppedBy], [6, undefined]);
  assert.deepEqual(result.warnings, [
    'The search for slow commits ended early. It reached maxOrderings.',
  ]);
  const all = await race({ ...limited, slowCommits: 'all' });
  assert.deepEqual([all.ok, all.stoppedBy], [false, 'maxOrderings']);
  assert.match(
    `${all}`,
    /no failure in 6 orderings, or in the 2 orderings with a slow commit that it tried\./,
  );
  assert.doesNotMatch(`${all}`, /merge/);

  const tight = await assertNoRace({ ...separateRows(2), maxSteps: 4, slowCommits: 'all' });
  assert.equal(tight.slowCommits!.exhausted, true);
});

/** B reacts only in a run with a slow commit, because that is when it finds the row locked. */
const ifLocked = (react: (handles: Handles) => Promise<unknown>) => ({
  ...sharing(),
  clients: {
    A: send(add),
    B: async (handles: Handles) => {
      const { rowCount } = await handles.db.query(`${read(1)} FOR UPDATE SKIP LOCKED`);
      if (rowCount === 0) await react(handles);
    },
  },
});

const spin = async ({ db }: Handles) => {
  while ((await db.query(`${read(1)} FOR UPDATE SKIP LOCKED`)).rowCount === 0);
};

test('a client that polls until the commit gets it soon in the default search', async () => {
  const { slowCommits, warnings } = await assertNoRace(ifLocked(spin));
  assert.deepEqual(
    [slowCommits!.orderings > 0, slowCommits!.exhausted, warnings],
    [true, false, []],
  );
});

test('the default search plays fewer runs than the first, in case the reset is slow', async () => {
  let runs = 0;
  const { clients, shared } = separateRows(2);
  const options = {
    shared,
    clients: { ...clients, A: (handles: Handles) => ((runs += 1), clients.A(handles)) },
  };
  await race({ ...options, slowCommits: 'none' });
  const ordinary = runs;
  await race(options);
  assert.ok(runs - 2 * ordinary < ordinary, `${runs} and ${ordinary}`);
});

test('an endless run, a gap or maxMs in the default search leaves the pass', async (t) => {
  const cases: [object, RegExp][] = [
    [{ ...ifLocked(spin), maxSteps: 3 }, /ended early\. It reached maxSteps/],
    [ifLocked(send('BEGIN', 'COMMIT')), /ended early\. pool\.query began a transaction/],
  ];
  for (const [options, warning] of cases) {
    assert.match(
      (await assertNoRace({ ...ifLocked(send()), ...options })).warnings.join(),
      warning,
    );
    assert.equal((await race({ ...ifLocked(send()), ...options, slowCommits: 'all' })).ok, false);
  }

  // The property hangs in the first run with a slow commit, and only then does the time run out.
  const advanceMs = stopRealTime(t);
  const maxMs = 1_000;
  const hanging = {
    ...sharing(),
    clients: { A: send(add), B: session(`${read(1)} FOR UPDATE SKIP LOCKED`) },
    atEnd: {
      hang: (_: unknown, { returned }: { returned: { B?: unknown } }) =>
        returned.B !== '' || new Promise<boolean>(() => advanceMs(maxMs)),
    },
    maxMs,
  };
  assert.match((await assertNoRace(hanging)).warnings.join(), /ended early\. It reached maxMs/);
});

test('a slow commit that has nothing to commit is refused in a replay', async () => {
  const options = { ...sharing(), clients: { A: send(read(1)), B: send(add) } };
  await assert.rejects(race({ ...options, replay: 'A+B' }), /move 1, A\+, isn't possible/);
  await assert.rejects(race({ ...separateRows(2), replay: 'A+B+' }), /move 2, B\+, isn't possible/);
  await assert.rejects(
    race({ ...options, slowCommits: true as never }),
    /slowCommits must be 'simplest', 'all' or 'none', not true/,
  );
});
