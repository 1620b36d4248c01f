// The rules that all functions of lesson 22 share, and the mistakes that explain a broken rule.
import { words } from '../../../show/words';
import { literal, quote, quoteValue } from '../../checks/message';
import type { SlowRequest } from './app';
import { asksForLock, nameOf, type PastRequest, type Servers } from './servers';

/** How a call has ended. */
export interface Ending {
  result?: unknown;
  /** `requests` counts the requests of all clients that had been served by then. */
  thrown?: { error: unknown; requests: number; slowRequest?: SlowRequest };
  /** A method that was still in progress when the call returned. */
  unawaited?: string;
  /** A method that the client called after its call had returned, for example from a timer. */
  postponed?: string;
}

/** The endings of the calls that have ended, by client. */
export type Endings = Record<string, Ending>;

/** Finds a call that has ended without doing its work, unless one of its own requests has failed. */
export function findUnfinishedCall({ history }: Servers, endings: Endings): string | undefined {
  for (const client in endings) {
    const { thrown, unawaited, postponed } = endings[client];
    if (unawaited)
      return `${client} returns while its call to \`${unawaited}\` is still in progress. Your function has to wait for that call to finish, so look for a missing \`await\`, or for an \`async\` callback that nothing waits for.`;
    if (postponed)
      return `${client} returns before it calls \`${postponed}\`, so its caller can't know whether the work gets done. Finish the work before you return, or throw an error.`;
    if (!thrown || history.some((each) => each.fails && each.client === client)) continue;
    const throws = `${client}'s call throws ${quote(thrown.error)}`;
    // In an outage, the check also delays a client to make it start late, which isn't the cause.
    if (history.some(({ fails }) => fails))
      return `${throws}, although none of its own requests has failed. One call's error must not stop other calls from working.`;
    return thrown.slowRequest
      ? `${throws} after it has ${describeWait(thrown.slowRequest)}. Your function has to wait for a slow request or a busy lock, however long that takes.`
      : `${throws}, although all the servers are available.`;
  }
  return undefined;
}

function describeWait({ method, args, waitedMs }: SlowRequest): string {
  const call =
    method === 'commit' ? method : `${method}(${args.map((arg) => literal(arg)).join(', ')})`;
  return `waited ${words(waitedMs)} ms for ${quote(call)}`;
}

/** Explains wrong totals by a call that has thrown after a write. The result is empty if none has. */
export function blameThrownWrite({ history }: Servers, thrown: { client: string }[]): string {
  const write = history.find(
    ({ client, method, fails }) =>
      !fails && ['set', 'commit'].includes(method) && thrown.some((call) => call.client === client),
  );
  return write
    ? `${write.client}'s call throws an error after its write has been committed, but a call that throws must have changed nothing. `
    : '';
}

/** Returns whether a client sent its first request only after every failed call had thrown. */
export function followsErrors({ history }: Servers, endings: Endings, client: string): boolean {
  const start = history.findIndex((each) => each.client === client);
  return Object.values(endings).every(
    ({ thrown }) => !thrown || start < 0 || thrown.requests <= start,
  );
}

/** Finds a lock that two unrelated calls have asked for. */
export function findSharedLock({ lock }: Servers): string | undefined {
  const [key] = [...lock.users].find(([, clients]) => clients.size > 1) ?? [];
  if (key === undefined) return undefined;
  return `The calls work on unrelated data, but both need the lock ${quoteValue(key)}. That lock is too broad, because one slow call would delay unrelated ones.`;
}

const describeAbandonedLock = (holder: string | undefined, key: string): string =>
  `${holder}'s call has ended without releasing ${quoteValue(key)}`;

/** Finds a lock that is still held when all calls have ended. */
export function findAbandonedLock({ lock }: Servers): string | undefined {
  const [held] = lock.holders;
  return held && `${describeAbandonedLock(held[1], held[0])}, so no later call can acquire it.`;
}

