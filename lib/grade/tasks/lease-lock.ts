// The challenge of exercise 3, in which the learner writes a lease lock over a conditional write.
import mapValues from 'lodash/mapValues';
import { ConnectionLost, type RaceClock, type RaceFaults, type Remote } from '../../race/browser';
import { START_MS } from '../../race/core/globals';
import type { IgnoredCalls } from '../checks/ignored-calls';
import { quoteValue } from '../checks/message';
import { failed, passed, UnreadableAnswer, type Verdict } from '../checks/question';
import { judgeScenarios } from '../checks/search';
import { direct } from './direct';
import { brief, type LockRecord } from './lease-lock-drawing';
import { LockHistory } from './lease-lock-history';
import { task } from './task';

/** What one client does. It calls `acquire` once, and `release` only if it got a token. */
interface Plan {
  acquiresAtMs?: number;
  /** Without this, the client never releases the lock. */
  worksForMs?: number;
  retriesAfterMs?: number;
}

/** One search. */
interface Case {
  setting: string;
  plans: Record<string, Plan>;
  faults?: RaceFaults;
  /** How many times as fast as the store's clock the clients' clocks run. */
  clockRate?: number;
}

const MAX_ORDERINGS = 5_000;
/** Other clients ask for the lock this long after a grant, which tests both ends of its 10 s. */
const JUST_BEFORE_EXPIRY_MS = 9_900;
const JUST_AFTER_EXPIRY_MS = 10_100;

function lateRetry(afterMs: number): Case {
  return {
    setting: `If A loses a message, it calls \`acquire\` again ${afterMs / 1_000} s later.`,
    plans: {
      A: { retriesAfterMs: afterMs },
      B: { acquiresAtMs: afterMs + JUST_BEFORE_EXPIRY_MS },
      C: { acquiresAtMs: afterMs + JUST_AFTER_EXPIRY_MS },
    },
    faults: { lost: 1 },
  };
}

const STAGES: Record<string, Case[]> = {
  'competing clients': [
    {
      setting: 'A and B ask for the lock together, and C asks 9.9 s later.',
      plans: { A: {}, B: {}, C: { acquiresAtMs: JUST_BEFORE_EXPIRY_MS } },
    },
    {
      setting: "B asks for the lock 9.9 s after A, and one client's own clock is 2 s fast.",
      plans: { A: {}, B: { acquiresAtMs: JUST_BEFORE_EXPIRY_MS } },
      faults: { skew: [2_000] },
    },
  ],
  'a prompt release': [
    {
      setting: 'A and B release the lock as soon as they have it, and C asks 1 s later.',
      plans: { A: { worksForMs: 0 }, B: { worksForMs: 0 }, C: { acquiresAtMs: 1_000 } },
    },
    {
      setting: 'A releases the lock after 9.5 s, and B asks for it 0.1 s later.',
      plans: { A: { worksForMs: 9_500 }, B: { acquiresAtMs: 9_600 } },
    },
  ],
  'a crashed holder': [
    {
      setting: 'A crashes without releasing the lock, and B and C ask for it 10.1 s later.',
      plans: {
        A: {},
        B: { acquiresAtMs: JUST_AFTER_EXPIRY_MS },
        C: { acquiresAtMs: JUST_AFTER_EXPIRY_MS },
      },
    },
    // A skew affects only `Date`, so this case is the one that catches `performance.now()`.
    {
      setting:
        "A, B, C and D ask for the lock at 0 s, 9.9 s, 10.1 s and 20.2 s, and never release it. Each client's own clock runs twice as fast as the store's.",
      plans: {
        A: {},
        B: { acquiresAtMs: JUST_BEFORE_EXPIRY_MS },
        C: { acquiresAtMs: JUST_AFTER_EXPIRY_MS },
        D: { acquiresAtMs: 2 * JUST_AFTER_EXPIRY_MS },
      },
      clockRate: 2,
    },
  ],
  'a late release': [
    {
      setting: 'A releases the lock at 15 s, after its lease has expired.',
      plans: {
        A: { worksForMs: 15_000 },
        B: { acquiresAtMs: 15_000 },
        C: { acquiresAtMs: 16_000 },
      },
    },
  ],
  'a pause': [
    {
      setting: 'The clients can pause for 15 s between any two requests.',
      plans: { A: { worksForMs: 0 }, B: {}, C: { acquiresAtMs: 16_000 } },
      faults: { pauses: [15_000] },
    },
  ],
  'a lost reply': [
    {
      setting: 'A client that loses a message calls the same function again at once.',
      plans: { A: { worksForMs: 0 }, B: {}, C: { acquiresAtMs: 1_000 } },
      faults: { lost: 1 },
    },
  ],
  'a late retry': [15_000, 5_000, 200].map(lateRetry),
};

/** Checks your lock for the challenge of exercise 3, and draws the first run that fails. */
export const checkLeaseLock = task<unknown>(
  [
    'Both functions call `get`, decide from its reply, and then call `put` with the version that they read. If `put` returns `false`, the decision was based on an outdated record.',
    "The lock is free once `expiresAtMs` is no longer after the store's `nowMs`. Each grant needs a higher `token` than the record has, so `release` must keep that field, and it may free only the caller's own lock.",
    'After a lost reply, the record may already name the caller as its owner. That lease may have expired since, so treat such a record like a free lock.',
  ],
  judgeLeaseLock,
);

