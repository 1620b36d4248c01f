// Lesson 13's task: a retry delay that keeps competing clients from retrying at the same moment.
import maxBy from 'lodash/maxBy';
import meanBy from 'lodash/meanBy';
import minBy from 'lodash/minBy';
import { formatNumber } from '../../race/core/format';
import { seededRandom } from '../../race/core/globals';
import { Patches } from '../../race/core/patches';
import type { Shown } from '../../show/shown';
import { timeline } from '../../show/timeline';
import type { TraceRow } from '../../sim/trace';
import { quoteValue } from '../checks/message';
import { failed, passed, UnreadableAnswer } from '../checks/question';
import { requireFunction, task } from './task';

/** The type of the function that the learner writes. */
export type RetryDelayMsAnswer = (failures: number) => number;

/** One attempt of a client. Its write is rejected unless `delayMs` is absent. */
interface Attempt {
  client: number;
  writesAtMs: number;
  /** How many of the client's attempts were rejected before this one. */
  failures: number;
  delayMs?: number;
}

const ATTEMPT_MS = 100;
const TRIALS = 100;
/**
 * Among 50 clients, the usual kinds of jitter waste 3 to 8 attempts per client and take 7 to 50 s,
 * whereas clients that stay in step waste 24.5. Three clients need up to 1.5 s, and can't waste more
 * than one attempt each on average, so only their time is a real limit.
 */
const GROUPS = [
  { clients: 3, maxWasted: 1, maxMs: 3_000 },
  { clients: 50, maxWasted: 12, maxMs: 90_000 },
];

/** Checks lesson 13's `retryDelayMs` with a small and a large group of simulated clients. */
export const checkRetryDelay = task<RetryDelayMsAnswer>(
  [
    'Clients that are rejected together and wait equally long collide again, however long they wait. The delay has to differ between clients, although they all call the same function.',
    'Use `Math.random()`. A short range of delays is quickest for a few clients, but many clients need a longer range. A range that grows with `failures` suits both.',
    'Start with a range of about one attempt, which is 100 ms, and double it with every failure, up to a maximum of several seconds. Choose the delay from that whole range.',
  ],
  (retryDelayMs) => {
    requireFunction(retryDelayMs);
    const results: string[] = [];
    for (const { clients, maxWasted, maxMs } of GROUPS) {
      const runs = withSeededRandom(() =>
        Array.from({ length: TRIALS }, () => compete(clients, retryDelayMs)),
      );
      const wasted = (run: Attempt[]): number => (run.length - clients) / clients;
      const totalMs = (run: Attempt[]): number => run.at(-1)!.writesAtMs;
      const [meanWasted, meanMs] = [meanBy(runs, wasted), meanBy(runs, totalMs)];
      if (meanWasted > maxWasted) {
        return failed(
          `With ${clients} clients, each client wasted ${tenths(meanWasted)} attempts on average, and the limit is ${maxWasted}. ${explain(retryDelayMs, maxWasted, () => TOO_NARROW)}`,
          draw(runs[0], clients),
        );
      }
      if (meanMs > maxMs) {
        const slowRun = runs.find((run) => totalMs(run) > maxMs)!;
        const longest = maxBy(slowRun, ({ delayMs = 0 }) => delayMs)!;
        // A few clients would finish in time with short delays, however similar those are.
        const causeOf = (min: number, max: number): string =>
          clients > 3 && min > 0.75 * max
            ? 'These delays are long, and vary little compared with their length.'
            : 'The row is idle most of the time, because the delays are too long.';
        return failed(
          `With ${clients} clients, the last write succeeded after ${tenths(meanMs / 1_000)} s on average, and the limit is ${maxMs / 1_000} s. ${explain(retryDelayMs, longest.failures + 1, causeOf)}`,
          draw(slowRun, clients),
        );
      }
      results.push(
        `${clients} clients finished in ${tenths(meanMs / 1_000)} s with ${meanWasted.toFixed(1)} wasted attempts each`,
      );
    }
    return passed(`On average over ${TRIALS} runs, ${results.join(', and ')}.`);
  },
);

const TOO_NARROW = `That range is too narrow for this many clients, because each attempt takes ${ATTEMPT_MS} ms, so they keep colliding.`;

/** Says what is wrong with the delays that the answer chooses after this many failures. */
function explain(
  retryDelayMs: RetryDelayMsAnswer,
  failures: number,
  causeOf: (min: number, max: number) => string,
): string {
  const delays = withSeededRandom(() =>
    Array.from({ length: TRIALS }, () => retryDelayMs(failures)),
  );
  const [min, max] = [Math.min(...delays), Math.max(...delays)];
  const when = `After failure number ${failures}`;
  if (min === max) {
    return `${when}, every client gets the same delay of ${whole(min)} ms. As a result, clients that are rejected together retry together, no matter how long they wait.`;
  }
  return `${when}, the delays were between ${whole(min)} and ${whole(max)} ms. ${causeOf(min, max)}`;
}

/** Returns the attempts of one run, in the order of their writes. */
function compete(clients: number, retryDelayMs: RetryDelayMsAnswer): Attempt[] {
  const pending = new Set<Attempt>();
  for (let client = 0; client < clients; client += 1) {
    pending.add({ client, writesAtMs: ATTEMPT_MS, failures: 0 });
  }
  const attempts: Attempt[] = [];
  let nextSuccessAtMs = 0;
  while (pending.size > 0) {
    const attempt = minBy([...pending], (each) => each.writesAtMs)!;
    const { client, writesAtMs } = attempt;
    pending.delete(attempt);
    attempts.push(attempt);
    // A write succeeds if its attempt read the row no earlier than the last successful write.
    if (writesAtMs >= nextSuccessAtMs) {
      nextSuccessAtMs = writesAtMs + ATTEMPT_MS;
      continue;
    }
    const failures = attempt.failures + 1;
    const delayMs = (attempt.delayMs = retryDelayMs(failures));
    if (!Number.isFinite(delayMs) || delayMs < 0) {
      throw new UnreadableAnswer(
        `\`retryDelayMs(${failures})\` returned ${quoteValue(delayMs)}, but it must return a finite number of milliseconds that is zero or more.`,
      );
    }
    pending.add({ client, writesAtMs: writesAtMs + delayMs + ATTEMPT_MS, failures });
  }
  return attempts;
}

function withSeededRandom<Result>(action: () => Result): Result {
  const patches = new Patches();
  patches.replace(Math, 'random', seededRandom(1));
  try {
    return action();
  } finally {
    patches.restore();
  }
}

/** Draws the first three attempts of the three clients that finished last. */
function draw(run: Attempt[], clients: number): Shown {
  const finished = run.filter(({ delayMs }) => delayMs === undefined);
  const drawn = finished
    .slice(-3)
    .map(({ client }) => client)
    .sort((a, b) => a - b);
  const rows = run
    .filter(({ client, failures }) => drawn.includes(client) && failures < 3)
    .map(({ client, writesAtMs, delayMs }): TraceRow => {
      const step = { atMs: Math.round(writesAtMs), who: 'ABC'[drawn.indexOf(client)], to: 'row' };
      if (delayMs === undefined) return { ...step, says: 'writes successfully' };
      const aside = `and waits ${whole(delayMs)} ms`;
      return { ...step, says: 'is rejected', aside, refused: true };
    });
  const title =
    clients > drawn.length
      ? `The first writes of the three slowest of the ${clients} clients, in one run`
      : 'The writes in one run';
  return timeline({ rows }, title);
}

const whole = (number: number): string => formatNumber(Math.round(number));
const tenths = (number: number): string => formatNumber(Math.round(number * 10) / 10);
