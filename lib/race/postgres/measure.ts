// Measures the tables of a copy, and chooses those for which there is room.
import { START_MS } from '../core/globals';
import type { Copy } from './copy-store';
import { quoteLiteral } from './parser';
import { cellsOf, type Source } from './restore';
import type { Session } from './session';
import { SCHEMA } from './sql';

export const MAX_MEGABYTES = 100;
const MAX_BYTES = MAX_MEGABYTES * 2 ** 20;
/** The size of a copied row in bytes, including about 40 for PostgreSQL's own fields. */
const SIZE = '40 + length(name) + pg_column_size(cells)';

/**
 * With these settings, the text of a value is exact, and can be read with any other settings. A policy
 * that reads the simulated clock shows the same rows as it does to the reset.
 */
export const EXACT_TEXT = `SET LOCAL extra_float_digits = 3; SET LOCAL DateStyle = ISO;
  SET LOCAL IntervalStyle = postgres; SET LOCAL ${SCHEMA}.now = ${START_MS}`;

/** A table that exceeds the limit by itself has no digest, and infinitely many bytes. */
export interface Measured extends Source {
  bytes: number;
  digest?: string;
}

/** Returns a query for the rows of a copy, each with the name of its table. */
export function rowsOf(sources: Source[]): string {
  const select = ({ name, columns }: Source): string =>
    `SELECT ${quoteLiteral(name)}::text AS name, ${cellsOf(columns)} AS cells FROM ONLY ${name}`;
  return sources.map(select).join(' UNION ALL ');
}

/** Returns a table with the size and the digest of its current rows. */
export async function measure(source: Source, session: Session): Promise<Measured> {
  const rows = `(${rowsOf([source])}) AS rows`;
  // This query stops at the limit. The size of a table's file would also count its deleted rows.
  const excess = await session.rows(`${EXACT_TEXT}; SELECT FROM
    (SELECT sum(${SIZE}) OVER (ROWS UNBOUNDED PRECEDING) FROM ${rows}) AS sums WHERE sum > ${MAX_BYTES} LIMIT 1`);
  if (excess.length > 0) return { ...source, bytes: Infinity, digest: undefined };
  const [{ digest, bytes }] = await session.rows(`${EXACT_TEXT};
    SELECT md5(coalesce(string_agg(hash, '' ORDER BY hash COLLATE "C"), '')) AS digest, coalesce(sum(size), 0)::text AS bytes
    FROM (SELECT md5(cells::text) AS hash, ${SIZE} AS size FROM ${rows}) AS hashes`);
  return { ...source, bytes: Number(bytes), digest };
}

/** Returns the size of some tables or copies. */
export function bytesOf(items: { bytes: number }[]): number {
  return items.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** Returns whether a table is in one of these copies. */
export function hasCopy({ name }: Source, copies: Copy[]): boolean {
  return copies.some(({ tables }) => tables.includes(name));
}

/**
 * Returns the tables that fit into the next copy. Earlier copies don't count against a table that has
 * no copy yet, because the repetitions of one test could otherwise stop another test from running.
 */
export function fit(tables: Measured[], damaged: Set<string>, copies: Copy[]): Measured[] {
  const rankOf = (table: Measured): number =>
    (damaged.has(table.oid) ? 0 : 2) + Number(hasCopy(table, copies));
  const chosen: Measured[] = [];
  for (const table of tables.toSorted((a, b) => rankOf(a) - rankOf(b) || a.bytes - b.bytes)) {
    const room = MAX_BYTES - (hasCopy(table, copies) ? bytesOf(copies) : 0);
    if (bytesOf([...chosen, table]) <= room) chosen.push(table);
  }
  return tables.filter((table) => chosen.includes(table));
}
