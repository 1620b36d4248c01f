import mapValues from 'lodash/mapValues';
import {
  ConnectionLost,
  inMemory,
  race,
  RaceError,
  type RaceFailure,
  type RaceRun,
} from '../../race/browser';
import { words } from '../../show/words';
import { raceTimeline } from '../../show/race';
import type { Shown } from '../../show/shown';
import { oneLine, quote, quoteValue } from './message';
import { failed, passed, UnreadableAnswer, type Verdict } from './question';

/** Clients that run the learner's function at the same time, on one resource. */
export interface Race<Resource extends object> {
  /** What a failure has to say first, where the race isn't the obvious one. */
  setting?: string;
  /** A new one for each run. If it notes a `misuse`, a failure names that as its cause. */
  resource(): Resource;
  clients: Record<string, Client>;
  faults?: { lost?: number; pauses?: number[] };
  /** What's wrong in the end, if anything is. */
  fault(resource: Resource, returned: Returned): string | undefined;
}

interface Client {
  /** Which function it calls, if the answer is an object with several. */
  method?: string;
  /** What it passes after the resource. */
  args?: unknown[];
  /** The task promises it all its replies, so a run in which it loses one isn't judged. */
  losesNothing?: boolean;
}

/** What each client's function returned. */
export type Returned = Record<string, unknown>;

/** For each race. It's a count and not a time, so that a grade doesn't depend on the machine. */
const MAX_ORDERINGS = 5_000;

/** Enough for any counterexample, and to see how an endless run repeats itself. */
const MAX_DRAWN_STEPS = 20;

/** Runs the learner's `async` function in every ordering, and shows the simplest run that ends badly. */
export function survivesRaces<Resource extends object>(...races: Race<Resource>[]) {
  return async (answer: unknown): Promise<Verdict> => {
    let orderings = 0;
    let isComplete = true;
    for (const each of races) {
      const { failure, judged, exhausted } = await search(each, answer).catch(blameAnswer);
      if (failure) return failure;
      orderings += judged;
      isComplete &&= exhausted;
    }
    const lost = Math.max(...races.map(({ faults }) => faults?.lost ?? 0));
    return passed(summaryOf(orderings, isComplete, lost));
  };
}

function summaryOf(orderings: number, isComplete: boolean, lost: number): string {
  const messages = lost === 1 ? 'one lost request or reply' : `${lost} lost requests or replies`;
  const losses = lost > 0 ? `, with up to ${messages} in a run` : '';
  return isComplete
    ? `Your code produced the correct result in all ${words(orderings)} orderings${losses}.`
    : `Your code produced the correct result in the ${words(orderings)} simplest orderings${losses}. It has more orderings than that, but the check stopped at its limit.`;
}

interface Run {
  resource: { misuse?: string };
  workers: Record<string, Worker>;
  fault?: string;
}

async function search<Resource extends object>(
  { setting, resource, clients, faults, fault }: Race<Resource>,
  answer: unknown,
) {
  const names = Object.keys(clients);
  const jobs = mapValues(clients, (client) => jobOf(answer, client));
  let run!: Run; // the latest; `race` plays a counterexample last
  let judged = 0;
  const isExempt = () =>
    names.some((name) => clients[name].losesNothing && run.workers[name].hadLoss);

  const { counterexample, cutRun, exhausted } = await race({
    shared: {
      storage: inMemory(() => {
        const fresh = resource();
        run = { resource: fresh, workers: mapValues(clients, () => new Worker()) };
        return fresh;
      }),
    },
    clients: mapValues(
      jobs,
      (job, name) =>
        async ({ storage }: { storage: object }) =>
          run.workers[name].run(job, storage).catch((error: unknown) => {
            run.fault ??= threw(name, error);
          }),
    ),
    faults,
    invariants: {
      'no client throws an error or loops forever': () => {
        const endless = names.find((name) => run.workers[name].isEndless);
        run.fault ??= endless && didNotFinish(endless);
        return isExempt() || !run.fault;
      },
    },
    atEnd: {
      'the result is correct': ({ storage }, { returned }) => {
        if (isExempt()) return true;
        judged += 1;
        run.fault ??= fault(storage, returned);
        return !run.fault;
      },
    },
    maxOrderings: MAX_ORDERINGS,
    maxMs: Infinity,
    onProgress: () => {},
  });

  const bad = counterexample ?? cutRun;
  if (!bad) return { judged, exhausted };
  const effect = run.fault ?? endOf(bad);
  const message = [misuseIn(run), setting, effect].filter(Boolean).join(' ');
  return { judged, exhausted, failure: failed(message, draw(bad)) };
}

