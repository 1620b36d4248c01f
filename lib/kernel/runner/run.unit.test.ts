import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Directory } from '../../course/test/scratch';
import { compileCell } from '../compiler/compile';
import { STOPPED } from './errors';
import { Cells } from './run';

test('cells run without Jupyter, also when they come as text from another process', async () => {
  const cells = new Cells(__dirname);
  const run = (source: string) => cells.run(JSON.parse(JSON.stringify(compileCell(source))));
  await run('let a = 1; const b = 2;');
  assert.deepEqual(await run('a += b; a * 2'), { value: 6 });
  await assert.rejects(run('const c = 4; throw new RangeError()'), RangeError);
  assert.deepEqual({ ...cells.names }, { a: 3, b: 2, c: 4 });
});

test('a later cell can assign to a let or a var, and an earlier function sees the new value', async () => {
  for (const keyword of ['let', 'var']) {
    const cells = new Cells(__dirname);
    await cells.run(compileCell(`${keyword} n = 1; const get = () => n;`));
    await cells.run(compileCell('n = 2'));
    assert.deepEqual(await cells.run(compileCell('get()')), { value: 2 });
  }
});

test('an assignment without a semicolon ends at its line', async () => {
  for (const lines of [
    'n++ // One\n[1].forEach(() => n++)',
    '{ const m = n++\n(() => n++)() }',
    'switch (n) { case 0: const m = n++\n[1].forEach(() => n++) }',
    'if (n) n--\nelse do n++\nwhile (n < 2)',
  ]) {
    const cell = compileCell(`let n = 0\n${lines}\nn`);
    assert.deepEqual(await new Cells(__dirname).run(cell), { value: 2 }, lines);
  }
});

test("a stopped cell doesn't continue after an `await` or in a `catch`", async () => {
  for (const source of [
    'await 1',
    'for await (const a of [1]);',
    'try { throw 1 } catch {}',
    'try { throw 1 } catch (error) {}',
  ]) {
    const running = new Cells(__dirname).run(compileCell(source), {
      title: 'cell',
      isStopped: true,
    });
    await assert.rejects(running, (error) => error === STOPPED, source);
  }
});

test('a cell imports the files beside it, and an unchanged file runs only once', async (t) => {
  const folder = Directory.scratch(t);
  folder.write({
    'list.ts': 'export const list: number[] = [];',
    'push.ts': "(await import('./list')).list.push(1);",
    'all.ts': "export * from './list';",
    'path.ts': "export const sep = 'local';",
    'compiled.cjs': 'exports.__esModule = true; exports.default = 2;',
    'broken.ts': '\nconst = 1;',
  });
  const cells = new Cells(folder.path);
  for (const [source, value] of [
    ["import './push'; import './push.js'; import { list } from './all'; list.join()", '1'],
    ["import { sep } from 'path'; sep", '/'],
    ["import two from './compiled.cjs'; two", 2],
    ["import type { A } from './missing'; import.meta.url.slice(0, 5)", 'file:'],
  ] as const) {
    assert.deepEqual(await cells.run(compileCell(source)), { value }, source);
  }
  await assert.rejects(cells.run(compileCell("import './broken'")), /broken\.ts, line 2: /);
});
