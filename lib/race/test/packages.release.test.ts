// race in another project, with older drivers than ours, on released packages with known bugs.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { IncomingMessage, ServerResponse } from 'node:http';
import { createRequire } from 'node:module';
import { type AddressInfo, createServer, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { assertNoRace, onPostgres, onRedis, race } from '..';
import { startPostgres, startRedis } from '../../real';
import { type Handles as CounterHandles, shared } from './counter';
import { type Handles, RESET, SCHEMA, table, write } from './transaction';

const project = mkdtempSync(join(tmpdir(), 'race-'));
const load = createRequire(join(project, 'package.json'));
let redisUrl: string;
let postgresUrl: string;
let servers: { url: string; end(): Promise<void> }[] = [];

before(async () => {
  servers = [await startRedis(), await startPostgres()];
  [redisUrl, postgresUrl] = servers.map(({ url }) => url);
  cpSync(resolve(__dirname, '../../../race/test/packages'), project, { recursive: true });
  process.chdir(project);
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--loglevel=error']);
  // A copy under node_modules, which test runners treat as an installed package.
  cpSync(resolve(__dirname, '..'), 'node_modules/race', { recursive: true });
  cpSync(resolve(require.resolve('lodash'), '..'), 'node_modules/lodash', { recursive: true });
  writeFileSync('node_modules/race/package.json', '{}');
});
after(async () => {
  process.chdir(__dirname);
  for (const server of servers) await server.end();
  rmSync(project, { recursive: true });
});

test("clients get the project's own ioredis and pg", async () => {
  assert.notEqual(load('ioredis'), require('ioredis'));
  const { replayed } = await race({
    shared: { redis: onRedis(redisUrl), db: onPostgres(postgresUrl, '') },
    clients: {
      A: ({ redis, db }) => [redis instanceof load('ioredis'), db instanceof load('pg').Pool],
    },
    replay: '',
  });
  assert.deepEqual(replayed?.returned.A, [true, true]);
});

// https://github.com/swarthy/redis-semaphore/pull/206
test('redis-semaphore 5.5.0 reports a released lock as lost, and 5.5.1 does not', async () => {
  const search = (name: string) => {
    const { Mutex } = load(name);
    const A = async ({ redis }: { redis: Redis }) => {
      for (const workMs of [1, 800]) {
        const mutex = new Mutex(redis, 'job', { lockTimeout: 10_000, refreshInterval: 800 });
        await mutex.acquire();
        await sleep(workMs);
        await mutex.release();
      }
    };
    return race({ shared: { redis: onRedis(redisUrl) }, clients: { A } });
  };
  assert.match(`${await search('semaphore-before')}`, /^✗ Client A threw .*Lost mutex/);
  assert.ok((await search('semaphore-after')).ok);
});

// https://github.com/kysely-org/kysely/issues/1894
test('kysely 0.29.2 runs a migration twice, but only without transactions', async () => {
  const { Kysely, PostgresDialect, sql } = load('kysely');
  const { Migrator } = load('kysely/migration');
  const migrations = { first: { up: (db: unknown) => sql.raw(write(1, 'n + 1')).execute(db) } };
  const reset = `${RESET}; DROP TABLE IF EXISTS kysely_migration, kysely_migration_lock`;
  const options = (disableTransactions: boolean) => {
    const migrate = ({ db: pool }: Handles) =>
      new Migrator({
        db: new Kysely({ dialect: new PostgresDialect({ pool }) }),
        provider: { getMigrations: async () => migrations },
        disableTransactions,
      }).migrateToLatest();
    return {
      shared: { db: onPostgres(postgresUrl, reset, { schema: SCHEMA }) },
      clients: { A: migrate, B: migrate },
      atEnd: { once: async (views: Handles) => (await table(views)) === '1,0' },
      upTo: 1,
      maxMs: Infinity,
    };
  };
  const { counterexample } = await race(options(true));
  const updates = counterexample?.steps.filter(({ request }) => request?.startsWith('UPDATE t'));
  assert.deepEqual(updates?.map(({ client }) => client).sort(), ['A', 'B']);
  await assertNoRace(options(false));
});

test('race works in vitest, with output, unhandled rejections and fake timers', () => {
  writeFileSync(
    'deposit.test.ts',
    `import { setTimeout as sleep } from 'node:timers/promises';
    import { expect, test, vi } from 'vitest';
    import { inMemory, onRedis, race } from 'race';

    async function deposit({ store }) {
      const n = Number((await store.get('n')) ?? 0);
      console.log('read', n);
      await sleep(3_600_000);
      await store.set('n', n + 1);
    }
    const search = (store, A = deposit) => race({
      shared: { store },
      clients: { A, B: A },
      atEnd: { two: async ({ store }) => Number(await store.get('n')) === 2 },
    });
    test('Redis', async () => {
      expect(String(await search(onRedis('${redisUrl}')))).toMatch('"two" was violated');
    });
    test('a rejection', async () => {
      const A = () => void Promise.reject('oops');
      expect(String(await search(inMemory(() => new Map()), A))).toMatch("A threw 'oops'");
    });
    test('fake timers', async () => {
      vi.useFakeTimers({ now: 7 });
      expect(String(await search(inMemory(() => new Map())))).toMatch('"two" was violated');
      expect(Date.now()).toBe(7);
    });`,
  );
  for (const pool of ['forks', 'threads']) {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ['node_modules/vitest/vitest.mjs', 'run', `--pool=${pool}`, '--testTimeout=60000'],
      { encoding: 'utf8' },
    );
    assert.equal(status, 0, stderr);
    assert.match(stdout, /3 passed/);
  }
});

