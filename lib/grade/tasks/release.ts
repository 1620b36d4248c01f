// The task of lesson 09, in which the learner releases a lock on a real Redis server.
import type { Redis } from 'ioredis';
import { inMemory, onRedis } from '../../race';
import { quote, quoteValue } from '../checks/message';
import type { Scenario } from '../checks/search';
import { isDamaged, judgeOnRedis, rival } from './redis-scenarios';
import { requireFunction, task } from './task';

/** The type of the function that the learner writes. */
export type ReleaseAnswer = (redis: Redis, key: string, value: string) => Promise<unknown>;
type Shared = ReturnType<typeof sharedOn>;

const KEY = 'lock';
const TTL_OF_A_MS = 10_000;
const PAUSE_MS = 15_000;
/** This pause also outlasts any time by which an answer extends its lease before it deletes the key. */
const LONG_PAUSE_MS = 86_400_000;
/** The leases of B and C outlast a pause by this much. No answer is likely to guess such a TTL. */
const RIVALS_MARGIN_MS = 12_000;

function sharedOn(url: string) {
  return {
    Redis: onRedis(url),
    // Only the rules use this. It records what has happened to A's key during a run.
    history: inMemory((clock) => ({ clock, expiresAtMs: 0, wasDeleted: false })),
  };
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

function scenariosFor(release: ReleaseAnswer, url: string): Scenario<Shared>[] {
  /** Returns a client that acquires the lock and releases it. Its result is null if the lock was held. */
  const holder =
    (key: string, value: string) =>
    async ({ Redis }: { Redis: Redis }) =>
      (await Redis.set(key, value, 'PX', TTL_OF_A_MS, 'NX')) && {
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
        ? `A called your function with the key ${quote(key)} and the value ${quote(value)} while it held the lock, but its key is still there, so the lock wasn't released.`
        : undefined,
  });
  const twoRivals = (pauseMs: number, [b, c]: string[], setting?: string): Scenario<Shared> => ({
    ...common,
    setting,
    clients: {
      A: holder(KEY, 'a1'),
      B: rival(KEY, b, pauseMs + RIVALS_MARGIN_MS),
      C: rival(KEY, c, pauseMs + RIVALS_MARGIN_MS),
    },
    faults: { pauses: [pauseMs] },
    invariants: {
      'at most one holder': (_, { B, C }) =>
        B && C
          ? "A's lease expired during a pause, and your function then removed another client's key. As a result, B and C both believe that they hold the lock."
          : undefined,
    },
  });
  const results: Scenario<Shared> = {
    ...common,
    clients: { A: holder(KEY, 'a1'), B: rival(KEY, 'b1', PAUSE_MS + RIVALS_MARGIN_MS) },
    faults: { pauses: [PAUSE_MS] },
    invariants: {
      // This rule runs after each step, so it also notices if A's key disappears early.
      async "A's key can expire"({ Redis, history }) {
        const nowMs = history.clock.nowMs();
        if ((await Redis.get(KEY)) !== 'a1') {
          history.wasDeleted ||= nowMs < history.expiresAtMs;
          return undefined;
        }
        const leftMs = await Redis.pttl(KEY);
        history.expiresAtMs = nowMs + leftMs;
        if (leftMs >= 0) return undefined;
        return "Your function removed the expiry of A's key. If A crashed at that point, nobody could acquire the lock again.";
      },
    },
    async atEnd({ Redis, history }, { A, B }) {
      if (!A) return undefined;
      if (await isDamaged(Redis, B))
        return "Your function changed the value or the expiry of B's key. It must leave another client's key as it is.";
      return findWrongResult((A as { result: unknown }).result, history.wasDeleted);
    },
  };
  return [
    prompt(KEY, 'a1'),
    prompt('lock:report', '3f9c-41d7'),
    twoRivals(PAUSE_MS, ['b1', 'c1']),
    // The pause alone exposes these mistakes, so the orderings with more preemptions are left out.
    ...[
      twoRivals(LONG_PAUSE_MS, ['b1', 'c1'], 'In this run, the pause lasts for a day.'),
      twoRivals(PAUSE_MS, ['a12', 'a'], "In this run, the clients' values differ only at the end."),
    ].map((scenario) => ({ ...scenario, upTo: 1 })),
    results,
  ];
}

/** Checks the `release` function of lesson 09 on a new Redis server. */
export const checkRelease = task<ReleaseAnswer>(
  [
    "Each client stores its own value in the key, so the key is still A's only if it contains `value`.",
    'A can pause between any two commands, so the comparison and the deletion have to be one atomic step. Redis executes a Lua script atomically.',
    "The script can start with `if redis.call('get', KEYS[1]) == ARGV[1] then`, and an `if` in Lua closes with `end`. Let it return the number of keys that it deleted, and turn that reply into a boolean.",
  ],
  (release) => {
    requireFunction(release);
    return judgeOnRedis(
      (url) => scenariosFor(release, url),
      (tried) =>
        `In ${tried}, your function deleted only A's own key, and returned whether it did. The check paused A before each of its commands, but it didn't lose messages or crash the server.`,
    );
  },
);
