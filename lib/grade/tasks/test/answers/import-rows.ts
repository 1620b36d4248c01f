import '../../../../race'; // This makes `wait` use simulated time, as importing the library does in a cell.
import assert from 'node:assert/strict';
import test from 'node:test';
import { scheduler, setImmediate as immediate, setTimeout as wait } from 'node:timers/promises';
import { answersIn, type Part, type Slow } from '../../../test/parts';
import { checkImportRows } from '../../import-rows';

export type Answer = Parameters<typeof checkImportRows>[0];

/** Returns the usual loop, which awaits `pause` after each row. */
export const loop =
  (pause: (done: number) => unknown): Answer =>
  async (rows, importRow, signal) => {
    for (const [index, row] of rows.entries()) {
      if (signal.aborted) return;
      importRow(row);
      await pause(index + 1);
    }
  };

const byTime =
  (now: () => number, pause: () => unknown): Answer =>
  async (rows, importRow, signal) => {
    let lastMs = now();
    for (const row of rows) {
      if (now() - lastMs > 2_000) {
        await pause();
        lastMs = now();
      }
      signal.throwIfAborted();
      importRow(row);
    }
  };

/** Returns a loop that imports a batch of rows between two waits. */
const batches =
  (sizeFor: (rowCount: number) => number): Answer =>
  async (rows, importRow, signal) => {
    const size = sizeFor(rows.length);
    for (let start = 0; start < rows.length && !signal.aborted; start += size) {
      rows.slice(start, start + size).forEach(importRow);
      await wait(0);
    }
  };

/** Returns a loop over the complete batches of three, which passes the remaining rows to `finish`. */
const fullBatches =
  (finish: Answer): Answer =>
  async (rows, importRow, signal) => {
    while (rows.length >= 3) {
      if (signal.aborted) return;
      rows.splice(0, 3).forEach(importRow);
      await wait(0);
    }
    await finish(rows, importRow, signal);
  };

const RIGHT: Record<string, Answer> = {
  'the model answer': loop(() => wait(0)),
  'a long wait': loop(() => wait(7_000)),
  'the global setTimeout': loop(() => new Promise((done) => setTimeout(done))),
  'the global setImmediate': loop(() => new Promise((done) => setImmediate(done))),
  'the promise of setImmediate': loop(() => immediate()),
  'scheduler.yield': loop(() => scheduler.yield()),
  'a wait after every fifth row': loop((done) => done % 5 === 0 && wait(0)),
  'an immediate after every ninth row': loop((done) => done % 9 === 0 && immediate()),
  'batches of three': batches(() => 3),
  'batches of nine': batches(() => 9),
  'batches of three, and then single rows': fullBatches(loop(() => wait(0))),
  async 'a wait before each row'(rows, importRow, signal) {
    for (const row of rows) {
      await wait(0);
      if (signal.aborted) break;
      importRow(row);
    }
  },
  'a wait timed by Date.now': byTime(
    () => Date.now(),
    () => wait(0),
  ),
  'an immediate timed by performance.now': byTime(
    () => performance.now(),
    () => immediate(),
  ),
  async 'a wait that takes the signal'(rows, importRow, signal) {
    for (const row of rows) {
      importRow(row);
      await wait(0, undefined, { signal });
    }
  },
  async 'an abort listener that empties the list'(rows, importRow, signal) {
    signal.addEventListener('abort', () => rows.splice(0));
    while (rows.length > 0) {
      importRow(rows.shift()!);
      await wait(1);
    }
  },
  'a chain of callbacks': (rows, importRow, signal) =>
    new Promise<void>((resolve) => {
      const next = (index: number): void => {
        if (signal.aborted || index === rows.length) return resolve();
        importRow(rows[index]);
        setTimeout(next, 0, index + 1);
      };
      next(0);
    }),
};

const ignoresSignal: Answer = (rows, importRow) =>
  loop(() => wait(0))(rows, importRow, new AbortController().signal);
const EXPIRED = /lease expired while your function was importing row 10,/;

