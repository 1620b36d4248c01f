// Makes it possible to count orderings without running each of them.
//
// Many orderings lead to runs that behave in the same way from then on. A merge key is a string
// that is equal for such runs, so a search can continue just one of them and reuse its counts. The
// more details a key can safely omit, the fewer runs remain. Five clients with five pauses have
// 2.6 trillion orderings, but fewer than 20,000 keys.
import type { AccountRun } from './account-run';
import { ProtectedAccount } from './storage';
import type { Letters } from '../explore/world';

/**
 * Returns a string that is equal for two runs only if the same number of their continuations lose
 * an update. Use it as the `mergeKey` of an `accountWorld` that has too many orderings to run.
 *
 * The key omits the number of rejections, the time on the clock and the clients' names, so it
 * doesn't suit a property that depends on those. It is correct for the built-in fencing modes, but
 * not for a rule or a storage service of your own.
 *
 * @param left the number of times that each letter is still to come.
 *
 * @example
 * const letters = { A: 3, B: 3, C: 3, D: 3, P: 3 };
 * explore({ ...accountWorld({ storage: 'NONE', letters }), mergeKey: accountMergeKey });
 */
export function accountMergeKey(run: AccountRun, left: Letters): string {
  if (!run.lostUpdate) return runKey(run, left, { tracksLostUpdates: true });
  // A lost update stays lost, so only the number of possible continuations still matters.
  return `lost ${Object.values(left).sort((a, b) => a - b)}`;
}

/**
 * Returns a string that is equal for two runs only if their remaining requests are accepted and
 * rejected in the same way. Unlike `accountMergeKey`, it ignores whether updates are lost.
 */
export function rejectionMergeKey(run: AccountRun, left: Letters): string {
  return runKey(run, left, { tracksLostUpdates: false });
}

/** What the key records about a client. Each client is in the first state that applies to it. */
type ClientState =
  /** Storage has accepted its write, so its remaining letters do nothing. */
  | 'done'
  /** It is at the start of its job, so any earlier attempt no longer matters. */
  | 'new'
  /** Its token is stale and its next request is fenced, so that request will be rejected. */
  | 'rejected'
  /** Its last letter is an unfenced read, whose result it will discard when it retries. */
  | 'lastRead'
  /** Its token is stale, but its next step isn't fenced, so it will only fail later. */
  | 'stale'
  /** It holds the current lease. */
  | 'holder'
  /** It has no valid lease, but storage would still accept its token. */
  | 'expired';

/** Joins the number of pauses left, the time left on the lease, and a description of each client. */
function runKey(
  run: AccountRun,
  left: Letters,
  { tracksLostUpdates }: { tracksLostUpdates: boolean },
): string {
  // The states above assume that a client keeps one token for a whole attempt. If it acquires the
  // lock later in its job, it can send an old read with a new token, so only equal runs are merged.
  if (run.steps.includes('acquire', 1)) {
    return JSON.stringify([left, run.clients, run.lock, run.storage, run.included]);
  }
  const { storage, convention } = run.options;
  const comparesTokens = storage !== 'NONE' && storage !== 'VERSION';
  // An outdated read leads to a lost update or, if storage compares versions, to a rejection.
  const readsMatter = tracksLostUpdates || storage === 'VERSION';
  const continues = convention === 'continue';

  const clients: { token: number; description: string }[] = [];
  for (const name in left) {
    if (name === 'P') continue;
    const { next, done, lease, lastRead } = run.clients[name] ?? { next: 0 };
    // A client without letters can affect the result only by continuing its job at the end.
    if (left[name] === 0 && (done || !continues)) continue;

    const state = stateOf(run, name, left[name]);
    const canStillWrite = state === 'holder' || state === 'expired';
    // Clients are interchangeable unless they continue, which they do in the order of their names.
    let description = `${continues ? name : ''}${left[name]}${state}`;
    if (canStillWrite || state === 'stale') description += next;
    // A read is fresh if it includes every deposit that is in the balance now.
    if (canStillWrite && readsMatter && lastRead?.included === run.included) description += 'fresh';
    clients.push({ token: canStillWrite && comparesTokens ? (lease?.token ?? 0) : 0, description });
  }
  // Storage only compares tokens with each other, so the key keeps their order but not their values.
  clients.sort((a, b) => a.token - b.token || (a.description < b.description ? -1 : 1));

  const currentLease = run.lock.current();
  const leaseLeftMs = currentLease ? currentLease.expiresAtMs - run.clock.nowMs() : 0;
  return `${left.P} ${leaseLeftMs} ${clients.map(({ description }) => description).join(' ')}`;
}

function stateOf(run: AccountRun, name: string, stepsLeft: number): ClientState {
  const { next, done, lease } = run.clients[name] ?? { next: 0 };
  if (done) return 'done';
  if (next === 0) return 'new';

  const { storage, convention } = run.options;
  const step = run.steps[next];
  const isFenced = step === 'write' || (step === 'read' && storage === 'READS_AND_WRITES');
  // The highest token stays 0 in the modes that don't compare tokens, so no token is stale there.
  const highestToken = run.storage instanceof ProtectedAccount ? run.storage.highestToken : 0;
  const isStale = (lease?.token ?? 0) < highestToken;
  if (isStale && isFenced) return 'rejected';
  if (step === 'read' && !isFenced && stepsLeft === 1 && convention !== 'continue') {
    return 'lastRead';
  }
  if (isStale) return 'stale';
  return lease && lease.token === run.lock.current()?.token ? 'holder' : 'expired';
}
