// Replays each puzzle's race as its lesson tells it, and the runs in which the other steps appear.
// The puzzles of lesson 16 have their own tests in incidents/.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cachedPrice, leaderAddress, markedRecord, redisReplicas } from '.';
import { redlockRestart, stagingArea } from '.';
import { assertRun, briefedSteps, largerWorld } from './test/runs';

test('redis-replicas: the failover loses a key that only Y has copied', () => {
  const board = redisReplicas((copies) => copies >= 1);
  assertRun(
    board,
    'AYAFBXB',
    `start | primary: – | X: – | Y: – | Z: off
     A → Redis: sets its key | primary: A
     Redis: copies the primary's data to replica Y | Y: A
     A → Redis: holds the lock, because WAIT returns 1
     Redis: makes X the primary, and starts a new replica Z | primary: – | X: promoted | Z: –
     B → Redis: sets its key | primary: B
     Redis: copies the primary's data to replica Z | Z: B
     B → Redis: holds the lock, because WAIT returns 1
     violated: at most one holder
     achieved: a client acquires the lock`,
  );
  assertRun(
    largerWorld(board, 'one replica'),
    'ABFAXB',
    `start | primary: – | X: – | Z: off
     A → Redis: sets its key | primary: A
     B → Redis: finds a key ✗
     Redis: makes X the primary, and starts a new replica Z | primary: – | X: promoted | Z: –
     A → Redis: gives up, because its key was lost in the failover ✗
     Redis: copies the primary's data to replica Z
     B → Redis: sets its key | primary: B`,
  );
});

test('redis-replicas: WAIT counts each of the replicas that copy together', () => {
  const board = redisReplicas((copies, replicas) => copies >= replicas);
  assertRun(
    largerWorld(board, '100 replicas'),
    'AYAFBXYB',
    `start | primary: – | X: – | Y: – | Z: off
     A → Redis: sets its key | primary: A
     Redis: copies the primary's data to the 99 replicas called Y | Y: A
     A → Redis: gives up, because WAIT returns 99 ✗
     Redis: makes X the primary, and starts a new replica Z | primary: – | X: promoted | Z: –
     B → Redis: sets its key | primary: B
     Redis: copies the primary's data to replica Z | Z: B
     Redis: copies the primary's data to the 99 replicas called Y | Y: B
     B → Redis: holds the lock, because WAIT returns 100
     achieved: a client acquires the lock`,
  );
});

test('redis-replicas: two of three replicas are a majority that the failover can lose', () => {
  const board = redisReplicas((copies, replicas) => copies > replicas / 2);
  assertRun(
    largerWorld(board, 'three replicas'),
    'AWYAFBXYB',
    `start | primary: – | W: – | X: – | Y: – | Z: off
     A → Redis: sets its key | primary: A
     Redis: copies the primary's data to replica W | W: A
     Redis: copies the primary's data to replica Y | Y: A
     A → Redis: holds the lock, because WAIT returns 2
     Redis: makes X the primary, and starts a new replica Z | primary: – | X: promoted | Z: –
     B → Redis: sets its key | primary: B
     Redis: copies the primary's data to replica Z | Z: B
     Redis: copies the primary's data to replica Y | Y: B
     B → Redis: holds the lock, because WAIT returns 2
     violated: at most one holder
     achieved: a client acquires the lock`,
  );
});

