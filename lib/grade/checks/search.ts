// Runs the scenarios of a task or a question with `race`, and turns what it finds into a verdict.
import mapValues from 'lodash/mapValues';
import { isNoteOnInvisible } from '../../race/core/invisible';
import {
  race,
  type RaceCounterexample,
  RaceError,
  type RaceHandles,
  type RaceOptions,
  type RaceOutcome,
  type RaceProperty,
  type RaceResult,
  type RaceShared,
  type RaceShownRun,
  type RaceStep,
  type RaceViews,
} from '../../race/browser';
import { words } from '../../show/words';
import { drawFailedRun, type PreparedRun } from './failed-run';
import { IgnoredCalls } from './ignored-calls';
import { oneLine, quote } from './message';
import { failed, type HintedVerdict, passed, UnreadableAnswer } from './question';

/** Returns the verdict's message if something is wrong with the run. */
type Rule<Shared> = (
  shared: RaceViews<Shared>,
  returned: RaceOutcome['returned'],
) => string | undefined | Promise<string | undefined>;

type Client<Shared> = (shared: RaceHandles<Shared>, name: string, calls: IgnoredCalls) => unknown;
type SearchOption = 'shared' | 'faults' | 'replay' | 'upTo' | 'maxOrderings' | 'maxSteps' | 'seed';

/** One search, whose clients call the learner's code. */
export interface Scenario<Shared extends RaceShared> extends Pick<
  RaceOptions<Shared>,
  SearchOption
> {
  /** An error that a client doesn't catch fails the run, even if a lost message caused it. */
  clients: Record<string, Client<Shared>>;
  /** These apply after every step. The drawing marks the step that violates one, and names it. */
  invariants?: Record<string, Rule<Shared>>;
  atEnd?: Rule<Shared>;
  /** A run in which one of these clients loses a message isn't judged. */
  losesNothing?: string[];
  /** Passes an answer even if `race` doubts that it has tried everything. */
  allowsGaps?: boolean;
  /** Describes the scenario in a failure's message. */
  setting?: string;
  /** Names a mistake that explains a failed run better than a missing `await` does. */
  findCause?(steps: RaceStep[]): string | undefined;
  /** Chooses the first hint for a failed run. */
  findHint?(run: RaceShownRun): string;
  /** Tells the learner what to do if a run doesn't end. */
  adviceIfEndless?: string;
  /** Replaces the messages about code that `race` can't schedule or repeat. */
  messageIfUnrepeatable?: string;
  /** Chooses what the drawing of a failed run shows. By default, it shows only the steps. */
  prepareDrawing?(run: RaceShownRun): PreparedRun;
}

/** This is a count instead of a time, so that a verdict doesn't depend on the machine. */
const MAX_ORDERINGS = 1_000;

/**
 * Searches the scenarios in order, and fails with the simplest wrong run of the first that has one.
 *
 * @param describePass receives what was tried, such as "all 20 orderings"
 */
export async function judgeScenarios<Shared extends RaceShared>(
  scenarios: Iterable<Scenario<Shared>>,
  describePass: (tried: string) => string,
): Promise<HintedVerdict> {
  let orderings = 0;
  let isComplete = true;
  for (const scenario of scenarios) {
    const { result, failure } = await search(scenario);
    if (failure) return failure;
    orderings += result.sometimes.judged ?? result.orderings;
    isComplete &&= result.stoppedBy !== 'maxOrderings';
  }
  return passed(
    isComplete
      ? describePass(`all ${words(orderings)} orderings`)
      : `${describePass(`the ${words(orderings)} simplest orderings`)} Your code has more orderings than that, but the check stopped at its limit.`,
  );
}

/** Hides an error's cause, because `race` forgives an error that a lost message has caused. */
class Uncaught {
  constructor(readonly error: unknown) {}
}

