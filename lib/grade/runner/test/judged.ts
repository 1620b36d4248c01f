import path from 'node:path';
import { LIBRARY_ROOT } from '../../../root';
import { type Cell, EXERCISES, questionsOf } from '../cells';
import { judgeCells } from '../run/judge-cells';

/** Grades these cells as exercise 1, and returns a one-line summary of each question's verdict. */
export async function judged(cells: (Cell | string)[], limitMs?: number) {
  const { verdicts } = await judgeCells(
    cells,
    questionsOf(EXERCISES[0]),
    path.join(LIBRARY_ROOT, 'exercises'),
    limitMs,
  );
  return Object.values(verdicts).map(({ result, cell, message, note = '' }) =>
    `${result} in ${cell}: ${message} ${note}`.trim(),
  );
}
