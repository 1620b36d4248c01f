// Runs a pair of queries on two real connections. It uses only pg, and none of race's code.
import { Client, DatabaseError, type Pool } from 'pg';
import { type Pair, type Query, queryOf, RESET, TABLES } from './postgres-pairs';

export type Name = 'A' | 'B';

/**
 * With `none`, the first query commits before the second is sent. With `first`, it commits once the
 * second has finished or is blocked. With `both`, the second query commits even later.
 */
export type HeldCommits = 'none' | 'first' | 'both';

type Queryable = Client | Pool;

const FIND_RELATIONS = `
  SELECT relname, relkind FROM pg_class
  WHERE relnamespace = 'public'::regnamespace AND (relkind = 'r' OR relname = 'extra_index')
  ORDER BY relname`;

/** Sends a query, and describes its reply or its error code. */
export async function replyTo(db: Queryable, text: string, values?: number[]): Promise<string> {
  try {
    return [await db.query(text, values)]
      .flat()
      .map(({ command, rowCount, rows }) => `${command} ${rowCount} ${JSON.stringify(rows)}`)
      .join('; ');
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error;
    return `error ${error.code}`;
  }
}

/** Describes the end of a run: both replies, and the contents of every table. */
export async function outcomeOf(db: Queryable, replies: Record<string, unknown>): Promise<string> {
  const parts = (await db.query(FIND_RELATIONS)).rows.map(({ relname, relkind }) =>
    relkind === 'r'
      ? `'${relname}:', (SELECT string_agg(t::text, '' ORDER BY t::text) FROM ${relname} t)`
      : `'${relname}'`,
  );
  const [{ contents }] = (await db.query(`SELECT concat_ws(' ', ${parts}) AS contents`)).rows;
  return `A: ${replies.A} | B: ${replies.B} | ${contents}`;
}

/** Has a connection for each of the two queries, and a third that prepares and watches them. */
export class Overlapper {
  /** A query of the installed pair has had to wait for a lock. */
  hasWaited = false;
  readonly #admin: Client;
  readonly #first: Client;
  readonly #second: Client;
  #pids: number[] = [];

  constructor(url: string) {
    [this.#admin, this.#first, this.#second] = [url, url, url].map((each) => new Client(each));
  }

  async connect(): Promise<void> {
    await this.#admin.connect();
    for (const client of [this.#first, this.#second]) {
      await client.connect();
      this.#pids.push((await client.query('SELECT pg_backend_pid() AS pid')).rows[0].pid);
    }
    // Only the first query's commit can close a cycle of waits. A server's victim depends on timing,
    // and these settings make it the statement that closed the cycle, which is race's stated choice.
    await this.#first.query("SET deadlock_timeout = '1ms'");
    await this.#second.query("SET deadlock_timeout = '1h'");
  }

  async end(): Promise<void> {
    await Promise.all([this.#admin, this.#first, this.#second].map((client) => client.end()));
  }

  /** Replaces the database's schema with that of a pair. */
  async install({ definitions, isolation }: Pair): Promise<void> {
    this.hasWaited = false;
    const empty = 'DROP SCHEMA public CASCADE; CREATE SCHEMA public';
    await this.#admin.query([empty, TABLES, ...definitions].join(';'));
    for (const client of [this.#first, this.#second]) {
      await client.query(`SET default_transaction_isolation = '${isolation}'`);
    }
  }

  /** Returns the outcomes of the installed pair, with A going first and with B going first. */
  async outcomes(pair: Pair, held: HeldCommits): Promise<string[]> {
    const outcomes: string[] = [];
    for (const [first, second] of ['AB', 'BA'] as Iterable<Name>[]) {
      if (held !== 'none' && pair[first].mustRunAlone) continue;
      if (held === 'both' && pair[second].mustRunAlone) continue;
      await this.#admin.query(RESET);
      const replies = await this.#play(pair[first], pair[second], held);
      outcomes.push(await outcomeOf(this.#admin, { [first]: replies[0], [second]: replies[1] }));
    }
    return outcomes;
  }

  async #play(first: Query, second: Query, held: HeldCommits): Promise<string[]> {
    let firstReply = await start(this.#first, first, held !== 'none');
    const pending = start(this.#second, second, held === 'both');
    if (held !== 'none') {
      await this.#untilDoneOrBlocked(pending, this.#pids);
      const committed = commit(this.#first, firstReply);
      // A deferred constraint can make the first commit wait for the second.
      if (held === 'both') {
        await this.#untilDoneOrBlocked(committed, this.#pids.toReversed());
        const secondReply = await commit(this.#second, await pending);
        return [await committed, secondReply];
      }
      firstReply = await committed;
    }
    return [firstReply, await pending];
  }

  async #untilDoneOrBlocked(work: Promise<unknown>, [holder, waiter]: number[]): Promise<void> {
    const isDone = work.then(() => true);
    const text = `SELECT ${holder} = ANY (pg_blocking_pids(${waiter})) AS "isBlocked"`;
    for (;;) {
      const { isBlocked } = (await this.#admin.query(text)).rows[0];
      this.hasWaited ||= isBlocked;
      if (await Promise.race([isDone, isBlocked])) return;
    }
  }
}

async function start(client: Client, { text, values }: Query, isHeld: boolean): Promise<string> {
  if (isHeld) await client.query('BEGIN');
  const reply = await replyTo(client, text, values);
  // The server reports an error before it releases the locks, so this also waits for their release.
  if (reply.startsWith('error')) await client.query('ROLLBACK');
  return reply;
}

/** If the commit of a single query fails, the client gets that error instead of the query's reply. */
async function commit(client: Client, reply: string): Promise<string> {
  const committed = await start(client, queryOf('COMMIT'), false);
  return committed.startsWith('error') ? committed : reply;
}
