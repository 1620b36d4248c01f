// The rules of the search: which moves are possible in a position, and what each of them costs.
import { RaceError } from './errors';
import type { RaceFaults } from './faults';
import type { Request } from './resource';

export type Budget = Required<RaceFaults>;

/** What the rules need to know about a client, whether it is running or part of a stored state. */
export interface Mover {
  name: string;
  isAlive: boolean;
  hasCrashed: boolean;
  hasSessions: boolean;
  skewMs: number;
  calls: PendingCall[];
  /** The requests that have failed at the client, but are still on their way to the resource. */
  delayed: PendingCall[];
  timers: { next?: { dueAtMs: number } };
}

export interface PendingCall {
  request: Pick<Request, 'command' | 'connection' | 'isResent'>;
  isSent: boolean;
  reply?: object;
  /** It has written, and its slow commit is the next thing to happen to it. */
  awaitsCommit?: boolean;
}

export interface Position<Who extends Mover> {
  /** Of two moves with the same cost, the search tries the earlier client's first. */
  clients: Who[];
  nowMs: number;
  budget: Budget;
  /** Clocks are skewed before the clients start. */
  hasStarted: boolean;
  /** The client that continues unless it is preempted. */
  current?: Who;
}

/** Something that can happen next. */
export interface Move<Who extends Mover> {
  /** Its part of an ordering, such as `A`, `B2?` or `P`. */
  name: string;
  /** How many preemptions and faults it counts as: 0, 1 or 2. */
  cost: number;
  /** The budget that it is taken from. */
  spends?: keyof RaceFaults;
  action: Action<Who>;
}

export type RequestFault = 'request lost' | 'reply lost' | 'reply late' | 'request delayed';

export type Action<Who extends Mover> =
  | { kind: 'request'; client: Who; call: Who['calls'][number]; fault?: RequestFault }
  | { kind: 'reply' | 'arrival' | 'write' | 'commit'; client: Who; call: Who['calls'][number] }
  | { kind: 'resend'; client: Who; calls: Who['calls'] }
  | { kind: 'timer'; client: Who; timer: NonNullable<Who['timers']['next']> }
  | { kind: 'crash' | 'disconnect'; client: Who }
  | { kind: 'skew'; client: Who; ms: number }
  | { kind: 'pause'; client?: undefined; ms: number }
  | { kind: 'start'; client?: undefined };

const REQUEST_FAULTS = [
  { mark: '?', spends: 'lost', fault: 'reply lost' },
  { mark: '-', spends: 'lost', fault: 'request lost' },
  { mark: '~', spends: 'late', fault: 'reply late' },
  { mark: '>', spends: 'delayed', fault: 'request delayed' },
] as const;

/** This move has no name, because it always follows the last skew in an ordering. */
const START = { name: '', cost: 0, action: { kind: 'start' } } as const;

/** Returns the possible moves. If there are none, time has to pass (`wakeTimeMs`), or the run ends. */
export function movesAt<Who extends Mover>(position: Position<Who>): Move<Who>[] {
  if (!position.hasStarted) return [START, ...skewMoves(position)];
  const { clients, nowMs } = position;
  const moves = clients.some(isAlive) ? clientMoves(position, nowMs) : [];
  const isIdle = moves.length === 0;
  if (clients.some(({ delayed }) => delayed.length > 0)) {
    // A delayed request may arrive while every client sleeps, but the timers don't wait for it.
    const wakeMs = isIdle ? wakeTimeMs(position) : undefined;
    if (wakeMs !== undefined) moves.push(...clientMoves(position, wakeMs));
    moves.push(...arrivalMoves(position));
  }
  return moves.length === 0 ? moves : moves.concat(faultMoves(moves, position, isIdle));
}

/** Whether `movesAt` would return any move. This is cheaper than listing the moves. */
export function hasMoves({ clients, nowMs, hasStarted }: Position<Mover>): boolean {
  if (!hasStarted || clients.some(({ delayed }) => delayed.length > 0)) return true;
  return clients.some(isAlive) && clients.some((client) => isReady(client, nowMs));
}

/**
 * Returns the time of the next timer, unless all clients have ended. Time passes by itself only when
 * no move is possible, so a loop that sleeps lets the other clients finish.
 */
export function wakeTimeMs({ clients, nowMs }: Position<Mover>): number | undefined {
  return clients.some(isAlive) ? nextTimers(clients, nowMs)[0]?.timer.dueAtMs : undefined;
}

