// The lock service, the database and the API on which the pull requests of lesson 22 run.
import type { RaceResource, Remote } from '../../../race/browser';
import { direct } from '../direct';

/** A user's tokens for another company's API. */
export interface Login {
  access: string;
  refresh: string;
  expired: boolean;
}

export type Rows = Record<string, unknown>;

/** Makes one request to a server fail. Requests are numbered from 1. */
export interface Outage {
  server: 'db' | 'api';
  request: number;
}

/**
 * The reply to the request of an `Outage`. The client turns it into an error, because `race`
 * rejects a search in which every request has thrown.
 */
export const UNAVAILABLE = 'unavailable';

/** Logins are numbered, and all that come before this one have expired. */
const FIRST_VALID_LOGIN = 2;

/** Returns the login that the provider issues with this number. */
export function loginNumber(n: number): Login {
  return { access: `a${n}`, refresh: `r${n}`, expired: n < FIRST_VALID_LOGIN };
}

/** Returns the login that the provider exchanges for a refresh token. */
export const loginAfter = (token: string): Login => loginNumber(Number(token.slice(1)) + 1);

/** Returns the name of the file that the API renders for these sales. */
export const reportOf = (sales: unknown): string => `sales-${sales}.pdf`;

class LockService {
  readonly holders = new Map<string, string>();
  /** The clients that have ever asked for each lock. */
  readonly users = new Map<string, Set<string>>();
  waiting: { key: string; client: string; grant(): void }[] = [];

  tryAcquire(key: string, client: string): boolean {
    this.users.set(key, new Set(this.users.get(key)).add(client));
    if (this.holders.has(key)) return false;
    this.holders.set(key, client);
    return true;
  }

  /** A waiting client makes no requests, whereas one that polled would multiply the orderings. */
  acquire(key: string, client: string): Promise<void> | void {
    if (this.tryAcquire(key, client)) return;
    return new Promise((grant) => this.waiting.push({ key, client, grant }));
  }

  release(key: string, client: string): void {
    if (this.holders.get(key) !== client) return;
    this.holders.delete(key);
    const next = this.waiting.find((each) => each.key === key);
    if (!next) return;
    this.waiting = this.waiting.filter((each) => each !== next);
    this.holders.set(key, next.client);
    next.grant();
  }
}

class UnreliableServer {
  #requests = 0;
  readonly #failingRequest?: number;
  hasFailed = false;

  constructor(failingRequest?: number) {
    this.#failingRequest = failingRequest;
  }

  protected serve(perform: () => unknown): unknown {
    this.#requests += 1;
    if (this.#requests !== this.#failingRequest) return perform();
    this.hasFailed = true;
    return UNAVAILABLE;
  }
}

class Database extends UnreliableServer {
  readonly rows: Rows;
  hasRejectedWrite = false;
  /** Every committed write, oldest first. */
  readonly writes: [key: string, value: unknown][] = [];

  constructor(
    readonly initial: Rows,
    failingRequest?: number,
  ) {
    super(failingRequest);
    this.rows = { ...initial };
  }

  get(key: string): unknown {
    return this.serve(() => this.rows[key]);
  }

  set(key: string, value: unknown): unknown {
    return this.commit({ [key]: value });
  }

  /** The client keeps a write until it commits. This request only gives the write a step. */
  'tx.set'(_key: string, _value: unknown): unknown {
    return this.commit({});
  }

  commit(rows: Rows): unknown {
    const reply = this.serve(() => {
      Object.assign(this.rows, rows);
      this.writes.push(...Object.entries(rows));
    });
    this.hasRejectedWrite ||= reply === UNAVAILABLE;
    return reply;
  }
}

class Api extends UnreliableServer {
  /** The refresh tokens that were sent, including any that were rejected. */
  readonly redeemed: string[] = [];
  readonly index: Record<string, number> = {};
  readonly rendered: number[] = [];

  /** A reused token isn't an error, because that would replace the message of the check's rule. */
  refreshLogin(token: string): unknown {
    return this.serve(() => {
      if (!/^r\d+$/.test(token)) throw new Error(`${token} is not a refresh token.`);
      const isReused = this.redeemed.includes(token);
      this.redeemed.push(token);
      return isReused ? 'already used' : loginAfter(token);
    });
  }

  indexPrice(product: string, price: number): unknown {
    return this.serve(() => void (this.index[product] = price));
  }

  renderReport(sales: number): unknown {
    return this.serve(() => {
      this.rendered.push(sales);
      return reportOf(sales);
    });
  }
}

type Server<Target> = RaceResource<Remote<Target>, Target>;

export type Servers = { lock: Server<LockService>; db: Server<Database>; api: Server<Api> };

/** Returns the application's servers, with a database that starts with these rows. */
export function serversWith(rows: Rows, outage?: Outage): Servers {
  const failingAt = (server: Outage['server']): number | undefined =>
    outage?.server === server ? outage.request : undefined;
  return {
    lock: direct(() => new LockService()),
    db: direct(() => new Database(rows, failingAt('db'))),
    api: direct(() => new Api(failingAt('api'))),
  };
}
