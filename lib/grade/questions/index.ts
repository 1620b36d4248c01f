import { checkOf, pageQuestions } from './check';
import { exercise4 } from './exercise-4';
import type { Question } from '../checks/question';

/** All questions of the course. */
export const questions: Question[] = [...pageQuestions, ...exercise4];

/** Checks your answer to a question in the same way as `npm run grade`, and returns the verdict. */
export const check = checkOf(questions);
