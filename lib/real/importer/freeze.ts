import isEqual from 'lodash/isEqual';
import type { LockOrStorage, TraceRow } from '../../sim/trace';
import type { Database } from '../servers/database';
import type { FreezePoint, Outcome } from './import-file';
import { type ImporterTest, openImporterTest } from './importer-test';
import type { ImporterName } from './importers';
import type { PodEvent } from './pod';
import { readPriceFile } from './price-file';

/** What happened when a pod was frozen, for `timeline`. */
export interface FreezeRun {
  rows: TraceRow<LockOrStorage>[];
  /** The file that the store has at the end of the run. */
  file: string;
  /** Whether the store has exactly the prices in that file. */
  isWhole: boolean;
  outcomes: Record<'a' | 'b', Outcome | 'failed'>;
  /** The tokens that were granted, in order. */
  tokens: number[];
  /** How many of A's writes were accepted after it resumed. */
  lateWriteRows: number;
  /** The sum of both pods' `fenced_write_rejected_total`. */
  rejectedTotal: number;
}

const LEASE_MS = 30_000;
const REJECTED = 'fenced_write_rejected_total';

/**
 * Runs the frozen-pod scenario, and returns its trace and results. Pod A acquires the lock for Monday's
 * file and is frozen. Its lease expires, pod B imports Tuesday's file, and then A resumes. Instead of
 * waiting for 30 seconds, the run moves A's expiry time to now, which looks the same to the database.
 */
export async function runFreeze(
  postgres: Database,
  importer?: ImporterName,
  freezeAt: FreezePoint = 'before-write',
): Promise<FreezeRun> {
  const { test, end } = await openImporterTest(postgres, importer);
  return freeze(test, freezeAt).finally(end);
}

async function freeze(test: ImporterTest, freezeAt: FreezePoint): Promise<FreezeRun> {
  const a = await test.startPod('monday', { freezeAt });
  const early = a.events();
  await test.expireLease();
  const b = await test.startPod('tuesday');
  const outcomeOfB = await b.outcome();
  await a.resume();
  const outcomes = { a: await a.outcome(), b: outcomeOfB };
  const late = a.events().slice(early.length);

  const [{ file, prices }] = await test.query('SELECT file, prices FROM store_catalogue');
  const hasOldFile = file === 'monday.csv';
  const storage = storageAfter(early.at(-1));
  const rows: TraceRow<LockOrStorage>[] = [
    ...early.map((event) => rowOf('A', 0, event)),
    { atMs: 0, who: 'A', says: 'is frozen', pauses: true, storage },
    ...b.events().map((event) => rowOf('B', LEASE_MS, event)),
    ...late.map((event): TraceRow<LockOrStorage> => {
      const row = { ...rowOf('A', LEASE_MS, event), late: true };
      const overwrites = event.did === 'publish' && hasOldFile && outcomes.b === 'imported';
      if (!overwrites) return row;
      return { ...row, lost: 'tuesday.csv', says: `${row.says}, overwriting tuesday.csv` };
    }),
  ];
  if (outcomes.a === 'failed') rows.push({ atMs: LEASE_MS, who: 'A', says: 'resumes and fails' });

  const grants = [...early, ...b.events(), ...late].filter(({ did }) => did === 'acquire');
  return {
    rows,
    file,
    isWhole: isEqual(prices, readPriceFile(hasOldFile ? 'monday' : 'tuesday').prices),
    outcomes,
    tokens: grants.map(({ token }) => Number(token)),
    lateWriteRows: late.filter(({ answer }) => answer === 'accepted').length,
    rejectedTotal: a.metric(REJECTED) + b.metric(REJECTED),
  };
}

function rowOf(who: string, atMs: number, event: PodEvent): TraceRow<LockOrStorage> {
  const { did, answer, catalogue } = event;
  const token = Number(event.token);
  const row = { atMs, who, token, storage: storageAfter(event) };
  if (did === 'acquire') {
    const lease = { holder: who, token, expiresAtMs: atMs + LEASE_MS };
    return { ...row, step: 'acquire', says: 'acquires the lock', to: 'lock', lease };
  }
  if (did === 'release') {
    const lease = { holder: who, token, expiresAtMs: atMs };
    return { ...row, step: 'release', says: 'releases the lock', to: 'lock', lease };
  }
  const write = { ...row, step: 'write', to: 'storage' } as const;
  if (answer === 'accepted') {
    return { ...write, says: did === 'publish' ? `publishes ${catalogue.file}` : `writes ${did}` };
  }
  const says = did === 'publish' ? 'tries to publish: rejected' : `tries to write ${did}: rejected`;
  const aside = answer === 'superseded' ? '(its file is out of date)' : '(its token is stale)';
  return { ...write, says, aside, refused: true };
}

/** The file's extension is left out, so that the column fits on a phone. */
function storageAfter(event?: PodEvent): TraceRow['storage'] {
  if (!event) return undefined;
  const { file, fence } = event.catalogue;
  return { file: file?.replace('.csv', '') ?? '–', fence: Number(fence) };
}
