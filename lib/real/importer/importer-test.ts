import type { Database, Row } from '../servers/database';
import { host } from './host';
import { FREEZE_POINTS, type FreezePoint } from './import-file';
import type { importers } from './importers';
import type { Pod } from './pod';
import { type Day, readPriceFile } from './price-file';
import { createShop } from './shop';

const STORE = 17;
const MINUTE_MS = 60_000;

/** The functions with which a fault test controls the database and the pods of one store. */
export interface ImporterTest {
  /**
   * Starts a pod that imports either Monday's file or Tuesday's newer file. With `freezeAt`, the pod
   * is frozen when this returns.
   */
  startPod(day: Day, options?: { freezeAt?: FreezePoint }): Promise<Pod>;
  /** Makes the current lease expire immediately, as if its 30 seconds had passed. */
  expireLease(): Promise<void>;
  /** Runs a query and returns its rows, for example `SELECT * FROM store_catalogue`. */
  query(sql: string): Promise<Row[]>;
}

/** Prepares a fault test of an importer, in a new database. Call `end` afterwards to stop all of its pods. */
export async function openImporterTest(
  postgres: Database,
  importer: keyof typeof importers = 'compares tokens and files',
): Promise<{ test: ImporterTest; end(): Promise<void> }> {
  const shop = await createShop(postgres, importer);
  await shop.query('DELETE FROM import_lock WHERE store_id <> $1', [STORE]);
  await shop.query('DELETE FROM store_catalogue WHERE store_id <> $1', [STORE]);
  const pods: Promise<Pod>[] = [];
  let hasEnded = false;
  const test: ImporterTest = {
    async startPod(day, { freezeAt } = {}) {
      if (hasEnded)
        throw new Error(
          'startPod was called after the test had ended. Put `await` before each call in your test.',
        );
      if (freezeAt && !FREEZE_POINTS.includes(freezeAt)) {
        throw new Error(
          `'${freezeAt}' isn't a point at which a pod can be frozen. Use one of ${FREEZE_POINTS.join(', ')}.`,
        );
      }
      // All pods have one name, as after restarts, and each one's clock is behind the last one's.
      const clockMs = -MINUTE_MS * pods.length;
      const settings = { name: 'importer', store: STORE, importer, clockMs };
      const pod = host.startPod(shop.pods, { ...settings, file: readPriceFile(day), freezeAt });
      pods.push(pod);
      return pod;
    },
    async expireLease() {
      await shop.query('UPDATE import_lock SET expires_at = clock_timestamp()');
    },
    query: shop.query,
  };
  return {
    test,
    async end() {
      hasEnded = true;
      for (const pod of pods) await pod.then(({ end }) => end()).catch(() => {});
      await shop.end();
    },
  };
}
