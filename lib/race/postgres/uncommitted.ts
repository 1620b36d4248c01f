// Runs a query in an explicit transaction that stands for its implicit one, so that it can commit
// slowly. Only the server knows whether a query writes, so we try any query and then ask.
import type { Autocommit, Pending, Reply, Uncommitted } from '../core/resource';
import type { Effects, Trait } from './effects';
import type { Monitor } from './monitor';
import type { Answer, Result, Session } from './session';

/** The error of statements such as VACUUM, which refuse to run in a transaction. */
const NEEDS_NO_TRANSACTION = '25001';
/** The error of statements such as LOCK, which refuse to run outside a transaction. */
const NEEDS_TRANSACTION = '25P01';
const MAY_WRITE: Trait[] = ['writes', 'changesSchema', 'changesSequence'];

/**
 * What the open transaction of session $1 has done, judged by its locks. Every write takes a stronger
 * lock than a read does, or a transaction id. A table that the transaction itself has created isn't
 * in our view of pg_class yet, so nobody waits for it.
 */
const FIND_WRITE = `
  SELECT bool_or(locktype = 'transactionid' OR (locktype = 'relation' AND mode <> 'AccessShareLock'))::text AS wrote,
    bool_or(locktype = 'advisory')::text AS advisory,
    bool_or(mode = 'AccessExclusiveLock' AND relkind IS NOT NULL)::text AS excludes
  FROM pg_locks LEFT JOIN pg_class ON pg_class.oid = relation WHERE pid = $1`;

/** One query on a client's connection. */
export interface QueryOnConnection {
  effects: Effects;
  /** Returns the connection's session while the query's transaction is open. */
  session(): Session | undefined;
  send(answer: Answer): Promise<void>;
  commit(answer: Answer): Promise<void>;
}

/** Queries with the same text have the same `Effects` object during a search. */
const statements = new WeakMap<Effects, Autocommit['statement']>();

/** Returns what the search has learned about the queries with these effects. */
export function statementOf(effects: Effects): Autocommit['statement'] {
  if (!statements.has(effects)) statements.set(effects, { neverWrites: false });
  return statements.get(effects)!;
}

/** Notes a query that always fails by itself, although it would succeed in our transaction. */
export function noteReply(effects: Effects, reply: Reply): void {
  if (codeOf(reply) === NEEDS_TRANSACTION) statementOf(effects).neverWrites = true;
}

function codeOf(reply: Reply): unknown {
  return 'error' in reply ? Object(reply.error).code : undefined;
}

/** A query whose commit is held back. */
export class UncommittedQuery implements Uncommitted {
  #reply?: Reply<Result>;
  /** The final reply, if the commit had to be made before the search asked for it. */
  #earlyReply?: Reply<Result>;

  constructor(
    private readonly query: QueryOnConnection,
    private readonly admin: Session,
    private readonly monitor: Monitor,
  ) {}

  get isOpen(): boolean {
    return this.query.session() !== undefined;
  }

  /** Sends the query, whose transaction must have begun. */
  send(answer: Answer): Promise<void> {
    return this.query.send((reply) => answer((this.#reply = reply)));
  }

  /** Asks the server which writes and locks the query's transaction has. */
  async findPending(): Promise<Pending> {
    const session = this.query.session();
    if (!session || 'error' in this.#reply!) return 'nothing';
    const question = { name: 'write', text: FIND_WRITE, values: [session.pid] };
    const [row] = await this.admin.rows<Record<string, string>>(question);
    const { effects } = this.query;
    // The server doesn't say whether an advisory lock is the transaction's or the session's.
    const locksItself = [...effects.events].some((event) => /^call pg_.*advisory_xact/.test(event));
    if (row.excludes === 'true') return 'exclusive';
    if (row.wrote === 'true' || (row.advisory === 'true' && locksItself)) return 'write';
    // A function may write only under some condition, so one call of it proves nothing.
    const mayWrite = locksItself || MAY_WRITE.some((trait) => effects.has(trait));
    if (!mayWrite) statementOf(effects).neverWrites = true;
    return 'nothing';
  }

  /** Returns whether another statement waits for the commit. */
  isBlocking(): boolean {
    const session = this.query.session();
    return session !== undefined && this.#reply !== undefined && this.monitor.isBlocking(session);
  }

  /** Commits, and answers with the query's reply, or with the error of the commit. */
  async commit(answer: Answer): Promise<void> {
    if (this.#earlyReply) return answer(this.#earlyReply);
    const reply = this.#reply!;
    if (codeOf(reply) === NEEDS_NO_TRANSACTION) {
      await this.query.commit(() => {});
      return this.query.send(answer);
    }
    return this.query.commit((commit) => answer('error' in commit ? commit : reply));
  }

  /** Commits for a property's query, because no move is made while a property waits. */
  async commitIfBlocking(): Promise<void> {
    if (this.isBlocking()) await this.commit((reply) => (this.#earlyReply = reply));
  }
}
