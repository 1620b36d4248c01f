// The function that restores a copy. It looks at the constraints and triggers when it is called,
// because they may have changed since the copy was made.

/** A condition on pg_constraint, which is true if the role can drop a constraint and add it again. */
export const MAY_REPLACE = `(SELECT pg_has_role(relowner, 'USAGE') FROM pg_class WHERE oid = conrelid)
  AND (confrelid = 0 OR has_table_privilege(confrelid, 'REFERENCES'))`;

/** A foreign key from another table prevents TRUNCATE. A copy of release 1.0.0 empties its tables itself. */
const PREVENTS_TRUNCATE = `confrelid IN (TABLE family)
  AND conrelid <> ALL (CASE emptied WHEN '{}' THEN tables ELSE emptied END)`;

/** Returns the code that drops those foreign keys and checks of the tables which meet a condition. */
const dropConstraints = (condition: string): string => `
  FOR item IN
    WITH RECURSIVE family (oid) AS
      (SELECT unnest(tables) UNION SELECT inhparent FROM family JOIN pg_inherits ON inhrelid = oid)
    SELECT conrelid::regclass::text AS table_name, conname AS name, pg_get_constraintdef(oid) AS definition,
      obj_description(oid, 'pg_constraint') AS comment
    FROM pg_constraint WHERE (conrelid IN (TABLE family) OR confrelid IN (TABLE family))
      AND (contype IN ('f', 'c') OR contype = 'n' AND NOT convalidated) AND coninhcount = 0 AND conparentid = 0
      AND ${condition} AND ${MAY_REPLACE} ORDER BY oid
  LOOP
    EXECUTE format('ALTER TABLE %s DROP CONSTRAINT %I', item.table_name, item.name);
    dropped := dropped || jsonb_build_array(item);
  END LOOP`;

/** Triggers and rules could change the rows or other tables, and a forced policy could reject rows. */
const SWITCH_OFF = `
  FOR item IN
    SELECT oid, format('DISABLE %s %I', kind, name) AS off,
      format('ENABLE %s %s %I', CASE mode WHEN 'A' THEN 'ALWAYS' WHEN 'R' THEN 'REPLICA' END, kind, name) AS back
    FROM (
      SELECT tgrelid, 'TRIGGER', tgname, tgenabled FROM pg_trigger
        WHERE NOT (tgisinternal AND tgconstraint <> 0) AND tgtype & 36 <> 0 -- These bits mean INSERT and TRUNCATE.
      UNION ALL SELECT ev_class, 'RULE', rulename, ev_enabled FROM pg_rewrite WHERE ev_type = '3' -- This means INSERT.
    ) AS code (oid, kind, name, mode) WHERE oid = ANY (tables) AND mode <> 'D'
    UNION ALL SELECT oid, 'NO FORCE ROW LEVEL SECURITY', 'FORCE ROW LEVEL SECURITY' FROM pg_class
      WHERE oid = ANY (tables) AND relforcerowsecurity AND pg_has_role(relowner, 'USAGE')
  LOOP
    EXECUTE format('ALTER TABLE ONLY %s %s', item.oid::regclass, item.off);
    switches := switches || format('ALTER TABLE ONLY %s %s;', item.oid::regclass, item.back);
  END LOOP`;

/**
 * A role that couldn't drop a foreign key has to truncate the referring table too, so that table must
 * be empty. If every table is empty already, the role doesn't need the privilege to truncate.
 */
const EMPTY_TABLES = `
  FOR item IN
    WITH RECURSIVE needed (oid) AS (SELECT unnest(emptied) UNION SELECT child FROM needed JOIN (
      SELECT confrelid, conrelid FROM pg_constraint WHERE contype = 'f'
      UNION ALL SELECT inhparent, inhrelid FROM pg_inherits JOIN pg_class ON oid = inhrelid WHERE relispartition
    ) AS edges (parent, child) ON parent = oid)
    SELECT oid, relkind FROM needed JOIN pg_class USING (oid)
  LOOP
    IF item.oid <> ALL (emptied) THEN EXECUTE format('LOCK ONLY %s', item.oid::regclass); END IF;
    EXECUTE format('SELECT row_security_active($1) OR EXISTS (SELECT FROM ONLY %s)', item.oid::regclass)
      INTO has_rows USING item.oid;
    IF has_rows AND item.oid <> ALL (emptied) THEN
      RAISE 'This role cannot recreate the foreign key from % to a copied table. Restore the copy as a superuser.',
        item.oid::regclass;
    END IF;
    must_truncate := must_truncate OR has_rows;
    targets := targets || format(CASE item.relkind WHEN 'p' THEN '%s' ELSE 'ONLY %s' END, item.oid::regclass);
  END LOOP;
  IF must_truncate THEN EXECUTE 'TRUNCATE ' || array_to_string(targets, ', '); END IF`;

