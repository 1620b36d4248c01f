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
  LONG,
  type Outage,
  remainingRequestsOf,
  type Start,
  type Trial,
} from './outages';
import type { Case, Requirement } from './requirement';
import type { Endings } from './rules';
import {
  CLIENTS,
  MAX_STEPS,
  type ReviewScenario,
  type ScenarioMaker,
  type Variation,
} from './scenario';
import { asksForLock, risksLosingLogin, type Servers } from './servers';

type Scenarios<Result = void> = Generator<ReviewScenario, Result>;

const STEPS_PER_FAILURE = 40;
/** An outage with more failures than this has too many orderings, so it is tried in only one. */
const MAX_SEARCHED_FAILURES = 16;

/** The outages of one function. The victim is the client whose requests fail. */
export class OutageScenarios<Args> {
  /** The revealing outages of each path that the function takes while no request fails. */
  readonly #trialsByPath = new Map<string, Trial[]>();
  /** The states that a later call has been tried on. */
  readonly #endStates = new Set<string | undefined>();

  constructor(
    private readonly requirement: Requirement<Args>,
    private readonly scenario: ScenarioMaker<Args>,
    private readonly waits: LongWaits,
  ) {}

  /** Yields the scenarios of a case with two calls. */
  *of(pair: Case<Args>): Scenarios {
    const tried = new Set<string>();
    for (const victim of ['A', 'B']) {
      const run = (outages: Outage[]): Scenarios<Trial> =>
        this.#inOneOrdering(pair, victim, outages);
      const healthy = yield* run([]);
      for (const start of remainingRequestsOf(healthy)) tried.add(idOf(victim, start));
      const path = healthy.requests.map(({ method }) => method).join();
      const known = this.#trialsByPath.get(path);
      const trials = known ?? (yield* findRevealingOutages(run, healthy));
      this.#trialsByPath.set(path, trials);
      for (const trial of trials) yield* this.#besideOtherCalls(pair, victim, trial, !known);
    }
    yield* this.#atOtherRequests(pair, tried);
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
      onEnd: (servers, endings) => (trial ??= trialOf(outages, victim, servers, endings)),
    });
    return trial!;
  }

  /** @param isFirst no earlier case has taken the victim's path, so this one gets the most effort */
  *#besideOtherCalls(pair: Case<Args>, victim: string, trial: Trial, isFirst: boolean): Scenarios {
    const { outages, requests, hasThrown } = trial;
    const failures = failuresIn(trial);
    // A function that recovers by itself has to protect the other call until it has recovered.
    const excusesLoss = hasThrown || !risksLosingLogin(requests);

    if (failures.length <= MAX_SEARCHED_FAILURES) {
      const search = { upTo: isFirst && failures.length === 1 ? 2 : 1 };
      yield* this.#withLaterCall(pair, { ...variationOf(outages, [victim], search), excusesLoss });
      // By the end of a backoff, the other call would have finished, so it also starts that late.
      const endMs = requests.at(-1)!.atMs;
      if (endMs > failures[0].atMs) {
        const variation = variationOf(outages, [victim], { upTo: 1 }, () => once(endMs));
        yield this.scenario(pair, { ...variation, excusesLoss });
      }
    }

    if (!requests.slice(requests.indexOf(failures[0])).some(asksForLock)) return;
    if (victim === 'A') yield this.scenario(pair, { ...this.#withBusyLock(trial), excusesLoss });
    if (isFirst) {
      const variation = variationOf(outages, ['A', 'B'], { replay: '' });
      yield this.scenario(this.requirement.unrelated, { ...variation, isUnrelated: true });
    }
  }

  /** Fails the requests that a call makes only if the other call interrupts it, as in a second pass. */
  *#atOtherRequests(pair: Case<Args>, tried: Set<string>): Scenarios {
    const starts = new Map<string, [victim: string, Start]>();
    yield this.scenario(pair, {
      search: { upTo: 1 },
      onEnd(servers, endings) {
        for (const victim in endings) {
          for (const start of remainingRequestsOf(trialOf([], victim, servers, endings)))
            if (!tried.has(idOf(victim, start))) starts.set(idOf(victim, start), [victim, start]);
        }
      },
    });
    for (const [victim, start] of starts.values()) {
      for (const length of [1, LONG]) {
        const variation = variationOf([{ ...start, length }], [victim], { upTo: 1 });
        yield* this.#withLaterCall(pair, { ...variation, excusesLoss: true });
      }
    }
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
        const { history, db, api } = servers;
        endMs = Math.max(endMs, history.at(-1)?.atMs ?? 0);
        const hasThrown = Object.values(endings).some(({ thrown }) => thrown);
        if (history.some(({ fails }) => fails) && !(hasThrown && risksLosingLogin(history)))
          this.#endStates.add(fingerprint([db.rows, api.index, api.redeemed]));
      },
    });
    if (this.#endStates.size === known) return;

    const later = CLIENTS[tried.calls.length];
    const others = tried.calls.length > 1 ? 'A and B have' : 'A has';
    yield this.scenario(
      { ...tried, calls: [...tried.calls, requirement.later] },
      {
        story: `${variation.story} ${later} starts after ${others} finished.`,
        excusesLoss: variation.excusesLoss,
        conditionsOf: (client) =>
          client === later ? { delayMs: once(endMs + HOUR_MS) } : variation.conditionsOf!(client),
        search: { ...variation.search, faults: { slow: 0 } },
      },
    );
  }

  /** Lets B hold the lock for an hour, just when A asks for it again after its last failure. */
  #withBusyLock(trial: Trial): Variation {
    const failures = failuresIn(trial);
    const waiter = this.waits.nextWaiter();
    return {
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
    };
  }
}

const idOf = (client: string, { method, nth }: Start): string => `${client} ${method} ${nth}`;

function trialOf(outages: Outage[], victim: string, { history }: Servers, endings: Endings): Trial {
  const requests = history.filter(({ client }) => client === victim);
  return { outages, requests, hasThrown: Boolean(endings[victim].thrown) };
}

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
