import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileCell } from './compile';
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
