// What the checks of `release` and `renew` have in common, which both run on a real Redis server.
import type { Redis } from 'ioredis';
import type { RaceShared, RaceStep } from '../../race';
import type { Verdict } from '../checks/question';
import { judgeScenarios, type Scenario } from '../checks/search';
import { endRedisForCheck, startRedisForCheck } from './redis-server';

/** The key that another client has set, and the simulated time at which it should expire. */
export interface Lease {
  key: string;
  value: string;
  expiresAtMs: number;
}

/** Returns a client that tries to acquire the lock, and keeps it. Its result is a `Lease` or null. */
export function rival(
  key: string,
  value: string,
  ttlMs: number,
): (shared: { Redis: Redis }) => Promise<Lease | null> {
  return async ({ Redis }) =>
    (await Redis.set(key, value, 'PX', ttlMs, 'NX').catch(() => null)) && {
      key,
      value,
      expiresAtMs: Date.now() + ttlMs,
    };
}

/** Returns whether the value or the expiry of a rival's key has changed, given the rival's result. */
export async function isDamaged(redis: Redis, result: unknown): Promise<boolean> {
  if (!result) return false;
  const { key, value, expiresAtMs } = result as Lease;
  const leftMs = expiresAtMs - Date.now();
  return leftMs > 0 && ((await redis.get(key)) !== value || (await redis.pttl(key)) !== leftMs);
}

/** Judges the scenarios on a new server. The first scenario must have only one client. */
export async function judgeOnRedis<Shared extends RaceShared>(
  scenariosOn: (url: string) => Scenario<Shared>[],
  describePass: (tried: string) => string,
): Promise<Verdict> {
  const server = await startRedisForCheck();
  const scenarios = scenariosOn(server.url).map((each) => ({ ...each, findCause: findLostScript }));
  // A replay isn't compared with other runs, so an answer can use it to cache its script's SHA.
  scenarios[0].replay = '';
  return judgeScenarios(scenarios, describePass).finally(() => endRedisForCheck(server));
}

function findLostScript(steps: RaceStep[]): string | undefined {
  const last = steps.findLast(({ request }) => request?.startsWith('EVAL'));
  if (!last?.reply?.startsWith('NOSCRIPT')) return undefined;
  return 'Redis forgets its scripts when it restarts, and each run of the check starts without any. If you keep a SHA, send the script again when Redis replies `NOSCRIPT`.';
}
