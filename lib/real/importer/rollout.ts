import type { Database } from '../servers/database';
import { type PodContext, createPodContext } from './import-file';
import type { ImporterName } from './importers';
import { type Day, readPriceFile } from './price-file';
import { PODS, type PodVersion } from './rollout-pods';
import { runAcrossStages, type VersionNames } from './rollout-scenarios';
import { createShop, type Shop } from './shop';

/** The rollout up to stage 3. `importer` sets what the database compares, and `sql` sets the pods' rights. */
const STAGES: { stage: string; importer: ImporterName; sql: string }[] = [
  {
    stage: 'before',
    importer: 'the catalogue compares nothing',
    sql: 'GRANT UPDATE ON store_catalogue TO importer; DROP FUNCTION write_prices',
  },
  {
    stage: 'tokens are sent',
    importer: 'the catalogue compares nothing',
    sql: 'GRANT UPDATE ON store_catalogue TO importer',
  },
  {
    stage: 'tokens are checked',
    importer: 'compares tokens and files',
    sql: 'GRANT UPDATE ON store_catalogue TO importer',
  },
  { stage: 'UPDATE is revoked', importer: 'compares tokens and files', sql: '' },
];

/**
 * Runs every pair of old and new pods before the rollout and in its first three stages, and returns
 * one table row for each.
 *
 * Pod A acquires the lock for Monday's file, and its lease expires before it writes. Pod B imports
 * Tuesday's file, and then A resumes. All of this happens within one stage, so the result doesn't show
 * that three stages are enough.
 *
 * @deprecated Only the form with one argument is deprecated, and it is kept because earlier releases
 *   of lesson 15 call it. Use `runRollout(postgres, 'across stages')`, which covers all four stages.
 */
export function runRollout(postgres: Database): Promise<Record<string, string>[]>;
/**
 * Returns a table row for each of the rollout's four stages. Pod A freezes and pod B imports in
 * stage 1, and A stays frozen until the row's stage.
 *
 * @param names what the columns call the two versions, which is `old` and `new` by default
 */
export function runRollout(
  postgres: Database,
  freeze: 'across stages',
  names?: [before: string, after: string],
): Promise<Record<string, string>[]>;
export async function runRollout(
  postgres: Database,
  freeze?: 'across stages',
  names: VersionNames = ['old', 'new'],
): Promise<Record<string, string>[]> {
  if (freeze === 'across stages') return runAcrossStages(postgres, names);
  const rows: Record<string, string>[] = [];
  for (const { stage, importer, sql } of STAGES) {
    const shop = await createShop(postgres, importer);
    await shop.query(sql);
    const row: Record<string, string> = { stage };
    let store = 0;
    for (const a of ['old', 'new'] as const) {
      for (const b of ['old', 'new'] as const) {
        row[`A ${a}, B ${b}`] = await runLateWrite(shop, ++store, a, b);
      }
    }
    rows.push(row);
    await shop.end();
  }
  return rows;
}

async function runLateWrite(
  shop: Shop,
  store: number,
  a: PodVersion,
  b: PodVersion,
): Promise<string> {
  // The files are read first, so that an invalid file throws instead of counting as a failed pod.
  const files = { monday: readPriceFile('monday'), tuesday: readPriceFile('tuesday') };
  const run = (age: PodVersion, day: Day, at?: PodContext['at']) =>
    PODS[age](createPodContext(shop.pods, `${age} pod`, at), store, files[day]).catch(
      () => 'failed',
    );

  let outcomeOfB = '';
  const outcome = await run(a, 'monday', async (point) => {
    if (point !== 'after-acquire') return;
    await shop.query('UPDATE import_lock SET expires_at = clock_timestamp()');
    outcomeOfB = await run(b, 'tuesday');
  });
  if (outcomeOfB === 'failed') return 'B fails';
  if (outcome === 'failed') return 'A fails';
  return outcome === 'imported' ? '✗ old prices' : '✓ refused';
}
