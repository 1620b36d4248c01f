// The SQL that race runs on its own.
import { START_MS } from '../core/globals';

/** Holds the simulated clock. It stands before pg_catalog in the search path of race's sessions. */
export const SCHEMA = 'lease_lab_race';
/**
 * Holds the copies, which outlive a search. They can't be in the clock's schema, because that schema
 * would then stay too, and other roles couldn't create their clock in it.
 */
export const COPIES = `${SCHEMA}_copies`;
/** Returns a condition that excludes race's own schemas, including those of earlier releases. */
const isUsers = (schema: string): string => `${schema}::regnamespace::text !~ '^${SCHEMA}($|_)'`;

/** The lock's keys are 'race' in ASCII. Everything is text, whatever type parsers the project has. */
export const CLAIM_DATABASE = `
  SELECT pg_try_advisory_lock(1918985061, 1918985061)::text AS claimed,
         current_setting('search_path') AS path,
         current_setting('is_superuser') AS superuser,
         (to_regprocedure('pg_catalog.uuidv7()') IS NOT NULL)::text AS uuidv7`;

/** The server's timeouts, which all run on the real clock. Older servers lack the last two. */
export const TIMEOUTS = [
  'lock_timeout',
  'statement_timeout',
  'idle_in_transaction_session_timeout',
  'idle_session_timeout',
  'transaction_timeout',
];

/** Switches the timeouts off in this session, and returns the values that they had. */
export const SWITCH_OFF_TIMEOUTS = `
  SELECT name, setting, set_config(name, '0', false) FROM pg_settings
  WHERE name = ANY ('{${TIMEOUTS.join()}}')`;

/**
 * This time is constant during a transaction. It is NULL in other people's sessions, which keep the
 * real time.
 */
const TRANSACTION_MS = `nullif(current_setting('${SCHEMA}.now', true), '')::bigint`;
/** The clock is a sequence, because no snapshot hides the changes to a sequence. */
const CURRENT_MS = `CASE WHEN ${TRANSACTION_MS} IS NOT NULL THEN (SELECT last_value FROM ${SCHEMA}.clock) END`;

function simulated(ms: string, real: string): string {
  return `coalesce(timestamptz 'epoch' + (${ms}) * interval '1 ms', pg_catalog.${real}())`;
}

const NOW = simulated(TRANSACTION_MS, 'now');

const CLOCK = simulated(CURRENT_MS, 'clock_timestamp');

type ClockFunction = [signature: string, returns: string, body: string];

const CLOCK_FUNCTIONS: ClockFunction[] = [
  ['now()', 'timestamptz STABLE', NOW],
  ['transaction_timestamp()', 'timestamptz STABLE', NOW],
  ['"current_timestamp"()', 'timestamptz STABLE', NOW],
  ['"localtimestamp"()', 'timestamp STABLE', `${NOW}::timestamp`],
  ['"current_date"()', 'date STABLE', `${NOW}::date`],
  // A statement takes no simulated time, so this equals clock_timestamp().
  ['statement_timestamp()', 'timestamptz STABLE', simulated(CURRENT_MS, 'statement_timestamp')],
  ['clock_timestamp()', 'timestamptz VOLATILE', CLOCK],
  ['age(timestamp)', 'interval STABLE', `pg_catalog.age(${NOW}::date::timestamp, $1)`],
  ['age(timestamptz)', 'interval STABLE', `pg_catalog.age(${NOW}::date::timestamptz, $1)`],
];

/**
 * Builds a version 7 UUID whose first 48 bits are the given time. Simulated time often stands
 * still, so the real microseconds come next, which keeps the UUIDs in the order of their creation.
 */
function uuidAt(time: string): string {
  const hex = (at: string, perSecond: number, digits: number): string =>
    `lpad(to_hex(floor(extract(epoch FROM ${at}) * ${perSecond})::bigint), ${digits}, '0')`;
  const order = `overlay(${hex('pg_catalog.clock_timestamp()', 1e6, 13)} PLACING '8' FROM 4 FOR 0)`;
  return `(${hex(time, 1e3, 12)} || '7' || ${order} || right(gen_random_uuid()::text, 5))::uuid`;
}

/** PostgreSQL has had these functions since version 18. */
const UUID_FUNCTIONS: ClockFunction[] = [
  ['uuidv7()', 'uuid VOLATILE', uuidAt(CLOCK)],
  ['uuidv7(shift interval)', 'uuid VOLATILE', uuidAt(`${CLOCK} + shift`)],
];

/** Returns the SQL that sets the simulated clock. */
export const setClock = (ms: number): string => `SELECT setval('${SCHEMA}.clock', ${ms})`;
/** Returns the SQL that sets the time which `now()` gives in one session. */
export const setTransactionTime = (ms: number): string => `SET ${SCHEMA}.now = ${ms}`;

