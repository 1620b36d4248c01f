import { test } from 'node:test';
import { compareWithRepl, type RunCell } from '../../../kernel/test/repl';
import { runCell } from './run-cell';

const run: RunCell = (source, index) =>
  runCell({ source, index }).then(
    ({ result, notices = [] }) => ({ result: String(result), notices }),
    () => ({ result: 'throws', notices: [] }),
  );

test("a page's cells give the results of V8's REPL, or say which older value they kept", () =>
  compareWithRepl(() => run, 100));
