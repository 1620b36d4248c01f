// Runs the earlier cells that a cell needs, and tells the learner about it.
import type { ProgressLine } from './display';
import { type CellError, STOPPED } from './errors';
import type { Prerequisite } from './prerequisites';

/**
 * Runs prerequisites until one fails, and returns the error to show in that case.
 *
 * @param run runs one prerequisite without showing its outputs, and returns its error
 * @param line says what is running, and afterwards what has run
 */
export async function runEarlierCells(
  prerequisites: Prerequisite[],
  run: (prerequisite: Prerequisite) => Promise<CellError | undefined>,
  line: ProgressLine,
): Promise<CellError | undefined> {
  if (prerequisites.length === 0) return undefined;
  const count = prerequisites.filter(({ isImportsOnly }) => !isImportsOnly).length;
  const needed =
    count === 0
      ? 'the imports that this cell needs from earlier cells'
      : `${count} earlier ${count === 1 ? 'cell' : 'cells'} that this one needs`;
  line.show(`The kernel is running ${needed}.`);
  for (const prerequisite of prerequisites) {
    const error = await run(prerequisite);
    if (!error) continue;
    line.remove();
    return describeFailure(error, prerequisite);
  }
  line.show(`The kernel first ran ${needed}.`);
  return undefined;
}

/** The cell is identified without quoting it, because it may be a folded answer. */
function describeFailure(error: CellError, { cellsAbove, defines }: Prerequisite): CellError {
  const place =
    cellsAbove === 1 ? 'the previous code cell' : `${cellsAbove} code cells above this one`;
  const which = `The earlier cell is ${place}${defines ? `, and it defines \`${defines}\`` : ''}.`;
  const lead = 'This cell was not run, because it needs an earlier cell';
  const traceback =
    error.ename === STOPPED.ename
      ? [`${lead}, which was stopped.`, which, 'Run the earlier cell, and then rerun this one.']
      : [
          `${lead}, which has an error.`,
          which,
          'Fix the error below, run the earlier cell, and then rerun this one.',
          '',
          ...error.traceback,
        ];
  return { ...error, traceback };
}
