// Replays each incident's race as lesson 16 tells it, and the runs in which the other steps appear.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertRun, briefedSteps, largerWorld } from '../test/runs';
import {
  awsDns,
  bookkeeperTakeover,
  icebergCommit,
  kubernetesShutdown,
  redbeatSchedulers,
  slatedbTakeover,
} from '.';

test("aws-dns: B's clean-up deletes the plan that A has applied late", () => {
  const board = awsDns(
    () => true,
    (plan, mine) => plan < mine,
  );
  assert.deepEqual(briefedSteps(board, 'Worker B').slice(0, 2), [
    'compares plan 2 with the active plan, and stops unless plan 2 is newer',
    'asks DNS to apply plan 2',
  ]);
  assertRun(
    board,
    'ABBABA',
    `start | active: 0 | plans: 0, 1, 2
     A → DNS: finds that plan 1 is newer
     B → DNS: finds that plan 2 is newer
     B → DNS: applies plan 2 | active: 2
     A → DNS: applies plan 1 | active: 1
     B → DNS: deletes plans 0 and 1 | plans: 2
     A → DNS: deletes no plan
     violated: the active plan exists
     violated: the newest plan ends up active
     achieved: every plan can be applied`,
  );
});

test('aws-dns: a worker whose plan is outdated or rejected deletes nothing', () => {
  const board = awsDns(
    (plan, active) => plan > active,
    (plan, mine) => plan < mine,
  );
  assertRun(
    largerWorld(board, 'three workers'),
    'BCCBBAAAC',
    `start | active: 8 | plans: 8, 9, 10, 500
     B → DNS: finds that plan 10 is newer
     C → DNS: finds that plan 500 is newer
     C → DNS: applies plan 500 | active: 500
     B → DNS: tries to apply plan 10, which DNS rejects ✗
     B: skips the clean-up
     A → DNS: finds that plan 9 is outdated
     C → DNS: deletes plans 8, 9 and 10 | plans: 500`,
  );
  assertRun(
    board,
    'AAABBB',
    `start | active: 0 | plans: 0, 1, 2
     A → DNS: finds that plan 1 is newer
     A → DNS: applies plan 1 | active: 1
     A → DNS: deletes plan 0 | plans: 1, 2
     B → DNS: finds that plan 2 is newer
     B → DNS: applies plan 2 | active: 2
     B → DNS: deletes plan 1 | plans: 2
     achieved: every plan can be applied`,
  );
});

test('redbeat-schedulers: a scheduler that runs after an error needs Redis to be back', () => {
  const board = redbeatSchedulers((reply) => (reply === 'busy' ? 'stand by' : 'run'));
  assertRun(
    largerWorld(board, 'three schedulers'),
    'AARBCCRB',
    `start | lock: – | online: yes | sent by: –
     A → Redis: requests the lock: granted | lock: A
     A → workers: sends the tasks | sent by: A
     Redis: goes offline | online: no
     B → Redis: requests the lock: error
     C → Redis: requests the lock: error
     C → Redis: can't read the schedule
     Redis: comes back online | online: yes
     B → workers: sends the tasks | sent by: A, B
     violated: the tasks are sent at most once
     achieved: the tasks are sent`,
  );
});

test('redbeat-schedulers: a scheduler can retry, and takes no step after it has decided', () => {
  const actions = { granted: 'run', busy: 'stand by', error: 'retry' };
  const board = redbeatSchedulers((reply) => actions[reply]);
  assertRun(
    largerWorld(board, 'retry'),
    'RARABBBA',
    `start | lock: – | online: yes | sent by: –
     Redis: goes offline | online: no
     A → Redis: requests the lock: error
     Redis: comes back online | online: yes
     A → Redis: requests the lock again: granted | lock: A
     B → Redis: requests the lock: busy
     B: stands by
     A → workers: sends the tasks | sent by: A
     achieved: the tasks are sent`,
  );
});

test('kubernetes-shutdown: a write outlasts a sleep, but the shutdown can wait for it', () => {
  assertRun(
    kubernetesShutdown(['signal', 'sleep', 'release']),
    'ASSSBBAAA',
    `start | lease: A | work: idle | writes: –
     A: sees no signal, and begins a write | work: writing
     A: sends the stop signal
     A: sleeps for five seconds
     A → cluster: releases its lease | lease: –
     B → cluster: acquires the lease | lease: B
     B → cluster: writes as the leader | writes: B
     A → cluster: completes its write | work: idle | writes: B, A
     A: sees the signal, and stops | work: stopped
     violated: A never writes after B
     achieved: B takes over`,
  );
  assertRun(
    kubernetesShutdown(['wait', 'sleep', 'release']),
    'ASSBASAAB',
    `start | lease: A | work: idle | writes: –
     A: sees no signal, and begins a write | work: writing
     A: waits until no write is in progress
     B → cluster: finds the lease held ✗
     A → cluster: completes its write | work: idle | writes: A
     A: sleeps for five seconds
     A: sees no signal, and begins a write | work: writing
     A → cluster: completes its write | work: idle | writes: A, A
     B → cluster: finds the lease held ✗`,
  );
});