/** Finds a client that waits for a lock whose holder has ended, or is part of a deadlock. */
export function findEndlessWait(
  { lock: { waiting: queued, holders } }: Servers,
  endings: Endings,
  waiting: { key: string; client: string }[] = queued,
): string | undefined {
  if (waiting.length === 0) return undefined;
  const stuck = waiting.find(({ key }) => holders.get(key)! in endings);
  if (stuck)
    return `${describeAbandonedLock(holders.get(stuck.key), stuck.key)}, so ${stuck.client} is left waiting.`;
  const isWaiting = (name?: string): boolean => waiting.some(({ client }) => client === name);
  if (!waiting.every(({ key }) => isWaiting(holders.get(key)))) return undefined;
  const waits = waiting.map(
    ({ client, key }) =>
      `${client} waits for ${quoteValue(key)}, which ${holders.get(key)} ${holders.get(key) === client ? 'itself ' : ''}holds`,
  );
  return `${waits.join(', and ')}, so the wait never ends. This is a deadlock.`;
}

/**
 * Does the same, but also counts the clients that poll. Such a client may still give up, so the
 * result only explains a run that has been stopped.
 */
export function findEndlessPolling(servers: Servers, endings: Endings): string | undefined {
  const { history, lock } = servers;
  const waiting: { key: string; client: string }[] = [...lock.waiting];
  for (const client of new Set(history.map((each) => each.client))) {
    const latest = history.findLast((each) => each.client === client && each.server === 'lock');
    if (latest?.method !== 'tryAcquire' || client in endings) continue;
    const key = latest.args[0] as string;
    const hasAcquired = lock.holders.get(key) === client && !latest.locks.includes(key);
    if (!hasAcquired) waiting.push({ key, client });
  }
  return findEndlessWait(servers, endings, waiting);
}

/** Names the mistake with which a client has handled a failed request, if it is a common one. */
export function findMishandledError({ history }: Servers, endings: Endings): string | undefined {
  for (const client of new Set(history.map((each) => each.client))) {
    const own = history.filter((each) => each.client === client);
    const failed = own.findLast(({ fails }) => fails);
    if (!failed) continue;
    const after = own.slice(own.indexOf(failed) + 1);
    const retry = after.find((each) => nameOf(each) === nameOf(failed));
    const first = own.find((each) => each.fails && nameOf(each) === nameOf(failed))!;
    const problem = retry
      ? findUnsafeRetry(own.slice(own.indexOf(first), own.indexOf(retry) + 1))
      : findIgnoredError(failed, after, endings[client]);
    if (problem) return problem;
  }
  return undefined;
}

/** @param requests a client's requests, from the first failed attempt to the successful one */
function findUnsafeRetry(requests: PastRequest[]): string | undefined {
  const [{ client, method, locks }, retry] = [requests[0], requests.at(-1)!];
  const dropped = locks.find((key) => !retry.locks.includes(key));
  if (dropped !== undefined)
    return `${client} retries \`${method}\` without holding the lock ${quoteValue(dropped)}.`;
  const relocked = requests.findLastIndex(asksForLock);
  if (locks.length === 0 || relocked < 0) return undefined;
  if (requests.slice(relocked).some((each) => each.method === 'get')) return undefined;
  return `${client} releases the lock before it retries \`${method}\`, and doesn't read the data again. Another call may have changed the data in the meantime.`;
}

function findIgnoredError(
  { client, method }: PastRequest,
  after: PastRequest[],
  ending: Ending | undefined,
): string | undefined {
  if (ending?.thrown) return undefined;
  const continues = after.some(({ server }) => server !== 'lock');
  if (ending && !(continues && method === 'get'))
    return `The error never reaches the caller, because ${client} returns after its \`${method}\` has failed. If your function can't finish its work, it has to throw an error.`;
  return continues ? `${client} continues although its \`${method}\` has failed.` : undefined;
}
