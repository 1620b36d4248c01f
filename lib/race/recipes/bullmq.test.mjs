// A BullMQ job runs again if its worker loses the job's lock, for example during a long pause.
// See https://github.com/taskforcesh/bullmq/issues/439. The recipe is tested with these versions:
//   npm install bullmq@6.9.0 ioredis@5.11.1
// Set TEST_REDIS_URL to an empty Redis database, and run node --test.
// For Vitest, import test from 'vitest' instead.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { assertNoRace, inMemory, onRedis, race } from 'lease-lab/race';

// Stands in for a payment service, which ignores a request whose idempotency key it has seen.
class Payments {
  charges = [];
  charge(amount, key) {
    if (!key || !this.charges.some((each) => each.key === key)) this.charges.push({ amount, key });
  }
}

// The version check would send INFO, and race warns that it can't simulate that reply.
const settings = (redis) => ({ connection: redis, skipVersionCheck: true });
const addJob = (redis) => new Queue('orders', settings(redis)).add('charge', { amount: 50 });

function twoWorkers(processJob, signal) {
  async function work({ redis, payments }) {
    // A long drainDelay keeps an idle worker from polling, which would only add orderings.
    const options = { ...settings(redis), drainDelay: 600 };
    const worker = new Worker('orders', (job) => processJob(job, payments), options);
    worker.on('error', () => {}); // A worker reports a lost lock here.
    await sleep(70_000); // A run has to end, but BullMQ needs two checks to find a stalled job.
    await worker.close();
  }
  return {
    shared: {
      redis: onRedis(process.env.TEST_REDIS_URL, addJob, { maxRetriesPerRequest: null }),
      payments: inMemory(() => new Payments()),
    },
    clients: { A: work, B: work },
    faults: { pauses: [30_000], slow: 0 }, // A job's lock lasts for 30 seconds.
    upTo: 1,
    atEnd: { 'the customer pays at most once': ({ payments }) => payments.charges.length <= 1 },
    // BullMQ catches a processor's errors, so a processor that always throws would otherwise pass.
    sometimes: { 'the customer pays': ({ payments }) => payments.charges.length > 0 },
    signal, // If the test times out, race stops and deletes its keys.
  };
}

test('a paused worker makes the customer pay twice', { timeout: 60_000 }, async ({ signal }) => {
  const charge = (job, payments) => payments.charge(job.data.amount);
  const result = await race(twoWorkers(charge, signal));
  console.log(result);
  assert.equal(result.counterexample?.failure.property, 'the customer pays at most once');
});

test('an idempotency key prevents the second charge', { timeout: 60_000 }, async ({ signal }) => {
  const charge = (job, payments) => payments.charge(job.data.amount, job.id);
  console.log(await assertNoRace(twoWorkers(charge, signal)));
});
