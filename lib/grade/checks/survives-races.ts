// Describes the races of the exercises' questions as scenarios for the search.
import mapValues from 'lodash/mapValues';
import {
  ConnectionLost,
  inMemory,
  type RaceClock,
  type RaceFaults,
  type RaceResource,
} from '../../race/browser';
import type { IgnoredCalls } from './ignored-calls';
import { quote, quoteValue } from './message';
import { UnreadableAnswer, type Verdict } from './question';
import { judgeScenarios, type Scenario } from './search';

/** A scenario in which several clients run the learner's function concurrently on one resource. */
export interface Race<Resource extends object> {
  /**
   * Describes the scenario at the start of a failure's message, if it isn't the one in the task.
   */
  setting?: string;
  /**
   * Creates the resource for a run. If the resource sets `misuse`, a failure names that as its
   * cause.
   */
  resource(clock: RaceClock): Resource;
  clients: Record<string, Client>;
  faults?: RaceFaults;
  /** Lowers the limit, so that a question with many races stays within a grade's time limit. */
  maxOrderings?: number;
  /** Returns a message if the run ended in a wrong state, and otherwise `undefined`. */
  describeViolation(resource: Resource, returned: Returned): string | undefined;
}

interface Client {
  /** The function that the client calls, if the answer is an object with several functions. */
  method?: string;
  /** The arguments that the client passes after the resource. */
  args?: unknown[];
  /**
   * The task says that this client's messages are never lost, so runs that lose one aren't judged.
   */
  losesNothing?: boolean;
}

/** What each client's function returned. */
export type Returned = Record<string, unknown>;

/** The limit for each race. Changing it could change the grade of a saved answer. */
const MAX_ORDERINGS = 5_000;

/** A right answer needs far fewer steps, even with retries. */
const MAX_GENERATOR_STEPS = 40;

/**
 * Creates a check that runs the learner's `async` function in every ordering of each race, up to
 * `MAX_ORDERINGS`. A failure shows the simplest failing run, and a pass says whether the search was
 * complete.
 */
export function survivesRaces<Resource extends object>(
  ...races: Race<Resource>[]
): (answer: unknown) => Promise<Verdict> {
  const lost = Math.max(...races.map(({ faults }) => faults?.lost ?? 0));
  const messages = lost === 1 ? 'one lost request or reply' : `${lost} lost requests or replies`;
  const losses = lost > 0 ? `, with up to ${messages} in a run` : '';
  return async (answer) =>
    judgeScenarios(
      races.map((each) => scenarioOf(each, answer)),
      (tried) => `Your code produced the correct result in ${tried}${losses}.`,
    );
}

function scenarioOf<Resource extends object>(
  { setting, resource, clients, faults, maxOrderings, describeViolation }: Race<Resource>,
  answer: unknown,
): Scenario<{ storage: RaceResource<object, Resource> }> {
  let latest: Resource & { misuse?: string };
  return {
    setting,
    shared: { storage: inMemory((clock) => (latest = resource(clock))) },
    clients: mapValues(clients, (client) => clientOf(answer, client)),
    faults: { slow: 1, ...faults },
    losesNothing: Object.keys(clients).filter((name) => clients[name].losesNothing),
    atEnd: ({ storage }, returned) => describeViolation(storage, returned),
    findCause: () => latest.misuse,
    maxOrderings: maxOrderings ?? MAX_ORDERINGS,
    allowsGaps: true,
  };
}

/** Returns a client that calls the answer, and retries if the answer throws after a lost message. */
function clientOf(
  answer: unknown,
  { method, args = [] }: Client,
): (shared: { storage: object }, name: string, calls: IgnoredCalls) => Promise<unknown> {
  const job: unknown = method ? Object(answer)[method] : answer;
  if (typeof job !== 'function') {
    throw new UnreadableAnswer(
      `${method ? quote(method) : 'Your answer'} is ${quoteValue(job)}, but it has to be an \`async\` function.`,
    );
  }
  return async ({ storage }, _, calls) => {
    for (;;) {
      try {
        return await calls.runAndRethrowLoss(() => {
          const result = job.call(answer, storage, ...structuredClone(args));
          const isGenerator = typeof Object(result).next === 'function';
          return isGenerator ? runGenerator(result, calls) : result;
        });
      } catch (error) {
        if (!(error instanceof ConnectionLost)) throw error;
      }
    }
  };
}

/** Runs an answer from notebook format 2, in which `yield` returns the reply to the last request. */
async function runGenerator(
  generator: Generator | AsyncGenerator,
  calls: IgnoredCalls,
): Promise<unknown> {
  calls.keyword = 'yield';
  calls.latest = undefined;
  let reply: unknown;
  for (let step = 0; ; step += 1) {
    const { done, value } = await generator.next(reply);
    if (done) return value;
    reply = await calls.latest;
    // The search can stop a loop that sends no requests only if the loop sleeps.
    if (step > MAX_GENERATOR_STEPS) await new Promise((resolve) => setTimeout(resolve));
  }
}
