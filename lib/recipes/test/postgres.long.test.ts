// The situations that only the recipe for PostgreSQL has to survive.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { countBy, range, times } from 'lodash';
import { Pool } from 'pg';
import { startPostgres } from '../../real';
import { copyRecipe, indentedAfter } from './project';
import { captureLog, HOUR, NO_TIMEOUTS, needsPgBouncer, startPgBouncer } from './servers';

const { createLockPools, LOCKS_TABLE, postgresLock, withLock, file } = copyRecipe('postgres-lock');
const HOLD_ROW = indentedAfter('postgres-lock', 'To stop the next grant').at(-1)!;
const ONE_ATTEMPT = { ttlMs: HOUR, waitMs: 0 };

async function start(t: TestContext) {
  const server = await startPostgres();
  const pools: ReturnType<typeof createLockPools>[] = [];
  t.after(() => Promise.all(pools.map((pool) => pool.end())).then(server.end));
  await server.query(LOCKS_TABLE);
  const lockPools = (connectionString = server.url) =>
    pools[pools.push(createLockPools({ connectionString, ...NO_TIMEOUTS })) - 1];
  /** Creates the role that the recipe describes, without its timeout, and returns its URL. */
  async function createRole() {
    await server.query(indentedAfter('postgres-lock', 'a database role').join('\n'));
    await server.query('ALTER ROLE lock_client RESET statement_timeout');
    const role = { username: 'lock_client', password: 'choose one' };
    return Object.assign(new URL(server.url), role).href;
  }
  return { server, lockPools, createRole };
}

test('a lock without a name is unavailable', async (t) => {
  const { server, lockPools } = await start(t);
  for (const name of [undefined, null]) {
    await assert.rejects(
      withLock(postgresLock(lockPools(), name as never), ONE_ATTEMPT, async () => {}),
      { name: 'LockUnavailableError', cause: new TypeError('The lock has no name.') },
    );
  }
  assert.deepEqual(await server.query('SELECT name FROM locks'), []);
});

test('no lease is granted without a connection on which to renew it', async (t) => {
  const { server, lockPools, createRole } = await start(t);
  const pools = lockPools(await createRole());
  await pools.waiters.query('SELECT 1');
  await server.query('ALTER ROLE lock_client CONNECTION LIMIT 1');
  await assert.rejects(postgresLock(pools, 'job').acquire('a', HOUR), /too many connections/);
  assert.deepEqual(await server.query('SELECT 1 FROM locks'), []);
});

test('an error just after a connection has opened does not end the process', async (t) => {
  const [pools, log] = [(await start(t)).lockPools(), captureLog(t)];
  pools.holders.once('connect', (client) =>
    queueMicrotask(() => client.emit('error', new Error('terminated'))),
  );
  assert.equal(await postgresLock(pools, 'job').acquire('a', HOUR), 1);
  assert.deepEqual(log(), ['Lock: A connection was lost: terminated']);
});

test('the pools have timeouts and keepalives, which the configuration can override', () => {
  const { waiters, holders } = createLockPools({});
  for (const { options } of [waiters, holders]) {
    assert.deepEqual([options.connectionTimeoutMillis, options.query_timeout], [5000, 5000]);
  }
  const { keepAlive, keepAliveInitialDelayMillis } = holders.options;
  assert.deepEqual([keepAlive, keepAliveInitialDelayMillis], [true, 30_000]);
  const { options } = createLockPools({ max: 9, keepAlive: false }).holders;
  assert.deepEqual([options.max, options.keepAlive], [9, false]);
});

test('`end` closes both pools, and waits for a connection that is in use', async (t) => {
  const { server } = await start(t);
  for (const name of ['waiters', 'holders'] as const) {
    const pools = createLockPools({ connectionString: server.url, ...NO_TIMEOUTS });
    await postgresLock(pools, name).acquire('a', HOUR);
    const connection = await pools[name].connect();
    setImmediate(() => connection.release());
    await pools.end();
    assert.deepEqual([pools.waiters.ended, pools.holders.ended], [true, true]);
  }
});

test("idle pools don't keep a process running that never calls `end`", async (t) => {
  const { server } = await start(t);
  const config = { connectionString: server.url, ...NO_TIMEOUTS };
  const program = `const { createLockPools, postgresLock } = require(process.argv[1]);
    const pools = createLockPools(JSON.parse(process.argv[2]));
    postgresLock(pools, 'job').acquire('a', 1000).then(() => setImmediate(() => {
      const active = process.getActiveResourcesInfo().filter((each) => /TCP|Timeout/.test(each));
      process.stdout.write(JSON.stringify(active), () => process.exit());
    }));`;
  const args = ['-e', program, file, JSON.stringify(config)];
  assert.equal((await promisify(execFile)(process.execPath, args)).stdout, '[]');
});

