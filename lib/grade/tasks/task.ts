import { quoteValue } from '../checks/message';
import { judge, type HintedVerdict, type Question, UnreadableAnswer } from '../checks/question';
import { type Checked, showVerdict } from '../checks/verdict';

/** The check of a task. It shows a verdict, with hints unless the answer is right. */
export type TaskCheck<Answer> = (answer: Answer) => Promise<Checked>;

/**
 * Creates the check of a lesson's task or an exercise's challenge. It isn't in the list of
 * questions, so no grade counts it.
 *
 * @param hints each reveals more than the previous one, and the last stops short of the answer
 */
export function task<Answer>(
  hints: string[],
  check: (answer: Answer) => HintedVerdict | Promise<HintedVerdict>,
): TaskCheck<Answer> {
  const question: Question = { id: '', title: '', answer: '', points: 0, hints, check };
  return async (answer) => showVerdict(question, await judge(question, answer));
}

/** Throws an `UnreadableAnswer` unless the answer is a function. */
export function requireFunction(answer: unknown): void {
  if (typeof answer === 'function') return;
  throw new UnreadableAnswer(`Your answer is ${quoteValue(answer)}, but it must be a function.`);
}
