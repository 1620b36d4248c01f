// A pg client without a socket, whose queries become requests to the scheduler.
// Undocumented: This file relies on pg's `_queryable`, `_ending` and `_types`.
import type { EventEmitter } from 'node:events';
import type { ClientConfig, CustomTypesConfig, QueryConfig, QueryResult } from 'pg';
import { ConnectionLost } from '../core/faults';
import { count, formatValue } from '../core/format';
import { AUTOCOMMIT } from '../core/recorder';
import type { Autocommit, Reply, Request } from '../core/resource';
import { changedNothing } from './changes';
import type { Effects } from './effects';
import { readsAndWrites } from './query-checker';
import type { Answer, Driver } from './session';
import { analyse } from './statements';
import { noteReply } from './uncommitted';
import { fingerprint } from '../core/fingerprint';

type Callback = (error?: unknown, result?: unknown) => void;

/** A connection as one client sees it in one run. */
export interface Connection {
  /** It has been used, and not closed. */
  readonly isOpen: boolean;
  /** `I` if idle, `T` in a transaction, `E` in a transaction that has failed. */
  readonly status: string;
  send(query: QueryConfig, answer: Answer): Promise<void>;
  /** Whether nobody else could tell that this query has been sent, if it were sent now. */
  isLocal(text: string): boolean;
  /** Records that the client has given up the connection, which stays open on the server. */
  abandon(): void;
  /** Opens a transaction that stands for the next query's implicit one, unless one is open. */
  beginImplicitly(): Promise<void>;
  /** Commits the transaction that `beginImplicitly` opened, if it opened one. */
  commitImplicitly(answer: Answer): Promise<void>;
  /** Returns the means to send a query now, and to commit it in a later step. */
  autocommitOf?(query: QueryConfig): Autocommit;
  close(): Promise<void>;
}

/** What the pg clients of one simulated process have in common. */
export interface ClientOwner {
  submit(request: Request): void;
  effectsOf(text: string): Effects;
  /** Registers a new client, and returns its connection. */
  adopt(client: ScheduledClient, config: ClientConfig): Connection;
  /** Records that pg would have ended the process. */
  exit(reason: string): void;
}

export interface ScheduledClient extends EventEmitter {
  /** The client is using a session on the server. */
  readonly hasSession: boolean;
  /** Ends that session. The client only notices when it sends its next query. */
  dropSession(): Promise<void>;
}

interface Config extends ClientConfig {
  owner: ClientOwner;
}

/** The fields that pg reads from a query object, apart from its name, text and values. */
const QUERY_FIELDS = [
  'types',
  'rowMode',
  'rows',
  'binary',
  'queryMode',
  'callback',
  'query_timeout',
  'submit',
];

const exitReasonFor = (emitter: string, example: string): string =>
  `pg emits 'error' on ${emitter} when the connection is lost. Nobody listened for that event, so ` +
  `the process would exit. Add a listener with ${example}.on('error', …).`;

