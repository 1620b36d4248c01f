// The situations in which every function of lesson 22 is tried, and the rules that they all share.
import isEqual from 'lodash/isEqual';
import mapValues from 'lodash/mapValues';
import uniqWith from 'lodash/uniqWith';
import type { RaceHandles, RaceViews } from '../../../race/browser';
import { listOf } from '../../../race/core/format';
import { literal, quote, quoteValue } from '../../checks/message';
import type { Scenario } from '../../checks/search';
import { type App, connect, type Delays } from './app';
import { drawingOf } from './drawing';
import { type Outage, type Rows, type Servers, serversWith } from './servers';

export type Code<Args extends unknown[]> = (app: App, ...args: Args) => Promise<unknown>;

/** One client's call of the function. It has a `result` once it has returned. */
export interface Call<Args> {
  client: string;
  args: Args;
  result?: unknown;
}

/** Returns a sentence about what is wrong, if anything is. */
export type Rule<Args> = (servers: RaceViews<Servers>, calls: Call<Args>[]) => string | undefined;

/** Concurrent calls of the function. */
interface Case<Args> {
  /** Describes the data at the start, because the drawing shows only requests. */
  setting: string;
  rows: Rows;
  /** The arguments of A, B and C. */
  calls: Args[];
  /** Three calls have too many orderings, so only those with this many preemptions are tried. */
  preemptions?: number;
}

/** What a function has to do. */
export interface Requirement<Args> {
  /** The function's name in the lesson. */
  name: string;
  /** The first case should expose the submitted function's fault, if it has one. */
  cases: Case<Args>[];
  /** Two calls that share no data, and so must not share a lock. */
  unrelated: Case<Args>;
  /** A call that follows the first case after a request to one of these servers has failed. */
  afterError: { later: Args; servers?: Outage['server'][] };
  invariants?: Record<string, Rule<Args>>;
  /** Receives only the calls that haven't thrown. */
  atEnd: Rule<Args>;
}

/** How a call has ended. */
interface Ending {
  result?: unknown;
  thrown?: { error: unknown };
  /** A method that was still in progress when the call returned. */
  unawaited?: string;
}

/** What makes one scenario differ from an ordinary search of a case. */
interface Variation<Args> {
  /** Is added to the sentences that describe the case. */
  story?: string;
  outage?: Outage;
  delaysOf?(client: string): Delays;
  invariants?: Record<string, Rule<Args>>;
  /** Observes the end of each run. */
  onEnd?(servers: RaceViews<Servers>): void;
  search?: Pick<Scenario<Servers>, 'replay' | 'maxSteps' | 'faults'>;
}

const CLIENTS = ['A', 'B', 'C'];
/** A sleep may end before a request completes this many times, so sleeping doesn't fix a race. */
const MAX_SLOW_REQUESTS = 2;
const HOUR_MS = 3_600_000;
/**
 * How often a client can poll for a lock in that hour. Many attempts take long to simulate, so only
 * the first case in which the client polls allows them.
 */
const ATTEMPTS = { firstCase: 1_100, otherCases: 30 };
const MAX_STEPS = 100;
const MAX_STEPS_IN_AN_HOUR = 20_000;

