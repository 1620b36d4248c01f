import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { CELLS } from './test/cells';
import { startKernel, textOf } from './test/kernel';

let kernel: Awaited<ReturnType<typeof startKernel>>;
before(async () => (kernel = await startKernel()));
after(() => kernel.close());

describe('cells', () => {
  for (const [claim, cells] of Object.entries(CELLS)) {
    test(claim, async () => {
      const shows = cells.at(-1)!;
      let output = '';
      for (const cell of cells.slice(0, -1)) ({ output } = await kernel.run(cell as string));
      if (typeof shows === 'string') assert.equal(output, shows);
      else assert.match(output, shows);
    });
  }
});

test('completion knows names of other cells, options and texts; help shows types', async () => {
  await kernel.run("const wait = (o: { forMs: number; unit?: 'short' | 'long' }) => o.forMs;");
  const matches = async (code: string) => (await kernel.ask('complete', code)).matches;
  assert.deepEqual(await matches('wai|'), ['wait']);
  assert.deepEqual(await matches('wait({ |'), ['forMs', 'unit']);
  assert.deepEqual(await matches("wait({ unit: 's|' })"), ['short']);
  assert.deepEqual(await matches("import 'node:perf|'"), ['node:perf_hooks']);
  const { data } = await kernel.ask('inspect', 'wait(|');
  assert.match(data['text/plain'], /unit\?: 'short' \| 'long'/);
});

test('completion in the middle of a string replaces all of it', async () => {
  await kernel.run("type Fencing = 'NONE' | 'WRITES_ONLY';");
  const reply = await kernel.ask('complete', "const f: Fencing = 'WRI|TES'");
  assert.deepEqual(
    [reply.matches, reply.cursor_start, reply.cursor_end],
    [['WRITES_ONLY'], 20, 26],
  );
});

test('an unknown name says that the cells above have to run first', async () => {
  for (const code of ['explore(1)', '({ explore })', 'consol.log(1)']) {
    assert.match((await kernel.run(code)).output, /cells above have to run first/);
  }
  assert.doesNotMatch((await kernel.run('const text: string = 1')).output, /cells above/);
});

test('an unknown name gets no advice to run the cells above if none of them defines it', async () => {
  const notebook = { above: "'AAPB'", mine: 'const unquoted = AAPB;', below: 'const AAPB = 1;' };
  const output = (await kernel.runInNotebook('mine', notebook)).map(textOf).join();
  assert.match(output, /Cannot find name 'AAPB'/);
  assert.doesNotMatch(output, /cells above/);
});

test("a stopped cell's interval is cleared, and an earlier cell's is not", async () => {
  const timers = "process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length";
  await kernel.run('const earlier = setInterval(() => {}, 1e9);');
  const before = await kernel.run(timers);
  await kernel.runAndStop("setInterval(() => {}, 1e9); console.log('begun'); for (;;);");
  assert.deepEqual(await kernel.run(timers), before);
  await kernel.run('clearInterval(earlier)');
});

test("Stop aborts the cell's signal, and the next cell has a new one", async () => {
  const signal = "Reflect.get(globalThis, Symbol.for('Jupyter.stopSignal'))";
  for (const endless of ['for (;;);', 'await new Promise(() => {})']) {
    await kernel.runAndStop(`const signal = ${signal}; console.log('begun'); ${endless}`);
    const { output } = await kernel.run(`[signal.aborted, ${signal}.aborted]`);
    assert.equal(output, '[ true, false ]');
  }
});

test('a progress report is shown while its cell runs, and is gone afterwards', async () => {
  const report = "Reflect.get(globalThis, Symbol.for('Jupyter.progress'))";
  const { status, output } = await kernel.run(`${report}('first'); ${report}('second'); 1`);
  // The test's client writes an output without any data as {}.
  assert.deepEqual([status, output], ['ok', '{}1']);
});

