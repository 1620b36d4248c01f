// These timers are our own, because a fake-timer library fires all timers that are due at once,
// whereas a paused client's timers have to wait.
import type { RaceClock } from './resource';

export const MAX_DELAY_MS = 2 ** 31 - 1;

/** One client's simulated timers. Each fires when the scheduler says so, which may be late. */
export class Timers {
  /** The earliest first. */
  #pending: Timer[] = [];

  constructor(private readonly clock: RaceClock) {}

  get next(): Timer | undefined {
    return this.#pending[0];
  }

  /** Whether a timer would keep Node from exiting. */
  get hasRef(): boolean {
    return this.#pending.some((timer) => timer.hasRef());
  }

  /** Creates and schedules a timer, as `setTimeout` or `setInterval` does. */
  add(callback: () => void, delay: unknown, repeats = false): Timer {
    const ms = Math.trunc(Number(delay));
    const delayMs = ms >= 1 && ms <= MAX_DELAY_MS ? ms : 1; // as in Node
    return new Timer(this, callback, delayMs, repeats).refresh();
  }

  /**
   * Cancels a timer, as `clearTimeout` does.
   *
   * @param id a timer, or its number
   */
  clear(id: unknown): void {
    const timer = id instanceof Timer ? id : this.#pending.find((each) => +each === Number(id));
    timer?.close();
  }

  /** Makes a timer due after its delay, counted from now. */
  schedule(timer: Timer): void {
    this.unschedule(timer);
    timer.dueAtMs = this.clock.nowMs() + timer.delayMs;
    this.#pending.push(timer);
    this.#pending.sort((a, b) => a.dueAtMs - b.dueAtMs);
  }

  /** Removes a timer from the queue. */
  unschedule(timer: Timer): void {
    this.#pending = this.#pending.filter((each) => each !== timer);
  }
}

/** Ids are negative, so that they never equal the id of a real timer. */
let lastId = 0;

/** What `setTimeout` returns to a client. It has the methods of Node's `Timeout`. */
export class Timer {
  dueAtMs = 0;
  readonly #id = --lastId;
  #hasRef = true;
  #isClosed = false;

  constructor(
    private readonly timers: Timers,
    private readonly callback: () => void,
    readonly delayMs: number,
    private readonly repeats: boolean,
  ) {}

  /** Calls the callback, and schedules the timer again if it repeats. */
  fire(): void {
    if (this.repeats) this.timers.schedule(this);
    else this.timers.unschedule(this);
    this.callback();
  }

  /** Restarts the delay, unless the timer has been cancelled. */
  refresh(): this {
    if (!this.#isClosed) this.timers.schedule(this);
    return this;
  }

  /** Cancels the timer. */
  close(): this {
    this.#isClosed = true;
    this.timers.unschedule(this);
    return this;
  }

  /** Cancels the timer at the end of a `using` block. */
  [Symbol.dispose](): void {
    this.close();
  }

  /**
   * Node's own `clearTimeout` and `clearInterval` cancel a timer by setting this field to null. They
   * therefore cancel this timer too, even if a library copied them before we could intercept them.
   */
  get _onTimeout(): (() => void) | null {
    return this.#isClosed ? null : this.callback;
  }

  set _onTimeout(callback: (() => void) | null) {
    if (!callback) this.close();
  }

  /** Makes the timer keep its client alive. */
  ref(): this {
    this.#hasRef = true;
    return this;
  }

  /** Lets the client end although the timer hasn't fired. */
  unref(): this {
    this.#hasRef = false;
    return this;
  }

  /** Returns whether the timer keeps its client alive. */
  hasRef(): boolean {
    return this.#hasRef;
  }

  /** Returns the timer's id, which `clearTimeout` also accepts. */
  [Symbol.toPrimitive](): number {
    return this.#id;
  }
}
