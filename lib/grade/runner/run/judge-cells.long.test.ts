import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { LIBRARY_ROOT } from '../../../root';
import { supervise } from './supervise';
import { judged } from '../test/judged';
import { processesByPs, usageOf } from './usage';

const RIGHT = "const refutation = 'AAAPBBBBA';";

test('filling the memory, on the heap or off it, costs only its own question', async () => {
  const said = await judged([
    'const all = []; for (;;) all.push(Array(1e6).fill(0)); const scenario1 = 1;',
    'const more = Array.from({ length: 22 }, () => Buffer.alloc(1e8, 1)); await new Promise(() => {}); const scenario2 = more;',
    RIGHT,
  ]);
  for (const each of said.slice(0, 2)) assert.match(each, /^failed.*ran out of memory/);
  assert.match(said[6], /^passed/);
});

test('a hang is blamed on the cell or answer that caused it', async () => {
  const said = await judged(
    [
      'await new Promise(() => {}); const scenario1 = 1;',
      'const scenario2 = { get finalBalance() { for (;;); } };',
      'const scenario3 = (async () => { for (;;) await 0; })();',
      'const scenario4 = setTimeout(() => { for (;;); }, 100);',
      `await new Promise((done) => setTimeout(done, 200)); ${RIGHT}`,
    ],
    2_000,
  );
  for (const each of said.slice(0, 4)) assert.match(each, /^failed.*didn't finish within 2 s/);
  assert.match(said[6], /^passed/);
});

test('a process that gets no core for longer than the time limit loses no points', async () => {
  const pause =
    "require('node:child_process').execSync('kill -STOP $PPID; sleep 4; kill -CONT $PPID');";
  assert.match((await judged([pause + RIGHT], 2_000))[6], /^passed/);
});

test('a process that is killed, or a compiler that crashes, gives no grade', async () => {
  await assert.rejects(judged([`process.kill(process.pid, 'SIGKILL'); ${RIGHT}`]), /was killed/);
  await assert.rejects(
    judged([`${'!'.repeat(500_000)}1`]),
    /compiling the 1st code cell of the notebook/,
  );
});

test('ps reports what a process uses', () => {
  const ratio = usageOf(process.pid, processesByPs()).memoryBytes / process.memoryUsage.rss();
  assert.ok(ratio > 0.5 && ratio < 5, `${ratio}`);
});

test('a notebook whose whole time is used up gets no grade', async () => {
  const cells = [{ index: 0, source: 'for (;;);' }];
  const job = { directory: path.join(LIBRARY_ROOT, 'exercises'), cells, questions: [] };
  const budget = { stepMs: 30_000, remainingMs: 1_000 };
  await assert.rejects(
    supervise(job, budget, () => {}),
    /runs for more than 15 minutes/,
  );
});

test('whatever a cell or an answer does costs only its own question', async () => {
  const said = await judged(
    [
      'process.exit(); const scenario1 = 1;',
      'await 0; for (;;); const scenario2 = 1;',
      'const scenario3: string = 1;',
      'const scenario4 = { get finalBalance() { return process.exit(); } };',
      "throw new Error('\\x1b[2J 2 ** 3 ' + 'x'.repeat(1e6)); const myOrdering = 1;",
      'class FencedAccount { read( }',
      "const refutation = 'AAAPBBBBA';",
    ],
    2_000,
  );
  assert.match(said[0], /^failed in 1: The 1st code cell .* ended the grading process/);
  assert.match(said[1], /^failed in 2: The 2nd code cell .* didn't finish within 2 s/);
  assert.match(said[2], /^failed in 3: .*line 1: Type 'number' is not assignable/);
  assert.equal(said[3], 'failed in 4: Your code ended the grading process.');
  assert.match(said[4], /^failed in 5: .*`Error: 2 \*\* 3 x{1,300}…`$/);
  assert.match(said[5], /^failed in 6: .*SyntaxError: line 1/);
  assert.match(said[6], /^passed/);
});

test('a mistyped cell that exits or hangs costs no other answer its pass', async () => {
  const said = await judged(
    [
      'process.exit(); const scenario1: string = 1;',
      'const scenario2: string = 1; for (;;);',
      "const myOrdering: number = 'APABBAB';",
      RIGHT,
    ],
    2_000,
  );
  for (const each of said.slice(0, 2)) assert.match(each, /^failed.*not assignable/);
  assert.match(said[4], /^passed in 3: .*type error/);
  assert.match(said[6], /^passed in 4(?!.*type error)/);
});

test("a mistyped cell that kills its process doesn't prevent a grade", async () => {
  const said = await judged(["const n: number = process.kill(process.pid, 'SIGKILL');", RIGHT]);
  assert.match(said[6], /^passed/);
});

test("a timer that fires just before a cell exits doesn't get the blame", async () => {
  const said = await judged([
    `setInterval(() => {}, 1); ${RIGHT}`,
    'for (const start = Date.now(); Date.now() < start + 5; );',
    'process.exit(); const scenario1 = 1;',
  ]);
  assert.match(said[0], /^failed in 3: .*ended the grading process/);
  assert.match(said[6], /^passed/);
});
