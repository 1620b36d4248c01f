// Judges the delays between a client's failed calls to `acquire`.
import { MAX_DELAY_MS } from '../../../race/core/timers';
import { words } from '../../../show/words';
import type { Operation } from './operations';

/**
 * No run can tell a missing maximum from a maximum that the delay hasn't reached yet, so the
 * challenge's text requires the delay to reach its maximum within half of this many failures.
 */
export const LONGEST_STREAK = 10_000;

/** With jitter alone, the 15 longest delays are all in the second half of one streak in 2^15. */
const MIN_LONGER_DELAYS = 15;
/** This allows a delay that approaches its maximum without ever reaching it. */
const TOLERANCE = 1.01;

/** Returns whether many delays in the second half of a streak exceed all those in its first half. */
export function isGrowing(delaysMs: number[]): boolean {
  const half = Math.ceil(delaysMs.length / 2);
  const limitMs = TOLERANCE * Math.max(...delaysMs.slice(0, half));
  return delaysMs.slice(half).filter((ms) => ms > limitMs).length >= MIN_LONGER_DELAYS;
}

/** Returns a message if the latest delay is too short. */
export function findShortDelay(
  client: string,
  delaysMs: number[],
  operation: Operation,
): string | undefined {
  const delayMs = delaysMs.at(-1)!;
  if (delayMs >= operation.minDelayMs) return undefined;
  const cause = explainShortDelay(delayMs, delaysMs.at(-2) ?? 0);
  return `${client} wasn't granted the lock, and asked again after only ${delayMs} ms instead of waiting at least ${operation.words.minDelay}.${cause}`;
}

/** Returns a message if the delay is still growing at the end of the longest streak. */
export function findMissingMaximum(client: string, delaysMs: number[]): string | undefined {
  if (delaysMs.length !== LONGEST_STREAK || !isGrowing(delaysMs)) return undefined;
  const half = LONGEST_STREAK / 2;
  const [earlyMs, lateMs] = [delaysMs.slice(0, half), delaysMs].map((ms) => Math.max(...ms));
  return `${client}'s delay kept growing: it had reached ${words(earlyMs)} ms after ${words(half)} failures, and ${words(lateMs)} ms after ${words(LONGEST_STREAK)}. Set a maximum delay, for example with \`Math.min\`, and make sure that the delay reaches it within ${words(half)} failures.`;
}

function explainShortDelay(delayMs: number, previousDelayMs: number): string {
  if (previousDelayMs > MAX_DELAY_MS / 100)
    return ' This happened because `setTimeout` fires after 1 ms if it is given a delay of more than about 25 days. Put an upper limit on the delay.';
  return delayMs === 0 ? ' Look for a missing delay, or a missing `await` before `wait`.' : '';
}
