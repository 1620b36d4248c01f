// Lesson 15's scenarios, which begin in stage 1 of the rollout and end in that stage or a later one.
import isEqual from 'lodash/isEqual';
import type { Database } from '../servers/database';
import { type Day, readPriceFile } from './price-file';
import { type PodVersion, type Resume, startRolloutPod } from './rollout-pods';
import { laterStages, type Stage, startRollout } from './rollout-stages';

type StartPod = (version: PodVersion, day: Day, freezeAfter?: number) => Promise<Resume>;

/** Runs the part of a scenario that happens in stage 1, and returns the rest of it. */
type Scenario = (start: StartPod) => Promise<Resume>;

interface Ending {
  name: string;
  /** How the last import ended. */
  outcome: Awaited<ReturnType<Resume>>;
  /** What customers see afterwards. */
  prices: Day | 'incomplete';
}

const AFTER_ACQUIRE = 1;
const AFTER_FIRST_BATCH = 2;

function lateWrite(a: PodVersion, b: PodVersion): Scenario {
  return async (start) => {
    const resume = await start(a, 'monday', AFTER_ACQUIRE);
    await start(b, 'tuesday');
    return resume;
  };
}

/** What a table's headings call the pods from before and after the change. */
export type VersionNames = [before: string, after: string];

const pairsOf = ([before, after]: VersionNames): Record<string, Scenario> => ({
  [`A ${before}, B ${before}`]: lateWrite('old', 'old'),
  [`A ${before}, B ${after}`]: lateWrite('old', 'new'),
  [`A ${after}, B ${before}`]: lateWrite('new', 'old'),
  [`A ${after}, B ${after}`]: lateWrite('new', 'new'),
});

const LEFTOVERS: Record<string, Scenario> = {
  'a frozen pod resumes': lateWrite('new', 'old'),
  async "Monday's file is redelivered"(start) {
    await start('old', 'tuesday');
    return async () => (await start('new', 'monday'))();
  },
  async 'a pod has lost a batch'(start) {
    const stale = await start('new', 'monday', AFTER_ACQUIRE);
    const holder = await start('new', 'tuesday', AFTER_FIRST_BATCH);
    await stale();
    // The queue redelivers Tuesday's file unless the holder reports that it has imported it.
    return async () =>
      (await holder()) === 'imported' ? 'imported' : (await start('new', 'tuesday'))();
  },
  async 'a store needs a repair'(start) {
    const stale = await lateWrite('old', 'new')(start);
    await stale();
    return async () => (await start('new', 'tuesday'))();
  },
};

const PRICES = {
  monday: '✗ old prices',
  tuesday: "Tuesday's prices",
  incomplete: '✗ incomplete file',
};

/**
 * Returns a table row for each of the rollout's four stages, with a column for each pair of old and
 * new pods. In stage 1, pod A acquires the lock for Monday's file and freezes, and pod B imports
 * Tuesday's file. A resumes in the row's stage.
 */
export async function runAcrossStages(
  postgres: Database,
  names: VersionNames,
): Promise<Record<string, string>[]> {
  const rows: Record<string, string>[] = [];
  for (const stage of [1, 2, 3, 4]) {
    const row: Record<string, string> = { stage: String(stage) };
    const stages = laterStages().slice(0, stage - 1);
    for (const { name, outcome, prices } of await play(postgres, pairsOf(names), stages)) {
      const stopped = outcome === 'denied' ? '✓ no privilege' : '✓ rejected';
      row[name] = prices === 'tuesday' ? stopped : PRICES[prices];
    }
    rows.push(row);
  }
  return rows;
}

/**
 * Runs four scenarios that begin in stage 1, and returns a table row for each. A row says what
 * customers see if the scenario ends after stage 3, and if it ends after `sql` has run as stage 4.
 */
export async function runStage4(
  postgres: Database,
  sql: string,
): Promise<Record<string, string>[]> {
  if (typeof sql !== 'string')
    throw new TypeError(
      `runStage4 needs stage 4's SQL as a string, but it received a value of type ${typeof sql}.`,
    );
  const stages = laterStages(sql);
  const before = await play(postgres, LEFTOVERS, stages.slice(0, -1));
  const after = await play(postgres, LEFTOVERS, stages);
  return before.map(({ name, prices }, i) => ({
    scenario: name,
    'after stage 3': PRICES[prices],
    'after stage 4': PRICES[after[i].prices],
  }));
}

/** Begins each scenario in a store of its own, applies the stages, and then ends each scenario. */
async function play(
  postgres: Database,
  scenarios: Record<string, Scenario>,
  stages: Stage[],
): Promise<Ending[]> {
  const files = { monday: readPriceFile('monday'), tuesday: readPriceFile('tuesday') };
  const shop = await startRollout(postgres);
  try {
    const begun: { name: string; store: number; finish: Resume }[] = [];
    for (const [name, scenario] of Object.entries(scenarios)) {
      const store = begun.length + 1;
      const finish = await scenario((version, day, freezeAfter) =>
        startRolloutPod(shop, version, store, files[day], freezeAfter),
      );
      begun.push({ name, store, finish });
    }
    for (const stage of stages) await stage(shop);

    const endings: Ending[] = [];
    for (const { name, store, finish } of begun) {
      const outcome = await finish();
      const sql = 'SELECT file, prices FROM store_catalogue WHERE store_id = $1';
      const [{ file, prices }] = await shop.query(sql, [store]);
      const day = file === files.monday.file ? 'monday' : 'tuesday';
      const isWhole = isEqual(prices, files[day].prices);
      endings.push({ name, outcome, prices: isWhole ? day : 'incomplete' });
    }
    return endings;
  } finally {
    await shop.end();
  }
}
