// The task of lesson 12, in which the learner releases a lock that is a row in PostgreSQL.
import type { Row } from '../../real/servers/database';
import { judgeSql, type Request, type SqlRun, type SqlTask } from './sql-run';
import { task } from './task';

/** The table and the function of the lesson's first cell. */
export const LOCKS_SCHEMA = `
  CREATE TABLE locks (name text PRIMARY KEY, token bigint, until timestamptz);

  CREATE FUNCTION acquire(lock_name text, ttl interval) RETURNS bigint AS $$
    INSERT INTO locks VALUES (lock_name, 0, '-infinity') ON CONFLICT DO NOTHING;
    -- Lock the row before reading the clock, because locking may take a while.
    SELECT FROM locks WHERE name = lock_name FOR UPDATE;
    UPDATE locks SET token = token + 1, until = clock_timestamp() + ttl
    WHERE name = lock_name AND until <= clock_timestamp()
    RETURNING token;
  $$ LANGUAGE sql`;

// As a pattern or a prefix, this name would also match other locks.
const NAME = 'import_1';
const acquireFor = (ttl: string): string => `SELECT acquire('${NAME}', '${ttl}')::float8 AS token`;
// A lease expires only when a run says so, but it is shorter than the offset of a time zone.
const ACQUIRE = acquireFor('1 hour');
const EXPIRE = `UPDATE locks SET until = clock_timestamp() WHERE name = '${NAME}'`;
const lane = 'locks';

interface Grant {
  who: string;
  token: number;
}

/** An `acquire` that has to succeed, with a higher token than the `previous` grant. */
const acquire = (who: string, previous?: Grant, sql = ACQUIRE): Request => ({
  who,
  sql,
  describe(before, _after, [{ token }]) {
    if (token === null) {
      return {
        says: 'tries to acquire the lock: rejected',
        refused: true,
        problem: `${who} couldn't acquire the lock after ${previous?.who} had released it, because ${obstacleIn(before)}.`,
        violation: 'The lock should be free.',
      };
    }
    const cause = before.until ? 'lowered the counter' : 'deleted the counter along with the row';
    return {
      ...granted(who, token),
      problem:
        previous &&
        token <= previous.token &&
        `${who} received token ${token}, although ${previous.who} already had token ${previous.token}. Your statement ${cause}, but every grant needs a higher token than the one before.`,
      violation: `The token should be higher than ${previous?.token}.`,
    };
  },
});

function obstacleIn({ until }: Row): string {
  if (until === 'future') return '`until` was still in the future';
  if (until === 'NULL')
    return '`until` was `NULL`, for which `until <= clock_timestamp()` is never true';
  return '`token` was `NULL`, so there was no counter to increment';
}

const granted = (holder: string, token: number) =>
  ({ says: 'acquires the lock', step: 'acquire', token, leases: [{ lane, holder }] }) as const;

/** C's `acquire`, which has to be rejected because B holds the lock. */
const INTRUDE: Request = {
  who: 'C',
  sql: ACQUIRE,
  describe(_before, _after, [{ token }]) {
    if (token === null) return { says: 'tries to acquire the lock: rejected', refused: true };
    return {
      ...granted('C', token),
      problem:
        "A no longer held the lock, but its release ended B's lease, so C acquired the lock while B was still using it.",
      violation: 'B and C both hold the lock.',
    };
  },
};

const release = ({ who, token }: Grant): Request => ({
  who,
  token,
  values: [NAME, token],
  describe(before, after) {
    if (before.until === 'future' && after.until !== 'future') {
      const aside = after.until ? undefined : '(the row is deleted)';
      return { says: 'releases the lock', aside, leases: [{ lane }] };
    }
    const isHeldByAnother = before.until === 'future' && token !== before.token;
    const damage = isHeldByAnother && damageTo(before, after);
    return {
      says: 'sends a release, which ends no lease',
      problem: damage && `${who} no longer held the lock, but its release changed ${damage}.`,
      violation: "The current holder's lease should be unchanged.",
    };
  },
});

function damageTo(before: Row, after: Row): string | false {
  if (after.token !== before.token)
    return `\`token\` from ${before.token} to ${after.token}, which overwrote the current holder's token`;
  return (
    after.expiry !== before.expiry && "`until`, which moved the end of the current holder's lease"
  );
}

