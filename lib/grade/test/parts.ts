// Divides a table of answers between `npm test` and the slow tests, so that each answer runs once.
import assert from 'node:assert/strict';

/** `npm test` runs the quick part of each table, and a long or release test runs the rest. */
export type Part = 'quick' | 'long';

/**
 * This mark leaves a wrong answer to the slow tests. Use it if the check takes more than about a tenth
 * of a second, unless the answer is the task's main mistake.
 */
export type Slow = 'slow';

/** A wrong answer, and what its verdict has to say. Wrong answers needn't have the right type. */
export type Wrong<Answer extends (...args: never[]) => unknown> = [
  answer: (...args: Parameters<Answer>) => unknown,
  reason: RegExp,
  speed?: Slow,
];

/** Returns the part's right answers. Only the first is quick, because a pass needs a complete search. */
export function rightIn<Answer>(part: Part, right: Answer[]): Answer[] {
  assert.ok(right.length > 0, 'Every table needs a right answer.');
  return part === 'quick' ? right.slice(0, 1) : right.slice(1);
}

/** Returns the part's wrong answers. They are quick unless they are marked as slow. */
export function wrongIn<Row extends unknown[]>(part: Part, wrong: Row[]): Row[] {
  const quick = wrong.filter((row) => row.at(-1) !== 'slow');
  assert.ok(quick.length > 0, 'Every table needs a wrong answer that is not marked as slow.');
  return part === 'quick' ? quick : wrong.filter((row) => !quick.includes(row));
}

/** Returns the part's right and wrong answers, from tables that give each answer a name. */
export function answersIn<Answer, Row extends unknown[]>(
  part: Part,
  right: Record<string, Answer>,
  wrong: Record<string, Row>,
): [right: Record<string, Answer>, wrong: Record<string, Row>] {
  const rows = wrongIn(part, Object.values(wrong));
  return [
    Object.fromEntries(rightIn(part, Object.entries(right))),
    Object.fromEntries(Object.entries(wrong).filter(([, row]) => rows.includes(row))),
  ];
}
