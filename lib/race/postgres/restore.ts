// Describes the tables and sequences of a copy, and writes the SQL that restores them.
import { quoteLiteral } from './parser';
import type { Session } from './session';
import { SCHEMA } from './sql';

/** Restoring a table empties it first, so the tables that refer to it have to be copied too. */
const FIND_SOURCES = `
  WITH RECURSIVE needed (oid) AS (SELECT unnest($1::oid[]) UNION SELECT child FROM needed JOIN (
    SELECT confrelid, conrelid FROM pg_constraint UNION ALL SELECT inhparent, inhrelid FROM pg_inherits
  ) AS edges (parent, child) ON parent = oid)
  SELECT json_build_object('name', format('%s.%I', relnamespace::regnamespace, relname),
    'oid', oid::text, 'hasRows', relkind <> 'p', 'hasPolicy', row_security_active(oid),
    'isOwned', pg_has_role(relowner, 'USAGE'),
    'columns', ARRAY(SELECT json_build_array(quote_ident(attname), format_type(atttypid, atttypmod))
      FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
      ORDER BY attnum),
    'triggers', ARRAY(SELECT json_build_array(quote_ident(tgname), tgenabled = 'A') FROM pg_trigger
      WHERE tgrelid = c.oid AND NOT tgisinternal AND tgenabled IN ('O', 'A')))::text AS json
  FROM needed JOIN pg_class AS c USING (oid) WHERE relpersistence <> 't' ORDER BY oid`;

const FIND_SEQUENCES = `
  SELECT format('%s.%I', relnamespace::regnamespace, relname) AS name, seqincrement::text AS increment,
    array_to_string(ARRAY(SELECT refobjid FROM pg_depend WHERE objid = c.oid AND refclassid = c.tableoid
      UNION SELECT adrelid FROM pg_attrdef JOIN pg_depend ON objid = oid WHERE refobjid = c.oid), ',') AS users
  FROM pg_sequence JOIN pg_class AS c ON oid = seqrelid
  WHERE relpersistence <> 't' AND relnamespace <> '${SCHEMA}'::regnamespace
    AND has_sequence_privilege(seqrelid, 'UPDATE')`;

export interface Source {
  name: string;
  oid: string;
  /** It is false for a partitioned table, whose rows are in its partitions. */
  hasRows: boolean;
  hasPolicy: boolean;
  isOwned: boolean;
  columns: [name: string, type: string][];
  triggers: [name: string, firesAlways: boolean][];
}

/** `users` has the oids of the tables that own the sequence or have it in a default. */
export type Sequence = Record<'name' | 'increment' | 'users' | 'last' | 'isCalled', string>;

/** Describes some tables, and all the tables that refer to them. */
export async function findSources(tables: { oid: string }[], session: Session): Promise<Source[]> {
  // With this search path, the names of the user's types include their schema.
  await session.rows('SET search_path = pg_catalog');
  const values = [tables.map(({ oid }) => oid)];
  const rows = await session.rows<{ json: string }>({ text: FIND_SOURCES, values });
  await session.rows('RESET search_path');
  return rows.map(({ json }) => JSON.parse(json));
}

/** Returns the state of each sequence that the role can both read and set. */
export async function readSequences(session: Session): Promise<Sequence[]> {
  const sequences: Sequence[] = [];
  for (const found of await session.rows<Sequence>(FIND_SEQUENCES)) {
    const read = `SELECT last_value::text AS last, is_called::text AS "isCalled" FROM ${found.name}`;
    const [state] = await session.rows(read).catch(() => []);
    if (state) sequences.push({ ...found, ...state });
  }
  return sequences;
}

/** Returns SQL that restores a sequence only if it has gone back, so that no value is issued twice. */
export function advance(sequence: Sequence): string {
  const isBehind = `sign(${sequence.increment}) * (${sequence.last}::numeric - pg_sequence_last_value(s)) > 0`;
  return `${setBack(sequence)} WHERE coalesce(${isBehind}, true)`;
}

function setBack({ name, last, isCalled }: Sequence): string {
  return `SELECT setval(s, ${last}, ${isCalled}) FROM to_regclass(${quoteLiteral(name)}) AS s`;
}

/**
 * Returns the SQL that restores a copy. It never empties a table whose copy may be incomplete.
 *
 * @param isWhole every table that refers to the sources could be read, and so is among them
 * @param rows a query's FROM and WHERE clauses, which select the rows of this copy
 */
export function restoreOf(
  sources: Source[],
  isWhole: boolean,
  sequences: Sequence[],
  rows: string,
): string {
  const complete = sources.filter(({ hasPolicy }) => !hasPolicy);
  const mayEmptyPartitions = isWhole && complete.length === sources.length;
  const tables = complete.flatMap(({ name, hasRows }) =>
    hasRows ? `ONLY ${name}` : mayEmptyPartitions ? name : [],
  );
  const switchTriggers = (verbOf: (firesAlways: boolean) => string): string[] =>
    sources.flatMap(({ name, triggers }) =>
      triggers.map(([own, always]) => `ALTER TABLE ONLY ${name} ${verbOf(always)} TRIGGER ${own}`),
    );
  const inserts = sources
    .filter(({ hasRows, columns }) => hasRows && columns.length > 0)
    .map(({ name, columns, hasPolicy }, index) => {
      const values = columns.map(([, type], i) => `cells[${i + 1}]::${type}`);
      return `t${index} AS (INSERT INTO ${name} (${columns.map(([column]) => column)})
        OVERRIDING SYSTEM VALUE SELECT ${values} ${rows} AND name = ${quoteLiteral(name)}
        ${hasPolicy ? 'ON CONFLICT DO NOTHING' : ''})`;
    });
  // TRUNCATE fails if a table without a copy refers to these, but the user can then empty them first.
  const anyRow = tables.map((table) => `SELECT FROM ${table}`).join(' UNION ALL ');
  const empty = `BEGIN IF EXISTS (${anyRow}) THEN TRUNCATE ${tables}; END IF; END`;
  const isCovered = ({ users }: Sequence): boolean =>
    users.split(',').every((user) => complete.some(({ oid }) => oid === user));
  return [
    ...switchTriggers(() => 'DISABLE'),
    ...(tables.length > 0 ? [`DO ${quoteLiteral(empty)}`] : []),
    // One statement inserts all the rows, so that the order of the foreign keys doesn't matter.
    `WITH ${inserts.join(',\n')} SELECT`,
    'SET CONSTRAINTS ALL IMMEDIATE',
    ...switchTriggers((firesAlways) => (firesAlways ? 'ENABLE ALWAYS' : 'ENABLE')),
    ...sequences.map((sequence) => (isCovered(sequence) ? setBack : advance)(sequence)),
  ].join(';\n');
}