test('clients in different time zones agree on when a lease expires', async (t) => {
  const { server, lockPools } = await start(t);
  const [west, east] = ['-8', '9'].map((hours) => {
    const url = new URL(server.url);
    url.searchParams.set('options', `-c timezone=${hours}`);
    return postgresLock(lockPools(url.href), 'job');
  });
  assert.equal(await west.acquire('a', HOUR), 1);
  assert.equal(await east.acquire('b', HOUR), null);
  assert.equal(await east.renew('a', HOUR), true);
});

test('a request that has waited uses the time at which its wait ended', async (t) => {
  const { server, lockPools } = await start(t);
  const [lock, transaction] = [postgresLock(lockPools(), 'job'), await server.connect()];
  /** Blocks a request, and lets the current lease expire while that request is waiting. */
  async function expireDuring(request: () => Promise<unknown>): Promise<unknown> {
    await transaction.query('BEGIN; LOCK TABLE locks');
    const reply = request();
    while ((await server.query('SELECT 1 FROM pg_locks WHERE NOT granted')).length === 0);
    await transaction.query(`UPDATE locks SET until = clock_timestamp();
      DROP TABLE IF EXISTS expired; CREATE TABLE expired AS SELECT until FROM locks; COMMIT`);
    return reply;
  }
  await lock.acquire('a', HOUR);
  assert.equal(await expireDuring(() => lock.renew('a', HOUR)), false);
  assert.equal(await expireDuring(() => lock.acquire('b', HOUR)), 2);
  const fullTtl = `SELECT locks.until >= expired.until + interval '1 hour' AS "hasFullTtl"`;
  assert.deepEqual(await server.query(`${fullTtl} FROM locks, expired`), [{ hasFullTtl: true }]);
  await transaction.close();
});

test("ten jobs that occupy the application's whole pool can renew their leases", async (t) => {
  const { server, lockPools } = await start(t);
  const [forLocks, forJobs] = [lockPools(), new Pool({ connectionString: server.url })];
  const connections = await Promise.all(times(10, () => forJobs.connect()));
  t.after(() => forJobs.end());
  const job = (i: number) => {
    const lock = postgresLock(forLocks, `job ${i}`);
    return withLock(lock, ONE_ATTEMPT, ({ owner }) => lock.renew(owner, HOUR));
  };
  const renewed = await Promise.all(times(10, job)).finally(() =>
    connections.forEach((connection) => connection.release(true)),
  );
  assert.deepEqual([countBy(renewed), forLocks.holders.totalCount], [{ true: 10 }, 2]);
});

test("clients that wait for a blocked row delay neither another lock's renewal nor its release", async (t) => {
  const { server, lockPools } = await start(t);
  const [pools, transaction] = [lockPools(), await server.connect()];
  const [blocked, lock] = [postgresLock(pools, 'blocked'), postgresLock(pools, 'job')];
  await blocked.acquire('a', HOUR);
  await transaction.query(`BEGIN; UPDATE locks SET owner = owner`);
  await lock.acquire('a', HOUR);
  const waiters = times(6, (i) => blocked.acquire(`${i}`, HOUR));
  assert.equal(await lock.renew('a', HOUR), true);
  await lock.release('a');
  assert.equal(pools.waiters.waitingCount, 4);
  await transaction.close();
  await Promise.all(waiters);
});

test('different locks do not make each other fail where the default level is serializable', async (t) => {
  const { server, lockPools } = await start(t);
  await server.query(`ALTER ROLE course SET default_transaction_isolation = 'serializable'`);
  const jobs = times(16, (i) => {
    const pools = lockPools();
    const errors: unknown[] = [];
    for (const pool of [pools.waiters, pools.holders]) {
      pool.on('release', (error) => error && errors.push(error.message));
    }
    return { lock: postgresLock(pools, `job ${i}`), errors };
  });
  for (const { lock } of jobs) await withLock(lock, ONE_ATTEMPT, async () => {});
  // Once it knows that the table is small, PostgreSQL reads every row for each request.
  await server.query('ANALYZE locks');
  await Promise.allSettled(
    jobs.map(async ({ lock }) => {
      for (let call = 0; call < 10; call++) {
        await withLock(lock, ONE_ATTEMPT, ({ owner }) => lock.renew(owner, HOUR));
      }
    }),
  );
  assert.deepEqual(countBy(jobs.flatMap(({ errors }) => errors)), {});
  assert.deepEqual(await server.query('SELECT DISTINCT token FROM locks'), [{ token: 11n }]);
});

for (const level of ['read committed', 'repeatable read', 'serializable']) {
  test(`at the level ${level}, one of 32 clients gets the lock, and the others find it busy`, async (t) => {
    const { server, lockPools } = await start(t);
    await server.query(`ALTER ROLE course SET default_transaction_isolation = '${level}'`);
    const pools = times(32, () => lockPools());
    await Promise.all(pools.map((pool) => pool.waiters.query('SELECT 1')));
    for (const token of range(1, 6)) {
      const replies = await Promise.all(
        pools.map((pool, i) => postgresLock(pool, 'job').acquire(`${token} ${i}`, HOUR)),
      );
      assert.deepEqual(countBy(replies), { [token]: 1, null: 31 });
      await postgresLock(pools[0], 'job').release(`${token} ${replies.indexOf(token)}`);
    }
  });
}