/** Yields the scenarios, simplest first. Each has to be searched before the next is requested. */
export function* scenariosFor<Args extends unknown[]>(
  requirement: Requirement<Args>,
  code: Code<Args>,
): Generator<Scenario<Servers>> {
  const { cases, unrelated } = requirement;
  const scenario = (tried: Case<Args>, variation: Variation<Args> = {}): Scenario<Servers> =>
    scenarioOf(requirement, code, tried, variation);

  for (const each of cases) yield scenario(each);

  // One ordering shows the keys, and unrelated calls would have thousands.
  const invariants = { 'unrelated calls use different locks': findSharedLock };
  yield scenario(unrelated, { invariants, search: { replay: '' } });

  const pairs = cases.filter(({ calls }) => calls.length === 2);
  const firstCalls = pairs.map((each) => ({ ...each, calls: each.calls.slice(0, 1) }));
  for (const alone of uniqWith(firstCalls, isEqual)) {
    for (const outage of outages(['db', 'api'])) yield scenario(alone, outage);
  }

  const { later, servers = ['db', 'api'] } = requirement.afterError;
  for (const outage of outages(servers)) {
    yield scenario(
      { ...pairs[0], calls: [...pairs[0].calls, later] },
      {
        ...outage,
        story: `${outage.story} C starts after A and B have finished.`,
        delaysOf: (client) => (client === 'C' ? { nextRequestMs: firstTakesAnHour() } : {}),
        search: { faults: { slow: 0 } },
      },
    );
  }

  // Each of A's requests is slow in turn, which exposes a client that stops waiting for the lock.
  let hasPolled = false;
  for (const each of pairs) {
    const attempts = hasPolled ? ATTEMPTS.otherCases : ATTEMPTS.firstCase;
    for (let slowRequest = 1, sent = 1; slowRequest <= sent; slowRequest += 1) {
      sent = 0;
      let retries = 0;
      const nextRetryMs = (): number => (++retries <= attempts ? HOUR_MS / attempts : 0);
      const nextRequestMs = (): number => (++sent === slowRequest ? HOUR_MS : 0);
      yield scenario(each, {
        story: "One of A's requests takes an hour.",
        delaysOf: (client) => (client === 'A' ? { nextRequestMs } : { nextRetryMs }),
        search: { replay: '', maxSteps: MAX_STEPS_IN_AN_HOUR },
      });
      hasPolled ||= retries > 0;
    }
  }
}

/** Fails each request to these servers in turn, until no run has a request with that number. */
function* outages(servers: Outage['server'][]): Generator<Variation<unknown>> {
  for (const server of servers) {
    for (let request = 1, isReached = true; isReached; request += 1) {
      isReached = false;
      yield {
        story: `One request to \`${server}\` throws an error.`,
        outage: { server, request },
        onEnd: (views) => (isReached ||= views[server].hasFailed),
      };
    }
  }
}

function firstTakesAnHour(): () => number {
  let sent = 0;
  return () => (++sent === 1 ? HOUR_MS : 0);
}

