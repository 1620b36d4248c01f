import type { QueryConfig } from 'pg';
import { annotateSqlError } from '../core/invisible';
import { RaceError } from '../core/errors';
import { ConnectionLost } from '../core/faults';
import { shorten } from '../core/format';
import { START_MS } from '../core/globals';
import type { Inspector, ReadLog, Reply, Scheduler, Uncommitted } from '../core/resource';
import { changedNothing, readsClock } from './changes';
import type { Connection } from './client';
import { Contents } from './contents';
import { type Protection, protectData } from './copies';
import { CopyStore } from './copy-store';
import type { Effects } from './effects';
import { hideCopies, withUnqualifiedLists } from './hidden-copies';
import { PostgresInspector } from './inspector';
import { Monitor } from './monitor';
import { loadParser } from './parser';
import { claimDatabase, describeRealClock, rehearseScripts, type Script } from './preflight';
import { QueryChecker } from './query-checker';
import { Rehearsal } from './rehearsal';
import { type Answer, type Driver, type Result, Session } from './session';
import * as sql from './sql';
import { analyse } from './statements';
import { StoredCode } from './stored-code';
import { Ties } from './ties';
import { type QueryOnConnection, statementOf, UncommittedQuery } from './uncommitted';

export interface PostgresOptions {
  /** SQL that runs once, before the first reset. In its tables, `DEFAULT now()` is simulated. */
  schema?: string;
  /** Accepts defaults, views and functions that read the real clock, if no decision depends on them. */
  allowRealTime?: boolean;
  /** The most connections that each client's pool may open. As in pg, the default is 10. */
  max?: number;
  /** Says that nobody needs the rows of this database, so that race makes no copy of them. */
  disposable?: boolean;
}

/** A property or a reset must not wait for a client's lock, because no client moves meanwhile. */
const LOCK_TIMEOUT = '5s';

/** The state of one client's connection. It borrows a session from its first query on. */
interface Link {
  client?: string;
  session?: Session;
  isClosed: boolean;
  /** The client has given up the connection, but a delayed request is still on its way. */
  isAbandoned?: boolean;
  /** Its latest query was a BEGIN that `isLocal` accepted. */
  hasOnlyBegun?: boolean;
  /** The open transaction stands for the implicit transaction of a single query. */
  isImplicit?: boolean;
  /** The connection closed while that query was waiting, so the server commits it unasked. */
  mustCommit?: boolean;
  /** A timeout that the client has set, and that would end a wait for a lock. */
  timeout?: string;
}

/** The real server, and the sessions that race has on it. */
export class PostgresServer {
  /** A query has read the simulated clock. */
  hasReadClock = false;
  /** Looks at locks and sets the clock. */
  #admin!: Session;
  /** Runs the reset and the properties. */
  #observer!: Session;
  #monitor!: Monitor;
  #contents!: Contents;
  #checker!: QueryChecker;
  #protection?: Protection;
  #hiding: ReturnType<typeof hideCopies>;
  #settings: Record<string, string> = {};
  readonly #sessions: Session[] = [];
  readonly #spare: Session[] = [];
  /** The links that have a session. */
  readonly #links = new Set<Link>();
  /** All the links of the current run, in the order of their creation. */
  #linksOfRun: Link[] = [];
  /** The query of the current run whose commit is slow. */
  #uncommitted?: UncommittedQuery;
  /** Follows the queries of the current run, including those of the properties. */
  #ties = new Ties();
  /** The names of the columns that hold timestamps. */
  #timestamps: { name: string }[] = [];
  #clockMs = START_MS;
  #hasClock = false;
  #hasBeenReset = false;
  #isClosed = false;

  constructor(
    private readonly driver: Driver,
    private readonly address: URL,
    private readonly scheduler: Scheduler,
    private readonly resetSql: string,
    private readonly options: PostgresOptions,
  ) {}

