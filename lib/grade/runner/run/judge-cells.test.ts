import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import test from 'node:test';
import { scoreQuestions } from '../../score';
import { placeOf } from '../cell-place';
import { type Cell, EXERCISES, questionsOf } from '../cells';
import { report } from '../export/report';
import { judged } from '../test/judged';
import { explain, judgeCells } from './judge-cells';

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
    /^failed in 3: .*The 2nd code cell of the notebook and the 3rd code cell of the notebook each define `scenario1`, so only the last definition was graded.$/,
  );
  assert.match(
    said[1],
    /^not attempted.*The 1st Markdown cell of the notebook defines `scenario2`, but only code cells run/,
  );
  assert.match(said[2], /^not attempted in 5: .*notAttempted.*line 3 of the 4th code cell/);
  assert.match(
    said[3],
    /^failed in 6: .*The 5th code cell of the notebook passes a different value/,
  );
  assert.match(said[4], /^passed in 7/);
  assert.match(said[5], /^not attempted.*No code cell defines `FencedAccount`/);
  assert.match(
    said[6],
    /^passed in 8: .*in the 8th code cell of the notebook was not graded.*not assignable/,
  );
});

test('a grade names a later cell that changes what an answer uses', async () => {
  const said = await judged([
    "import { check } from '../lib'; const balance = () => 150, ordering = 'APABBAB';",
    "const scenario1 = { get finalBalance() { return balance(); }, refused: 'nothing' };",
    "await check('1.1', scenario1)",
    "const scenario2 = { finalBalance: 1, refused: 'nothing' }, myOrdering = ordering;",
    "const balance = () => 0, ordering = 'A';",
    'scenario2.finalBalance = 0;',
  ]);
  assert.match(said[0], /^failed in 2: .*The 5th code cell of the notebook redefines `balance`/);
  assert.match(said[1], /The 6th code cell of the notebook may modify `scenario2`\./);
  assert.match(said[4], /^passed(?!.*redefines)/);
});

test('a right answer passes in spite of a type error, which costs no other answer its pass', async () => {
  const said = await judged([
    "const scenario1 = { finalBalance: 150, refused: 'nothing' };",
    "scenario1.finalBalance = 'none';",
    "const scenario2: number = { finalBalance: 0, refused: 'nothing' };",
    "const myOrdering = new Map([[1, 'APABBAB']]).get(1).trim();",
    "const timer: number = setTimeout(() => {}, 1e9), ordering = 'AAAPBBBBA';",
    'const refutation = ordering;',
  ]);
  assert.match(said[0], /^passed in 1(?!.*type error)/);
  assert.match(said[1], /^failed in 3: .*not assignable/);
  assert.match(said[4], /^passed in 4: .*type error\. The 4th code cell .*possibly 'undefined'/);
  assert.match(said[6], /^passed in 6: .*type error\. The 5th code cell .*'Timeout'/);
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
  assert.match(said[0], /^failed in 3: The 1st code cell .*no exported member.*timelime/);
  assert.match(said[1], /^failed in 4: The 1st code cell .*no exported member/);
  assert.match(said[2], /^failed in 5: .*move the 6th code cell/);
  assert.match(said[3], /^failed in 7: The 6th code cell .*JSON/);
  assert.match(said[4], /^failed in 8: The 8th code cell .*Cannot find name 'check'/);
});

test('the cells above and below a cell that crashes are still graded', async () => {
  const said = await judged([
    "const myOrdering = 'APABBAB';",
    'process.exit(); const scenario1 = 1;',
    "const refutation = 'AAAPBBBBA';",
  ]);
  assert.match(said[0], /^failed in 2/);
  assert.match(said[4], /^passed in 1/);
  assert.match(said[6], /^passed in 3/);
});

test('a grade locates a cell by the heading above it, and keeps its number for programs', () => {
  const text = (source: string): Cell => ({ type: 'markdown', source });
  const code = (source: string): Cell => ({ type: 'code', source });
  const cells = [
    text('# Exercise 1\n\n## 1.1 · Scenario 1'),
    code('# This is no heading.'),
    text('```sh\n# Nor is this.\n```'),
    code('const scenario1 = 1;'),
    text('## 1.2 · Scenario 2'),
    code('const scenario2 = 1;'),
    text('### My <i>notes</i>'),
    code('const scenario2 = 2;'),
  ];
  const grade = scoreQuestions(questionsOf(EXERCISES[0]), (question) =>
    explain(question, { result: 'failed', message: 'Why.' }, cells, []),
  );
  const shown = report('a.ipynb', grade);
  assert.match(shown.text, /^question +result +points$/m);
  assert.equal(placeOf(cells, 3), '2nd code cell under 1.1');
  assert.match(
    shown.text,
    /The 1st code cell under 1\.2 and the 1st code cell under `My .* each define/,
  );
  assert.doesNotMatch(shown.html, /<i>/);
  assert.deepEqual(
    grade.questions.slice(0, 3).map(({ cell }) => cell),
    [4, 8, undefined],
  );
});

test('an answer inside a Markdown code fence fails, and its cell and the fence are named', async () => {
  const fenced = "```ts\nconst myOrdering = 'APABBAB';\n```";
  const stub = "import { notAttempted } from '../lib'; const refutation = notAttempted();";
  // The fence is a type error, but the code before it still earns its points.
  const before = "const scenario1 = { finalBalance: 150, refused: 'nothing' };\n```\nA note.\n```";
  const said = await judged([fenced, stub, fenced.replace('myOrdering', 'refutation'), before]);
  assert.match(said[4], /^failed in 1: The 1st code cell.*code fence/);
  assert.match(said[6], /^failed in 3: The 3rd code cell.*code fence/);
  assert.match(said[0], /^passed in 4/);
});

test('a feature that this Node lacks causes a warning only if an answer has failed', async (t) => {
  // On a newer Node, the feature is hidden from the process that decides on the warning.
  const { groupBy } = Object(Object);
  Object(Object).groupBy = undefined;
  t.after(() => (Object(Object).groupBy = groupBy));
  const warningWith = async (ordering: string) => {
    const cell = `const myOrdering = '${ordering}';\n// @ts-ignore\nconst unused = Object.groupBy;`;
    return (await judgeCells([cell], questionsOf(EXERCISES[0]), resolve('exercises'))).warning;
  };
  assert.equal(await warningWith('APABBAB'), undefined);
  assert.match((await warningWith('AB'))!, /uses `Object.groupBy`/);
});
