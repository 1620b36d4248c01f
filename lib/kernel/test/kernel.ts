import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';

/** An output as a notebook saves it. Each text may be a list of lines. */
export interface CellOutput {
  output_type: string;
  text?: string | string[];
  traceback?: string[];
  data?: Record<string, string | string[]>;
  metadata?: Record<string, unknown>;
  /** The texts that a display had before it was updated. */
  earlier?: string[];
}

/** Returns the plain text of an output. */
export function textOf({ text, traceback, data }: CellOutput): string {
  return traceback?.join('\n') ?? [text ?? data?.['text/plain'] ?? ''].flat().join('');
}

/** Starts a kernel as Jupyter does, and talks to it through Jupyter's own client. */
export async function startKernel({ name = 'tslab', folder = __dirname, env = {} } = {}) {
  const program = resolve(__dirname, '../../../kernel/test/kernel.py');
  const python = spawn('python', [program, name, folder], {
    env: { ...process.env, ...env },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const answers = createInterface(python.stdout)[Symbol.asyncIterator]();
  const answer = async () => JSON.parse((await answers.next()).value);
  const ask = (...command: unknown[]) => {
    python.stdin.write(`${JSON.stringify(command)}\n`);
    return answer();
  };
  return {
    jupyter: python,
    pid: (await answer()) as number,
    /** Runs a cell; `output` has the texts of all its outputs. */
    run: (code: string): Promise<{ status: string; output: string }> => ask('run', code),
    /** Runs a cell as JupyterLab does, with its id and the ids of newly deleted cells. */
    runCell: (
      cellId: string,
      code: string,
      deletedCells: string[] = [],
    ): Promise<{ status: string; output: string }> =>
      ask('run_cell', code, { cellId, deletedCells }),
    /** Runs a cell as the course's JupyterLab does, and presses Stop if a display has the text `stopAt`. */
    runInNotebook: (
      cellId: string,
      codeOfCells: Record<string, string>,
      stopAt?: string,
    ): Promise<CellOutput[]> =>
      ask('run_in_notebook', codeOfCells[cellId], { cellId, codeOfCells }, stopAt),
    /** Runs a cell, and returns the metadata of its result. */
    metadataOf: (code: string): Promise<unknown> => ask('metadata_of', code),
    /** Presses the stop button at the cell's first output that has this text, and returns that output as `stoppedAt`. */
    runAndStop: (code: string, text = '') => ask('run', code, text),
    /** Asks what `complete` or `inspect` gives where a `|` stands in the code. */
    ask: (kind: string, code: string) => ask('ask', kind, code.replace('|', ''), code.indexOf('|')),
    /** Runs a cell that ends the kernel, and starts the next one. */
    crash: (code: string) => ask('crash', code),
    async close() {
      python.stdin.end();
      await once(python, 'exit');
    },
  };
}