/** Returns a subclass of the project's pg `Client`, whose queries go to the scheduler. */
export function scheduledClientClass(driver: Driver): new (config: Config) => ScheduledClient {
  // This type leaves out pg's many overloads, which the methods below serve all at once.
  const Base = driver.Client as unknown as new (
    config: ClientConfig,
  ) => EventEmitter & { _types: CustomTypesConfig };

  return class extends Base implements ScheduledClient {
    /** The pool discards a client that isn't queryable or that is ending. */
    _queryable = true;
    _ending = false;
    readonly #owner: ClientOwner;
    readonly #connection: Connection;
    readonly #namedQueries = new Map<string, string>();
    #unanswered = 0;
    /** Whether a transaction will be open when all the unanswered queries have run. */
    #expectsTransaction = false;
    /** The request that is still on its way, although the client has given up the connection. */
    #delayed?: Request;

    constructor(config: Config) {
      super(config);
      this.#owner = config.owner;
      this.#connection = config.owner.adopt(this, config);
    }

    get hasSession(): boolean {
      return !this.#delayed && this.#connection.isOpen;
    }

    /** The server keeps the session of a delayed request until that request has arrived. */
    async dropSession(): Promise<void> {
      if (!this.#delayed) await this.#connection.close();
    }

    connect(callback?: Callback): Promise<unknown> | undefined {
      return callbackOrPromise(callback, (done) => process.nextTick(done));
    }

    query(textOrConfig: string | QueryConfig, ...rest: unknown[]): Promise<unknown> | undefined {
      const query = this.#queryOf(textOrConfig, rest.find(Array.isArray));
      const callback = [...rest, Reflect.get(query, 'callback')].find(
        (arg): arg is Callback => typeof arg === 'function',
      );
      return callbackOrPromise(callback, (done) => {
        const error = this.#errorBeforeSending(query);
        if (error) return process.nextTick(done, error);
        if (this.#unanswered === 0) this.#expectsTransaction = this.#connection.status !== 'I';
        const effects = this.#owner.effectsOf(query.text);
        const commitsItself = !this.#expectsTransaction && !effects.has('controlsTransaction');
        this.#expectsTransaction =
          analyse(query.text).leavesTransactionOpen ?? this.#expectsTransaction;
        if (commitsItself && readsAndWrites(effects)) return this.#submitWithCommit(query, done);
        const request = this.#requestFor(query, done);
        if (commitsItself) this.#allowSlowCommit(request, query);
        this.#owner.submit(request);
      });
    }

    /** Closing is a step of its own, because it releases the session's locks. */
    end(callback?: Callback): Promise<unknown> | undefined {
      this._ending = true;
      return callbackOrPromise(callback, (done) => {
        if (!this.hasSession) return process.nextTick(done);
        const request: Request = {
          command: 'close',
          connection: this,
          send: async (answer) => {
            if (!this.#isCutOff(request)) await this.#connection.close();
            answer({ value: undefined });
          },
          deliver: () => {
            this.emit('end');
            done();
          },
          ...this.#faultsOf(() => request),
          changedNothing: () => true,
          describe: () => 'closes its connection',
          describeReply: () => 'done',
        };
        this.#owner.submit(request);
      });
    }

    getTransactionStatus(): string {
      return this.#connection.status;
    }

    ref(): void {}

    unref(): void {}

    #queryOf(textOrConfig: string | QueryConfig, values?: unknown[]): QueryConfig {
      const config = typeof textOrConfig === 'string' ? { text: textOrConfig } : textOrConfig;
      const query: QueryConfig = { text: config.text };
      // Each field is read by name, because it may be a getter on the prototype.
      for (const field of QUERY_FIELDS) {
        const value: unknown = Reflect.get(config, field);
        if (value !== undefined) Reflect.set(query, field, value);
      }
      // The name is left out, since pg would remember a statement that the next reset discards.
      const { name } = config;
      if (name) this.#namedQueries.set(name, (query.text ??= this.#namedQueries.get(name)!));
      query.values = (values ?? config.values)?.slice();
      query.types ??= this._types;
      return query;
    }

    #errorBeforeSending({ text }: QueryConfig): Error | undefined {
      if (!this._queryable) return new ConnectionLost();
      if (this._ending) return new Error("The client has been closed, so it can't send a query.");
      if (typeof text === 'string') return undefined;
      return new TypeError('A query must be a string, or an object whose text is a string.');
    }

    /**
     * On a real server, two `INSERT … WHERE NOT EXISTS` can both read before either has committed.
     * To reach that state, we make the query's transaction explicit and commit it in a second step.
     */
    #submitWithCommit(query: QueryConfig, done: Callback): void {
      let outcome: { error: unknown; result: unknown };
      const request = this.#requestFor(
        query,
        (error, result) => (outcome = { error, result }),
        async (answer) => {
          // Nobody would commit for a delayed query, so it runs in a single step.
          if (!this.#delayed) await this.#connection.beginImplicitly();
          await this.#connection.send(query, answer);
        },
      );
      const commit = this.#requestFor(
        { text: 'COMMIT' },
        (error) => (error ? done(error) : done(outcome.error, outcome.result)),
        (answer) => this.#connection.commitImplicitly(answer),
      );
      commit.describe = () => AUTOCOMMIT;
      this.#owner.submit(request);
      this.#owner.submit(commit);
    }

    #allowSlowCommit(request: Request, query: QueryConfig): void {
      const autocommit = this.#connection.autocommitOf?.(query);
      Object.defineProperty(request, 'autocommit', {
        get: () => (this.#isCutOff(request) ? undefined : autocommit),
      });
    }

    #requestFor(
      query: QueryConfig,
      done: Callback,
      send = (answer: Answer): Promise<void> => this.#connection.send(query, answer),
    ): Request {
      this.#unanswered += 1;
      const connection = this.#connection;
      const request: Request = {
        command: analyse(query.text).keyword,
        connection: this,
        send: async (answer) =>
          this.#isCutOff(request) ? answer({ error: new ConnectionLost() }) : send(answer),
        deliver: (reply) => {
          noteReply(this.#owner.effectsOf(query.text), reply);
          this.#deliver(reply, done);
        },
        ...this.#faultsOf(() => request),
        get isLocal() {
          return connection.isLocal(query.text);
        },
        replyFingerprint: fingerprintOfReply,
        changedNothing: (reply) => changedNothing(this.#owner.effectsOf(query.text), reply),
        describe: () =>
          `${query.text} ${query.values?.length ? formatValue(query.values) : ''}`.trim(),
        describeReply: describeResult,
      };
      return request;
    }

    #faultsOf(request: () => Request): Pick<Request, 'delay' | 'dropConnection'> {
      return {
        delay: () => {
          this.#delayed ??= request();
          this.#connection.abandon();
        },
        dropConnection: async () => {
          if (!this.#isCutOff(request())) await this.#connection.close();
        },
      };
    }

    /** pg sends one query at a time, so those behind a delayed query never leave the client. */
    #isCutOff(request: Request): boolean {
      return this.#delayed !== undefined && this.#delayed !== request;
    }

    #deliver(reply: Reply, done: Callback): void {
      this.#unanswered -= 1;
      if ('value' in reply) return done(null, reply.value);
      if (reply.error instanceof ConnectionLost && this._queryable) {
        this._queryable = false;
        const exitReason = this._ending ? undefined : this.#emitError(reply.error);
        if (exitReason) return this.#owner.exit(exitReason);
        process.nextTick(() => this.emit('end'));
      }
      done(reply.error);
    }

    /** Like pg, emits 'error' before any query fails. Returns a reason if that ends the process. */
    #emitError(error: Error): string | undefined {
      if (this.listenerCount('error') === 0) {
        return exitReasonFor('a client from pool.connect()', 'client');
      }
      try {
        this.emit('error', error);
        return undefined;
      } catch (thrown) {
        // The pool passes on the error of an idle client. Node wraps an error from another realm.
        if (thrown !== error && Reflect.get(Object(thrown), 'context') !== error) throw thrown;
        return exitReasonFor('the pool of an idle client', 'pool');
      }
    }
  };
}

function callbackOrPromise(
  callback: Callback | undefined,
  start: (done: Callback) => void,
): Promise<unknown> | undefined {
  if (callback) return void start(callback);
  return new Promise((resolve, reject) =>
    start((error, result) => (error ? reject(error) : resolve(result))),
  );
}

function describeResult(result: unknown): string {
  const last = [result].flat().at(-1) as QueryResult | undefined;
  if (!last) return 'done';
  const { command, fields, rows, rowCount } = last;
  if (rows.length > 0 && fields.length > 0) return rows.map((row) => formatValue(row)).join(', ');
  // This is also the reply to a COMMIT after an error.
  if (command === 'ROLLBACK') return 'rolled back';
  return rowCount === null ? 'done' : count(rowCount, 'row');
}

/** Leaves out pg's parsers and the ids of tables and types, which a reset may create anew. */
function fingerprintOfReply(reply: Reply): string | undefined {
  if ('error' in reply) {
    const error = Object(reply.error);
    return fingerprint({ ...error, message: error.message });
  }
  const results = [reply.value].flat() as QueryResult[];
  return fingerprint(
    results.map(({ command, rowCount, fields, rows }) => [
      command,
      rowCount,
      fields.map(({ name }) => name),
      rows,
    ]),
  );
}
