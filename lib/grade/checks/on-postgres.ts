import { asItLooks, findInvisible } from '../../race/core/invisible';
import { createShop, type Shop } from '../../real/importer/shop';
import type { Database, Queries, Row } from '../../real/servers/database';
import { startPostgres } from '../../real/servers/postgres';
import { quote, quoteValue } from './message';
import { SetupError, UnreadableAnswer, type Verdict } from './question';

/** Runs the learner's statement, with these values for `$1`, `$2`, … */
export type Statement = (...values: unknown[]) => Promise<Row[]>;

/**
 * Calls `judge` with a new PostgreSQL server and returns its verdict, so that nothing the learner
 * did earlier affects the check.
 *
 * @throws a `SetupError` if the server fails, because that says nothing about the answer
 */
export async function withPostgres(
  judge: (postgres: Database) => Promise<Verdict>,
): Promise<Verdict> {
  try {
    const postgres = await startPostgres('PostgreSQL for a check');
    return await judge(postgres).finally(postgres.end);
  } catch (cause) {
    if (cause instanceof UnreadableAnswer) throw cause;
    throw new SetupError(
      `${cause instanceof Error ? cause.message : cause}\nThe check's database failed, so your answer wasn't judged.`,
      { cause },
    );
  }
}

/** On a page, each database is a schema, so this puts that schema in the place of `public`. */
export async function inOwnSchema(db: Queries, sql: string): Promise<string> {
  const publicSchema = /(?<=(schema\w*|search_path)\s*(=|to)?\s*['"]?)public\b|\bpublic(?="?\.)/gi;
  if (!sql.match(publicSchema)) return sql;
  const [{ schema }] = await db.query('SELECT current_schema() AS schema');
  return sql.replace(publicSchema, schema);
}

/**
 * Finds a column that the learner has renamed. It returns the only column whose name, in lowercase,
 * contains one of the words, or `undefined` if there isn't exactly one such column.
 */
export function findAlias(row: Row, ...words: string[]): string | undefined {
  const matches = Object.keys(row).filter((column) =>
    words.some((word) => column.toLowerCase().includes(word)),
  );
  return matches.length === 1 ? matches[0] : undefined;
}

/** Adds a note to a failure if the statement has an invisible character inside quotes, where it counts. */
export function withNoteOnInvisible(verdict: Verdict, sql: string): Verdict {
  const found = verdict.result === 'failed' && findInvisible(sql, 'SQL');
  return found ? { ...verdict, message: `${verdict.message} ${found.note}` } : verdict;
}

/**
 * Creates a check for an answer in SQL, which calls `judge` with the statement, a new shop
 * database and the statement's text.
 */
export function anSqlStatement(
  judge: (statement: Statement, shop: Shop, sql: string) => Promise<Verdict>,
) {
  return async (answer: unknown): Promise<Verdict> => {
    const sql = typeof answer === 'string' ? asItLooks(answer) : answer;
    if (typeof sql !== 'string' || sql.trim() === '') {
      throw new UnreadableAnswer(
        `Your answer is ${quoteValue(sql)}, but it has to be a string that contains an SQL statement.`,
      );
    }
    const verdict = await withPostgres(async (postgres) => {
      const shop = await createShop(postgres);
      return judge((...values) => run(shop, sql, values), shop, sql).finally(shop.end);
    });
    return withNoteOnInvisible(verdict, sql);
  };
}

async function run(shop: Shop, sql: string, values: unknown[]): Promise<Row[]> {
  if (values.length > 0 && !sql.includes('$1')) {
    throw new UnreadableAnswer(
      "Your statement doesn't use `$1`. The check passes your token in that parameter, and tries several tokens.",
    );
  }
  try {
    return await shop.query(await inOwnSchema(shop, sql), values.length > 0 ? values : undefined);
  } catch (error) {
    // PostgreSQL's own errors have a severity. Any other error means that the connection failed.
    if (!('severity' in Object(error))) throw error;
    throw new UnreadableAnswer(
      `PostgreSQL reported an error for your statement: ${quote((error as Error).message)}`,
    );
  }
}
