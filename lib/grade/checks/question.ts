import type { Shown } from '../../show/shown';
import { quote } from './message';

/** A question of an exercise, with the check that judges an answer to it. */
export interface Question {
  id: string;
  title: string;
  points: number;
  /** The name that the learner's cell defines. */
  answer: string;
  /**
   * Each hint reveals more than the previous one, and the last stops one step short of the answer.
   */
  hints: string[];
  /** Returns the verdict on an answer. It may throw an `UnreadableAnswer` or a `SetupError`. */
  check(answer: unknown): HintedVerdict | Promise<HintedVerdict>;
}

/** What a check concluded about an answer. */
export interface Verdict {
  result: 'passed' | 'failed' | 'not attempted';
  /**
   * What the check observed, with `code` and **bold** as in Markdown. Pass a learner's text through
   * `quote`.
   */
  message: string;
  /** A picture or table of the run that the message describes. */
  shows?: Shown;
}

/** A verdict with a hint about its own failure, which precedes the question's hints. */
export type HintedVerdict = Verdict & { hint?: string };

/** Returns the verdict for a right answer. */
export const passed = (message: string, shows?: Shown): Verdict => ({
  result: 'passed',
  message,
  shows,
});
/** Returns the verdict for a wrong answer. */
export const failed = (message: string, shows?: Shown): Verdict => ({
  result: 'failed',
  message,
  shows,
});

/**
 * Thrown if an answer isn't of the kind that the question asks for. Its message becomes a failed
 * verdict.
 */
export class UnreadableAnswer extends Error {}

/**
 * Thrown if the check itself can't run, for example because PostgreSQL doesn't start. The answer
 * gets no verdict.
 */
export class SetupError extends Error {}

export const REPLACE_STUB = 'Replace `notAttempted()` with your answer.';

const BLANK = Symbol('not attempted');
let callCount = 0;

/** Marks the place where your answer goes. Replace the call with your answer. */
// oxlint-disable-next-line no-explicit-any -- the call has to compile in place of an answer of any type
export function notAttempted(): any {
  callCount += 1;
  return BLANK;
}

/** Returns the verdict that `check` shows and that a grade counts. It rejects only with a `SetupError`. */
export function judge(question: Pick<Question, 'check'>, answer: unknown): Promise<HintedVerdict> {
  return oneAtATime(async () => {
    const callsBefore = callCount;
    const verdict = await verdictOf(question, answer);
    if (callCount === callsBefore) return verdict;
    if (verdict.result === 'passed') {
      return passed(
        `Your code still calls \`notAttempted()\`, which you can now delete. ${verdict.message}`,
        verdict.shows,
      );
    }
    return unanswered(
      'Your code still calls `notAttempted()`. Replace that call with your answer.',
    );
  });
}

async function verdictOf(
  question: Pick<Question, 'check'>,
  answer: unknown,
): Promise<HintedVerdict> {
  try {
    return blanksIn(answer) ?? (await question.check(answer));
  } catch (error) {
    if (error instanceof SetupError) throw error;
    return failed(
      error instanceof UnreadableAnswer
        ? error.message
        : `The check was stopped by this error: ${quote(error)}.`,
    );
  }
}

function blanksIn(answer: unknown): Verdict | undefined {
  const parts = typeof answer === 'object' ? Object.entries(answer ?? {}) : [];
  const blank = parts.find(([, value]) => value === BLANK);
  if (blank && parts.some(([, value]) => value !== BLANK)) {
    return unanswered(
      `The value of ${quote(blank[0])} is still \`notAttempted()\`. Replace it with your answer.`,
    );
  }
  if (blank || answer === BLANK) return unanswered(REPLACE_STUB);
  return undefined;
}

const unanswered = (message: string): Verdict => ({ result: 'not attempted', message });

const MAX_LINES = 20;
/** The console's other methods, such as `table` and `count`, print by calling one of these. */
const CONSOLE_METHODS = ['log', 'info', 'debug', 'warn', 'error', 'dir', 'dirxml'] as const;
const SEVERAL_RUNS =
  "The check may run your code many times, so these messages can come from several runs.\nIf the check reports a failed run, the messages aren't necessarily from that run.";

let queue: Promise<unknown> = Promise.resolve();
let restoreConsole: (() => void) | undefined;

/**
 * Runs a check after those that were started before it, and limits what it prints. Checks can't
 * overlap, because they share the console, the count of `notAttempted()` calls and their database.
 */
function oneAtATime<Result>(check: () => Promise<Result>): Promise<Result> {
  const stop: AbortSignal | undefined = Reflect.get(globalThis, Symbol.for('Jupyter.stopSignal'));
  stop?.addEventListener('abort', abandonChecks);
  const result = queue.then(() => {
    restoreConsole = limitConsole();
    return check().finally(restoreConsole);
  });
  queue = result.catch(() => {});
  return result;
}

/**
 * Resets the queue and the console, because a check that the kernel has stopped may never settle.
 */
function abandonChecks(): void {
  queue = Promise.resolve();
  restoreConsole?.();
}

/**
 * Limits how many messages the console prints, and returns a function that removes the limit. A
 * check may call the learner's code thousands of times, and the code may print each time.
 */
function limitConsole(): () => void {
  const originals = new Map(CONSOLE_METHODS.map((name) => [name, console[name]]));
  let linesLeft = MAX_LINES;
  for (const [name, print] of originals) {
    // `dir` would put quotation marks around a sentence.
    const say = name === 'dir' ? originals.get('log')! : print;
    console[name] = (...values: unknown[]) => {
      if (linesLeft === MAX_LINES) say(SEVERAL_RUNS);
      if (linesLeft > 0) print(...values);
      if (linesLeft === 0)
        say(`… The check shows only the first ${MAX_LINES} messages that your code prints.`);
      linesLeft -= 1;
    };
  }
  return () => {
    for (const [name, print] of originals) console[name] = print;
    // A stopped check may still finish and call this again, which must not remove a later limit.
    originals.clear();
  };
}
