// The five scenarios that the lessons and `npm run demo` refer to by number.
import { accountWorld, runOrdering } from './account';
import { orderings } from '../explore/orderings';
import type { Fencing } from './storage';
import type { AccountOptions, Convention, Trace } from './trace';

/** The scenarios that consist of a single run. `scenario5` runs every ordering instead. */
export type ScenarioNumber = 1 | 2 | 3 | 4;

/** One ordering, and the fencing mode to run it with. */
export interface Scenario {
  title: string;
  storage: Fencing;
  ordering: string;
}

/**
 * The outcome of a run. It is `lost` if an update was lost, `refused` if storage rejected a request
 * but no update was lost, and `fine` if neither happened.
 */
export type RunOutcome = 'fine' | 'refused' | 'lost';

/** The number of orderings with each outcome, for one fencing mode. */
export interface OutcomeCounts extends Record<RunOutcome, number> {
  storage: Fencing;
  orderings: number;
  /** The alphabetically first ordering that loses an update. */
  firstLosing?: string;
}

/**
 * Scenarios 1 to 4. In each of them, A reads the balance and then pauses until its lease has
 * expired.
 */
export const SCENARIOS: Readonly<Record<ScenarioNumber, Scenario>> = {
  1: {
    title: "Scenario 1: without fencing, A's stale write overwrites B's deposit",
    storage: 'NONE',
    ordering: 'AAPBBBA',
  },
  2: {
    title: "Scenario 2: with fencing, A's stale write is rejected",
    storage: 'READS_AND_WRITES',
    ordering: 'AAPBBBA',
  },
  3: {
    title: "Scenario 3: with only writes fenced, B's write overwrites A's deposit",
    storage: 'WRITES_ONLY',
    ordering: 'AAPBBAB',
  },
  4: {
    title: "Scenario 4: with reads fenced too, A's write is rejected after B's read",
    storage: 'READS_AND_WRITES',
    ordering: 'AAPBBAB',
  },
};

/** The three fencing modes that scenario 5 compares. */
export const LESSON_STORAGES: readonly Fencing[] = ['NONE', 'WRITES_ONLY', 'READS_AND_WRITES'];

/**
 * Runs one of scenarios 1 to 4, and returns its trace.
 *
 * @param storage replaces the scenario's fencing mode. The trace then has no title, because the run
 *   may end differently.
 *
 * @example
 * timeline(scenario(3))
 */
export function scenario(number: ScenarioNumber, storage?: AccountOptions['storage']): Trace {
  if (!Object.hasOwn(SCENARIOS, number)) {
    throw new RangeError(
      `There is no scenario ${number} to run. Use 1, 2, 3 or 4, or call scenario5() for all orderings.`,
    );
  }
  const { title, ordering, storage: defaultStorage } = SCENARIOS[number];
  const trace = runOrdering(ordering, { storage: storage ?? defaultStorage });
  return trace.options.storage === defaultStorage ? { ...trace, title } : trace;
}

/**
 * Runs all 560 orderings of two clients and two pauses, and returns the counts of their outcomes
 * for each of the three fencing modes.
 */
export function scenario5(convention?: Convention): OutcomeCounts[] {
  return LESSON_STORAGES.map((storage) => {
    const counts: OutcomeCounts = { storage, orderings: 0, lost: 0, refused: 0, fine: 0 };
    for (const ordering of orderings(accountWorld({ storage }).letters)) {
      const outcome = outcomeOf(runOrdering(ordering, { storage, convention }));
      counts.orderings += 1;
      counts[outcome] += 1;
      if (outcome === 'lost') counts.firstLosing ??= ordering;
    }
    return counts;
  });
}

/**
 * Returns `lost` if a run lost an update, or else `refused` if a request was rejected, or else
 * `fine`.
 */
export function outcomeOf({ lostUpdate, refusals }: Trace): RunOutcome {
  if (lostUpdate) return 'lost';
  return refusals > 0 ? 'refused' : 'fine';
}
