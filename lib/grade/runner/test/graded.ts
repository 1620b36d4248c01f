// Notebooks that are already graded, for the tests of the exports.
import { scoreQuestions } from '../../score';
import { EXERCISES, questionsOf } from '../cells';
import { gradeStudent } from '../export/student-grade';
import type { Found, LeftOut } from '../find/find-submissions';
import type { Row } from '../run/grade-class';

const [FIRST] = EXERCISES;

/** A notebook that was found, and its row. */
export type Graded = [Found, Row];

/** Returns a notebook in which every question of the exercises has the same result. */
export function graded(
  notebook: string,
  result: 'passed' | 'failed' | 'not attempted',
  exercises = [FIRST],
): Graded {
  const outcome = { result, message: '**Why** `<b>`.', cell: 1 };
  return [
    { notebook, exercises, directory: '', isSolution: false, hasSolutionCells: false },
    { notebook, ...scoreQuestions(exercises.flatMap(questionsOf), () => outcome) },
  ];
}

/** Returns a file that can't be graded. */
export const refused = (notebook: string, error: string): Graded => [
  { notebook, error },
  { notebook, error },
];

/** Returns the grade of a student who has handed in these notebooks. */
export function gradeOf(notebooks: Graded[], exercises = [FIRST], leftOut: LeftOut[] = []) {
  const found = notebooks.map(([each]) => each);
  return gradeStudent({ found, leftOut }, new Map(notebooks), exercises);
}
