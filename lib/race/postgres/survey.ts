// Finds out which transactions wrote the rows of a database. Each row records that in its xmin.
import chunk from 'lodash/chunk';
import type { Session } from './session';
import { MARK_SCHEMA } from './sql';

/** Other sessions queue behind a statement that waits for a lock, so the wait has to be short. */
export const LIMIT_WAITS = 'SET LOCAL lock_timeout = 100';

/** If the tables are larger than this together, a sample of their pages is read. */
const MAX_PAGES = 500;
const MIN_PAGES_PER_TABLE = 20;
/** A query locks its tables and their indexes, and the server has room for only so many locks. */
const TABLES_PER_QUERY = 100;

const FIND_NEXT_ID = 'SELECT txid_snapshot_xmax(txid_current_snapshot())::text AS next';

const FIND_TABLES = `
  SELECT oid::text, oid::regclass::text AS name, CASE
    WHEN row_security_active(oid) OR NOT has_schema_privilege(relnamespace, 'USAGE')
      OR NOT has_table_privilege(oid, 'SELECT') THEN 'hidden'
    WHEN oid IN (SELECT relation FROM pg_locks JOIN pg_database ON pg_database.oid = database
      WHERE (mode, datname) = ('AccessExclusiveLock', current_database()) AND locktype = 'relation'
        AND granted AND pid IS DISTINCT FROM pg_backend_pid()) THEN 'locked'
    ELSE (pg_relation_size(oid) / current_setting('block_size')::int)::text END AS pages
  FROM pg_class WHERE oid >= 16384 AND relkind = 'r' AND relpersistence <> 't'
    AND relam = (SELECT oid FROM pg_am WHERE amname = 'heap')
    AND relnamespace::regnamespace::text <> '${MARK_SCHEMA}'`;

export interface Table {
  oid: string;
  name: string;
  /** The fraction of the table's pages that was read. */
  sample: number;
  writes: [transaction: number, rows: number][];
}

export interface Survey {
  tables: Table[];
  /** The oids of the tables that weren't read, because another session has locked them. */
  locked: string[];
  /** No table was left out because of a lock, a missing privilege or a policy. */
  isComplete: boolean;
  /** All later transactions have at least this id. */
  nextId: number;
}

/** @param earlier limits the survey to these tables, and to the pages that were read before */
export async function survey(session: Session, earlier?: Table[]): Promise<Survey> {
  const all = await session.rows<Record<string, string>>(`${LIMIT_WAITS}; ${FIND_TABLES}`);
  const large = all.filter(({ pages }) => Number(pages) > MIN_PAGES_PER_TABLE);
  const maxPages = Math.max(MIN_PAGES_PER_TABLE, MAX_PAGES / large.length);
  const tables = all.flatMap(({ oid, name, pages }) => {
    const sample = earlier ? earlier.find((table) => table.oid === oid)?.sample : maxPages / +pages;
    return sample && Number(pages) > 0 ? { oid, name, sample: Math.min(1, sample) } : [];
  });
  const found: Table['writes'][] = [];
  for (const batch of chunk(tables, TABLES_PER_QUERY)) {
    const read = (): Promise<Table['writes'][]> => readWrites(batch, session);
    // In a transaction, only a rollback releases the locks on these tables.
    found.push(...(await (session.status === 'I' ? read() : session.rehearse(read))));
  }
  const [{ next }] = await session.rows<{ next: string }>(FIND_NEXT_ID);
  const nextId = Number(next);
  return {
    tables: tables.map((table, index) => ({
      ...table,
      writes: found[index].map(([xmin, rows]) => [fullIdOf(xmin, nextId), rows]),
    })),
    locked: all.filter(({ pages }) => pages === 'locked').map(({ oid }) => oid),
    isComplete: all.every(({ pages }) => Number(pages) >= 0),
    nextId,
  };
}

async function readWrites(
  tables: Omit<Table, 'writes'>[],
  session: Session,
): Promise<Table['writes'][]> {
  const queries = tables.map(
    ({ name, sample }) => `to_json(ARRAY(SELECT json_build_array(xmin::text::bigint, count(*))
      FROM ONLY ${name} TABLESAMPLE SYSTEM (${100 * sample}) REPEATABLE (0) GROUP BY xmin::text))`,
  );
  const [{ json }] = await session.rows<{ json: string }>(
    `${LIMIT_WAITS}; SET LOCAL jit = off; SELECT to_json(ARRAY[${queries.join()}])::text AS json`,
  );
  return JSON.parse(json);
}

/** An xmin has only the low 32 bits of an id, so this returns the latest id that ends in them. */
export const fullIdOf = (xmin: number, nextId: number): number => nextId - ((nextId - xmin) >>> 0);

/** Returns the distinct transactions that wrote the rows of some tables. */
export function transactionsOf(tables: Table[]): number[] {
  return [...new Set(tables.flatMap(({ writes }) => writes.map(([id]) => id)))];
}
