import { type Call, Client } from './client';
import type { Environment } from './environment';
import { RaceError } from './errors';
import { ConnectionLost } from './faults';
import { fingerprint } from './fingerprint';
import { formatValue } from './format';
import { START_MS } from './globals';
import {
  type Action,
  type Budget,
  budgetAfter,
  currentAfter,
  type Move,
  movesAt,
  orderAfter,
  type Position,
  timeOf,
  wakeTimeMs,
} from './moves';
import { Recorder } from './recorder';
import { traceLines } from './report';
import type { Reply } from './resource';
import type { RaceFailure, RaceOutcome } from './result';
import { SlowCommit } from './slow-commit';

export interface RunOptions {
  recorder?: Recorder;
  /** Keeps each client's history, and compares its behaviour with that in other runs. */
  keepsHistories?: boolean;
  observer?: RunObserver;
  /** Starts the clients in reverse order and evaluates no property, only to see how they behave. */
  isProbe?: boolean;
}

/** Follows a run's effects on the resources. */
export interface RunObserver {
  beforeMove(move: Move<Client>): void;
  /** Also called without a move, when the clients of a run without skew have started. */
  afterMove(move?: Move<Client>): Promise<void>;
  /** Describes everything that determines a reply which has no fingerprint. */
  causeOfReply(call: Call): string;
}

/** Plays the clients once from the start, one move at a time. */
export class Run implements Position<Client> {
  /** The names of the moves so far. */
  readonly path: string[] = [];
  /** The `sometimes` properties that are true at the end. */
  readonly happened: string[] = [];
  failure?: RaceFailure;
  /** It reached `maxSteps`. */
  isCut = false;
  slowCommit?: SlowCommit;
  /** The clients in the order of the options. The order of `clients` changes during the run. */
  readonly declared: Client[];

  clients: Client[];
  current?: Client;
  budget: Budget;
  hasStarted = false;

  readonly #faults: Move<Client>[] = [];
  readonly #recorder: Recorder;
  #views: Record<string, unknown> = {};

  constructor(
    private readonly environment: Environment,
    private readonly options: RunOptions = {},
  ) {
    const { clients, faults } = environment.settings;
    const histories = options.keepsHistories ? environment.coverage.histories : undefined;
    const onFailure = (failure: RaceFailure): void => void (this.failure ??= failure);
    this.declared = Object.keys(clients).map(
      (name) => new Client(name, environment, onFailure, histories),
    );
    this.clients = options.isProbe ? this.declared.toReversed() : this.declared;
    this.budget = faults;
    this.#recorder = options.recorder ?? Recorder.lazy(environment.clock);
  }

  get nowMs(): number {
    return this.environment.nowMs;
  }

  get outcome(): RaceOutcome {
    const outcome: RaceOutcome = { returned: {}, unfinished: [] };
    for (const { name, state, returned } of this.declared) {
      if (state === 'returned') outcome.returned[name] = returned;
      else outcome.unfinished.push(name);
    }
    return outcome;
  }

