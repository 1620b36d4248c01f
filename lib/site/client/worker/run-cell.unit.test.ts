import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compareWithRepl, type RunCell } from '../../../kernel/test/repl';
import { hasModule } from './modules';
import { runCell } from './run-cell';

const run: RunCell = (source, index) =>
  runCell({ source, index }).then(
    ({ result, notices = [] }) => ({ result: String(result), notices }),
    () => ({ result: 'throws', notices: [] }),
  );

test("a page's cells give the results of V8's REPL, or say which older value they kept", () =>
  compareWithRepl(() => run, 100));

test("a page has the library under each of the kernel's names for it", () => {
  for (const ending of ['', '/', '/index', '/index.js', '/index.ts'])
    assert.ok(hasModule(`../lib${ending}`), ending);
  assert.ok(!hasModule('../lib/sim/index'));
});