const EXPIRY: Request = {
  who: 'A',
  sql: EXPIRE,
  describe: () => ({
    says: 'pauses until its lease has expired',
    to: undefined,
    pauses: true,
    leases: [{ lane, expired: true }],
  }),
};

async function grant(run: SqlRun, who: string, previous?: Grant, sql?: string): Promise<Grant> {
  const [{ token }] = await run.send(acquire(who, previous, sql));
  return { who, token };
}

/** A acquires the lock and releases it, after which B has to be able to acquire it. */
async function handOver(run: SqlRun, sql?: string): Promise<void> {
  const a = await grant(run, 'A', undefined, sql);
  await run.send(release(a));
  await grant(run, 'B', a);
}

const UNLOCK: SqlTask = {
  parameters: ["the lock's name", "the caller's token"],
  table: lane,
  schema: LOCKS_SCHEMA,
  contents: `INSERT INTO locks VALUES
    ('import-1', 1, now() + '1 year'), ('import_17', 2, now() + '1 year'),
    ('IMPORT_1', 1, now() + '1 year'), ('search', 1, '2000-01-01')`,
  target: `name = '${NAME}'`,
  columns: `token::float8, until::text AS expiry, CASE WHEN until IS NULL THEN 'NULL'
    WHEN until > clock_timestamp() THEN 'future' ELSE 'past' END AS until`,
  changedOthers:
    'Your statement changed another lock. Restrict it to the lock whose name equals `$1`.',
  show: ({ token, until }) => ({ storedToken: token ?? '–', until: until ?? '–' }),
  runs: [
    handOver,
    // A's release is late. It must leave B with a lease that B can still release.
    async (run) => {
      const a = await grant(run, 'A');
      await run.send(EXPIRY);
      const b = await grant(run, 'B', a);
      await run.send(release(a));
      await run.send(INTRUDE);
      await run.send(release(b));
      await grant(run, 'C', b);
    },
    // A repeats its release, both before and after the next grant.
    async (run) => {
      const a = await grant(run, 'A');
      await run.send(release(a));
      await run.send(release(a));
      await grant(run, 'B', a);
      await run.send(release(a));
      await run.send(INTRUDE);
    },
    // A's release arrives after its lease has expired, after B's release, and two grants later.
    async (run) => {
      const a = await grant(run, 'A');
      await run.send(EXPIRY);
      await run.send(release(a));
      const b = await grant(run, 'B', a);
      await run.send(release(b));
      await run.send(release(a));
      await grant(run, 'B', b);
      await run.send(release(a));
      await run.send(INTRUDE);
    },
    (run) => {
      run.circumstance =
        'Your statement works for a lease of an hour, but it failed here, where A had a lease of 100 years.';
      return handOver(run, acquireFor('100 years'));
    },
    (run) => run.setTimeZone(-8).then(() => handOver(run)),
    (run) => run.setTimeZone(9).then(() => handOver(run)),
    // A's lease expires inside B's transaction, so the snapshot of A's release still shows it as
    // valid. That is what a release sees if it starts just before the lease expires.
    async (run) => {
      const a = await grant(run, 'A');
      const takeOver = acquire('B', a, `${EXPIRE}; ${ACQUIRE}`);
      const says = "acquires the lock just as A's lease expires";
      await run.sendDuring(
        { ...takeOver, describe: (...facts) => ({ ...takeOver.describe(...facts), says }) },
        release(a),
      );
      await run.send(INTRUDE);
    },
  ],
  success:
    "After your statement had released the lock, the next client acquired it with a higher token, and a late or repeated release left that client's lease alone.",
};

/** Checks the release of lesson 12, in which `$1` is the lock's name and `$2` is the token. */
export const checkUnlock = task<string>(
  [
    'Look at the condition in `acquire`. What must be true of the row for the next call to succeed, and what must the row still remember?',
    'The row holds the counter, so it has to stay. A lock is free when its `until` is not in the future.',
    "Use an `UPDATE` that changes only `until`. The lock may have a new holder by now, so its condition has to compare the row's token as well as its name.",
  ],
  (sql) => judgeSql(UNLOCK, sql),
);
