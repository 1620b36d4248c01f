// The task of lesson 19, in which the learner renews a lease on a real Redis server.
import type { Redis } from 'ioredis';
import { inMemory, onRedis } from '../../race';
import { words } from '../../show/words';
import { quoteValue } from '../checks/message';
import { startRedisForCheck } from './redis-server';
import { judgeScenarios, type Scenario } from '../checks/search';
import { requireFunction, task } from './task';

/** The type of the function that the learner writes. */
export type RenewAnswer = (
  redis: Redis,
  key: string,
  owner: string,
  ttlMs: number,
) => Promise<unknown>;
type Shared = ReturnType<typeof sharedOn>;
type Renewed = { result: unknown } | null | undefined;

const KEY = 'lock:job';
const FIRST_TTL_MS = 10_000;
const RENEWED_TTL_MS = 30_000;
/** A pause outlasts A's first lease, but not a renewed one. */
const PAUSE_MS = 15_000;
/** B's lease is so long that any change to its expiry can be seen. */
const TTL_OF_B_MS = 100_000;

function sharedOn(url: string) {
  return {
    Redis: onRedis(url),
    // Only the rules use this. It records what has happened to A's key during a run.
    history: inMemory(() => ({ hasAcquired: false, hasLost: false })),
  };
}

function findWrongResult(result: unknown, isRenewed: boolean): string | undefined {
  if (result === isRenewed) return undefined;
  const returned = `Your function returned ${quoteValue(result)}`;
  if (typeof result !== 'boolean')
    return `${returned}, but it has to return \`true\` or \`false\`, to say whether it renewed the lease.`;
  return isRenewed
    ? `${returned}, although it renewed A's lease.`
    : `${returned}, although A's lease had expired during the pause, so A would continue without the lock.`;
}

function scenariosFor(renew: RenewAnswer, url: string): Scenario<Shared>[] {
  /** Returns a client that acquires the lock and renews it. Its result is null if the lock was held. */
  const holder =
    (key: string, owner: string, ttlMs: number) =>
    async ({ Redis }: { Redis: Redis }) =>
      (await Redis.set(key, owner, 'PX', FIRST_TTL_MS, 'NX')) && {
        result: await renew(Redis, key, owner, ttlMs),
      };
  const common = {
    shared: sharedOn(url),
    maxSteps: 30,
    maxOrderings: 500,
    adviceIfEndless: "Return `false` if the lock isn't yours, instead of trying again.",
  };
  const prompt = (key: string, owner: string, ttlMs: number): Scenario<Shared> => ({
    ...common,
    clients: { A: holder(key, owner, ttlMs) },
    async atEnd({ Redis }, { A }) {
      if ((await Redis.get(key)) !== owner)
        return "A called your function while it held the lock, but the key no longer contains A's ID.";
      const leftMs = await Redis.pttl(key);
      if (leftMs === ttlMs) return findWrongResult((A as Renewed)?.result, true);
      if (leftMs === FIRST_TTL_MS)
        return "A called your function while it held the lock, but its lease wasn't renewed.";
      const left = leftMs < 0 ? 'never expires' : `expires in ${words(leftMs)} ms`;
      return `A asked for a TTL of ${words(ttlMs)} ms while it held the lock, but its key ${left}.`;
    },
  });
  const paused: Scenario<Shared> = {
    ...common,
    clients: {
      A: holder(KEY, 'a1', RENEWED_TTL_MS),
      B: ({ Redis }) => Redis.set(KEY, 'b1', 'PX', TTL_OF_B_MS, 'NX'),
    },
    faults: { pauses: [PAUSE_MS] },
    invariants: {
      async "B's key is left alone"({ Redis }, { B }) {
        if (!B) return undefined;
        const isIntact =
          (await Redis.get(KEY)) === 'b1' && (await Redis.pttl(KEY)) >= TTL_OF_B_MS - PAUSE_MS;
        if (isIntact) return undefined;
        return "A no longer held the lock, but your function changed the value or the expiry of B's key.";
      },
      async 'a lost lease stays lost'({ Redis, history }) {
        const isHeld = (await Redis.get(KEY)) === 'a1';
        history.hasAcquired ||= isHeld;
        history.hasLost ||= history.hasAcquired && !isHeld;
        if (!isHeld || !history.hasLost) return undefined;
        return "A's key had gone, and your function created it again. Another client may have held the lock in between, so A has to acquire the lock again, with a new token.";
      },
    },
    async atEnd({ Redis }, { A }) {
      if (!A) return undefined;
      const isRenewed = (await Redis.get(KEY)) === 'a1' && (await Redis.pttl(KEY)) > FIRST_TTL_MS;
      return findWrongResult((A as Renewed)?.result, isRenewed);
    },
  };
  return [prompt(KEY, 'a1', RENEWED_TTL_MS), prompt('lock:report', 'a2', 12_345), paused];
}

/** Checks the `renew` function of lesson 19 on a new Redis server. */
export const checkRenew = task<RenewAnswer>(
  [
    "After a pause, the key may belong to another client. It is still A's only if it contains `owner`.",
    'A can also pause between two commands, so the comparison and `PEXPIRE` have to be one atomic step. Redis executes a Lua script atomically.',
    'With `redis.eval(script, 1, key, owner, ttlMs)`, the script receives `KEYS[1]`, `ARGV[1]` and `ARGV[2]`. Let it return 0 unless the key contains the owner, and turn its reply into a boolean.',
  ],
  async (renew) => {
    requireFunction(renew);
    const server = await startRedisForCheck();
    return judgeScenarios(
      scenariosFor(renew, server.url),
      (tried) =>
        `In ${tried}, your function renewed only a lease that A still held, and returned whether it did. The check paused A before each of its commands, but it didn't lose messages or crash the server.`,
    ).finally(server.end);
  },
);
