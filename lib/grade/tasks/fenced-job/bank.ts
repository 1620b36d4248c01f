// The lock service, the account and the statement on which exercise 2's challenge runs.
import type { RaceClock, RaceStep } from '../../../race/browser';
import { LeaseLockService } from '../../../sim/lease';
import { literal } from '../../checks/message';
import { type Resource, Rules } from './rules';

/** A client, and the amount that it has to withdraw. */
export interface Withdrawal {
  client: string;
  amount: number;
}

/** `busy` stands for a holder that the run doesn't otherwise involve. */
export type LockFault = 'busy' | 'error';

const LEASE_MS = 10_000;

/** The three services of one run. They tell the rules what happens. */
export class Bank {
  readonly rules: Rules;
  /** The requests so far, as the learner's code would describe them. */
  readonly steps: RaceStep[] = [];
  private readonly lock: LeaseLockService;
  private readonly balances: Record<Resource, number>;
  private readonly highestTokens: Record<Resource, number> = { account: 0, statement: 0 };
  private readonly nowMs: () => number;

  constructor(clock: RaceClock, openingBalance: number) {
    const startMs = clock.nowMs();
    this.nowMs = () => clock.nowMs() - startMs;
    this.lock = new LeaseLockService({ nowMs: this.nowMs }, LEASE_MS);
    this.balances = { account: openingBalance, statement: openingBalance };
    this.rules = new Rules(this.balances, this.lock);
  }

  acquire(client: string, fault?: LockFault): number | null {
    const result = fault ? undefined : this.lock.acquire(client);
    const lease = result?.kind === 'granted' ? result.lease : undefined;
    this.rules.onAcquire(client, lease?.token, this.nowMs());
    const step = this.addStep(client, 'lock', 'acquire()', String(lease?.token ?? null));
    if (fault === 'error') fail(step);
    if (fault === 'busy') step.reply = 'null (another client holds the lock)';
    if (!lease) return null;
    const { expiresAtMs, token } = lease;
    step.locks = [{ ...lockOf(client), change: 'acquired', expiresAtMs }];
    return token;
  }

  release(client: string, token: number, fault?: LockFault): void {
    if (fault === 'error') this.rules.onFailedRelease(token);
    const step = this.addStep(client, 'lock', `release(${literal(token)})`, 'done');
    if (fault === 'error') fail(step);
    const lease = this.lock.current();
    if (!lease || lease.token !== token) return;
    this.lock.release(lease);
    step.locks = [{ ...lockOf(lease.holder), change: 'ended', expiresAtMs: lease.expiresAtMs }];
  }

  read(client: string, token: number): number | null {
    const balance = this.fence('account', token) ? this.balances.account : null;
    const step = this.addStep(client, 'account', `read(${literal(token)})`, String(balance));
    step.isRejected = balance === null;
    return balance;
  }

  write(withdrawal: Withdrawal, resource: Resource, token: number, balance: number): boolean {
    const { client, amount } = withdrawal;
    const isAccepted = this.fence(resource, token);
    if (isAccepted && balance !== this.balances[resource]) {
      if (resource === 'account') this.rules.beforeAccountChange(client, amount, balance);
      else this.rules.beforeStatementChange(client, balance);
      this.balances[resource] = balance;
    }
    const request = `write(${literal(token)}, ${literal(balance)})`;
    this.addStep(client, resource, request, String(isAccepted)).isRejected = !isAccepted;
    return isAccepted;
  }

  /** Runs a correct job in one step. The caller has to make sure that every lease has expired. */
  runCorrectJob(withdrawal: Withdrawal): void {
    const { client, amount } = withdrawal;
    this.rules.onNewCall(client);
    const token = this.acquire(client)!;
    const balance = this.read(client, token)! - amount;
    if (balance >= 0) {
      this.write(withdrawal, 'account', token, balance);
      this.write(withdrawal, 'statement', token, balance);
    }
    this.release(client, token);
  }

  /** Adds a pause that starts now to the drawing. */
  addPause(client: string, ms: number): void {
    this.steps.push({ kind: 'pause', move: '', atMs: this.nowMs(), client, ms });
  }

  /** Adds the end of a client's call to the drawing. */
  addReturn(client: string, result: unknown): void {
    const step = { client, request: 'returns', reply: literal(result) };
    this.steps.push({ ...step, kind: 'request', move: '', atMs: this.nowMs() });
  }

  /** Returns whether a resource accepts a token, which it then remembers. */
  private fence(resource: Resource, token: number): boolean {
    const isAccepted = token >= this.highestTokens[resource];
    if (isAccepted) this.highestTokens[resource] = token;
    return isAccepted;
  }

  private addStep(client: string, resource: string, call: string, reply: string): RaceStep {
    const request = `${resource}.${call}`;
    const atMs = this.nowMs();
    this.steps.push({ kind: 'request', move: client, atMs, client, resource, request, reply });
    return this.steps.at(-1)!;
  }
}

function lockOf(holder: string): { resource: string; name: string; holder: string } {
  return { resource: 'lock', name: 'the lock', holder };
}

/** Makes a request to the lock service throw an error, both in the drawing and for the client. */
function fail(step: RaceStep): never {
  Object.assign(step, { reply: 'error', isError: true });
  throw new Error('The lock service is unreachable.');
}
