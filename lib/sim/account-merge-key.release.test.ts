import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accountWorld } from './account';
import { accountMergeKey } from './account-merge-key';
import { AccountRun } from './account-run';
import { summarizeAccount } from './account-summary';
import { countByListing, countByMerging } from '../explore/explore';
import { orderings } from '../explore/orderings';
import type { Step } from './trace';
import type { Letters } from '../explore/world';

const RULES = (['NONE', 'WRITES_ONLY', 'READS_AND_WRITES', 'VERSION'] as const).flatMap((storage) =>
  (['start-over', 'continue'] as const).map((convention) => ({ storage, convention })),
);

test('merging runs gives the same counts as running every ordering', () => {
  const jobs: Step[][] = [
    ['acquire', 'read', 'write'],
    ['acquire', 'read', 'check', 'write'],
    ['acquire', 'read', 'renew', 'write'],
    ['read', 'write'],
  ];
  const sizes: Letters[] = [
    { A: 3, B: 3, P: 2 },
    { A: 2, B: 4, P: 3 },
    { A: 6, B: 4, P: 2 },
    { A: 3, B: 2, C: 3, P: 1 },
  ];
  for (const rules of RULES) {
    for (const steps of jobs) {
      for (const letters of sizes) {
        const world = accountWorld({ ...rules, steps, letters });
        const merged = countByMerging({ ...world, mergeKey: accountMergeKey });
        assert.deepEqual(
          merged,
          countByListing(world),
          JSON.stringify({ ...rules, steps, letters }),
        );
      }
    }
  }
});

test('a summary gives the same counts as running every ordering', () => {
  const letters = { A: 3, B: 3, C: 3, P: 2 };
  for (const rules of RULES) {
    const listed = [0, 0, 0];
    for (const ordering of orderings(letters)) {
      const run = new AccountRun(rules);
      for (const letter of ordering) run.step(letter);
      listed[0] += Object.values(run.clients).filter(({ done }) => done).length;
      run.finish();
      listed[1] += Number(run.lostUpdate);
      listed[2] += Number(run.refusals > 0);
    }
    const { finished, lost, refused } = summarizeAccount({ ...rules, letters });
    assert.deepEqual([finished, lost, refused].map(Number), listed, JSON.stringify(rules));
  }
});

// The figures are those of the prototype's explorer, which shares no code with this one.
test('five clients with five pauses have 2.6 trillion orderings, in few states', () => {
  const letters = { A: 3, B: 3, C: 3, D: 3, E: 3, P: 5 };
  const counts = (['NONE', 'WRITES_ONLY', 'READS_AND_WRITES'] as const).map((storage) => {
    const { orderings, lost, finished, refused } = summarizeAccount(
      { storage, convention: 'start-over', letters },
      20_000,
    );
    return [orderings, lost, finished, refused];
  });
  assert.deepEqual(counts, [
    [2_607_276_672_000n, 1_511_156_434_080n, 5_893_710_448_320n, 0n],
    [2_607_276_672_000n, 738_733_828_080n, 4_510_757_501_280n, 1_133_484_065_760n],
    [2_607_276_672_000n, 0n, 2_770_187_861_400n, 2_155_552_415_520n],
  ]);
  assert.throws(() => summarizeAccount({ ...RULES[0], letters }, 100), /more than 100 states/);
});
