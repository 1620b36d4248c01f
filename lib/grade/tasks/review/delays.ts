// The simulated time that a client's requests take in the scenarios of lesson 22.
import type { Conditions } from './app';

/** A delay counts the requests that it sees, so each run needs a new one. */
export type Delay = Conditions['delayMs'];

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const MAX_STEPS_IN_AN_HOUR = 20_000;

/** How often a client can poll for a lock in an hour. */
const ATTEMPTS = { firstCase: 1_100, otherCases: 30 };

/** Many attempts take long to simulate, so only the first case in which a client polls allows them. */
export class LongWaits {
  #hasPolled = false;

  /** Returns a function that creates, for each run of one case, the delays of the waiting client. */
  nextWaiter(): () => Delay {
    const attempts = this.#hasPolled ? ATTEMPTS.otherCases : ATTEMPTS.firstCase;
    return () => {
      let polls = 0;
      return (_, isPolling) => {
        this.#hasPolled ||= isPolling;
        return isPolling && ++polls <= attempts ? HOUR_MS / attempts : 0;
      };
    };
  }
}

/** Returns delays that grow so fast that a few polls outlast a holder's retries, however slow. */
export function patientPolling(): Delay {
  let polls = 0;
  return (_, isPolling) => (isPolling ? Math.min(8 ** polls++, 2 ** 31) - 1 : 0);
}

/** Delays only the first request that matches. */
export function once(
  ms: number,
  matches: (...args: Parameters<Delay>) => boolean = () => true,
): Delay {
  let isUsed = false;
  return (request, isPolling) => {
    if (isUsed || !matches(request, isPolling)) return 0;
    isUsed = true;
    return ms;
  };
}

/** Adds up several delays. */
export function sumOf(...delays: Delay[]): Delay {
  return (request, isPolling) => delays.reduce((sum, delay) => sum + delay(request, isPolling), 0);
}
