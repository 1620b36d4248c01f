// Copies the tables whose rows the user's SQL would destroy. race never deletes or replaces a copy.
import { RaceError } from '../core/errors';
import { count, listOf, shorten } from '../core/format';
import { quoteLiteral } from './parser';
import { BRIEFLY, FEW_ROWS, type Rehearsal } from './rehearsal';
import { findSources, readSequences, restoreOf, type Source } from './restore';
import type { Session } from './session';
import { COPIES } from './sql';

const MAX_MEGABYTES = 100;
const MAX_BYTES = MAX_MEGABYTES * 2 ** 20;
const TOO_LARGE = Symbol('too large');
/** The size of a copied row in bytes, including about 40 for PostgreSQL's own fields. */
const SIZE = '40 + length(name) + pg_column_size(cells)';
const UNDEFINED_TABLE = '42P01';
const MAX_NAMES = 10;
const REACHES_ALL = 'the reset empties every schema, so there is nowhere to keep a copy';
const HAS_POLICY =
  'the copy omits rows that row-level security hides. Restoring only reinserts copied rows that are missing';
const IF_DISPOSABLE = 'If nobody needs these rows, pass { disposable: true } to onPostgres.';

/** With these settings, the text of a value is exact, and can be read with any other settings. */
const BEGIN = `BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL extra_float_digits = 3;
  SET LOCAL DateStyle = ISO; SET LOCAL IntervalStyle = postgres; SET LOCAL synchronous_commit = on`;

/** Each role has its own schema, because it may be able to read rows that other roles must not see. */
const CHOOSE_SCHEMA = `
  SELECT name, (to_regnamespace(name) IS NULL)::text AS "isNew" FROM pg_roles AS role,
    concat('${COPIES}', (SELECT '_' || role.oid FROM pg_namespace
      WHERE nspname = '${COPIES}' AND nspowner <> role.oid)) AS name WHERE rolname = current_user`;

/** Values are kept as text, because a column of the user's type would be dropped with that type. */
const create = (schema: string): string => `CREATE SCHEMA ${schema};
  CREATE TABLE ${schema}.copies (id int PRIMARY KEY, made timestamptz, bytes bigint, digest text, restore text);
  CREATE TABLE ${schema}.rows (copy int, name text, cells text[]);
  CREATE TABLE ${schema}.leftovers (name text PRIMARY KEY, digest text);
  CREATE FUNCTION ${schema}.restore(int) RETURNS void LANGUAGE plpgsql AS $$ DECLARE sql text; BEGIN
    SELECT restore INTO sql FROM ${schema}.copies WHERE id = $1;
    IF NOT FOUND THEN RAISE 'There is no copy %.', $1; END IF; EXECUTE sql; END $$`;

/** Copies what the scripts would destroy, and returns a function to call after the last run. */
export async function copyData(
  rehearsal: Rehearsal,
  session: Session,
): Promise<((admin: Session) => Promise<void>) | void> {
  if (await rehearsal.isNeedless()) return;
  const sequences = await readSequences(session);
  const { tables, includesCopies, obstacle } = await rehearsal.findLoss(sequences);
  if (includesCopies) return warnOfNoCopy([...tables, { name: 'its earlier copies' }], REACHES_ALL);
  const found = await findSources(tables, session);
  const sources: Source[] = [];
  for (const source of found) {
    const reply = await session.send({ text: `${BRIEFLY}; ${rowsOf([source])} LIMIT 1` });
    if ('value' in reply) sources.push(source);
    else if (source.hasRows) warnOfNoCopy([source], (reply.error as Error).message);
  }
  if (!sources.some(({ hasRows }) => hasRows)) return;

  const [{ name: schema, isNew }] = await session.rows<Record<string, string>>(CHOOSE_SCHEMA);
  const cause = obstacle
    ? `It isn't possible to predict which rows this search will destroy (${shorten(obstacle.message, 200)})`
    : `This search may delete or overwrite more than ${FEW_ROWS} rows`;
  let id: string | undefined;
  try {
    await session.rows(`${BEGIN}; ${isNew === 'true' ? create(schema) : ''}`);
    const isWhole = sources.length === found.length;
    const restore = (rows: string): string => restoreOf(sources, isWhole, sequences, rows);
    id = await makeCopy(schema, sources, restore, session);
    await session.rows('COMMIT');
  } catch (error) {
    await session.discard();
    if (error !== TOO_LARGE) return warnOfNoCopy(sources, (error as Error).message);
    throw new RaceError(
      `${cause}. race would first copy ${namesOf(sources)}, but the schema ${schema} would then exceed ` +
        `its limit of ${MAX_MEGABYTES} MB, so nothing has been changed. ${IF_DISPOSABLE} Otherwise, use ` +
        `another database. If you have old copies that you don't need, run DROP SCHEMA ${schema} CASCADE.`,
    );
  }
  if (isNew === 'true' && !obstacle) {
    // A script that lists every table may now empty the new ones, or look for them in the wrong schema.
    const again = await rehearsal.findLoss(sequences);
    if (again.includesCopies || again.obstacle?.code === UNDEFINED_TABLE) {
      await session.rows(`DROP SCHEMA ${schema} CASCADE`);
      return warnOfNoCopy(sources, REACHES_ALL);
    }
  }
  if (id) announce(cause, sources, `SELECT ${schema}.restore(${id});`);
  return async (admin) => {
    const copies = await admin.rows(`SELECT FROM ${schema}.copies`).catch(() => []);
    if (copies.length === 0) return warnOfNoCopy(sources, REACHES_ALL);
    // What a search leaves in tables that have been copied needs no further copy.
    await admin.errorCodeOf(`${BEGIN}; INSERT INTO ${schema}.leftovers SELECT name, digest
      FROM (${digestsOf(sources)}) AS state ON CONFLICT (name) DO UPDATE SET digest = excluded.digest`);
    await admin.rows('COMMIT');
  };
}