/** Returns the SQL that creates the simulated clock and the functions that read it. */
export function createClock(hasUuidv7: boolean): string {
  return [
    `CREATE SCHEMA IF NOT EXISTS ${SCHEMA}`,
    `CREATE SEQUENCE IF NOT EXISTS ${SCHEMA}.clock`,
    // A role without access would silently skip the schema, and get the real time.
    `GRANT USAGE ON SCHEMA ${SCHEMA} TO PUBLIC`,
    `GRANT SELECT ON ${SCHEMA}.clock TO PUBLIC`,
    setClock(START_MS),
    ...[...CLOCK_FUNCTIONS, ...(hasUuidv7 ? UUID_FUNCTIONS : [])].map(
      ([signature, returns, body]) =>
        `CREATE OR REPLACE FUNCTION ${SCHEMA}.${signature} RETURNS ${returns} LANGUAGE sql AS $$ SELECT ${body} $$`,
    ),
  ].join(';');
}

/** There is no CASCADE, so if a column's default uses the clock, this fails and drops nothing. */
export const DROP_CLOCK = [
  ...[...CLOCK_FUNCTIONS, ...UUID_FUNCTIONS].map(
    ([signature]) => `DROP FUNCTION IF EXISTS ${SCHEMA}.${signature}`,
  ),
  `DROP SEQUENCE ${SCHEMA}.clock`,
  `DROP SCHEMA ${SCHEMA}`,
].join(';');

/**
 * Lists the stored code as statements that can be parsed, each with the event that makes it run.
 * Objects with an oid of 16384 or more are the user's. The constraint of a domain belongs to no
 * table, so it is listed for all writes.
 */
export const FIND_DEFINITIONS = `
  WITH of_tables (name, action, relation, source) AS (
    SELECT adrelid::regclass || '.' || attname, 'write', adrelid, 'SELECT ' || pg_get_expr(adbin, adrelid)
      FROM pg_attrdef JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum)
    UNION ALL SELECT typname::text, 'write', 0, 'SELECT ' || pg_get_expr(typdefaultbin, 0)
      FROM pg_type WHERE oid >= 16384 AND typdefaultbin IS NOT NULL
    UNION ALL SELECT ev_class::regclass::text, CASE ev_type WHEN '1' THEN 'use' ELSE 'write' END, ev_class, pg_get_ruledef(oid)
      FROM pg_rewrite WHERE oid >= 16384 AND ev_class IN (SELECT oid FROM pg_class WHERE ${isUsers('relnamespace')})
    UNION ALL SELECT conname::text, 'write', conrelid, 'SELECT ' || pg_get_expr(conbin, conrelid)
      FROM pg_constraint WHERE oid >= 16384 AND conbin IS NOT NULL
    UNION ALL SELECT polname::text, 'use', polrelid,
        'SELECT ' || concat_ws(',', pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid))
      FROM pg_policy
    UNION ALL SELECT tgname::text, 'write', tgrelid, pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
  )
  SELECT name, action || ' ' || coalesce((SELECT relname::text FROM pg_class WHERE oid = target), '*') AS event, source
    FROM of_tables, LATERAL (SELECT relation UNION SELECT pg_partition_ancestors(relation)::oid) AS targets (target)
  UNION ALL SELECT proname::text, 'call ' || proname, pg_get_functiondef(oid) FROM pg_proc
    WHERE oid >= 16384 AND prokind IN ('f', 'p') AND ${isUsers('pronamespace')}
      AND prolang NOT IN (SELECT oid FROM pg_language WHERE lanname IN ('c', 'internal'))
  UNION ALL SELECT oprname::text, 'call ' || oprname, format('SELECT %I()', proname)
    FROM pg_operator JOIN pg_proc ON pg_proc.oid = oprcode WHERE pg_operator.oid >= 16384`;

/** The functions, procedures and triggers that may write, other than those of extensions. */
export const FIND_STORED_CODE = `
  SELECT DISTINCT proname AS name FROM pg_proc
  WHERE oid >= 16384 AND provolatile = 'v' AND ${isUsers('pronamespace')}
    AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')
  ORDER BY name`;

/** Lists the triggers that can be deferred, with each table whose changes can reach them. */
export const FIND_DEFERRABLE_TRIGGERS = `
  WITH RECURSIVE reached (name, deferred, oid) AS (
    SELECT tgname, tginitdeferred, tgrelid FROM pg_trigger WHERE tgdeferrable AND NOT tgisinternal
    UNION SELECT name, deferred, confrelid FROM reached JOIN pg_constraint ON conrelid = reached.oid
      WHERE confdeltype IN ('c', 'n', 'd') OR confupdtype IN ('c', 'n', 'd'))
  SELECT name::text, deferred::text, 'write ' || relname AS event FROM reached JOIN pg_class USING (oid)`;

