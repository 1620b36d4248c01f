// For `merge`: describes the contents of the database, for as long as a dump of its rows is enough.
import type { QueryResult } from 'pg';
import { fingerprint } from '../core/fingerprint';
import { shorten } from '../core/format';
import type { Reply, Scheduler } from '../core/resource';
import type { Effects } from './effects';
import type { Result, Session } from './session';
import { FIND_UNIQUE_COLUMNS, MAKE_DUMP } from './sql';
import { analyse } from './statements';

/** Computes the fingerprint of a database from its rows and sequences. */
export class Contents {
  /** The query that digests all tables, or null if there is none. It is created on first use. */
  #dump?: string | null;
  /** The columns that are unique by themselves, as `table.column`. */
  #uniqueColumns = new Set<string>();
  #hasNewSchema = false;
  #isSufficient = true;

  constructor(
    private readonly admin: Session,
    private readonly scheduler: Scheduler,
  ) {}

  /** Forgets the changes to the schema that the previous run made. */
  startRun(): void {
    this.#hasNewSchema = false;
  }

  /** Returns a digest of the committed rows and the sequences, if that describes the database. */
  async digest(): Promise<string | undefined> {
    if (this.#dump === undefined) {
      const columns = await this.admin.rows<{ name: string }>(FIND_UNIQUE_COLUMNS);
      this.#uniqueColumns = new Set(columns.map(({ name }) => name));
      [{ text: this.#dump }] = await this.admin.rows<{ text: string | null }>(MAKE_DUMP);
    }
    if (!this.#dump || this.#hasNewSchema || !this.#isSufficient) return undefined;
    // The dump fails if a privilege or a policy hides some rows from us.
    const reply = await this.admin.send({ text: `SET LOCAL row_security = off; ${this.#dump}` });
    return 'value' in reply ? [reply.value].flat().at(-1)!.rows[0].digest : undefined;
  }

  /**
   * Looks at a query of a client or a property. If it can tell apart two databases with the same
   * digest, there are no more digests. The search then notices that its states have changed, and
   * plays every ordering instead.
   */
  observe(text: string, effects: Effects, reply: Reply<Result>): void {
    this.#hasNewSchema ||= effects.has('changesSchema');
    if (this.#dump === undefined || !this.#isSufficient) return;
    const cause = effects.has('readsHiddenState')
      ? "reads state that isn't in the rows"
      : this.#dependsOnRowOrder(text, effects, reply) &&
        'depends on the physical order of rows, which ORDER BY would prevent';
    if (!cause) return;
    this.#isSufficient = false;
    this.scheduler.warn(
      `The states of the database can't be merged, because the query "${shorten(text, 80)}" ${cause}.`,
    );
  }

  #dependsOnRowOrder(text: string, effects: Effects, reply: Reply<Result>): boolean {
    if (effects.has('aggregatesUnsortedRows')) return true;
    const findsOneRow = (columns: string[]): boolean =>
      columns.some((column) => this.#uniqueColumns.has(column));
    if (![...effects.unsortedLimits].every(findsOneRow)) return true;
    if ('error' in reply) return false;
    const { statements } = analyse(text);
    return [reply.value].flat().some(({ rows }: QueryResult, index) => {
      const tree = statements[index]?.tree;
      const isSorted = tree && 'SelectStmt' in tree && tree.SelectStmt.sortClause;
      return !isSorted && new Set(rows.map((row) => fingerprint(row))).size > 1;
    });
  }
}
