// The four stages in which lesson 15 adds fencing to a running shop.
import type { Database } from '../servers/database';
import { DAYS } from './price-file';
import { createShop, replaceWritePrices, type Shop } from './shop';

/**
 * Until this stage, `fence`, `incoming` and `upload` can all be wrong, because old pods ignored them
 * and stage 1 let stale pods change them. Lesson 15 and `rollout.sql` have the same statements.
 *
 * `fence` has to exceed the lock's token. If it were equal, a holder that had lost its first batch
 * could go on to publish the rest. The table lock keeps a pod from acquiring the next token and
 * writing a batch between the moments at which the UPDATE reads the token and clears `incoming`.
 * A transaction that has been open since stage 1 would still run that stage's `write_prices`.
 */
export const STAGE_4 = `
  -- End the pods' open transactions, which may date from an earlier stage.
  -- Include the sessions that we aren't allowed to inspect, whose state is NULL.
  SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity
  WHERE datname = current_database() AND usename = 'importer'
    AND (xact_start < now() OR state IS NULL);

  BEGIN;
  SET LOCAL lock_timeout = '5 s';
  LOCK TABLE store_catalogue IN EXCLUSIVE MODE;

  -- Reject every token issued so far, and discard unpublished batches.
  UPDATE store_catalogue c SET fence = l.token + 1, incoming = '{}'
  FROM import_lock l WHERE l.store_id = c.store_id;

  -- Reject every file that is older than the store's newest upload.
  UPDATE store_catalogue c SET upload = greatest(n.upload, c.upload) - 1
  FROM newest_upload n WHERE n.store_id = c.store_id;
  COMMIT`;

/** A change to the database that begins a stage. */
export type Stage = (shop: Shop) => Promise<unknown>;

/** Returns the changes that begin stages 2, 3 and 4. */
export function laterStages(stage4 = STAGE_4): Stage[] {
  return [
    (shop) => replaceWritePrices(shop, 'compares tokens and files'),
    (shop) => shop.query('REVOKE UPDATE ON store_catalogue FROM importer'),
    (shop) => shop.query(stage4),
  ];
}

/** Creates a shop in stage 1, in which every store has uploaded both price files. */
export async function startRollout(postgres: Database): Promise<Shop> {
  const shop = await createShop(postgres, 'the catalogue compares nothing');
  await shop.query(`
    GRANT UPDATE ON store_catalogue TO importer;
    CREATE VIEW newest_upload AS SELECT store_id, ${DAYS.length} AS upload FROM import_lock`);
  return shop;
}
