import type { Queries } from '../servers/database';

/** A price file that a store has uploaded. */
export interface PriceFile {
  file: string;
  /** The file's sequence number among the store's uploads. */
  upload: number;
  /** Each product's price in cents. */
  prices: Record<string, number>;
}

/** How an import ended. Only `imported` has changed what customers see. */
export type Outcome =
  | 'imported'
  /** Another pod has the lock. */
  | 'held'
  /** A pod with a higher token has already written. */
  | 'fencedOut'
  /** The store has this file already, or a newer one. */
  | 'superseded';

/** The points at which a test can freeze a pod. */
export const FREEZE_POINTS = [
  'after-acquire',
  'before-write',
  'between-batches',
  'in-transaction',
  'before-release',
] as const;

/**
 * Where a pod can be frozen. `before-write` comes after any check that the pod makes itself.
 * `in-transaction` is between the batches of a pod that writes its file in one transaction.
 */
export type FreezePoint = (typeof FREEZE_POINTS)[number];

/** The metrics that a pod exposes for monitoring. */
export interface Metrics {
  imports_total: number;
  fenced_write_rejected_total: number;
  lease_acquisition_seconds: number;
}

/** What an import needs from the pod that runs it. */
export interface PodContext {
  name: string;
  db: Queries;
  metrics: Metrics;
  /** The pod's own clock. */
  now(): Date;
  /** Called wherever the pod can be frozen. */
  at(point: FreezePoint): unknown;
  /** Called with each reply from the database. */
  log(event: { did: string; token: bigint; answer?: string }): unknown;
}

/** Returns the context for a pod that runs in this process, with the real clock and no log. */
export const createPodContext = (
  db: Queries,
  name: string,
  at: PodContext['at'] = () => {},
): PodContext => ({
  name,
  db,
  metrics: { imports_total: 0, fenced_write_rejected_total: 0, lease_acquisition_seconds: 0 },
  now: () => new Date(),
  at,
  log: () => {},
});

/** A way to import a file, such as `importFile`. */
export type Import = (pod: PodContext, store: number, file: PriceFile) => Promise<Outcome>;

/**
 * Imports a price file, and returns how the import ended. It acquires the store's lock, writes the
 * prices in two batches, publishes them, and releases the lock, even after an error.
 */
export async function importFile(
  pod: PodContext,
  store: number,
  file: PriceFile,
): Promise<Outcome> {
  const { name, db, metrics, now, at, log } = pod;
  const askedAt = now();
  const acquire = `SELECT acquire_import($1, $2, '30 seconds', $3) AS token`;
  const [{ token }] = await db.query(acquire, [store, name, askedAt]);
  metrics.lease_acquisition_seconds = (now().getTime() - askedAt.getTime()) / 1000;
  if (token === null) return 'held';

  let outcome: Outcome;
  try {
    await log({ did: 'acquire', token });
    await at('after-acquire');
    outcome = await writePrices(pod, store, token, file);
    await at('before-release');
  } catch (error) {
    // If the release fails too, the lease will expire, and the caller needs to see the first error.
    await release(pod, store, token).catch(() => {});
    throw error;
  }
  await release(pod, store, token);

  if (outcome === 'fencedOut') metrics.fenced_write_rejected_total += 1;
  if (outcome === 'imported') metrics.imports_total += 1;
  return outcome;
}

/** Writes both batches and publishes them, but stops at the first write that is rejected. */
async function writePrices(
  { db, at, log }: PodContext,
  store: number,
  token: bigint,
  { file, upload, prices }: PriceFile,
): Promise<Outcome> {
  const products = Object.entries(prices);
  const writes = {
    'batch 1': Object.fromEntries(products.slice(0, 2)),
    'batch 2': Object.fromEntries(products.slice(2)),
    publish: null,
  };
  for (const [did, batch] of Object.entries(writes)) {
    if (did === 'batch 2') await at('between-batches');
    await at('before-write');
    const write = 'SELECT write_prices($1, $2, $3, $4, $5) AS answer';
    const [{ answer }] = await db.query(write, [store, token, upload, file, batch]);
    await log({ did, token, answer });
    if (answer !== 'accepted') return answer;
  }
  return 'imported';
}

/** Releases the lock, unless another pod has acquired it since this token was issued. */
async function release({ db, log }: PodContext, store: number, token: bigint): Promise<void> {
  const sql = 'SELECT release_import($1, $2) AS released';
  const [{ released }] = await db.query(sql, [store, token]);
  if (released) await log({ did: 'release', token });
}
