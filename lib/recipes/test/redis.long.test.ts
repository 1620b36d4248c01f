// The situations that only the recipe for Redis has to survive.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { inspect } from 'node:util';
import type { Redis } from 'ioredis';
import { freePort } from '../../real/servers/server';
import { copyRecipe, indentedAfter } from './project';
import { captureLog, HOUR, startRedisWith, withoutTimeouts } from './servers';

const { createLockClient, redisLock, withLock } = copyRecipe('redis-lock');
const SETTINGS = indentedAfter('redis-lock', 'redis.conf');
const WAITING = { ttlMs: HOUR, waitMs: Infinity };
const tokenOf = async ({ token }: { token: number }) => token;

/** Unlike `once`, this isn't rejected by an error event. */
const next = (client: Redis, event: string) => new Promise((done) => client.once(event, done));

/** Returns a client that has connected, and that reconnects without a delay. */
async function connect(t: TestContext, url: string): Promise<Redis> {
  const client = withoutTimeouts(createLockClient(url));
  t.after(() => client.disconnect());
  const { retryStrategy } = client.options;
  client.options.retryStrategy = (attempt) => Math.min(retryStrategy!(attempt)!, 1);
  await next(client, 'ready');
  return client;
}

async function start(t: TestContext, settings: string[]) {
  const server = await startRedisWith(t, settings);
  return { server, client: await connect(t, server.url) };
}

test('the client has timeouts, and can replace a silent connection before a request fails', async (t) => {
  const client = createLockClient((await startRedisWith(t, [])).url);
  client.disconnect();
  const { commandTimeout, socketTimeout, retryStrategy } = client.options;
  assert.deepEqual([commandTimeout, socketTimeout, retryStrategy!(1)], [5000, 4000, 500]);
});

test('releases do not pile up for calls that began in an outage, or while the server rejects them', async (t) => {
  captureLog(t);
  const { server, client } = await start(t, []);
  const [lock, listeners] = [redisLock(client, 'job'), client.listenerCount('ready')];
  await lock.acquire('a', HOUR);
  await client.del('lock:job');
  await client.hset('lock:job', 'the wrong', 'type');
  await assert.rejects(lock.release('a'), /WRONGTYPE/);
  await server.crash();
  await next(client, 'reconnecting');
  const calls = [lock.acquire('b', HOUR), lock.release('b')];
  await Promise.all(calls.map((call) => assert.rejects(call, /max retries per request/)));
  assert.deepEqual([client.listenerCount('ready'), client.getMaxListeners()], [listeners, 0]);
});

test('a client that returns numbers as strings works too', async (t) => {
  const client = await connect(t, `${(await startRedisWith(t, [])).url}?stringNumbers=true`);
  const lock = redisLock(client, 'job');
  assert.deepEqual([await lock.acquire('a', HOUR), await lock.renew('a', HOUR)], [1, true]);
});

test('each outage is logged once, however often the client tries to reconnect', async (t) => {
  const log = captureLog(t);
  const { server, client } = await start(t, []);
  for (const outages of [1, 2]) {
    await server.crash();
    for (let attempt = 0; attempt < 5; attempt++) await next(client, 'error');
    await Promise.all([next(client, 'ready'), server.restart()]);
    const refusals = log().filter((line) => /^Lock: The connection failed: .*REFUSED/.test(line));
    assert.equal(refusals.length, outages);
  }
});

test('tokens keep rising after a crash with the required settings, but not with the defaults', async (t) => {
  captureLog(t);
  for (const [settings, expected] of [
    [SETTINGS, 21],
    [[], 1],
  ] as [string[], number][]) {
    const { server, client } = await start(t, settings);
    const lock = redisLock(client, 'job');
    for (let job = 0; job < 20; job++) await withLock(lock, WAITING, tokenOf);
    await server.crash();
    await server.restart();
    assert.equal(await withLock(lock, WAITING, tokenOf), expected);
  }
});

test('on Redis Cluster, a hash tag only helps if the node happens to own its slot', async (t) => {
  captureLog(t);
  async function startNode(firstSlot: number) {
    // The port of the cluster's bus is otherwise 10,000 above the server's, and may be taken.
    const busPort = await freePort();
    const { client } = await start(t, ['cluster-enabled yes', `cluster-port ${busPort}`]);
    await client.call('CLUSTER', 'ADDSLOTSRANGE', firstSlot, firstSlot + 8191);
    return { client, address: ['127.0.0.1', client.options.port!, busPort] };
  }
  const [{ client }, other] = [await startNode(0), await startNode(8192)];
  await client.call('CLUSTER', 'MEET', ...other.address);
  // These names have the slots 3300 and 15495. The wait lasts until the cluster has formed.
  assert.equal(await withLock(redisLock(client, '{b}'), WAITING, tokenOf), 1);
  await assert.rejects(redisLock(client, '{a}').acquire('a', HOUR), /MOVED 15495/);
  await assert.rejects(redisLock(client, 'b').acquire('a', HOUR), /CROSSSLOT/);
});

test('the error after a wrong password does not contain the password', async (t) => {
  const log = captureLog(t);
  const url = Object.assign(new URL((await startRedisWith(t, [])).url), { password: 'S3CRET' });
  const client = withoutTimeouts(createLockClient(url.href));
  t.after(() => client.disconnect());
  const error = await redisLock(client, 'job')
    .acquire('a', HOUR)
    .catch((cause) => cause);
  assert.match(error.message, /WRONGPASS/);
  assert.doesNotMatch(inspect([error, log()], { depth: null }), /S3CRET/);
});
