// The storage service: an account with a balance, and the fencing modes that protect it.

/**
 * The reply to a read or a write. If storage accepts the request, the reply has the balance. If
 * storage rejects it, the reply may have the token or version that the request was compared with.
 */
export type StorageAnswer =
  | { kind: 'accepted'; balance: number; version?: number }
  | { kind: 'rejected'; highestToken?: number; version?: number };

/**
 * A storage service that holds one balance, and receives a fencing token with each request. Use
 * `ProtectedAccount`, or implement this interface yourself.
 */
export interface AccountStorage {
  readonly balance: number;
  /** Returns the balance, or rejects the request. */
  read(token: number): StorageAnswer;
  /**
   * Replaces the balance, or rejects the request.
   *
   * @param lastRead the reply to the client's last read. A conditional write compares its version.
   */
  write(token: number, balance: number, lastRead: { version?: number }): StorageAnswer;
}

/** The data that a `ProtectedAccount` keeps. */
export interface Store {
  balance: number;
  /** The highest fencing token that the rule has recorded, or 0 if it has recorded none. */
  highestToken: number;
  /** The number of writes that have been accepted. */
  version: number;
}

/** Returns true to accept a request, or false to reject it. It may update the stored data. */
export type StoreCheck = (store: Store, request: { token: number; version?: number }) => boolean;

/** Decides which reads and which writes a `ProtectedAccount` rejects. */
export interface StorageRule {
  read: StoreCheck;
  write: StoreCheck;
}

/** The whole mechanism of fencing: reject a lower token, and remember the highest. */
const fence: StoreCheck = (store, { token }) => {
  if (token < store.highestToken) return false;
  store.highestToken = token;
  return true;
};
const acceptAll: StoreCheck = () => true;

const RULES = {
  NONE: { read: acceptAll, write: acceptAll },
  WRITES_ONLY: { read: acceptAll, write: fence },
  READS_AND_WRITES: { read: fence, write: fence },
  VERSION: { read: acceptAll, write: (store, { version }) => version === store.version },
} satisfies Record<string, StorageRule>;

/**
 * A fencing mode, which is the name of a built-in `StorageRule`.
 * - `NONE` accepts every request.
 * - `WRITES_ONLY` rejects a write whose token is lower than that of an earlier write.
 * - `READS_AND_WRITES` rejects a read or write whose token is lower than that of an earlier
 *   request.
 * - `VERSION` ignores tokens, and rejects a write if there has been another since the client's
 *   read.
 */
export type Fencing = keyof typeof RULES;

/**
 * An account that applies a request only if its rule accepts it. It never contacts the lock
 * service, so the token is all that it knows about a client's lease.
 *
 * @example
 * const account = new ProtectedAccount(100, 'READS_AND_WRITES');
 * account.read(2);       // { kind: 'accepted', balance: 100, version: 0 }
 * account.write(1, 150); // { kind: 'rejected', highestToken: 2, version: 0 }
 */
export class ProtectedAccount implements AccountStorage {
  private readonly store: Store;
  private readonly rule: StorageRule;

  constructor(balance: number, fencing: Fencing | StorageRule) {
    this.store = { balance, highestToken: 0, version: 0 };
    this.rule = typeof fencing === 'string' ? RULES[fencing] : fencing;
    if (!this.rule) {
      throw new Error(
        `There is no fencing mode called ${fencing}. Use one of ${Object.keys(RULES).join(', ')}.`,
      );
    }
  }

  /** The current balance. */
  get balance(): number {
    return this.store.balance;
  }

  /** The highest token among the fenced requests that were accepted, or 0 if there were none. */
  get highestToken(): number {
    return this.store.highestToken;
  }

  /**
   * Returns the values that a timeline shows: the balance, and the version or the highest token.
   */
  contents(): Record<string, number> {
    const { balance, highestToken, version } = this.store;
    return this.rule === RULES.VERSION ? { balance, version } : { balance, highestToken };
  }

  /** Returns the balance and its version, unless the rule rejects the read. */
  read(token: number): StorageAnswer {
    return this.answer(this.rule.read(this.store, { token }));
  }

  /**
   * Replaces the balance and increments its version, unless the rule rejects the write. Returns a
   * reply that says which happened.
   */
  write(token: number, balance: number, lastRead: { version?: number } = {}): StorageAnswer {
    const accepted = this.rule.write(this.store, { token, version: lastRead.version });
    if (accepted) {
      this.store.balance = balance;
      this.store.version += 1;
    }
    return this.answer(accepted);
  }

  private answer(accepted: boolean): StorageAnswer {
    const { balance, highestToken, version } = this.store;
    return accepted
      ? { kind: 'accepted', balance, version }
      : { kind: 'rejected', highestToken, version };
  }
}