test("slatedb-takeover: the fence rejects A's file until the collector deletes the fence", () => {
  const board = slatedbTakeover((_, isCopied) => isCopied);
  assertRun(
    board,
    'BGAB',
    `start | log: 1.data | copied up to: 0 | lost: –
     B → storage: takes over by creating a fence | log: 1.data, 2.fence
     storage: finds no garbage
     A → storage: tries to create file 2, which already exists ✗
     B → storage: copies the log's data | copied up to: 2`,
  );
  const sparesNewest = slatedbTakeover((_, isCopied, isNewest) => isCopied && !isNewest);
  assertRun(
    largerWorld(sparesNewest, 'B writes'),
    'BBBGAG',
    `start | log: 1.data | copied up to: 0 | lost: –
     B → storage: takes over by creating a fence | log: 1.data, 2.fence
     B → storage: creates file 3 | log: 1.data, 2.fence, 3.data
     B → storage: copies the log's data | copied up to: 3
     storage: deletes 1.data, 2.fence | log: 3.data
     A → storage: creates file 2, which B will never read | log: 2.data, 3.data | lost: 2.data
     storage: deletes 2.data | log: 3.data
     violated: no accepted write is lost
     achieved: old data is deleted`,
  );
});

test('slatedb-takeover: a file that is deleted before B has copied it is lost', () => {
  assertRun(
    slatedbTakeover((kind) => kind === 'data'),
    'ABGB',
    `start | log: 1.data | copied up to: 0 | lost: –
     A → storage: creates file 2 | log: 1.data, 2.data
     B → storage: takes over by creating a fence | log: 1.data, 2.data, 3.fence
     storage: deletes 1.data, 2.data | log: 3.fence | lost: 1.data, 2.data
     B → storage: copies the log's data | copied up to: 3
     violated: no accepted write is lost
     achieved: old data is deleted`,
  );
});

test('slatedb-takeover: a fence holds no data, so deleting it loses nothing by itself', () => {
  assertRun(
    slatedbTakeover((kind) => kind === 'fence'),
    'ABGB',
    `start | log: 1.data | copied up to: 0 | lost: –
     A → storage: creates file 2 | log: 1.data, 2.data
     B → storage: takes over by creating a fence | log: 1.data, 2.data, 3.fence
     storage: deletes 3.fence | log: 1.data, 2.data
     B → storage: copies the log's data | copied up to: 3`,
  );
});

test("bookkeeper-takeover: Z accepts a dropped entry, unless B's read has fenced it", () => {
  const takeover = (fences: boolean): ReturnType<typeof bookkeeperTakeover> =>
    bookkeeperTakeover(
      () => fences,
      (misses) => misses >= 2,
    );
  assertRun(
    takeover(false),
    'YZXA',
    `start | copies: X | fenced: X, Y | entry: –
     B → Y: finds no entry on Y
     B → Z: finds no entry on Z | entry: dropped
     A → Z: sends the entry to Z, and acknowledges it | copies: X, Z
     violated: no acknowledged entry is dropped
     achieved: the entry is acknowledged`,
  );
  assertRun(
    takeover(true),
    'ZAXY',
    `start | copies: X | fenced: X, Y | entry: –
     B → Z: finds no entry on Z, and fences Z | fenced: X, Y, Z
     A → Z: sends the entry to Z, which rejects it ✗
     B → X: finds the entry on X | entry: kept`,
  );
  assertRun(
    largerWorld(takeover(true), 'X is dead'),
    'XYAZ',
    `start | copies: X | fenced: X, Y | entry: –
     B → X: gets no reply from X
     B → Y: finds no entry on Y
     A → Z: sends the entry to Z, and acknowledges it | copies: X, Z
     B → Z: finds the entry on Z, and fences Z | fenced: X, Y, Z | entry: kept
     achieved: the entry is acknowledged`,
  );
});

test("iceberg-commit: A's own commit makes the catalog reject A's retry", () => {
  assertRun(
    icebergCommit((reply) => reply === 'ok'),
    'ADAAB',
    `start | commits: – | reply: –
     A → catalog: sends its commit | commits: A | reply: ok
     catalog: drops A's connection | reply: –
     A → catalog: sends its commit again ✗ | reply: rejected
     A: deletes its file
     B → catalog: commits its file | commits: A, B
     violated: every committed file exists
     achieved: A retries`,
  );
  const keeps = icebergCommit(() => true);
  assertRun(
    largerWorld(keeps, '2,000 commits'),
    'BAAAD',
    `start | commits: – | reply: –
     B → catalog: commits many files | commits: B × 2,000
     A → catalog: sends its commit ✗ | reply: rejected
     A: keeps its file despite the rejection
     catalog: drops A's connection | reply: –
     violated: A keeps no unused file`,
  );
  assertRun(
    largerWorld(keeps, 'three times'),
    'DDDAAAAAB',
    `start | commits: – | reply: –
     catalog: drops A's connection
     catalog: drops A's connection
     catalog: drops A's connection
     A → catalog: sends its commit | commits: A | reply: ok
     A: keeps its file
     B → catalog: commits its file | commits: A, B`,
  );
});
