// Runs each task as its lesson prints it. The checks have their own tests, with many more answers.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { startKernel } from '../../kernel/test/kernel';
import { earlierCellOf } from './answers';
import { cellsOf, lessons, readNotebook, tasksOf } from './cells';

for (const { file } of lessons) {
  for (const { id, stub, solved } of tasksOf(file)) {
    test(`${file}: the stub is not attempted, and the folded answer is right`, async (t) => {
      const kernel = await startKernel({ folder: resolve('notebooks') });
      t.after(kernel.close);
      const earlierId = earlierCellOf(id);
      const earlier = cellsOf(readNotebook(file)).find((cell) => cell.id === earlierId);
      if (earlier) await kernel.runCell(earlier.id, earlier.source);
      assert.match((await kernel.runCell(id, stub)).output, /○ .*Not attempted/);
      // A wrong result has to reach the check, because a type error would name one of its own types.
      if (stub.includes('async function') && !stub.includes('): Promise<')) {
        const empty = stub.replace(/^  .*notAttempted\(\).*$/m, '');
        assert.match((await kernel.runCell(id, empty)).output, /✗ .*Not yet/);
      }
      assert.match((await kernel.runCell(id, solved)).output, /✓ .*Right\./);
    });
  }
}
