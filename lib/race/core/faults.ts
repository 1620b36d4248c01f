// The faults that a search can inject, and the error with which a client learns of one.

/** How often each fault may happen in one run, for all clients together. */
export interface RaceFaults {
  /** The length of each pause, in ms. Time passes, and no client runs. */
  pauses?: readonly number[];
  /** A request or its reply is lost, and the client gets a `ConnectionLost`. */
  lost?: number;
  /** A request takes effect, and its reply arrives in a later step. */
  late?: number;
  /** The client gets a `ConnectionLost`, but its request still takes effect at some later step. */
  delayed?: number;
  /** Each offset, in ms, is added to one client's `Date` for a whole run. It may be negative. */
  skew?: readonly number[];
  /** Requests take so long that the next timer fires first. 1 by default. */
  slow?: number;
  /** A client stops for good, and no `finally` runs. */
  crashes?: number;
  /** A client's PostgreSQL connections die. It goes on, and notices when it next uses one. */
  disconnects?: number;
}

const INJECTED = 'The connection was lost (a fault injected by race).';

/** What a client gets for a lost request and a lost reply alike: it can't tell them apart. */
export class ConnectionLost extends Error {
  override readonly name = 'ConnectionLost';
  readonly code = 'ECONNRESET';

  constructor() {
    super(INJECTED);
  }
}

/**
 * Whether an error is an injected fault, or has one in its chain of causes. Some libraries, such as
 * Prisma, drop the cause and only quote its message, so that counts too.
 */
export function isInjected(error: unknown): boolean {
  const seen = new Set<unknown>();
  for (let each = error; each && !seen.has(each); each = (each as Error).cause) {
    if (each instanceof ConnectionLost) return true;
    const { message } = each as Partial<Error>;
    if (typeof message === 'string' && message.includes(INJECTED)) return true;
    seen.add(each);
  }
  return false;
}