test('race works in jest, with unhandled rejections, refusals and tokens', () => {
  writeFileSync(
    'jest.test.js',
    `const { inMemory, race } = require('race');
    const redis = new (require('ioredis'))('${redisUrl}', { lazyConnect: true });
    const search = (work) => race({
      shared: { map: inMemory(() => new Map()) },
      clients: { A: ({ map }) => map.has(1).then(work) },
      replay: '',
    });
    test('a rejection', async () => {
      expect(String(await search(() => void Promise.reject('oops')))).toMatch("A threw 'oops'");
    });
    test('an exception', async () => {
      const work = () => void setImmediate(() => { throw 'oops'; });
      expect(String(await search(work))).toMatch("A threw 'oops'");
    });
    test('a refusal', async () => {
      await expect(search(() => redis.del('key'))).rejects.toThrow(/ioredis.*jest.test.js:16 /);
      expect(redis.status).toBe('wait');
    });
    test('a token', async () => {
      const draw = async () => (await search(() => crypto.randomUUID())).replayed.returned.A;
      expect(await draw()).toBe(await draw());
    });`,
  );
  const jest = ['node_modules/jest/bin/jest.js', 'jest.test.js', '--testTimeout=60000'];
  const { status, stderr } = spawnSync(process.execPath, jest, { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
  assert.match(stderr, /4 passed/);
});

const afterRequest =
  (work: () => unknown) =>
  ({ counter }: CounterHandles) =>
    counter.add().then(work);
const searchWith = (work: () => unknown) => race({ shared, clients: { A: afterRequest(work) } });

test('proper-lockfile takes a lock for stale only after a pause', async () => {
  const { lock, check } = load('proper-lockfile');
  const isHeldAfter = async (replay: string) => {
    const A = async ({ counter }: CounterHandles) => {
      const release = await lock('package.json');
      await counter.add();
      return check('package.json').finally(release);
    };
    const result = await race({ shared, clients: { A }, faults: { pauses: [20_000] }, replay });
    return result.replayed?.returned.A;
  };
  // The library sets the time of its first lock itself, so only later locks have a real time.
  assert.deepEqual(
    [await isHeldAfter('A'), await isHeldAfter('A'), await isHeldAfter('PA')],
    [true, true, false],
  );
});

test('nanoid never repeats a token, in a search or after it', async () => {
  const { nanoid } = load('nanoid');
  const tokens: string[] = [];
  const draw = () => tokens.push(...Array.from({ length: 100 }, () => nanoid()));
  await assertNoRace({ shared, clients: { A: afterRequest(draw), B: afterRequest(draw) } });
  draw();
  assert.equal(new Set(tokens).size, tokens.length);
});

test("the refusal of the timer behind Express's Date header names the line that replied", async () => {
  const app = load('express')();
  app.get('/', (_: unknown, response: { send(text: string): void }) => response.send('hello'));
  const request = Object.assign(new IncomingMessage(new Socket()), { method: 'GET', url: '/' });
  await assert.rejects(
    searchWith(() => app(request, new ServerResponse(request))),
    /real timer at \S*packages.release.test.js:\d+ \(through express.lib.response.js:\d+\)/,
  );
});

const UNSUPPORTED = /does not support HTTP or other drivers, such as node-redis, postgres.js/;

test('node-redis is refused, deletes nothing and stays usable', async (t) => {
  const redis = await load('redis')
    .createClient({ url: `${redisUrl}/3` })
    .connect();
  t.after(() => redis.destroy());
  await redis.set('key', 'kept');
  await assert.rejects(
    searchWith(() => redis.del('key')),
    UNSUPPORTED,
  );
  assert.equal(await redis.get('key'), 'kept');
});

test('postgres.js is refused and deletes nothing, although the client retries', async (t) => {
  const postgres = load('postgres').default;
  const [used, fresh] = [postgres(postgresUrl), postgres(postgresUrl)];
  t.after(() => Promise.all([used, fresh].map((sql) => sql.end({ timeout: 0 }))));
  await used`CREATE TABLE kept AS SELECT 1`;
  for (const sql of [used, fresh]) {
    const remove = () => sql`DELETE FROM kept`;
    await assert.rejects(
      searchWith(() => remove().catch(remove)),
      UNSUPPORTED,
    );
    await assert.rejects(
      searchWith(() => sql.begin(remove)),
      UNSUPPORTED,
    );
    await sql.begin(() => {});
    assert.equal((await sql`TABLE kept`).length, 1);
  }
});

test('MongoDB is refused before it connects', async (t) => {
  const server = createServer((socket) => socket.destroy());
  t.after(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { MongoClient } = load('mongodb');
  const client = new MongoClient(`mongodb://127.0.0.1:${(server.address() as AddressInfo).port}`);
  await assert.rejects(
    searchWith(() => client.db().collection('jobs').deleteMany()),
    UNSUPPORTED,
  );
  assert.equal(client.topology, undefined);
});
