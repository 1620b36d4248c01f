import { ADVICE } from './escapes';
import { blockEscape, perform, running } from './host';
import { Patches } from './patches';
import { seedWebCrypto } from './tokens';

/** When every run starts. It's fixed, so that a replay is the same on any day. */
export const START_MS = Date.UTC(2030, 0, 1);

/** Gives actors simulated clocks, timers and random numbers. All other code keeps the real ones. */
export function simulateGlobals(): Patches {
  const patches = new Patches();
  simulateClocks(patches);
  simulateTimers(patches);
  patches.intercept(Math, 'random', (callReal) => running.actor?.random?.() ?? callReal());
  // In Node, Web Crypto has been wrapped since the import.
  if (!globalThis.process?.versions?.node) seedWebCrypto(patches, crypto);
  patches.intercept(globalThis, 'fetch', blockEscape('calls fetch', ADVICE.http));
  return patches;
}

/** Returns a repeatable `Math.random`, which is a linear congruential generator modulo 2³². */
export function seededRandom(seed: number): () => number {
  let state = Math.imul(seed, 0x9e3779b9); // spreads neighbouring seeds
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

/** Makes the owner's `clearTimeout` and `clearInterval` accept a client's timer, or its number. */
export function simulateClearing(
  patches: Patches,
  owner: Record<'clearTimeout' | 'clearInterval', unknown>,
): void {
  for (const name of ['clearTimeout', 'clearInterval'] as const) {
    patches.intercept(owner, name, (callReal, [id]) => {
      running.actor?.timers?.clear(id);
      callReal();
    });
  }
}

function simulateClocks(patches: Patches): void {
  patches.intercept(Date, 'now', (callReal) =>
    running.actor ? running.actor.nowMs() + (running.actor.skewMs ?? 0) : callReal(),
  );
  patches.intercept(performance, 'now', (callReal) =>
    running.actor ? running.actor.nowMs() - START_MS : callReal(),
  );
  const SimulatedDate = new Proxy(Date, {
    apply: (Real) => new Real(Real.now()).toString(),
    construct: (Real, args, target) =>
      Reflect.construct(Real, args.length > 0 ? args : [Real.now()], target),
  });
  patches.replace(globalThis, 'Date', SimulatedDate);
}

function simulateTimers(patches: Patches): void {
  for (const name of ['setTimeout', 'setInterval'] as const) {
    patches.intercept(globalThis, name, (callReal, [callback, ms, ...args]) => {
      const timers = running.actor?.timers;
      if (!timers || typeof callback !== 'function') return callReal();
      return timers.add(
        inCurrentContext(() => callback(...args)),
        ms,
        name === 'setInterval',
      );
    });
  }
  simulateClearing(patches, globalThis);
  patches.intercept(AbortSignal, 'timeout', (callReal, [ms]) => {
    const timers = running.actor?.timers;
    if (!timers) return callReal();
    const controller = new AbortController();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    timers
      .add(
        inCurrentContext(() => controller.abort(reason)),
        ms,
      )
      .unref();
    return controller.signal;
  });
}

/**
 * Makes a timer's callback run in the async context that set the timer, as AsyncLocalStorage expects.
 * A promise carries the context, because a kernel's Stop inside an AsyncResource would crash Node.
 */
function inCurrentContext(callback: () => void): () => void {
  const actor = running.actor!;
  let fire: () => void;
  const waitForFiring = (): void =>
    void new Promise<void>((resolve) => (fire = resolve)).then(() => {
      waitForFiring();
      perform(actor, callback);
    });
  waitForFiring();
  return () => fire();
}