test('clients take turns through PgBouncer in transaction mode', needsPgBouncer, async (t) => {
  const { server, lockPools, createRole } = await start(t);
  const url = await startPgBouncer(t, await createRole());
  await server.query(`ALTER ROLE lock_client SET default_transaction_isolation = 'serializable'`);
  const seen: unknown[] = [];
  async function client() {
    const pools = lockPools(url);
    const lock = postgresLock(pools, 'job');
    await withLock(lock, { ttlMs: HOUR, waitMs: Infinity }, async ({ token, owner }) => {
      seen.push(token);
      seen.push(await lock.renew(owner, HOUR));
      // The lock's isolation level doesn't leak to the next user of the connection.
      const { rows } = await pools.holders.query('SHOW transaction_isolation');
      seen.push(rows[0].transaction_isolation);
    });
  }
  await Promise.all(times(3, client));
  assert.deepEqual(
    seen,
    [1, 2, 3].flatMap((token) => [token, true, 'serializable']),
  );
});

test('two processes can create the table at the same time', async (t) => {
  const { server, lockPools } = await start(t);
  const pools = times(2, () => lockPools());
  for (let trial = 0; trial < 20; trial++) {
    await server.query('DROP TABLE locks');
    await Promise.all(pools.map((pool) => pool.waiters.query(LOCKS_TABLE)));
  }
  assert.equal(await postgresLock(pools[0], 'job').acquire('a', 1000), 1);
});

test("a missing table is reported as unavailable, without a request on the holders' pool", async (t) => {
  captureLog(t);
  const { server, lockPools } = await start(t);
  await server.query('DROP TABLE locks');
  const pools = lockPools();
  const ofHolders = t.mock.method(pools.holders, 'query');
  const error = await withLock(postgresLock(pools, 'job'), ONE_ATTEMPT, async () => {}).catch(
    (thrown) => thrown,
  );
  assert.deepEqual([error.name, error.cause.code], ['LockUnavailableError', '42P01']);
  assert.equal(ofHolders.mock.callCount(), 0);
});

test("a client that finds the lock busy leaves the holders' idle connection alone", async (t) => {
  const pools = (await start(t)).lockPools();
  const lock = postgresLock(pools, 'job');
  await lock.acquire('a', HOUR);
  const ofHolders = t.mock.method(pools.holders, 'connect');
  assert.equal(await lock.acquire('b', HOUR), null);
  await lock.release('b');
  assert.equal(ofHolders.mock.callCount(), 0);
});

test("a transaction that holds the lock's row stops the next grant, but not renewals", async (t) => {
  const { server, lockPools } = await start(t);
  const lock = postgresLock(lockPools(), 'job');
  const transaction = await server.connect();
  assert.equal(await lock.acquire('a', HOUR), 1);
  await transaction.query('BEGIN');
  assert.equal((await transaction.query(HOLD_ROW, ['job', 1])).length, 1);
  assert.equal(await lock.renew('a', HOUR), true);
  await lock.release('a');
  assert.equal(await lock.acquire('b', HOUR), null);
  await transaction.query('COMMIT');
  assert.equal(await lock.acquire('b', HOUR), 2);
  assert.deepEqual(await transaction.query(HOLD_ROW, ['job', 1]), []);
  await transaction.close();
});

test("that transaction can't begin on a snapshot from before the next grant", async (t) => {
  const { server, lockPools } = await start(t);
  const lock = postgresLock(lockPools(), 'job');
  const transaction = await server.connect();
  await lock.acquire('a', HOUR);
  await transaction.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
  await lock.renew('a', HOUR);
  await lock.release('a');
  assert.equal(await lock.acquire('b', HOUR), 2);
  await assert.rejects(transaction.query(HOLD_ROW, ['job', 1]), { code: '40001' });
  await transaction.close();
});

test('a frozen transaction keeps the lock busy after its lease, until the server ends it', async (t) => {
  const { server, lockPools } = await start(t);
  const lock = postgresLock(lockPools(), 'job');
  const transaction = await server.connect();
  await lock.acquire('a', HOUR);
  await transaction.query('BEGIN');
  await transaction.query(HOLD_ROW, ['job', 1]);
  await server.query(`UPDATE locks SET until = now() - interval '1 day'`);
  assert.equal(await lock.acquire('b', HOUR), null);
  const setting = 'idle_in_transaction_session_timeout';
  assert.deepEqual(await transaction.query(`SHOW ${setting}`), [{ [setting]: '0' }]);
  await transaction.query(`SET LOCAL ${setting} = 1`);
  assert.equal(await withLock(lock, { ttlMs: HOUR, waitMs: Infinity }, async (l) => l.token), 2);
});