async function search<Shared extends RaceShared>(
  scenario: Scenario<Shared>,
): Promise<{ result: RaceResult; failure?: HintedVerdict }> {
  const { shared, faults, replay, upTo, maxSteps, atEnd, losesNothing = [] } = scenario;
  // `race` replays a counterexample last, so these variables end up describing that run.
  let problem: string | undefined;
  const calls: Record<string, IgnoredCalls> = {};
  const isExempt = (): boolean => losesNothing.some((name) => calls[name].latestLoss);
  const reword = (reason: string): string => scenario.messageIfUnrepeatable ?? inOwnTerms(reason);
  const asProperty =
    (rule: Rule<Shared>): RaceProperty<Shared> =>
    (views, { returned }) => {
      const found = isExempt() ? undefined : rule(views, returned);
      // Most rules aren't `async`, and awaiting each of them after each step would be slow.
      return found ? Promise.resolve(found).then((message) => !(problem = message)) : true;
    };

  const result = await race<RaceShared>({
    shared,
    clients: mapValues(scenario.clients, (client) => async (handles: object, name: string) => {
      const own = (calls[name] = new IgnoredCalls());
      try {
        return await client(mapValues(handles, (handle) => own.watch(handle)) as never, name, own);
      } catch (error) {
        if (!isExempt()) throw new Uncaught(error);
        return undefined;
      }
    }),
    faults: { slow: 0, ...faults },
    invariants: mapValues(scenario.invariants, asProperty),
    atEnd: atEnd && { 'the result is correct': asProperty(atEnd) },
    // `race` counts each ordering once, whereas a rule also sees the runs that it repeats.
    sometimes: { judged: () => !isExempt() },
    replay,
    upTo,
    maxSteps,
    seed: scenario.seed,
    maxOrderings: scenario.maxOrderings ?? MAX_ORDERINGS,
    maxMs: Infinity,
    onProgress: () => {},
  } as RaceOptions).catch((error: unknown) => {
    throw error instanceof RaceError ? new UnreadableAnswer(reword(error.message)) : error;
  });

  const { counterexample, cutRun, gaps } = result;
  const run = counterexample ?? cutRun;
  if (!run && gaps.length > 0 && !scenario.allowsGaps)
    return { result, failure: failed(reword(gaps[0])) };
  if (!run) return { result };
  const cause =
    scenario.findCause?.(run.steps) ??
    Object.values(calls).find((each) => each.missingAwait)?.missingAwait;
  const effect = counterexample
    ? (describeEnd(counterexample) ?? problem)
    : `Your function still hadn't finished after ${words(run.steps.length)} steps, so the check stopped the run. ${scenario.adviceIfEndless ?? 'Look for a loop that repeats without making progress.'}`;
  // If a script can't be compiled, everything else that went wrong is only a consequence.
  const message =
    result.warnings.find(isNoteOnInvisible) ??
    [cause, scenario.setting, effect].filter(Boolean).join(' ');
  const verdict = failed(message, drawFailedRun(run, scenario.prepareDrawing));
  return { result, failure: { ...verdict, hint: scenario.findHint?.(run) } };
}

function describeEnd({ failure, steps }: RaceCounterexample): string | undefined {
  if (failure.kind === 'stuck')
    return `Your function waited for ever when ${failure.clients[0]} ran it.`;
  if (failure.kind !== 'threw') return undefined;
  const error = failure.error instanceof Uncaught ? failure.error.error : failure.error;
  const { cause } = Object(error);
  const thrown = cause ? `${quote(error)}, caused by ${quote(cause)},` : quote(error);
  const message = `Your function threw ${thrown} when ${failure.client} ran it.`;
  const mayBeTimeout = failure.error instanceof Uncaught && steps.at(-1)?.kind === 'timer';
  if (!mayBeTimeout) return message;
  return `${message} If that error comes from a timeout that you added, remove the timeout, because in this check a reply can be very slow.`;
}

/** Rewords a complaint of `race`, whose advice is about options that the learner doesn't have. */
function inOwnTerms(reason: string): string {
  if (/^. waits for something/.test(reason))
    return 'Your function waits for something other than a request or a timer, such as a promise that is never resolved.';
  if (/^(Not repeatable|After the same replies|\S+ \S+ was used outside)/.test(reason))
    return 'Your function seems to keep something in a variable from one call to the next. The clients stand for different processes, and the check restarts them for every run, so declare that variable inside your function.';
  return oneLine(reason.replace(/(?<=can't schedule\.)[^]*/, ''));
}
