import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accountMergeKey, rejectionMergeKey } from './account-merge-key';
import { AccountRun } from './account-run';
import { foldOrderings, lettersLeft, orderings } from '../explore/orderings';
import type { AccountOptions, Step } from './trace';
import type { Letters } from '../explore/world';

type Key = typeof accountMergeKey;

function play(options: AccountOptions, ordering: string) {
  const run = new AccountRun(options);
  for (const letter of ordering) run.step(letter);
  return run;
}

function playToEnd(options: AccountOptions, ordering: string) {
  const run = play(options, ordering);
  run.finish();
  return run;
}

/** Counts the ends of a run that lose an update or, for `rejectionMergeKey`, add a rejection. */
function countFor(key: Key, run: AccountRun, ends: AccountRun[]) {
  return ends.filter((end) =>
    key === accountMergeKey ? end.lostUpdate : end.refusals > run.refusals,
  ).length;
}

/** Runs every ordering, and compares the counts of prefixes with the same length and key. */
function assertSameFutures(key: Key, options: AccountOptions, letters: Letters) {
  const seen = new Map<string, { prefix: string; count: number }>();
  foldOrderings<AccountRun[]>(letters, {
    leaf: (ordering) => [playToEnd(options, ordering)],
    branch(results, prefix) {
      const [run, ends] = [play(options, prefix), results.flat()];
      const count = countFor(key, run, ends);
      const id = `${prefix.length} ${key(run, lettersLeft(letters, prefix))}`;
      const first = seen.get(id) ?? { prefix, count };
      seen.set(id, first);
      if (count === first.count) return ends;
      assert.fail(
        `${key.name} merges ${first.prefix} and ${prefix} in ${JSON.stringify(options)}.`,
      );
    },
  });
}

test('runs with the same key have the same future', () => {
  for (const storage of ['NONE', 'WRITES_ONLY', 'READS_AND_WRITES', 'VERSION'] as const) {
    for (const convention of ['start-over', 'continue'] as const) {
      for (const key of [accountMergeKey, rejectionMergeKey]) {
        assertSameFutures(key, { storage, convention }, { A: 3, B: 3, P: 1 });
      }
    }
  }
});

test('the key suits a job that reads before it acquires the lock, or never acquires it', () => {
  const jobs: Step[][] = [
    ['read', 'acquire', 'write'],
    ['read', 'write'],
  ];
  for (const steps of jobs) {
    assertSameFutures(accountMergeKey, { storage: 'WRITES_ONLY', steps }, { A: 3, B: 3, P: 1 });
  }
});

test('the key tells apart runs whose difference matters only in longer orderings', () => {
  const steps: Step[] = ['acquire', 'read', 'check', 'write'];
  const convention = 'continue';
  const pairs: [AccountOptions, string, string, Letters, Key?][] = [
    // Only a client that has already confirmed its lease can still write.
    [{ storage: 'NONE', steps }, 'AAPBBB', 'AAAPBBB', { A: 1, B: 1 }],
    // A stale client that is further into its job fails sooner, which leaves it time to retry.
    [{ storage: 'WRITES_ONLY' }, 'APBBBCCP', 'AAPBBBCCP', { A: 4, C: 1 }],
    [{ storage: 'WRITES_ONLY', steps }, 'APBBBBCCCP', 'AAPBBBBCCCP', { A: 5, C: 1 }],
    // Clients continue in the order of their names, and keep their tokens.
    [{ storage: 'NONE', convention }, 'AAPB', 'BBPA', { A: 0, B: 0 }],
    [{ storage: 'WRITES_ONLY', convention }, 'APBBP', 'BBPAP', { A: 1, B: 0 }],
    // A fenced read records its token, even if the client never writes.
    [{ storage: 'READS_AND_WRITES' }, 'APBP', 'BPAP', { A: 1, B: 3 }, rejectionMergeKey],
  ];
  for (const [options, first, second, left, key = accountMergeKey] of pairs) {
    const [one, other] = [first, second].map((prefix) => {
      const run = play(options, prefix);
      const ends = [...orderings(left)].map((rest) => playToEnd(options, prefix + rest));
      return { count: countFor(key, run, ends), key: key(run, left) };
    });
    assert.notEqual(one.count, other.count, `${first} and ${second} have the same future.`);
    assert.notEqual(one.key, other.key, `${first} and ${second} have the same key.`);
  }
});

test("the key omits the time on the clock, the number of rejections and the clients' names", () => {
  const keyAfter = (ordering: string) =>
    accountMergeKey(play({ storage: 'READS_AND_WRITES' }, ordering), { A: 3, B: 3, P: 1 });
  assert.equal(keyAfter('PAA'), keyAfter('AA'));
  assert.equal(keyAfter('APBBBA'), keyAfter('BBB'));
  assert.equal(keyAfter('BBB'), keyAfter('AAA'));
});
