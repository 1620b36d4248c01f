// Both recipes in every outage that has ever defeated one of them, and in the neighbouring outages.
// The recipes keep their real timeouts, so all rows run at once, each with its own lock and proxy.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { times } from 'lodash';
import { startPostgres, startRedis } from '../../real';
import type { Lease, LockService } from '../postgres-lock';
import { copyRecipe } from './project';
import { captureLog, type Fault, HOUR, startFaultyProxy } from './servers';

const [postgres, redis] = [copyRecipe('postgres-lock'), copyRecipe('redis-lock')];

/** This is the shortest TTL that the recipes recommend. */
const TTL_MS = 30_000;
const REQUEST_TIMEOUT_MS = 5000;
/** The pools get this as an application's own `idleTimeoutMillis`, so that they soon become idle. */
const IDLE_MS = 500;

const MOMENTS = ['before the acquire', 'during the acquire', 'while holding', 'at the release'];

/**
 * Each line becomes a row for every length, pool size and moment. A length of 0 breaks only the open
 * connections, and Infinity lasts until the call has ended. The other lengths outlast, in turn,
 * ioredis's first attempt to reconnect, a request's timeout, and ioredis's default of 20 attempts.
 */
const TABLE: [server: 'PostgreSQL' | 'Redis', Fault, lengthsMs: number[], poolSizes: number[]][] = [
  ['Redis', 'cut', [0, 1200, 7000, 12_000], [1]],
  ['Redis', 'silence', [0, 7000], [1]],
  ['Redis', 'failed logins', [1200, 7000, 12_000], [1]],
  ['Redis', 'silence and failed logins', [7000], [1]],
  ['PostgreSQL', 'cut', [0, 1200, 12_000], [2]],
  ['PostgreSQL', 'cut', [1200], [1, 4]],
  ['PostgreSQL', 'silence', [0], [1, 2, 3, 6]],
  ['PostgreSQL', 'silence', [7000], [3]],
  ['PostgreSQL', 'a full server', [Infinity], [1, 2, 4]],
  ['PostgreSQL', 'a stall and a full server', [3000, 12_000], [5]],
];

const ROWS = TABLE.flatMap(([server, fault, lengthsMs, poolSizes]) =>
  lengthsMs.flatMap((lengthMs) =>
    poolSizes.flatMap((poolSize) =>
      // After a stall, only a holder is sure to have a connection left.
      (fault.startsWith('a stall') ? ['while holding'] : MOMENTS).flatMap((moment) => {
        // A client notices silence only when a request times out.
        const delayMs = lengthMs + (fault.startsWith('silence') ? REQUEST_TIMEOUT_MS : 0);
        const delaysGrant = moment.endsWith('acquire') && delayMs > 3000;
        // If a short wait may fail, a second row waits for long enough.
        const waitsMs = delaysGrant && lengthMs < Infinity ? [3000, 30_000] : [3000];
        return waitsMs.map((waitMs) => ({
          server,
          fault,
          lengthMs,
          poolSize,
          moment,
          waitMs,
          mayBeUnavailable: delaysGrant && waitMs === 3000,
          // Unlike ioredis, pg doesn't queue a release until the server is back.
          mayStayBusy:
            server === 'PostgreSQL' &&
            moment === 'at the release' &&
            fault !== 'a full server' &&
            lengthMs > 0,
        }));
      }),
    ),
  ),
);
type Row = (typeof ROWS)[number];

interface Client {
  lock(name: string): LockService;
  /** Waits until the server has received the requests that the client has queued. */
  drain(): Promise<unknown>;
  close(): unknown;
}

function connect({ server, poolSize }: Row, url: string): Client {
  if (server === 'Redis') {
    const client = redis.createLockClient(url);
    const drain = (): Promise<unknown> => client.ping().catch(drain);
    return {
      lock: (name) => redis.redisLock(client, name),
      drain,
      close: () => client.disconnect(),
    };
  }
  const config = { connectionString: url, max: poolSize, idleTimeoutMillis: IDLE_MS };
  const pools = postgres.createLockPools(config);
  return { lock: (name) => postgres.postgresLock(pools, name), async drain() {}, close: pools.end };
}

