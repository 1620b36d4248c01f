// The situations in which a function of lesson 22 meets an outage. Each outage is first tried in a
// single ordering, and gets the costlier searches only if the function does something new in it.
import sumBy from 'lodash/sumBy';
import { fingerprint } from '../../../race/core/fingerprint';
import {
  type Delay,
  HOUR_MS,
  type LongWaits,
  MAX_STEPS_IN_AN_HOUR,
  MINUTE_MS,
  once,
  patientPolling,
  sumOf,
} from './delays';
import {
  describeOutages,
  during,
  failuresIn,
  findRevealingOutages,
  type Outage,
  type Trial,
} from './outages';
import type { Case, Requirement } from './requirement';
import {
  CLIENTS,
  MAX_STEPS,
  type ReviewScenario,
  type ScenarioMaker,
  type Variation,
} from './scenario';
import { asksForLock, type Servers } from './servers';

type Scenarios<Result = void> = Generator<ReviewScenario, Result>;

const STEPS_PER_FAILURE = 40;
/** Cases that take the same path differ only in their data, so the first gets the deepest search. */
const PREEMPTIONS = { firstCase: 2, otherCases: 1 };
/** An outage with more failures than this has too many orderings, so it is tried in only one. */
const MAX_SEARCHED_FAILURES = 16;

/** The outages of one function. The victim is the client whose requests fail. */
export class OutageScenarios<Args> {
  /** The revealing outages of each path that the function takes while no request fails. */
  readonly #trialsByPath = new Map<string, Trial[]>();
  /** The states that a later call has been tried on. */
  readonly #endStates = new Set<string | undefined>();
  /** The outages after which the function can't be expected to work. */
  readonly #beyondRepair = new Set<Outage[]>();

  constructor(
    private readonly requirement: Requirement<Args>,
    private readonly scenario: ScenarioMaker<Args>,
    private readonly waits: LongWaits,
  ) {}

