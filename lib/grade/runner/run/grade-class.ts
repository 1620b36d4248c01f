import once from 'lodash/once';
import { availableParallelism, totalmem } from 'node:os';
import type { Found } from '../find/find-submissions';
import { type NotebookGrade, gradeSubmission, preparePostgres } from './notebook';

/** The result for one notebook, which `--json` prints as one line. */
export type Row = { notebook: string; warning?: string } & (NotebookGrade | { error: string });

export interface Listeners<Result> {
  /** Is called as soon as each task has finished, in any order. */
  onProgress(result: Result): void;
  /** Is called with each result in the order of the input. */
  onResult(result: Result): void;
}

/**
 * Grades `jobs` notebooks at a time, and passes each row to the listeners. If a notebook can't be
 * graded, its row holds the error and the others are still graded.
 */
export function gradeClass(found: Found[], jobs: number, listeners: Listeners<Row>): Promise<void> {
  const prepare = once(preparePostgres);
  const tasks = found.map((each) => async (): Promise<Row> => {
    if ('error' in each) return each;
    try {
      const grade = await gradeSubmission(each, { prepare });
      const warning = [each.warning, grade.warning].filter(Boolean).join(', and ') || undefined;
      return { notebook: each.notebook, ...grade, warning };
    } catch (error) {
      return { notebook: each.notebook, error: (error as Error).message };
    }
  });
  return runInOrder(tasks, jobs, listeners);
}

/**
 * Returns how many notebooks to grade at once: one for each core, as long as each gets 512 MB of
 * memory.
 */
export function defaultJobs(): number {
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.max(1, Math.min(availableParallelism(), Math.floor(memory / 2 ** 29)));
}

/**
 * Runs `jobs` tasks at a time, and reports their results in the order of the input. A slow task
 * delays the reporting of later results, but the later tasks still run.
 */
export async function runInOrder<Result>(
  tasks: (() => Promise<Result>)[],
  jobs: number,
  { onProgress, onResult }: Listeners<Result>,
): Promise<void> {
  const queue = tasks.entries();
  const finished = new Map<number, Result>();
  let next = 0;
  async function work(): Promise<void> {
    for (const [index, task] of queue) {
      const result = await task();
      onProgress(result);
      finished.set(index, result);
      for (; finished.has(next); next++) {
        onResult(finished.get(next)!);
        finished.delete(next);
      }
    }
  }
  await Promise.all(Array.from({ length: Math.min(jobs, tasks.length) }, work));
}