/** Returns the id of a copy of the sources, or nothing if they are exactly as a search left them. */
async function makeCopy(
  schema: string,
  sources: Source[],
  restore: (rows: string) => string,
  session: Session,
): Promise<string | undefined> {
  // This query stops at the limit. The size of a table's file would also count its deleted rows.
  const excess =
    await session.rows(`SELECT FROM (SELECT sum(${SIZE}) OVER (ROWS UNBOUNDED PRECEDING)
    FROM (${rowsOf(sources)}) AS rows) AS sums WHERE sum > ${MAX_BYTES} LIMIT 1`);
  if (excess.length > 0) throw TOO_LARGE;
  const [{ digest, bytes, isLeftover, same, id, used }] = await session.rows(`
    WITH state AS (${digestsOf(sources)}), whole AS
      (SELECT md5(string_agg(name || digest, '' ORDER BY name)) AS digest, sum(bytes)::text AS bytes FROM state)
    SELECT *, (SELECT id::text FROM ${schema}.copies WHERE digest = whole.digest) AS same,
      (NOT EXISTS (SELECT name, digest FROM state EXCEPT TABLE ${schema}.leftovers))::text AS "isLeftover"
    FROM whole, (SELECT (coalesce(max(id), 0) + 1)::text AS id, coalesce(sum(bytes), 0)::text AS used
      FROM ${schema}.copies) AS earlier`);
  if (isLeftover === 'true') return undefined;
  if (same) return same;
  if (Number(used) + Number(bytes) > MAX_BYTES) throw TOO_LARGE;
  await session.rows(
    `INSERT INTO ${schema}.rows SELECT ${id}, * FROM (${rowsOf(sources)}) AS rows`,
  );
  await session.rows({
    text: `INSERT INTO ${schema}.copies VALUES ($1, pg_catalog.now(), $2, $3, $4)`,
    values: [id, bytes, digest, restore(`FROM ${schema}.rows WHERE copy = ${id}`)],
  });
  return id;
}

function rowsOf(sources: Source[]): string {
  const select = ({ name, columns }: Source): string => `SELECT ${quoteLiteral(name)}::text AS name,
    ARRAY[${columns.map(([column]) => `${column}::text`)}]::text[] AS cells FROM ONLY ${name}`;
  return sources.map(select).join(' UNION ALL ');
}

function digestsOf(sources: Source[]): string {
  const select = (source: Source): string => `SELECT ${quoteLiteral(source.name)} AS name,
    md5(coalesce(string_agg(hash, '' ORDER BY hash COLLATE "C"), '')) AS digest, coalesce(sum(size), 0) AS bytes
    FROM (SELECT md5(cells::text) AS hash, ${SIZE} AS size FROM (${rowsOf([source])}) AS rows) AS hashes`;
  return sources.map(select).join(' UNION ALL ');
}

function announce(cause: string, sources: Source[], restore: string): void {
  const role = sources.every(({ isOwned }) => isOwned) ? '' : ' as a superuser';
  console.error(
    `${cause}, so race has copied ${namesOf(sources)}. To restore these tables to their state before ` +
      `this search, discarding later changes, run this${role}:\n  ${restore}\nRestoring needs the same ` +
      `columns as the tables have now. Restore several copies from newest to oldest. ${IF_DISPOSABLE}`,
  );
  const partial = sources.filter(({ hasPolicy }) => hasPolicy);
  if (partial.length > 0) warnOfNoCopy(partial, HAS_POLICY);
}

function warnOfNoCopy(tables: { name: string }[], reason: string): void {
  console.error(
    `race can't fully protect ${namesOf(tables)}: ${shorten(reason, 200)}. ${IF_DISPOSABLE}`,
  );
}

function namesOf(tables: { name: string }[]): string {
  const names = tables.slice(0, MAX_NAMES).map(({ name }) => shorten(name, Infinity));
  const others = tables.length - names.length;
  return listOf(others > 0 ? [...names, count(others, 'other table')] : names);
}