test('redlock-restart: a node says why it does not vote', () => {
  assertRun(
    redlockRestart((hasKey) => !hasKey),
    'BBBAAAR',
    `start | 3's key: – | votes: A 0, B 0
     B → node 5: receives a vote from node 5 | votes: A 0, B 1
     B → node 4: receives a vote from node 4 | votes: A 0, B 2
     B → node 3: receives a vote from node 3 | 3's key: B | votes: A 0, B 3
     A → node 1: receives a vote from node 1 | votes: A 1, B 3
     A → node 2: receives a vote from node 2 | votes: A 2, B 3
     A → node 3: gets no vote from node 3, which has a key ✗
     node 3: restarts with no key | 3's key: –
     achieved: a client gets a majority`,
  );
  assertRun(
    redlockRestart((hasKey, uptimeMs, ttlMs) => !hasKey && uptimeMs > ttlMs),
    'AAARBBB',
    `start | 3's key: – | votes: A 0, B 0
     A → node 1: receives a vote from node 1 | votes: A 1, B 0
     A → node 2: receives a vote from node 2 | votes: A 2, B 0
     A → node 3: receives a vote from node 3 | 3's key: A | votes: A 3, B 0
     node 3: restarts with no key | 3's key: –
     B → node 5: receives a vote from node 5 | votes: A 3, B 1
     B → node 4: receives a vote from node 4 | votes: A 3, B 2
     B → node 3: gets no vote from node 3, which has just restarted ✗
     achieved: a client gets a majority`,
  );
  assertRun(
    redlockRestart(() => false),
    'AAARBBB',
    `start | 3's key: – | votes: A 0, B 0
     A → node 1: gets no vote from node 1 ✗
     A → node 2: gets no vote from node 2 ✗
     A → node 3: gets no vote from node 3 ✗
     node 3: restarts with no key
     B → node 5: gets no vote from node 5 ✗
     B → node 4: gets no vote from node 4 ✗
     B → node 3: gets no vote from node 3, which has just restarted ✗`,
  );
});

test('redlock-restart: a key lasts for exactly its TTL, and a restart resets the uptime', () => {
  const board = redlockRestart((hasKey, uptimeMs) => !hasKey && uptimeMs >= 4000);
  assertRun(
    largerWorld(board, 'the clock advances'),
    'ATRTBTTTT',
    `start | key: –
     A → node 3: receives its third vote, and holds the lock until 10 s | key: A
     node 3: sees its clock reach 1 s
     node 3: restarts with no key | key: –
     node 3: sees its clock reach 5 s
     B → node 3: receives its third vote 4 s after the restart, and holds the lock until 15 s | key: B
     node 3: sees its clock reach 9.999 s
     node 3: sees its clock reach 10 s
     node 3: sees its clock reach 20 s | key: –
     node 3: sees its clock reach 3,600 s
     violated: at most one majority
     achieved: a restarted node votes again`,
  );
  assertRun(
    largerWorld(board, 'two hours'),
    'ATTTBTTTR',
    `start | key: –
     A → node 3: receives its third vote, and holds the lock until 7,200 s | key: A
     node 3: sees its clock reach 720 s
     node 3: sees its clock reach 3,600 s
     node 3: sees its clock reach 7,199.999 s
     B → node 3: gets no vote ✗
     node 3: sees its clock reach 7,200 s | key: –
     node 3: sees its clock reach 14,400 s
     node 3: sees its clock reach 2,592,000 s
     node 3: restarts with no key`,
  );
});

test('redlock-restart: a restart before the clock has moved counts as a restart', () => {
  const board = redlockRestart((hasKey) => !hasKey);
  assertRun(
    largerWorld(board, 'the clock advances'),
    'RABTTTTTT',
    `start | key: –
     node 3: restarts with no key
     A → node 3: receives its third vote 0 s after the restart, and holds the lock until 10 s | key: A
     B → node 3: gets no vote ✗
     node 3: sees its clock reach 1 s
     node 3: sees its clock reach 5 s
     node 3: sees its clock reach 9.999 s
     node 3: sees its clock reach 10 s | key: –
     node 3: sees its clock reach 20 s
     node 3: sees its clock reach 3,600 s
     achieved: a restarted node votes again`,
  );
});