  /**
   * Resets the resources, and makes moves until the run ends, fails or is cut off.
   *
   * @param choose picks one of the possible moves, or none to abandon the run
   * @param pastFailure continues after a failure, so that whole orderings are counted
   */
  async play(
    choose: (moves: Move<Client>[]) => Move<Client> | undefined,
    pastFailure = false,
  ): Promise<void> {
    const { environment } = this;
    const { recorder, observer, isProbe } = this.options;
    const invariants = isProbe ? [] : Object.keys(environment.settings.invariants);
    this.#views = await environment.reset();
    const inspector = recorder?.inspector;
    if (inspector) await inspector.start(environment.resources);
    if (this.budget.skew.length === 0) await this.#start();
    if (observer) await observer.afterMove();

    for (;;) {
      // An error in a callback can leave a client waiting forever. In that case, report the error.
      if (this.hasStarted && !this.failure) this.#checkWaiting();
      environment.throwIfStopped();
      for (const property of invariants) {
        if (this.failure || !this.hasStarted || this.slowCommit?.blocksReaders) break;
        if (await this.#holds('invariants', property)) continue;
        // An invariant that locks rows forces a slow commit, and may have read on both sides of it.
        if (this.slowCommit?.isHeld && (await this.#holds('invariants', property))) continue;
        this.failure = { kind: 'invariant', property };
      }
      if (this.failure && !pastFailure) return;

      const moves = this.#moves();
      if (moves.length === 0) return isProbe ? undefined : this.#checkEnd();
      // A slow commit adds a step to a run that was within the limit.
      this.isCut = this.path.length === environment.settings.maxSteps + (this.slowCommit ? 1 : 0);
      const move = this.isCut ? undefined : choose(moves);
      if (!move) return;
      observer?.beforeMove(move);
      await this.#make(move);
      if (observer) await observer.afterMove(move);
      if (inspector) await inspector.afterMove(environment.nowMs - START_MS);
    }
  }

  async #start(): Promise<void> {
    this.hasStarted = true;
    for (const client of this.clients) await client.start();
  }

  #checkWaiting(): void {
    const trace = (): string[] => traceLines(this.path.join(''), this.#recorder.finish());
    for (const client of this.clients) client.checkWaiting(trace);
  }

  #moves(): Move<Client>[] {
    const moves = movesAt<Client>(this);
    const wakeMs = moves.length === 0 ? wakeTimeMs(this) : undefined;
    if (wakeMs === undefined) return moves;
    this.environment.nowMs = wakeMs;
    return movesAt<Client>(this);
  }

  async #make(move: Move<Client>): Promise<void> {
    const { environment } = this;
    const { action, spends } = move;
    this.path.push(move.name);
    environment.steps += 1;
    if (spends) {
      this.#faults.push(move);
      environment.coverage.addFault(spends, this.#faults);
      this.budget = budgetAfter(move, this.budget);
    }
    this.clients = orderAfter(move, this);
    this.current = currentAfter(move, this.current);
    // The step of a pause shows the time at which the pause begins.
    if (action.kind === 'timer') environment.nowMs = timeOf(move, environment.nowMs);
    this.#recorder.addMove(move);
    await this.#perform(action);

    // One move can answer several requests: its own, and those that waited for a lock. If a driver
    // then ends its process, that releases more locks.
    for (;;) {
      if (this.slowCommit) await this.slowCommit.afterMove(this.path.length);
      for (const client of this.clients) {
        for (const call of client.calls) {
          if (call.reply && !call.fault) await client.deliver(call, call.reply);
        }
      }
      const exiting = this.clients.find((client) => !client.hasCrashed && client.exitReason);
      if (!exiting) return;
      await this.#exit(exiting, exiting.exitReason!);
    }
  }

  #perform(action: Action<Client>): Promise<void> | void {
    switch (action.kind) {
      case 'request': {
        const { client, call, fault } = action;
        call.fault = fault;
        return !fault || fault === 'reply late'
          ? this.#sendAndWait(client, call)
          : this.#lose(client, call);
      }
      case 'write':
        this.slowCommit = new SlowCommit(action.client, action.call, this.#recorder);
        return this.slowCommit.write();
      case 'commit':
        return this.slowCommit!.commit(this.path.at(-1)!);
      case 'reply':
        return action.client.deliver(action.call, action.call.reply!);
      case 'arrival':
        return this.#arrive(action.client, action.call);
      case 'resend':
        return this.#loseRepliesForResend(action.client, action.calls);
      case 'timer':
        return action.client.fire(action.timer);
      case 'pause':
        this.environment.nowMs += action.ms;
        return undefined;
      case 'crash':
        return action.client.crash();
      case 'disconnect':
        return action.client.dropSessions();
      case 'skew':
        action.client.skewMs = action.ms;
        return action.client.note(`skew ${action.ms}`);
      case 'start':
        return this.#start();
    }
  }

  #sendAndWait(client: Client, call: Call): Promise<void> {
    const sending = this.#send(client, call);
    const { timeout } = call.request;
    if (!timeout) return sending;
    return sending.then(() => {
      if (call.reply) return;
      client.note(`timeout ${client.calls.indexOf(call)}`);
      call.timer = client.timers.add(() => timeout.expire(), timeout.ms);
    });
  }

