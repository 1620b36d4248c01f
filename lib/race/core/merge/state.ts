// Everything that a run's future depends on, as plain data. Runs that reach equal states are merged.
import type { Budget, Move, Mover, PendingCall } from '../moves';

export interface State {
  /** In the order of the options. */
  clients: ClientState[];
  /** For each resource, the number of its contents, or of its history if those can't be read. */
  resources: number[];
  nowMs: number;
  budget: Budget;
  hasStarted: boolean;
  /** How many random numbers the shared objects have drawn. */
  draws: number;
  /** The kind of the first failure, or ''. Only `countAll` continues after a failure. */
  failure: string;
}

export interface ClientState extends Mover {
  /** Clients with the same id behave the same from here on. */
  id: number;
  /** The number of what properties can see of the client. */
  outcome: number;
  calls: CallState[];
  delayed: CallState[];
}

export interface CallState extends PendingCall {
  /** The index of its resource. */
  resource: number;
  /** Requests with the same id have the same effect and reply on the same contents. */
  id: number;
}

/** The states don't describe this program, so every ordering has to be played. */
export class CannotMerge extends Error {}

const budgetKeys = new WeakMap<Budget, string>();

/** Returns a text that is equal for two states only if they can be merged. */
export function keyOf(state: State): string {
  const { clients, resources, nowMs, budget, hasStarted, draws, failure } = state;
  let budgetKey = budgetKeys.get(budget);
  if (!budgetKey) budgetKeys.set(budget, (budgetKey = Object.values(budget).join('|')));
  const numbers = [nowMs, Number(hasStarted), draws, ...resources];
  for (const { id } of clients) numbers.push(id);
  return keyOfNumbers(numbers) + budgetKey + failure;
}

/** Packs whole numbers from 0 upwards into a text. This is several times faster than joining them. */
export function keyOfNumbers(numbers: number[]): string {
  const codes: number[] = [];
  for (let rest of numbers) {
    // The highest bit of a character says that the number continues in the next character.
    for (; rest >= 0x8000; rest = Math.floor(rest / 0x8000)) codes.push(0x8000 + (rest % 0x8000));
    codes.push(rest);
  }
  return String.fromCharCode(...codes);
}

/** Names a move independently of the path to its state, which decides the number of a `T`. */
export function keyOfMove({ name, spends, action }: Move<Mover>): string {
  return spends === 'slow' ? `T${action.client!.name}` : name;
}

/** Whether a request has been sent, but has no reply yet. Another client's move may complete it. */
export function isWaiting({ isSent, reply }: PendingCall): boolean {
  return isSent && !reply;
}

/** Returns whether any request is waiting at a resource, for example for a lock. */
export function hasWaiters({ clients }: State): boolean {
  return clients.some(({ calls }) => calls.some(isWaiting));
}