const WRONG: Record<string, [Answer, RegExp, Slow?]> = {
  'doing nothing': [
    async () => {},
    /returned after importing 0 of the 13 rows.* import every row\.$/,
  ],
  'a synchronous loop': [(rows, importRow) => rows.forEach(importRow), EXPIRED],
  'a resolved promise': [loop(() => Promise.resolve()), EXPIRED],
  'process.nextTick': [loop(() => new Promise((done) => process.nextTick(done))), EXPIRED],
  'a wait that is not awaited': [loop(() => void wait(0)), EXPIRED],
  'a wait after every tenth row': [loop((done) => done % 10 === 0 && wait(0)), EXPIRED],
  'one timer for each row, all started together': [
    (rows, importRow) => Promise.all(rows.map((row) => wait(0).then(() => importRow(row)))),
    EXPIRED,
  ],
  'ignoring the signal': [ignoresSignal, /still imported row 4\./],
  'testing the signal before the wait': [
    async (rows, importRow, signal) => {
      for (const row of rows) {
        if (signal.aborted) return;
        await immediate();
        importRow(row);
      }
    },
    /still imported row 4\./,
  ],
  'returning on the abort while the loop continues': [
    (rows, importRow, signal) =>
      Promise.race([
        ignoresSignal(rows, importRow, signal),
        new Promise((done) => signal.addEventListener('abort', done)),
      ]),
    /still imported row 4\./,
  ],
  'forEach with an async callback': [
    (rows, importRow) => rows.forEach((row) => void wait(0).then(() => importRow(row))),
    /returned after importing 0 .* was still running\. Await/,
  ],
  'leaving out the last row': [
    (rows, ...rest) => loop(() => wait(0))(rows.slice(0, -1), ...rest),
    /importing 12 of the 13 rows.* import every row\.$/,
  ],
  'dropping an incomplete batch': [fullBatches(() => {}), /importing 12 of the 13 rows/],
  'ignoring the signal in an incomplete batch': [
    fullBatches((rows, importRow) => rows.forEach(importRow)),
    /still imported row 13\./,
  ],
  'testing the signal before every third row': [
    async (rows, importRow, signal) => {
      for (const [index, row] of rows.entries()) {
        if (index % 3 === 0 && signal.aborted) return;
        importRow(row);
        await wait(0);
      }
    },
    /still imported row 5\./,
  ],
  'ten batches, however many rows there are': [
    batches((rowCount) => Math.ceil(rowCount / 10)),
    /importing row 10, .* This import had 101 rows\./,
  ],
  'assuming that there is a first row': [
    async (rows, importRow, signal) => {
      do {
        importRow(rows.shift()!);
        await wait(0);
      } while (rows.length > 0 && !signal.aborted);
    },
    /passed `undefined` .* no row was left.* This import had no rows\./,
  ],
  'returning early unless there are several rows': [
    (rows, ...rest) => rows.length > 1 && loop(() => wait(0))(rows, ...rest),
    /This import had one row\.$/,
  ],
  'the wrong order, in a loop that is not awaited': [
    (rows, ...rest) => void loop(() => wait(0))(rows.toReversed(), ...rest),
    /^Your function passed `'row 13'`/,
  ],
  'an error that nothing awaits': [
    loop(() => (void Promise.reject(new Error('oops')), wait(0))),
    /threw `Error: oops` in code that nothing awaited, after/,
  ],
  'an endless loop on one row': [
    (rows, importRow) => {
      for (;;) importRow(rows[0]);
    },
    /passed `'row 1'` .* the next row was `'row 2'`/,
  ],
  throwing: [loop(() => Promise.reject(new Error('oops'))), /threw `Error: oops`, after/],
  hanging: [loop(() => new Promise(() => {})), /never finished after importing 1 of/],
};

export function testImportRowsAnswers(part: Part): void {
  const [right, wrong] = answersIn(part, RIGHT, WRONG);
  for (const [name, answer] of Object.entries(right)) {
    test(`importRows passes with ${name}`, async () => {
      const { verdict } = await checkImportRows(answer);
      assert.equal(verdict.result, 'passed', verdict.message);
    });
  }

  for (const [name, [answer, reason]] of Object.entries(wrong)) {
    test(`importRows fails with ${name}`, async () => {
      const { verdict, text } = await checkImportRows(answer);
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, reason);
      assert.match(text, /\d s {2}A (acquires|renews)/);
      assert.ok(text.split('\n').length < 16, text);
      assert.match(text, /\n +The [^\n]+\.\s*$/, 'The drawing ends with the mistake.');
    });
  }
}
