import assert from 'node:assert/strict';
import test from 'node:test';
import { type Race, survivesRaces } from '../checks/survives-races';

class Log {
  readonly entries: string[] = [];

  append(entry: string): void {
    this.entries.push(entry);
  }
}

async function appendEntries(log: Log, name: string, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await log.append(name);
}

/** Returns a race in which A and B each send `count` requests, and every result is correct. */
function raceWithRequests(count: number): Race<Log> {
  return {
    resource: () => new Log(),
    clients: { A: { args: ['A', count] }, B: { args: ['B', count] } },
    describeViolation: () => undefined,
  };
}

// Two clients with n requests each have (2n choose n) orderings.
const SIX_ORDERINGS = raceWithRequests(2);
const OVER_THE_LIMIT = raceWithRequests(8); // It has 12,870 orderings.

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

test('a search that stops at its limit in any one race does not claim all orderings', async () => {
  const check = survivesRaces(SIX_ORDERINGS, OVER_THE_LIMIT, SIX_ORDERINGS);
  const { result, message } = await check(appendEntries);
  assert.equal(result, 'passed');
  assert.match(message, /in the 5,012 simplest orderings\..* the check stopped at its limit\.$/);
  assert.doesNotMatch(message, /\ball\b/);
});
