import { ADVICE, explainEscape } from './escapes';
import { type Interceptor, Patches } from './patches';
import type { Timers } from './timers';

/** Code that runs in simulated time: a client, an in-memory object or a property. */
export interface Actor {
  nowMs(): number;
  /** How far its wall clock is ahead of `nowMs`. Timers and monotonic clocks aren't affected. */
  skewMs?: number;
  random?(): number;
  /** Fills the bytes of a random token, in the same way in every run. */
  fillRandom?(bytes: Uint8Array): void;
  /** Properties have no timers, because they run outside the schedule and may use real ones. */
  timers?: Pick<Timers, 'add' | 'clear'>;
  /**
   * Reports something that the scheduler can't control, such as 'writes to a socket'. Returns the
   * error that ends the search, or nothing if this actor is allowed to do it.
   */
  escape(what: string): Error | undefined;
  /** Records a reason to doubt a pass, as a complete sentence. */
  warn?(sentence: string): void;
  /** Reports an error that nobody caught. */
  fail(error: unknown): void;
}

/** Whose code is running. The simulated clocks and timers are the real ones for everybody else. */
export const running: {
  actor?: Actor;
  /** The first escape of the current turn, which `reportEscape` has yet to report. */
  escape?: string;
} = { actor: undefined, escape: undefined };

/** What a search needs of the JavaScript runtime. */
export interface Host {
  /** Runs the action as the actor, and resolves when all that follows from it has run. */
  turn(actor: Actor, action: () => void): Promise<void>;
  /** Calls back at intervals of real time, until the host is closed. */
  every(ms: number, callback: () => void): void;
  /** Undoes every change to the runtime. No turn begins or ends after this. */
  close(): void | Promise<void>;
}

let createHost = (): Host => new WebHost();

/** Returns a new host for the runtime that we are in. */
export function openHost(): Host {
  return createHost();
}

/** Lets Node's entry bring its own host, so that the core imports nothing of Node. */
export function useHost(create: () => Host): void {
  createHost = create;
}

/** Runs an action, and charges what it throws to the actor. */
export function perform(actor: Actor, action: () => void): void {
  try {
    action();
  } catch (error) {
    actor.fail(error);
  }
}

/**
 * Returns whether the running code is scheduled, in which case the caller has to block the escape.
 * The search ends only after the turn, so that the rest of the turn is still guarded.
 */
export function noteEscape(what: string, advice: string): boolean {
  if (!running.actor?.timers) return false;
  // Drivers start a timeout before they connect, and then the connection is what the user must fix.
  const replacesTimer = advice !== ADVICE.timer && running.escape?.endsWith(ADVICE.timer);
  if (running.escape === undefined || replacesTimer) running.escape = explainEscape(what, advice);
  return true;
}

/** Ends the search if the actor has tried to escape. Hosts call this at the end of a turn. */
export function reportEscape(actor: Actor): void {
  const { escape } = running;
  if (escape === undefined) return;
  running.escape = undefined;
  actor.escape(escape);
}

/**
 * Intercepts a function that no client may call. By default, the client gets a promise that never
 * settles, because an error would run its `catch` and `finally` blocks, and perhaps a retry loop.
 */
export function blockEscape(
  what: string,
  advice: string,
  substitute: (self: unknown) => unknown = () => new Promise(() => {}),
): Interceptor {
  return (callReal, _, self) => (noteEscape(what, advice) ? substitute(self) : callReal());
}

/** The host for browsers, which only uses what a web worker provides. */
class WebHost implements Host {
  readonly #channel = new MessageChannel();
  readonly #closed = new AbortController();
  readonly #patches = new Patches();
  #onTask = (): void => {};

  constructor() {
    const { signal } = this.#closed;
    this.#channel.port1.addEventListener('message', () => this.#onTask(), { signal });
    this.#channel.port1.start();
    const scope = globalThis as Partial<EventTarget>;
    scope.addEventListener?.('unhandledrejection', onUnhandledRejection, { signal });
    // A browser doesn't tell which background jobs are running, so a turn can't wait for them.
    const subtle: Record<string, unknown> = Object(globalThis.crypto?.subtle);
    for (const name in subtle) {
      this.#patches.intercept(
        subtle,
        name,
        blockEscape(`calls crypto.subtle.${name}`, ADVICE.webCrypto),
      );
    }
  }

  async turn(actor: Actor, action: () => void): Promise<void> {
    this.#closed.signal.throwIfAborted();
    running.actor = actor;
    perform(actor, action);
    await this.#nextTask();
    // A browser reports unhandled rejections in a task, which it queues behind our first one.
    await this.#nextTask();
    running.actor = undefined;
    reportEscape(actor);
  }

  every(ms: number, callback: () => void): void {
    const timer = setInterval(callback, ms);
    this.#closed.signal.addEventListener('abort', () => clearInterval(timer));
  }

  close(): void {
    running.actor = running.escape = undefined;
    this.#patches.restore();
    this.#closed.abort();
    this.#channel.port1.close();
  }

  /** Unlike `setTimeout`, a message has no minimum delay. */
  #nextTask(): Promise<void> {
    return new Promise((resolve) => {
      this.#onTask = resolve;
      this.#channel.port2.postMessage(undefined);
    });
  }
}

function onUnhandledRejection(event: Event & { reason?: unknown }): void {
  if (!running.actor) return;
  event.preventDefault();
  running.actor.fail(event.reason);
}
