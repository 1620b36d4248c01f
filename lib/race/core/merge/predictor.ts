import { budgetAfter, hasMoves, type Move, timeOf, wakeTimeMs } from '../moves';
import { type ClientState, hasWaiters, keyOfMove, keyOfNumbers, type State } from './state';

type StoredMove = Move<ClientState>;

/** What a played move led to. */
export interface Observation {
  state: State;
  /** The number of the reply to the move's request, if it had one. */
  reply?: number;
  /** The time at which the invariants were evaluated. */
  checkedAtMs: number;
}

/**
 * Remembers separately how each resource replied to a request, and how each client reacted to a
 * reply. If both halves of a move have been seen, in any runs, its result is known without playing it.
 */
export class Predictor {
  readonly #effects = new Map<string, { contents: number; reply?: number; draws: number }>();
  readonly #reactions = new Map<string, ClientState>();
  /** The views in which all invariants have held. */
  readonly #accepted = new Set<string>();

  constructor(private readonly hasInvariants: boolean) {}

  /** Remembers the two halves of a move that has been played, if they can be separated. */
  learn(from: State, move: StoredMove, { state: to, reply, checkedAtMs }: Observation): void {
    if (to.failure || !to.hasStarted) return;
    if (this.hasInvariants) this.#accepted.add(viewOf(to, checkedAtMs));
    if (!isSeparable(from, move) || hasWaiters(to)) return;
    const index = indexOfClient(from, move);
    const request = requestOf(from, move);
    // A driver that ends its process changes more than the one resource and the one client.
    const exits = (client: ClientState, at: number): boolean =>
      client.isAlive && to.clients[at].hasCrashed;
    if (move.action.kind !== 'crash' && from.clients.some(exits)) return;
    if (request) {
      const contents = to.resources[request.resource];
      this.#effects.set(request.key, { contents, reply, draws: to.draws });
    }
    if (index >= 0) this.#reactions.set(reactionKey(from, move, reply), to.clients[index]);
  }

  /** Returns the state after a move, or nothing if the move has to be played. */
  predict(from: State, move: StoredMove): State | undefined {
    if (!isSeparable(from, move)) return undefined;
    let { clients, resources, draws } = from;
    const request = requestOf(from, move);
    const effect = request && this.#effects.get(request.key);
    if (request) {
      if (!effect) return undefined;
      resources = resources.with(request.resource, effect.contents);
      draws = effect.draws;
    }
    const index = indexOfClient(from, move);
    if (index >= 0) {
      const client = this.#reactions.get(reactionKey(from, move, effect?.reply));
      if (!client) return undefined;
      clients = clients.with(index, client);
    }
    const nowMs = timeOf(move, from.nowMs);
    const budget = budgetAfter(move, from.budget);
    const to: State = { clients, resources, nowMs, budget, hasStarted: true, draws, failure: '' };
    if (this.hasInvariants && !this.#accepted.has(viewOf(to, to.nowMs))) return undefined;
    if (!hasMoves(to)) to.nowMs = wakeTimeMs(to) ?? to.nowMs;
    return to;
  }
}

/** Whether a move involves at most one client and one request. */
function isSeparable(from: State, { action }: StoredMove): boolean {
  if (!from.hasStarted || from.failure || hasWaiters(from)) return false;
  if (action.kind === 'crash') return !action.client.hasSessions;
  return action.kind !== 'disconnect' && action.kind !== 'resend';
}

function indexOfClient({ clients }: State, { action }: StoredMove): number {
  return action.client ? clients.indexOf(action.client) : -1;
}

function requestOf(
  from: State,
  { action }: StoredMove,
): { resource: number; key: string } | undefined {
  if (action.kind !== 'request' && action.kind !== 'arrival') return undefined;
  const { resource, id } = action.call;
  const fault = action.kind === 'request' ? action.fault : 'arrival';
  const contents = from.resources[resource];
  return {
    resource,
    key: keyOfNumbers([resource, contents, id, from.nowMs, from.draws]) + (fault ?? ''),
  };
}

function reactionKey(from: State, move: StoredMove, reply?: number): string {
  const numbers = [move.action.client!.id, (reply ?? -1) + 1, timeOf(move, from.nowMs)];
  return keyOfNumbers(numbers) + keyOfMove(move);
}

/** Everything that a property can see. */
function viewOf({ clients, resources }: State, nowMs: number): string {
  const numbers = [nowMs, ...resources];
  for (const { outcome } of clients) numbers.push(outcome);
  return keyOfNumbers(numbers);
}
