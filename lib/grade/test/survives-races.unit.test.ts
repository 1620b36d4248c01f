import assert from 'node:assert/strict';
import test from 'node:test';
import { type Race, survivesRaces } from '../checks/survives-races';
import { appendEntries, Log, raceWithRequests, SIX_ORDERINGS } from './log-races';

test('a complete search says that it tried all orderings', async () => {
  const { result, message } = await survivesRaces(SIX_ORDERINGS, SIX_ORDERINGS)(appendEntries);
  assert.equal(result, 'passed');
  assert.match(message, /^Your code produced the correct result in all 12 orderings\.$/);
});

test('a pass says how many messages a run could lose', async () => {
  const losing = (lost: number): Race<Log> => ({ ...raceWithRequests(1), faults: { lost } });
  const once = await survivesRaces(losing(1))(appendEntries);
  assert.match(once.message, /, with up to one lost request or reply in a run\.$/);
  const twice = await survivesRaces(losing(0), losing(2))(appendEntries);
  assert.match(twice.message, /, with up to 2 lost requests or replies in a run\.$/);
});

test("an answer or a method that isn't a function is named", async () => {
  await assert.rejects(survivesRaces(SIX_ORDERINGS)(17), /Your answer is `17`/);
  const closing = { ...SIX_ORDERINGS, clients: { A: { method: 'close' } } };
  await assert.rejects(survivesRaces(closing)({}), /`close` is `undefined`/);
});

test('a client starts again after a lost message, but not after any other error', async () => {
  const check = survivesRaces({ ...raceWithRequests(1), faults: { lost: 1 } });
  assert.equal((await check(appendEntries)).result, 'passed');
  const { message } = await check(async (log: Log) => {
    await log.append('entry');
    throw new Error('Oops');
  });
  assert.match(message, /threw `Error: Oops`/);
});

class AppendError extends Error {
  constructor(readonly original: unknown) {
    super('Not appended');
  }
}

const OWN_ERRORS: Record<string, (cause: unknown) => unknown> = {
  'an error with a cause': (cause) => new Error('Not appended', { cause }),
  'an error without a cause': () => new Error('Not appended'),
  'an error of its own class': (cause) => new AppendError(cause),
  'an AggregateError': (cause) => new AggregateError([cause]),
  'a string': () => 'Not appended',
};

for (const [kind, wrap] of Object.entries(OWN_ERRORS)) {
  test(`a client that throws ${kind} starts again after each lost message`, async () => {
    const check = survivesRaces({ ...raceWithRequests(1), faults: { lost: 2 } });
    const verdict = await check((log: Log, name: string) =>
      appendEntries(log, name, 1).catch((cause) => Promise.reject(wrap(cause))),
    );
    assert.equal(verdict.result, 'passed', verdict.message);
    assert.deepEqual(verdict, await check(appendEntries));
  });
}

test("a message that an earlier call lost doesn't excuse an error", async () => {
  const check = survivesRaces<Log>({
    resource: () => new Log(),
    clients: { A: {} },
    faults: { lost: 1 },
    describeViolation: () => undefined,
  });
  // The second entry exists only if the reply to the first call was lost.
  const { message } = await check(async (log: Log) => {
    if ((await log.append('entry')) > 1) throw new Error('Appended twice');
  });
  assert.equal(message, 'Your function threw `Error: Appended twice` when A ran it.');
});

test('a generator takes no simulated time, unless it loops without sending requests', async () => {
  const check = survivesRaces<Log>({
    resource: () => new Log(),
    clients: { A: {} },
    describeViolation: (_, { A }) => (A === 0 ? undefined : 'A has slept.'),
  });
  const prompt = await check(function* (log: Log) {
    const startMs = Date.now();
    yield log.append('entry');
    return Date.now() - startMs;
  });
  assert.equal(prompt.result, 'passed', prompt.message);
  const endless = await check(function* () {
    for (;;) yield;
  });
  assert.match(endless.message, /still hadn't finished/);
});

test("waiting for some time doesn't fix a race, because a request may be slow", async () => {
  const check = survivesRaces<Log>({
    ...raceWithRequests(1),
    describeViolation: ({ entries }) => (entries[0] === 'A' ? undefined : 'B came first.'),
  });
  const { result, message } = await check(async (log: Log, name: string) => {
    // The search simulates this timer, so the test takes no real time.
    if (name === 'B') await new Promise((resolve) => setTimeout(resolve, 1_000));
    await log.append(name);
  });
  assert.equal(result, 'failed');
  assert.match(message, /B came first/);
});
