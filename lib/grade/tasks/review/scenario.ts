// Turns calls of a function of lesson 22 into one search, with the rules that apply to it.
import mapValues from 'lodash/mapValues';
import partition from 'lodash/partition';
import type { RaceHandles, RaceViews } from '../../../race/browser';
import { listOf } from '../../../race/core/format';
import { literal } from '../../checks/message';
import type { Scenario } from '../../checks/search';
import { type Conditions, connect, type Connection } from './app';
import { drawingOf } from './drawing';
import type { Call, Case, Code, Requirement, Rule } from './requirement';
import { type Resources, resourcesOf } from './resources';
import {
  type Ending,
  type Endings,
  findAbandonedLock,
  findEndlessPolling,
  findEndlessWait,
  findMishandledError,
  findSharedLock,
  findUnfinishedCall,
  followsErrors,
} from './rules';
import { Servers } from './servers';

export type ReviewScenario = Scenario<Resources>;

/** What makes one scenario differ from an ordinary search of a case. */
export interface Variation {
  /** Is added to the sentences that describe the case. */
  story?: string;
  /** Is called for each client in each run. By default, no request fails or takes any time. */
  conditionsOf?(client: string): Partial<Conditions>;
  /** The calls must not share a lock. */
  isUnrelated?: boolean;
  /** A refresh token may be used again after a request has failed that might have saved its login. */
  excusesLoss?: boolean;
  /** Observes the end of each run. */
  onEnd?(servers: Servers, endings: Endings): void;
  search?: Pick<ReviewScenario, 'replay' | 'maxSteps' | 'faults' | 'upTo'>;
}

/** Creates the scenarios of one function. */
export type ScenarioMaker<Args> = (tried: Case<Args>, variation?: Variation) => ReviewScenario;

export const CLIENTS = ['A', 'B', 'C'];
export const MAX_STEPS = 100;
/** A sleep may end before a request completes this many times, so sleeping doesn't fix a race. */
const MAX_SLOW_REQUESTS = 2;

/** Returns the search in which the function is called as the case describes. */
export function scenarioOf<Args extends unknown[]>(
  requirement: Requirement<Args>,
  code: Code<Args>,
  { setting, rows, calls, preemptions = 2 }: Case<Args>,
  { story, conditionsOf, isUnrelated, excusesLoss, onEnd, search }: Variation = {},
): ReviewScenario {
  const callsInWords = calls.map(
    (args, i) =>
      `${CLIENTS[i]} calls \`${requirement.name}(app, ${args.map((arg) => literal(arg)).join(', ')})\``,
  );
  /** The servers and the connections of the current run. */
  let current: Servers;
  const connections: Record<string, Connection> = {};
  /** If the search stops a run because it doesn't end, that run is the longest. */
  let longest: [Servers, Endings] | undefined;

  const shared =
    (rule: (servers: Servers, endings: Endings) => string | undefined) =>
    (
      { db: servers }: RaceViews<Resources>,
      returned: Record<string, unknown>,
    ): string | undefined =>
      rule(servers, returned as Endings);
  const callsSoFar = (endings: Endings): Call<Args>[] =>
    calls.map((args, i) => ({ client: CLIENTS[i], args, result: endings[CLIENTS[i]]?.result }));

  /** Puts the mistake before its effect, if the run shows what the mistake was. */
  function explain(servers: Servers, endings: Endings, problem?: string): string | undefined {
    if (!problem) return undefined;
    const cause = findMishandledError(servers, endings) ?? findEarlyRelease(connections, endings);
    return cause ? `${cause} ${problem}` : problem;
  }

  const own = (rule: Rule<Args>): ReturnType<typeof shared> =>
    shared((servers, endings) => explain(servers, endings, rule(servers, callsSoFar(endings))));

  function judgeEnd(servers: Servers, endings: Endings): string | undefined {
    onEnd?.(servers, endings);
    const [thrown, returned] = partition(
      callsSoFar(endings),
      ({ client }) => endings[client].thrown,
    );
    const isDue = returned.some(({ client }) => followsErrors(servers, endings, client));
    const problem =
      requirement.atEnd?.(servers, returned, thrown) ??
      (isDue ? requirement.eventually?.(servers, returned) : undefined);
    return findAbandonedLock(servers) ?? explain(servers, endings, problem);
  }

  function judgeWaits(servers: Servers, endings: Endings): string | undefined {
    if (servers.history.length >= (longest?.[0].history.length ?? 0)) longest = [servers, endings];
    return findEndlessWait(servers, endings);
  }

  async function run(args: Args, servers: RaceHandles<Resources>, me: string): Promise<Ending> {
    const { fails = () => false, delayMs } = conditionsOf?.(me) ?? {};
    let returned: Ending | undefined;
    const { app, inProgress, untilIdle, slowestRequest } = (connections[me] = connect(servers, me, {
      fails,
      delayMs(request, isPolling) {
        if (returned && request.server !== 'lock' && request.method !== 'get')
          returned.postponed ??= request.method;
        return delayMs?.(request, isPolling) ?? 0;
      },
    }));
    // Ending without waiting for a release does no harm.
    const unawaited = (): string | undefined => inProgress().find((method) => method !== 'release');
    try {
      const result = await code(app, ...args);
      returned = { result, unawaited: unawaited() };
      if (!returned.unawaited) await untilIdle();
      return returned;
    } catch (error) {
      const slowRequest = slowestRequest();
      if (!unawaited()) await untilIdle();
      const requests = current.history.length;
      await untilIdle();
      return { thrown: { error, requests, slowRequest } };
    }
  }

  return {
    setting: [setting, `${listOf(callsInWords)}.`, story].filter(Boolean).join(' '),
    shared: resourcesOf(() => (current = new Servers(rows, excusesLoss))),
    clients: Object.fromEntries(
      calls.map((args, i) => [
        CLIENTS[i],
        (servers: RaceHandles<Resources>, me: string) => run(args, servers, me),
      ]),
    ),
    faults: { slow: MAX_SLOW_REQUESTS },
    upTo: calls.length > 2 ? preemptions : undefined,
    maxSteps: MAX_STEPS,
    ...search,
    invariants: {
      'a call finishes its work': shared(findUnfinishedCall),
      ...mapValues(requirement.invariants, own),
      ...(isUnrelated && { 'unrelated calls use different locks': shared(findSharedLock) }),
      'every wait for a lock ends': shared(judgeWaits),
    },
    atEnd: shared(judgeEnd),
    messageIfUnrepeatable:
      'Your function seems to share a variable, such as a `Map` or a promise, with other calls, or it waits for something other than a request or a timer. The clients stand for different servers, so they can share only `locks`, `db` and `api`.',
    // The search reads this after its runs.
    get adviceIfEndless() {
      return (
        (longest && findEndlessPolling(...longest)) ??
        'If it waits in a loop, make sure that another client can end that wait. To wait for a lock, you can use `acquire` or `withLock`.'
      );
    },
    prepareDrawing: drawingOf,
  };
}

function findEarlyRelease(
  connections: Record<string, Connection>,
  endings: Endings,
): string | undefined {
  for (const [client, { outlivedLock }] of Object.entries(connections)) {
    const method = outlivedLock();
    const advice =
      endings[client]?.thrown && method !== 'transaction'
        ? "This happens, for example, with `Promise.all`, which rejects at the first error and doesn't wait for the other requests."
        : 'This happens, for example, if a `try` block returns a promise without `await`, because the `finally` block then runs immediately.';
    if (method)
      return `${client} releases the lock while its call to \`${method}\` is still in progress. ${advice}`;
  }
  return undefined;
}
