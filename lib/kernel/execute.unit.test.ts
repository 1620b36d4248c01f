// Runs cells in this process, without Jupyter or a type checker. `history.long.test.ts` and
// `earlier-cells.long.test.ts` have the cases that need a real kernel.
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { test } from 'node:test';
import type { MessagePort } from 'node:worker_threads';
import { describeError } from './errors';
import { Executor } from './execute';
import type { CellEnded, Outcome, Output, Request, RunCell } from './messages';
import { Cells } from './run';
import type { Sockets } from './sockets';
import type { Types } from './types';

const TYPE_ERROR = '// type error';
const TYPES: Pick<Types, 'check' | 'keep'> = {
  check: async (source) =>
    source.includes(TYPE_ERROR) ? [{ message: 'Wrong type.', code: 1, line: 1, column: 1 }] : [],
  keep: async () => {},
};

/** Stands in for the main thread, which runs the cells that the executor sends to it. */
class MainThread extends EventEmitter {
  readonly #cells = new Cells(__dirname);

  async postMessage({ compiled }: RunCell): Promise<void> {
    const outcome: Outcome = await this.#cells.run(compiled).then(
      ({ value }) => ({ data: { 'text/plain': String(value) } }),
      (error) => ({ error: describeError(error) }),
    );
    const names = { shared: Object.keys(this.#cells.names), defined: this.#cells.defined };
    const ended: CellEnded = { type: 'ended', ...outcome, ...names, hasStartedServer: false };
    this.emit('message', ended);
  }
}

type Notebook = Record<string, string>;

/** The methods of the new kernel return a cell's value, or else the name and text of its error. */
function newKernel() {
  let result = '';
  function publish(_: unknown, { type, content }: Output): void {
    if (type === 'execute_result') result = String(content.data['text/plain']);
    if (type === 'error') result = `${content.ename}: ${content.evalue}`;
  }
  const executor = new Executor(
    new MainThread() as unknown as MessagePort,
    TYPES as Types,
    { publish } as unknown as Sockets,
  );
  async function execute(code: string, metadata: Request['metadata']): Promise<string> {
    result = '';
    const content = { code, stop_on_error: false };
    const request = { header: {}, content, metadata, receivedAtMs: performance.now() };
    await executor.execute(request as Request<'execute_request'>);
    return result;
  }
  return {
    /** Sends only the cell, as most editors do. */
    runCell: (cellId: string, code: string, deletedCells: string[] = []) =>
      execute(code, { cellId, deletedCells }),
    /** Sends the whole notebook too, as the course's JupyterLab does. */
    runInNotebook: (cellId: string, codeOfCells: Notebook) =>
      execute(codeOfCells[cellId], { cellId, codeOfCells }),
  };
}

test('a cell runs after the earlier cells that it needs, and they run only once', async () => {
  const { runInNotebook } = newKernel();
  const notebook = { a: 'let n = 0;', b: 'n += 1;', c: 'n += 10' };
  assert.equal(await runInNotebook('c', notebook), '11');
  assert.equal(await runInNotebook('c', notebook), '21');
});

test("a cell doesn't run if an import that it needs has failed", async () => {
  const notebook = { a: "import { performance } from './missing';", b: 'typeof performance' };
  assert.match(await newKernel().runInNotebook('b', notebook), /missing/);
});

test("an earlier cell that was refused doesn't count as having run", async () => {
  const { runInNotebook } = newKernel();
  const notebook = { a: 'const list = [1];', b: `list.push(2); ${TYPE_ERROR}`, c: 'list' };
  assert.match(await runInNotebook('c', notebook), /^TypeScriptError/);
  assert.match(await runInNotebook('c', notebook), /^TypeScriptError/);
  assert.equal(await runInNotebook('c', { ...notebook, b: 'list.push(2);' }), '1,2');
});

type Cell = [id: string, code: string, deletedCells?: string[]];

const FIRST: Cell = ['a', 'const answer = 1;'];
const USE: Cell = ['use', 'answer'];
const IMPORT: Cell = ['a', "import { sep as answer } from 'node:path';"];
const HAS_ERROR = /defines answer has an error/;
const IS_GONE = /answer has been renamed, moved or deleted/;

const SCENARIOS: Record<string, [cells: Cell[], lastResult: RegExp]> = {
  'a syntax error that hides the name withdraws the earlier value': [
    [FIRST, ['a', 'cons answer = 2;'], USE],
    HAS_ERROR,
  ],
  'an exception before the definition withdraws the earlier value': [
    [FIRST, ['a', "JSON.parse('{'); const answer = 2;"], USE],
    HAS_ERROR,
  ],
  'a second definition that fails withdraws the value of the first': [
    [FIRST, ['b', 'const answer = (;'], USE],
    HAS_ERROR,
  ],
  'an import from another module is withdrawn if its cell has an error': [
    [IMPORT, ['a', "import { EOL as answer } from 'node:os'; const other = (;"], USE],
    HAS_ERROR,
  ],
  'a renamed definition is gone': [[FIRST, ['a', 'const helper = 1;'], USE], IS_GONE],
  'a definition that was commented out is gone': [
    [FIRST, ['a', '// const answer = 1;'], USE],
    IS_GONE,
  ],
  'a value from a deleted second definition is not used': [
    [FIRST, ['b', 'const answer = 2;'], ['use', 'answer', ['b']]],
    /answer was overwritten/,
  ],
  'a function is withdrawn when its helper fails': [
    [
      ['h', 'const helper = () => 1;'],
      ['a', 'const answer = () => helper();'],
      ['h', 'const helper = (;'],
      ['use', 'answer()'],
    ],
    /helper has an error/,
  ],
  'a subclass has to run again after its base class has changed': [
    [
      ['h', 'class helper { n = 1 }'],
      ['a', 'class answer extends helper {}'],
      ['h', 'class helper { n = 2 }'],
      USE,
    ],
    /earlier version of helper/,
  ],
  'a computed value has to run again after an indirect input has changed': [
    [
      ['h', 'const helper = 1;'],
      ['m', 'const middle = () => helper;'],
      ['a', 'const answer = middle();'],
      ['h', 'const helper = 2;'],
      USE,
    ],
    /earlier version of helper/,
  ],
  'running an unchanged cell again withdraws nothing': [
    [['h', 'const helper = 1;'], ['a', 'const answer = helper;'], ['h', 'const helper = 1;'], USE],
    /^1$/,
  ],
};

for (const [claim, [cells, lastResult]] of Object.entries(SCENARIOS)) {
  test(claim, async () => {
    const { runCell } = newKernel();
    let result = '';
    for (const cell of cells) result = await runCell(...cell);
    assert.match(result, lastResult);
  });
}
