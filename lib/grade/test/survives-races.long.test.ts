import assert from 'node:assert/strict';
import test from 'node:test';
import { survivesRaces } from '../checks/survives-races';
import { appendEntries, raceWithRequests, SIX_ORDERINGS } from './log-races';

const OVER_THE_LIMIT = raceWithRequests(8); // It has 12,870 orderings.

test('a search that stops at its limit in any one race does not claim all orderings', async () => {
  const check = survivesRaces(SIX_ORDERINGS, OVER_THE_LIMIT, SIX_ORDERINGS);
  const { result, message } = await check(appendEntries);
  assert.equal(result, 'passed');
  assert.match(message, /in the 5,012 simplest orderings\..* the check stopped at its limit\.$/);
  assert.doesNotMatch(message, /\ball\b/);
});
