// Slows down a client that polls for a lock, so that a long wait doesn't take long to simulate.
import type { Conditions } from './app';

type Delay = Conditions['delayMs'];

export const HOUR_MS = 3_600_000;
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
