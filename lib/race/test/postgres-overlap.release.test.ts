// Two queries can overlap on a real server, because the second can run before the first has
// committed. By default, race has to explore every outcome of that, or it could pass a wrong program.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Pool } from 'pg';
import { onPostgres, race } from '..';
import { type Database, startPostgres } from '../../real';
import { type Name, outcomeOf, Overlapper, replyTo } from './postgres-overlapper';
import { createPair, type Pair, queryOf, RESET } from './postgres-pairs';

/**
 * To look further for a false pass, raise `PAIRS`. To repeat a failure, start at its seed. A seed
 * may reach a limit that the manual states: race doesn't hold back a query that only reads, so it
 * misses the error of a `LOCK … NOWAIT` that collides with such a query.
 */
const FIRST_SEED = 1;
const PAIRS = 240;
/** A search costs more than the real runs, so most pairs with only serial outcomes don't get one. */
const SERIAL_PAIRS_PER_SEARCH = 8;

/** Class 42 means invalid SQL, except for the codes which say that an object already exists. */
const INVALID_SQL = /error 42(?!701|710|P07)/;

/** These are reduced from pairs that the grammar generates too rarely to be among the usual seeds. */
const RARE_PAIRS: [name: string, A: string, B: string, isolation?: string][] = [
  [
    'an advisory lock that is held until the commit',
    'SELECT pg_advisory_xact_lock(1)',
    'UPDATE child SET n = 1 WHERE id = 1 AND pg_try_advisory_xact_lock(1)',
  ],
  [
    'a query that truncates one table and writes to another',
    'TRUNCATE log; DELETE FROM child; INSERT INTO child (id) VALUES (7)',
    'DELETE FROM child; INSERT INTO child (id) VALUES (8)',
  ],
  [
    'a snapshot that is older than a TRUNCATE',
    'TRUNCATE child; INSERT INTO child (grp) VALUES (1)',
    'SELECT count(*) FROM child',
    'repeatable read',
  ],
  [
    'a table lock of a write that changes no row',
    'UPDATE child SET n = 1 WHERE false',
    'LOCK child NOWAIT; SELECT 1',
  ],
  ['LOCK outside a transaction', 'LOCK child', 'SELECT 1'],
];

let server: Database;
let real: Overlapper;
before(async () => {
  server = await startPostgres();
  // Each search opens several connections, and hashing the password would take much of its time.
  const { password } = new URL(server.url);
  await server.query(`SET scram_iterations = 1; ALTER ROLE CURRENT_USER PASSWORD '${password}'`);
  real = new Overlapper(server.url);
  await real.connect();
});
after(async () => {
  await real.end();
  await server.end();
});

/** Installs a pair, and returns its outcomes on the real server. */
async function realOutcomes(pair: Pair): Promise<{ seen: string[]; isRacy: boolean }> {
  await real.install(pair);
  const serial = await real.outcomes(pair, 'none');
  const seen = [...new Set([...serial, ...(await real.outcomes(pair, 'first'))])];
  assert.doesNotMatch(seen.join(), INVALID_SQL, `${describe(pair)}\n${seen[0]}`);
  return { seen, isRacy: without(seen, serial).length > 0 };
}

async function exploredOutcomes(pair: Pair, slowCommits?: 'none'): Promise<string[]> {
  const url = new URL(server.url);
  const isolation = pair.isolation.replace(' ', '\\ ');
  url.searchParams.set('options', `-c default_transaction_isolation=${isolation}`);
  const client = ({ db }: { db: Pool }, name: string) =>
    replyTo(db, pair[name as Name].text, pair[name as Name].values);
  const outcomes = new Set<string>();
  const result = await race({
    shared: { db: onPostgres(url.href, RESET) },
    clients: { A: client, B: client },
    atEnd: {
      async record({ db }, { returned }) {
        outcomes.add(await outcomeOf(db, returned));
        return true;
      },
    },
    slowCommits,
  });
  assert.ok(result.ok, `${result}\n${describe(pair)}`);
  return [...outcomes];
}

function without(outcomes: string[], others: string[]): string[] {
  return outcomes.filter((outcome) => !others.includes(outcome));
}

function describe({ seed, isolation, definitions, A, B }: Pair): string {
  return [
    `${seed === undefined ? 'A fixed pair' : `Seed ${seed}`}, at ${isolation}:`,
    ...definitions,
    `A: ${A.text} ${JSON.stringify(A.values)}`,
    `B: ${B.text} ${JSON.stringify(B.values)}`,
  ].join('\n  ');
}

/**
 * A commit releases its locks one by one. If a query waits for one of them and then tries an advisory
 * lock, timing decides whether that lock is free yet, so the installed pair can't be compared.
 */
function dependsOnTiming(pair: Pair): boolean {
  const sql = describe(pair);
  return real.hasWaited && sql.includes('pg_try_advisory') && /advisory.*advisory/s.test(sql);
}

/** Compares race with the real server, on the installed pair. Returns a report if they differ. */
async function findMismatch(pair: Pair, seen: string[]): Promise<string | undefined> {
  const explored = await exploredOutcomes(pair);
  // race may also give both queries a commit step, although it doesn't have to.
  let unreal = without(explored, seen);
  if (unreal.length > 0) unreal = without(unreal, await real.outcomes(pair, 'both'));
  const problems = [
    ...without(seen, explored).map((outcome) => `Only the real server reached ${outcome}`),
    ...unreal.map((outcome) => `Only race reached ${outcome}`),
  ];
  return problems.length > 0 ? [describe(pair), ...problems].join('\n  ') : undefined;
}

test('race explores exactly the outcomes that two overlapping queries have on a real server', async (t) => {
  const mismatches: string[] = [];
  let [racy, searched] = [0, 0];
  for (let seed = FIRST_SEED; seed < FIRST_SEED + PAIRS; seed += 1) {
    const pair = createPair(seed);
    const { seen, isRacy } = await realOutcomes(pair);
    if (dependsOnTiming(pair)) continue;
    if (isRacy) racy += 1;
    else if (seed % SERIAL_PAIRS_PER_SEARCH !== 0) continue;
    searched += 1;
    const mismatch = await findMismatch(pair, seen);
    if (mismatch) mismatches.push(mismatch);
  }
  t.diagnostic(`Of ${PAIRS} pairs, ${racy} had a race, and ${searched} were searched.`);
  assert.ok(mismatches.length === 0, mismatches.join('\n'));
  assert.ok(racy >= PAIRS / 10, `Only ${racy} pairs had an outcome that neither serial order has.`);
});

test("the same comparison finds outcomes that race misses with slowCommits: 'none'", async () => {
  let missed = 0;
  for (let seed = FIRST_SEED; missed < 3; seed += 1) {
    assert.ok(seed < FIRST_SEED + PAIRS, `Only ${missed} pairs needed a slow commit.`);
    const pair = createPair(seed);
    const { seen, isRacy } = await realOutcomes(pair);
    if (!isRacy || dependsOnTiming(pair)) continue;
    if (without(seen, await exploredOutcomes(pair, 'none')).length > 0) missed += 1;
  }
});

for (const [name, A, B, isolation = 'read committed'] of RARE_PAIRS) {
  test(`race agrees with the real server about ${name}`, async () => {
    const pair: Pair = { isolation, definitions: [], A: queryOf(A), B: queryOf(B) };
    const mismatch = await findMismatch(pair, (await realOutcomes(pair)).seen);
    assert.ok(!mismatch, mismatch);
  });
}
