// Reads the user's sequences, and writes the SQL that restores them.
import { quoteLiteral } from './parser';
import type { Session } from './session';
import { SCHEMA } from './sql';

const FIND_SEQUENCES = `
  SELECT format('%s.%I', relnamespace::regnamespace, relname) AS name, seqincrement::text AS increment,
    array_to_string(ARRAY(SELECT coalesce(relid::oid, owner) FROM (
      SELECT refobjid FROM pg_depend WHERE objid = c.oid AND refclassid = c.tableoid
      UNION SELECT adrelid FROM pg_attrdef JOIN pg_depend ON objid = oid WHERE refobjid = c.oid
    ) AS owners (owner) LEFT JOIN pg_partition_tree(owner) ON isleaf), ',') AS users
  FROM pg_sequence JOIN pg_class AS c ON oid = seqrelid
  WHERE relpersistence <> 't' AND relnamespace <> '${SCHEMA}'::regnamespace
    AND has_sequence_privilege(seqrelid, 'UPDATE')`;

/** `users` has the oids of the tables, or their partitions, that own the sequence or have it in a default. */
export type Sequence = Record<'name' | 'increment' | 'users' | 'last' | 'isCalled', string>;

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

/** Returns SQL that gives a sequence its recorded state. */
export function setBack({ name, last, isCalled }: Sequence): string {
  return `SELECT setval(s, ${last}, ${isCalled}) FROM to_regclass(${quoteLiteral(name)}) AS s`;
}
