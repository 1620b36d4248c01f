// Describes the tables of a copy, and writes the SQL that restores them.
import { quoteLiteral } from './parser';
import type { Loss, Table } from './rehearsal';
import { MAY_REPLACE } from './restore-function';
import { advance, type Sequence, setBack } from './sequences';
import type { Session } from './session';

const rootOf = (oid: string): string => `coalesce(pg_partition_root(${oid})::oid, ${oid})`;

/**
 * Besides the tables $1, a copy has two kinds of table into which the scripts only insert. An update
 * may have moved rows into another partition ($2), and the rows that are put into an empty table
 * ($3) may refer to rows that restoring removes.
 */
const FIND_SOURCES = `
  WITH RECURSIVE needed (oid) AS (SELECT unnest($1::oid[]) UNION SELECT child FROM needed JOIN (
    SELECT ${rootOf('filled')}, filled FROM unnest($2::oid[]) AS filled
    UNION ALL SELECT ${rootOf('confrelid')}, conrelid FROM pg_constraint WHERE conrelid = ANY ($3::oid[])
  ) AS edges (parent, child) ON parent = ${rootOf('oid')})
  SELECT json_build_object('name', format('%s.%I', relnamespace::regnamespace, relname),
    'oid', oid::text, 'hasPolicy', row_security_active(oid),
    'isOwned', pg_has_role(relowner, 'USAGE')
      AND NOT EXISTS (SELECT FROM pg_constraint WHERE confrelid = c.oid AND NOT (${MAY_REPLACE})),
    'columns', ARRAY(SELECT json_build_array(quote_ident(attname), format_type(atttypid, atttypmod))
      FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
      ORDER BY attnum))::text AS json
  FROM needed JOIN pg_class AS c USING (oid) ORDER BY oid`;

export interface Source {
  name: string;
  oid: string;
  hasPolicy: boolean;
  /** The role owns the table, and the foreign keys that refer to it. */
  isOwned: boolean;
  columns: [name: string, type: string][];
}

/** Describes the tables that belong in a copy. */
export async function findSources(loss: Loss, session: Session): Promise<Source[]> {
  // With this search path, the names of the user's types include their schema.
  await session.rows('SET search_path = pg_catalog');
  const oidsOf = (tables: Table[]): string[] => tables.map(({ oid }) => oid);
  const values = [loss.tables, loss.filled, loss.filledFromEmpty].map(oidsOf);
  const rows = await session.rows<{ json: string }>({ text: FIND_SOURCES, values });
  await session.rows('RESET search_path');
  return rows.map(({ json }) => JSON.parse(json));
}

/**
 * Returns the SQL that inserts the rows of a copy and advances the sequences that have gone back.
 *
 * @param rows a query's FROM and WHERE clauses, which select the rows of this copy
 */
export function restoreOf(sources: Source[], sequences: Sequence[], rows: string): string {
  const inserts = sources
    .filter(({ columns }) => columns.length > 0)
    .map((source, index) => `t${index} AS (${insertOf(source, rows)})`);
  return [
    // One statement inserts all the rows, so that the order of the foreign keys doesn't matter.
    inserts.length > 0 ? `WITH ${inserts.join(',\n')} SELECT` : '',
    ...sequences.map(advance),
  ].join(';\n');
}

/** Returns the SQL that sets back the sequences which only the completely copied tables use. */
export function rewindOf(sources: Source[], sequences: Sequence[]): string {
  const isCovered = ({ users }: Sequence): boolean =>
    users
      .split(',')
      .every((user) => sources.some(({ oid, hasPolicy }) => oid === user && !hasPolicy));
  return sequences.filter(isCovered).map(setBack).join(';\n');
}

/** A table with hidden rows isn't emptied first, so it only gets the copied rows that it lacks. */
function insertOf({ name, columns, hasPolicy }: Source, rows: string): string {
  const values = columns.map(([, type], index) => `cells[${index + 1}]::${type}`);
  const insert = `INSERT INTO ${name} (${columns.map(([column]) => column)})
    OVERRIDING SYSTEM VALUE SELECT ${values}`;
  const copied = `${rows} AND name = ${quoteLiteral(name)}`;
  if (!hasPolicy) return `${insert} ${copied}`;
  // We compare the values as text, because some types have no equality operator.
  return `${insert} FROM (SELECT ARRAY[${values.map((value) => `${value}::text`)}] AS cells ${copied}
    EXCEPT ALL SELECT ${cellsOf(columns)} FROM ONLY ${name}) AS missing ON CONFLICT DO NOTHING`;
}

/** Returns an expression that turns a row into an array of text. */
export function cellsOf(columns: Source['columns']): string {
  return `ARRAY[${columns.map(([column]) => `${column}::text`)}]::text[]`;
}
