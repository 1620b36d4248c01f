import { accountMergeKey, futureKey } from './account-merge-key';
import { AccountRun } from './account-run';
import { type Fold, foldOrderings, lengthOf } from '../explore/orderings';
import type { Fencing } from './storage';
import type { Convention, LockOrStorage, TraceRow } from './trace';
import { type Letters, ModelError } from '../explore/world';

export interface AccountSetting {
  storage: Fencing;
  convention: Convention;
  letters: Letters;
}

/** All orderings of an account, summed up. */
export interface AccountSummary {
  orderings: bigint;
  /** The orderings that lose an update. */
  lost: bigint;
  /** The jobs that are done within their letters, over all orderings. */
  finished: bigint;
  /** The orderings in which the storage refuses something. */
  refused: bigint;
  /** The first ordering in the alphabet that loses an update. */
  first?: string;
  /** The fewest letters that lose one if the run ends there. */
  shortest?: string;
  /** The chance of a loss, as a fraction, if each next letter is equally likely. */
  probability: string;
  /** How many merged states it took. */
  states: number;
}

/** About a minute's work. */
const MOST_STATES = 1_500_000;
/** The least common multiple of 1 to 11: ten clients and the pause. */
const DIVISIBLE_BY_CHOICES = 27_720n;

/**
 * Counts twice, since each count can merge states that the other must keep apart.
 *
 * @throws ModelError if there are too many states.
 */
export function summarizeAccount(
  setting: AccountSetting,
  mostStates = MOST_STATES,
): AccountSummary {
  let states = 0;
  const count = <Result>(fold: Fold<Result>): Result =>
    foldOrderings(setting.letters, {
      ...fold,
      branch(results, prefix) {
        if (++states > mostStates) {
          throw new ModelError(
            `Not counted: it has more than ${mostStates.toLocaleString('en-GB')} states.`,
          );
        }
        return fold.branch(results, prefix);
      },
    });

  const found: Pick<AccountSummary, 'first' | 'shortest'> = {};
  const certain = DIVISIBLE_BY_CHOICES ** BigInt(lengthOf(setting.letters));
  const { orderings, lost, chance } = count(losses(setting, certain, found));
  const { finished, refused } = count(answers(setting));
  return {
    orderings,
    lost,
    finished,
    refused,
    ...found,
    probability: fraction(chance, certain),
    states,
  };
}

/** Plays some letters, and lets every client of the setting finish, also those that had none of them. */
export function playToEnd(
  setting: AccountSetting,
  prefix: string,
  rows?: TraceRow<LockOrStorage>[],
): AccountRun {
  const run = play(setting, prefix, rows);
  for (const name in setting.letters) if (name !== 'P') run.client(name);
  run.finish();
  return run;
}

function play(
  setting: AccountSetting,
  prefix: string,
  rows?: TraceRow<LockOrStorage>[],
): AccountRun {
  const run = new AccountRun(setting, rows);
  for (const letter of prefix) run.step(letter);
  return run;
}

/** @param certain a chance of 1, as a number that every choice on the way divides. */
function losses(
  setting: AccountSetting,
  certain: bigint,
  found: Pick<AccountSummary, 'first' | 'shortest'>,
): Fold<{ orderings: bigint; lost: bigint; chance: bigint }> {
  return {
    key: (prefix, left) => accountMergeKey(play(setting, prefix), left),
    leaf(ordering) {
      if (!playToEnd(setting, ordering).lostUpdate) return { orderings: 1n, lost: 0n, chance: 0n };
      found.first ??= ordering;
      found.shortest ??= ordering;
      return { orderings: 1n, lost: 1n, chance: certain };
    },
    branch(results, prefix) {
      const isShorter = prefix.length < (found.shortest?.length ?? Infinity);
      if (isShorter && playToEnd(setting, prefix).lostUpdate) found.shortest = prefix;
      return {
        orderings: sum(results.map(({ orderings }) => orderings)),
        lost: sum(results.map(({ lost }) => lost)),
        chance: sum(results.map(({ chance }) => chance)) / BigInt(results.length),
      };
    },
  };
}

/** Counts only what's still to come, so that runs with different pasts can be merged. */
function answers(
  setting: AccountSetting,
): Fold<Pick<AccountSummary, 'orderings' | 'finished' | 'refused'>> {
  /** After each letter of the prefix that's being followed. */
  const soFar = [{ jobs: 0, refusals: 0 }];
  const follow = (prefix: string): AccountRun => {
    const run = play(setting, prefix);
    const jobs = Object.values(run.clients).filter(({ done }) => done).length;
    soFar[prefix.length] = { jobs, refusals: run.refusals };
    return run;
  };
  return {
    key: (prefix, left) => futureKey(follow(prefix), left, false),
    leaf(ordering) {
      const run = follow(ordering);
      const { refusals } = run;
      run.finish();
      return { orderings: 1n, finished: 0n, refused: run.refusals > refusals ? 1n : 0n };
    },
    edge({ orderings, finished, refused }, { length }) {
      const [before, after] = [soFar[length - 1], soFar[length]];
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