/** Returns the simulated time at which a move takes place, or at which a pause ends. */
export function timeOf({ action }: Move<Mover>, nowMs: number): number {
  if (action.kind === 'pause') return nowMs + action.ms;
  return action.kind === 'timer' ? Math.max(nowMs, action.timer.dueAtMs) : nowMs;
}

/** Returns the faults that are left after a move. */
export function budgetAfter({ spends, action }: Move<Mover>, budget: Budget): Budget {
  if (!spends) return budget;
  const left = budget[spends];
  if (typeof left === 'number') return { ...budget, [spends]: left - 1 };
  const { ms } = action as { ms: number };
  return { ...budget, [spends]: left.toSpliced(left.indexOf(ms), 1) };
}

/**
 * Returns the client that continues after a move unless it is preempted. There is none after a
 * fault, because the fault already counts as a preemption.
 */
export function currentAfter<Who extends Mover>(move: Move<Who>, current?: Who): Who | undefined {
  if (move.spends || move.action.kind === 'write') return undefined;
  return move.action.kind === 'arrival' ? current : move.action.client;
}

/**
 * Returns the order in which to try the clients after a move. After a pause or a disconnect, the
 * current client comes last, because a lost lock does its harm when another client goes next.
 */
export function orderAfter<Who extends Mover>(
  { action: { kind } }: Move<Who>,
  { clients, current }: Position<Who>,
): Who[] {
  if (!current || (kind !== 'pause' && kind !== 'disconnect')) return clients;
  return [...clients.filter((client) => client !== current), current];
}

/**
 * Returns a move that costs nothing. There always is one, such as the current client's oldest
 * request.
 */
export function freeMove<Who extends Mover>(moves: Move<Who>[]): Move<Who> {
  return moves.find(({ cost }) => cost === 0)!;
}

/**
 * Returns what the clients are about to do, which must be the same after the same moves in any run.
 */
export function describeOffer(moves: Move<Mover>[]): string {
  let offer = '';
  for (const { name, spends, action } of moves) {
    if (spends) continue;
    const what = 'call' in action ? action.call.request.command : action.kind;
    offer += `${offer && ', '}${name}: ${what}`;
  }
  return offer;
}