async function judgeLeaseLock(answer: unknown): Promise<Verdict> {
  const lock = readLock(answer);
  const names = Object.keys(STAGES);
  for (const [index, name] of names.entries()) {
    for (const each of STAGES[name]) {
      const { result, message, shows } = await runCase(lock, each);
      if (result === 'passed') continue;
      const cause = (await mixesClocks(lock, each)) ? `${MIXED_CLOCKS} ` : '';
      return failed(
        `${cause}${message} Your lock failed stage ${index + 1} of ${names.length}, **${name}**. ${each.setting}`,
        shows,
      );
    }
  }
  const list = new Intl.ListFormat('en-GB').format(names);
  return passed(`Your lock passed all ${names.length} stages (${list}).`);
}

const MIXED_CLOCKS =
  "Your lock mixes the client's own clock, such as `Date.now()`, with the store's clock. The clocks needn't agree, so use only the store's `nowMs`.";

/** Returns whether a lock passes a case that it has failed, but only if the clocks agree. */
async function mixesClocks(lock: Lock, failing: Case): Promise<boolean> {
  const passesFrom = async (storeStartMs: number): Promise<boolean> =>
    (await runCase(lock, failing, storeStartMs)).result === 'passed';
  return (await passesFrom(START_MS)) && !(await passesFrom(START_MS / 2));
}

type Lock = Record<'acquire' | 'release', (store: object, owner: string) => unknown>;

function readLock(answer: unknown): Lock {
  for (const method of ['acquire', 'release']) {
    const found: unknown = Object(answer)[method];
    if (typeof found === 'function') continue;
    throw new UnreadableAnswer(
      `Your lock's \`${method}\` is ${quoteValue(found)}, but it has to be an \`async\` function.`,
    );
  }
  return answer as Lock;
}

const describePut = (version: unknown): string => `put(…, ${brief(version)})`;

/** Returns a store with one record. Each request names its client, for the history. */
function createStore(clock: RaceClock, history: LockHistory) {
  const { drawing } = history;
  let record: LockRecord = { owner: '', expiresAtMs: 0, token: 0 };
  let currentVersion = 0;
  return {
    get(client: string) {
      const nowMs = clock.nowMs();
      drawing.addRequest(client, 'get()', `version ${currentVersion}, nowMs ${nowMs}`, record);
      return { ...record, version: currentVersion, nowMs };
    },
    put(client: string, changed: LockRecord, version: number): boolean {
      if (version !== currentVersion) {
        drawing.addRequest(client, describePut(version), 'false', record).refused = true;
        return false;
      }
      record = changed;
      currentVersion += 1;
      history.addWrite(client);
      drawing.addLease(drawing.addRequest(client, describePut(version), 'true', record), record);
      return true;
    },
  };
}

type Store = Remote<ReturnType<typeof createStore>>;

/**
 * The store's clock follows the times in the drawing, except that it starts at 1 ms. At 0, an answer
 * that compares with `<=` would take the initial record for a valid lease.
 */
async function runCase(
  lock: Lock,
  { plans, faults, clockRate = 1 }: Case,
  storeStartMs = 1,
): Promise<Verdict> {
  // `race` replays a counterexample last, so this variable ends up describing that run.
  let history!: LockHistory;
  const remote = direct((raceClock) => {
    const startMs = raceClock.nowMs();
    const clock = {
      nowMs: () => storeStartMs + Math.floor((raceClock.nowMs() - startMs) / clockRate),
    };
    history = new LockHistory(clock);
    return createStore(clock, history);
  });

  /** Waits until the store's clock has advanced by `ms`. */
  async function sleep(ms = 0): Promise<void> {
    if (ms > 0) await new Promise((resolve) => setTimeout(resolve, ms * clockRate));
  }

  async function run(
    shared: { remote: Store },
    client: string,
    calls: IgnoredCalls,
  ): Promise<void> {
    const { drawing } = history;
    const plan = plans[client];
    // The drawing waits for every reply, so a missing `await` shows only on this outer object.
    const store = calls.watch({
      get: () => drawing.watch(client, 'get()', () => shared.remote.get(client)),
      put: (record: object, version: number) =>
        drawing.watch(client, describePut(version), () =>
          shared.remote.put(client, { ...record }, version),
        ),
    });
    const call = (method: keyof Lock): Promise<unknown> =>
      history
        .addCall(client, method, () => calls.runAndRethrowLoss(() => lock[method](store, client)))
        .catch(async (error: unknown) => {
          if (!(error instanceof ConnectionLost)) throw error;
          await sleep(plan.retriesAfterMs);
          return call(method);
        });
    await sleep(plan.acquiresAtMs);
    if ((await call('acquire')) === null || plan.worksForMs === undefined) return;
    await sleep(plan.worksForMs);
    await call('release');
  }

  const scenario = {
    shared: { remote },
    clients: mapValues(plans, () => run),
    faults,
    atEnd: () => history.violation()?.message,
    maxOrderings: MAX_ORDERINGS,
    allowsGaps: true,
  };
  const verdict = await judgeScenarios([scenario], () => '');
  return verdict.result === 'passed' ? verdict : failed(verdict.message, history.draw());
}
