// The lock service. It grants one lease at a time, and issues a fencing token with each.
import type { FakeClock } from './clock';

/** A lock that a client holds for a limited time. */
export interface Lease {
  /** The name of the client that acquired the lease. */
  holder: string;
  /** The fencing token. A later grant always has a higher token. */
  token: number;
  /** The first moment at which the lease has expired. */
  expiresAtMs: number;
}

/** The reply to `acquire`: either a new lease, or who holds the lock and until when. */
export type AcquireResult =
  { kind: 'granted'; lease: Lease } | { kind: 'held'; holder: string; expiresAtMs: number };

/**
 * A lock service that grants leases of `ttlMs` milliseconds. It never sees a client's reads or
 * writes, so it can't stop a client that continues after its lease has expired.
 *
 * @example
 * const lock = new LeaseLockService(new FakeClock(), 10_000);
 * lock.acquire('A'); // { kind: 'granted', lease: { holder: 'A', token: 1, expiresAtMs: 10000 } }
 * lock.acquire('B'); // { kind: 'held', holder: 'A', expiresAtMs: 10000 }
 */
export class LeaseLockService {
  private lease?: Lease;
  private lastToken = 0;

  constructor(
    private readonly clock: Pick<FakeClock, 'nowMs'>,
    readonly ttlMs: number,
  ) {}

  /**
   * Tries to acquire the lock, without waiting. Returns a lease with a new token if the lock is
   * free, and otherwise the current holder.
   */
  acquire(holder: string): AcquireResult {
    const current = this.current();
    if (current) return { kind: 'held', holder: current.holder, expiresAtMs: current.expiresAtMs };
    this.lastToken += 1;
    this.lease = { holder, token: this.lastToken, expiresAtMs: this.clock.nowMs() + this.ttlMs };
    return { kind: 'granted', lease: { ...this.lease } };
  }

  /**
   * Extends a lease to `ttlMs` from now, and returns it with the same token. Returns `lost` if the
   * lease has already expired or been released.
   */
  renew(lease: Lease): { kind: 'renewed'; lease: Lease } | { kind: 'lost' } {
    if (!this.lease || !this.isLive(lease)) return { kind: 'lost' };
    this.lease.expiresAtMs = this.clock.nowMs() + this.ttlMs;
    return { kind: 'renewed', lease: { ...this.lease } };
  }

  /**
   * Releases the lock. Returns `lost` and changes nothing if the lease is no longer valid, so that
   * a late release can't remove the next holder's lease.
   */
  release(lease: Lease): { kind: 'released' | 'lost' } {
    if (!this.isLive(lease)) return { kind: 'lost' };
    this.lease = undefined;
    return { kind: 'released' };
  }

  /**
   * Returns the lease that is valid now, if there is one. The result is a copy, so that a caller
   * can't extend the lease by assigning to it.
   */
  current(): Lease | undefined {
    const { lease } = this;
    return lease && this.clock.nowMs() < lease.expiresAtMs ? { ...lease } : undefined;
  }

  private isLive(lease: Lease): boolean {
    return this.current()?.token === lease.token;
  }
}
