// Keeps the copies in the user's database. They are materialized views, because a reset that loops
// over all tables would otherwise empty them, or fail on them.
import { quoteLiteral } from './parser';
import { createRestoreFunction } from './restore-function';
import type { Session } from './session';
import { COPIES } from './sql';

/** Values are kept as text, because a column of the user's type would be dropped with that type. */
const ROWS = 'copy int, name text, cells text[]';
/** Restoring empties the tables in `emptied`, and then runs `restore`, which refills all of `tables`. */
const CATALOGUE =
  'id int, made timestamptz, bytes bigint, digest text, restore text, tables text[], emptied text[], rewind text';
const LEFTOVERS = 'name text, digest text';

/** A materialized view can't be written to, so it is refreshed from the query in this setting. */
const SOURCE = `${COPIES}.source`;

/** Small copies share a view, because one transaction can only drop a few thousand views. */
const BYTES_PER_VIEW = 2 ** 20;

/** Each role has its own schema, because it may be able to read rows that other roles must not see. */
const CHOOSE_SCHEMA = `
  SELECT name,
    (SELECT relkind::text FROM pg_class WHERE relnamespace = to_regnamespace(name) AND relname = 'copies') AS kind,
    (SELECT string_agg('REFRESH MATERIALIZED VIEW ' || oid::regclass, ';') FROM pg_class
      WHERE relnamespace = to_regnamespace(name) AND NOT relispopulated) AS populate
  FROM pg_roles AS role, concat('${COPIES}', (SELECT '_' || role.oid FROM pg_namespace
    WHERE nspname = '${COPIES}' AND nspowner <> role.oid)) AS name WHERE rolname = current_user`;

/** An entry of the catalogue. */
export interface Copy {
  id: number;
  bytes: number;
  digest: string;
  tables: string[];
}

/** What has to be stored, besides the rows, so that a copy can be restored. */
export interface Entry extends Copy {
  restore: string;
  emptied: string[];
  /** This SQL sets the tables' sequences back. */
  rewind: string;
}

/** The schema that holds one role's copies. The caller puts each change into a transaction. */
export class CopyStore {
  private constructor(
    readonly schema: string,
    /** There was no catalogue of copies when this search began. */
    readonly isNew: boolean,
    readonly session: Session,
  ) {}

  /** Finds the role's schema, and converts it if release 1.0.0 made it. */
  static async open(session: Session): Promise<CopyStore> {
    const [{ name, kind, populate }] = await session.rows<Record<string, string>>(CHOOSE_SCHEMA);
    const store = new CopyStore(name, !kind, session);
    // If the conversion fails, the old copies still restore, and a search that needs a new one warns.
    if (kind === 'r') await session.errorCodeOf(store.#convertTables());
    // After a dump without data has been loaded, the views are unreadable until they are refreshed.
    if (populate) await session.errorCodeOf(populate);
    return store;
  }

  /** Creates the schema, or whatever a script has dropped from it. */
  async create(): Promise<void> {
    const views = `${this.#fill('copies', CATALOGUE)}; ${this.#fill('leftovers', LEFTOVERS)}`;
    await this.session.rows(
      `CREATE SCHEMA IF NOT EXISTS ${this.schema}; ${this.#createFunctions()}; ${views}`,
    );
  }

  /** Returns the copies, with the oldest first. */
  async list(): Promise<Copy[]> {
    const rows = await this.session.rows<{ json: string }>(`SELECT to_json(copy)::text AS json
      FROM (SELECT id, bytes, digest, tables FROM ${this.schema}.copies) AS copy ORDER BY id`);
    return rows.map(({ json }) => JSON.parse(json));
  }

  /** Returns the name of the view for the next copy, given the size of the earlier ones. */
  viewAfter(usedBytes: number): string {
    return `rows_${Math.floor(usedBytes / BYTES_PER_VIEW)}`;
  }

  /** @param rows a query that returns each row's table and cells */
  async add(entry: Entry, view: string, rows: string): Promise<void> {
    const withRows = `${this.#read(view, ROWS)} WHERE copy <> ${entry.id}
      UNION ALL SELECT ${entry.id}, * FROM (${rows}) AS rows`;
    await this.session.rows(`${this.#fill(view, ROWS, withRows)}; ${this.#putEntry(entry)}`);
  }

  /** Reduces a new copy to the tables of this entry. If there are none, it leaves no trace of the copy. */
  async narrow(entry: Entry, view: string): Promise<void> {
    const kept = `${this.#read(view, ROWS)} WHERE copy <> ${entry.id} OR name = ANY (${arrayOf(entry.tables)})`;
    await this.session.rows(
      this.isNew && entry.tables.length === 0
        ? `DROP SCHEMA ${this.schema} CASCADE`
        : `${this.#fill(view, ROWS, kept)}; ${this.#putEntry(entry)}`,
    );
  }

  /** Returns the digests of what earlier searches left in the tables, which needs no further copy. */
  async readLeftovers(): Promise<Map<string, string>> {
    const rows = await this.session.rows(`TABLE ${this.schema}.leftovers`);
    return new Map(rows.map(({ name, digest }) => [name, digest]));
  }

  /** Records these digests, in place of earlier ones with the same names. */
  async writeLeftovers(digests: Map<string, string>): Promise<void> {
    const [names, values] = [arrayOf([...digests.keys()]), arrayOf([...digests.values()])];
    const replaced = `${this.#read('leftovers', LEFTOVERS)} WHERE name <> ALL (${names})
      UNION ALL SELECT * FROM unnest(${names}, ${values})`;
    await this.session.rows(this.#fill('leftovers', LEFTOVERS, replaced));
  }

  #putEntry({ id, bytes, digest, restore, tables, emptied, rewind }: Entry): string {
    const entries = `${this.#read('copies', CATALOGUE)} WHERE id <> ${id} UNION ALL
      SELECT ${id}, pg_catalog.now(), ${bytes}, ${quoteLiteral(digest)}, ${quoteLiteral(restore)},
        ${arrayOf(tables)}, ${arrayOf(emptied)}, ${quoteLiteral(rewind)} WHERE ${tables.length > 0}`;
    return this.#fill('copies', CATALOGUE, entries);
  }

  #read(view: string, columns: string): string {
    return `SELECT ${columns.split(', ').map((column) => column.split(' ')[0])} FROM ${this.schema}.${view}`;
  }

