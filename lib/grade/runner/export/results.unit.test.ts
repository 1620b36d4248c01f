import { parse } from 'csv-parse/sync';
import fc from 'fast-check';
import assert from 'node:assert/strict';
import test from 'node:test';
import type { Verdict } from '../../checks/question';
import { scoreQuestions } from '../../score';
import { EXERCISES, questionsOf } from '../cells';
import { runInOrder } from '../run/grade-class';
import { notebookOf } from '../test/fixtures';
import { MostMissed } from './most-missed';
import { csvHeader, csvRow, jsonRow } from './output';
import { gradesOf } from './record';
import { report } from './report';
import { chargedMs, SAMPLE_EVERY_MS, usageOf } from '../run/usage';

const asked = questionsOf(EXERCISES[0])
  .slice(0, 3)
  .map((question, i) => ({ ...question, points: 2 ** i }));
const graded = (...results: Verdict['result'][]) =>
  scoreQuestions(asked, (question) => ({
    result: results[asked.indexOf(question)],
    message: 'Why.',
    cell: 4,
  }));

test('a report says a shared cause once, and a name stays text', () => {
  const name = '<i>**a**.ipynb';
  assert.match(report(name, graded('failed', 'passed', 'failed')).text, /\n1.1, 1.3 Why.$/);
  for (const result of ['failed', 'not attempted'] as const) {
    const { text, html } = report(name, graded(result, result, result));
    assert.ok(text.startsWith(name) && !html.includes('<i>'));
  }
});

test("CSV has the first release's columns", () => {
  const ids = ['1.1', '2.1'];
  const rows = [
    { notebook: '=cmd.ipynb', ...graded('passed', 'failed', 'failed') },
    { notebook: 'b.ipynb', error: 'a, b' },
  ];
  assert.equal(
    csvHeader(ids) + rows.map((row) => csvRow(row, ids)).join(''),
    `notebook,points,of,1.1,2.1,error\r\n'=cmd.ipynb,1,7,passed,,\r\nb.ipynb,,,,,"a, b"\r\n`,
  );
});

test('CSV has 0 for a notebook without points, and has its warning', () => {
  const row = { notebook: 'a', ...graded('failed', 'failed', 'failed'), warning: 'it was copied' };
  assert.equal(csvRow(row, []), 'a,0,7,Warning: it was copied\r\n');
});

test('a grade is recorded only for an exercise whose questions it has', () => {
  const content = Buffer.from(notebookOf(' code '));
  const grade = graded('passed', 'failed', 'not attempted');
  const results = { '1.1': 'passed', '1.2': 'failed', '1.3': 'not attempted' };
  assert.deepEqual(gradesOf('1', content, grade), [{ exercise: '1', results, code: ['code'] }]);
  assert.deepEqual(gradesOf('2', content, grade), []);
});

test('any name stays text in a spreadsheet and a terminal, and survives in JSON', () => {
  const names = fc.string({ unit: fc.constantFrom(...'a =+-@,;"\t\r\n\x1b\x9b'), minLength: 1 });
  const staysText = fc.property(names, (notebook) => {
    const row = { notebook, error: notebook };
    const [fields, ...more] = parse(csvRow(row, []));
    assert.deepEqual([fields.length, more], [4, []]);
    for (const field of fields) assert.doesNotMatch(field, /(^|;) *[=+@-]|\p{Cc}/u);
    assert.doesNotMatch(jsonRow(row).trim(), /\p{Cc}/u);
    assert.deepEqual(JSON.parse(jsonRow(row)), row);
  });
  fc.assert(staysText, { seed: 1 });
});

test('results keep their order, and a slow one holds up no work', async () => {
  let finishFirst = (_value: number) => {};
  const first = new Promise<number>((resolve) => (finishFirst = resolve));
  const [progress, results]: number[][] = [[], []];
  await runInOrder([() => first, async () => 2, async () => 3], 2, {
    onProgress: (value) => progress.push(value) === 2 && finishFirst(1),
    onResult: (value) => results.push(value),
  });
  assert.deepEqual({ progress, results }, { progress: [2, 3, 1], results: [1, 2, 3] });
});

test('the questions that were missed most leave out untouched exercises', () => {
  const missed = new MostMissed();
  missed.add(graded('passed', 'failed', 'failed'));
  missed.add(graded('passed', 'passed', 'not attempted'));
  missed.add(graded('not attempted', 'not attempted', 'not attempted'));
  assert.deepEqual(
    missed
      .top(5)
      .map(({ question, ...counts }) => [question.slice(0, 3), ...Object.values(counts)].join()),
    ['1.3,1,1,0', '1.2,1,0,1'],
  );
});

test("waiting for a core isn't charged, not even when it's the notebook's server that waits", () => {
  const sample = (notebook: string, server: string, cpuMs: number) =>
    usageOf(2, [
      { pid: 2, parent: 1, state: notebook, cpuMs: 0, memoryBytes: 0 },
      { pid: 3, parent: 2, state: server, cpuMs, memoryBytes: 0 },
      { pid: 4, parent: 1, state: 'R', cpuMs, memoryBytes: 0 },
    ]);
  const before = sample('S', 'S', 0);
  assert.equal(chargedMs(before, sample('R', 'S', 0)), 0);
  assert.equal(chargedMs(before, sample('S', 'R', 10)), 10);
  assert.equal(chargedMs(before, sample('S', 'T', 0)), SAMPLE_EVERY_MS);
});

test('a full-width sign after a semicolon or a space is escaped like an ordinary one', () => {
  for (const sign of '=+-@＝＋－＠') {
    const row = csvRow({ notebook: `a;${sign}1`, error: ` ${sign}1` }, []);
    assert.equal(row, `"a;'${sign}1",,, '${sign}1\r\n`);
  }
});

test("a grade's record leaves out a challenge, which can't affect the grade", () => {
  const cells = ['ts-answer', 'ts-challenge-job'].map((id) => ({
    id,
    cell_type: 'code',
    source: id,
  }));
  const question = { id: '1.1', title: '', result: 'passed', points: 1, of: 1 } as const;
  const grade = { points: 1, of: 1, questions: [question] };
  const [{ code }] = gradesOf('1', Buffer.from(JSON.stringify({ cells })), grade);
  assert.deepEqual(code, ['ts-answer']);
});
