// Finds the tables whose rows the user's SQL would destroy, by running it and then rolling back.
import type { DatabaseError } from 'pg';
import type { Script } from './preflight';
import { advance, type Sequence } from './restore';
import type { Session } from './session';
import { COPIES, SCHEMA } from './sql';
import { analyse } from './statements';
import type { StoredCode } from './stored-code';

/** The scripts may delete or overwrite this many rows without a copy being made. */
export const FEW_ROWS = 100;

/** Another session may have locked something that the scripts don't need, so we wait only briefly. */
export const BRIEFLY = 'SET LOCAL lock_timeout = 100';

/** Statements such as TRUNCATE and DROP COLUMN don't count rows, but they change the `version`. */
const FIND_TABLES = `
  SELECT oid::text, oid::regclass::text AS name, relnamespace::regnamespace::text AS schema,
    concat(relfilenode, ARRAY(SELECT attnum FROM pg_attribute WHERE attrelid = oid AND attisdropped)) AS version,
    (pg_stat_get_xact_tuples_deleted(oid) + pg_stat_get_xact_tuples_updated(oid))::text AS changes,
    row_security_active(oid)::text AS "hasPolicy"
  FROM pg_class WHERE oid >= 16384 AND relkind = 'r' AND relpersistence <> 't'`;

export type Table = Record<'oid' | 'name' | 'schema' | 'version' | 'changes' | 'hasPolicy', string>;

export interface Loss {
  /** The user's tables that would lose rows. It is empty if they lose at most `FEW_ROWS` in all. */
  tables: Table[];
  /** The scripts would also destroy copies. */
  includesCopies?: boolean;
  /** Says why the scripts can't be rehearsed. In that case, every table counts as lost. */
  obstacle?: DatabaseError;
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
    const after = new Map<string, Table>();
    let obstacle: Loss['obstacle'];
    try {
      await this.#runScripts(sequences);
      for (const table of await this.session.rows<Table>(FIND_TABLES)) after.set(table.oid, table);
    } catch (error) {
      obstacle = error as DatabaseError;
    }
    // This rolls back, and also removes the advisory locks and prepared statements of the scripts.
    await this.session.discard();
    for (const each of sequences) await this.session.errorCodeOf(`${BRIEFLY}; ${advance(each)}`);

    const changesIn = ({ oid, version }: Table): number =>
      after.get(oid)?.version === version ? Number(after.get(oid)!.changes) : Infinity;
    const changed = before.filter((table) => changesIn(table) > 0);
    const tables = changed.filter(({ schema }) => !schema.startsWith(SCHEMA));
    return {
      tables: (await this.#losesMany(tables, changesIn)) ? tables : [],
      includesCopies: !obstacle && changed.some(({ schema }) => schema.startsWith(COPIES)),
      obstacle,
    };
  }

  async #runScripts(sequences: Sequence[]): Promise<void> {
    const { scripts, storedCode, session } = this;
    const statements = scripts.flatMap(({ text }) => analyse(text).statements);
    const events = scripts.flatMap(({ text }) => [
      ...storedCode.reachedFrom(analyse(text).effects).events,
    ]);
    if (events.some((event) => event.startsWith('call dblink'))) {
      throw new Error("a rollback doesn't undo dblink");
    }
    const [{ track_counts }] = await session.rows('SHOW track_counts');
    if (track_counts === 'off') throw new Error('track_counts is off');

    await session.rows(`BEGIN; ${BRIEFLY}`);
    // A rollback doesn't undo nextval, unless ALTER has replaced the sequence. Only its owner can do that.
    for (const { name, increment } of sequences) {
      const alter = `SAVEPOINT s; ALTER SEQUENCE ${name} INCREMENT ${increment}; RELEASE s`;
      if (await session.errorCodeOf(alter)) await session.rows('ROLLBACK TO s; RELEASE s');
    }
    await session.rows('RESET lock_timeout');
    for (const { type, text } of statements) {
      if (!/^(Transaction|Vacuum)Stmt$/.test(type)) await session.rows(analyse(text).simulatedText);
    }
    await session.rows('SET CONSTRAINTS ALL IMMEDIATE');
  }

  async #losesMany(tables: Table[], changesIn: (table: Table) => number): Promise<boolean> {
    let lost = 0;
    for (const table of tables) {
      lost += Math.min(changesIn(table), await this.#countRows(table));
      if (lost > FEW_ROWS) return true;
    }
    return false;
  }

  /** A table whose rows we can't all see counts as large, unless its file is empty. */
  async #countRows({ oid, name, hasPolicy }: Table): Promise<number> {
    const count = (query: string): Promise<number | undefined> =>
      this.session.rows(`${BRIEFLY}; ${query}`).then(
        (rows) => rows.length,
        () => undefined,
      );
    if ((await count(`SELECT WHERE pg_relation_size(${oid}) > 0`)) === 0) return 0;
    if (hasPolicy === 'true') return Infinity;
    return (await count(`SELECT FROM ONLY ${name} LIMIT ${FEW_ROWS + 1}`)) ?? Infinity;
  }
}