/**
 * Constraints are only dropped if the rows violate one, because that takes many locks. A unique index
 * that they violate is newer than they are, and it can't be made NOT VALID.
 */
const INSERT_ROWS = `
  LOOP
    BEGIN
      EXECUTE saved.restore;
      EXIT;
    EXCEPTION WHEN foreign_key_violation OR check_violation OR not_null_violation OR raise_exception OR data_exception THEN
      IF has_dropped_all THEN RAISE; END IF;
      has_dropped_all := true;
      ${dropConstraints('true')};
    WHEN unique_violation OR exclusion_violation THEN
      GET STACKED DIAGNOSTICS index_schema = SCHEMA_NAME, index_name = CONSTRAINT_NAME;
      ${dropConstraints('true')};
      violated := format('%I.%I', index_schema, index_name);
      violated := coalesce(pg_partition_root(violated), violated);
      SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname) AS off,
        format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) AS back
        INTO item FROM pg_constraint WHERE conindid = violated AND contype <> 'f';
      RAISE WARNING 'The index % has been dropped, because the restored rows violate it. Fix the rows, and then run: %;',
        violated, coalesce(item.back, replace(pg_get_indexdef(violated), ' ON ONLY ', ' ON '));
      EXECUTE coalesce(item.off, format('DROP INDEX %s', violated));
    END;
  END LOOP`;

const ADD_CONSTRAINTS = `
  FOR item IN SELECT * FROM jsonb_to_recordset(dropped) AS (table_name text, name text, definition text, comment text) LOOP
    addition := format('ALTER TABLE %s ADD CONSTRAINT %I %s', item.table_name, item.name, item.definition);
    BEGIN
      BEGIN
        EXECUTE addition;
      EXCEPTION WHEN integrity_constraint_violation OR data_exception OR raise_exception THEN
        may_have_orphans := true;
        EXECUTE addition || ' NOT VALID';
        RAISE WARNING 'The constraint % is now NOT VALID, because rows of % violate it. Fix the rows, and then run: %;',
          item.name, item.table_name, format('ALTER TABLE %s VALIDATE CONSTRAINT %I', item.table_name, item.name);
      END;
      EXECUTE format('COMMENT ON CONSTRAINT %I ON %s IS %L', item.name, item.table_name, item.comment);
    -- The unique index that a foreign key needs may be gone. Before version 18, a partitioned table refuses NOT VALID.
    EXCEPTION WHEN invalid_foreign_key OR wrong_object_type THEN
      may_have_orphans := true;
      RAISE WARNING 'The foreign key % has been dropped (%). Fix the rows, and then run: %;',
        item.name, SQLERRM, addition;
    END;
  END LOOP`;

/** Returns the SQL that creates `restore(id)`. The function either restores a whole copy, or fails. */
export function createRestoreFunction(schema: string): string {
  return `CREATE OR REPLACE FUNCTION ${schema}.restore(int) RETURNS void LANGUAGE plpgsql
    SET extra_float_digits = 3 SET DateStyle = ISO SET IntervalStyle = postgres AS $function$
    DECLARE
      saved record; item record; tables oid[]; emptied oid[];
      dropped jsonb := '[]'; has_dropped_all boolean := false; addition text; switches text := '';
      targets text[]; has_rows boolean; must_truncate boolean := false;
      index_schema text; index_name text; violated regclass; may_have_orphans boolean := false;
    BEGIN
      SELECT * INTO saved FROM ${schema}.copies WHERE id = $1;
      IF NOT FOUND THEN RAISE 'There is no copy %.', $1; END IF;
      tables := saved.tables::regclass[];
      emptied := saved.emptied::regclass[];
      SET CONSTRAINTS ALL IMMEDIATE;
      ${[dropConstraints(PREVENTS_TRUNCATE), SWITCH_OFF, EMPTY_TABLES, INSERT_ROWS, ADD_CONSTRAINTS].join(';')};
      EXECUTE switches;
      -- If an id were issued again, the new row would adopt the rows that still refer to that id.
      IF NOT may_have_orphans THEN EXECUTE saved.rewind; END IF;
    END $function$`;
}
