import type { TraceRow } from '../../sim/trace';
import type { Database } from '../servers/database';
import { host } from './host';
import { importFile, type Outcome, type PodContext, createPodContext } from './import-file';
import { type Day, readPriceFile } from './price-file';
import { createShop, type Shop } from './shop';

/** The database during an incident, in which old prices have replaced the current ones. */
export interface Night extends Shop {
  /** Imports a file as the named pod, with a new token, and returns how the import ended. */
  import(pod: string, store: number, day: Day): Promise<Outcome>;
  /** Runs the script again, and returns `done` or the database's error. */
  runScript(): Promise<string>;
}

/** A `Night` that can be passed to `timeline`. */
export interface RecordedNight extends Night {
  /** The requests that have affected store 17 so far. Writes of single batches are left out. */
  rows: TraceRow[];
}

const AFFECTED_STORE = 17;

/** Sets up an incident and returns its database. Two pods import files, and then old prices reappear. */
export async function startNight(postgres: Database): Promise<RecordedNight> {
  const shop = await createShop(postgres);
  const script = await host.logIn(shop, 'scripts', 'reprice.js');
  await shop.query('GRANT SELECT, UPDATE ON store_catalogue TO scripts');

  const rows: TraceRow[] = [];
  async function record(row: Omit<TraceRow, 'atMs'>): Promise<void> {
    const sql = 'SELECT file, fence FROM store_catalogue WHERE store_id = $1';
    const [{ file, fence }] = await shop.query(sql, [AFFECTED_STORE]);
    const storage = { file: file?.replace('.csv', '') ?? '–', fence: Number(fence) };
    const before = rows.at(-1)?.storage?.file;
    const isOlder = before === 'tuesday' && storage.file === 'monday';
    const violation = isOlder ? "Monday's prices have replaced Tuesday's." : undefined;
    rows.push({ ...row, atMs: 0, storage, violation });
  }

  const night: RecordedNight = {
    ...shop,
    rows,
    async import(pod, store, day) {
      const file = readPriceFile(day);
      const db = await host.logIn(shop, 'importer', pod);
      const log: PodContext['log'] = (event) => {
        const row = store === AFFECTED_STORE && rowOf(pod, file.file, event);
        return row && record(row);
      };
      return importFile({ ...createPodContext(db, pod), log }, store, file).finally(db.end);
    },
    async runScript() {
      const { file, upload, prices } = readPriceFile('monday');
      const sql = `UPDATE store_catalogue SET file = $1, upload = $2, prices = $3
        WHERE store_id IN (17, 23)`;
      const outcome = await script.query(sql, [file, upload, prices]).then(
        () => 'done',
        (error) => `${error.code}: ${error.message}`,
      );
      const refused = outcome !== 'done';
      const says = `sends an UPDATE without a token${refused ? ': rejected' : ''}`;
      const aside = refused ? `(${outcome.replace(/^\w+: | for table .*/g, '')})` : undefined;
      await record({ who: 'script', to: 'catalogue', says, aside, refused });
      return outcome;
    },
    end: () => script.end().then(shop.end),
  };

  for (const store of [17, 23, 42, 58]) await night.import('pod-a', store, 'monday');
  for (const store of [17, 23]) await night.import('pod-b', store, 'tuesday');
  // The queue delivers store 58's file twice. The second import gets a token, but has nothing to write.
  await night.import('pod-b', 58, 'monday');
  const outcome = await night.runScript();
  if (outcome !== 'done')
    console.warn(
      `The incident is incomplete, because a write failed (${outcome}). Rerun the cell that starts PostgreSQL.`,
    );
  // A pod has just acquired the lock of store 42, and hasn't written yet.
  await shop.query(`SELECT acquire_import(42, 'pod-b', '1 day', now())`);
  return night;
}

function rowOf(
  who: string,
  file: string,
  { did, token, answer }: Parameters<PodContext['log']>[0],
): Omit<TraceRow, 'atMs'> | undefined {
  const row = { who, token: Number(token), to: 'lock' };
  if (did === 'acquire') {
    const leases = [{ lane: 'lock', holder: who }];
    return { ...row, step: 'acquire', says: 'acquires the lock', leases };
  }
  if (did === 'release') return { ...row, says: 'releases the lock', leases: [{ lane: 'lock' }] };
  if (answer !== 'accepted') {
    const says = `tries to write ${file}: rejected`;
    return { ...row, to: 'catalogue', says, aside: `(${answer})`, refused: true };
  }
  return did === 'publish' ? { ...row, to: 'catalogue', says: `publishes ${file}` } : undefined;
}
