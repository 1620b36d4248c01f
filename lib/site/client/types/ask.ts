import { root } from '../site';
import type { Answers, CellInPage, TypeRequest } from './messages';

let started: { worker: Worker; failure: Promise<undefined> } | undefined;

/**
 * Asks TypeScript about a cell. It resolves with undefined if TypeScript can't be loaded, so that
 * cells can still run.
 */
export function askTypeScript<Question extends keyof Answers>(
  question: Question,
  cell: CellInPage,
  position = 0,
): Promise<Answers[Question] | undefined> {
  const { worker, failure } = (started ??= start());
  const { port1, port2 } = new MessageChannel();
  worker.postMessage({ question, ...cell, position } satisfies TypeRequest, [port2]);
  const answer = new Promise<Answers[Question]>((resolve) => {
    port1.onmessage = ({ data }) => resolve(data);
  });
  return Promise.race([answer, failure]).finally(() => port1.close());
}

/** Returns the cell's first type errors, worded as in the kernel, or '' if there are none. */
export async function typeErrors(cell: CellInPage): Promise<string> {
  const problems = (await askTypeScript('problems', cell)) ?? [];
  return problems
    .slice(0, 5)
    .map(({ line, message, code }) => `line ${line}: ${message} (TS${code})\n`)
    .join('');
}

function start(): NonNullable<typeof started> {
  const worker = new Worker(new URL('type-worker.js', root), { type: 'module' });
  const failure = new Promise<undefined>((resolve) => {
    worker.onerror = () => {
      started = undefined; // the next question tries again
      resolve(undefined);
    };
  });
  return { worker, failure };
}
