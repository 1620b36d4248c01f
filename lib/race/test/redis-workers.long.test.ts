// What queues and their workers need: a set-up that uses a library, named connections and loops.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { FlowProducer, Queue } from 'bullmq';
import { Redis } from 'ioredis';
import { assertNoRace, onRedis, race } from '..';
import { startRedis } from '../../real';

type Handles = { redis: Redis };

let server: Awaited<ReturnType<typeof startRedis>>;
before(async () => (server = await startRedis()));
after(() => server.end());

const settings = (redis: Redis) => ({ connection: redis, skipVersionCheck: true });
const increment = ({ redis }: Handles) => redis.incr('n');
const clients = { A: increment, B: increment };

test('a set-up can add a flow, whose scripts are sent in a transaction, in every run', async () => {
  const flow = { name: 'parent', queueName: 'q', children: [{ name: 'child', queueName: 'q' }] };
  const { orderings } = await assertNoRace({
    shared: { redis: onRedis(server.url, (redis) => new FlowProducer(settings(redis)).add(flow)) },
    clients,
    atEnd: { 'the child waits': async ({ redis }) => (await redis.llen('bull:q:wait')) === 1 },
  });
  assert.equal(orderings, 2);
});

test("states are merged although the set-up's Queue doesn't wait for all of its commands", async () => {
  const { merged, warnings } = await assertNoRace({
    shared: { redis: onRedis(server.url, (redis) => new Queue('q', settings(redis)).add('a', {})) },
    clients,
    merge: true,
  });
  assert.deepEqual(warnings, []);
  assert.ok(merged);
});

test('a run starts only when the commands that the set-up did not await have completed', async () => {
  async function count(redis: Redis): Promise<void> {
    for (let i = 0; i < 10; i += 1) await redis.incr('n');
  }
  await assertNoRace({
    shared: { redis: onRedis(server.url, (redis) => void count(redis)) },
    clients,
    atEnd: { last: (_, { returned }) => Math.min(Number(returned.A), Number(returned.B)) === 11 },
  });
});

test("a property's Queue leaves nothing for the next run", async () => {
  const isEmpty = async ({ redis }: Handles) =>
    (await new Queue('q', settings(redis)).getWaitingCount()) === 0;
  await assertNoRace({ shared: { redis: onRedis(server.url) }, clients, atEnd: { isEmpty } });
  assert.equal(await server.send('DBSIZE'), 0);
});

test('connection names behave as they do with a plain ioredis client', async () => {
  const message = (error: Error) => error.message;
  const A = async ({ redis }: Handles) => {
    const other = redis.duplicate({ connectionName: 'other' });
    const replies = [
      await redis.client('GETNAME'),
      await redis.client('SETNAME', 'worker'),
      await other.client('GETNAME'),
      await redis.client('SETNAME', 'two words').catch(message),
      await redis.call('client', 'setname').catch(message),
      await redis.call('client', 'getname', 'extra').catch(message),
      await redis.call('client', 'setinfo', 'lib-name', 'app'),
      await redis.callBuffer('client', 'getname'),
      await redis.multi().client('SETNAME', '').client('GETNAME').exec(),
      await redis.eval("redis.call('client', 'setname', 'x')", 0).catch(message),
    ];
    other.disconnect();
    return replies;
  };
  const options = { connectionName: 'app' };
  const plain = new Redis(server.url, options);
  const expected = await A({ redis: plain }).finally(() => plain.disconnect());
  const shared = { redis: onRedis(server.url, undefined, options) };
  const { replayed } = await assertNoRace({ shared, clients: { A }, replay: '' });
  assert.deepEqual(replayed?.returned.A, expected);
});

test('each client keeps its own name, and the database stays reserved for the search', async () => {
  const A = async ({ redis }: Handles, name: string) => {
    await redis.client('SETNAME', name);
    return redis.client('GETNAME');
  };
  const shared = { redis: onRedis(server.url) };
  const { merged } = await assertNoRace({
    shared,
    clients: { A, B: A },
    merge: true,
    atEnd: {
      'the names are separate': async (_, { returned }) =>
        returned.A === 'A' &&
        returned.B === 'B' &&
        / name=lease-lab-race /.test(await server.send('CLIENT', 'LIST')),
    },
  });
  assert.ok(merged);
  await assert.rejects(
    race({ shared, clients: { A: ({ redis }) => redis.client('ID') } }),
    /doesn't support CLIENT ID, which manages the connection/,
  );
});

test('the report of an endless worker says how to test it, and that advice works', async () => {
  const racy = async (redis: Redis) => redis.set('done', Number(await redis.get('done')) + 1);
  const fixed = (redis: Redis) => redis.incr('done');
  const search = (handle: (redis: Redis) => unknown, seconds: number, faults = {}) => {
    const A = async ({ redis }: Handles) => {
      while (await redis.brpop('q', seconds)) await handle(redis);
    };
    return race({
      shared: { redis: onRedis(server.url) },
      clients: { A, B: A, C: ({ redis }) => redis.lpush('q', 1, 2) },
      atEnd: { 'both jobs count': async ({ redis }) => (await redis.get('done')) === '2' },
      faults,
      upTo: 2,
    });
  };
  assert.match(
    `${await search(fixed, 0)}`,
    /would wait forever.*\nClient A is blocked in BRPOP.*a timeout.*null.*faults: { slow: 0 }/s,
  );
  const { counterexample } = await search(racy, 60, { slow: 0 });
  assert.deepEqual(counterexample?.failure, { kind: 'atEnd', property: 'both jobs count' });
  assert.ok((await search(fixed, 60, { slow: 0 })).ok);
});

test('a pass warns if the workers only ever found an empty queue', async () => {
  const A = async ({ redis }: Handles) => (await redis.llen('q')) + Number(await redis.lpop('q'));
  const warningsWith = async (key: string) => {
    const shared = { redis: onRedis(server.url, (redis) => redis.lpush(key, 1)) };
    return (await assertNoRace({ shared, clients: { A, B: A } })).warnings.join();
  };
  assert.match(await warningsWith('misspelt'), /^No client changed anything in any run/);
  assert.equal(await warningsWith('q'), '');
});
