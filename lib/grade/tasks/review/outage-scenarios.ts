// The situations in which a function of lesson 22 meets an outage. Each outage is first tried in a
// single ordering, and gets the costlier searches only if the function does something new in it.
import { fingerprint } from '../../../race/core/fingerprint';
import type { Conditions } from './app';
import { HOUR_MS, type LongWaits, MAX_STEPS_IN_AN_HOUR, patientPolling } from './long-waits';
import { describeOutages, during, LONG, type Outage, tryOutages } from './outages';
import type { Case, Requirement } from './requirement';
import type { Endings } from './rules';
import {
  CLIENTS,
  MAX_STEPS,
  type ReviewScenario,
  type ScenarioMaker,
  type Variation,
} from './scenario';
import { asksForLock, nameOf, type PastRequest, type Servers } from './servers';

type Scenarios<Result = void> = Generator<ReviewScenario, Result>;
type Delay = Conditions['delayMs'];

const MINUTE_MS = 60_000;
const STEPS_PER_FAILURE = 40;
const PREEMPTIONS = 2;

/** Yields the scenarios with outages, first for a call that is alone and then for one that waits. */
export function* outageScenarios<Args>(
  requirement: Requirement<Args>,
  scenario: ScenarioMaker<Args>,
  pairs: Case<Args>[],
  waits: LongWaits,
): Scenarios {
  for (const pair of pairs) {
    const trials = new OutageTrials(requirement, scenario, pair, waits);
    yield* trials.forVictim('A');
    yield* trials.forVictim('B');
  }
}

/** The outages of one case with two calls. The victim is the client whose requests fail. */
class OutageTrials<Args> {
  /** What the victim has done so far, as pairs of consecutive requests. */
  readonly #transitions = new Set<string>();
  /** The end states that a later call has been tried on. */
  readonly #endStates = new Set<string | undefined>();

  constructor(
    private readonly requirement: Requirement<Args>,
    private readonly scenario: ScenarioMaker<Args>,
    private readonly pair: Case<Args>,
    private readonly waits: LongWaits,
  ) {}

  *forVictim(victim: string): Scenarios {
    this.#transitions.clear();
    const trial = (outages: Outage[]): Scenarios<PastRequest[]> => this.#try(victim, outages);
    yield* tryOutages(trial, yield* trial([]));
  }

