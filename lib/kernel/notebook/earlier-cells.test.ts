// Runs cells out of order in a real kernel. `prerequisites.unit.test.ts` covers which cells are chosen.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { startKernel, textOf } from '../test/kernel';

type Kernel = Awaited<ReturnType<typeof startKernel>>;
type Notebook = Record<string, string>;

const RAN_ONE = 'The kernel first ran 1 earlier cell that this one needs.';
const RAN_TWO = 'The kernel first ran 2 earlier cells that this one needs.';

describe('small notebooks', () => {
  let kernel: Kernel;
  before(async () => (kernel = await startKernel()));
  after(() => kernel.close());

  // The tests share a kernel, so each one has cell ids and names of its own.
  const run = async (id: string, notebook: Notebook, stopAt?: string): Promise<string[]> =>
    (await kernel.runInNotebook(id, notebook, stopAt)).map(textOf).filter(Boolean);

  test('earlier cells run once, and only one line shows it', async () => {
    const notebook = {
      a1: "import { display } from 'tslab'; const list = [1]; display.text('secret'); 'secret'",
      a2: "list.push(2); console.log('secret'); console.error('secret');",
      a3: 'list',
    };
    assert.deepEqual(await run('a3', notebook), [RAN_TWO, '[ 1, 2 ]']);
    assert.deepEqual(await run('a3', notebook), ['[ 1, 2 ]']);
  });

  test('an import runs without its cell, which can still run later', async () => {
    const notebook = { b1: "import { sep } from 'node:path'; const b = 1;", b2: 'sep', b3: 'b' };
    assert.deepEqual(await run('b2', notebook), [
      'The kernel first ran the imports that this cell needs from earlier cells.',
      "'/'",
    ]);
    assert.deepEqual(await run('b3', notebook), [RAN_ONE, '1']);
  });

  test("late output is hidden, but a call to an earlier cell's function prints", async () => {
    const notebook = {
      c1: `import { EventEmitter, once } from 'node:events';
        const events = new EventEmitter();
        const say = async (text: string) => { await null; console.log(text); };
        const ticks = setInterval(() => { console.log('secret'); events.emit('tick'); }, 1);
        void (async () => { await once(events, 'go'); await say('secret'); events.emit('done'); })();`,
      c2: `await once(events, 'tick'); clearInterval(ticks);
        events.emit('go'); await once(events, 'done'); await say('shown');`,
    };
    assert.deepEqual(await run('c2', notebook), [RAN_ONE, 'shown\n']);
  });

  test("an earlier cell's progress reports are hidden", async () => {
    const report = "Reflect.get(globalThis, Symbol.for('Jupyter.progress'))";
    const notebook = { d1: `${report}('secret'); const d = 1;`, d2: 'd' };
    const outputs = await kernel.runInNotebook('d2', notebook);
    assert.deepEqual(
      outputs.flatMap(({ earlier = [] }) => earlier),
      ['The kernel is running 1 earlier cell that this one needs.'],
    );
  });

  test('an error says which cell it came from, and that cell is not repeated', async () => {
    const notebook = {
      e1: "console.log('secret'); const e: number = JSON.parse('');",
      e2: '1',
      e3: 'e',
    };
    const [error, ...others] = await run('e3', notebook);
    assert.match(error, /^This cell was not run, because it needs an earlier cell, which has an/);
    assert.match(error, /is 2 code cells above this one, and it defines `e`\.[^]*\nSyntaxError: /);
    assert.deepEqual(others, []);
    assert.match((await run('e3', notebook))[0], /^The cell that defines e has an error to fix/);
  });

  test("an earlier cell that couldn't start is tried again after a fix", async () => {
    const [error] = await run('f2', { f1: "const f: number = '';", f2: 'f' });
    assert.match(error, /the previous code cell, and it defines `f`\.[^]*TS2322/);
    assert.deepEqual(await run('f2', { f1: 'const f = 1;', f2: 'f' }), [RAN_ONE, '1']);
  });

  test('a cell that the learner has run is repeated after an edit', async () => {
    await run('g1', { g1: 'const g = 1;' });
    await run('g2', { g2: 'interface G { x: Missing }' });
    const notebook = { g1: 'const g = await 2;', g2: 'interface G {}', g3: 'g', g4: 'let h: G;' };
    assert.deepEqual(await run('g3', notebook), [RAN_ONE, '2']);
    assert.deepEqual(await run('g4', notebook), [RAN_ONE]);
  });

  test("the notice names what the learner's skipped cells may change", async () => {
    const notebook = { k1: 'const k = [1];', '3f2a9c1e': 'k.push(2)', k2: 'k' };
    const skipped =
      'The kernel skipped your cell that begins with `k.push(2)`. If that cell modifies `k` and you need the change, run that cell, and then rerun this one.';
    assert.deepEqual(await run('k2', notebook), [`${RAN_ONE}\n${skipped}`, '[ 1 ]']);
    assert.deepEqual(await run('k2', notebook), [skipped, '[ 1 ]']);
    await run('3f2a9c1e', notebook);
    assert.deepEqual(await run('k2', notebook), ['[ 1, 2 ]']);
  });

  test('the notice says which of two definitions is used', async () => {
    const notebook = { n1: 'const n = 1;', abcdef02: 'const n = 2;', n2: 'n' };
    const repeated =
      '`n` is defined more than once above. This cell uses the last definition, which is in the previous code cell.';
    assert.deepEqual(await run('n2', notebook), [`${RAN_ONE}\n${repeated}`, '2']);
  });

  test("a scratch cell's broken or deleted import doesn't block a cell", async () => {
    const notebook = { l1: "import { EOL } from 'node:os';", abcdef01: '', l2: 'EOL.length' };
    for (const scratch of ["import { EOL, typo } from 'node:os';", notebook.l1]) {
      await run('abcdef01', { ...notebook, abcdef01: scratch });
      assert.equal((await run('l2', { ...notebook, abcdef01: scratch })).at(-1), '1');
      assert.equal((await run('l2', notebook)).at(-1), '1');
    }
  });

  for (const [name, start, stop] of [
    ['program', "require('node:child_process').spawn('cat')", 'kill'],
    ['socket', "require('node:net').createServer().listen(0, '127.0.0.1')", 'close'],
  ]) {
    test(`a cell that left a ${name} running is not repeated`, async () => {
      const event = name === 'program' ? 'spawn' : 'listening';
      const source = `const ${name} = ${start}; await new Promise((go) => ${name}.on('${event}', go));`;
      await run(name, { [name]: source });
      const [error] = await run('user', { [name]: `${source} // edited`, user: name });
      assert.match(error, new RegExp(`^The cell that defines ${name} has been edited`));
      await run('user', { [name]: source, user: `${name}.${stop}()` });
    });
  }

  test('a cell whose program has ended is repeated', async () => {
    const source = `const m: number = await new Promise((end) =>
      require('node:child_process').spawn('true').on('exit', end));`;
    await run('m1', { m1: source });
    assert.deepEqual(await run('m2', { m1: `${source} // edited`, m2: 'm' }), [RAN_ONE, '0']);
  });

  test('Stop ends the earlier cells, and the cell itself does not run', async () => {
    const notebook = { i1: 'for (;;); const i = 1;', i2: 'const j = i;', i3: 'console.log(j)' };
    const [error, ...others] = await run('i3', notebook, 'is running');
    assert.match(
      error,
      /an earlier cell, which was stopped\.\nThe earlier cell is 2 code cells above/,
    );
    assert.deepEqual(others, []);
  });
});
