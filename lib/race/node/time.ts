// Simulated time for the clocks and timers that only Node has.
import type { TimerOptions } from 'node:timers';
import promiseTimers from 'node:timers/promises';
import { START_MS } from '../core/globals';
import { running } from '../core/host';
import type { Patches } from '../core/patches';

/** Makes `process.hrtime` and `process.uptime` return the simulated time to actors. */
export function simulateHrtime(patches: Patches): void {
  const intercept = <Owner extends object>(
    owner: Owner,
    name: keyof Owner,
    read: (elapsedMs: number, args: unknown[]) => unknown,
  ): void =>
    patches.intercept(owner, name, (callReal, args) =>
      running.actor ? read(running.actor.nowMs() - START_MS, args) : callReal(),
    );
  intercept(process, 'uptime', (ms) => ms / 1_000);
  intercept(process.hrtime, 'bigint', (ms) => BigInt(ms) * 1_000_000n);
  intercept(process, 'hrtime', (ms, [since = [0, 0]]) => {
    const [seconds, nanoseconds] = since as [number, number];
    const difference = ms * 1e6 - (seconds * 1e9 + nanoseconds);
    return [Math.floor(difference / 1e9), difference % 1e9];
  });
}

/** Makes the `setTimeout` of `node:timers/promises` use a client's simulated timers. */
export function simulatePromiseTimers(patches: Patches): void {
  patches.intercept(promiseTimers, 'setTimeout', (callReal, [ms, value, options]) =>
    running.actor?.timers ? sleep(ms, value, options as TimerOptions) : callReal(),
  );
}

function sleep(ms: unknown, value: unknown, { signal, ref }: TimerOptions = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = running.actor!.timers!.add(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, ms);
    const abort = (): void => {
      timer.close();
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    if (ref === false) timer.unref();
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort);
  });
}
