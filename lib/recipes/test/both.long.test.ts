// What both recipes have to do on their real servers, after being copied into an empty project.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { describe, test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { assertNoRace, clientState, onPostgres, onRedis, race } from '../../race';
import { startPostgres, startRedis } from '../../real';
import { copyRecipe, createProject, indentedAfter, textOf } from './project';
import { countingRenewals, startSilentProxy } from './servers';

const postgres = copyRecipe('postgres-lock');
const redis = copyRecipe('redis-lock');
const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
const LONG = { ttlMs: 60_000, waitMs: 60_000 };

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
    connect: (url: string): any => postgres.createLockPools({ connectionString: url }),
    inChild: "postgresLock(createLockPools({ connectionString: url }), 'job')",
    close: (pool: any) => pool.end(),
    /** Returns the token of the lock's holder, or null if the lock is free. */
    async holder(db: any) {
      const { rows } = await (db.holders ?? db).query(
        'SELECT token FROM locks WHERE until > clock_timestamp()',
      );
      return rows.length === 0 ? null : Number(rows[0].token);
    },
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
    connect: (url: string): any => redis.createLockClient(url),
    inChild: "redisLock(createLockClient(url), 'job')",
    close: (client: any) => client.disconnect(),
    async holder(client: any) {
      const [owner, token] = await client.mget('lock:job', 'token:job');
      return owner === null ? null : Number(token);
    },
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
        atEnd: {
          released: async ({ db }) => (await holder(db)) === null,
          aborted: (_, { returned }) => (returned.A as AbortSignal).aborted,
        },
      });
    });

    test('a client whose lease has not expired holds the lock, under pauses, crashes and network faults', async (t) => {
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
        maxMs: 300_000,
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
      assert.ok(!['maxMs', 'maxOrderings'].includes(result.stoppedBy!), String(result));
      assert.ok(result.sometimes['both work'] > 0);
    });

    test('a client that lost the reply to its request receives the lock, with the same token', async (t) => {
      const A = ({ db }: any) =>
        withLock(createLock(db, 'job'), { ...LONG, waitMs: 1000 }, async ({ token }) => token);
      const result = await assertNoRace({
        shared: { db: resource(await start(t)) },
        clients: { A },
        faults: { lost: 1, slow: 0 },
        atEnd: { 'the token is 1': (_, { returned }) => returned.A === 1 },
      });
      assert.equal(result.faults.lost, 1);
    });

    test('a connection that has gone silent is replaced before the lease expires', async (t) => {
      const proxy = await startSilentProxy(t, await start(t));
      await using(proxy.url, (connection) => {
        const lock = countingRenewals(createLock(connection, 'job'));
        return withLock(lock, { ttlMs: 15_000, waitMs: 0 }, async ({ owner, signal }) => {
          await lock.renew(owner, 15_000); // This opens the connection for renewals.
          proxy.silence();
          await lock.renewals(1, signal);
        });
      });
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
        withLock(${inChild}, { ttlMs: 3000, waitMs: 0 }, async ({ token, throwIfExpired }) => {
          process.send(token);
          await require('node:events').once(process, 'message');
          throwIfExpired();
        }).then(() => process.send('proceeded'), (error) => process.send(error.name));`;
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
          assert.deepEqual([frozenToken, token, await holder(connection)], [1, 2, 2]);
        });
        assert.equal(await holder(connection), null);
      });
    });
  });
}
