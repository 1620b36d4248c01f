// Chooses the outages that a call meets. There are endlessly many, so each is chosen by what the
// call did in the previous ones: a call that never retries is tried only with single failures.
import uniq from 'lodash/uniq';
import type { Conditions } from './app';
import { nameOf, type PastRequest } from './servers';

/** A series of one client's requests to `db` or `api` that fail. */
export interface Outage {
  /** The outage begins with the client's `nth` request that has this method, counting from 1. */
  method: string;
  nth: number;
  /** How many requests fail before the outage ends. */
  length: number;
  /** Only the first request and its retries fail, as when a database still serves reads. */
  isPartial?: boolean;
}

/** Runs the call during these outages, and returns its requests to `db` and `api`. */
export type Trial<Yielded> = (outages: Outage[]) => Generator<Yielded, PastRequest[]>;

/** This length outlasts the usual limits on attempts. */
export const LONG = 16;
/** A client has to wait for a day after this many failures, which outlasts a limit on time. */
const SLOW_AFTER = LONG - 2;
/** A function that still retries after this many failures is assumed never to give up. */
const VERY_LONG = 1_100;
const DAY_MS = 86_400_000;

/** Returns the conditions of a client that meets these outages, for one run. */
export function during(outages: Outage[]): Conditions {
  const counts: Record<string, number> = {};
  const states = outages.map((outage) => ({ ...outage, first: '', failures: 0 }));
  return {
    fails(request) {
      const { server, method } = request;
      if (server === 'lock') return false;
      counts[method] = (counts[method] ?? 0) + 1;
      for (const state of states) {
        if (state.method === method && state.nth === counts[method]) state.first = nameOf(request);
      }
      const active = states.find(
        ({ first, failures, length, isPartial }) =>
          first && failures < length && (!isPartial || first === nameOf(request)),
      );
      if (active) active.failures += 1;
      return active !== undefined;
    },
    delayMs: ({ fails }) =>
      fails && states.some(({ length, failures }) => length === LONG && failures === SLOW_AFTER + 1)
        ? DAY_MS
        : 0,
  };
}

/** Describes outages for a verdict. */
export function describeOutages(outages: Outage[], clients: string[]): string {
  const owners = clients.map((client) => `${client}'s`).join(' and ');
  if (outages.length > 1) return `${owners} requests meet two outages.`;
  const [{ method, length }] = outages;
  if (length > 1) return `${owners} requests meet an outage, which begins at \`${method}\`.`;
  return clients.length > 1
    ? `One request of each client throws an error.`
    : `One of ${owners} requests throws an error.`;
}

/**
 * Starts an outage at each request of a call, with every length that can make a difference. If the
 * call continues after an error, a second outage then starts at each of its remaining requests.
 *
 * @param requests what the call sends if only the `earlier` outages happen
 */
export function* tryOutages<Yielded>(
  trial: Trial<Yielded>,
  requests: PastRequest[],
  earlier: Outage[] = [],
): Generator<Yielded, void> {
  const before = requests.filter(({ fails }) => fails).length;
  const first = requests.findLastIndex(({ fails }) => fails) + 1;
  for (let i = first; i < requests.length; i += 1) {
    const { method } = requests[i];
    const nth = requests.slice(0, i + 1).filter((each) => each.method === method).length;
    const once = [...earlier, { method, nth, length: 1 }];
    const afterOne = yield* trial(once);
    if (!afterOne.slice(0, -1).slice(i).some(({ fails }) => fails)) continue;

    // The very first retry of a second outage would only lengthen the first outage.
    for (const isPartial of [false, true]) {
      function* lasting(length: number): Generator<Yielded, PastRequest[]> {
        const sent = yield* trial([...earlier, { method, nth, length, isPartial }]);
        return sent.filter(({ fails }) => fails).slice(before);
      }
      const failed = yield* lasting(LONG);
      if (earlier.length === 0) {
        const limit = failed.length > SLOW_AFTER ? (yield* lasting(VERY_LONG)).length : failed.length;
        // The last attempt often has code of its own, and an outage may end just in time for it.
        const lengths = uniq([2, 3, limit - 1]).filter((n) => n > 1 && n < limit);
        for (const length of lengths) if (length < VERY_LONG - 1) yield* lasting(length);
      }
      if (uniq(failed.map(nameOf)).length === 1) break; // A partial outage would be the same.
    }
    if (earlier.length === 0) yield* tryOutages(trial, afterOne, once);
  }
}
