import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { assertNoRace, onRedis } from '..';
import { startRedis } from '../../real';
import { needsRecentRedis } from '../../test/needs';

test(
  'a BullMQ Worker with default options polls, runs a delayed job on time, and closes',
  needsRecentRedis,
  async (t) => {
    const server = await startRedis();
    t.after(server.end);
    const { replayed } = await assertNoRace({
      shared: { redis: onRedis(server.url, undefined, { maxRetriesPerRequest: null }) },
      clients: {
        A: async ({ redis }: { redis: Redis }) => {
          const worker = new Worker('jobs', async () => performance.now(), { connection: redis });
          const ranAtMs = await new Promise((resolve) =>
            worker.on('completed', (job) => resolve(job.returnvalue)),
          );
          await worker.close();
          return ranAtMs;
        },
        B: async ({ redis }: { redis: Redis }) => {
          await sleep(7000);
          const queue = new Queue('jobs', { connection: redis });
          await queue.add('job', {}, { delay: 2000 });
          await queue.close();
        },
      },
      replay: '',
    });
    assert.equal(replayed?.returned.A, 9000);
    assert.equal(await server.send('DBSIZE'), 0);
  },
);