/** Makes a row's calls, and returns how each of them ended. */
async function play(
  row: Row,
  { begin, end }: Awaited<ReturnType<typeof startFaultyProxy>>,
  client: Client,
  names: string[],
): Promise<string[]> {
  let outage: Promise<void> | undefined;
  function reach(moment: string): void {
    if (moment !== row.moment || outage) return;
    begin(row.fault);
    if (row.lengthMs === 0) end();
    outage = row.lengthMs < Infinity ? sleep(row.lengthMs).then(end) : Promise.resolve();
  }

  // The jobs' work ends together, as soon as each has renewed its lease or has failed.
  const finish: (() => void)[] = [];
  const allFinished = Promise.all(names.map(() => new Promise<void>((done) => finish.push(done))));
  async function job(name: string, i: number): Promise<string> {
    const lock = client.lock(name);
    async function renew(owner: string, ttlMs: number): Promise<boolean> {
      reach('while holding');
      const isRenewed = await lock.renew(owner, ttlMs);
      finish[i]();
      return isRenewed;
    }
    async function work({ token, signal }: Lease): Promise<string> {
      signal.addEventListener('abort', finish[i]);
      await allFinished;
      await sleep(2 * IDLE_MS);
      reach('at the release');
      return `token ${token}`;
    }
    return (row.server === 'Redis' ? redis : postgres)
      .withLock({ ...lock, renew }, { ttlMs: TTL_MS, waitMs: row.waitMs }, work)
      .catch((error: Error) => error.name)
      .finally(finish[i]);
  }

  await sleep(2 * IDLE_MS);
  reach('before the acquire');
  await sleep(100); // The client can notice a closed connection before it sends the request.
  reach('during the acquire');
  const outcomes = await Promise.all(names.map(job));
  await outage;
  end();
  await client.drain();
  return outcomes;
}

test('the recipes survive outages', { concurrency: true }, async (t: TestContext) => {
  captureLog(t);
  // One PostgreSQL server doesn't allow enough connections for all of the rows.
  const databases = await Promise.all(times(3, (i) => startPostgres(`PostgreSQL ${i}`)));
  const cache = await startRedis();
  for (const database of databases) await database.query(postgres.LOCKS_TABLE);

  // The rows connect one at a time, because hundreds of logins at once could time out.
  const prepared = [];
  const observers = new Map<string, Client>();
  for (const [i, row] of ROWS.entries()) {
    const { url } = row.server === 'Redis' ? cache : databases[i % databases.length];
    if (!observers.has(url)) observers.set(url, connect({ ...row, poolSize: 2 }, url));
    const proxy = await startFaultyProxy(t, url);
    const client = connect(row, proxy.url);
    // Simultaneous renewals fill the holders' pool, as an earlier burst of jobs would.
    await Promise.all(times(row.poolSize, () => client.lock('earlier').renew('nobody', HOUR)));
    // On a full server, several jobs compete for the connections that are left.
    const names = times(row.fault === 'a full server' ? row.poolSize : 1, (job) => `${i} ${job}`);
    prepared.push({ row, proxy, client, names, observer: observers.get(url)! });
  }
  t.after(async () => {
    for (const observer of observers.values()) await observer.close();
    for (const server of [...databases, cache]) await server.end();
  });

  await Promise.all(
    prepared.map(({ row, proxy, client, names, observer }) => {
      const { server, fault, lengthMs, moment, poolSize, waitMs } = row;
      const title = `${server}, ${fault} for ${lengthMs} ms ${moment}, pool of ${poolSize}, wait of ${waitMs} ms`;
      return t.test(title, async (subtest) => {
        subtest.after(client.close);
        for (const [i, outcome] of (await play(row, proxy, client, names)).entries()) {
          const isFree = (await observer.lock(names[i]).acquire('observer', HOUR)) !== null;
          subtest.diagnostic(`${outcome}, and the lock is ${isFree ? 'free' : 'busy'}`);
          const isExcused = row.mayBeUnavailable && outcome === 'LockUnavailableError';
          if (!isExcused) assert.equal(outcome, 'token 1');
          assert.ok(isFree || row.mayStayBusy, 'The lock is still busy after the outage.');
        }
      });
    }),
  );
});