/** Returns the names of an ordering's moves. Spaces are ignored. */
export function parseOrdering(ordering: string, { skew }: Budget): string[] {
  const move = /[A-Z]\d*(?:[-?~!#>@^+]|\*+)?/g;
  const [stray] = ordering.replace(move, '').trim();
  if (stray) {
    throw new RaceError(
      `The ordering '${ordering}' can't be replayed, because '${stray}' isn't part of a move.`,
    );
  }
  const names: string[] = ordering.match(move) ?? [];
  if (skew.length === 0) return names;
  return names.toSpliced(names.findLastIndex((name) => name.endsWith('^')) + 1, 0, START.name);
}

/**
 * The clients' own moves. Continuing with the oldest request of the current client is free, and
 * anything else is a preemption. If that client can't continue, any other client may for free.
 */
function clientMoves<Who extends Mover>(position: Position<Who>, nowMs: number): Move<Who>[] {
  const { clients, current } = position;
  const canContinue = isReady(current, nowMs);
  const moves: Move<Who>[] = [];
  for (const client of clients) {
    readyActions(client, nowMs).forEach((action, index) => {
      const preempts = index > 0 || (canContinue && client !== current);
      moves.push({ name: numbered(client.name, index), cost: preempts ? 1 : 0, action });
    });
  }
  return moves;
}

function arrivalMoves<Who extends Mover>({ clients, current, nowMs }: Position<Who>): Move<Who>[] {
  const cost = isReady(current, nowMs) ? 1 : 0;
  return clients.flatMap((client) =>
    client.delayed.map((call, index): Move<Who> => {
      const name = `${numbered(client.name, index)}@`;
      return { name, cost, action: { kind: 'arrival', client, call } };
    }),
  );
}

/** Clocks are skewed in the order of the clients, so that each combination is tried only once. */
function skewMoves<Who extends Mover>({ clients, budget }: Position<Who>): Move<Who>[] {
  const later = clients.slice(clients.findLastIndex(({ skewMs }) => skewMs !== 0) + 1);
  return later.flatMap((client) =>
    distinct(budget.skew).map((ms, index): Move<Who> => {
      const name = `${numbered(client.name, index)}^`;
      return { name, cost: 1, spends: 'skew', action: { kind: 'skew', client, ms } };
    }),
  );
}

/**
 * The faults that can happen in place of the ordinary moves.
 *
 * @param isIdle no client has a request to send, so no request can be slow
 */
function faultMoves<Who extends Mover>(
  ordinary: Move<Who>[],
  { clients, nowMs, budget }: Position<Who>,
  isIdle: boolean,
): Move<Who>[] {
  const moves: Move<Who>[] = [];
  const add = (name: string, spends: keyof RaceFaults, action: Action<Who>, cost = 1): void => {
    moves.push({ name, cost, spends, action });
  };
  distinct(budget.pauses).forEach((ms, index) =>
    add(numbered('P', index), 'pauses', { kind: 'pause', ms }),
  );
  if (budget.slow > 0 && !isIdle) {
    nextTimers(clients, nowMs).forEach((timer, index) => add(numbered('T', index), 'slow', timer));
  }
  for (const { mark, spends, fault } of REQUEST_FAULTS) {
    if (budget[spends] === 0) continue;
    for (const { name, cost, action } of ordinary) {
      if (action.kind === 'request') add(name + mark, spends, { ...action, fault }, cost + 1);
    }
  }
  for (const { name, cost, action } of budget.lost > 0 ? ordinary : []) {
    if (action.kind !== 'request') continue;
    const { client, call } = action;
    for (const calls of resentBatches(call, client.calls)) {
      add(name + '*'.repeat(calls.length), 'lost', { kind: 'resend', client, calls }, cost + 1);
    }
  }
  for (const client of clients) {
    // The server commits a write even if its client dies, so that fault comes after the commit.
    if (!client.isAlive || client.calls.some(({ awaitsCommit }) => awaitsCommit)) continue;
    if (budget.crashes > 0) add(`${client.name}!`, 'crashes', { kind: 'crash', client });
    if (budget.disconnects > 0 && client.hasSessions) {
      add(`${client.name}#`, 'disconnects', { kind: 'disconnect', client });
    }
  }
  return moves;
}

/** A connection can break after the server has performed any number of its pending requests. */
function resentBatches<Call extends PendingCall>(first: Call, calls: Call[]): Call[][] {
  const { connection } = first.request;
  const queue = connection
    ? calls.filter(({ request }) => request.connection === connection)
    : [first];
  const end = queue.findIndex(({ request }) => !request.isResent);
  return (end < 0 ? queue : queue.slice(0, end)).map((_, index) => queue.slice(0, index + 1));
}

type TimerAction<Who extends Mover> = Extract<Action<Who>, { kind: 'timer' }>;

/** The timers that are due next, all at the same time. */
function nextTimers<Who extends Mover>(clients: Who[], nowMs: number): TimerAction<Who>[] {
  let next: TimerAction<Who>[] = [];
  for (const client of clients) {
    const timer = client.hasCrashed ? undefined : client.timers.next;
    const earliestMs = next[0]?.timer.dueAtMs ?? Infinity;
    if (!timer || timer.dueAtMs <= nowMs || timer.dueAtMs > earliestMs) continue;
    if (timer.dueAtMs < earliestMs) next = [];
    next.push({ kind: 'timer', client, timer });
  }
  return next;
}

function readyActions<Who extends Mover>(client: Who, nowMs: number): Action<Who>[] {
  const actions: Action<Who>[] = [];
  if (client.hasCrashed) return actions;
  for (const call of client.calls) {
    if (isQueued(call, client.calls)) continue;
    if (!call.isSent) actions.push({ kind: 'request', client, call });
    else if (call.awaitsCommit) actions.push({ kind: 'commit', client, call });
    else if (call.reply) actions.push({ kind: 'reply', client, call });
  }
  const timer = client.timers.next;
  if (timer && timer.dueAtMs <= nowMs) actions.push({ kind: 'timer', client, timer });
  return actions;
}

function isReady(client: Mover | undefined, nowMs: number): boolean {
  return client !== undefined && readyActions(client, nowMs).length > 0;
}

function isAlive(client: Mover): boolean {
  return client.isAlive;
}

/** Whether an older call on its connection has to go first. */
function isQueued(call: PendingCall, calls: PendingCall[]): boolean {
  const { connection } = call.request;
  if (!connection) return false;
  return calls.find(({ request }) => request.connection === connection) !== call;
}

function distinct(lengths: readonly number[]): readonly number[] {
  return lengths.length < 2 ? lengths : [...new Set(lengths)];
}

function numbered(letter: string, index: number): string {
  return index === 0 ? letter : `${letter}${index + 1}`;
}
