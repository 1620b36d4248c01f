// What both recipes have to do on their real servers, after being copied into an empty project.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { describe, test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { assertNoRace, clientState, onPostgres, onRedis, race } from '../../race';
import { startPostgres, startRedis } from '../../real';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { copyRecipe, createProject, indentedAfter, textOf } from './project';
import { captureLog, HOUR, NO_TIMEOUTS, withoutTimeouts } from './servers';

stopTrackingPromises();

const postgres = copyRecipe('postgres-lock');
const redis = copyRecipe('redis-lock');
const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
const LONG = { ttlMs: HOUR, waitMs: Infinity };

const CASES = [
  {
    name: 'postgres-lock' as const,
    recipe: postgres,
    // `race` gives a client only one pool.
    createLock: (db: any, lock: string) =>
      postgres.postgresLock(db.holders ? db : { waiters: db, holders: db }, lock),
    async start(t: TestContext) {
      const server = await startPostgres();
      t.after(server.end);
      await server.query(postgres.LOCKS_TABLE);
      return server.url;
    },
    resource: (url: string): any => onPostgres(url, 'DELETE FROM locks'),
    connect: (url: string): any =>
      postgres.createLockPools({ connectionString: url, ...NO_TIMEOUTS }),
    inChild: "postgresLock(createLockPools({ connectionString: url }), 'job')",
    close: (pool: any) => pool.end(),
    /** Returns the token of the lock's holder, or null if the lock is free. */
    async holder(db: any) {
      const { rows } = await (db.holders ?? db).query(
        'SELECT token FROM locks WHERE until > clock_timestamp()',
      );
      return rows.length === 0 ? null : Number(rows[0].token);
    },
    async minutesLeft({ waiters }: any) {
      const sql = 'SELECT extract(epoch FROM until - now()) / 60 AS minutes FROM locks';
      return Number((await waiters.query(`${sql} WHERE name = 'job'`)).rows[0].minutes);
    },
    expire: ({ waiters }: any) => waiters.query(`UPDATE locks SET until = now() - interval '1 ms'`),
    setCounter: ({ waiters }: any, token: bigint) =>
      waiters.query(
        `INSERT INTO locks VALUES ('job', '', $1, '-infinity')
         ON CONFLICT (name) DO UPDATE SET token = $1`,
        [token],
      ),
  },
  {
    name: 'redis-lock' as const,
    recipe: redis,
    createLock: redis.redisLock as any,
    async start(t: TestContext) {
      const server = await startRedis();
      t.after(server.end);
      return server.url;
    },
    resource: (url: string): any => onRedis(url),
    connect: (url: string): any => withoutTimeouts(redis.createLockClient(url)),
    inChild: "redisLock(createLockClient(url), 'job')",
    close: (client: any) => client.disconnect(),
    async holder(client: any) {
      const [owner, token] = await client.mget('lock:job', 'token:job');
      return owner === null ? null : Number(token);
    },
    minutesLeft: async (client: any) => (await client.pttl('lock:job')) / 60_000,
    expire: (client: any) => client.pexpire('lock:job', 0),
    setCounter: (client: any, token: bigint) => client.set('token:job', String(token)),
  },
];

