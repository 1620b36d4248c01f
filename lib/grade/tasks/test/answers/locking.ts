// What the answers to the pull requests of lesson 22 have in common.
import type { App } from '../../review/app';

export const TOO_BROAD = /That lock is too broad/;
export const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
export const nothing = async () => {};

/** Runs `work` between `acquire` and `release`, without `withLock`. */
export async function byHand<Result>({ locks }: App, key: string, work: () => Promise<Result>) {
  await locks.acquire(key);
  try {
    return await work();
  } finally {
    await locks.release(key);
  }
}

/** Does the same, but polls for the lock, and gives up after some attempts. */
export async function polling(
  { locks }: App,
  key: string,
  work: () => unknown,
  attempts = Infinity,
) {
  while (!(await locks.tryAcquire(key))) {
    if (--attempts === 0) return;
    await sleep(100);
  }
  try {
    return await work();
  } finally {
    await locks.release(key);
  }
}
