// Enumerates the designs of lesson 16's puzzles. Each rule follows from the incident, not from a run.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import type { World } from '../../explore/world';
import { lists, passing, subsets } from '../test/designs';
import {
  awsDns,
  bookkeeperTakeover,
  icebergCommit,
  kubernetesShutdown,
  redbeatSchedulers,
  slatedbTakeover,
} from '.';

const pairs = <A, B>(as: A[], bs: B[]): [A, B][] =>
  as.flatMap((a) => bs.map((b): [A, B] => [a, b]));

function assertRule<Design>(
  designs: Design[],
  worldOf: (design: Design) => World<unknown>,
  isRight: (design: Design) => boolean,
): void {
  const right = designs.filter(isRight);
  assert.ok(right.length > 0 && right.length < designs.length);
  assert.deepEqual(passing(designs, worldOf), right);
}

describe('aws-dns', () => {
  type Accepts = Parameters<typeof awsDns>[0];
  type Deletes = Parameters<typeof awsDns>[1];
  const isNewer: Accepts = (plan, active) => plan > active;
  const isOlder: Deletes = (plan, mine) => plan < mine;

  test('DNS accepts exactly the newer plans, and the clean-up deletes only older plans', () => {
    const rightAccepts: Accepts[] = [isNewer, (plan, active) => plan >= active];
    const wrongAccepts: Accepts[] = [
      () => true,
      () => false,
      (plan, active) => plan < active,
      (plan, active) => plan !== active,
      (plan, active) => plan === active + 1,
      (plan, active) => plan > active + 1,
      (plan, active) => plan !== active - 1,
      (plan, active) => plan > active && plan <= active + 2,
      (plan, active) => String(plan) > String(active),
      (plan) => plan === 2,
      (plan) => plan >= 2,
      (_, active) => active === 0,
      (_, active) => active !== 2,
      (_, active) => active < 2,
      (plan, active) => plan >= 2 || active === 0,
    ];
    const rightDeletes: Deletes[] = [
      isOlder,
      (plan, mine) => plan < mine - 1,
      (plan, _, active) => plan < active,
      (plan, mine, active) => plan < mine && plan !== active,
      (plan, mine, active) => plan <= mine && plan !== active,
    ];
    const wrongDeletes: Deletes[] = [
      () => true,
      () => false,
      (plan) => plan === 0,
      (plan) => plan < 2,
      (plan, mine) => plan <= mine,
      (plan, mine) => plan !== mine,
      (plan, mine) => plan === mine - 1,
      (plan, mine) => plan < mine && plan >= mine - 2,
      (plan, _, active) => plan !== active,
      (plan, _, active) => plan !== active && plan !== 2,
      (plan, _, active) => plan !== active && plan !== active + 1,
    ];
    assertRule(
      pairs([...rightAccepts, ...wrongAccepts], [...rightDeletes, ...wrongDeletes]),
      (design) => awsDns(...design),
      ([accepts, deletes]) => rightAccepts.includes(accepts) && rightDeletes.includes(deletes),
    );
  });
});

describe('redbeat-schedulers', () => {
  const schedulers = ([granted, busy, error]: string[]): World<unknown> =>
    redbeatSchedulers((reply) => ({ granted, busy, error })[reply]);

  test('a scheduler runs after a grant, and after no other reply', () => {
    assertRule(
      lists(['run', 'stand by', 'retry'], 3).filter(({ length }) => length === 3),
      schedulers,
      ([granted, busy, error]) => granted === 'run' && busy !== 'run' && error !== 'run',
    );
  });
});

describe('kubernetes-shutdown', () => {
  const steps = ['signal', 'sleep', 'wait', 'release'];
  const isRight = (list: string[]): boolean =>
    /signal.*wait.*release/.test(list.join()) &&
    list.filter((step) => step === 'release').length === 1;

  test('A signals, then waits, and then releases its lease once', () => {
    assertRule(lists(steps, 4), kubernetesShutdown, isRight);
  });

  test('the same rule holds for long lists', () => {
    const long = lists(steps, 3).flatMap((list) => [
      [...Array(30).fill('wait'), ...list, 'signal', 'sleep'],
      [...Array(30).fill('signal'), ...list, 'wait'],
    ]);
    assertRule(long, kubernetesShutdown, isRight);
  });
});

describe('slatedb-takeover', () => {
  test('the collector deletes copied data, which may or may not include the newest file', () => {
    const facts = pairs([false, true], [false, true]);
    const files = pairs(['data', 'fence'], facts).map(String);
    assertRule(
      subsets(files),
      (garbage) => slatedbTakeover((...file) => garbage.includes(String(file))),
      (garbage) =>
        garbage.includes('data,true,false') && garbage.every((f) => f.startsWith('data,true')),
    );
  });
});

describe('bookkeeper-takeover', () => {
  test('a server without the entry is fenced, and B drops the entry at the second miss', () => {
    assertRule(
      pairs(subsets([false, true]), subsets([1, 2, 3])),
      ([fences, drops]) =>
        bookkeeperTakeover(
          (hasEntry) => fences.includes(hasEntry),
          (misses) => drops.includes(misses),
        ),
      ([fences, drops]) => fences.includes(false) && drops[0] === 2,
    );
  });
});

describe('iceberg-commit', () => {
  test('A keeps its file exactly if the history contains it', () => {
    const found = pairs(['ok first', 'rejected retry'], ['last', 'older']);
    const absent = pairs(['rejected first', 'rejected retry'], ['absent']);
    const placeIn = (commits: string[]): string => {
      if (!commits.includes('A')) return 'absent';
      return commits.at(-1) === 'A' ? 'last' : 'older';
    };
    assertRule(
      subsets([...found, ...absent].map(String)),
      (keeps) =>
        icebergCommit((reply, attempts, commits) =>
          keeps.includes(`${reply} ${attempts > 1 ? 'retry' : 'first'},${placeIn(commits)}`),
        ),
      (keeps) => String(keeps) === String(found),
    );
  });
});
