// Runs cells in this process, without Jupyter or a type checker. `history.test.ts` and
// `earlier-cells.test.ts` have the cases that need a real kernel.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Directory, notebookOf, textOf } from '../course/test/scratch';
import { Executor } from './execute';
import { readSavedCells } from './notebook/saved-cells';
import { newKernel, type Shown, STARTS_SERVER, TYPE_ERROR, TYPES } from './test/in-process';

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

/** Returns a function that sends a request to a new kernel, and returns the reply. */
function newClient() {
  const { executor } = newKernel();
  return (code: string, fields = {}): Promise<any> =>
    executor.execute({
      header: {},
      content: { code },
      receivedAtMs: performance.now(),
      ...fields,
    } as never);
}

test("a reply lists the whole cells that ran for it, in the order of the request's ids", async () => {
  const send = newClient();
  const codeOfCells = { 3: "import { sep } from 'node:path';", 2: 'const n = 1;', 1: 'sep + n' };
  const metadata = { cellId: '1', codeOfCells, cellIds: ['3', '2', '1'] };
  assert.deepEqual((await send('sep + n', { metadata })).ranFirst, { 2: 'const n = 1;' });
  assert.equal((await send('sep + n', { metadata })).ranFirst, undefined);
});

test('a failure aborts the requests that were already waiting, but no later request', async () => {
  const send = newClient();
  const receivedAtMs = performance.now();
  const replies = [await send('throw 1'), await send('1', { receivedAtMs }), await send('1')];
  assert.deepEqual(
    replies.map(({ status, execution_count }) => `${status} ${execution_count}`),
    ['error 1', 'aborted undefined', 'ok 2'],
  );
});

test("if the kernel's own code throws for a user expression, only that value is an error", async (t) => {
  const check = async (source: string) => (source.includes('bad') ? assert.fail('a bug') : []);
  t.mock.method(TYPES, 'check', check);
  const content = { code: '1', user_expressions: { first: 'bad', second: '2' } };
  const { status, user_expressions: values } = await newClient()('', { content });
  assert.deepEqual([status, values.first.evalue, values.second.status], ['ok', 'a bug', 'ok']);
});

