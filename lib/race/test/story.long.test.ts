// How a report tells a run on Redis: which steps it leaves out, and what it says about leases.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { onRedis, race } from '..';
import { startRedis } from '../../real';
import { race as drawnRace } from '../../show/race';

type Handles = { redis: Redis };

let server: Awaited<ReturnType<typeof startRedis>>;
before(async () => (server = await startRedis()));
after(() => server.end());

const stepsIn = (result: unknown) => `${result}`.match(/(?<= ms {2}).*/g)!;

async function poll(redis: Redis): Promise<void> {
  for (let i = 0; i < 6; i += 1) await redis.get('n').then(() => sleep(10));
}

test('a long story keeps the writes, the reads that led to them, and the first poll', async () => {
  const A = async ({ redis }: Handles) => {
    await poll(redis);
    const n = Number(await redis.get('n'));
    await sleep(10);
    await redis.set('n', n + 1);
  };
  const options = {
    shared: { redis: onRedis(server.url) },
    clients: { A, B: A },
    atEnd: { two: async ({ redis }: Handles) => (await redis.get('n')) === '2' },
  };
  const result = await drawnRace(options);
  const text = `${result}`;
  const reads = ['A redis: GET n → null', 'B redis: GET n → null'];
  const writes = ["A redis: SET n 1 → 'OK'", "B redis: SET n 1 → 'OK'"];
  assert.deepEqual(stepsIn(text).sort(), [...reads, ...reads, ...writes].sort());
  assert.match(text, /60 ms {2}A redis: GET n/);
  assert.match(text, /SET n 1 → 'OK'\n +↑ This step makes the last write.*\nThis report leaves/);
  assert.match(text, /leaves out 24 of the run's 30 steps/);

  const html = Reflect.get(result, Symbol.for('Jupyter.display'))()['text/html'];
  assert.equal(html.match(/class="says"/g).length, 6);
  assert.match(html, /leaves out 24 of/);

  const { ordering, steps } = result.counterexample!;
  const replayed = await race({ ...options, replay: ordering });
  assert.deepEqual([steps.length, ordering.length, stepsIn(replayed).length], [30, 30, 30]);
  assert.deepEqual(replayed.counterexample?.steps, steps);
});

test('a long story keeps repeated writes, and the repeated read after which a client throws', async () => {
  const A = async ({ redis }: Handles) => {
    for (let i = 0; i < 3; i += 1) await redis.set('other', 1);
    await poll(redis);
    await poll(redis);
    await redis.get('n');
    throw new Error('Nothing has arrived.');
  };
  const result = await race({ shared: { redis: onRedis(server.url) }, clients: { A } });
  assert.deepEqual(stepsIn(result), [
    ...Array(3).fill("A redis: SET other 1 → 'OK'"),
    ...Array(2).fill('A redis: GET n → null'),
  ]);
  assert.match(`${result}`, /120 ms {2}A redis: GET n → null\n +↑ A throws after this step/);
});

test('a long story keeps a timer that fires early, and a pop that never ends', async () => {
  const A = async ({ redis }: Handles) => {
    const hasReply = await Promise.race([redis.ping(), sleep(5)]);
    await poll(redis);
    await poll(redis);
    if (!hasReply) await Promise.all([redis.blpop('q', 0), sleep(7)]);
  };
  const result = await race({ shared: { redis: onRedis(server.url) }, clients: { A } });
  assert.deepEqual(stepsIn(result), [
    'A is woken by a timer of 5 ms',
    "A redis: PING → 'PONG'",
    'A redis: GET n → null',
    'A redis: BLPOP q 0 has to wait',
    'A is woken by a timer of 7 ms',
  ]);
});

test('a lease that loses its expiry but keeps its value has not ended', async () => {
  const storyAfter = async (change: (redis: Redis) => unknown) => {
    const A = async ({ redis }: Handles) => {
      await redis.set('lock', 'A', 'PX', 100);
      await change(redis);
      await redis.get('lock');
      await redis.del('lock');
    };
    const shared = { redis: onRedis(server.url) };
    const steps = stepsIn(await race({ shared, clients: { A }, replay: '' }));
    return steps.slice(1).map((step) => /\((.*)\)/.exec(step)?.[1]);
  };
  const endless = ["A's lease no longer expires", undefined, 'A no longer holds lock'];
  assert.deepEqual(await storyAfter((redis) => redis.set('lock', 'A')), endless);
  assert.deepEqual(await storyAfter((redis) => redis.persist('lock')), endless);
  assert.equal((await storyAfter((redis) => redis.set('lock', 'free')))[0], "A's lease ends");
});
