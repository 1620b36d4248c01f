// The lock service, the database and the API on which the pull requests of lesson 22 run.

/** A user's tokens for another company's API. */
export interface Login {
  access: string;
  refresh: string;
  expired: boolean;
}

export type Rows = Record<string, unknown>;

export type ServerName = 'lock' | 'db' | 'api';

/** A client's request to one of the servers. */
export interface Request {
  client: string;
  server: ServerName;
  method: string;
  args: unknown[];
  /** The request meets an outage, so it has no effect and the client gets an error. */
  fails: boolean;
}

/** A request that has reached its server. */
export interface PastRequest extends Request {
  /** The simulated time since the start of the run. */
  atMs: number;
  /** The locks that the client held before the request. */
  locks: string[];
}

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

class Database {
  readonly rows: Rows;
  /** The rows that each commit wrote, oldest first. A `set` outside a transaction is a commit. */
  readonly commits: Rows[] = [];

  constructor(readonly initial: Rows) {
    this.rows = { ...initial };
  }

  get(key: string): unknown {
    return this.rows[key];
  }

  set(key: string, value: unknown): void {
    this.commit({ [key]: value });
  }

  /** The client keeps a write until it commits. This request only gives the write a step. */
  'tx.set'(): void {}

  commit(rows: Rows): void {
    Object.assign(this.rows, rows);
    this.commits.push(rows);
  }
}

class Api {
  /** The refresh tokens that were sent, including any that were rejected. */
  readonly redeemed: string[] = [];
  readonly index: Record<string, number> = {};

  constructor(private readonly allowsReuse: () => boolean) {}

  /** A reused token isn't an error, because that would replace the message of the check's rule. */
  refreshLogin(token: string): Login | string {
    if (!/^r\d+$/.test(token)) throw new Error(`${token} is not a refresh token.`);
    const isReused = this.redeemed.includes(token);
    if (isReused && this.allowsReuse()) return loginAfter(token);
    this.redeemed.push(token);
    return isReused ? 'already used' : loginAfter(token);
  }

  indexPrice(product: string, price: number): void {
    this.index[product] = price;
  }

  renderReport(sales: number): string {
    return reportOf(sales);
  }
}

type Methods = Record<string, (...args: unknown[]) => unknown>;

/** The application's servers during one run. */
export class Servers {
  readonly lock = new LockService();
  readonly db: Database;
  readonly api: Api;
  /** The requests of all clients, oldest first. */
  readonly history: PastRequest[] = [];

  constructor(rows: Rows, excusesLoss = false) {
    this.db = new Database(rows);
    this.api = new Api(() => excusesLoss && risksLosingLogin(this.history));
  }

  /** Records a request, and performs it unless it fails. It returns a promise if it has to wait. */
  serve(request: Request, atMs: number): unknown {
    const { client, server, method, args, fails } = request;
    const locks: string[] = [];
    for (const [key, holder] of this.lock.holders) if (holder === client) locks.push(key);
    this.history.push({ client, server, method, args, fails, atMs, locks });
    if (fails) return undefined;
    return (this[server] as unknown as Methods)[method](...args, client);
  }
}

/**
 * Whether a client's request to `db` has failed after that client had used up a refresh token. If
 * the client then gives up, the new login is lost, which no function can prevent.
 */
export function risksLosingLogin(requests: PastRequest[]): boolean {
  const refreshers = new Set<string>();
  return requests.some(({ client, server, method, fails }) => {
    if (method === 'refreshLogin' && !fails) refreshers.add(client);
    return fails && server === 'db' && refreshers.has(client);
  });
}

/** Whether a request asks for a lock. */
export const asksForLock = ({ server, method }: Omit<Request, 'fails'>): boolean =>
  server === 'lock' && method !== 'release';

/** Returns a name that a request shares with its retries, which may use a new number. */
export function nameOf({ method, args: [key] }: Omit<Request, 'fails'>): string {
  return typeof key === 'string' ? `${method} ${key.replace(/\d+/g, '')}` : method;
}
