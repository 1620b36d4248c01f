// The task of lesson 09, in which the learner releases a lock on a real Redis server.
import type { Redis } from 'ioredis';
import { inMemory, onRedis } from '../../race';
import { quoteValue } from '../checks/message';
import { startRedisForCheck } from './redis-server';
import { judgeScenarios, type Scenario } from '../checks/search';
import { requireFunction, task } from './task';

/** The type of the function that the learner writes. */
export type ReleaseAnswer = (redis: Redis, key: string, value: string) => Promise<unknown>;
type Returned = Record<string, unknown>;
type Shared = ReturnType<typeof sharedOn>;

const KEY = 'lock';
const SHORT_LEASE_MS = 10_000;
const LONG_LEASE_MS = 30_000;
/** A pause outlasts A's short lease, but not the long leases of B and C. */
const PAUSE_MS = 15_000;

function sharedOn(url: string) {
  return {
    Redis: onRedis(url),
    // Only the rules use this. It records what has happened to A's key during a run.
    history: inMemory((clock) => ({ clock, expiresAtMs: 0, wasDeleted: false })),
  };
}

/** Returns a client that tries to acquire the lock, and keeps it. */
function rival(value: string) {
  return async ({ Redis }: { Redis: Redis }) =>
    (await Redis.set(KEY, value, 'PX', LONG_LEASE_MS, 'NX')) === 'OK';
}

function findWrongResult(result: unknown, wasDeleted: boolean): string | undefined {
  if (result === wasDeleted) return undefined;
  const returned = `Your function returned ${quoteValue(result)}`;
  if (typeof result === 'number')
    return `${returned}, but it has to return \`true\` or \`false\`. Redis replies with the number of keys that it deleted, so compare the reply with 1.`;
  if (typeof result !== 'boolean')
    return `${returned}, but it has to return \`true\` or \`false\`, to say whether it deleted the key.`;
  return wasDeleted
    ? `${returned}, although it deleted A's key while A still held the lock.`
    : `${returned}, although it didn't delete A's key, which had expired during the pause.`;
}

async function findDamage(redis: Redis, { B }: Returned): Promise<string | undefined> {
  if (!B) return undefined;
  const isIntact =
    (await redis.get(KEY)) === 'b1' && (await redis.pttl(KEY)) >= LONG_LEASE_MS - PAUSE_MS;
  if (isIntact) return undefined;
  return "Your function changed the value or the expiry of B's key. It must leave another client's key as it is.";
}

function scenariosFor(release: ReleaseAnswer, url: string): Scenario<Shared>[] {
  /** Returns a client that acquires the lock and releases it. Its result is null if the lock was held. */
  const holder =
    (key: string, value: string) =>
    async ({ Redis }: { Redis: Redis }) =>
      (await Redis.set(key, value, 'PX', SHORT_LEASE_MS, 'NX')) && {
        result: await release(Redis, key, value),
      };
  const common = {
    shared: sharedOn(url),
    maxSteps: 30,
    maxOrderings: 500,
    adviceIfEndless:
      "Return `false` if the key doesn't contain your value, instead of trying again.",
  };
  const prompt = (key: string, value: string): Scenario<Shared> => ({
    ...common,
    clients: { A: holder(key, value) },
    atEnd: async ({ Redis }) =>
      (await Redis.exists(key))
        ? "A called your function while it held the lock, but its key is still there, so the lock wasn't released."
        : undefined,
  });
  const twoRivals: Scenario<Shared> = {
    ...common,
    clients: { A: holder(KEY, 'a1'), B: rival('b1'), C: rival('c1') },
    faults: { pauses: [PAUSE_MS] },
    invariants: {
      'at most one holder': (_, { B, C }) =>
        B && C
          ? "A's lease expired during a pause, and your function then removed another client's key. As a result, B and C both believe that they hold the lock."
          : undefined,
    },
  };
  const results: Scenario<Shared> = {
    ...common,
    clients: { A: holder(KEY, 'a1'), B: rival('b1') },
    faults: { pauses: [PAUSE_MS] },
    invariants: {
      // This rule never fails. It runs after each step, and notices if A's key disappears early.
      async "A's key is observed"({ Redis, history }) {
        const nowMs = history.clock.nowMs();
        if ((await Redis.get(KEY)) === 'a1') history.expiresAtMs ||= nowMs + SHORT_LEASE_MS;
        else history.wasDeleted ||= nowMs < history.expiresAtMs;
        return undefined;
      },
    },
    async atEnd({ Redis, history }, returned) {
      if (!returned.A) return undefined;
      const { result } = returned.A as { result: unknown };
      return (await findDamage(Redis, returned)) ?? findWrongResult(result, history.wasDeleted);
    },
  };
  return [prompt(KEY, 'a1'), prompt('lock:report', 'a2'), twoRivals, results];
}

/** Checks the `release` function of lesson 09 on a new Redis server. */
export const checkRelease = task<ReleaseAnswer>(
  [
    "Each client stores its own value in the key, so the key is still A's only if it contains `value`.",
    'A can pause between any two commands, so the comparison and the deletion have to be one atomic step. Redis executes a Lua script atomically.',
    "The script can start with `if redis.call('get', KEYS[1]) == ARGV[1] then`, and an `if` in Lua closes with `end`. Let it return the number of keys that it deleted, and turn that reply into a boolean.",
  ],
  async (release) => {
    requireFunction(release);
    const server = await startRedisForCheck();
    return judgeScenarios(
      scenariosFor(release, server.url),
      (tried) =>
        `In ${tried}, your function deleted only A's own key, and returned whether it did. The check paused A before each of its commands, but it didn't lose messages or crash the server.`,
    ).finally(server.end);
  },
);
