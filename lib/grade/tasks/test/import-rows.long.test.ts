import '../../../race'; // This makes `wait` use simulated time, as importing the library does in a cell.
import assert from 'node:assert/strict';
import test from 'node:test';
import { scheduler, setImmediate as immediate, setTimeout as wait } from 'node:timers/promises';
import { notAttempted } from '../../checks/question';
import { checkImportRows } from '../import-rows';
import { type Answer, loop, testImportRowsAnswers } from './answers/import-rows';
import { drawnRows } from './drawn-rows';

testImportRowsAnswers('long');

test('the drawing merges consecutive renewals, and the watchdog stops when one fails', async () => {
  const slowAndDeaf: Answer = async (rows, importRow) => {
    for (const row of rows) {
      await wait(7_000);
      importRow(row);
    }
  };
  assert.deepEqual(drawnRows(await checkImportRows(slowAndDeaf)), [
    '0 s A acquires the lock until 10 s',
    '3 s A fails to renew the lease and the watchdog aborts the signal',
    '7 s A imports row 1',
    'The signal has been aborted.',
  ]);
  assert.deepEqual(drawnRows(await checkImportRows(() => wait(7_000))), [
    '0 s A acquires the lock until 10 s',
    '3 s A renews the lease repeatedly until 16 s',
    '7 s A returns',
    'The import is incomplete.',
  ]);
});

test('the drawing has a renewal every 3 s, and says so if it omits the beginning', async () => {
  const stoppingAfter = (count: number) =>
    checkImportRows((rows, ...rest) => loop(() => immediate())(rows.slice(0, count), ...rest));
  assert.deepEqual(drawnRows(await stoppingAfter(11)), [
    '0 s A acquires the lock until 10 s',
    '0 s A imports rows 1 to 3',
    '3 s A renews the lease until 13 s',
    '3 s A imports rows 4 to 6',
    '6 s A renews the lease until 16 s',
    '6 s A imports rows 7 to 9',
    '9 s A renews the lease until 19 s',
    '9 s A imports rows 10 to 11',
    '11 s A returns',
    'The import is incomplete.',
  ]);
  assert.deepEqual(drawnRows(await stoppingAfter(12)).slice(0, 2), [
    'The end of the run',
    '0 s A imports rows 1 to 3',
  ]);
});

test("a browser's scheduler.yield is simulated during the check, and then comes back", async (t) => {
  const browser = { yield: () => Promise.reject(new Error('This is the real function.')) };
  const real = browser.yield;
  Reflect.set(globalThis, 'scheduler', browser);
  t.after(() => Reflect.deleteProperty(globalThis, 'scheduler'));
  const { verdict } = await checkImportRows(loop(() => browser.yield()));
  assert.equal(verdict.result, 'passed', verdict.message);
  assert.equal(browser.yield, real);
});

test('the stub is not attempted, and a value that is no function fails', async () => {
  assert.equal((await checkImportRows(async () => notAttempted())).verdict.result, 'not attempted');
  assert.match((await checkImportRows(3 as never)).verdict.message, /must be a function/);
});

test('a timer that is not simulated is refused, and the real globals come back', async () => {
  const globals = () => [Date, Date.now, setTimeout, Math.random];
  const before = globals();
  const { verdict } = await checkImportRows(loop(() => scheduler.wait(1)));
  assert.match(verdict.message, /can't simulate\. Use the global `setTimeout`/);
  assert.deepEqual(globals(), before);
});
