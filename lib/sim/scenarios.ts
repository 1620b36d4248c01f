import { accountWorld, runOrdering } from './account';
import { orderings } from '../explore/orderings';
import type { Fencing } from './storage';
import type { AccountOptions, Convention, Trace } from './trace';

export type ScenarioNumber = 1 | 2 | 3 | 4;

export interface Scenario {
  title: string;
  storage: Fencing;
  ordering: string;
}

/** What came of an ordering: an update was lost, or else a request was refused, or neither. */
export type RunOutcome = 'fine' | 'refused' | 'lost';

/** How many orderings have each outcome with one storage. */
export interface OutcomeCounts extends Record<RunOutcome, number> {
  storage: Fencing;
  orderings: number;
  /** The first ordering in the alphabet that loses an update. */
  firstLosing?: string;
}

/** The four runs that the lessons come back to. */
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

export const LESSON_STORAGES: readonly Fencing[] = ['NONE', 'WRITES_ONLY', 'READS_AND_WRITES'];

/**
 * Runs one of scenarios 1 to 4.
 *
 * @param storage another storage for the same ordering. The run then has no title, since it may end differently.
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
  const { title, ordering, storage: own } = SCENARIOS[number];
  const trace = runOrdering(ordering, { storage: storage ?? own });
  return trace.options.storage === own ? { ...trace, title } : trace;
}

/** Scenario 5: all 560 orderings of two clients and two pauses, with each of the three storages. */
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

export function outcomeOf({ lostUpdate, refusals }: Trace): RunOutcome {
  if (lostUpdate) return 'lost';
  return refusals > 0 ? 'refused' : 'fine';
}
