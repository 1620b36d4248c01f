import './generator-steps';
import { exercise1 } from './exercise-1';
import { exercise2 } from './exercise-2';
import { exercise3 } from './exercise-3';
import { judge, type Question, type Verdict } from '../checks/question';
import { Checked, showVerdict } from '../checks/verdict';
import { paragraph, quiet, stack } from '../../show/shown';

/** The questions that need no database. */
export const pageQuestions: Question[] = [...exercise1, ...exercise2, ...exercise3];

/** Checks your answer to a question in the same way as `npm run grade`, and returns the verdict. */
export const check = checkOf(pageQuestions);

/** The latest verdict for each question that a cell has checked, by the question's id. */
export const verdicts: Record<string, Verdict> = {};

/** The course's own kernel doesn't run a cell that depends on outdated code, but plain tslab does. */
const ON_PLAIN_TSLAB =
  'On plain tslab, this verdict applies to the last version of your answer that ran without an error. If you have changed your answer since then, run its cell again, and fix any error first. To use the course\'s own kernel instead, run "npm run register-kernel -- --replace".';

/** Creates the function that notebooks import as `check`. */
export function checkOf(questions: Question[]) {
  /** Checks your answer to a question in the same way as `npm run grade`. */
  return async (id: string, answer: unknown): Promise<Checked> => {
    const question = questions.find((each) => each.id === id);
    if (!question) {
      throw new Error(
        `There is no question ${id}. Use one of ${questions.map((each) => each.id).join(', ')}.`,
      );
    }
    verdicts[id] = await judge(question, answer);
    const checked = showVerdict(question, verdicts[id]);
    if (!('__tslab__' in globalThis)) return checked;
    return new Checked(stack(checked, paragraph(quiet(ON_PLAIN_TSLAB))), checked.verdict);
  };
}