test('marked-record: a mark rejects a write, but does not reveal an earlier write', () => {
  assertRun(
    markedRecord(['read', 'mark', 'write']),
    'AEBBBAA',
    `start | mark: – | balance: 100
     A → storage: reads 100
     lock service: grants the lock to B after A's lease has expired
     B → storage: reads 100
     B → storage: marks the record | mark: B
     B → storage: writes 110 | balance: 110
     A → storage: marks the record | mark: A
     A → storage: writes 110
     violated: no update is lost
     achieved: both deposits succeed`,
  );
  assertRun(
    markedRecord(['mark', 'read', 'write']),
    'BAAEBAB',
    `start | mark: – | balance: 100
     A → storage: marks the record | mark: A
     A → storage: reads 100
     lock service: grants the lock to B after A's lease has expired
     B → storage: marks the record | mark: B
     A → storage: tries to write: rejected ✗
     B → storage: reads 100`,
  );
});

test('leader-address: a delayed leader overwrites the address, unless it has to retry', () => {
  const board = leaderAddress(['confirm', 'mark', 'write']);
  assertRun(
    board,
    'AEBBBAABBBAAA',
    `start | leader: A | mark: – | address: –
     A → lock service: learns that A is the leader
     lock service: elects B as the leader | leader: B
     B → lock service: learns that B is the leader
     B → storage: marks the record | mark: B
     B → storage: writes its address | address: B
     A → storage: marks the record | mark: A
     A → storage: writes its address | address: A
     violated: B's address is never overwritten`,
  );
  assertRun(
    board,
    'BBBAAEBBBAAAA',
    `start | leader: A | mark: – | address: –
     A → lock service: learns that A is the leader
     A → storage: marks the record | mark: A
     lock service: elects B as the leader | leader: B
     B → lock service: learns that B is the leader
     B → storage: marks the record | mark: B
     B → storage: writes its address | address: B
     A → storage: tries to write: rejected ✗
     A → lock service: learns that B is the leader, and stops
     achieved: B publishes`,
  );
});

test("staging-area: A publishes B's empty staging area, unless every step is fenced", () => {
  const board = stagingArea((step) => step === 'publish');
  assert.deepEqual(briefedSteps(board, 'B').slice(2), [
    'adds the price of soap',
    'publishes the staging area, using token 2',
  ]);
  assertRun(
    board,
    'AAABABBB',
    `start | staged: nothing | published: old prices
     A → catalogue: clears the staging area
     A → catalogue: adds the price of tea | staged: tea
     A → catalogue: adds the price of soap | staged: soap, tea
     B → catalogue: clears the staging area | staged: nothing
     A → catalogue: publishes the staging area | published: nothing
     B → catalogue: adds the price of tea | staged: tea
     B → catalogue: adds the price of soap | staged: soap, tea
     B → catalogue: publishes the staging area | published: soap, tea
     violated: customers see a complete file
     achieved: a file is published`,
  );
  const fenced = stagingArea(() => true);
  assertRun(
    largerWorld(fenced, 'Monday'),
    'AABBAABB',
    `start | staged: nothing | published: old prices
     A → catalogue: clears the staging area
     A → catalogue: adds the price of tea | staged: tea (Mon)
     B → catalogue: clears the staging area | staged: nothing
     B → catalogue: adds the price of tea | staged: tea (Tue)
     A → catalogue: can't add soap, because its token is lower than 2 ✗
     A → catalogue: can't publish, because its token is lower than 2 ✗
     B → catalogue: adds the price of soap | staged: soap (Tue), tea (Tue)
     B → catalogue: publishes the staging area | published: soap (Tue), tea (Tue)
     achieved: a file is published`,
  );
});

test('cached-price: A replies with the old price, unless it has learnt of the election', () => {
  assertRun(
    cachedPrice(['receive', 'reply']),
    'BBAA',
    `start | leader: A | price: 10
     B → API server: is elected | leader: B
     B → database: sets the price to 12 | price: 12
     A: receives a read request
     A: replies with 10 from memory
     violated: no read is stale
     achieved: A replies from memory`,
  );
  assertRun(
    cachedPrice(['receive', 'confirm', 'reply']),
    'BBAAA',
    `start | leader: A | price: 10
     B → API server: is elected | leader: B
     B → database: sets the price to 12 | price: 12
     A: receives a read request
     A → API server: learns that B is the leader
     A: redirects the read to B`,
  );
});
