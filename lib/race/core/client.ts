import type { Environment } from './environment';
import { isInjected } from './faults';
import { describeUnknownWait } from './escapes';
import { formatNumber, listOf } from './format';
import { seededRandom, START_MS } from './globals';
import type { Histories, Reaction } from './histories';
import { type Actor, running } from './host';
import type { Mover, PendingCall, RequestFault } from './moves';
import type { Access, Reply, Request } from './resource';
import type { RaceFailure } from './result';
import { type Timer, Timers } from './timers';

/** A request, from when a client makes it until the client has the reply. */
export interface Call extends PendingCall {
  resource: string;
  request: Request;
  /** Identifies the point in the client's history at which it made the request. */
  origin?: string;
  fault?: RequestFault;
  reply?: Reply;
  /** Equal for replies that are the same to the client. It is only set while histories are kept. */
  replyId?: number;
  /** Ends the wait of a request that has a timeout. */
  timer?: Timer;
}

/** One client in one run: its code, and the requests and timers that the code waits for. */
export class Client implements Actor, Mover {
  state: 'running' | 'returned' | 'threw' = 'running';
  returned: unknown;
  hasCrashed = false;
  skewMs = 0;
  /** The requests that the client is waiting for, oldest first. */
  calls: Call[] = [];
  delayed: Call[] = [];
  readonly timers: Timers = new Timers(this);
  readonly accesses: Access[] = [];
  /** The number of the sequence of replies, timers and clock readings that the client has seen. */
  history = -1;
  /** A resource can call one of its functions, so replies are no longer all that affects it. */
  hasPassedFunction = false;

  readonly #random: () => number;
  readonly #tokenRandom: () => number;

  /** @param histories is missing in most runs, because keeping histories takes time */
  constructor(
    readonly name: string,
    private readonly environment: Environment,
    private readonly onFailure: (failure: RaceFailure) => void,
    private readonly histories?: Histories,
  ) {
    const seed = environment.seedFor(name);
    this.#random = seededRandom(seed);
    this.#tokenRandom = seededRandom(-seed);
    this.note(name);
  }

  /** Like a process, a client outlives its function while it has a request or a timer left. */
  get isAlive(): boolean {
    if (this.hasCrashed) return false;
    return this.state === 'running' || this.calls.length > 0 || this.timers.hasRef;
  }

  get hasSessions(): boolean {
    return this.accesses.some(({ sessions }) => sessions?.areOpen());
  }

  /** What the client waits for inside a driver, such as a connection from its pool. */
  get waitsFor(): string | undefined {
    return this.accesses.map((access) => access.waitsFor?.()).find(Boolean);
  }

  /** Why a real driver would have ended the client's process by now, if it would have. */
  get exitReason(): string | undefined {
    for (const access of this.accesses) {
      const reason = access.exitReason?.();
      if (reason) return reason;
    }
    return undefined;
  }

