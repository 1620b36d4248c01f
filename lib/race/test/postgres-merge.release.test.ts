// A search that merges the states of PostgreSQL has to give the same result as one that doesn't.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { onPostgres, race, type RaceOptions, type RaceResult } from '..';
import { type Database, startPostgres } from '../../real';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { createPrograms, QUERIES, runProgram, seededPick } from './postgres-programs';
import { type Handles, read, RESET, SCHEMA, session, table, write } from './transaction';

stopTrackingPromises();

type Shared = { db: ReturnType<typeof onPostgres> };

let server: Database;
let shared: Shared;
before(async () => {
  server = await startPostgres();
  const schema = `${SCHEMA}; CREATE TABLE IF NOT EXISTS log (id serial, name text)`;
  const reset = `${RESET}; DELETE FROM log; SELECT setval('log_id_seq', 1)`;
  shared = { db: onPostgres(server.url, reset, { schema }) };
});
after(() => server.end());

function summaryOf({
  ok,
  orderings,
  violations,
  exhausted,
  sometimes,
  counterexample,
}: RaceResult) {
  return { ok, orderings, violations, exhausted, sometimes, ordering: counterexample?.ordering };
}

/** Returns the merged result, after comparing it with the unmerged one. */
async function compare(options: Omit<RaceOptions<Shared>, 'shared'>, message?: string) {
  const common = { shared, ...options, maxMs: Infinity, onProgress: () => {} };
  const merged = await race({ ...common, merge: true });
  assert.deepEqual(summaryOf(merged), summaryOf(await race(common)), message);
  return merged;
}

test('merged and unmerged searches agree on seeded programs', async (t) => {
  const queries = [
    ...QUERIES,
    ...QUERIES,
    'SELECT pg_try_advisory_xact_lock(1)::int AS n',
    `${read(1)} FOR UPDATE SKIP LOCKED`,
    'SELECT extract(second FROM now())::int AS n',
    "SELECT nextval('log_id_seq')::int AS n",
    "SET default_transaction_isolation = 'repeatable read'",
  ];
  const faults = [{}, { lost: 1 }, { disconnects: 1 }, { crashes: 1 }, { delayed: 1 }, { late: 1 }];
  const results: RaceResult[] = [];
  for (let seed = 1; seed <= 14; seed += 1) {
    const pick = seededPick(seed);
    const programs = createPrograms(pick, queries);
    const client = ({ db }: Handles, name: string) => runProgram(programs[name as 'A' | 'B'], db);
    const clients = { A: client, B: client };
    // The property is that the rows end up as they do when A runs before B.
    let serial = '';
    const record = async (views: Handles) => Boolean((serial = await table(views)));
    await race({ shared, clients, atEnd: { record }, replay: '' });
    const options = {
      clients,
      faults: [...faults, { pauses: [1000] }][seed % 7],
      atEnd: { rows: async (views: Handles) => (await table(views)) === serial },
      countAll: pick([true, true, false]),
    };
    results.push(
      await compare(
        {
          ...options,
          sometimes: { 'A saw 1': (_, { returned }) => `${returned.A}`.includes('1') },
        },
        `Seed ${seed}: ${JSON.stringify(programs)}`,
      ),
    );
  }
  const failed = results.filter(({ violations }) => violations > 0).length;
  const saving = results.filter(
    ({ merged, orderings }) => merged && merged.runs < orderings,
  ).length;
  t.diagnostic(`${failed} programs failed, and merging saved runs in ${saving}.`);
  assert.ok(failed >= 3 && failed <= 12 && saving >= 7);
  assert.deepEqual(
    results.filter(({ merged, gaps }) => !merged && gaps.length === 0).map(String),
    [],
  );
});

test('equal rows are not merged while a session holds a snapshot, a lock or a setting', async () => {
  const snapshot = session('BEGIN ISOLATION LEVEL REPEATABLE READ', 'SELECT', read(1), 'COMMIT');
  const tryLock = session('SELECT FROM pg_try_advisory_lock(1)', 'SELECT pg_advisory_unlock(1)');
  const setting = session(
    `SELECT FROM set_config('my.n', (${read(1)})::text, false)`,
    "SELECT current_setting('my.n')",
  );
  const clock = session('BEGIN', 'SELECT extract(second FROM now())::int', 'COMMIT');
  for (const A of [snapshot, tryLock, setting, clock]) {
    const { merged, violations } = await compare({
      clients: { A, B: A === tryLock ? A : session(write(1, 1)) },
      faults: A === clock ? { pauses: [1000], late: 1 } : {},
      atEnd: { first: (_, { returned }) => ['0', 'true'].includes(`${returned.A}`) },
      countAll: true,
    });
    assert.ok(merged && violations > 0);
  }
});

test('a query that sees more than a sorted dump makes the search play every ordering', async () => {
  const insert = (name: string) => `INSERT INTO log VALUES (0, '${name}')`;
  const same = 'INSERT INTO log DEFAULT VALUES';
  const cases: [A: string[], B: string, cause: RegExp][] = [
    [[insert('A'), 'SELECT name FROM log'], insert('B'), /physical order/],
    [[insert('A'), 'SELECT name FROM log LIMIT 1'], insert('B'), /physical order/],
    [[insert('A'), "SELECT string_agg(name, '') FROM log"], insert('B'), /physical order/],
    [[same, 'SELECT lastval()'], same, /state that isn't in the rows/],
  ];
  for (const [A, B, cause] of cases) {
    const { merged, warnings, violations } = await compare({
      clients: { A: session(...A), B: session(B) },
      atEnd: { 'A was first': (_, { returned }) => /^[A2]/.test(`${returned.A}`) },
      countAll: true,
    });
    assert.deepEqual([merged, violations], [undefined, 1]);
    assert.match(warnings.join(), cause);
  }
  const byKey = session(`${read(1)} LIMIT 1`, write(2, 'n + 1'));
  assert.ok((await compare({ clients: { A: byKey, B: byKey } })).merged);
});

test('a SKIP LOCKED queue with three workers takes a twentieth of the runs', async () => {
  const worker =
    (lock: string) =>
    async ({ db }: Handles) => {
      const client = await db.connect();
      await client.query('BEGIN');
      const { rows } = await client.query(
        `SELECT id FROM t WHERE n = 0 ORDER BY id LIMIT 1 ${lock}`,
      );
      await client.query(write(rows[0].id, 'n + 1'));
      await client.query('COMMIT');
      client.release();
    };
  const options = (A: (handles: Handles) => unknown) => ({
    shared: { db: onPostgres(server.url, `${RESET}, (3, 0)`) },
    clients: { A, B: A, C: A },
    atEnd: { 'each job runs once': async (views: Handles) => (await table(views)) === '1,1,1' },
  });
  assert.equal((await compare(options(worker('')))).violations, 1);
  const { ok, orderings, merged } = await race({
    ...options(worker('FOR UPDATE SKIP LOCKED')),
    merge: true,
    maxMs: Infinity,
    onProgress: () => {},
  });
  // Three clients of four requests have 12! / (4! 4! 4!) orderings.
  assert.deepEqual([ok, orderings], [true, 34_650]);
  assert.ok(merged!.runs <= orderings / 20, `The search played ${merged!.runs} runs.`);
});
