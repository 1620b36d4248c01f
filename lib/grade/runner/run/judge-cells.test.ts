import assert from 'node:assert/strict';
import test from 'node:test';
import { judged } from '../test/judged';

test('a verdict says which cell counted, and why', async () => {
  const right = "{ finalBalance: 150, refused: 'nothing' }";
  const said = await judged([
    "import { check, notAttempted } from '../lib';",
    `const scenario1 = ${right};`,
    "const scenario1 = { finalBalance: 0, refused: 'nothing' };",
    { type: 'markdown', source: `const scenario2 = ${right};` },
    'const scenario3 = {\n  finalBalance: 110,\n  refused: notAttempted(),\n};',
    `const scenario4 = ${right}; await check('1.4', {});`,
    "await check('1.5', 'APABBAB')",
    "const refutation = 'AAAPBBBBA';",
    "const refutation: number = 'A';",
    { type: 'markdown', source: 'const scenario1 = notAttempted();' },
  ]);
  assert.match(
    said[0],
    /^failed in 3: .*Cells 2 and 3 each define `scenario1`, so only the last definition was graded.$/,
  );
  assert.match(said[1], /^not attempted.*Cell 4 defines `scenario2`, but it is a Markdown cell/);
  assert.match(said[2], /^not attempted in 5: .*notAttempted.*cell 5, line 3/);
  assert.match(said[3], /^failed in 6: .*Cell 6 passes a different value/);
  assert.match(said[4], /^passed in 7/);
  assert.match(said[5], /^not attempted.*No code cell defines `FencedAccount`/);
  assert.match(said[6], /^passed in 8: .*in cell 9 was not graded.*not assignable/);
});

test('a failure names its first cause', async () => {
  const said = await judged([
    "import { runOrdering, timelime } from '../lib';",
    "const run = runOrdering('AB');",
    'const scenario1 = { run };',
    'const scenario2 = timeline;',
    'const scenario3 = later;',
    "const later = 1; const parsed = JSON.parse('{');",
    'const scenario4 = { get finalBalance() { return parsed; } };',
    "await check('1.5', 'APABBAB')",
    "const refutation = { refused: 'A's write' };",
  ]);
  assert.match(said[6], /^failed in 9: .*The apostrophe in 'A's write' .*: "A's write"\.`$/);
  assert.match(said[0], /^failed in 3: Cell 1, .*no exported member.*timelime/);
  assert.match(said[1], /^failed in 4: Cell 1, .*no exported member/);
  assert.match(said[2], /^failed in 5: .*move cell 6/);
  assert.match(said[3], /^failed in 7: Cell 6, .*JSON/);
  assert.match(said[4], /^failed in 8: Cell 8, .*Cannot find name 'check'/);
});