  #send(client: Client, call: Call): Promise<void> {
    call.isSent = true;
    return call.request.send((reply) => {
      call.reply = reply;
      call.timer?.close();
      if (this.options.keepsHistories) call.replyId = this.#idOfReply(call, reply);
      this.environment.coverage.addReply(client.name, call.request, reply);
      this.#recorder.addReply(client, call);
    });
  }

  #idOfReply(call: Call, reply: Reply): number {
    const { request } = call;
    const text = request.replyFingerprint ? request.replyFingerprint(reply) : fingerprint(reply);
    const cause = (): string => this.options.observer?.causeOfReply(call) ?? this.path.join(' ');
    return this.environment.coverage.histories.ids.of(text ?? `caused by ${cause()}`);
  }

  async #lose(client: Client, call: Call): Promise<void> {
    if (call.fault === 'reply lost') await this.#send(client, call);
    if (call.fault === 'request delayed') {
      client.delayed = [...client.delayed, call];
      call.request.delay?.();
    } else await call.request.dropConnection?.();
    await client.deliver(call, { error: new ConnectionLost() });
  }

  async #arrive(client: Client, call: Call): Promise<void> {
    client.delayed = client.delayed.filter((each) => each !== call);
    await this.#send(client, call);
    await call.request.dropConnection?.();
  }

  /** The calls themselves stay unsent, so later moves send them again, as the driver would. */
  async #loseRepliesForResend(client: Client, calls: Call[]): Promise<void> {
    for (const [index, call] of calls.entries()) {
      const attempt: Call = { ...call, fault: 'reply lost' };
      this.#recorder.addResent(index === 0 ? this.path.at(-1)! : '', client, attempt);
      await this.#send(client, attempt);
      if (!attempt.reply) break; // A request that has to wait holds up the ones behind it.
    }
    await calls[0].request.dropConnection?.();
    client.note(`reconnect ${client.calls.indexOf(calls[0])}`);
  }

  async #exit(client: Client, reason: string): Promise<void> {
    if (this.slowCommit?.client === client && this.slowCommit.isHeld)
      await this.slowCommit.commit('');
    this.environment.warn(reason);
    this.#recorder.addExit(client, reason);
    return client.crash();
  }

  async #checkEnd(): Promise<void> {
    const { settings, resources } = this.environment;
    for (const resource of resources.values()) resource.afterRun?.();
    const stuck = this.clients.filter((client) => client.isAlive);
    if (stuck.length > 0) {
      const waitsFor = stuck.map((client) => client.waitsFor).find(Boolean);
      const clients = stuck.map(({ name }) => name);
      this.failure ??= { kind: 'stuck', clients, ...(waitsFor && { waitsFor }) };
    }
    // Properties may rely on what the clients return.
    if (this.failure && this.failure.kind !== 'invariant') return;
    for (const property of Object.keys(settings.sometimes)) {
      if (await this.#holds('sometimes', property)) this.happened.push(property);
    }
    for (const property of Object.keys(settings.atEnd)) {
      if (this.failure || (await this.#holds('atEnd', property))) continue;
      this.failure = { kind: 'atEnd', property };
    }
  }

  async #holds(group: 'invariants' | 'atEnd' | 'sometimes', name: string): Promise<boolean> {
    const property = this.environment.settings[group][name];
    const inspector = this.options.recorder?.inspector;
    let answer: unknown;
    try {
      answer = await this.environment.observe(() =>
        inspector
          ? inspector.evaluate(property, this.#views, this.outcome)
          : property(this.#views, this.outcome),
      );
    } catch (cause) {
      const when = this.path.length > 0 ? `after ${this.path.join('')}` : 'at the start';
      throw new RaceError(`'${name}' throws ${when}: ${formatValue(cause)}`, { cause });
    }
    if (typeof answer === 'boolean') return answer;
    throw new RaceError(`'${name}' must return true or false, not ${formatValue(answer)}.`);
  }
}