/** Returns, for each column with a default, a statement that sets the same default again. */
export const FIND_DEFAULTS = `
  SELECT adrelid::regclass || '.' || attname AS name, format('ALTER TABLE %s ALTER %I SET DEFAULT %s;',
    adrelid::regclass, attname, pg_get_expr(adbin, adrelid)) AS statement
  FROM pg_attrdef JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) ORDER BY 1`;

export const FIND_TIMESTAMPS = `
  SELECT attname::text AS name FROM pg_attribute
  WHERE attrelid >= 16384 AND atttypid IN ('timestamp'::regtype, 'timestamptz'::regtype)`;

const LOCK_TAG =
  '(locktype, database, relation, page, tuple, virtualxid, transactionid, classid, objid, objsubid)::text';

/** For each of the sessions $1: whom it waits for, for which lock, and who holds that lock. */
export const FIND_WAITS = `
  WITH locks AS (SELECT pid, granted, ${LOCK_TAG} AS tag FROM pg_locks)
  SELECT json_agg(json_build_object(
    'pid', waiter,
    'blockers', pg_blocking_pids(waiter) || pg_safe_snapshot_blocking_pids(waiter),
    'lock', wanted.tag,
    'holders', ARRAY(SELECT pid FROM locks WHERE granted AND tag = wanted.tag ORDER BY pid)
  ) ORDER BY waiter)::text AS waits
  FROM unnest($1::int[]) AS waiter
  LEFT JOIN locks AS wanted ON wanted.pid = waiter AND NOT wanted.granted`;

export const CANCEL = 'SELECT pg_cancel_backend(pid) FROM unnest($1::int[]) AS pid';

/** The user's tables that can be scanned at once, because they are small and nobody has locked them. */
export const FIND_READABLE_TABLES = `
  SELECT relname::text AS name, oid::regclass::text AS quoted FROM pg_class
  WHERE oid >= 16384 AND relkind = 'r' AND pg_table_is_visible(oid)
    AND CASE WHEN oid IN (SELECT relation FROM pg_locks WHERE (locktype, mode) = ('relation', 'AccessExclusiveLock')) THEN false
             ELSE has_table_privilege(oid, 'SELECT') AND pg_relation_size(oid) < 1000000 END
  ORDER BY name`;

/** At READ COMMITTED, this scan can't cause a serialization failure in a client's transaction. */
export function rowVersions(quotedTables: string[]): string {
  const digests = quotedTables.map(
    (table) =>
      `(SELECT md5(coalesce(string_agg(xmin::text || ctid::text, '' ORDER BY ctid), '')) FROM ${table})`,
  );
  return `SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    SELECT array_to_string(ARRAY[${digests.join(', ')}], ',') AS digests`;
}

/** The exclusive advisory locks that are held. A key is either one bigint or two integers. */
export const FIND_ADVISORY_LOCKS = `
  SELECT pid::text, CASE objsubid WHEN 1 THEN ((classid::bigint << 32) | objid::bigint)::text
                                  ELSE format('(%s, %s)', classid::int, objid::int) END AS key
  FROM pg_locks WHERE locktype = 'advisory' AND mode = 'ExclusiveLock' AND granted ORDER BY key`;

/**
 * Returns a query that digests every table and sequence. It sorts the rows, because their physical
 * order differs between runs. The result is NULL if a foreign table keeps rows somewhere else.
 */
export const MAKE_DUMP = `
  SELECT CASE WHEN bool_or(relkind = 'f') THEN NULL ELSE
    'SELECT md5(ARRAY[' || coalesce(string_agg(format(CASE relkind
      WHEN 'S' THEN '(SELECT (last_value, is_called)::text FROM %I.%I)'
      ELSE '(SELECT array_agg(ROW(t.*)::text ORDER BY ROW(t.*)::text COLLATE "C")::text FROM ONLY %I.%I AS t)' END,
      nspname, relname), ',' ORDER BY nspname, relname), '') || ']::text[]::text) AS digest' END AS text
  FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
  WHERE pg_class.oid >= 16384 AND relkind IN ('r', 'm', 'S', 'f') AND relpersistence <> 't'
    AND ${isUsers('relnamespace')}`;

export const FIND_UNIQUE_COLUMNS = `
  SELECT relname || '.' || attname AS name FROM pg_index
    JOIN pg_class ON pg_class.oid = indrelid
    JOIN pg_attribute ON (attrelid, attnum) = (indrelid, indkey[0])
  WHERE indrelid >= 16384 AND ${isUsers('relnamespace')} AND indisunique AND indnkeyatts = 1 AND indpred IS NULL`;
