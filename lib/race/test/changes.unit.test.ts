import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNoRace, inMemory } from '..';

class Queue {
  jobs: string[];
  constructor(...jobs: string[]) {
    this.jobs = jobs;
  }
  take() {
    return this.jobs.pop();
  }
}

class PrivateQueue {
  #jobs = ['mail'];
  take() {
    return this.#jobs.pop();
  }
}

async function warningsOf(create: () => { take(): unknown }, options = {}) {
  const worker = ({ queue }: { queue: { take(): unknown } }) => queue.take();
  const shared = { queue: inMemory(create) };
  return (
    await assertNoRace({ shared, clients: { A: worker, B: worker }, ...options })
  ).warnings.join();
}

test('a pass warns if no client changed an object', async () => {
  assert.match(await warningsOf(() => new Queue()), /^No client changed anything in any run/);
  assert.match(await warningsOf(() => new Queue(), { merge: true }), /^No client changed/);
  assert.equal(await warningsOf(() => new Queue('mail')), '');
});

test("there is no warning for an object that can't be read, a replay, or an outcome that occurred", async () => {
  assert.equal(await warningsOf(() => new PrivateQueue()), '');
  assert.equal(await warningsOf(() => new Queue(), { replay: 'AB' }), '');
  assert.equal(await warningsOf(() => new Queue(), { sometimes: { idle: () => true } }), '');
});

test("a large object isn't read again after every request", async () => {
  let reads = 0;
  const jobs = new Proxy(Array(10_000).fill('mail'), {
    ownKeys: (all) => ((reads += 1), Reflect.ownKeys(all)),
  });
  class Catalogue {
    jobs = jobs;
    take() {}
  }
  await warningsOf(() => new Catalogue());
  assert.equal(reads, 1);
});