  /** Connects and makes every check that can refuse the database. It changes none of its data. */
  async open(): Promise<void> {
    try {
      await loadParser();
      this.#admin = await this.#openSession({});
      this.#monitor = new Monitor(this.#admin, this.#sessions, this.scheduler);
      this.#contents = new Contents(this.#admin, this.scheduler);
      const { settings, hasUuidv7 } = await claimDatabase(this.#admin, this.scheduler);
      this.#settings = settings;
      await this.#admin.rows(`SET lock_timeout = '${LOCK_TIMEOUT}'`);
      const createClock = this.#admin.rows(sql.createClock(hasUuidv7));
      await explain(`Creating the schema ${sql.SCHEMA}`, createClock);
      this.#hasClock = true;
      this.#observer = await this.#openSession({ ...settings, lock_timeout: LOCK_TIMEOUT });
      this.#checker = new QueryChecker(this.#observer, this.scheduler);
      const storedCode = await rehearseScripts(this.#scripts(), this.#observer, this.#checker);
      const problem =
        !this.options.allowRealTime && (await describeRealClock(storedCode, this.#observer));
      if (problem) throw new RaceError(problem);
      const store = await CopyStore.open(this.#admin);
      this.#hiding = hideCopies(this.#scripts(), storedCode);
      if (this.#hiding) await this.#admin.rows(this.#hiding.hide);
      if (this.options.disposable) return;
      const rehearsal = new Rehearsal(this.#scripts(), storedCode, this.#observer);
      this.#protection = await protectData(rehearsal, store);
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Ends what the previous run left open, and runs the user's reset. */
  async reset(): Promise<void> {
    await this.#monitor.cancelAll();
    await Promise.all([...this.#links].map((link) => this.#release(link)));
    if (this.#observer.status !== 'I') await this.#observer.discard();
    for (const { name, text } of this.#scripts()) {
      await explain(name, this.#observer.rows(await this.#prepare(this.#observer, { text })), text);
    }
    await this.#protection?.afterReset();
    if (!this.#hasBeenReset) await this.#readStoredCode();
    this.#hasBeenReset = true;
    this.#linksOfRun = [];
    this.#ties = new Ties();
    this.#uncommitted = undefined;
    this.#contents.startRun();
  }

  /** Closes all sessions, and drops the simulated clock unless a definition needs it. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const others = this.#sessions.filter((session) => session !== this.#admin);
    // Each of these may fail because the server is gone, and the rest still has to be closed.
    if (this.#hasClock) await this.#monitor.cancelAll().catch(() => {});
    await Promise.allSettled(others.map((session) => session.end()));
    await this.#protection?.afterReset().catch(() => {}); // The first reset may have failed halfway.
    if (this.#hasBeenReset) await this.#protection?.afterLastRun().catch(() => {});
    if (this.#hiding) await this.#admin.rows(this.#hiding.undo).catch(() => {});
    if (this.#hasClock) await this.#admin.rows(sql.DROP_CLOCK).catch(() => {});
    await this.#admin?.discard().catch(() => {}); // frees the database for the next search at once
    await this.#admin?.end();
  }

  /** Returns an inspector for the current run. */
  inspect(log: ReadLog): Inspector {
    const clientOf = (pid: number): string | undefined =>
      [...this.#links].find(({ session }) => session?.pid === pid)?.client;
    return new PostgresInspector(this.#admin, log, clientOf);
  }

  /** Returns a client's connection, which borrows a real session at its first query. */
  connect(client?: string): Connection {
    const link: Link = { client, isClosed: false };
    this.#linksOfRun.push(link);
    return {
      get isOpen() {
        return link.session !== undefined && !link.isClosed;
      },
      get status() {
        return link.session?.status ?? 'I';
      },
      send: (query, answer) => this.#send(link, query, answer),
      isLocal: (text) => this.#isLocal(link, text),
      abandon: () => void (link.isAbandoned = true),
      beginImplicitly: () => this.#beginImplicitly(link),
      commitImplicitly: (answer) => this.#commitImplicitly(link, answer),
      autocommitOf: (query) => ({
        statement: statementOf(this.effectsOf(query.text)),
        sendUncommitted: (answer) => this.#sendUncommitted(link, query, answer),
      }),
      close: () => {
        link.isClosed = true;
        link.mustCommit = link.isImplicit && link.session && this.#monitor.isBusy(link.session);
        return this.#releaseClosed();
      },
    };
  }

  /** Returns the connection through which properties read the database. */
  connectObserver(): Connection {
    return {
      isOpen: false,
      status: 'I',
      send: async (query, answer) => {
        await this.#checker.refuseUnsupported(query);
        const reply = await this.#observe(await this.#prepare(this.#observer, query));
        this.#noteReply(this.#observer, query, reply);
        answer(reply);
      },
      isLocal: () => false,
      abandon: () => {},
      beginImplicitly: async () => {},
      commitImplicitly: async (answer) => answer({ value: [] }),
      close: async () => {},
    };
  }

  /**
   * PostgreSQL's state is more than its rows, so there is only a fingerprint while no session has a
   * snapshot, a lock, uncommitted changes or settings of its own.
   */
  async fingerprint(): Promise<string | undefined> {
    for (const { session, hasOnlyBegun } of this.#links) {
      const { hasState, status } = session!;
      if (hasState || this.#monitor.isBusy(session!) || (status !== 'I' && !hasOnlyBegun)) {
        return undefined;
      }
    }
    const digest = await this.#contents.digest();
    // A client doesn't know that its connection has ended, but its next reply depends on that.
    const ended = this.#linksOfRun.flatMap(({ client, isClosed, isAbandoned }, index, links) => {
      const number = links.slice(0, index).filter((link) => link.client === client).length;
      return isClosed || isAbandoned ? `${client}${number} ${isClosed}` : [];
    });
    return digest && [digest, ...ended.sort()].join();
  }

  /** Returns what a query does, including the effects of the stored code that it can reach. */
  effectsOf(text: string): Effects {
    return this.#checker.effectsOf(text);
  }

  /** Returns sentences about how the simulated clock may have caused the failure of this run. */
  advise(): string[] {
    return this.#ties.advise(this.#timestamps);
  }

  /** BEGIN takes neither a snapshot nor a lock. It fixes now(), which matters once time has passed. */
  #isLocal({ session }: Link, text: string): boolean {
    const isIdle = !session || session.status === 'I';
    return isIdle && analyse(text).isBareBegin && this.scheduler.clock.nowMs() === START_MS;
  }

  /** Returns the user's SQL that the next reset has to run. */
  #scripts(): Script[] {
    const reset = { name: 'The reset', text: this.resetSql };
    const { schema } = this.options;
    const scripts =
      schema && !this.#hasBeenReset ? [{ name: 'The schema', text: schema }, reset] : [reset];
    return scripts.map(({ name, text }) => ({ name, text: withUnqualifiedLists(text) }));
  }

  /** The scripts may have created more than their rehearsal did, for example with dynamic SQL. */
  async #readStoredCode(): Promise<void> {
    const storedCode = await StoredCode.read(this.#observer);
    this.#checker.storedCode = storedCode;
    this.#checker.deferrableTriggers = await this.#observer.rows(sql.FIND_DEFERRABLE_TRIGGERS);
    this.#timestamps = await this.#observer.rows(sql.FIND_TIMESTAMPS);
    const problem =
      !this.options.allowRealTime && (await describeRealClock(storedCode, this.#observer));
    if (problem) this.scheduler.reportGap(problem);
    else warnOfRealClock(storedCode, this.scheduler);
    await warnOfStoredCode(this.#observer, this.scheduler);
  }

  async #beginImplicitly(link: Link): Promise<void> {
    if (link.session && link.session.status !== 'I') return;
    await this.#send(link, { text: 'BEGIN' }, () => {});
    link.isImplicit = true;
  }

  async #commitImplicitly(link: Link, answer: Answer): Promise<void> {
    if (!link.isImplicit && !link.isClosed) return answer({ value: [] });
    link.isImplicit = false;
    await this.#send(link, { text: 'COMMIT' }, answer);
  }

  async #sendUncommitted(link: Link, query: QueryConfig, answer: Answer): Promise<Uncommitted> {
    const onConnection: QueryOnConnection = {
      effects: this.effectsOf(query.text),
      session: () => (link.isImplicit ? link.session : undefined),
      send: (onReply) => this.#send(link, query, onReply),
      commit: (onReply) => this.#commitImplicitly(link, onReply),
    };
    this.#uncommitted = new UncommittedQuery(onConnection, this.#admin, this.#monitor);
    await this.#beginImplicitly(link);
    await this.#uncommitted.send(answer);
    return this.#uncommitted;
  }

  /** Sends a property's query, which may have to wait for a slow commit if it locks rows. */
  async #observe(query: QueryConfig): Promise<Reply<Result>> {
    if (!this.#uncommitted?.isOpen) return this.#observer.send(query);
    let reply!: Promise<Reply<Result>>;
    await this.#monitor.step(() => {
      reply = new Promise((resolve) => this.#monitor.start(this.#observer, query, resolve));
    });
    await this.#uncommitted.commitIfBlocking();
    return reply;
  }

  async #send(link: Link, query: QueryConfig, answer: Answer): Promise<void> {
    if (link.isClosed) return answer({ error: new ConnectionLost() });
    await this.#checker.refuseUnsupported(query);
    this.#checker.warnOfBlindSpots(query);
    link.hasOnlyBegun = this.#isLocal(link, query.text);
    const session = link.session ?? this.#spare.pop() ?? (await this.#openSession(this.#settings));
    link.session = session;
    this.#links.add(link);
    session.hasState ||= this.effectsOf(query.text).has('changesSession');
    const prepared = await this.#prepare(session, query);
    await this.#monitor.step(() =>
      this.#monitor.start(session, prepared, (reply) => {
        if ('value' in reply) this.#checker.checkAccepted(query);
        else this.#checker.checkRejected(query, reply.error);
        this.#noteReply(session, query, reply);
        answer(link.isClosed ? { error: new ConnectionLost() } : reply);
      }),
    );
    this.#checkTimeouts(link, query);
    await this.#releaseClosed();
  }

  #noteReply(session: Session, { text }: QueryConfig, reply: Reply<Result>): void {
    const effects = this.effectsOf(text);
    this.#contents.observe(text, effects, reply);
    const hasWritten = effects.has('writes') && !changedNothing(effects, reply);
    this.#ties.observe(effects, [this.#clockMs, session.nowMs ?? START_MS], hasWritten);
  }

  /** Makes a query see the simulated time. */
  async #prepare(session: Session, query: QueryConfig): Promise<QueryConfig> {
    await this.#setClock();
    const effects = this.effectsOf(query.text);
    this.hasReadClock ||= readsClock(effects) && query.text !== this.options.schema;
    // Within a transaction, now() remains the time at which the transaction began.
    if (session.status === 'I' && (session.nowMs ?? START_MS) !== this.#clockMs) {
      session.nowMs = this.#clockMs;
      await session.rows(sql.setTransactionTime(this.#clockMs));
    }
    // NaN equals no time, so the time will be set again.
    if (effects.has('resetsSettings')) session.nowMs = NaN;
    return { ...query, text: analyse(query.text).simulatedText };
  }

  async #setClock(): Promise<void> {
    const nowMs = this.scheduler.clock.nowMs();
    if (nowMs === this.#clockMs) return;
    this.#clockMs = nowMs;
    await this.#admin.rows(sql.setClock(nowMs));
  }

  #checkTimeouts(link: Link, query: QueryConfig): void {
    const report = (timeout: string): void =>
      this.scheduler.reportGap(
        `A client sets ${timeout}, which isn't simulated, so no run was tried in which it fires.`,
      );
    for (const timeout of this.#checker.timeoutsOf(query)) {
      if (timeout === 'lock_timeout' || timeout === 'statement_timeout') link.timeout = timeout;
      else report(timeout);
    }
    if (!link.timeout || !this.#monitor.isBusy(link.session!)) return;
    // A slow commit is made as soon as a statement waits for it, so that wait takes no time.
    if (!this.#uncommitted?.isBlocking()) report(link.timeout);
  }

  /** As on a real server, a statement that waits goes on although its client is gone. */
  async #releaseClosed(): Promise<void> {
    const link = [...this.#links].find(
      ({ isClosed, session }) => isClosed && !this.#monitor.isBusy(session!),
    );
    if (!link) return;
    await this.#setClock();
    const { mustCommit } = link;
    link.mustCommit = link.isImplicit = false;
    await this.#monitor.step(() =>
      mustCommit
        ? this.#monitor.start(link.session!, { text: 'COMMIT' }, () => {})
        : this.#release(link),
    );
    await this.#releaseClosed();
  }

  async #release(link: Link): Promise<void> {
    this.#links.delete(link);
    await link.session!.discard();
    this.#spare.push(link.session!);
  }

  #openSession(settings: Record<string, string>): Promise<Session> {
    if (this.#isClosed) throw new RaceError("The search has ended, so its pool can't be used.");
    const session = new Session(this.driver, this.address, settings);
    this.#sessions.push(session);
    return session.open();
  }
}

async function warnOfStoredCode(observer: Session, scheduler: Scheduler): Promise<void> {
  const found = await observer.rows<{ name: string }>(sql.FIND_STORED_CODE);
  if (found.length === 0) return;
  const names = shorten(found.map(({ name }) => name).join(', '), 100);
  scheduler.warn(
    'Each call of a stored function or trigger ran without interruption, so races between its ' +
      `statements weren't tried: ${names}.`,
  );
}

function warnOfRealClock(storedCode: StoredCode, scheduler: Scheduler): void {
  const names = storedCode.findRealClock();
  if (names.length === 0) return;
  scheduler.warn(
    `Because of allowRealTime, these definitions used the real clock: ${shorten(names.join(', '), 200)}. ` +
      'The clients saw a simulated clock that starts in 2030, so a decision that compares the two ' +
      "times wasn't tested. For example, a new token may have looked expired in every run.",
  );
}

async function explain(what: string, work: Promise<unknown>, text?: string): Promise<void> {
  try {
    await work;
  } catch (cause) {
    annotateSqlError(cause, text);
    throw new RaceError(`${what} fails: ${(cause as Error).message}`, { cause });
  }
}
