// The mark is a table with the transaction ids of searches, which tells their rows from other rows.
import type { Session } from './session';
import { MARK_SCHEMA } from './sql';
import { analyse } from './statements';
import { type Survey, survey, transactionsOf } from './survey';

/** This is the default of `maxSteps`. The rows of so many transactions never need a mark. */
export const SHORT_RUN = 200;
const WRITES_PER_SAVE = 50;
const MAX_RANGES = 1_000;

const TABLE = `${MARK_SCHEMA}.race_searches`;
const CREATE = `DO $$ BEGIN IF to_regclass('${TABLE}') IS NULL THEN
  CREATE SCHEMA IF NOT EXISTS ${MARK_SCHEMA}; GRANT USAGE ON SCHEMA ${MARK_SCHEMA} TO PUBLIC;
  CREATE TABLE ${TABLE} (first_id bigint PRIMARY KEY, last_id bigint NOT NULL);
  GRANT SELECT, INSERT, DELETE, TRUNCATE ON ${TABLE} TO PUBLIC; END IF; END $$`;

type Range = [first: number, last: number];

/** Keeps the mark during one search. */
export class Mark {
  #earlier: Range[] = [];
  #firstId = 0;
  #writesOfRun = 0;
  #unsavedWrites = 0;
  #isSaveDue = false;

  constructor(
    private readonly admin: Session,
    private readonly maxSteps: number,
  ) {}

  /** Reads the ranges of earlier searches. There are none if the table doesn't exist. */
  async read(): Promise<void> {
    // Reading a table that doesn't exist would make every search leave an error in the server's log.
    const schemas = await this.admin.rows(
      `SELECT FROM pg_namespace WHERE nspname = '${MARK_SCHEMA}'`,
    );
    if (schemas.length === 0) return;
    const text = `SELECT first_id::text, last_id::text FROM ${TABLE} ORDER BY race_searches.first_id`;
    const rows = await this.admin.rows<Record<string, string>>(text).catch(() => []);
    this.#earlier = rows.map((row) => [Number(row.first_id), Number(row.last_id)]);
  }

  /** Returns whether a transaction belongs to an earlier search. */
  covers(id: number): boolean {
    return this.#earlier.some(([first, last]) => first <= id && id <= last);
  }

  /** Begins this search's range, which absorbs earlier ranges if no other rows lie in between. */
  begin({ tables, isComplete, nextId }: Survey): void {
    // The first run saves the mark if one run could leave many rows, or if a mark already exists.
    // Other searches don't create the table until they have written enough to need it.
    this.#isSaveDue = this.maxSteps > SHORT_RUN || this.#earlier.length > 0;
    const foreign = transactionsOf(tables).filter((id) => !this.covers(id));
    const newest = isComplete ? foreign.reduce((max, id) => Math.max(max, id), 0) : nextId;
    this.#firstId = Math.min(nextId, this.#earlier.find(([id]) => id > newest)?.[0] ?? nextId);
    this.#earlier = this.#earlier
      .filter(([first]) => first < this.#firstId)
      .map(([first, last]): Range => [first, Math.min(last, nextId)])
      .slice(-MAX_RANGES);
  }

  /** Counts a query that may leave rows behind. */
  countWrite(): void {
    this.#writesOfRun += 1;
  }

  /**
   * In case the search is killed, the saved range reaches a little into the future. An open range
   * would also cover all that an application writes before the next search closes it.
   */
  async startRun(): Promise<void> {
    this.#unsavedWrites += this.#writesOfRun + 1;
    this.#writesOfRun = 0;
    if (this.#unsavedWrites < WRITES_PER_SAVE && !this.#isSaveDue) return;
    this.#isSaveDue = false;
    this.#unsavedWrites = 0;
    await this.#save(WRITES_PER_SAVE + Math.min(Math.max(0, this.maxSteps - SHORT_RUN), 2 ** 30));
  }

  /** Keeps the mark if a later search could take the rows for foreign, and otherwise drops it. */
  async finish(scripts: string[]): Promise<void> {
    const statements = scripts.flatMap((text) => analyse(text).statements);
    const ofScripts =
      scripts.length + statements.filter(({ type }) => type === 'TransactionStmt').length;
    const { tables, isComplete } = await survey(this.admin);
    const own = transactionsOf(tables).filter((id) => id >= this.#firstId || this.covers(id));
    const isNeeded =
      own.length > Math.min(SHORT_RUN, this.#writesOfRun + ofScripts) ||
      (!isComplete && this.#earlier.length > 0);
    if (isNeeded) await this.#save(0);
    // Only the table's owner can drop it.
    else if (
      await this.admin.errorCodeOf(
        `DROP TABLE IF EXISTS ${TABLE}; DROP SCHEMA IF EXISTS ${MARK_SCHEMA}`,
      )
    ) {
      await this.admin.errorCodeOf(`DELETE FROM ${TABLE}`);
    }
  }

  /** Writes all the ranges, because a reset that empties every table also empties the mark. */
  async #save(idsAhead: number): Promise<void> {
    const ranges = [...this.#earlier, [this.#firstId, `txid_current() + ${idsAhead}`]];
    await this.admin.errorCodeOf(
      `SET LOCAL synchronous_commit = off; ${CREATE}; DELETE FROM ${TABLE};
       INSERT INTO ${TABLE} VALUES (${ranges.join('), (')})`,
    );
  }
}
