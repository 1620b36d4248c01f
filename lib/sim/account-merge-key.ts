import type { AccountRun } from './account-run';
import { ProtectedAccount } from './storage';
import type { Letters } from '../explore/world';

/**
 * Equal for two runs that can go on in the same ways, as far as lost updates are concerned. It makes counting millions of
 * times faster: a run with five clients and five pauses has 2.6 trillion orderings.
 *
 * What it leaves out: how many requests were refused, which client is which, and what the clock shows. It suits the
 * storages that have a name, not your own.
 */
export function accountMergeKey(run: AccountRun, left: Letters): string {
  if (!run.lostUpdate) return futureKey(run, left, true);
  // A lost update stays lost: all that matters now is in how many ways the run can go on.
  return `lost ${Object.values(left).sort((a, b) => a - b)}`;
}

/**
 * Equal for two runs whose further requests get the same answers.
 *
 * @param withLosses and whose further writes lose the same updates.
 */
export function futureKey(run: AccountRun, left: Letters, withLosses: boolean): string {
  const { storage, convention } = run.options;
  const lease = run.lock.current();
  const restMs = lease ? lease.expiresAtMs - run.clock.nowMs() : 0;
  const highest = run.storage instanceof ProtectedAccount ? run.storage.highestToken : 0;
  const comparesTokens = storage !== 'NONE' && storage !== 'VERSION';
  const readsMatter = withLosses || storage === 'VERSION';
  // Clients that continue do so in the order of their names, also those without letters.
  const continues = convention === 'continue';

  const clients: { token: number; state: string }[] = [];
  for (const name in left) {
    if (name === 'P') continue;
    const { next = 0, done = false, lease: own, lastRead } = run.clients[name] ?? {};
    if (left[name] === 0 && (done || !continues)) continue;
    const step = run.steps[next];
    const isChecked = step === 'write' || (step === 'read' && storage === 'READS_AND_WRITES');
    const isOld = (own?.token ?? 0) < highest;
    let state = `${continues ? name : ''}${left[name]}`;
    let token = 0;
    if (done) state += 'done';
    else if (next === 0) state += 'new';
    else if (isOld && isChecked) state += 'refused';
    else if (step === 'read' && !isChecked && left[name] === 1 && !continues) state += 'looks';
    else if (isOld) state += `old${next}`;
    else {
      state += own && own.token === lease?.token ? `holds${next}` : `late${next}`;
      if (readsMatter && lastRead?.included === run.included) state += 'fresh';
      if (comparesTokens) token = own?.token ?? 0;
    }
    clients.push({ token, state });
  }
  // Of the tokens that the storage still lets in, only the order matters.
  clients.sort((a, b) => a.token - b.token || (a.state < b.state ? -1 : 1));
  return clients.reduce((key, { state }) => `${key} ${state}`, `${left.P} ${restMs}`);
}
