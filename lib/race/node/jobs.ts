// Undocumented: This file relies on the fields of Node's asynchronous resources.
import {
  type AsyncHook,
  AsyncResource,
  createHook,
  executionAsyncResource,
} from 'node:async_hooks';
import type { Socket } from 'node:net';
import timers from 'node:timers';
import { types } from 'node:util';
import { promiseHooks } from 'node:v8';
import { type Actor, reportEscape, running } from '../core/host';
import { Patches } from '../core/patches';
import { RESOURCE_GUARDS } from './guards';

const { setImmediate, setTimeout } = timers;

/** A client that has escaped may poll for its blocked request, so its turn has to end at some point. */
const MAX_POLLS_AFTER_ESCAPE = 1_000;

interface Job {
  type: string;
  resource: { _destroyed?: boolean; ondone?: unknown; buffer?: unknown };
  hasCalledBack: boolean;
}

/**
 * Follows the local work that a client starts: immediates, files, crypto and compression. Its turn
 * lasts until that is done, or the scheduler would miss the requests that come after it. It doesn't
 * notice a `WebAssembly.compile` or an `Atomics.waitAsync` that the client leaves running.
 */
export class Jobs {
  readonly #jobs = new Map<number, Job>();
  readonly #hook: AsyncHook;
  #waitingActor?: Actor;
  #pollsAfterEscape = 0;
  #isClosed = false;

  constructor() {
    const options = { init: this.#onCreate, before: this.#onCallback, trackPromises: false };
    this.#hook = createHook(options);
    enableWithoutPromises(this.#hook);
  }

  /** Calls back when the turn is over, after reporting any escape that it has attempted. */
  whenDone(actor: Actor, callback: () => void): void {
    if (this.#isClosed) return;
    if (this.#jobs.size > 0) {
      if (running.escape) this.#pollsAfterEscape += 1;
      const pending = [...this.#jobs.values()].find(isPending);
      if (pending && this.#pollsAfterEscape <= MAX_POLLS_AFTER_ESCAPE) {
        this.#waitingActor = actor;
        const soon = pending.type === 'Immediate' ? setImmediate : setTimeout;
        soon(() => this.whenDone(actor, callback));
        return;
      }
      this.#waitingActor = undefined;
      this.#jobs.clear();
    }
    reportEscape(actor);
    callback();
  }

  /** Stops following jobs. */
  close(): void {
    this.#isClosed = true;
    this.#hook.disable();
  }

  readonly #onCreate = (id: number, type: string, _trigger: number, resource: object): void => {
    const { actor } = running;
    if (!actor?.timers || type === 'PROMISE') return;
    if (type in RESOURCE_GUARDS) RESOURCE_GUARDS[type](resource);
    else this.#jobs.set(id, { type, resource, hasCalledBack: false });
  };

  /** While a turn waits, the event loop runs everybody's callbacks. Only the jobs' are the actor's. */
  readonly #onCallback = (id: number): void => {
    if (this.#jobs.size === 0) return;
    const job = this.#jobs.get(id);
    if (job) job.hasCalledBack = true;
    if (!this.#waitingActor || isInPromise()) return;
    running.actor = job && this.#waitingActor;
  };
}

/** In newer versions of Node, Web Crypto's own jobs look like synchronous ones. This adds one of ours. */
export function trackWebCrypto(patches: Patches): void {
  const subtle: Record<string, unknown> = Object(globalThis.crypto?.subtle);
  for (const name in subtle) {
    patches.intercept(subtle, name, (callReal) => {
      if (!running.actor?.timers) return callReal();
      const job = new AsyncResource('WEBCRYPTO');
      return (callReal() as Promise<unknown>).finally(job.bind(() => {}));
    });
  }
}

/** Makes the driver's reaction to a closed socket part of the turn, where a retry is still blocked. */
export function waitForClose(socket: Socket): void {
  const job = new AsyncResource('SOCKETCLOSE');
  socket.prependOnceListener('close', () => job.runInAsyncScope(() => {}));
}

function isPending({ type, resource, hasCalledBack }: Job): boolean {
  if (type === 'ZLIB') return Boolean(resource.buffer); // calls back once for each chunk
  if (hasCalledBack) return false;
  if (type === 'Immediate') return !resource._destroyed;
  // A synchronous crypto call makes a job, too, but one without a callback.
  return (
    /^(FSREQ|FILEHANDLECLOSEREQ|GETADDRINFOREQ|WEBCRYPTO|SOCKETCLOSE)/.test(type) ||
    Boolean(resource.ondone)
  );
}

/**
 * Tracking promises makes each `await` several times slower, and makes Node abort when a kernel's
 * Stop ends an endless loop. Versions of Node without `trackPromises` switch it on with every hook,
 * through `promiseHooks.createHook`. If it's on already, somebody else relies on it, and it stays.
 */
function enableWithoutPromises(hook: AsyncHook): void {
  const patches = new Patches();
  if (!isInPromise()) patches.replace(promiseHooks, 'createHook', () => () => {});
  hook.enable();
  patches.restore();
}

/** True in a promise's callback, but only while Node tracks promises. */
function isInPromise(): boolean {
  return types.isPromise(executionAsyncResource());
}
