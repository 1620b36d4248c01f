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
  'id int, made timestamptz, bytes bigint, digest text, restore text, tables text[], emptied text[]';
const LEFTOVERS = 'name text, digest text';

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
    const views = `${this.#edit('copies', CATALOGUE)}; ${this.#edit('leftovers', LEFTOVERS, `TRUNCATE ${this.#staged}`)}`;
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
    const insertRows = `DELETE FROM ${this.#staged} WHERE copy = ${entry.id};
      INSERT INTO ${this.#staged} SELECT ${entry.id}, * FROM (${rows}) AS rows`;
    const insertEntry = `INSERT INTO ${this.#staged} (id, made, bytes, digest, restore, tables, emptied)
      VALUES (${entry.id}, pg_catalog.now(), ${valuesOf(entry)})`;
    await this.session.rows(
      `${this.#edit(view, ROWS, insertRows)}; ${this.#edit('copies', CATALOGUE, insertEntry)}`,
    );
  }

  /** Reduces a new copy to the tables of this entry. If there are none, it leaves no trace of the copy. */
  async narrow(entry: Entry, view: string): Promise<void> {
    const isEmpty = entry.tables.length === 0;
    if (isEmpty && this.isNew)
      return void (await this.session.rows(`DROP SCHEMA ${this.schema} CASCADE`));
    const deleteRows = `DELETE FROM ${this.#staged} WHERE copy = ${entry.id} AND name <> ALL (${arrayOf(entry.tables)})`;
    const change = isEmpty
      ? `DELETE FROM ${this.#staged}`
      : `UPDATE ${this.#staged} SET (bytes, digest, restore, tables, emptied) = (${valuesOf(entry)})`;
    const updateEntry = `${change} WHERE id = ${entry.id}`;
    await this.session.rows(
      `${this.#edit(view, ROWS, deleteRows)}; ${this.#edit('copies', CATALOGUE, updateEntry)}`,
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
    const replace = `DELETE FROM ${this.#staged} WHERE name = ANY (${names});
      INSERT INTO ${this.#staged} SELECT * FROM unnest(${names}, ${values})`;
    await this.session.rows(this.#edit('leftovers', LEFTOVERS, replace));
  }

  get #staged(): string {
    return `${this.schema}.staged`;
  }

  /** A materialized view can't be written to, so a statement changes a table from which it is refilled. */
  #edit(view: string, columns: string, statement = ''): string {
    const name = `${this.schema}.${view}`;
    // Somebody who has listed the copies may still be in that transaction, which blocks a plain refresh.
    const refresh =
      view === 'copies'
        ? `DO $$ BEGIN CREATE UNIQUE INDEX IF NOT EXISTS copies_id ON ${name} (id);
            REFRESH MATERIALIZED VIEW CONCURRENTLY ${name};
          EXCEPTION WHEN insufficient_privilege THEN REFRESH MATERIALIZED VIEW ${name}; END $$`
        : `REFRESH MATERIALIZED VIEW ${name}`;
    return `CREATE UNLOGGED TABLE ${this.#staged} (${columns});
      CREATE MATERIALIZED VIEW IF NOT EXISTS ${name} AS
        SELECT * FROM ${this.schema}.contents('${view}') AS (${columns});
      INSERT INTO ${this.#staged} TABLE ${name}; ${statement}; ${refresh}; DROP TABLE ${this.#staged}`;
  }

  /** Outside `#edit`, a view reads itself, so that it keeps its rows if somebody else refreshes it. */
  #createFunctions(): string {
    return `CREATE OR REPLACE FUNCTION ${this.schema}.contents(text) RETURNS SETOF record LANGUAGE plpgsql AS $$ BEGIN
      RETURN QUERY EXECUTE format('TABLE %s', coalesce(to_regclass('${this.#staged}'), to_regclass('${this.schema}.' || $1)));
      END $$; ${createRestoreFunction(this.schema)}`;
  }

  /** Release 1.0.0 used tables with the same names. Its `restore` column also empties the tables. */
  #convertTables(): string {
    const { schema } = this;
    const convert = (name: string, columns: string, more = ''): string =>
      `ALTER TABLE ${schema}.${name} RENAME TO old;
      ${this.#edit(name, columns, `INSERT INTO ${this.#staged} SELECT * ${more} FROM ${schema}.old`)};
      DROP TABLE ${schema}.old`;
    const tables = `, ARRAY(SELECT DISTINCT name FROM ${schema}.rows WHERE copy = id), '{}'`;
    return [
      'SET LOCAL synchronous_commit = on',
      this.#createFunctions(),
      convert('rows', ROWS),
      convert('copies', CATALOGUE, tables),
      convert('leftovers', LEFTOVERS),
    ].join(';');
  }
}

function valuesOf({ bytes, digest, restore, tables, emptied }: Entry): string {
  return `${bytes}, ${quoteLiteral(digest)}, ${quoteLiteral(restore)}, ${arrayOf(tables)}, ${arrayOf(emptied)}`;
}

function arrayOf(texts: string[]): string {
  return `ARRAY[${texts.map(quoteLiteral)}]::text[]`;
}