test("a value can put the code that it was computed from into its output's metadata", async () => {
  const [tag, base, twice] = [
    "const tag = (n: number) => ({ n, [Symbol.for('Jupyter.metadata')]: (code) => ({ code }) });",
    'const base = 1, step = 2;',
    'const twice = () => base * step + delimiter.length;',
  ];
  const imports = "import { delimiter } from 'node:path'; const unread = 0;";
  const cell = 'tag(twice())';
  for (const order of [
    [imports, tag, base, twice],
    [base, twice, tag, imports],
  ]) {
    for (const source of order) await kernel.run(`${source}\n`);
    assert.deepEqual(await kernel.metadataOf(` ${cell}\n`), { code: [cell, tag, twice, base] });
  }
  assert.deepEqual(await kernel.metadataOf('twice()'), {});
});

test("printing doesn't use a cell's fake timers", async () => {
  const fake = 'const real = setTimeout; globalThis.setTimeout = (() => {}) as never;';
  const { output } = await kernel.runAndStop(`${fake} console.log('begun'); for (;;);`);
  await kernel.run('globalThis.setTimeout = real');
  assert.match(output, /^begun\n/);
});

test('a UTF-8 character may be split across writes, on each stream separately', async () => {
  const { output } = await kernel.run(`for (const byte of Buffer.from('é✓🔒')) {
    process.stdout.write(Uint8Array.of(byte));
    process.stderr.write(Uint8Array.of(byte));
  }`);
  assert.equal(output, 'éé✓✓🔒🔒');
});

test('an incomplete UTF-8 character is reported in the cell that wrote it', async () => {
  assert.equal(
    (await kernel.run('void process.stdout.write(Uint8Array.of(0xc3))')).output,
    '\ufffd',
  );
  assert.equal((await kernel.run("console.log('next')")).output, 'next\n');
});

test('a write uses the encoding that it is given', async () => {
  assert.equal((await kernel.run("void process.stdout.write('c3a9', 'hex')")).output, 'é');
});

const NODE_CELLS: Record<string, [code: string, shows: RegExp]> = {
  'a value of null is shown': ['null', /^null$/],
  'a write calls its callback': [
    "await new Promise((done) => process.stdout.write('a', done))",
    /^a$/,
  ],
  'a timer passes on its arguments': ['await new Promise((go) => setImmediate(go, 7))', /^7$/],
  'a timer can be promisified': ["await require('node:util').promisify(setImmediate)(7)", /^7$/],
  'a type error has a caret below its place': [
    'let wrong: string = 1',
    /\n {2}let wrong.*\n {6}\^$/,
  ],
  "removing types doesn't shift a stack's lines": [
    'type Gone = {\n};\n\nthrow new Error()',
    /at cell \d+:4$/,
  ],
  'an unhandled rejection ends its cell': [
    'void Promise.reject(7); await new Promise(() => {})',
    /^7\nThis error comes from code that nothing was waiting for/,
  ],
};

for (const [claim, [code, shows]] of Object.entries(NODE_CELLS)) {
  test(claim, async () => assert.match((await kernel.run(code)).output, shows));
}

test('the timers of a cell that an uncaught error has ended do nothing', async () => {
  await kernel.run(
    'let hasFired = false; setImmediate(() => { throw 1 }); setImmediate(() => setImmediate(() => (hasFired = true))); await new Promise(() => {})',
  );
  assert.equal((await kernel.run('hasFired')).output, 'false');
});

test('a value keeps its type when the name that it was computed from is redefined', async () => {
  for (const code of ['const seed = 1;', 'let grown = [seed];', "const seed = '';"])
    await kernel.run(code);
  const { data } = await kernel.ask('inspect', '1;\ngro|wn');
  assert.match(data['text/plain'], /grown: number\[\]/);
  assert.equal((await kernel.ask('inspect', ' |')).found, false);
});

test('completion counts code points across lines, and omits names that need brackets', async () => {
  for (const [code, ...expected] of [
    ["'🔒'; Math.ab|", ['abs'], 10, 12],
    ["1;\nimport 'node:perf|'", ['node:perf_hooks'], 11, 20],
    ["({ 'a b': 1, c: 2 }).|", ['c'], 21, 21],
  ] as const) {
    const { matches, cursor_start, cursor_end } = await kernel.ask('complete', code);
    assert.deepEqual([matches, cursor_start, cursor_end], expected);
  }
});
