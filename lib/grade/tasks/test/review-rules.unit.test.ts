// Tests the rules of lesson 22 on exact histories. The release tests reach them through searches.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import {
  type Ending,
  type Endings,
  findAbandonedLock,
  findEndlessPolling,
  findEndlessWait,
  findMishandledError,
  findSharedLock,
  findUnfinishedCall,
  followsErrors,
} from '../review/rules';
import { Servers } from '../review/servers';

/** Serves requests such as `A acquire x, A set row fails, A release x`. */
function serversAfter(requests: string): Servers {
  const servers = new Servers({});
  for (const request of requests.split(', ')) {
    const [client, method, key, outcome] = request.split(' ');
    const server = method === 'get' || method === 'set' ? 'db' : 'lock';
    void servers.serve({ client, server, method, args: [key], fails: outcome === 'fails' }, 0);
  }
  return servers;
}

const RETURNED: Ending = { result: true };
const threwAfter = (requests: number): Ending => ({ thrown: { error: new Error(), requests } });
const slowRequest = { method: 'get', args: ['row'], waitedMs: 5 };
const WAITED: Ending = { thrown: { error: new Error(), requests: 1, slowRequest } };

/** `finding` is a phrase of the rule's message. Without it, the rule must find nothing. */
type Case = [requests: string, endings: Endings, finding?: RegExp];

function testRule(
  rule: (servers: Servers, endings: Endings) => string | undefined,
  cases: Record<string, Case>,
): void {
  describe(rule.name, () => {
    for (const [name, [requests, endings, finding]] of Object.entries(cases)) {
      test(`${finding ? 'reports' : 'accepts'} ${name}`, () => {
        const message = rule(serversAfter(requests), endings);
        if (finding) assert.match(message ?? '', finding);
        else assert.equal(message, undefined);
      });
    }
  });
}

testRule(findUnfinishedCall, {
  'a call that returns': ['A set row', { A: RETURNED }],
  'a call that throws after its own request has failed': ['A set row fails', { A: threwAfter(1) }],
  'a request that is not awaited': ['A get row', { A: { unawaited: 'set' } }, /in progress/],
  'a request after the return': ['A get row', { A: { postponed: 'set' } }, /before it calls/],
  'a call that throws without an outage': ['A get row', { A: threwAfter(1) }, /throws/],
  'a call that throws after a slow request': ['A get row', { A: WAITED }, /waited 5 ms for `get/],
  'an outage, instead of a delay, as the cause of an error': [
    'A set row fails, B get row',
    { B: WAITED },
    /none of its own requests/,
  ],
  "a call that throws because of another call's outage": [
    'A set row fails, B get row',
    { A: threwAfter(1), B: threwAfter(2) },
    /B's call throws/,
  ],
});

testRule(findSharedLock, {
  'a lock for each client': ['A acquire x, B acquire y', {}],
  'a client that acquires its lock twice': ['A acquire x, A release x, A acquire x', {}],
  'two clients that use a lock in turn': ['A acquire x, A release x, B acquire x', {}, /too broad/],
  'a client that only tries a busy lock': ['A acquire x, B tryAcquire x', {}, /too broad/],
});

testRule(findAbandonedLock, {
  'a lock that was released': ['A acquire x, A release x', {}],
  'a lock that is still held': ['A acquire x, A acquire y, A release x', {}, /releasing `'y'`/],
  'a release by another client': ['A acquire x, B release x', {}, /without releasing/],
});

testRule(findEndlessWait, {
  'a run in which nobody waits': ['A acquire x', {}],
  'a wait for a holder that is running': ['A acquire x, B acquire x', {}],
  'a chain of waits that ends at a running holder': [
    'A acquire x, B acquire y, B acquire x, C acquire y',
    {},
  ],
  'a wait for a holder that has ended': [
    'A acquire x, B acquire x',
    { A: RETURNED },
    /B is left waiting/,
  ],
  'a client that waits for itself': ['A acquire x, A acquire x', {}, /deadlock/],
  'two clients that wait for each other': [
    'A acquire x, B acquire y, A acquire y, B acquire x',
    {},
    /deadlock/,
  ],
});

testRule(findEndlessPolling, {
  'a client whose attempt has succeeded': ['A tryAcquire x', {}],
  'a client that has given up': ['A acquire x, B tryAcquire x', { A: RETURNED, B: RETURNED }],
  'polling for a holder that is running': ['A acquire x, B tryAcquire x', {}],
  'polling for a holder that has ended': [
    'A acquire x, B tryAcquire x, B get row',
    { A: RETURNED },
    /B is left waiting/,
  ],
  'a client that polls for its own lock': ['A tryAcquire x, A tryAcquire x', {}, /deadlock/],
  'a client that polls for the lock of a client that waits for it': [
    'A acquire x, B acquire y, A acquire y, B tryAcquire x',
    {},
    /deadlock/,
  ],
});

const FAILED_WRITE = 'A acquire x, A get row, A set row fails';

testRule(findMishandledError, {
  'a run without errors': ['A set row', { A: RETURNED }],
  'an error that is thrown': [`${FAILED_WRITE}, A release x`, { A: threwAfter(4) }],
  'a client that is still releasing its lock': [`${FAILED_WRITE}, A release x`, {}],
  'a retry under the same lock': [`${FAILED_WRITE}, A set row`, { A: RETURNED }],
  'a retry that acquires the lock and reads again': [
    `${FAILED_WRITE}, A release x, A acquire x, A get row, A set row`,
    { A: RETURNED },
  ],
  'a retry without the lock': [`${FAILED_WRITE}, A release x, A set row`, {}, /without holding/],
  'a retry that acquires the lock again, but does not read': [
    `${FAILED_WRITE}, A release x, A acquire x, A set row`,
    {},
    /read the data again/,
  ],
  'an error that is swallowed': [FAILED_WRITE, { A: RETURNED }, /never reaches the caller/],
  'a write after a failed read': ['A get row fails, A set row', { A: RETURNED }, /continues/],
});

test('a client follows the errors only if it began after every failed call had thrown', () => {
  const servers = serversAfter('A set row fails, B get row, C get row');
  assert.equal(followsErrors(servers, { A: RETURNED }, 'B'), true);
  assert.equal(followsErrors(servers, { A: threwAfter(1) }, 'B'), true);
  assert.equal(followsErrors(servers, { A: threwAfter(2) }, 'B'), false);
  assert.equal(followsErrors(servers, { A: threwAfter(1), B: threwAfter(3) }, 'C'), false);
});

test('a client that has sent no request counts as following the errors', () => {
  assert.equal(followsErrors(serversAfter('A set row fails'), { A: threwAfter(1) }, 'B'), true);
});