  /** Returns SQL that creates a view if necessary, and replaces its rows with those of a query. */
  #fill(view: string, columns: string, query?: string): string {
    const name = `${this.schema}.${view}`;
    const noRows = `SELECT * FROM json_to_recordset('[]') AS (${columns})`;
    const use = (source: string): string => `SET LOCAL ${SOURCE} = ${quoteLiteral(source)}`;
    // Somebody who has listed the copies may still be in that transaction, which blocks a plain refresh.
    // However, a concurrent refresh needs the right to create and drop a temporary table.
    const refresh =
      view === 'copies'
        ? `DO $$ BEGIN REFRESH MATERIALIZED VIEW CONCURRENTLY ${name};
            EXCEPTION WHEN OTHERS THEN REFRESH MATERIALIZED VIEW ${name}; END $$`
        : `REFRESH MATERIALIZED VIEW ${name}`;
    return `${use(noRows)}; CREATE MATERIALIZED VIEW IF NOT EXISTS ${name} AS SELECT * FROM
        ROWS FROM (${this.schema}.contents(${quoteLiteral(this.#read(view, columns))}) AS (${columns})) WITH ORDINALITY;
      CREATE UNIQUE INDEX IF NOT EXISTS ${view}_key ON ${name} (ordinality);
      ${use(query ?? noRows)}; ${refresh}`;
  }

  /**
   * Outside `#fill`, a view reads itself, so that it keeps its rows if somebody else refreshes it. A
   * refresh runs as the view's owner, so only a member of that role may choose the query.
   */
  #createFunctions(): string {
    return `CREATE OR REPLACE FUNCTION ${this.schema}.contents(text) RETURNS SETOF record LANGUAGE plpgsql
      SET search_path FROM CURRENT AS $$ BEGIN RETURN QUERY EXECUTE coalesce(
        CASE WHEN pg_has_role(session_user, current_user, 'MEMBER') THEN nullif(current_setting('${SOURCE}', true), '') END, $1);
      END $$; ${createRestoreFunction(this.schema)}`;
  }

  /** Release 1.0.0 used tables with the same names. Its `restore` column also empties the tables. */
  #convertTables(): string {
    const { schema } = this;
    const convert = (name: string, columns: string, more = ''): string =>
      `ALTER TABLE ${schema}.${name} RENAME TO old;
      ${this.#fill(name, columns, `SELECT * ${more} FROM ${schema}.old`)}; DROP TABLE ${schema}.old`;
    const tables = `, ARRAY(SELECT DISTINCT name FROM ${schema}.rows WHERE copy = id), '{}'::text[], ''::text`;
    return [
      'SET LOCAL synchronous_commit = on',
      this.#createFunctions(),
      convert('rows', ROWS),
      convert('copies', CATALOGUE, tables),
      convert('leftovers', LEFTOVERS),
    ].join(';');
  }
}

function arrayOf(texts: string[]): string {
  return `ARRAY[${texts.map(quoteLiteral)}]::text[]`;
}
