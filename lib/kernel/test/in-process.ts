// A kernel that runs cells in the test's process, without Jupyter or a type checker.
import { EventEmitter } from 'node:events';
import type { MessagePort } from 'node:worker_threads';
import { bundleOf, metadataOf } from '../protocol/display';
import { describeError } from '../runner/errors';
import { Executor } from '../execute';
import type { CellEnded, Outcome, Output, Request, RunCell } from '../protocol/messages';
import { Cells } from '../runner/run';
import type { Sockets } from '../protocol/sockets';
import type { Types } from '../compiler/types';

/** A cell with this comment is refused as if it had a type error. */
export const TYPE_ERROR = '// type error';
/** A cell with this statement counts as having started a server. */
export const STARTS_SERVER = 'const runningServer = true;';
/** Stands in for the type checker. */
export const TYPES: Pick<Types, 'check' | 'keep'> = {
  check: async (source) =>
    source.includes(TYPE_ERROR) ? [{ message: 'Wrong type.', code: 1, line: 1, column: 1 }] : [],
  keep: async () => {},
};

/** Stands in for the main thread, which runs the cells that the executor sends to it. */
class MainThread extends EventEmitter {
  readonly #cells: Cells;

  constructor(folder: string) {
    super();
    this.#cells = new Cells(folder);
  }

  async postMessage({ compiled, code }: RunCell): Promise<void> {
    const outcome: Outcome = await this.#cells.run(compiled).then(
      async ({ value }) => ({
        data:
          Symbol.for('Jupyter.display') in Object(value)
            ? await bundleOf(value)
            : { 'text/plain': String(value) },
        metadata: metadataOf(value, code),
      }),
      (error) => ({ error: describeError(error) }),
    );
    const names = { shared: Object.keys(this.#cells.names), defined: this.#cells.defined };
    const ended: CellEnded = {
      type: 'ended',
      ...outcome,
      ...names,
      hasStartedServer: names.defined.includes('runningServer'),
    };
    this.emit('message', ended);
  }
}

/** What a cell shows. */
export interface Shown {
  /** The text of the cell's value, or else the name and message of its error. */
  result: string;
  isError: boolean;
  /** The texts of the displays that would be saved with the notebook, which leaves out the progress line. */
  notices: string[];
  /** The lines of the cell's error. */
  traceback?: string[];
  /** The last text of the progress line. */
  progress?: string;
  /** The metadata of the cell's value. */
  metadata?: Record<string, unknown>;
}

/** @param folder the directory from which imports are resolved */
export function newKernel(folder: string = __dirname) {
  let shown: Shown = { result: '', isError: false, notices: [] };
  function publish(_: unknown, { type, content }: Output): void {
    if (type === 'execute_result') {
      Object.assign(shown, { result: content.data['text/plain'], metadata: content.metadata });
    }
    if (type === 'error') {
      Object.assign(shown, { result: `${content.ename}: ${content.evalue}`, isError: true });
      shown.traceback = content.traceback;
    }
    if ((type === 'display_data' || type === 'update_display_data') && content.metadata.progress) {
      shown.progress = String(content.data['text/plain']);
    }
    if (type === 'display_data' && !content.metadata.progress) {
      shown.notices.push(String(content.data['text/plain']));
    }
  }
  const executor = new Executor(
    new MainThread(folder) as unknown as MessagePort,
    TYPES as Types,
    { publish } as unknown as Sockets,
  );
  async function execute(code: string, metadata: Request['metadata']): Promise<Shown> {
    shown = { result: '', isError: false, notices: [] };
    const content = { code, stop_on_error: false };
    const request = { header: {}, content, metadata, receivedAtMs: performance.now() };
    await executor.execute(request as Request<'execute_request'>);
    return shown;
  }
  return {
    execute,
    executor,
    /** Sends only the cell, as most editors do, and returns its result. */
    runCell: async (cellId: string, code: string, deletedCells: string[] = []) =>
      (await execute(code, { cellId, deletedCells })).result,
    /** Sends the whole notebook too, as the course's JupyterLab does. */
    runInNotebook: async (cellId: string, codeOfCells: Record<string, string>) =>
      (await execute(codeOfCells[cellId], { cellId, codeOfCells })).result,
  };
}
