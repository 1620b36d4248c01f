// The wrong designs that are quick to judge. explore/field.unit.test.ts judges every puzzle's original
// design and its fix, and the long tests enumerate many more designs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { World } from '../explore/world';
import { findTheRace } from '../show/find-the-race';
import {
  awsDns,
  bookkeeperTakeover,
  icebergCommit,
  kubernetesShutdown,
  redbeatSchedulers,
  redisReplicas,
  redlockRestart,
  slatedbTakeover,
  stagingArea,
} from '.';
import { passing, subsets } from './test/designs';

function assertVerdict(world: World<unknown>, expected: RegExp): void {
  assert.match(findTheRace(world).text.replace(/\s+/g, ' '), expected);
}

test('redis-replicas: a majority is not enough', () => {
  assertVerdict(
    redisReplicas((copies, all) => copies > all / 2),
    /^✗/,
  );
});

test('redlock-restart: a node votes only if it has no key and has waited', () => {
  const cases = ['key, early', 'key, late', 'free, early', 'free, late'];
  const passed = passing(subsets(cases), (votes) =>
    redlockRestart((hasKey, uptimeMs, ttlMs) =>
      votes.includes(`${hasKey ? 'key' : 'free'}, ${uptimeMs > ttlMs ? 'late' : 'early'}`),
    ),
  );
  // A node that never votes early can't have a key early.
  assert.deepEqual(passed, [['free, late'], ['key, early', 'free, late']]);
});

test('redlock-restart: no fixed delay passes', () => {
  const delaysMs = [1, 10_000, 30_000, 3_599_999, 3_600_000, 7_200_000, 86_400_000, Infinity];
  const passed = passing(delaysMs, (delayMs) =>
    redlockRestart((hasKey, uptimeMs) => !hasKey && uptimeMs >= delayMs),
  );
  assert.deepEqual(passed, []);
});

test('staging-area: every write has to be fenced', () => {
  const steps = ['clear', 'tea', 'soap', 'publish'];
  const passed = passing(subsets(steps), (fenced) => stagingArea((step) => fenced.includes(step)));
  assert.deepEqual(passed, [steps]);
});

test('aws-dns: a wrong design is told why', () => {
  type Design = Parameters<typeof awsDns>;
  const isNewer: Design[0] = (plan, active) => plan > active;
  const isOlder: Design[1] = (plan, mine) => plan < mine;
  const sparesActive: Design[1] = (plan, mine, active) => plan < mine && plan !== active;
  assertVerdict(
    awsDns(() => true, sparesActive),
    /^✗ Your design still has a race/,
  );
  assertVerdict(
    awsDns(() => false, isOlder),
    /^✗.*does not use the newest plan/,
  );
  assertVerdict(
    awsDns(isNewer, () => false),
    /^✗.*oldest plan has not been deleted/,
  );
  assertVerdict(
    awsDns((_, active) => active !== 2, isOlder),
    /^✗.*not when three.*B deletes plans 8 and 9/,
  );
  assertVerdict(awsDns(isNewer, undefined as never), /^✗.*deletesPlan.* has to be a function/);
});

test('redbeat-schedulers: a wrong design is told why', () => {
  const schedulers = ([granted, busy, error]: string[]): World<unknown> =>
    redbeatSchedulers((reply) => ({ granted, busy, error })[reply]);
  assertVerdict(schedulers(['stand by', 'stand by', 'retry']), /^✗.*ever sends the tasks/);
  assertVerdict(schedulers(['stand by', 'run', 'stand by']), /^✗.*not when there are three.*twice/);
  assertVerdict(schedulers(['run', 'stand by', 'exit']), /^✗.*onReply\('error'\).*'retry'/);
});

test('kubernetes-shutdown: a wrong design is told why', () => {
  assertVerdict(kubernetesShutdown(['signal', 'sleep', 'release']), /^✗.*still has a race/);
  assertVerdict(kubernetesShutdown([]), /^✗.*never releases its lease/);
  assertVerdict(kubernetesShutdown(['signal', 'stop']), /^✗.*'stop'.*not a step/);
});

test('slatedb-takeover: a wrong design is told why', () => {
  assertVerdict(
    slatedbTakeover((_, isCopied, isNewest) => isCopied && !isNewest),
    /^✗.*not when B writes.*which B will never read/,
  );
  assertVerdict(
    slatedbTakeover(() => false),
    /^✗.*the log keeps growing/,
  );
  assertVerdict(
    slatedbTakeover((kind) => kind),
    /^✗.*isGarbage.*returned/,
  );
});

test('bookkeeper-takeover: a wrong design is told why', () => {
  assertVerdict(
    bookkeeperTakeover(
      () => false,
      (misses) => misses === 3,
    ),
    /^✗.*not when server X is dead.*has not decided.*no entry on Z/,
  );
  assertVerdict(
    bookkeeperTakeover(() => true, 2 as never),
    /^✗.*dropsEntry.* has to be a function/,
  );
});

test('iceberg-commit: a design that is right only for a short history or a single retry fails', () => {
  const searches: Parameters<typeof icebergCommit>[0][] = [
    (_, __, commits) => commits[0] === 'A',
    (_, __, commits) => commits.slice(0, 2).includes('A'),
    (_, __, commits) => commits.slice(-2).includes('A'),
    (_, __, commits) => commits.slice(-1000).includes('A'),
    (_, __, commits) => commits.some((commit) => commit !== 'B'),
    (_, __, commits) => commits.join('') !== 'B',
    (_, attempts, commits) => attempts === 2 && commits.includes('A'),
    (_, attempts, commits) => attempts <= 3 && commits.includes('A'),
  ];
  for (const finds of searches) {
    assertVerdict(
      icebergCommit((...facts) => facts[0] === 'ok' || finds(...facts)),
      /^✗.*It works in the game, but not when/,
    );
  }
});

test('iceberg-commit: a wrong design is told why', () => {
  assertVerdict(
    icebergCommit(() => true),
    /^✗.*does not use that file/,
  );
  assertVerdict(
    icebergCommit(() => undefined),
    /^✗.*isCommitted.*needs a .?return/,
  );
});
