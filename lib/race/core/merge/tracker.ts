import type { Call, Client } from '../client';
import type { Environment } from '../environment';
import { fingerprint } from '../fingerprint';
import type { Ids } from '../histories';
import type { Move } from '../moves';
import { Run, type RunObserver } from '../run';
import { type CallState, CannotMerge, type ClientState, isWaiting, type State } from './state';

/**
 * Follows one run, and reads its state between moves. A client is identified by its history. A
 * resource is identified by its contents, or by its history if it has no fingerprint.
 */
export class Tracker implements RunObserver {
  readonly run: Run;
  /** The time at which the invariants were last evaluated, before any time passed by itself. */
  checkedAtMs = 0;

  readonly #ids: Ids;
  readonly #names: string[];
  #resources: number[];
  /** Describes the current move as the resources experience it. */
  #event = 'reset';
  /** The resources that the current move can change, other than through a crash. */
  #touched: string[];
  #crashes = 0;
  #hadSessions = false;

  /** @param known the client states of all runs, so that each is stored only once */
  constructor(
    private readonly environment: Environment,
    private readonly known: Map<number, ClientState>,
  ) {
    this.run = new Run(environment, { keepsHistories: true, observer: this });
    this.#ids = environment.coverage.histories.ids;
    this.#touched = this.#names = [...environment.resources.keys()];
    this.#resources = this.#names.map(() => -1);
  }

  get state(): State {
    const { declared, nowMs, budget, hasStarted, failure } = this.run;
    return {
      clients: declared.map((client) => this.#stateOf(client)),
      resources: this.#resources,
      nowMs,
      budget,
      hasStarted,
      draws: this.environment.draws,
      failure: failure?.kind ?? '',
    };
  }

  /** Notes which resources the move can change. */
  beforeMove({ name, action }: Move<Client>): void {
    const { client } = action;
    const waiting = this.#resourcesWithWaiters();
    this.#hadSessions = client?.hasSessions ?? false;
    this.#event = `${name} ${client?.history}`;
    // The timer of a waiting request ends its wait, and a crash may withdraw it.
    this.#touched = action.kind === 'timer' || action.kind === 'crash' ? waiting : [];
    if (action.kind === 'resend') this.#touched = [action.calls[0].resource];
    if (action.kind !== 'request' && action.kind !== 'arrival') return;

    const { call } = action;
    const fault = action.kind === 'request' ? action.fault : 'arrival';
    this.#event = `${this.#idOf(call)} ${fault}`;
    // A transaction's clock starts with BEGIN, so the time has to count even if nobody else sees it.
    if (call.request.isLocal && !fault) action.client.nowMs();
    else this.#touched = [call.resource];
  }

  /** Reads the new state of the resources that the move can have changed. */
  async afterMove(move?: Move<Client>): Promise<void> {
    const { run, environment } = this;
    this.checkedAtMs = run.nowMs;
    const passing = run.declared.find((client) => client.hasPassedFunction);
    if (passing) throw new CannotMerge(`Client ${passing.name} passes a function to a resource.`);

    const crashes = run.declared.filter((client) => client.hasCrashed).length;
    const isQuietCrash = move?.action.kind === 'crash' && !this.#hadSessions;
    const endsSessions =
      move?.action.kind === 'disconnect' || crashes > this.#crashes + Number(isQuietCrash);
    this.#crashes = crashes;

    for (const name of endsSessions ? this.#names : new Set(this.#touched)) {
      const index = this.#names.indexOf(name);
      const hasWaiters = this.#resourcesWithWaiters().includes(name);
      const contents = hasWaiters
        ? undefined
        : await environment.resources.get(name)!.fingerprint?.();
      // It matters who is waiting, even if the requests are equal.
      const waiter = hasWaiters ? `${move!.name} ${move!.action.client?.name}` : '';
      const text =
        contents === undefined ? `after ${this.#cause(index)} ${waiter}` : `= ${contents}`;
      this.#resources = this.#resources.with(index, this.#ids.of(text));
    }
  }

  /** Returns a text that covers everything which determines the reply to a call. */
  causeOfReply(call: Call): string {
    return this.#cause(this.#names.indexOf(call.resource));
  }

  #resourcesWithWaiters(): string[] {
    return this.run.declared.flatMap(({ calls }) =>
      calls.filter(isWaiting).map((call) => call.resource),
    );
  }

  #cause(resource: number): string {
    const { nowMs, draws } = this.environment;
    return `${this.#resources[resource]} ${this.#event} ${nowMs} ${draws}`;
  }

  #idOf({ request, origin }: Call): number {
    return this.#ids.of(request.fingerprint?.() ?? `sent at ${origin}`);
  }

  #stateOf(client: Client): ClientState {
    const { name, history, isAlive, hasCrashed, skewMs } = client;
    const outcome = this.#outcomeOf(client);
    const calls = hasCrashed ? client.calls.filter(isWaiting) : client.calls;
    const timer = hasCrashed ? undefined : client.timers.next;
    const hasSessions = isAlive && client.hasSessions;
    // Of a client that will never run again, only its outcome and its delayed requests matter.
    const canRun = isAlive || timer !== undefined;
    const progress = calls.map(({ isSent, fault, replyId }) => `${isSent} ${fault} ${replyId}`);
    const delayed = client.delayed.map(({ origin }) => origin);
    const id = this.#ids.of(
      [
        name,
        outcome,
        canRun && history,
        progress,
        delayed,
        isAlive,
        hasSessions,
        timer?.dueAtMs,
      ].join('|'),
    );
    let state = this.known.get(id);
    if (state) return state;
    state = {
      id,
      name,
      outcome,
      isAlive,
      hasCrashed,
      hasSessions,
      skewMs,
      calls: this.#statesOf(calls),
      delayed: this.#statesOf(client.delayed),
      timers: { next: timer && { dueAtMs: timer.dueAtMs } },
    };
    this.known.set(id, state);
    return state;
  }

  #outcomeOf({ state, returned, history, accesses }: Client): number {
    const parts = accesses.map((access) => (access.fingerprint ? access.fingerprint() : ''));
    parts.push(state === 'returned' ? fingerprint([returned]) : 'unfinished');
    return this.#ids.of(parts.includes(undefined) ? `outcome of ${history}` : parts.join('|'));
  }

  /** Copies only what the rules of the search read, so that the run can be garbage-collected. */
  #statesOf(calls: Call[]): CallState[] {
    const standIns = new Map(calls.map(({ request }) => [request.connection, {}]));
    return calls.map((call) => {
      const { command, connection, isResent } = call.request;
      return {
        id: this.#idOf(call),
        resource: this.#names.indexOf(call.resource),
        isSent: call.isSent,
        reply: call.reply && {},
        request: { command, isResent, connection: connection && standIns.get(connection) },
      };
    });
  }
}
