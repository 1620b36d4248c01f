import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accountMergeKey, rejectionMergeKey } from './account-merge-key';
import { AccountRun } from './account-run';
import { foldOrderings, lettersLeft } from '../explore/orderings';
import type { AccountOptions } from './trace';
import type { Letters } from '../explore/world';

function play(options: AccountOptions, ordering: string) {
  const run = new AccountRun(options);
  for (const letter of ordering) run.step(letter);
  return run;
}

/**
 * Runs every ordering, and asserts that prefixes with the same length and key have as many
 * continuations that lose an update or, for `rejectionMergeKey`, that have another rejection.
 */
function assertSameFutures(key: typeof accountMergeKey, options: AccountOptions, letters: Letters) {
  const seen = new Map<string, { prefix: string; count: number }>();
  foldOrderings<AccountRun[]>(letters, {
    leaf(ordering) {
      const run = play(options, ordering);
      run.finish();
      return [run];
    },
    branch(results, prefix) {
      const [run, ends] = [play(options, prefix), results.flat()];
      const count = ends.filter((end) =>
        key === accountMergeKey ? end.lostUpdate : end.refusals > run.refusals,
      ).length;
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
  const jobs: AccountOptions['steps'][] = [
    ['read', 'acquire', 'write'],
    ['read', 'write'],
  ];
  for (const steps of jobs) {
    assertSameFutures(accountMergeKey, { storage: 'WRITES_ONLY', steps }, { A: 3, B: 3, P: 1 });
  }
});

test("the key omits the time on the clock, the number of rejections and the clients' names", () => {
  const keyAfter = (ordering: string) =>
    accountMergeKey(play({ storage: 'READS_AND_WRITES' }, ordering), { A: 3, B: 3, P: 1 });
  assert.equal(keyAfter('PAA'), keyAfter('AA'));
  assert.equal(keyAfter('APBBBA'), keyAfter('BBB'));
  assert.equal(keyAfter('BBB'), keyAfter('AAA'));
});
