// Attaches records to results. The kernel saves a record in the metadata of the cell's output, where
// JupyterLab's Course panel reads it.
import type { Shown } from './shown';

/**
 * Gives a result a record, and returns that result. Stacking it with other results drops the record.
 *
 * @param recordOf receives the code that produced the result, as described in `kernel/protocol/display.ts`
 */
export function withRecord<Result extends Shown>(
  shown: Result,
  recordOf: (code: string[]) => object,
): Result {
  return Object.defineProperty(shown, Symbol.for('Jupyter.metadata'), {
    value: (code: string[]): object => ({ lease_lab: recordOf(code) }),
  });
}

/** Records a verdict together with the code that was judged, so that an edit withdraws the verdict. */
export function withVerdict<Result extends Shown>(
  shown: Result,
  result: 'passed' | 'failed',
): Result {
  return withRecord(shown, (code) => ({ result, code }));
}
