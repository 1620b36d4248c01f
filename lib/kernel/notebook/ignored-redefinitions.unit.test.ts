import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newKernel, type Shown, STARTS_SERVER } from '../test/in-process';

const BOTH = 'const x = 1; const f = () => x;';
const KEPT = /^`x` has been redefined. `f` still uses the earlier `x`[^\n]*$/;
const COMPUTED = /^`x` has been redefined. `y` was computed from the earlier `x`[^\n]*$/;
const PERHAPS = /^`x` has been redefined. If `y` stores a result[^\n]*$/;
const NONE = /^$/;

const CASES: Record<string, [cells: string[], result: string, notice: RegExp]> = {
  "a function keeps its own cell's constant": [[BOTH, 'const x = 2; f()'], '1', KEPT],
  'the new definition has its own cell': [[BOTH, 'const x = 2;', '[x, f()]'], '2,1', KEPT],
  'another function calls it': [[BOTH, 'const g = () => f();', 'const x = 2; g()'], '1', KEPT],
  'it keeps an import': [
    ["import { sep as x } from 'path'; const f = () => x;", 'const x = 2; f()'],
    '/',
    KEPT,
  ],
  'it keeps an equal list': [
    ['const x = [], f = () => x.push(1);', 'const x = []; f(); x.length'],
    '0',
    KEPT,
  ],
  'a value still holds a function that has been copied': [
    [`${BOTH} const y = { g: f };`, 'const x = 2;', 'const f = () => x;', 'y.g()'],
    '1',
    /^`x` has been redefined. `y` still uses the earlier `x`[^\n]*$/,
  ],
  'a value in another cell holds that function': [
    [BOTH, 'const y = { g: f };', 'const x = 2;', 'const f = () => x;', 'y.g()'],
    '1',
    COMPUTED,
  ],
  'a value still holds a list that has been copied': [
    ['const x = 1, z = [x], y = { z };', 'const x = 2, z = [x];', 'y.z'],
    '1',
    /^(?![^]*`z` was computed)[^]*`y` was computed from the earlier `x`/,
  ],
  'a variable is copied unchanged': [
    ['let x = 1; const f = () => x++; f();', 'let x = 1; f() > 1'],
    'true',
    KEPT,
  ],
  'a value was computed earlier': [
    ['const x = 1;', 'const y = x;', 'const x = 2;', 'y'],
    '1',
    COMPUTED,
  ],
  'a function computed it': [
    ['const x = 1;', 'const f = () => x;', 'const y = f();', 'const x = 2; y'],
    '1',
    PERHAPS,
  ],
  'a loop filled a list': [
    ['const x = 1, y = []; for (const n of [0]) y.push(n + x);', 'const x = 2; y'],
    '1',
    PERHAPS,
  ],
  'a callback filled it, through a function': [
    [
      'const x = 1;',
      'const f = () => x;',
      'const y = []; [0].forEach(() => y.push(f()));',
      'const x = 2; y',
    ],
    '1',
    PERHAPS,
  ],
  'a variable was assigned later': [
    ['const x = 1;', 'let y; [y] = [x];', 'const x = 2; y'],
    '1',
    PERHAPS,
  ],
  'an awaited method recorded it': [
    ['const x = 1, y = { async send(n) { this.n = n } }; await y.send(x);', 'const x = 2; y.n'],
    '1',
    PERHAPS,
  ],
  'a statement only read the list': [
    ['const x = 1, y = [3]; y.map((n) => n + x);', 'const x = 2; y'],
    '3',
    NONE,
  ],
  'another statement used the constant': [
    ['const x = 1, y = []; y.push(3); x;', 'const x = 2; y'],
    '3',
    NONE,
  ],
  'a function that fills the list was only defined': [
    ['const x = 1, y = [3]; function f() { y.push(x) }', 'const x = 2; y'],
    '3',
    NONE,
  ],
  'a module was awaited': [
    [
      "import y from 'timers/promises'; const x = 1; await y.setImmediate(x);",
      'const x = 2; typeof y',
    ],
    'object',
    NONE,
  ],
  'the function has its own cell': [
    ['const x = 1;', 'const f = () => x;', 'const x = 2; f()'],
    '2',
    NONE,
  ],
  'the function is copied too': [[BOTH, 'const x = 2; const f = () => x; f()'], '2', NONE],
  'the constant is copied unchanged': [[BOTH, 'const x = 1; f()'], '1', NONE],
  'a parameter has the same name': [['const x = 1, f = (x) => x;', 'const x = 2; f(3)'], '3', NONE],
  'a pattern binds both names': [['const [x, y] = [1, 3];', 'const x = 2; y'], '3', NONE],
};

for (const [name, [cells, result, notice]] of Object.entries(CASES)) {
  test(`the notices are true if ${name}`, async () => {
    // Only the course's JupyterLab sends the whole notebook.
    for (const notebook of [{}, { codeOfCells: { ...cells } as object }]) {
      const { execute } = newKernel();
      const run = (index: number): Promise<Shown> =>
        execute(cells[index], { cellId: String(index), ...notebook } as never);
      for (let index = 0; index < cells.length - 1; index++) await run(index);
      for (const shown of [await run(cells.length - 1), await run(cells.length - 1)]) {
        assert.equal(shown.result, result);
        assert.match(shown.notices.join('\n'), notice);
        assert.doesNotMatch(shown.progress ?? '', /uses the last definition/);
      }
    }
  });
}

test('the notice ends when the new definition is deleted or edited away', async () => {
  for (const last of [{ cellId: 'c', deletedCells: ['b'] }, { cellId: 'b' }]) {
    const { runCell, execute } = newKernel();
    await runCell('a', BOTH);
    await runCell('b', 'const x = 2;');
    assert.deepEqual((await execute('f()', last as never)).notices, []);
  }
});

test("an experiment with a name from a server's cell can be edited after a cell above has used it", async () => {
  const { execute } = newKernel();
  const above = { a: `const x = [1]; ${STARTS_SERVER}`, b: 'const y = x[0];' };
  const run = (cellId: 'b' | 'c', c: string) => {
    const codeOfCells = { ...above, c };
    return execute(codeOfCells[cellId], { cellId, codeOfCells });
  };
  for (const id of ['c', 'b'] as const) await run(id, 'const x = [2]; [x, y]');
  await run('c', 'const x = (;');
  const { result, notices } = await run('c', 'const x = [3]; [x, y]');
  assert.equal(result, '3,2');
  assert.match(notices.join(), COMPUTED);
});
