// The task of lesson 19, in which the learner renews a lease on a real Redis server.
import type { Redis } from 'ioredis';
import { inMemory, onRedis, type RaceFaults } from '../../race';
import { words } from '../../show/words';
import { quoteValue } from '../checks/message';
import type { Scenario } from '../checks/search';
import { isDamaged, judgeOnRedis, rival } from './redis-scenarios';
import { requireFunction, task } from './task';

/** The type of the function that the learner writes. */
export type RenewAnswer = (
  redis: Redis,
  key: string,
  owner: string,
  ttlMs: number,
) => Promise<unknown>;
type Shared = ReturnType<typeof sharedOn>;
type Renewed = { result: unknown; atMs: number } | null | undefined;

const KEY = 'lock:job';
const FIRST_TTL_MS = 10_000;
const RENEWED_TTL_MS = 30_000;
/** A pause outlasts A's first lease, but not a renewed one. */
const PAUSE_MS = 15_000;
/** B's lease is longer than a renewed one in some runs, and shorter in others. */
const TTLS_OF_B_MS = { long: 100_000, short: 20_000 };

function sharedOn(url: string) {
  return {
    // With this option, ioredis reports a lost message instead of sending the command again.
    Redis: onRedis(url, undefined, { maxRetriesPerRequest: 0 }),
    // Only the rules use this. It records what has happened to A's key during a run.
    history: inMemory(() => ({ hasAcquired: false, hasLost: false, wasRenewed: false })),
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

/** After an error, the function can't know what happened, so only a false success is wrong. */
function findFalseSuccess(result: unknown, isRenewed: boolean): string | undefined {
  if (!result || isRenewed) return undefined;
  return `Your function returned ${quoteValue(result)}, although it didn't renew A's lease, so A would rely on time that it doesn't have. After an error, throw it, try again or return \`false\`.`;
}

function scenariosFor(renew: RenewAnswer, url: string): Scenario<Shared>[] {
  /** Returns a client that acquires the lock and renews it. Its result is null if the lock was held. */
  const holder =
    (key: string, owner: string, ttlMs: number, afterMs = 0) =>
    async ({ Redis }: { Redis: Redis }): Promise<Renewed> => {
      if (!(await Redis.set(key, owner, 'PX', FIRST_TTL_MS, 'NX'))) return null;
      if (afterMs > 0) await new Promise((resolve) => setTimeout(resolve, afterMs));
      return { result: await renew(Redis, key, owner, ttlMs), atMs: Date.now() };
    };
  const common = {
    shared: sharedOn(url),
    maxSteps: 30,
    maxOrderings: 500,
    adviceIfEndless: "Return `false` if the lock isn't yours, instead of trying again.",
  };
  const prompt = (key: string, owner: string, ttlMs: number, afterMs = 0): Scenario<Shared> => ({
    ...common,
    clients: { A: holder(key, owner, ttlMs, afterMs) },
    invariants: {
      async "A's lease is renewed"({ Redis }, { A }) {
        const { result, atMs } = (A as Renewed) ?? {};
        // This rule applies when the function returns, because a timer that it has left behind can
        // make the run outlast the lease.
        if (atMs !== Date.now()) return undefined;
        if ((await Redis.get(key)) !== owner)
          return "A called your function while it held the lock, but the key no longer contains A's ID.";
        const leftMs = await Redis.pttl(key);
        if (leftMs === ttlMs) return findWrongResult(result, true);
        if (leftMs === FIRST_TTL_MS - afterMs)
          return "A called your function while it held the lock, but its lease wasn't renewed.";
        const left = leftMs < 0 ? 'never expires' : `expires in ${words(leftMs)} ms`;
        return `A asked for a TTL of ${words(ttlMs)} ms while it held the lock, but its key ${left}.`;
      },
    },
  });
  const renewing = holder(KEY, 'a1', RENEWED_TTL_MS);
  const paused = (idOfB: string, ttlOfBMs: number): Scenario<Shared> => ({
    ...common,
    clients: { A: renewing, B: rival(KEY, idOfB, ttlOfBMs) },
    faults: { pauses: [PAUSE_MS] },
    invariants: {
      async "B's key is left alone"({ Redis }, { B }) {
        if (!(await isDamaged(Redis, B))) return undefined;
        return "A no longer held the lock, but your function changed the value or the expiry of B's key.";
      },
      async 'a lost lease stays lost'({ Redis, history }) {
        const isHeld = (await Redis.get(KEY)) === 'a1';
        history.hasAcquired ||= isHeld;
        history.hasLost ||= history.hasAcquired && !isHeld;
        history.wasRenewed ||= isHeld && (await Redis.pttl(KEY)) > FIRST_TTL_MS;
        if (!isHeld || !history.hasLost) return undefined;
        return "A's key had gone, and your function created it again. Another client may have held the lock in between, so A has to acquire the lock again, with a new token.";
      },
    },
    atEnd: ({ history }, { A }) =>
      A ? findWrongResult((A as Renewed)?.result, history.wasRenewed) : undefined,
  });
  const failing = (faults: RaceFaults, others = {}): Scenario<Shared> => ({
    ...paused('b1', TTLS_OF_B_MS.long),
    setting: 'In this run, a request fails with an error.',
    clients: { A: (shared) => renewing(shared).catch(() => null), ...others },
    faults,
    atEnd: ({ history }, { A }) => findFalseSuccess((A as Renewed)?.result, history.wasRenewed),
    // `race` can't lose every kind of message, which is no fault of the answer.
    allowsGaps: true,
  });
  return [
    prompt(KEY, 'a1', RENEWED_TTL_MS),
    prompt('lock:report', '3f9c-41d7', 12_345),
    prompt(KEY, 'a1', FIRST_TTL_MS, 100),
    paused('b1', TTLS_OF_B_MS.long),
    paused('b1', TTLS_OF_B_MS.short),
    { ...paused('a12', TTLS_OF_B_MS.long), setting: "In this run, B's ID begins with A's ID." },
    failing({ lost: 3 }),
    failing({ lost: 1, pauses: [PAUSE_MS] }, { B: rival(KEY, 'b1', TTLS_OF_B_MS.long) }),
  ];
}

/** Checks the `renew` function of lesson 19 on a new Redis server. */
export const checkRenew = task<RenewAnswer>(
  [
    "After a pause, the key may belong to another client. It is still A's only if it contains `owner`.",
    'A can also pause between two commands, so the comparison and `PEXPIRE` have to be one atomic step. Redis executes a Lua script atomically.',
    'With `redis.eval(script, 1, key, owner, ttlMs)`, the script receives `KEYS[1]`, `ARGV[1]` and `ARGV[2]`. Let it return 0 unless the key contains the owner, and turn its reply into a boolean.',
  ],
  (renew) => {
    requireFunction(renew);
    return judgeOnRedis(
      (url) => scenariosFor(renew, url),
      (tried) =>
        `In ${tried}, your function renewed only a lease that A still held, and returned whether it did. The check paused A before each of its commands and made commands fail, but it didn't crash the server.`,
    );
  },
);
