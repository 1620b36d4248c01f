import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { ENDLESS_CELLS } from '../test/endless-cells';
import { startKernel } from '../test/kernel';

let kernel: Awaited<ReturnType<typeof startKernel>>;
before(async () => (kernel = await startKernel()));
after(() => kernel.close());

test('a loop that prints or displays is cut once, and Stop still ends it', async () => {
  await kernel.run("const { display } = await import('tslab');");
  for (const show of ['console.log', 'display.text']) {
    const { output } = await kernel.runAndStop(`for (;;) ${show}('still trying');`, 'the limit');
    assert.equal(output.match(/reached the limit/g).length, 1);
    assert.ok(output.length < 201_000, `It showed ${output.length} characters.`);
    assert.equal((await kernel.run("console.log('next')")).output, 'next\n');
  }
});

describe('the stop button ends a cell and keeps all names', () => {
  for (const [name, code] of Object.entries(ENDLESS_CELLS)) {
    test(name, async () => {
      await kernel.run('const kept = 1;');
      await kernel.runAndStop(`const own = 2; ${code}`);
      assert.deepEqual(await kernel.run('kept + own'), { status: 'ok', output: '3' });
    });
  }
});

test('a package that was loading when its cell was stopped is loaded anew', async () => {
  const file = JSON.stringify(resolve(__dirname, '../../../kernel/test/slow-package.cjs'));
  await kernel.runAndStop(`await import(${file})`, 'begun');
  assert.equal((await kernel.run(`(await import(${file})).isLoaded`)).output, 'true');
});