  /** Runs the code up to its first request or timer. */
  start(): Promise<void> {
    const { resources, settings } = this.environment;
    const handles: Record<string, unknown> = {};
    for (const [name, resource] of resources) {
      const access = resource.connect((request) => this.#submit(name, request), this.name);
      handles[name] = access.handle;
      this.accesses.push(access);
    }
    return this.#turn('start', async () => {
      try {
        this.returned = await settings.clients[this.name](handles, this.name);
        this.state = 'returned';
        this.#checkReturned();
      } catch (error) {
        this.state = 'threw';
        this.fail(error);
      }
    });
  }

  /** Runs the code from a reply up to its next request or timer. */
  deliver(call: Call, reply: Reply): Promise<void> {
    const what = reply === call.reply ? call.replyId : 'lost';
    const event = this.histories ? `reply ${this.calls.indexOf(call)} ${what}` : '';
    this.calls = this.calls.filter((each) => each !== call);
    return this.#turn(event, () => call.request.deliver(reply));
  }

  /** Runs a timer's callback, up to the client's next request or timer. */
  fire(timer: Timer): Promise<void> {
    return this.#turn('timer', () => timer.fire());
  }

  /** Stops the client permanently, and closes its sessions. */
  crash(): Promise<void> {
    this.hasCrashed = true;
    for (const call of this.calls) call.fault = 'reply lost';
    return this.dropSessions();
  }

  /** Closes the client's sessions on all servers, as a broken connection would. */
  async dropSessions(): Promise<void> {
    this.note('disconnect');
    for (const { sessions } of this.accesses) await sessions?.drop();
  }

  /** Adds something that can affect the client's behaviour to its history. */
  note(event: string): void {
    if (this.histories) this.history = this.histories.extend(this.history, event);
  }

  /**
   * Refuses a client that isn't done, although no move of the scheduler could wake it.
   *
   * @param trace returns the lines that show the run so far
   */
  checkWaiting(trace: () => string[]): void {
    if (this.state !== 'running' || this.calls.length > 0 || this.timers.next) return;
    if (this.hasCrashed || this.waitsFor) return;
    this.environment.refuse(describeUnknownWait(this.name, trace()));
  }

  /** Returns the simulated time, and adds the reading to the client's history. */
  nowMs(): number {
    const { nowMs } = this.environment;
    if (this.histories) this.note(`time ${nowMs}`);
    return nowMs;
  }

  /** Returns the client's next seeded value for `Math.random`. */
  random(): number {
    this.environment.coverage.usesRandom = true;
    return this.#random();
  }

  /** Fills a token with the client's seeded random bytes. */
  fillRandom(bytes: Uint8Array): void {
    for (const index of bytes.keys()) bytes[index] = this.#tokenRandom() * 256;
  }

  /**
   * Ends the search because the client did something that can't be scheduled, and returns the
   * error.
   */
  escape(what: string): Error {
    return this.environment.refuse(`${this.name} ${what}`);
  }

  /** Adds a warning to the result. */
  warn(sentence: string): void {
    this.environment.warn(sentence);
  }

  /** Fails the run with an error that the client didn't catch, unless it is an injected fault. */
  fail(error: unknown): void {
    if (!isInjected(error)) this.onFailure({ kind: 'threw', client: this.name, error });
  }

  #turn(event: string, action: () => void): Promise<void> {
    const { histories, environment } = this;
    if (!histories) return environment.host.turn(this, action);
    this.note(event);
    const cause = `${this.history} ${environment.nowMs}`;
    const olderCalls = this.calls.length;
    return environment.host.turn(this, action).then(() => {
      if (this.hasPassedFunction) return;
      histories.compare(this.name, cause, this.#reaction(this.calls.slice(olderCalls)));
    });
  }

  #reaction(newCalls: Call[]): Reaction {
    const requests = newCalls.map(({ request }) => request);
    const { next } = this.timers;
    const actions = [
      requests.length > 0 ? `sent ${requests.map(({ command }) => command).join(', ')}` : '',
      next ? `had a timer set for ${formatNumber(next.dueAtMs - START_MS)} ms` : '',
      this.state === 'running' ? '' : this.state,
    ];
    const described = requests.map((request) => request.describe()).join(', ');
    return {
      summary: listOf(actions.filter(Boolean)) || 'kept waiting',
      requests: described,
      details: described + requests.map((request) => request.fingerprint?.()).join(),
    };
  }

  #submit(resource: string, request: Request): void {
    if (running.actor === this) {
      const origin = this.histories && `${this.history} ${this.calls.length}`;
      this.calls.push({ resource, request, isSent: false, origin });
      if (request.passesFunction) this.hasPassedFunction = true;
      return;
    }
    this.environment.refuse(
      `${this.name}'s ${resource} was used outside ${this.name}'s turn (${request.command}). ` +
        'Either it is stored where another client or a later run finds it, or ' +
        `${this.name} was woken by something that is neither a request nor a timer.`,
    );
  }

  #checkReturned(): void {
    const type = Object.prototype.toString.call(this.returned);
    if (!/(Generator|Function)]$/.test(type)) return;
    this.environment.refuse(
      `${this.name} returns a function or a generator, which nobody runs. Write an async function.`,
    );
  }
}
