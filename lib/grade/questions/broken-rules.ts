// Names the rule that a learner's class has broken, for the questions that use `behavesLike`. Each
// message restates a rule of the task, and leaves it to the learner to implement that rule.
import maxBy from 'lodash/maxBy';
import { words } from '../../show/words';
import type { Call, Mistake } from '../checks/behaves-like';

const HAS_NO_KIND =
  "Every request must return an object whose `kind` is `'accepted'` or `'rejected'`.";
const WRONG_BALANCE =
  'An accepted request must return the current balance. The balance must change only when a write is accepted.';

/** Names the rule that an answer to question 1.6 has broken. */
export function fencedAccountRule({ calls, yours, expected }: Mistake): string {
  if (!kindOf(yours)) return HAS_NO_KIND;
  const isDecisionRight = kindOf(yours) === kindOf(expected);
  return ruleOfRejections(calls) ?? (isDecisionRight ? WRONG_BALANCE : ruleOfTokens(calls));
}

/** Names the rule that an answer to question 2.2 has broken. */
export function accountTableRule({ calls }: Mistake): string {
  const [account] = calls.at(-1)!.args;
  if (calls.some(({ args }) => args[0] !== account))
    return "Tokens from different locks can't be compared, so a request for one account must not affect the other account.";
  const requests = calls.map(({ args: [, token], result, atMs }) => ({
    method: 'request',
    args: [token],
    result: { kind: result ? 'accepted' : 'rejected' },
    atMs,
  }));
  return ruleOfRejections(requests) ?? ruleOfTokens(requests);
}

/** Names the rule that an answer to question 2.4 has broken. */
export function versionedAccountRule({ calls, yours, expected }: Mistake): string {
  if (!kindOf(yours)) return HAS_NO_KIND;
  const rule = ruleOfRejections(calls);
  if (rule) return rule;
  if (kindOf(yours) === kindOf(expected)) return WRONG_BALANCE;
  const { method, args } = calls.at(-1)!;
  if (method === 'read') return 'A read must always be accepted, regardless of its token.';
  if (kindOf(expected) === 'accepted')
    return "A write must be accepted if there has been no other write since the client's read, regardless of its token.";
  const lastWrite = calls.slice(0, -1).findLast((call) => call.method === 'write')!;
  const looksUnchanged = lastWrite.args[1] === Object(args[2]).balance;
  return `A write must be rejected if there has been another write since the client's read${looksUnchanged ? ', even if the balance is the same as it was then' : ''}.`;
}

/** Names the rule that an answer to question 2.7 has broken. */
export function statementRule({ calls, yours, expected }: Mistake): string {
  if (typeof expected === 'number') {
    const last = calls.at(-1);
    if (!last) return 'A new statement must show the balance that it was created with.';
    return (
      ruleOfRejections(calls, calls.length) ??
      'The statement must show the balance of the last accepted write.'
    );
  }
  return kindOf(yours) ? (ruleOfRejections(calls) ?? ruleOfTokens(calls)) : HAS_NO_KIND;
}

/** Names the rule that an answer to question 2.8 has broken. */
export function holderRule({ calls, expected }: Mistake): string {
  const lastIndexOf = (method: string): number =>
    calls.findLastIndex((call) => call.method === method);
  if (lastIndexOf('refused') >= 0)
    return "The client must not do any work after a refusal, because it doesn't hold the lock.";
  const grant = lastIndexOf('granted');
  const isWaiting = lastIndexOf('asks') > grant;
  if (grant < 0)
    return `The client must not do any work until it has been granted a lease.${isWaiting ? ' The lock service might still refuse its request.' : ''}`;

  const request = calls.slice(0, grant).findLast(({ method }) => method === 'asks')!;
  const age = words(calls.at(-1)!.atMs - request.atMs);
  return expected
    ? `The client must be allowed to work while its lease is guaranteed to be valid. Its latest lease lasts 10,000 ms, and began at most ${age} ms ago.${isWaiting ? " Requesting a renewal doesn't end the current lease." : ''}`
    : `The client must not do any work if its lease might have expired. Its latest lease lasts 10,000 ms, and may have begun ${age} ms ago.${isWaiting ? " The client has requested a renewal, but can't rely on it until it is granted." : ''}`;
}

/**
 * Blames a request that was rejected before the mistake. The same sequence without that request is
 * shorter, so it has already passed, which proves that the request has changed something.
 *
 * @param count how many of the calls came before the mistake
 */
function ruleOfRejections(calls: Call[], count = calls.length - 1): string | undefined {
  const rejected = calls.slice(0, count).find(({ result }) => kindOf(result) === 'rejected');
  if (!rejected) return undefined;
  return `A rejected request must change nothing, but the rejected ${rejected.method} with token ${tokenOf(rejected)} affected the result of a later call.`;
}

/** Explains why fencing accepts or rejects the last call. None of the earlier calls was rejected. */
function ruleOfTokens(calls: Call[]): string {
  const last = calls.at(-1)!;
  const token = tokenOf(last);
  const highest = maxBy(calls.slice(0, -1), tokenOf);
  if (!highest || token > tokenOf(highest))
    return `The ${last.method} with token ${token} must be accepted, because no higher token has been accepted before it.`;
  if (token === tokenOf(highest))
    return 'A token that equals the highest token must be accepted, because it comes from the same lock holder.';
  const source = highest.method === 'read' ? ' in a read' : '';
  return `A stale ${last.method} must be rejected. Token ${token} is lower than token ${tokenOf(highest)}, which was already accepted${source}.`;
}

function tokenOf({ args }: Call): number {
  return Number(args[0]);
}

function kindOf(result: unknown): 'accepted' | 'rejected' | undefined {
  const { kind } = Object(result);
  return kind === 'accepted' || kind === 'rejected' ? kind : undefined;
}
