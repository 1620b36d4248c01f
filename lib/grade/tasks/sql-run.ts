// Checks a statement that changes one row, by sending it among other requests and drawing the run.
import isEqual from 'lodash/isEqual';
import type { Database, Queries, Row } from '../../real/servers/database';
import { timeline } from '../../show/timeline';
import type { TraceRow } from '../../sim/trace';
import { withNoteOnInvisible, withPostgres } from '../checks/on-postgres';
import { failed, passed, type Verdict } from '../checks/question';
import { noteOnOmission, readSql, runSql, type SqlAnswer, withConnection } from './sql-answer';
import { overlap, simulateOverlap } from './sql-overlap';

/** Describes a task's table, and the runs that an answer has to pass. */
export interface SqlTask {
  /** What `$1`, `$2`, … stand for. */
  parameters: string[];
  table: string;
  /** The SQL that creates the table. */
  schema: string;
  /** The SQL that fills the empty table before each run. */
  contents: string;
  /** The condition that selects the row which the statement may change. */
  target: string;
  /** The columns to read from that row after each request. */
  columns: string;
  /** The message for a statement that changes any other row. */
  changedOthers: string;
  /** Returns the stored values that the drawing shows. */
  show(row: Row): TraceRow['storage'];
  /** The verdict draws the first run that fails, so the runs with an overlap come last. */
  runs: ((run: SqlRun) => Promise<unknown>)[];
  /** The message for a right answer. */
  success: string;
}

/** A request to the table. A row that doesn't exist is described by an empty object. */
export interface Request {
  who: string;
  token?: number;
  /** The request's SQL. Without it, the request is the learner's statement. */
  sql?: string;
  values?: unknown[];
  /** Says what the request did, given the target row before and after it. */
  describe(before: Row, after: Row, reply: Row[]): Outcome;
}

/** A row of the drawing. A `problem` ends the run, and becomes the verdict's message. */
export type Outcome = Partial<TraceRow> & { says: string; problem?: string | false };

class RunFailed extends Error {}

/** Sends requests to a task's table, and records them for the drawing. */
export class SqlRun {
  readonly rows: TraceRow[] = [];
  hasOverlap = false;
  /** What distinguishes this run from the earlier ones, as a sentence to add to a failure. */
  circumstance?: string;
  private row: Row = {};
  private others: Row[] = [];

  constructor(
    private readonly task: SqlTask,
    private readonly db: Database,
    private readonly connection: Queries,
    private readonly answer: SqlAnswer,
  ) {}

  /** Restores the table's initial contents and the session's time zone. */
  async reset(): Promise<void> {
    await this.connection.query('SET TIME ZONE UTC');
    await this.db.query(`DELETE FROM ${this.task.table}; ${this.task.contents}`);
    [this.row, this.others] = await this.read(this.db);
  }

  /** Moves the session of the learner's statement to a time zone this many hours east of UTC. */
  async setTimeZone(hours: number): Promise<void> {
    await this.connection.query(`SET TIME ZONE ${hours}`);
    this.circumstance = `Your statement works in UTC, but here the session's time zone was ${Math.abs(hours)} hours ${hours < 0 ? 'behind' : 'ahead of'} UTC. PostgreSQL reads a timestamp without a time zone, such as the result of \`now() AT TIME ZONE 'UTC'\`, as local time.`;
  }

  /** Sends a request, and returns its reply. */
  async send(request: Request): Promise<Row[]> {
    const { sql, values = [] } = request;
    const reply = await (sql
      ? this.db.query(sql, values)
      : runSql(this.connection, this.answer, values));
    await this.record(request, reply, this.db);
    return reply;
  }

  /** Sends the learner's statement as `second`, while the transaction of `first` is still open. */
  async sendDuring(first: Request, second: Request): Promise<void> {
    const { db, connection, answer, rows } = this;
    const { table, show } = this.task;
    const { who, token, values = [] } = second;
    const compete = async (other: Queries) => {
      await this.record(first, await other.query(first.sql!, first.values), other);
      Object.assign(rows.at(-1)!, { aside: '(not yet committed)', storage: undefined });
    };
    const send = db.server ? overlap : simulateOverlap;
    const reply = await send({ db, table, compete, connection, answer, values });
    this.hasOverlap = true;
    rows.push(
      { atMs: 0, who, token, to: table, says: 'starts your statement on another connection' },
      { atMs: 0, who: first.who, to: table, says: 'commits', storage: show(this.row) },
    );
    await this.record(second, reply, db);
  }

  private async record(request: Request, reply: Row[], from: Queries): Promise<void> {
    const { table, show, changedOthers } = this.task;
    const { who, token, describe } = request;
    const [after, others] = await this.read(from);
    const { problem, violation, ...outcome } = describe(this.row, after, reply);
    const row: TraceRow = { atMs: 0, who, token, to: table, storage: show(after), ...outcome };
    this.rows.push(row);
    this.row = after;
    if (!isEqual(others, this.others)) {
      row.violation = 'The statement has also changed another row.';
      throw new RunFailed(changedOthers);
    }
    if (problem) {
      row.violation = violation;
      throw new RunFailed(problem);
    }
  }

  private async read(from: Queries): Promise<[target: Row, others: Row[]]> {
    const { table, target, columns } = this.task;
    const [row = {}] = await from.query(`SELECT ${columns} FROM ${table} WHERE ${target}`);
    return [row, await from.query(`SELECT * FROM ${table} WHERE NOT (${target}) ORDER BY 1`)];
  }
}

const SNAPSHOT =
  "Your statement works on its own, but here it overlapped another transaction, and a read that doesn't lock the row still sees the values from before that transaction.";
const SIMULATED =
  'The overlap was simulated, because PostgreSQL on a page has only one connection.';

/** Returns the verdict on an answer, for which it starts a new server. */
export async function judgeSql(task: SqlTask, sql: unknown): Promise<Verdict> {
  const answer = readSql(sql, task.parameters);
  return withPostgres((db) =>
    withConnection(db, async (connection) => {
      await db.query(task.schema);
      const note = db.server ? '' : ` ${SIMULATED}`;
      for (const steps of task.runs) {
        const run = new SqlRun(task, db, connection, answer);
        try {
          await run.reset();
          await steps(run);
        } catch (error) {
          if (!(error instanceof RunFailed)) throw error;
          const circumstance = run.hasOverlap ? SNAPSHOT + note : run.circumstance;
          const cause = circumstance ? ` ${circumstance}` : noteOnOmission(answer);
          const failure = failed(error.message + cause, timeline({ rows: run.rows }));
          return withNoteOnInvisible(failure, answer.sql);
        }
      }
      return passed(
        `${task.success} It was also right when it overlapped another transaction.${note}`,
      );
    }),
  );
}