test("an error in the kernel's own code is published, unless the request is silent", () => {
  const error = { ename: 'Error', evalue: 'a bug', traceback: [] };
  const publishedFor = (content: object) => {
    const published: unknown[] = [];
    const sockets = { publish: (_: unknown, output: unknown) => published.push(output) };
    const executor = new Executor({ on() {} } as never, TYPES as never, sockets as never);
    assert.equal(executor.fail({ header: {}, content } as never, error).status, 'error');
    return published;
  };
  assert.deepEqual(publishedFor({}), [{ type: 'error', content: error }]);
  assert.deepEqual(publishedFor({ silent: true }), []);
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
  "a cell can't read the definition that it no longer has": [[FIRST, ['a', 'answer']], IS_GONE],
  'a deleted definition stays deleted': [[FIRST, ['b', '0', ['a']], USE], IS_GONE],
  "a computed value stays if another cell reuses its input's name": [
    [['h', 'const helper = 1;'], ['a', 'const answer = helper;'], ['b', 'const helper = 2;'], USE],
    /^1$/,
  ],
  "an import doesn't depend on what the rest of its cell uses": [
    [
      ['h', 'const helper = 1;'],
      ['a', `${IMPORT[1]} helper`],
      ['h', 'const helper = 2;'],
      ['use', 'answer', ['h']],
    ],
    /^\/$/,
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

type Notebook = Record<string, string>;

/** The id of a cell that a learner has added. */
const OWN = '3f2a9c1e';

/** Runs each cell in its version of the notebook, as the course's JupyterLab does, and returns what the last one shows. */
async function runSteps(
  ...steps: [id: string, notebook: Notebook, deletedCells?: string[]][]
): Promise<Shown> {
  const { execute } = newKernel();
  let shown!: Shown;
  for (const [cellId, codeOfCells, deletedCells] of steps) {
    shown = await execute(codeOfCells[cellId], { cellId, codeOfCells, deletedCells });
  }
  return shown;
}

const WITHOUT_ANSWER = { other: '0', use: 'answer' };
const WITH_ANSWER = { a: 'const answer = 1;', ...WITHOUT_ANSWER };

test('a restored cell counts again, whether or not a cell ran while it was deleted', async () => {
  for (const meanwhile of [WITHOUT_ANSWER, WITH_ANSWER]) {
    const shown = await runSteps(
      ['a', WITH_ANSWER],
      ['other', meanwhile, ['a']],
      ['use', WITH_ANSWER],
    );
    assert.equal(shown.result, '1');
  }
});

test('a restored cell keeps its value, and is not run again', async () => {
  const without = { other: '0', use: 'list.push(1)' };
  const whole = { a: 'const list = [];', ...without };
  const shown = await runSteps(['use', whole], ['other', without, ['a']], ['use', whole]);
  assert.equal(shown.result, '2');
});

test("a cell that has left the notebook is deleted even if JupyterLab doesn't report it", async () => {
  assert.match((await runSteps(['a', WITH_ANSWER], ['use', WITHOUT_ANSWER])).result, IS_GONE);
});

test('a notebook can use the names of another one that shares its kernel', async () => {
  assert.equal((await runSteps(['a', WITH_ANSWER], ['b', { b: 'answer' }])).result, '1');
});

test('an import that ran without its cell is gone when that cell is deleted', async () => {
  const shown = await runSteps(
    ['use', { a: IMPORT[1], ...WITHOUT_ANSWER }],
    ['use', WITHOUT_ANSWER, ['a']],
  );
  assert.match(shown.result, IS_GONE);
});

test('an answer whose cell threw after defining it replaces a definition further up', async () => {
  const notebook = { [OWN]: 'const x = 1;', a: "const x = 2; JSON.parse('{');", use: 'x' };
  const { runInNotebook } = newKernel();
  for (const id of ['a', OWN]) await runInNotebook(id, notebook);
  assert.match(await runInNotebook('use', notebook), /^SyntaxError/);
  assert.equal(await runInNotebook('use', notebook), '2');
});

const NOTICES: Record<
  string,
  [notebook: Notebook, runs: string[], result: string, notice: RegExp]
> = {
  'a redefinition further down is reported': [
    { a: 'const x = 1;', use: 'x', other: '0', [OWN]: 'const x = 2;' },
    ['a', OWN],
    '2',
    /^`x` has been redefined further down.* 2 code cells below this one\. .* delete or rename/,
  ],
  "a function's redefined helper is reported, and a lesson's cell isn't to be deleted": [
    { h: 'const x = 1;', a: 'const f = () => x;', use: 'f()', later: 'const x = 2;' },
    ['a', 'later'],
    '2',
    /^`x` has been redefined further down.* in the next code cell\. .* run its cell again/,
  ],
  'a definition that is only below its user is reported': [
    { a: 'const y = x;', [OWN]: 'const x = 2;', use: 'y' },
    [OWN, 'a'],
    '2',
    /^`x` is used before it is defined.* in the previous code cell\./,
  ],
  'a broken definition that the kernel ignores is reported': [
    { a: 'const x = 1;', [OWN]: 'const x = (;', use: 'x' },
    [OWN, 'a'],
    '1',
    /^The kernel ignored a definition of `x`/,
  ],
  "an import that is only below is reported, and empty cells aren't counted": [
    { use: 'answer', empty: ' ', a: IMPORT[1], b: 'answer' },
    ['b'],
    '/',
    /^`answer` is used before it is defined.* in the next code cell\./,
  ],
  'rerunning the definition above ends the notice': [
    { a: 'const x = 1;', use: 'x', [OWN]: 'const x = 2;' },
    [OWN, 'a'],
    '1',
    /^$/,
  ],
  'a repeated import or an unused name further down is not reported': [
    { a: `${IMPORT[1]} const x = 1;`, use: 'answer', [OWN]: `${IMPORT[1]} const x = 2;` },
    ['a', OWN],
    '/',
    /^$/,
  ],
};

for (const [claim, [notebook, runs, result, notice]] of Object.entries(NOTICES)) {
  test(claim, async () => {
    const shown = await runSteps(
      ...[...runs, 'use'].map((id): [string, Notebook] => [id, notebook]),
    );
    assert.equal(shown.result, result);
    assert.match(shown.notices.join('\n'), notice);
  });
}

const RECORDING = {
  h: 'const helper = 1;',
  a: 'const answer = helper;',
  use: "({ answer, [Symbol.for('Jupyter.metadata')]: (code) => ({ code }) })",
  [OWN]: 'const helper = 2;',
};

test('a record has the definition that a value was computed from, even if it has been replaced', async () => {
  const { metadata } = await runSteps(['a', RECORDING], [OWN, RECORDING], ['use', RECORDING]);
  assert.deepEqual(metadata, { code: [RECORDING.use, RECORDING.a, RECORDING[OWN], RECORDING.h] });
});

test('a record has no code if a value was computed from a cell further down', async () => {
  const { metadata } = await runSteps([OWN, RECORDING], ['a', RECORDING], ['use', RECORDING]);
  assert.deepEqual(metadata, { code: [] });
});

test("a record has the whole cell that imports a learner's file, but no import of the library", async (t) => {
  const folder = Directory.scratch(t);
  const text = 'export const answer = 1;';
  folder.write({ 'lib.ts': text, 'library.ts': text, 'notebooks/own.ts': text });
  const { use } = RECORDING;
  for (const file of ['./own', '../library', '../lib']) {
    const a = `import { answer } from '${file}'; 0;`;
    const { execute } = newKernel(`${folder.path}/notebooks`);
    const { metadata } = await execute(use, { cellId: 'use', codeOfCells: { a, use } });
    assert.deepEqual(metadata, { code: file === '../lib' ? [use] : [use, a] });
  }
});

test("a cell that defines a type runs only once for the type's users", async () => {
  const send = newClient();
  const metadata = { cellId: 'b', codeOfCells: { a: 'type A = 1;', b: '1 as A' } };
  assert.deepEqual((await send('1 as A', { metadata })).ranFirst, { a: 'type A = 1;' });
  assert.equal((await send('1 as A', { metadata })).ranFirst, undefined);
});

test("a silent request isn't counted and aborts nothing, and expressions are evaluated", async () => {
  const send = newClient();
  const receivedAtMs = performance.now();
  await send('', { content: { code: 'throw 1', silent: true } });
  await send('', { content: { code: 'throw 1', store_history: false, stop_on_error: false } });
  const content = { code: 'const n = 2;', user_expressions: { good: 'n // two', bad: 'missing' } };
  const { execution_count, user_expressions: values } = await send('', { content, receivedAtMs });
  assert.deepEqual(
    [execution_count, values.good.data, values.bad.status],
    [1, { 'text/plain': '2' }, 'error'],
  );
});

test('a failure aborts a request that the same client had already sent, if it arrives soon', async (t) => {
  t.mock.method(performance, 'now', () => 100);
  const headerOf = (session: string, ms: number) => ({ session, date: new Date(ms).toISOString() });
  for (const [session, sentAtMs, receivedAtMs, status] of [
    ['same', 0, 101, 'aborted'],
    ['same', 99, 400, 'aborted'],
    ['same', 99, 401, 'ok'],
    ['same', 100, 101, 'ok'],
    ['other', 0, 101, 'ok'],
  ] as const) {
    const send = newClient();
    await send('throw 1', { header: headerOf('same', 0), receivedAtMs: 0 });
    const reply = await send('1', { header: headerOf(session, sentAtMs), receivedAtMs });
    assert.equal(reply.status, status, `${session} ${sentAtMs} ${receivedAtMs}`);
  }
});

test("the saved notebook is read from the kernel's directory, with each cell's lines joined", (t) => {
  const folder = Directory.scratch(t);
  const cells = [['1;\n', '2;'], '3;'].map((source, id) => ({ id, cell_type: 'code', source }));
  folder.write({ 'a.ipynb': JSON.stringify({ cells }) });
  process.env.JPY_SESSION_NAME = 'notebooks/a.ipynb';
  t.after(() => delete process.env.JPY_SESSION_NAME);
  assert.deepEqual([...readSavedCells(folder.path)!.code.values()], ['1;\n2;', '3;']);
});

test('the error about a removed answer names the newest copy of its notebook that has it', async (t) => {
  const copyWith = (source: string) => textOf(notebookOf({ a: source }));
  const folder = Directory.scratch(t).write({
    'a.kept-1.ipynb': copyWith(WITH_ANSWER.a),
    'a.kept-2.ipynb': copyWith(WITH_ANSWER.a),
    'a.kept-3.ipynb': copyWith('const other = 1;'),
    'a.kept-4.ipynb': '{ "cells": [',
    'b.kept-5.ipynb': copyWith(WITH_ANSWER.a),
  });
  process.env.JPY_SESSION_NAME = 'exercises/a.ipynb';
  t.after(() => delete process.env.JPY_SESSION_NAME);
  t.mock.method(process, 'cwd', () => folder.path);
  const { execute } = newKernel();
  await execute(WITH_ANSWER.a, { cellId: 'a', codeOfCells: WITH_ANSWER });
  const { traceback } = await execute('answer', { cellId: 'use', codeOfCells: WITHOUT_ANSWER });
  assert.match(traceback!.at(-1)!, /copy it from a\.kept-2\.ipynb /);
  folder.write({ 'passed-answers/1.1.ts': `${WITH_ANSWER.a}\n\n// %%\nanswer\n` });
  const both = await execute('answer', { cellId: 'use', codeOfCells: WITHOUT_ANSWER });
  assert.match(both.traceback!.at(-1)!, /from passed-answers.*a\.kept-2\.ipynb also has/);
});

test("after an experiment is deleted, the error doesn't blame an earlier cell that has no mistake", async () => {
  const { execute } = newKernel();
  const cells = { a: `const x = [1]; ${STARTS_SERVER}`, b: 'const y = x[0];', use: 'y' };
  await execute(cells.a, { cellId: 'a', codeOfCells: cells });
  await execute('const x = [2];', {
    cellId: OWN,
    codeOfCells: { ...cells, [OWN]: 'const x = [2];' },
  });
  const use = () => execute('y', { cellId: 'use', codeOfCells: cells });
  assert.match(
    (await use()).traceback!.join(' '),
    /^The value of x was overwritten.* defines `y`\.$/,
  );
  await execute(cells.a, { cellId: 'a', codeOfCells: cells });
  assert.equal((await use()).result, '1');
});
