import assert from 'node:assert/strict';
import test from 'node:test';
import { inMemory, type RaceResource } from '../../race/browser';
import { IgnoredCalls } from './ignored-calls';
import { SetupError, type Verdict } from './question';
import { judgeScenarios, type Scenario } from './search';

class Counter {
  count = 0;

  async increment(): Promise<number> {
    return ++this.count;
  }

  async read(): Promise<number> {
    return this.count;
  }
}

type Handle = Pick<Counter, 'increment' | 'read'>;
type Shared = { counter: RaceResource<Handle, Counter> };

/** Returns the verdict on a scenario in which A and B both run the answer. */
function judge(
  answer: (counter: Handle) => Promise<unknown>,
  options: Partial<Scenario<Shared>> = {},
): Promise<Verdict> {
  const client = ({ counter }: { counter: Handle }) => answer(counter);
  const scenario = {
    shared: { counter: inMemory(() => new Counter()) },
    clients: { A: client, B: client },
    ...options,
  };
  return judgeScenarios<Shared>([scenario], (tried) => tried);
}

test('a loop that never awaits its requests is stopped', async () => {
  const { message } = await judge(async (counter) => {
    for (let i = 0; i < 1_000; i++) void counter.increment();
  });
  assert.match(message, /at most 100 requests.*sent without waiting for a reply/);
});

test("an answer that awaits `Promise.all` isn't blamed for not awaiting", async () => {
  const read = (length: number) =>
    judge((counter) => Promise.all(Array.from({ length }, () => counter.read())), {
      atEnd: () => 'Nobody has counted.',
      replay: '',
    });
  assert.equal((await read(100)).message, 'Nobody has counted.');
  assert.match((await read(101)).message, /^The check allows at most 100 requests at once/);
});

test("requests whose replies have arrived don't count as being in progress", async () => {
  const calls = new IgnoredCalls();
  const counter = calls.watch(new Counter());
  for (let i = 0; i < 100; i++) void counter.increment();
  await new Promise(setImmediate);
  assert.throws(() => counter.increment(), /without waiting for a reply/);
  assert.match(calls.missingAwait!, /^There is no `await` before your call to `increment`/);
});

test('watching a resource changes nothing but its requests', () => {
  const watched = new IgnoredCalls().watch(new Map([['key', 7]]));
  assert.deepEqual([watched.size, watched.get('key'), watched.constructor], [1, 7, Map]);
});

test('an answer that keeps a variable between calls is told so', async () => {
  let calls = 0;
  const { message } = await judge((counter) =>
    calls++ % 3 === 0 ? counter.increment() : counter.read(),
  ).catch((error: Error) => error);
  assert.match(message, /^Your function seems to keep something in a variable/);
});

test('an answer that race has doubts about fails, unless the scenario allows gaps', async () => {
  const { message } = await judge(async () => {});
  assert.equal(message, 'No request ever succeeded, so nothing was tested.');
  assert.equal((await judge(async () => {}, { allowsGaps: true })).result, 'passed');
});

test('a rule that is violated matters more than those doubts', async () => {
  const { message } = await judge(async () => {}, { atEnd: () => 'Nobody has counted.' });
  assert.equal(message, 'Nobody has counted.');
});

test("a run isn't judged if a client that loses nothing has lost a message", async () => {
  const options = {
    faults: { lost: 1 },
    atEnd: (_: unknown, { A }: Record<string, unknown>) => (A ? undefined : 'A has no count.'),
  };
  const increment = (counter: Handle) => counter.increment();
  const exempt = await judge(increment, { ...options, losesNothing: ['A', 'B'] });
  assert.deepEqual([exempt.result, exempt.message], ['passed', 'all 2 orderings']);
  const judged = await judge(increment, { ...options, losesNothing: ['A'] });
  assert.match(judged.message, /^Your function threw .* when B ran it\.$/);
});

test('an error in a timer is quoted like any other', async () => {
  const { message } = await judge(async (counter) => {
    setTimeout(() => {
      throw new Error('Too late');
    });
    await counter.increment();
  });
  assert.match(message, /^Your function threw `Error: Too late` when [AB] ran it\.$/);
});

test("an error's cause is quoted too, because a wrapper would otherwise hide the mistake", async () => {
  const cause = new TypeError('`ids` is undefined');
  const { message } = await judge(() => Promise.reject(new Error('Not counted', { cause })));
  assert.equal(
    message,
    'Your function threw `Error: Not counted`, caused by `` TypeError: `ids` is undefined ``, when A ran it.',
  );
});

test('an error that the answer throws directly after a timer gets advice about timeouts', async () => {
  const { message } = await judge(
    (counter) =>
      new Promise((resolve, reject) => {
        setTimeout(() => reject(new Error('Timed out')), 30_000);
        counter.increment().then(resolve, reject);
      }),
    { faults: { slow: 1 } },
  );
  assert.match(message, /^Your function threw `Error: Timed out` .* If .* timeout.* slow\.$/);
});

test('an error that follows a reply gets no such advice, even if a timer fired earlier', async () => {
  const { message } = await judge(async (counter) => {
    // The search simulates this timer, so the test takes no real time.
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    await counter.increment();
    throw new Error('Oops');
  });
  assert.match(message, /^Your function threw `Error: Oops` when [AB] ran it\.$/);
});

test("a resource that can't be opened isn't blamed on the answer", async () => {
  const counter = { open: () => Promise.reject(new SetupError('The server has stopped.')) };
  await assert.rejects(
    judge(async () => {}, { shared: { counter } }),
    SetupError,
  );
});

test("a search that stops at the scenario's limit says so", async () => {
  const { message } = await judge((counter) => counter.increment().then(() => counter.read()), {
    maxOrderings: 2,
  });
  assert.match(message, /^the 2 simplest orderings .* the check stopped at its limit\.$/);
});
