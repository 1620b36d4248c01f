import type { Call, Client } from './client';
import { formatValue } from './format';
import { START_MS } from './globals';
import type { Move } from './moves';
import type { RaceClock, Reply } from './resource';
import type { RaceStep } from './result';
import { RunInspector } from './run-inspector';

/** How a report names the commit of a query that was sent outside a transaction. */
export const AUTOCOMMIT = '(autocommit)';

/** Writes down the steps of a run. */
export class Recorder {
  readonly steps: RaceStep[] = [];
  /** Only a run that may be shown has an inspector, because it queries the servers at each step. */
  readonly inspector?: RunInspector;
  /** The request of the current move, and its step. */
  #sending?: { call: Call; step: RaceStep };
  /** The work of describing requests and replies, if the recorder postpones it. */
  #postponed?: (() => void)[];

  constructor(
    private readonly clock: RaceClock,
    mayBeShown = false,
  ) {
    if (mayBeShown) this.inspector = new RunInspector(this.steps);
  }

  /**
   * Describing requests takes time, so most runs have a recorder that only does so in `finish`.
   * Playing the run again wouldn't do, because a lock outside the clients would still be held.
   */
  static lazy(clock: RaceClock): Recorder {
    const recorder = new Recorder(clock);
    recorder.#postponed = [];
    return recorder;
  }

  /** Returns the steps, with all their descriptions. */
  finish(): RaceStep[] {
    for (const work of this.#postponed?.splice(0) ?? []) work();
    return this.steps;
  }

  /** Adds the step for a move that is about to be made. */
  addMove({ name, action }: Move<Client>): void {
    this.#sending = undefined;
    switch (action.kind) {
      case 'start':
      case 'skew':
      case 'resend':
      case 'commit':
        return; // A skew isn't a step, and `addResent` and `addCommit` add their own steps.
      case 'write':
        return this.#addRequest(name, action.client, action.call);
      case 'arrival':
        return this.#addRequest(name, action.client, action.call, { delayed: 'arrived' });
      case 'request': {
        const { client, call, fault } = action;
        if (fault !== 'request delayed')
          return this.#addRequest(name, client, call, fault && { fault });
        return this.#addRequest(name, client, call, { delayed: 'sent' });
      }
      default: {
        const step = this.#add(action.kind, name, action.client);
        if (action.kind === 'pause') step.ms = action.ms;
        if (action.kind === 'timer') step.ms = action.timer.delayMs;
        if (action.kind === 'reply') this.#fill(step, describe, action.call);
      }
    }
  }

  /** Adds a request whose reply is lost, and which the driver will send again. */
  addResent(move: string, client: Client, call: Call): void {
    this.#addRequest(move, client, call, { fault: 'reply lost', isResent: true });
  }

  /** Adds the result of a write that hasn't been committed. */
  addUncommitted(client: Client, call: Call, reply: Reply): void {
    const step = this.#sending?.call === call ? this.#sending.step : this.#add('reply', '', client);
    Object.assign(step, describe({ ...call, reply }), { isUncommitted: true });
  }

  /** Adds the step of a slow commit, and returns a function that adds its reply. */
  addCommit(move: string, client: Client, { resource }: Call): (reply: Reply) => void {
    this.#sending = undefined; // A request that waits for this commit is answered in a later step.
    const step = Object.assign(this.#add('request', move, client), {
      resource,
      request: AUTOCOMMIT,
    });
    return (reply) =>
      Object.assign(step, 'error' in reply ? describeError(reply) : { reply: 'done' });
  }

  /** Adds the step in which a driver ends its client's process. */
  addExit(client: Client, reason: string): void {
    this.#add('crash', '', client).reason = reason;
  }

  /** A reply belongs to its request's step, unless the request had to wait. */
  addReply(client: Client, call: Call): void {
    if (this.#sending?.call === call) this.#fill(this.#sending.step, describeReply, call);
    else if (!call.fault) this.#fill(this.#add('reply', '', client), describe, call);
  }

  #addRequest(move: string, client: Client, call: Call, details?: Partial<RaceStep>): void {
    const step = Object.assign(this.#add('request', move, client), details);
    this.#fill(step, describe, call);
    this.#sending = { call, step };
  }

  #fill(step: RaceStep, describer: typeof describe, call: Call): void {
    const callSoFar = { ...call };
    const work = (): void => void Object.assign(step, describer(callSoFar));
    if (this.#postponed) this.#postponed.push(work);
    else work();
  }

  #add(kind: RaceStep['kind'], move: string, client?: Client): RaceStep {
    const step = { kind, move, atMs: this.clock.nowMs() - START_MS, client: client?.name };
    this.steps.push(step);
    return step;
  }
}

function describe(call: Call): Partial<RaceStep> {
  return { resource: call.resource, request: call.request.describe(), ...describeReply(call) };
}

function describeReply({ request, reply }: Call): Partial<RaceStep> {
  if (!reply) return {};
  if ('value' in reply) {
    const text = request.describeReply(reply.value);
    return request.isRejection?.(reply.value) ? { reply: text, isRejected: true } : { reply: text };
  }
  return describeError(reply);
}

function describeError({ error }: { error: unknown }): Partial<RaceStep> {
  return { reply: String(Object(error).message ?? formatValue(error)), isError: true };
}
