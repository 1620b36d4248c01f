import { Coverage } from './coverage';
import { RaceError } from './errors';
import { explainEscape } from './escapes';
import { formatValue } from './format';
import { seededRandom, simulateGlobals, START_MS } from './globals';
import { type Actor, openHost, running } from './host';
import type { Settings } from './options';
import type { OpenResource, RaceClock, Scheduler } from './resource';

/** This is more than the character code of any client's name, so no two clients share a seed. */
const SEEDS_PER_SEARCH = 100;
/** A reset takes about as long as this many requests. */
const STEPS_PER_RESET = 4;

/** What all the runs of one search have in common: host, clock, resources, and a way to end it. */
export class Environment implements Scheduler {
  readonly host = openHost();
  readonly coverage = new Coverage();
  readonly resources = new Map<string, OpenResource>();
  readonly clock: RaceClock = { nowMs: () => this.nowMs };
  nowMs = START_MS;
  /** How many random numbers the shared objects have drawn in this run. */
  draws = 0;
  /** How many runs have begun, and how much work they have done, in the equivalent of steps. */
  runs = 0;
  steps = 0;

  readonly #globals = simulateGlobals();
  readonly #stopped = new AbortController();
  #random = seededRandom(0);

  readonly #sharedObject: Actor = {
    nowMs: this.clock.nowMs,
    random: () => {
      this.coverage.usesRandom = true;
      return this.#draw();
    },
    fillRandom: (bytes) => {
      for (const index of bytes.keys()) bytes[index] = this.#draw() * 256;
    },
    timers: {
      add: () => {
        const what = explainEscape('sets a timer', 'Let it compare clock.nowMs() instead.');
        throw this.#sharedObject.escape(what);
      },
      clear: () => {},
    },
    warn: (sentence) => this.warn(sentence),
    escape: (what) => this.refuse(`A shared object ${what}`),
    fail: (cause) =>
      this.stop(new RaceError(`A shared object throws ${formatValue(cause)}`, { cause })),
  };

  readonly #observer: Actor = {
    nowMs: this.clock.nowMs,
    escape: () => undefined,
    fail: (error) => this.stop(error),
  };

  constructor(readonly settings: Settings) {}

  /** The most steps that one run may have. */
  get maxSteps(): number {
    return this.settings.maxSteps;
  }

  /** Opens the shared resources, one after another. */
  async open(): Promise<void> {
    for (const [name, resource] of Object.entries(this.settings.shared)) {
      this.resources.set(name, await resource.open(this));
    }
  }

  /** Restores the initial state, and returns the resources as properties see them. */
  async reset(): Promise<Record<string, unknown>> {
    this.nowMs = START_MS;
    this.draws = 0;
    this.runs += 1;
    this.steps += STEPS_PER_RESET;
    this.#random = seededRandom(this.seedFor());
    const views: Record<string, unknown> = {};
    for (const [name, resource] of this.resources) {
      this.throwIfStopped();
      views[name] = await resource.reset();
    }
    return views;
  }

  /** Returns the seed of a client's random numbers, or without a name, of the shared objects'. */
  seedFor(client?: string): number {
    return this.settings.seed * SEEDS_PER_SEARCH + (client?.charCodeAt(0) ?? 0);
  }

  /** Restores the globals, and closes the resources. */
  async close(): Promise<void> {
    await this.host.close();
    this.#globals.restore();
    await Promise.all([...this.resources.values()].map((resource) => resource.close()));
  }

  /** Runs a shared object's code in simulated time, until its promises have nothing left to do. */
  turn(action: () => void): Promise<void> {
    return this.host.turn(this.#sharedObject, action);
  }

  /** Runs a property or a set-up with the simulated clock, and returns its result. */
  async observe<Value>(action: () => Value): Promise<Awaited<Value>> {
    this.throwIfStopped();
    running.actor = this.#observer;
    try {
      return await action();
    } finally {
      if (running.actor === this.#observer) running.actor = undefined;
    }
  }

  /** Ends the search with a `RaceError`, and returns that error. */
  refuse(reason: string): Error {
    const error = new RaceError(reason);
    this.stop(error);
    return error;
  }

  /** Records behaviour that the search can't cover, so that the result isn't `ok`. */
  reportGap(gap: string): void {
    this.coverage.gaps.add(gap);
  }

  /** Adds a warning to the result. */
  warn(warning: string): void {
    this.coverage.warnings.add(warning);
  }

  /** Ends the search. The first reason counts. */
  stop(reason: unknown): void {
    this.#stopped.abort(reason);
  }

  /** Throws the reason for which the search was stopped, if it was. */
  throwIfStopped(): void {
    this.#stopped.signal.throwIfAborted();
  }

  /** Rejects as soon as the search is stopped, since the work may hang, or be ended by force. */
  untilStopped(work: () => Promise<void>): Promise<void> {
    const { signal } = this.#stopped;
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', () => reject(signal.reason));
      work().then(resolve, reject);
    });
  }

  #draw(): number {
    this.draws += 1;
    return this.#random();
  }
}
