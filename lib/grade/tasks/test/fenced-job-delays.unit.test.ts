// A run of the longest streak takes about a second, so these tests compute its delays directly.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../../../race/core/globals';
import { findMissingMaximum, isGrowing, LONGEST_STREAK } from '../fenced-job/delays';

type Delay = (failures: number, random: () => number) => number;

const SEEDS = [1, 2, 3];

const unlimited: Record<string, Delay> = {
  'linear growth': (n) => 1000 * n,
  'growth by a millisecond': (n) => 1000 + n,
  'square-root growth': (n) => 1000 * Math.sqrt(n),
  'logarithmic growth': (n) => 1000 * Math.log2(n + 1),
  'logarithmic growth in whole seconds': (n) => 1000 * Math.ceil(Math.log2(n + 1)),
  'slow growth with wide jitter': (n, random) => 1000 + n + 5000 * random(),
  'growth of the jitter alone': (n, random) => 30_000 + 100 * n * random(),
};

const limited: Record<string, Delay> = {
  'a constant': () => 1000,
  'exponential growth up to a day': (n) => Math.min(1000 * 2 ** n, 86_400_000),
  'linear growth up to an hour': (n) => Math.min(1000 * n, 3_600_000),
  'linear growth up to the 5,000th failure': (n) => 1000 * Math.min(n, 5000),
  'square-root growth up to a minute': (n) => Math.min(1000 * Math.sqrt(n), 60_000),
  'growth that only approaches its maximum': (n) => 1000 + (30_000 * n) / (n + 10),
  'growth that restarts at its maximum': (n) => 1000 * 2 ** (n % 6),
  'full jitter': (n, random) => 1000 + random() * Math.min(1000 * 2 ** n, 60_000),
  'jitter on top of the maximum': (n, random) => Math.min(1000 * n, 600_000) * (1 + random()),
  'exponentially distributed jitter': (_, random) => 1000 - 1000 * Math.log(1 - random()),
};

function delaysOf(delay: Delay, seed: number): number[] {
  const random = seededRandom(seed);
  return Array.from({ length: LONGEST_STREAK }, (_, i) => Math.trunc(delay(i + 1, random)));
}

for (const [name, delay] of Object.entries(unlimited)) {
  test(`${name} has no maximum`, () => {
    for (const seed of SEEDS) {
      const delaysMs = delaysOf(delay, seed);
      assert.ok(isGrowing(delaysMs.slice(0, 1000)), 'The first streak has to show the growth.');
      assert.match(findMissingMaximum('A', delaysMs) ?? '', /Set a maximum delay/);
    }
  });
}

for (const [name, delay] of Object.entries(limited)) {
  test(`${name} is accepted`, () => {
    for (const seed of SEEDS)
      assert.equal(findMissingMaximum('A', delaysOf(delay, seed)), undefined);
  });
}
