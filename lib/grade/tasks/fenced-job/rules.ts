// The rules of exercise 2's challenge. The challenge's text has to state every one of them.
import { MAX_DELAY_MS } from '../../../race/core/timers';
import type { LeaseLockService } from '../../../sim/lease';
import { mention, quoteValue } from '../../checks/message';

export type Resource = 'account' | 'statement';

const MIN_WAIT_MS = 1_000;

/** Follows one run, and describes the first rule that a client breaks. */
export class Rules {
  /** A rule that a request has broken. */
  violation?: string;
  private wrongResult?: string;
  /** The client to which each token was granted. */
  private readonly owners = new Map<number, string>();
  private readonly passedToRelease = new Set<number>();
  private readonly failedReleases = new Set<number>();
  /** When each client was last refused the lock, and how long it had waited before that attempt. */
  private readonly refusals = new Map<string, { atMs: number; waitedMs: number }>();
  private readonly haveWithdrawn = new Set<string>();
  private readonly pastBalances: Set<number>;

  constructor(
    private readonly balances: Readonly<Record<Resource, number>>,
    private readonly lock: Pick<LeaseLockService, 'current'>,
  ) {
    this.pastBalances = new Set([balances.account]);
  }

  /** Lets a client withdraw once more. */
  onNewCall(client: string): void {
    this.haveWithdrawn.delete(client);
  }

  /** @param token is missing if the lock was busy or the request failed */
  onAcquire(client: string, token: number | undefined, atMs: number): void {
    const refusal = this.refusals.get(client);
    const waitedMs = refusal ? atMs - refusal.atMs : 0;
    if (refusal && waitedMs < MIN_WAIT_MS) {
      const cause = explainShortWait(waitedMs, refusal.waitedMs);
      this.violation ??= `${client} wasn't granted the lock, and asked again after only ${waitedMs} ms instead of waiting at least a second.${cause}`;
    }
    if (token === undefined) this.refusals.set(client, { atMs, waitedMs });
    else this.owners.set(token, client);
  }

  /** The rules about tokens apply when a client sends a request, and not when the request arrives. */
  onSendingToken(client: string, recipient: Resource | 'lock', token: number): void {
    const use = `${client} sent the token ${quoteValue(token)} to the ${recipient}`;
    if (recipient === 'lock') this.passedToRelease.add(token);
    else if (this.owners.get(token) !== client)
      this.violation ??= `${use}, although it had never been granted that token.`;
    else if (this.passedToRelease.has(token))
      this.violation ??= `${use} after it had passed that token to \`release\`.`;
  }

  onFailedRelease(token: number): void {
    this.failedReleases.add(token);
  }

  beforeAccountChange(client: string, amount: number, balance: number): void {
    const damage = this.findDamage(client, amount, balance);
    if (damage) this.violation ??= this.describeChange(client, 'account', balance) + damage;
    this.haveWithdrawn.add(client);
    this.pastBalances.add(balance);
  }

  beforeStatementChange(client: string, balance: number): void {
    if (this.pastBalances.has(balance)) return;
    this.violation ??= `${this.describeChange(client, 'statement', balance)}, although the account has never had that balance.`;
  }

  /** @param unfinished a method whose call is still in progress */
  onReturn(client: string, amount: number, result: unknown, unfinished?: string): void {
    const problem = this.findWrongResult(client, amount, result) ?? (unfinished && ' too early.');
    const cause = unfinished
      ? ` Its call to \`${unfinished}\` hadn't finished yet, so look for a missing \`await\`.`
      : '';
    if (problem) this.wrongResult ??= `${client} returned ${quoteValue(result)}${problem}${cause}`;
  }

  /** Returns what is wrong once all clients have finished, if anything is. */
  judgeEnd(): string | undefined {
    const { account, statement } = this.balances;
    if (this.wrongResult || statement === account) return this.wrongResult;
    return `The account ended with a balance of ${account}, but the statement shows ${statement}.`;
  }

  private describeChange(client: string, resource: Resource, balance: number): string {
    return `${client} changed the ${resource}'s balance from ${this.balances[resource]} to ${mention(balance)}`;
  }

  /** Returns the end of a sentence about a wrong change to the account. */
  private findDamage(client: string, amount: number, balance: number): string | undefined {
    if (this.haveWithdrawn.has(client)) return `, although it had already withdrawn its ${amount}.`;
    if (balance < 0) return ', which overdraws the account.';
    if (balance === this.balances.account - amount) return undefined;
    return this.pastBalances.has(balance + amount)
      ? ". It used an outdated balance, so another client's withdrawal was lost."
      : `, but it had to withdraw ${amount}.`;
  }

  /** Returns the end of a sentence about a wrong result. */
  private findWrongResult(client: string, amount: number, result: unknown): string | undefined {
    const { account } = this.balances;
    if (typeof result !== 'boolean') return ' instead of `true` or `false`.';
    if (result !== this.haveWithdrawn.has(client))
      return `, but its withdrawal was ${result ? 'never made' : 'made'}.`;
    if (!result && account >= amount)
      return `, although the balance of ${account} was enough to withdraw ${amount}. Your job must never give up, and may return \`false\` only if the balance is too low.`;
    const lease = this.lock.current();
    if (lease?.holder === client && !this.failedReleases.has(lease.token))
      return ' while it still held the lock, which blocks the other clients until the lease expires.';
    return undefined;
  }
}

function explainShortWait(waitedMs: number, previousWaitMs: number): string {
  if (previousWaitMs > MAX_DELAY_MS / 100)
    return ' This happened because `setTimeout` fires after 1 ms if it is given a delay of more than about 25 days. Put an upper limit on the delay.';
  return waitedMs === 0 ? ' Look for a missing delay, or a missing `await` before `wait`.' : '';
}