  /** Yields the scenarios of a case with two calls. */
  *of(pair: Case<Args>): Scenarios {
    let pathOfA: string | undefined;
    for (const victim of ['A', 'B']) {
      const run = (outages: Outage[]): Scenarios<Trial> => this.#inOneOrdering(pair, victim, outages);
      const healthy = yield* run([]);
      const path = healthy.requests.map(({ method }) => method).join();
      const known = this.#trialsByPath.get(path);
      const trials = known ?? (yield* findRevealingOutages(run, healthy));
      this.#trialsByPath.set(path, trials);
      const upTo = known ? PREEMPTIONS.otherCases : PREEMPTIONS.firstCase;
      // If B only repeats A's path, it can still differ in the order in which it acquires locks.
      for (const trial of path === pathOfA ? trials.filter(locksAgain) : trials) {
        if (!known && locksAgain(trial)) yield this.#withUnrelatedCall(trial);
        if (this.#beyondRepair.has(trial.outages)) continue;
        yield* this.#inManyOrderings(pair, victim, trial, upTo);
        if (victim === 'A' && locksAgain(trial)) yield this.#withBusyLock(pair, trial);
      }
      pathOfA = path;
    }
  }

  /** A calls the function alone, whereas B finds the lock busy, which may lead to other requests. */
  *#inOneOrdering(pair: Case<Args>, victim: string, outages: Outage[]): Scenarios<Trial> {
    const isAlone = victim === 'A';
    // Unlike a replay, a search repeats its run, which exposes a variable that outlives a call.
    const isRepeated = isAlone && outages.every(({ length }) => length <= MAX_SEARCHED_FAILURES);
    const search = isRepeated ? { upTo: 0 } : { replay: '' };
    let trial: Trial | undefined;
    yield* this.#withLaterCall(isAlone ? { ...pair, calls: pair.calls.slice(0, 1) } : pair, {
      ...variationOf(outages, [victim], search, slowUnderLock),
      onEnd: (servers, endings) => {
        const requests = servers.history.filter(({ client }) => client === victim);
        trial ??= { outages, requests, hasThrown: Boolean(endings[victim].thrown) };
        if (this.requirement.isBeyondRepair?.(servers)) this.#beyondRepair.add(outages);
      },
    });
    return trial!;
  }

  /** Lets the other client start at once, and then at the end of the victim's backoff. */
  *#inManyOrderings(pair: Case<Args>, victim: string, trial: Trial, upTo: number): Scenarios {
    const failures = failuresIn(trial);
    if (failures.length > MAX_SEARCHED_FAILURES) return;
    const startingAfter = (ms: number): Variation =>
      variationOf(trial.outages, [victim], { upTo }, () => once(ms));
    yield* this.#withLaterCall(pair, startingAfter(0));
    const endMs = trial.requests.at(-1)!.atMs;
    if (endMs > failures[0].atMs) yield this.scenario(pair, startingAfter(endMs));
  }

  #withUnrelatedCall({ outages }: Trial): ReviewScenario {
    const variation = variationOf(outages, ['A', 'B'], { replay: '' });
    return this.scenario(this.requirement.unrelated, { ...variation, isUnrelated: true });
  }

  /**
   * Judges the calls by themselves, because a later call might repair their damage. If they leave
   * a new state behind, it then repeats them with a later call.
   */
  *#withLaterCall(tried: Case<Args>, variation: Variation): Scenarios {
    const { requirement } = this;
    const known = this.#endStates.size;
    let endMs = 0;
    yield this.scenario(tried, {
      ...variation,
      onEnd: (servers, endings) => {
        variation.onEnd?.(servers, endings);
        endMs = Math.max(endMs, servers.history.at(-1)?.atMs ?? 0);
        if (servers.history.some(({ fails }) => fails) && !requirement.isBeyondRepair?.(servers))
          this.#endStates.add(stateOf(servers));
      },
    });
    if (this.#endStates.size === known) return;

    const later = CLIENTS[tried.calls.length];
    const others = tried.calls.length > 1 ? 'A and B have' : 'A has';
    yield this.scenario(
      { ...tried, calls: [...tried.calls, requirement.later] },
      {
        story: `${variation.story} ${later} starts after ${others} finished.`,
        hasLaterCall: true,
        conditionsOf: (client) =>
          client === later ? { delayMs: once(endMs + HOUR_MS) } : variation.conditionsOf!(client),
        search: { ...variation.search, faults: { slow: 0 } },
      },
    );
  }

  /** Lets B hold the lock for an hour, just when A asks for it again after its last failure. */
  #withBusyLock(pair: Case<Args>, trial: Trial): ReviewScenario {
    const failures = failuresIn(trial);
    const waiter = this.waits.nextWaiter();
    return this.scenario(pair, {
      story: `${describeOutages(trial.outages, ['A'])} B then holds the lock for an hour.`,
      conditionsOf(client) {
        if (client === 'B') {
          const start = once(failures.at(-1)!.atMs + 1);
          const hold = once(HOUR_MS + MINUTE_MS, ({ method }) => method === 'release');
          return { delayMs: sumOf(start, hold, patientPolling()) };
        }
        const { fails, delayMs } = during(trial.outages);
        let failuresLeft = failures.length;
        const letBFirst = once(MINUTE_MS, (request) => {
          if (request.fails) failuresLeft -= 1;
          return failuresLeft === 0 && asksForLock(request);
        });
        return { fails, delayMs: sumOf(delayMs, letBFirst, waiter()) };
      },
      search: { replay: '', maxSteps: MAX_STEPS_IN_AN_HOUR + STEPS_PER_FAILURE * failures.length },
    });
  }
}

const stateOf = ({ db, api }: Servers): string | undefined =>
  fingerprint([db.rows, api.index, api.redeemed]);

/** Whether a call asks for a lock after an error. */
const locksAgain = ({ requests }: Trial): boolean =>
  requests.slice(requests.findIndex(({ fails }) => fails)).some(asksForLock);

/** @param delayOfOthers creates the delay of a client that isn't a victim */
function variationOf(
  outages: Outage[],
  victims: string[],
  search: Variation['search'],
  delayOfOthers: () => Delay = () => once(0),
): Variation {
  const failures = sumBy(outages, 'length');
  return {
    story: describeOutages(outages, victims),
    conditionsOf(client) {
      if (!victims.includes(client)) return { delayMs: sumOf(delayOfOthers(), patientPolling()) };
      const { fails, delayMs } = during(outages);
      return { fails, delayMs: sumOf(delayMs, patientPolling()) };
    },
    search: { maxSteps: 3 * MAX_STEPS + STEPS_PER_FAILURE * failures, ...search },
  };
}

/** Delays a client's first request to `db` or `api` under a lock, so that the other client waits. */
function slowUnderLock(): Delay {
  let hasLocked = false;
  return once(1, (request) => (hasLocked ||= asksForLock(request)) && request.server !== 'lock');
}
