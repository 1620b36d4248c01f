// Finds the tables whose rows the user's SQL would destroy, by running it and then rolling back.
import { BRIEFLY, dryRun } from './dry-run';
import type { Script } from './preflight';
import { advance, type Sequence } from './sequences';
import type { Session } from './session';
import { namesAsTarget } from './skipped-statements';
import { COPIES, SCHEMA } from './sql';
import type { StoredCode } from './stored-code';

/** The scripts may delete or overwrite this many rows without a copy being made. */
export const FEW_ROWS = 100;

/** Statements such as TRUNCATE and DROP COLUMN don't count rows, but they change the `version`. */
const FIND_TABLES = `
  SELECT oid::text, oid::regclass::text AS name, relname::text, relnamespace::regnamespace::text AS schema,
    concat(CASE relkind WHEN 'r' THEN relfilenode END, relispopulated,
      ARRAY(SELECT attnum FROM pg_attribute WHERE attrelid = oid AND attisdropped)) AS version,
    (pg_stat_get_xact_tuples_deleted(oid) + pg_stat_get_xact_tuples_updated(oid))::text AS changes,
    pg_stat_get_xact_tuples_inserted(oid)::text AS inserts, row_security_active(oid)::text AS "hasPolicy"
  FROM pg_class WHERE oid >= 16384 AND relpersistence <> 't'
    AND (relkind = 'r' OR relkind = 'm' AND relnamespace::regnamespace::text ~ '^${COPIES}')`;

export type Table = Record<
  'oid' | 'name' | 'relname' | 'schema' | 'version' | 'changes' | 'inserts' | 'hasPolicy',
  string
>;

export interface Loss {
  /** The user's tables that may lose rows. It is empty if they lose at most `FEW_ROWS` in all. */
  tables: Table[];
  /** Those of `tables` whose loss we have seen or read in the scripts. */
  damaged: Table[];
  /** The tables into which the scripts insert rows. `inserts` says how many. */
  filled: Table[];
  filledFromEmpty: Table[];
  /** The schemas in which the scripts would destroy copies. */
  schemasOfCopies: string[];
  /** Says why the rehearsal is incomplete. In that case, every table may lose rows. */
  obstacle?: string;
}

/** Finds out what the scripts would delete or overwrite, without changing the database. */
export class Rehearsal {
  constructor(
    private readonly scripts: Script[],
    private readonly storedCode: StoredCode,
    private readonly session: Session,
  ) {}

  /** Returns whether the database has so few rows that no script could destroy more. */
  async isNeedless(): Promise<boolean> {
    return !(await this.#losesMany(await this.session.rows<Table>(FIND_TABLES), () => Infinity));
  }

  /** @param sequences the current state of the sequences, which a rollback alone wouldn't restore */
  async findLoss(sequences: Sequence[]): Promise<Loss> {
    const before = await this.session.rows<Table>(FIND_TABLES);
    const obstacle = await dryRun(this.scripts, this.storedCode, sequences, this.session);
    // The scripts may have changed the role or the search path, which would change the tables' descriptions.
    await this.session.rows('RESET SESSION AUTHORIZATION; RESET ROLE; RESET search_path');
    const after = await this.session.rows<Table>(FIND_TABLES);
    // This rolls back, and also removes the advisory locks and prepared statements of the scripts.
    await this.session.discard();
    for (const each of sequences) await this.session.errorCodeOf(`${BRIEFLY}; ${advance(each)}`);

    const byOid = new Map(after.map((table) => [table.oid, table]));
    const byName = new Map(after.map((table) => [table.name, table]));
    const changesIn = ({ oid, version, relname }: Table): number => {
      const isNamed = obstacle && namesAsTarget(obstacle.code, relname);
      return byOid.get(oid)?.version === version && !isNamed
        ? Number(byOid.get(oid)!.changes)
        : Infinity;
    };
    const all = before
      .filter(({ schema }) => !schema.startsWith(SCHEMA))
      .map((table) => ({ ...table, inserts: byName.get(table.name)?.inserts ?? '0' }));
    const filled = all.filter(({ inserts }) => inserts !== '0');
    const filledFromEmpty = await this.#keep(filled, (rows) => rows === 0);
    // Truncating an empty table doesn't change it, so restoring must leave its later rows alone.
    const changed = await this.#keep(
      all.filter((table) => changesIn(table) > 0),
      (rows, { inserts }) => rows > 0 || inserts !== '0',
    );
    const damaged = (await this.#losesMany(changed, changesIn)) ? changed : [];
    const mayLoseAll = obstacle && (await this.#losesMany(all, () => Infinity));
    const lostCopies = before.filter(
      ({ schema, oid, version }) => schema.startsWith(COPIES) && !isIntact(byOid.get(oid), version),
    );
    return {
      tables: mayLoseAll ? all : damaged,
      damaged,
      filled,
      filledFromEmpty,
      schemasOfCopies: lostCopies.map(({ schema }) => schema),
      obstacle: obstacle?.reason,
    };
  }

  /** Returns whether the scripts insert nearly as many rows as a table has, as they do if it holds their own seed. */
  async isRefilled(table: Table): Promise<boolean> {
    const maxRows = Math.floor(1.1 * Number(table.inserts));
    return (await this.#countRows(table, maxRows + 1)) <= maxRows;
  }

  async #keep(tables: Table[], test: (rows: number, table: Table) => boolean): Promise<Table[]> {
    const kept: Table[] = [];
    for (const table of tables) if (test(await this.#countRows(table, 1), table)) kept.push(table);
    return kept;
  }

  async #losesMany(tables: Table[], changesIn: (table: Table) => number): Promise<boolean> {
    let lost = 0;
    for (const table of tables) {
      lost += Math.min(changesIn(table), await this.#countRows(table, FEW_ROWS + 1));
      if (lost > FEW_ROWS) return true;
    }
    return false;
  }

  /** A table whose rows we can't all see counts as large, unless its file is empty. */
  async #countRows({ oid, name, hasPolicy }: Table, limit: number): Promise<number> {
    const count = (query: string): Promise<number | undefined> =>
      this.session.rows(`${BRIEFLY}; SELECT count(*)::text FROM (${query}) AS rows`).then(
        ([row]) => Number(row.count),
        () => undefined,
      );
    if ((await count(`SELECT WHERE pg_relation_size(${oid}) > 0`)) === 0) return 0;
    if (hasPolicy === 'true') return Infinity;
    return (await count(`SELECT FROM ONLY ${name} LIMIT ${limit}`)) ?? Infinity;
  }
}

function isIntact(after: Table | undefined, version: string): boolean {
  return after?.version === version && after.changes === '0';
}
