// Turns results into points, for checks, the grade command and the pages. The pages bundle this
// module, so it must not import a module of Node or the questions themselves.
import sumBy from 'lodash/sumBy';
import type { Question, Verdict } from './checks/question';

/** Only the pages use `not checked`, for an answer that has been edited since its last check. */
export type Result = Verdict['result'] | 'not checked';

/** The symbol that a table of results shows for each result. */
export const RESULT_SYMBOLS: Record<Result, string> = {
  passed: '✓',
  failed: '✗',
  'not attempted': '○',
  'not checked': '?',
};

/** What is known about an answer. Any further fields, such as a message, are copied to its score. */
interface Outcome {
  result: Result;
}

type ScorableQuestion = Pick<Question, 'id' | 'title' | 'points'>;

/** The outcome of one question, with the `points` that it earned out `of` the possible points. */
export type Score<Details extends Outcome = Outcome> = Details & {
  id: string;
  title: string;
  points: number;
  of: number;
};

/** The scores of several questions, and their totals. */
export interface Grade<Details extends Outcome = Outcome> {
  points: number;
  of: number;
  questions: Score<Details>[];
}

/** Returns a question's score, which is all of its points if the answer passed, and otherwise 0. */
export function scoreQuestion<Details extends Outcome>(
  { id, title, points: of }: ScorableQuestion,
  outcome: Details,
): Score<Details> {
  const { result } = outcome;
  // `--json` prints the fields in this order, with the outcome's other fields at the end.
  const score = { id, title, result, points: result === 'passed' ? of : 0, of };
  return { ...score, ...outcome };
}

/** Scores each question by the outcome that `outcomeOf` returns for it, and returns the grade. */
export function scoreQuestions<Asked extends ScorableQuestion, Details extends Outcome>(
  asked: Asked[],
  outcomeOf: (question: Asked) => Details,
): Grade<Details> {
  const questions = asked.map((question) => scoreQuestion(question, outcomeOf(question)));
  return { points: sumBy(questions, 'points'), of: sumBy(questions, 'of'), questions };
}
