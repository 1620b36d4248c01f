// Chooses the outages that a call meets. There are endlessly many, so each is chosen by what the
// call did in the previous ones: a call that never retries is tried only with single failures.
import sumBy from 'lodash/sumBy';
import uniq from 'lodash/uniq';
import type { Conditions } from './app';
import { HOUR_MS } from './delays';
import { nameOf, type PastRequest } from './servers';

/** A client's `nth` request that has this method, counting from 1. */
export interface Start {
  method: string;
  nth: number;
}

/** Makes one of a client's requests to `db` or `api` fail, and then the retries of that request. */
export interface Outage extends Start {
  /** How many attempts fail before the outage ends. */
  length: number;
}

/** What a call has done during some outages. */
export interface Trial {
  outages: Outage[];
  requests: PastRequest[];
  hasThrown: boolean;
}

/** In an outage of this length, the 15th failure takes a day, which outlasts a limit on time. */
export const LONG = 16;
/** A function that still retries after this many failures is assumed never to give up. */
const VERY_LONG = 1_100;
/** This is enough to fail a request, the code that handles its error, and that code's fallback. */
const MAX_OUTAGES = 3;

/** Returns the conditions of a client that meets these outages, for one run. */
export function during(outages: Outage[]): Conditions {
  const counts: Record<string, number> = {};
  const states = outages.map((outage) => ({ ...outage, name: '', failures: 0 }));
  let active: (typeof states)[number] | undefined;
  return {
    fails(request) {
      const { method } = request;
      counts[method] = (counts[method] ?? 0) + 1;
      for (const state of states) {
        if (state.method === method && state.nth === counts[method]) state.name = nameOf(request);
      }
      active = states.find(
        ({ name, failures, length }) => name && failures < length && name === nameOf(request),
      );
      if (active) active.failures += 1;
      return active !== undefined;
    },
    delayMs: () => (active?.length === LONG && active.failures === LONG - 1 ? 24 * HOUR_MS : 0),
  };
}

/** Describes outages for a verdict. */
export function describeOutages(outages: Outage[], clients: string[]): string {
  if (outages.length === 0) return '';
  const owners = clients.map((client) => `${client}'s`).join(' and ');
  return clients.length === 1 && sumBy(outages, 'length') === 1
    ? `One of ${owners} requests throws an error.`
    : `An outage makes some of ${owners} requests throw an error.`;
}

/** Returns a call's failed requests. */
export const failuresIn = ({ requests }: Trial): PastRequest[] =>
  requests.filter(({ fails }) => fails);

/** Returns each pair of consecutive things that a call did. */
function transitionsOf({ requests, hasThrown }: Trial): string[] {
  const events = requests.map((each) => `${nameOf(each)} ${each.locks.length} ${each.fails}`);
  return [...events, hasThrown ? 'throw' : 'return'].map((event, i) => `${events[i - 1]} ${event}`);
}

/**
 * Starts an outage at each request of a call, and lengthens it if the call retries. Wherever the
 * call does something new, another outage then starts at each of its remaining requests.
 *
 * @param run makes the call during some outages
 * @param healthy what the call does without an outage
 * @returns the trials in which the call did something new
 */
export function* findRevealingOutages<Yielded>(
  run: (outages: Outage[]) => Generator<Yielded, Trial>,
  healthy: Trial,
): Generator<Yielded, Trial[]> {
  const known = new Set(transitionsOf(healthy));
  const revealing = [healthy];

  function* attempt(outages: Outage[]): Generator<Yielded, Trial> {
    const trial = yield* run(outages);
    const { size } = known;
    for (const transition of transitionsOf(trial)) known.add(transition);
    if (known.size > size) revealing.push(trial);
    return trial;
  }

  // This loop also visits the trials that are added while it runs.
  for (const earlier of revealing) {
    if (earlier.outages.length === MAX_OUTAGES) break;
    for (const start of remainingRequestsOf(earlier)) {
      const first = yield* attempt([...earlier.outages, { ...start, length: 1 }]);
      if (!isRetried(first) || (earlier !== healthy && first !== revealing.at(-1))) continue;

      const countFailures = function* (length: number): Generator<Yielded, number> {
        const trial = yield* attempt([...earlier.outages, { ...start, length }]);
        return failuresIn(trial).length - failuresIn(earlier).length;
      };
      let limit = yield* countFailures(LONG);
      if (limit >= LONG - 1) limit = yield* countFailures(VERY_LONG);
      // The last attempt often has code of its own, and an outage may end just in time for it.
      for (const length of uniq([2, 3, limit - 1])) {
        if (length > 1 && length < Math.min(limit, VERY_LONG - 1)) yield* countFailures(length);
      }
    }
  }
  return revealing.slice(1);
}

/** Returns the requests to `db` and `api` that follow a call's last failure. */
export function remainingRequestsOf({ requests }: Trial): Start[] {
  const lastFailure = requests.findLastIndex(({ fails }) => fails);
  const counts: Record<string, number> = {};
  return requests.flatMap(({ server, method }, i) => {
    counts[method] = (counts[method] ?? 0) + 1;
    return i > lastFailure && server !== 'lock' ? { method, nth: counts[method] } : [];
  });
}

function isRetried({ requests }: Trial): boolean {
  const [failed, ...rest] = requests.slice(requests.findLastIndex(({ fails }) => fails));
  return rest.some((request) => nameOf(request) === nameOf(failed));
}
