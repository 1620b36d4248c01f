import type { Shown } from '../../show/shown';
import { quote } from './message';

/** Something to answer in a notebook, and how an answer is judged. */
export interface Question {
  id: string;
  title: string;
  points: number;
  /** The name that the learner's cell defines. */
  answer: string;
  /** Each says more than the one before, and the last stops one step short of the answer. */
  hints: string[];
  check(answer: unknown): Verdict | Promise<Verdict>;
}

export interface Verdict {
  result: 'passed' | 'failed' | 'not attempted';
  /** What was seen. `Code` and **bold** as in Markdown; a learner's text goes through `quote`. */
  message: string;
  /** The run or the calls that the message speaks of. */
  shows?: Shown;
}

export const passed = (message: string, shows?: Shown): Verdict => ({
  result: 'passed',
  message,
  shows,
});
export const failed = (message: string, shows?: Shown): Verdict => ({
  result: 'failed',
  message,
  shows,
});

/** The answer isn't of the kind that was asked for. The message is a verdict's. */
export class UnreadableAnswer extends Error {}

/** The check itself couldn't run, as when PostgreSQL doesn't start. That says nothing about the answer. */
export class SetupError extends Error {}

export const REPLACE_STUB = 'Replace `notAttempted()` with your answer.';

const BLANK = Symbol('not attempted');
let callCount = 0;

/** Marks the place where your answer goes. Replace the call with your answer. */
// oxlint-disable-next-line no-explicit-any -- it has to fit wherever an answer does
export function notAttempted(): any {
  callCount += 1;
  return BLANK;
}

/** Returns the verdict that `check` shows and that a grade counts. It rejects only with a `SetupError`. */
export function judge(question: Question, answer: unknown): Promise<Verdict> {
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

async function verdictOf(question: Question, answer: unknown): Promise<Verdict> {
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

// Checks share the console, the count of `notAttempted()` calls and their database, so they queue.

const MAX_LINES = 20;
const PRINTERS = ['log', 'info', 'debug', 'warn', 'error'] as const;

let queue: Promise<unknown> = Promise.resolve();
let restoreConsole: (() => void) | undefined;

/** Runs a check after those that were started before it, and limits what it prints. */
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

/** A check that the kernel has stopped may never settle, and then no `finally` of it runs. */
function abandonChecks(): void {
  queue = Promise.resolve();
  restoreConsole?.();
}

/** A check may call the learner's code thousands of times, and the code may print each time. */
function limitConsole(): () => void {
  const originals = new Map(PRINTERS.map((name) => [name, console[name]]));
  let linesLeft = MAX_LINES;
  for (const [name, print] of originals) {
    console[name] = (...values: unknown[]) => {
      if (linesLeft > 0) print(...values);
      if (linesLeft === 0)
        print(`… The check shows only the first ${MAX_LINES} messages that your code prints.`);
      linesLeft -= 1;
    };
  }
  return () => {
    for (const [name, print] of originals) console[name] = print;
    originals.clear(); // a stopped check that ends after all mustn't undo the next one's limit
  };
}