for (const {
  name,
  recipe,
  createLock,
  start,
  resource,
  connect,
  inChild,
  close,
  holder,
  minutesLeft,
  expire,
  setCounter,
} of CASES) {
  const { withLock, LockBusyError } = recipe;
  const exported = [...textOf(name).matchAll(/^export (?:async )?function (\w+)/gm)].map(
    ([, each]) => each,
  );

  /** Runs a test's body with a connection, which is closed before its server ends. */
  async function using(url: string, body: (connection: any) => Promise<unknown>) {
    const connection = connect(url);
    await body(connection).finally(() => close(connection));
  }

  describe(name, () => {
    test('only the owner of a lease that is still valid can renew or release it', async (t) => {
      await using(await start(t), async (connection) => {
        const lock = createLock(connection, 'job');
        const hoursLeft = async () => Math.round((await minutesLeft(connection)) / 60);
        assert.equal(await lock.renew('a', HOUR), false);
        assert.deepEqual([await lock.acquire('a', 2 * HOUR), await hoursLeft()], [1, 2]);
        assert.deepEqual([await lock.acquire('b', HOUR), await hoursLeft()], [null, 2]);
        assert.deepEqual([await lock.renew('b', HOUR), await hoursLeft()], [false, 2]);
        await lock.release('b');
        assert.deepEqual([await lock.renew('a', 3 * HOUR), await hoursLeft()], [true, 3]);
        assert.deepEqual([await lock.acquire('a', 4 * HOUR), await hoursLeft()], [1, 4]);

        await lock.release('a');
        assert.deepEqual([await lock.renew('a', HOUR), await holder(connection)], [false, null]);
        assert.deepEqual([await lock.acquire('b', HOUR), await hoursLeft()], [2, 1]);

        await expire(connection);
        assert.deepEqual([await lock.renew('b', HOUR), await holder(connection)], [false, null]);
        assert.equal(await lock.acquire('c', HOUR), 3);
        assert.equal(await lock.renew('b', HOUR), false);
        await lock.release('b');
        assert.deepEqual([await holder(connection), await lock.renew('c', HOUR)], [3, true]);
      });
    });

    test('locks with different names are independent, whatever characters the names have', async (t) => {
      await using(await start(t), async (connection) => {
        const names = [
          'job',
          "it's",
          "\\'; SELECT 1; --",
          '$2',
          "$& $'",
          '',
          'ジョブ',
          'null',
          0,
          1,
          2n,
        ];
        const locks = names.map((each) => createLock(connection, each as string));
        for (const token of [1, 2]) {
          for (const lock of locks) assert.equal(await lock.acquire(`${token}`, HOUR), token);
          for (const lock of locks) {
            assert.equal(await lock.acquire('other', HOUR), null);
            assert.equal(await lock.renew(`${token}`, HOUR), true);
            await lock.release(`${token}`);
            assert.equal(await lock.renew(`${token}`, HOUR), false);
          }
        }
      });
    });

    test('a counter beyond the safe integers ends the wait, and leaves the lock free', async (t) => {
      await using(await start(t), async (connection) => {
        const run = () => withLock(createLock(connection, 'job'), LONG, async ({ token }) => token);
        await setCounter(connection, 2n ** 53n - 3n);
        assert.deepEqual([await run(), await run()], [2 ** 53 - 2, 2 ** 53 - 1]);
        const nanoseconds = 1_800_000_000_000_000_000n;
        for (const counter of [2n ** 53n - 1n, nanoseconds, 2n ** 63n - 2n, -nanoseconds]) {
          await setCounter(connection, counter);
          await assert.rejects(run(), {
            name: 'LockUnavailableError',
            message: /^The lock's counter, about -?\d+, is not a safe integer\.$/,
          });
          assert.equal(await holder(connection), null);
        }
      });
    });

    test('a wait with the wrong role is logged once, without the password', async (t) => {
      const [url, log] = [new URL(await start(t)), captureLog(t)];
      url.username = 'misspelt';
      await using(url.href, async (connection) => {
        const lock = createLock(connection, 'job');
        t.mock.method(performance, 'now', () => 0); // Less than a minute passes.
        let attempts = 0;
        const acquire = async (...args: unknown[]) => (++attempts > 3 ? 1 : lock.acquire(...args));
        await withLock({ ...lock, acquire }, LONG, async () => {});
      });
      const cause = /password authentication failed for user "misspelt"|WRONGPASS/;
      for (const words of ['will be retried', 'may stay busy']) {
        const lines = log().filter((line) => line.includes(words));
        assert.equal(lines.length, 1, words);
        assert.match(lines[0], cause);
      }
      assert.ok(!log().join().includes(url.password));
    });

    test("the example in the file's comment runs as an ES module, and its process ends", async (t) => {
      const main = [
        `import { ${exported} } from './${name}.js';`,
        `const url = process.argv[2]!;`,
        ...indentedAfter(name, 'the lock like this'),
      ].join('\n');
      const folder = createProject(name, 'module', { 'main.ts': main });
      const url = await start(t);
      for (const token of [1, 2]) {
        const output = await promisify(execFile)(process.execPath, [join(folder, 'main.js'), url]);
        assert.deepEqual(output, {
          stdout: `Send the token ${token} with every request.\n`,
          stderr: '',
        });
      }
    });

    test('long work keeps the lease, and ends with the lock released and the signal aborted', async (t) => {
      const work = (lease: any) => sleep(2500).then(() => lease.signal);
      await assertNoRace({
        shared: { db: resource(await start(t)) },
        clients: {
          A: ({ db }) => withLock(createLock(db, 'job'), { ttlMs: 1000, waitMs: 0 }, work),
        },
        faults: { slow: 0, skew: [5000, -5000] },
        maxMs: Infinity,
        atEnd: {
          released: async ({ db }) => (await holder(db)) === null,
          aborted: (_, { returned }) => (returned.A as AbortSignal).aborted,
        },
      });
    });

    test('a client whose lease has not expired holds the lock, under pauses, crashes and network faults', async (t) => {
      captureLog(t);
      const client = async ({ db, own }: any, who: string) => {
        if (who === 'B') await sleep(100);
        const work = async ({ token, throwIfExpired }: any) => {
          await sleep(who === 'A' ? 400 : 200);
          throwIfExpired();
          Object.assign(own, { token, proceedsAt: performance.now() });
          await sleep(1);
        };
        await withLock(createLock(db, 'job'), { ttlMs: 1000, waitMs: 100 }, work).catch((error) =>
          assert.match(error.name, /^(LockBusy|LockUnavailable|LeaseLost)Error$/),
        );
      };
      const result = await race({
        shared: {
          db: resource(await start(t)),
          own: clientState(() => ({ token: 0, proceedsAt: -1 })),
        },
        clients: { A: client, B: client },
        faults: { pauses: [1000], lost: 1, late: 1, delayed: 1, crashes: 1, slow: 0 },
        upTo: 2,
        maxOrderings: 10_000,
        maxMs: Infinity,
        onProgress() {},
        invariants: {
          async 'the lock is held'({ db, own }) {
            const now = Object.values(own).filter((each) => each.proceedsAt === performance.now());
            const token = now.length > 0 && (await holder(db));
            return now.every((each) => each.token === token);
          },
        },
        sometimes: { 'both work': ({ own }) => own.A.token + own.B.token === 3 },
      });
      // When a commit wakes two statements, PostgreSQL decides which goes first, and `race` can't.
      const gaps = result.gaps.filter((gap) => !gap.startsWith('One step woke several'));
      assert.deepEqual([result.counterexample, result.cutRun, gaps], [undefined, undefined, []]);
      assert.notEqual(result.stoppedBy, 'maxOrderings', String(result));
      assert.ok(result.sometimes['both work'] > 0);
    });

    test('a client that lost the reply to its request receives the lock, with the same token', async (t) => {
      captureLog(t);
      const A = ({ db }: any) =>
        withLock(createLock(db, 'job'), { ...LONG, waitMs: 1000 }, async ({ token }) => token);
      const result = await assertNoRace({
        shared: { db: resource(await start(t)) },
        clients: { A },
        faults: { lost: 1, slow: 0 },
        maxMs: Infinity,
        atEnd: { 'the token is 1': (_, { returned }) => returned.A === 1 },
      });
      assert.equal(result.faults.lost, 1);
    });

    test('a nested call is busy, and leaves the outer lease alone', async (t) => {
      await using(await start(t), (connection) => {
        const lock = createLock(connection, 'job');
        return withLock(lock, LONG, async ({ token }) => {
          await assert.rejects(
            withLock(lock, { ...LONG, waitMs: 0 }, async () => {}),
            LockBusyError,
          );
          assert.equal(await holder(connection), token);
        });
      });
    });

    test('a frozen process loses the lock, notices it, and leaves the next holder alone', async (t) => {
      const url = await start(t);
      const program = `const [file, url] = process.argv.slice(1);
        const { ${exported} } = require(file);
        const lock = ${inChild};
        const run = () => withLock(lock, { ttlMs: 1000, waitMs: Infinity }, async (lease) => {
          process.send(lease.token);
          await require('node:events').once(process, 'message');
          lease.throwIfExpired();
        }).then(
          () => process.send('proceeded'),
          // On a busy machine, the lease can expire before the work has started.
          (error) => error.reason && !error.outcome ? run() : process.send(error.name),
        );
        run();`;
      const child = spawn(process.execPath, ['-e', program, recipe.file, url], {
        stdio: ['ignore', 'inherit', 'ignore', 'ipc'],
      });
      t.after(() => child.kill('SIGKILL'));
      const [frozenToken] = await once(child, 'message');
      child.kill('SIGSTOP');
      await using(url, async (connection) => {
        await withLock(createLock(connection, 'job'), LONG, async ({ token }) => {
          child.send('continue');
          child.kill('SIGCONT');
          assert.deepEqual(await once(child, 'message'), ['LeaseLostError', undefined]);
          assert.deepEqual([token, await holder(connection)], [frozenToken + 1, token]);
        });
        assert.equal(await holder(connection), null);
      });
    });
  });
}