/** What went wrong in a run that `race` itself has ended. */
function endOf({ failure, unfinished }: RaceRun & { failure?: RaceFailure }): string {
  if (failure?.kind === 'threw') return threw(failure.client, failure.error);
  return didNotFinish(unfinished[0]);
}

function threw(client: string, error: unknown): string {
  return `Your function threw ${quote(error)} when ${client} ran it.`;
}

function didNotFinish(client = 'a client'): string {
  return `Your function didn't finish when ${client} ran it, so the check stopped the run. Look for a loop that repeats without making progress.`;
}

function draw({ steps }: RaceRun): Shown {
  const title =
    steps.length > MAX_DRAWN_STEPS ? `The first ${MAX_DRAWN_STEPS} steps of the run` : '';
  return raceTimeline({ steps: steps.slice(0, MAX_DRAWN_STEPS) }, title);
}

function jobOf(answer: unknown, { method, args = [] }: Client): Job {
  const job: unknown = method ? Object(answer)[method] : answer;
  if (typeof job !== 'function') {
    throw new UnreadableAnswer(
      `${method ? quote(method) : 'Your answer'} is ${quoteValue(job)}, but it has to be an \`async\` function.`,
    );
  }
  return (resource) => job.call(answer, resource, ...structuredClone(args));
}

function misuseIn({ resource, workers }: Run): string | undefined {
  return (
    resource.misuse ?? Object.values(workers).find((worker) => worker.missingAwait)?.missingAwait
  );
}

/** `race` refuses code that escapes its scheduler or doesn't repeat, and says why. */
function blameAnswer(error: unknown): never {
  throw error instanceof RaceError ? new UnreadableAnswer(oneLine(error.message)) : error;
}

/** The learner's function, with all of its arguments but the resource. */
type Job = (resource: object) => unknown;

/** Several times what a right answer needs, with all its retries. */
const MAX_REQUESTS = 40;

/** One client in one run. It runs the learner's function, and watches how that uses the resource. */
class Worker {
  /** A request or a reply of its own got lost. */
  hadLoss = false;
  private turns = 0;
  private keyword: 'await' | 'yield' = 'await';
  private readonly requests: Request[] = [];

  get isEndless(): boolean {
    return Math.max(this.requests.length, this.turns) > MAX_REQUESTS;
  }

  /** Names a request for whose reply nobody has waited, if there is one. */
  get missingAwait(): string | undefined {
    const ignored = this.requests.find(({ isAwaited }) => !isAwaited);
    return (
      ignored &&
      `There is no \`${this.keyword}\` before your call to \`${ignored.method}\`, so your code continues without waiting for the reply.`
    );
  }

  /** Runs the job, and starts it again after each loss that it doesn't catch. */
  async run(job: Job, remote: object): Promise<unknown> {
    const resource = this.watch(remote);
    for (;;) {
      try {
        const result = job(resource);
        return await (isGenerator(result) ? this.drive(result) : result);
      } catch (error) {
        if (!(error instanceof ConnectionLost)) throw error;
      }
    }
  }

  /** Notebooks of format 2 have generators, in which `yield` gives the reply to the last request. */
  private async drive(generator: Generator | AsyncGenerator): Promise<unknown> {
    this.keyword = 'yield';
    const earlier = this.requests.length;
    let reply: unknown;
    for (; !this.isEndless; this.turns += 1) {
      const { done, value } = await generator.next(reply);
      if (done) return value;
      reply = await this.requests.slice(earlier).at(-1);
    }
    return undefined;
  }

  private watch(remote: object): object {
    return new Proxy(
      {},
      {
        get: (_, method) => {
          const send: unknown = Reflect.get(remote, method);
          if (typeof send !== 'function') return send;
          return (...args: unknown[]) => {
            const reply: Promise<unknown> = send(...args);
            reply.catch((error: unknown) => (this.hadLoss ||= error instanceof ConnectionLost));
            const request = new Request(String(method), reply);
            this.requests.push(request);
            return request;
          };
        },
      },
    );
  }
}

type Handler = (value: unknown) => unknown;

/** A promise of a reply that knows whether anybody waits for it. A native one doesn't tell. */
class Request {
  isAwaited = false;

  constructor(
    readonly method: string,
    private readonly reply: Promise<unknown>,
  ) {}

  // oxlint-disable-next-line no-thenable -- `await` has to call it
  then(onReply?: Handler, onError?: Handler): Promise<unknown> {
    this.isAwaited = true;
    return this.reply.then(onReply, onError);
  }

  catch(onError?: Handler): Promise<unknown> {
    return this.then(undefined, onError);
  }

  finally(onEnd?: () => void): Promise<unknown> {
    return this.then().finally(onEnd);
  }
}

function isGenerator(value: unknown): value is Generator | AsyncGenerator {
  return typeof Object(value).next === 'function';
}
