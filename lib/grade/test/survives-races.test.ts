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

test('a search that stops at its limit in any one race does not claim all orderings', async () => {
  const check = survivesRaces(SIX_ORDERINGS, OVER_THE_LIMIT, SIX_ORDERINGS);
  const { result, message } = await check(appendEntries);
  assert.equal(result, 'passed');
  assert.match(message, /in the 5,012 simplest orderings\..* the check stopped at its limit\.$/);
  assert.doesNotMatch(message, /\ball\b/);
});
