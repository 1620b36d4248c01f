import timers from 'node:timers';
import { type Actor, type Host, perform, running } from '../core/host';
import { Patches } from '../core/patches';
import { Files } from './files';
import { guardHttpAndUdp, guardNameServers, guardProcesses, guardSockets } from './guards';
import { Jobs, trackWebCrypto, waitForClose } from './jobs';
import { guardOwnDrivers } from './own-drivers';
import { realProcess } from './process';
import { simulateHrtime } from './time';

// Taken now, before a test's fake timers can replace them.
const { setImmediate, setInterval, clearInterval } = timers;

/** How many turns fit into one pass of the event loop, which costs system calls. */
const TURNS_PER_BATCH = 8;

interface Turn {
  actor: Actor;
  action(): void;
  resolve(): void;
}

/**
 * A turn lies between two immediates that were queued together. Between them Node runs all ticks
 * and microtasks and reports unhandled rejections, and it runs nobody else's callbacks.
 */
export class NodeHost implements Host {
  readonly #patches = new Patches();
  readonly #jobs = new Jobs();
  readonly #intervals: NodeJS.Timeout[] = [];
  #next?: Turn;
  #current?: Turn;
  #queuedPairs = 0;
  #isInTurn = false;
  #isClosed = false;
  #afterLastTurn?: (value: void) => void;

  constructor() {
    simulateHrtime(this.#patches);
    trackWebCrypto(this.#patches);
    guardOwnDrivers(this.#patches);
    guardHttpAndUdp(this.#patches);
    guardNameServers(this.#patches);
    guardSockets(this.#patches, waitForClose);
    guardProcesses(this.#patches);
    new Files().intercept(this.#patches);
    catchUnhandledErrors(this.#patches);
    exemptConsole(this.#patches);
  }

  /** Runs the action as the actor, and resolves when all that follows from it has run. */
  turn(actor: Actor, action: () => void): Promise<void> {
    if (this.#queuedPairs === 0) {
      for (; this.#queuedPairs < TURNS_PER_BATCH; this.#queuedPairs += 1) {
        setImmediate(this.#beginTurn);
        setImmediate(this.#endTurn);
      }
    }
    return new Promise((resolve) => (this.#next = { actor, action, resolve }));
  }

  /** Calls back at intervals of real time, until the host is closed. */
  every(ms: number, callback: () => void): void {
    this.#intervals.push(setInterval(callback, ms));
  }

  /** Waits for the current turn to end, and undoes every change to the runtime. */
  async close(): Promise<void> {
    this.#isClosed = true;
    // A search can end in the middle of a turn, and the rest of that turn must still be guarded.
    if (this.#isInTurn) await new Promise((resolve) => (this.#afterLastTurn = resolve));
    running.actor = running.escape = undefined;
    for (const interval of this.#intervals) clearInterval(interval);
    this.#jobs.close();
    this.#patches.restore();
  }

  readonly #beginTurn = (): void => {
    const turn = this.#next;
    this.#queuedPairs -= 1;
    this.#next = undefined;
    this.#current = turn;
    if (!turn || this.#isClosed) return;
    running.actor = turn.actor;
    this.#isInTurn = true;
    // This runs in a microtask, because Node aborts if a kernel's Stop ends code directly under a
    // timer.
    void Promise.resolve().then(() => perform(turn.actor, turn.action));
  };

  readonly #endTurn = (): void => {
    const turn = this.#current;
    this.#isInTurn = false;
    this.#afterLastTurn?.();
    if (!turn || this.#isClosed) return;
    running.actor = undefined;
    this.#jobs.whenDone(turn.actor, turn.resolve);
  };
}

/** A listener is not enough, because the test runner's own listener would fail the whole test. */
function catchUnhandledErrors(patches: Patches): void {
  patches.intercept(realProcess, 'emit', (callReal, [event, error]) => {
    const { actor } = running;
    if (!actor?.timers) return callReal();
    if (event === 'unhandledRejection' || event === 'uncaughtException') actor.fail(error);
    else if (event !== 'rejectionHandled') return callReal();
    return true;
  });
}

/** Test runners and kernels forward output with timers and sockets, which aren't the client's. */
function exemptConsole(patches: Patches): void {
  for (const name of ['log', 'info', 'debug', 'warn', 'error', 'dir', 'dirxml'] as const) {
    patches.intercept(console, name, (callReal) => {
      const { actor } = running;
      running.actor = undefined;
      try {
        return callReal();
      } finally {
        running.actor = actor;
      }
    });
  }
}
