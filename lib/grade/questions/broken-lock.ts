import mapValues from 'lodash/mapValues';
import { modelTimeline } from '../../show/model-run';
import type { StepLabel, World } from '../../explore/world';
import { failed, passed, type Verdict } from '../checks/question';
import { field, oneOf, readOrdering } from '../checks/short-answers';

/**
 * Judges question 3.7, whose answer names the broken sample and an ordering after which two clients
 * hold the lock.
 */
export function judgeBrokenLock(answer: unknown): Verdict {
  const sample = readSample(field(answer, 'sample'), '`sample`');
  if (sample !== '3') return failed(`Sample ${sample} isn't the broken one. ${SAMPLES[sample]}`);

  const ordering = readOrdering(field(answer, 'ordering'), 'ABP');
  const state = renewal.start();
  const holderCounts = [...ordering].map((letter) => {
    renewal.step(state, letter);
    return state.holders.length;
  });
  if (state.holders.length === 2) {
    // The picture marks its last step, so it ends at the step that caused the violation.
    const untilViolation = ordering.slice(0, holderCounts.indexOf(2) + 1);
    const violation = 'A and B now both believe that they hold the lock.';
    return passed(SAMPLES[sample], modelTimeline(renewal, untilViolation, false, violation));
  }
  const holder = state.holders.length === 0 ? 'no client' : `only ${state.holders[0]}`;
  return failed(
    `Sample 3 is the broken one, but your ordering has to end with two lock holders. After \`${ordering}\`, ${holder} holds the lock.`,
    modelTimeline(renewal, ordering),
  );
}

const SAMPLES: Record<string, string> = {
  1: "With `NX`, Redis sets the key only if it doesn't exist, so a client can't acquire a lock that another client holds.",
  2: "The script compares the value and deletes the key in one atomic step, so it never releases another client's lock.",
  3: "With `XX`, Redis only requires that the key exists, and it doesn't compare the value. A client whose lease has expired can therefore overwrite the next holder's key, and both clients then believe that they hold the lock.",
  4: 'It requires a majority of the five servers, and it measures the lease from before it sent the first request.',
};

const readSample = oneOf(mapValues(SAMPLES, (_, number) => [`sample ${number}`, `#${number}`]));

interface RenewalState {
  /** The client whose value is in the Redis key, or `''` if the key doesn't exist. */
  key: string;
  /** The clients that believe that they hold an unexpired lease. */
  holders: string[];
  /** Whether each client's last command succeeded, in which case its next command is a renewal. */
  renews: Record<string, boolean>;
}

/** Sample 3. Its clients acquire the lock with `NX`, and then renew it with `XX`. */
const renewal: World<RenewalState> = {
  letters: { A: 2, B: 2, P: 1 },
  start: () => ({ key: '', holders: [], renews: { A: false, B: false } }),
  step: (state, letter) => (letter === 'P' ? pause(state) : sendSet(state, letter)),
  invariants: { 'at most one client holds the lock': ({ holders }) => holders.length < 2 },
  diagram: { servers: ['Redis'], columns: ['key', 'holders'], actors: { P: 'Redis' } },
};

function pause(state: RenewalState): StepLabel {
  const { key } = state;
  Object.assign(state, { key: '', holders: [] });
  return key ? `expires ${key}'s key after a 15 s pause` : 'has no key to expire during the pause';
}

function sendSet(state: RenewalState, client: string): StepLabel {
  const { key } = state;
  const isRenewal = state.renews[client];
  const succeeds = isRenewal ? key !== '' : key === '';
  state.renews[client] = succeeds;
  state.holders = state.holders.filter((holder) => holder !== client);
  if (!succeeds) {
    const says = isRenewal
      ? "can't renew with XX: no key"
      : "can't acquire with NX: the key exists";
    return { says, rejected: true };
  }
  state.key = client;
  state.holders.push(client);
  if (!isRenewal) return 'acquires the lock with NX';
  return key === client ? 'renews its lease with XX' : `renews with XX, overwriting ${key}'s key`;
}