function scenarioOf<Args extends unknown[]>(
  requirement: Requirement<Args>,
  code: Code<Args>,
  { setting, rows, calls, preemptions = 1 }: Case<Args>,
  { story, outage, delaysOf, invariants, onEnd, search }: Variation<Args>,
): Scenario<Servers> {
  const argsByClient = Object.fromEntries(calls.map((args, i) => [CLIENTS[i], args]));
  const callsInWords = calls.map(
    (args, i) =>
      `${CLIENTS[i]} calls \`${requirement.name}(app, ${args.map((arg) => literal(arg)).join(', ')})\``,
  );
  const introduction = [setting, `${listOf(callsInWords)}.`, story].filter(Boolean).join(' ');

  const asScenarioRule =
    (rule: (...args: [...Parameters<Rule<Args>>, Record<string, Ending>]) => string | undefined) =>
    (servers: RaceViews<Servers>, returned: Record<string, unknown>): string | undefined => {
      const endings = returned as Record<string, Ending>;
      const made = calls.map((args, i) => {
        return { client: CLIENTS[i], args, result: endings[CLIENTS[i]]?.result };
      });
      const problem = rule(servers, made, endings);
      return problem && `${introduction} ${problem}`;
    };

  async function run(args: Args, servers: RaceHandles<Servers>, me: string): Promise<Ending> {
    const { app, inProgress, untilIdle } = connect(servers, me, delaysOf?.(me) ?? {});
    try {
      const result = await code(app, ...args);
      // Returning without waiting for a release does no harm.
      const unawaited = inProgress().find((method) => method !== 'release');
      if (!unawaited) await untilIdle();
      return { result, unawaited };
    } catch (error) {
      await untilIdle();
      return { thrown: { error } };
    }
  }

  return {
    shared: serversWith(rows, outage),
    clients: mapValues(
      argsByClient,
      (args) => (servers: RaceHandles<Servers>, me: string) => run(args, servers, me),
    ),
    faults: { slow: MAX_SLOW_REQUESTS },
    upTo: calls.length > 2 ? preemptions : undefined,
    maxSteps: MAX_STEPS,
    ...search,
    invariants: {
      'a call finishes its work': asScenarioRule((servers, _, endings) =>
        findUnfinishedCall(endings, servers.db.hasFailed || servers.api.hasFailed),
      ),
      ...mapValues({ ...requirement.invariants, ...invariants }, asScenarioRule),
      'every wait for a lock ends': asScenarioRule(findEndlessWait),
    },
    atEnd: asScenarioRule((servers, made, endings) => {
      onEnd?.(servers);
      const [held] = servers.lock.holders;
      if (held)
        return `${describeAbandonedLock(held[1], held[0])}, so no later call can acquire it.`;
      // Unless the last call succeeds, nobody has had a chance to finish a failed call's work.
      if (endings[made.at(-1)!.client].thrown) return undefined;
      const returned = made.filter(({ client }) => !endings[client].thrown);
      const problem = requirement.atEnd(servers, returned);
      const isHidden = outage && problem && returned.length === made.length;
      return isHidden ? `The error never reaches the caller. ${problem}` : problem;
    }),
    messageIfUnrepeatable:
      'Your function seems to share a variable, such as a `Map` or a promise, with other calls, or it waits for something other than a request or a timer. The clients stand for different servers, so they can share only `locks`, `db` and `api`.',
    adviceIfEndless:
      'If it waits in a loop, make sure that another client can end that wait. To wait for a lock, you can use `acquire` or `withLock`.',
    prepareDrawing: drawingOf,
  };
}

function findUnfinishedCall(
  endings: Record<string, Ending>,
  hasOutage: boolean,
): string | undefined {
  for (const client in endings) {
    const { thrown, unawaited } = endings[client];
    if (unawaited)
      return `${client} returns while its call to \`${unawaited}\` is still in progress. Put \`await\` before that call, so that the function doesn't continue too early.`;
    if (thrown && !hasOutage)
      return `${client}'s call throws ${quote(thrown.error)}, although no request has failed, so its work is left undone.`;
  }
  return undefined;
}

function findSharedLock({ lock }: RaceViews<Servers>): string | undefined {
  const [key] = [...lock.users].find(([, clients]) => clients.size > 1) ?? [];
  if (key === undefined) return undefined;
  return `The calls work on unrelated data, but both need the lock ${quoteValue(key)}. That lock is too broad, because one slow call would delay unrelated ones.`;
}

const describeAbandonedLock = (holder: string | undefined, key: string): string =>
  `${holder}'s call has ended without releasing ${quoteValue(key)}`;

function findEndlessWait(
  { lock: { waiting, holders } }: RaceViews<Servers>,
  _calls: unknown,
  endings: Record<string, Ending>,
): string | undefined {
  if (waiting.length === 0) return undefined;
  const stuck = waiting.find(({ key }) => holders.get(key)! in endings);
  if (stuck)
    return `${describeAbandonedLock(holders.get(stuck.key), stuck.key)}, so ${stuck.client} waits forever.`;
  const isWaiting = (name?: string): boolean => waiting.some(({ client }) => client === name);
  if (!waiting.every(({ key }) => isWaiting(holders.get(key)))) return undefined;
  const waits = waiting.map(
    ({ client, key }) =>
      `${client} waits for ${quoteValue(key)}, which ${holders.get(key)} ${holders.get(key) === client ? 'itself ' : ''}holds`,
  );
  return `${waits.join(', and ')}, so the wait never ends. This is a deadlock.`;
}
