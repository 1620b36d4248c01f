// The statistics that `npm run explore` prints. They cover every ordering, but are computed with
// merge keys (see account-merge-key.ts), so most orderings are never run.
import { accountMergeKey, rejectionMergeKey } from './account-merge-key';
import { AccountRun } from './account-run';
import { type Fold, foldOrderings, lengthOf } from '../explore/orderings';
import type { Fencing } from './storage';
import type { Convention, LockOrStorage, TraceRow } from './trace';
import { type Letters, ModelError } from '../explore/world';

/** The fencing mode, convention and letters whose orderings are counted. */
export interface AccountSetting {
  storage: Fencing;
  convention: Convention;
  letters: Letters;
}

/** Statistics about all orderings of one setting. */
export interface AccountSummary {
  orderings: bigint;
  /** The number of orderings that lose an update. */
  lost: bigint;
  /** The number of jobs that finish before their ordering ends, summed over all orderings. */
  finished: bigint;
  /** The number of orderings in which storage rejects a request. */
  refused: bigint;
  /** The alphabetically first ordering that loses an update. */
  first?: string;
  /** The shortest prefix of an ordering that loses an update if the run ends there. */
  shortest?: string;
  /**
   * The probability of a lost update, such as `1/8`, if each possible next letter is equally
   * likely.
   */
  probability: string;
  /** The number of distinct states that the count visited. */
  states: number;
}

/** Visiting this many states takes about a minute. */
const MAX_STATES = 1_500_000;
/**
 * The least common multiple of 1 to 11. A step has at most 11 choices: ten clients and the pause.
 */
const LCM_OF_CHOICES = 27_720n;

/**
 * Returns the statistics of all orderings. Lost updates and rejections are counted in separate
 * passes, because each pass can merge states that the other has to distinguish.
 *
 * @throws ModelError if there are more than `maxStates` states.
 */
export function summarizeAccount(setting: AccountSetting, maxStates = MAX_STATES): AccountSummary {
  let states = 0;
  const count = <Result>(fold: Fold<Result>): Result =>
    foldOrderings(setting.letters, {
      ...fold,
      branch(results, prefix) {
        if (++states > maxStates) {
          throw new ModelError(
            `The orderings can't be counted, because they lead to more than ${maxStates.toLocaleString('en-GB')} states. Use fewer clients or pauses.`,
          );
        }
        return fold.branch(results, prefix);
      },
    });

  const examples: Pick<AccountSummary, 'first' | 'shortest'> = {};
  const denominator = LCM_OF_CHOICES ** BigInt(lengthOf(setting.letters));
  const { orderings, lost, chance } = count(lostUpdateFold(setting, denominator, examples));
  const { finished, refused } = count(requestFold(setting));
  return {
    orderings,
    lost,
    finished,
    refused,
    ...examples,
    probability: fraction(chance, denominator),
    states,
  };
}

/**
 * Runs an ordering, which may be incomplete, and returns the finished run. Every client of the
 * setting finishes its job, even if it doesn't appear in the ordering.
 */
export function playToEnd(
  setting: AccountSetting,
  ordering: string,
  rows?: TraceRow<LockOrStorage>[],
): AccountRun {
  const run = play(setting, ordering, rows);
  for (const name in setting.letters) if (name !== 'P') run.client(name);
  run.finish();
  return run;
}

function play(
  setting: AccountSetting,
  ordering: string,
  rows?: TraceRow<LockOrStorage>[],
): AccountRun {
  const run = new AccountRun(setting, rows);
  for (const letter of ordering) run.step(letter);
  return run;
}

/**
 * Counts the orderings that lose an update, and writes the first and the shortest to `examples`.
 *
 * @param denominator the value of `chance` that stands for a probability of 1. It is divisible by
 *   the number of choices at every step, so that all divisions are exact.
 */
function lostUpdateFold(
  setting: AccountSetting,
  denominator: bigint,
  examples: Pick<AccountSummary, 'first' | 'shortest'>,
): Fold<{ orderings: bigint; lost: bigint; chance: bigint }> {
  return {
    key: (prefix, left) => accountMergeKey(play(setting, prefix), left),
    leaf(ordering) {
      if (!playToEnd(setting, ordering).lostUpdate) return { orderings: 1n, lost: 0n, chance: 0n };
      examples.first ??= ordering;
      examples.shortest ??= ordering;
      return { orderings: 1n, lost: 1n, chance: denominator };
    },
    branch(results, prefix) {
      const isShorter = prefix.length < (examples.shortest?.length ?? Infinity);
      if (isShorter && playToEnd(setting, prefix).lostUpdate) examples.shortest = prefix;
      return {
        orderings: sum(results.map(({ orderings }) => orderings)),
        lost: sum(results.map(({ lost }) => lost)),
        chance: sum(results.map(({ chance }) => chance)) / BigInt(results.length),
      };
    },
  };
}

/**
 * Counts finished jobs and rejections. The result for a prefix covers only the steps after it, so
 * that runs with different histories can share a result.
 */
function requestFold(
  setting: AccountSetting,
): Fold<Pick<AccountSummary, 'orderings' | 'finished' | 'refused'>> {
  /** The totals after each step of the prefix that is being visited. */
  const totalsAtDepth = [{ jobs: 0, refusals: 0 }];
  const playAndRecord = (prefix: string): AccountRun => {
    const run = play(setting, prefix);
    const jobs = Object.values(run.clients).filter(({ done }) => done).length;
    totalsAtDepth[prefix.length] = { jobs, refusals: run.refusals };
    return run;
  };
  return {
    key: (prefix, left) => rejectionMergeKey(playAndRecord(prefix), left),
    leaf(ordering) {
      const run = playAndRecord(ordering);
      const { refusals } = run;
      run.finish();
      return { orderings: 1n, finished: 0n, refused: run.refusals > refusals ? 1n : 0n };
    },
    edge({ orderings, finished, refused }, { length }) {
      const [before, after] = [totalsAtDepth[length - 1], totalsAtDepth[length]];
      return {
        orderings,
        finished: after.jobs > before.jobs ? finished + orderings : finished,
        refused: after.refusals > before.refusals ? orderings : refused,
      };
    },
    branch: (results) => ({
      orderings: sum(results.map(({ orderings }) => orderings)),
      finished: sum(results.map(({ finished }) => finished)),
      refused: sum(results.map(({ refused }) => refused)),
    }),
  };
}

function sum(counts: bigint[]): bigint {
  return counts.reduce((total, count) => total + count);
}

function fraction(numerator: bigint, denominator: bigint): string {
  if (numerator === 0n) return '0';
  let [divisor, rest] = [denominator, numerator];
  while (rest > 0n) [divisor, rest] = [rest, divisor % rest];
  return `${numerator / divisor}/${denominator / divisor}`;
}
