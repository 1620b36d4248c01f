// `merge: true` relies on the fingerprints of the Redis adapter to tell states apart.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import fc from 'fast-check';
import type { Redis } from 'ioredis';
import { onRedis, race, type RaceOptions, type RaceOutcome } from '..';
import { startRedis } from '../../real';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { type Operation, OPERATIONS, programOf, readKeys } from './redis-programs';

stopTrackingPromises();

type Options = RaceOptions<{ redis: ReturnType<typeof onRedis<Redis>> }>;
type Case = [A: string[], B: string[], faults: Options['faults'], salt: number];

const SHA_OF_RETURN_1 = 'e0e1f9fabfc9d4800c877a703b823ac0578ff8db';

/** Most of the additions change state that the values of the keys don't show. */
const ALL_OPERATIONS: Record<string, Operation> = {
  ...OPERATIONS,
  leaseBriefly: (redis) => redis.set('lock', 'held', 'PX', 10),
  leaseForLong: (redis) => redis.set('lock', 'held', 'PX', 1000),
  timeLeft: (redis) => redis.pttl('lock'),
  sleep: () => sleep(10),
  reset: (redis) => redis.set('n', 0),
  watch: (redis) => redis.watch('n'),
  load: (redis) => redis.script('LOAD', 'return 1'),
  callByHash: (redis) => redis.evalsha(SHA_OF_RETURN_1, 0),
  log: (redis) => redis.xadd('events', '*', 'a', 1),
  group: (redis) => redis.xgroup('CREATE', 'events', 'group', '$', 'MKSTREAM'),
  interruptedPop: (redis) => {
    const blocking = redis.duplicate();
    const replies = [blocking.blpop('list', 0).catch(() => null), blocking.incr('n')];
    blocking.disconnect();
    return Promise.all(replies);
  },
};

let server: Awaited<ReturnType<typeof startRedis>>;
before(async () => (server = await startRedis()));
after(() => server.end());

/** The property fails for a third of all outcomes, so a wrong outcome is likely to change a count. */
async function compare([A, B, faults, salt]: Case): Promise<void> {
  const clientOf = (names: string[]) => programOf(names.map((name) => ALL_OPERATIONS[name]));
  const search = async (merge: boolean) => {
    const outcomes = new Set<string>();
    const isLucky = async ({ redis }: { redis: Redis }, { returned }: RaceOutcome) => {
      const outcome = JSON.stringify([returned, await readKeys(redis), await redis.pttl('lock')]);
      outcomes.add(outcome);
      return fc.hash(salt + outcome) % 3 > 0;
    };
    const { ok, orderings, violations, exhausted, gaps, counterexample, merged } = await race({
      shared: { redis: onRedis(server.url, (redis) => redis.set('n', 0)) },
      clients: { A: clientOf(A), B: clientOf(B) },
      faults,
      atEnd: { isLucky },
      countAll: true,
      merge,
      onProgress: () => {},
    });
    assert.equal(merged !== undefined, merge, 'The search has given up merging.');
    return { ok, orderings, violations, exhausted, gaps, counterexample, outcomes };
  };
  assert.deepEqual(await search(true), await search(false));
}

test('merged and unmerged searches have equal verdicts, counts and counterexamples', async () => {
  const program = fc.array(fc.constantFrom(...Object.keys(ALL_OPERATIONS)), {
    minLength: 1,
    maxLength: 2,
  });
  const faults = fc.constantFrom<Options['faults']>(
    {},
    { lost: 1 },
    { late: 1 },
    { delayed: 1 },
    { crashes: 1 },
    { pauses: [10] },
  );
  // These programs reach states that have the same values in their keys, but behave differently.
  const examples: [Case][] = [
    [[['leaseBriefly', 'timeLeft'], ['leaseForLong'], {}, 0]],
    [[['watch', 'transaction'], ['reset'], {}, 0]],
    [[['compareAndSet'], ['compareAndSet'], {}, 0]],
    [[['load'], ['read', 'callByHash'], { lost: 1 }, 0]],
    [[['blockingPop'], ['blockingPop', 'push'], {}, 0]],
    [[['watch', 'transaction', 'transaction'], ['reset'], { delayed: 1 }, 0]],
    [[['interruptedPop'], ['push'], {}, 0]],
  ];
  const cases = fc.tuple(program, program, faults, fc.nat());
  await fc.assert(fc.asyncProperty(cases, compare), {
    seed: 42,
    numRuns: 50,
    examples,
    endOnFailure: true,
  });
});
