import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { needsLibfaketime } from '../../test/needs';
import { childCommands } from '../test/processes';
import { ownTmpdir } from '../test/temporary';
import { startRedis, startRedisNodes, startRedisWithClock } from './redis';

test('Redis wants its password, which the list of processes does not show', async (t) => {
  const redis = await startRedis();
  t.after(redis.end);
  const { hostname, port, password } = new URL(redis.url);
  const socket = connect(Number(port), hostname);
  socket.write('GET lock\r\nQUIT\r\n');
  assert.match(await text(socket), /^-NOAUTH/);
  assert.deepEqual(await redis.send('CONFIG', 'GET', 'bind'), ['bind', '127.0.0.1']);
  assert.match(childCommands().join(), /redis-server/);
  assert.ok(!childCommands().join().includes(password));
});

test("one Redis server's password doesn't open another", async (t) => {
  const [first, second] = await startRedisNodes(2);
  t.after(() => Promise.all([first.end(), second.end()]));
  await assert.rejects(second.send('AUTH', new URL(first.url).password), /WRONGPASS/);
});

test('a clock that jumps past a lease ends it', needsLibfaketime, async (t) => {
  ownTmpdir(t);
  const redis = await startRedisWithClock();
  t.after(redis.end);
  const hourMs = 3_600_000;
  const acquire = () => redis.send('SET', 'lock', 'a', 'NX', 'PX', 1.5 * hourMs);
  assert.equal(await acquire(), 'OK');
  await redis.jumpClock(hourMs);
  assert.equal(await acquire(), null);
  await redis.jumpClock(hourMs);
  assert.equal(await acquire(), 'OK');
  await redis.jumpClock(-4 * hourMs);
  assert.ok((await redis.send('PTTL', 'lock')) > 5 * hourMs);
  await assert.rejects(redis.jumpClock(NaN), RangeError);

  await redis.restart();
  const [, pid] = /process_id:(\d+)/.exec(await redis.send('INFO'))!;
  assert.deepEqual(
    readdirSync('/dev/shm').filter((name) => name.endsWith(`_${pid}`)),
    [],
  );
});

test("a cell that was stopped while it waited for Redis doesn't replace its rerun's server", async (t) => {
  const key = Symbol.for('Jupyter.stopSignal');
  const stop = new AbortController();
  Reflect.set(globalThis, key, stop.signal);
  const stopped = startRedis();
  stop.abort();
  Reflect.deleteProperty(globalThis, key);
  const rerun = startRedis();
  for (const start of await Promise.allSettled([stopped, rerun])) {
    if (start.status === 'fulfilled') t.after(start.value.end);
  }
  await assert.rejects(stopped, { name: 'AbortError' });
  assert.equal(await (await rerun).send('PING'), 'PONG');
});