  *#try(victim: string, outages: Outage[]): Scenarios<PastRequest[]> {
    const { pair, requirement } = this;
    // A is alone, whereas B finds the lock busy, which may lead to other requests.
    const isAlone = victim === 'A';
    const isShort = outages.every(({ length }) => length === 1);
    const { servers, endings } = yield* this.#withLaterCall(
      isAlone ? { ...pair, calls: pair.calls.slice(0, 1) } : pair,
      // Unlike a replay, a search repeats its run, which exposes a variable that outlives a call.
      variationOf(outages, [victim], isAlone && isShort ? { upTo: 1 } : { replay: '' }, (client) =>
        client === victim ? undefined : slowAfterLocking(),
      ),
    );
    const own = servers.history.filter(({ client }) => client === victim);
    const isNew = this.#addTransitions(own, Boolean(endings[victim].thrown));
    const failures = own.filter(({ fails }) => fails);

    if (isNew && failures.length > 0) {
      const last = failures.at(-1)!;
      if (isAlone && own.slice(own.indexOf(last)).some(asksForLock)) {
        yield this.scenario(requirement.unrelated, {
          ...variationOf(outages, ['A', 'B'], { replay: '' }),
          isUnrelated: true,
        });
      }
      if (failures.length <= LONG && !requirement.isBeyondRepair?.(servers)) {
        const search = { upTo: PREEMPTIONS };
        yield* this.#withLaterCall(pair, variationOf(outages, [victim], search));
        if (isAlone && own.slice(own.indexOf(last)).some(asksForLock))
          yield this.#withBusyLock(outages, failures);
      }
    }
    return own.filter(({ server }) => server !== 'lock');
  }

  /** Returns whether the requests include a transition that no earlier outage has caused. */
  #addTransitions(requests: PastRequest[], hasThrown: boolean): boolean {
    const known = this.#transitions.size;
    let previous = 'start';
    for (const request of requests) {
      const name = `${nameOf(request)} holding ${request.locks.join()}`;
      this.#transitions.add(`${previous}, then ${name}`);
      previous = request.fails ? `failed ${name}` : name;
    }
    this.#transitions.add(`${previous}, then ${hasThrown ? 'throw' : 'return'}`);
    return this.#transitions.size > known;
  }

  /**
   * Judges the calls by themselves, because a later call might repair their damage. If they leave
   * a new state behind, it then repeats them with a later call. It returns the first run's end.
   */
  *#withLaterCall(
    tried: Case<Args>,
    variation: Variation,
  ): Scenarios<{ servers: Servers; endings: Endings }> {
    const { requirement } = this;
    const known = this.#endStates.size;
    let first: { servers: Servers; endings: Endings } | undefined;
    let endMs = 0;
    yield this.scenario(tried, {
      ...variation,
      onEnd: (servers, endings) => {
        first ??= { servers, endings };
        const { history, db, api } = servers;
        endMs = Math.max(endMs, history.at(-1)?.atMs ?? 0);
        if (history.some(({ fails }) => fails) && !requirement.isBeyondRepair?.(servers))
          this.#endStates.add(fingerprint([db.rows, api.index, api.redeemed]));
      },
    });
    if (this.#endStates.size === known) return first!;

    const later = CLIENTS[tried.calls.length];
    const others = tried.calls.length > 1 ? 'A and B have' : 'A has';
    yield this.scenario(
      { ...tried, calls: [...tried.calls, requirement.later] },
      {
        story: `${variation.story} ${later} starts after ${others} finished.`,
        hasLaterCall: true,
        conditionsOf: (client) =>
          client === later
            ? { delayMs: once(endMs + HOUR_MS) }
            : variation.conditionsOf!(client),
        search: { ...variation.search, faults: { slow: 0 } },
      },
    );
    return first!;
  }

  /** Lets B hold the lock for an hour, just when A asks for it again after its last failure. */
  #withBusyLock(outages: Outage[], failures: PastRequest[]): ReviewScenario {
    const waiter = this.waits.nextWaiter();
    const delaysOfA = (): Delay => {
      let failuresLeft = failures.length;
      const relocking = once(MINUTE_MS, (request) => failuresLeft === 0 && asksForLock(request));
      const polling = waiter();
      return (request, isPolling) => {
        if (request.fails) failuresLeft -= 1;
        return relocking(request, isPolling) + polling(request, isPolling);
      };
    };
    const delaysOfB = (): Delay =>
      sumOf(
        once(failures.at(-1)!.atMs + 1),
        once(HOUR_MS + MINUTE_MS, ({ method }) => method === 'release'),
        patientPolling(),
      );
    return this.scenario(this.pair, {
      story: `${describeOutages(outages, ['A'])} B then holds the lock for an hour.`,
      conditionsOf(client) {
        if (client === 'B') return { delayMs: delaysOfB() };
        const { fails, delayMs } = during(outages);
        return { fails, delayMs: sumOf(delayMs, delaysOfA()) };
      },
      search: { replay: '', maxSteps: MAX_STEPS_IN_AN_HOUR },
    });
  }
}

function variationOf(
  outages: Outage[],
  victims: string[],
  search: Variation['search'],
  delaysOf?: (client: string) => Delay | undefined,
): Variation {
  const failures = outages.reduce((sum, { length }) => sum + length, 0);
  return {
    story: outages.length > 0 ? describeOutages(outages, victims) : undefined,
    conditionsOf(client) {
      const { fails, delayMs } = during(victims.includes(client) ? outages : []);
      return { fails, delayMs: sumOf(delayMs, patientPolling(), delaysOf?.(client)) };
    },
    search: { maxSteps: 3 * MAX_STEPS + STEPS_PER_FAILURE * failures, ...search },
  };
}

/** Delays the first request that matches. */
function once(ms: number, matches: (...args: Parameters<Delay>) => boolean = () => true): Delay {
  let isUsed = false;
  return (request, isPolling) => {
    if (isUsed || !matches(request, isPolling)) return 0;
    isUsed = true;
    return ms;
  };
}

/** Delays a client's first request to `db` or `api` under a lock, so that the other client waits. */
function slowAfterLocking(): Delay {
  let hasLocked = false;
  return once(1, (request) => (hasLocked ||= asksForLock(request)) && request.server !== 'lock');
}

const sumOf =
  (...delays: (Delay | undefined)[]): Delay =>
  (request, isPolling) =>
    delays.reduce((sum, delay) => sum + (delay?.(request, isPolling) ?? 0), 0);
