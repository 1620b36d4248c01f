import path from 'node:path';
import { LIBRARY_ROOT } from '../../../root';
import { type Cell, EXERCISES, questionsOf } from '../cells';
import { judgeCells } from '../judge-cells';

/** What's said about each question of exercise 1 after these cells. */
export async function judged(cells: (Cell | string)[], limitMs?: number) {
  const verdicts = await judgeCells(
    cells,
    questionsOf(EXERCISES[0]),
    path.join(LIBRARY_ROOT, 'exercises'),
    limitMs,
  );
  return Object.values(verdicts).map(({ result, cell, message, note = '' }) =>
    `${result} in ${cell}: ${message} ${note}`.trim(),
  );
}
