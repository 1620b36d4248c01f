import type { Client, DatabaseError, QueryConfig, QueryResult, QueryResultRow } from 'pg';
import { RaceError } from '../core/errors';
import type { Reply } from '../core/resource';
import { connectionError } from '../node/driver';

export type Driver = typeof import('pg');

/** A list if the query has several statements. */
export type Result = QueryResult | QueryResult[];

export type Answer = (reply: Reply<Result>) => void;

const CONNECT_TIMEOUT_MS = 30_000;

/** A real connection. It serves run after run, because a new one costs as much as many queries. */
export class Session {
  pid = 0;
  /** `I` if idle, `T` in a transaction, `E` in one that has failed. */
  status = 'I';
  /** The simulated time that its `now()` gives, if it has been set. */
  nowMs?: number;
  /** A client may have left something in the session, such as a setting or an advisory lock. */
  hasState = false;

  readonly #client: Client;
  #previous: Promise<unknown> = Promise.resolve();
  #onReady = (): void => {};
  #isBroken = false;

  /** @param settings made at start-up, so that DISCARD ALL keeps them */
  constructor(
    private readonly driver: Driver,
    private readonly address: URL,
    settings: Record<string, string>,
  ) {
    const url = new URL(address);
    const flags = Object.entries(settings).map(
      ([name, value]) => `-c ${name}=${value.replace(/[\\ ]/g, '\\$&')}`,
    );
    // A parameter of the URL would override the setting, and query_timeout runs on the real clock.
    for (const name of [...Object.keys(settings), 'query_timeout']) url.searchParams.delete(name);
    url.searchParams.set('options', [url.searchParams.get('options'), ...flags].join(' '));
    this.#client = new driver.Client({
      connectionString: url.href,
      connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
    });
    const onBroken = (): void => {
      this.#isBroken = true;
      this.#onReady();
    };
    this.#client.on('error', onBroken).on('end', onBroken);
    this.#client.connection.on('backendKeyData', ({ processID }) => (this.pid = processID));
    this.#client.connection.on('readyForQuery', ({ status }) => {
      this.status = status;
      this.#onReady();
    });
  }

  /** This is a guess, but only the speed of the search depends on it. */
  get mayHoldLocks(): boolean {
    return this.status !== 'I' || this.hasState;
  }

  /** Connects, and throws an error that names the server if that fails. */
  async open(): Promise<this> {
    try {
      await this.#client.connect();
    } catch (error) {
      const refusal = connectionError('PostgreSQL', this.address, error);
      if (!refusal.message.includes('unsupported startup parameter')) throw refusal;
      throw new RaceError(
        `${refusal.message}. This looks like a connection pooler such as PgBouncer. race needs ` +
          'sessions of its own, so give it the URL of a direct connection to PostgreSQL.',
      );
    }
    return this;
  }

  /** Rejects only if the connection is broken: a client must never get to catch that. */
  send(query: QueryConfig): Promise<Reply<Result>> {
    const reply = this.#previous.then(() => this.#sendNow(query));
    this.#previous = reply.catch(() => {});
    return reply;
  }

  /** Runs a statement of our own. */
  async rows<Row extends QueryResultRow>(query: string | QueryConfig): Promise<Row[]> {
    const reply = await this.send(typeof query === 'string' ? { text: query } : query);
    if ('error' in reply) throw reply.error;
    return [reply.value].flat().at(-1)!.rows;
  }

  /** Runs a statement of our own that may fail, and returns the SQLSTATE code of its error. */
  async errorCodeOf(text: string): Promise<string | undefined> {
    const reply = await this.send({ text });
    return 'error' in reply ? String((reply.error as DatabaseError).code) : undefined;
  }

  /** Runs some work in a transaction or a savepoint, and then rolls it back. */
  async rehearse<Value>(work: () => Promise<Value>): Promise<Value> {
    const isNested = this.status !== 'I';
    await this.errorCodeOf(isNested ? 'SAVEPOINT rehearsal' : 'BEGIN');
    try {
      return await work();
    } finally {
      await this.errorCodeOf(isNested ? 'ROLLBACK TO rehearsal; RELEASE rehearsal' : 'ROLLBACK');
    }
  }

  /** Does on the server what closing the connection would do. */
  async discard(): Promise<void> {
    if (this.status !== 'I') await this.rows('ROLLBACK');
    await this.rows('DISCARD ALL');
    this.nowMs = undefined;
    this.hasState = false;
  }

  /** Closes the connection. */
  end(): Promise<void> {
    return this.#client.end();
  }

  #sendNow(query: QueryConfig): Promise<Reply<Result>> {
    return new Promise((resolve, reject) => {
      // We pass a copy, because pg writes the callback into the object.
      this.#client.query({ ...query }, (error, value) => {
        const finish = (): void => {
          this.#onReady = () => {};
          if (!this.#isBroken) return resolve(error ? { error } : { value });
          reject(
            new RaceError(
              `The connection to PostgreSQL at ${this.address.host} failed in mid-search: ${error}`,
            ),
          );
        };
        // The server reports an error first, and releases the transaction's locks afterwards.
        if (error instanceof this.driver.DatabaseError && !this.#isBroken) this.#onReady = finish;
        else finish();
      });
    });
  }
}
