// The files that Canvas, Moodle and Gradescope import.
import { parse } from 'csv-parse/sync';
import assert from 'node:assert/strict';
import test from 'node:test';
import { EXERCISES, questionsOf } from '../cells';
import type { Identity } from '../find/platform-names';
import { type Graded, graded, gradeOf, refused } from '../test/graded';
import { gradebookCsv } from './gradebook';
import { gradescopeJson } from './gradescope';

const [FIRST, SECOND] = EXERCISES;

function csvOf(identity: Omit<Identity, 'key'>, ...notebooks: Graded[]): string {
  return gradebookCsv([{ key: '', ...identity, ...gradeOf(notebooks) }], [FIRST]);
}

test("the gradebook begins with Canvas's columns, and a name stays text", () => {
  assert.equal(
    csvOf({ name: '=A1\x1b', id: '12', login: '@a' }, graded('a', 'passed')),
    "Student,ID,SIS User ID,SIS Login ID,Section,Exercise 1,Notes on Current Points\r\n'=A1\\u001b,12,,'@a,,10,\r\n",
  );
});

test("Moodle's participant number is never a user id, and an incomplete total is left empty", () => {
  const fieldsOf = (...notebooks: Graded[]) => {
    const csv = csvOf({ name: 'Jane Doe', participant: '7' }, ...notebooks);
    const [row] = parse<Record<string, string>>(csv, { columns: true });
    return [row.ID, row.Identifier, row.Grade, row['Last modified (grade)']];
  };
  assert.deepEqual(fieldsOf(graded('a', 'passed')), ['', 'Participant 7', '10', '']);
  assert.equal(fieldsOf(graded('a', 'passed'), refused('b', "it's empty"))[2], '');
  assert.equal(fieldsOf(graded('a', 'not attempted'))[2], '');
});

/** Returns the gradebook of two exercises, with each row's fields by column. */
function rowsOf(...students: [participant: string | undefined, ...Graded[]][]) {
  const rows = students.map(([participant, ...notebooks]) => ({
    key: '',
    name: 'Jo',
    participant,
    ...gradeOf(notebooks, [FIRST, SECOND]),
  }));
  return parse<Record<string, string>>(gradebookCsv(rows, [FIRST, SECOND]), { columns: true });
}

test('zero points are exported as 0, and an untouched exercise as an empty field', () => {
  const [row] = rowsOf(['7', graded('a', 'failed'), graded('b', 'not attempted', [SECOND])]);
  assert.deepEqual([row['Exercise 1'], row['Exercise 2'], row.Grade], ['0', '', '0']);
});

test("Moodle's grade is the sum of the exercises, and a note says so", () => {
  const second = graded('b', 'passed', [SECOND]);
  const rows = rowsOf(['7', graded('a', 'passed'), second], ['8', graded('a', 'failed'), second]);
  const note = 'The column Grade is the sum of 2 exercises.';
  assert.deepEqual(
    rows.map((row) => [row.Grade, row['Notes on Current Points']]),
    [
      ['24', note],
      ['14', note],
    ],
  );
});

test("a student without a participant number leaves the others' Moodle columns in place", () => {
  const rows = rowsOf([undefined, graded('a', 'passed')], ['7', graded('a', 'passed')]);
  assert.deepEqual(
    rows.map((row) => [row.Identifier, row.Grade]),
    [
      ['', ''],
      ['Participant 7', '10'],
    ],
  );
});

test('a user name that the hub has shortened gets a note', () => {
  const login = 'annabel.lee@exampl-3f2a1';
  assert.match(csvOf({ name: login, login }, graded('a', 'passed')), /shortened/);
});

test("Gradescope's file has a test for every question that was set, as plain text", () => {
  const both = [FIRST, SECOND];
  const { tests, ...file } = JSON.parse(gradescopeJson(gradeOf([graded('a', 'passed')], both)));
  assert.deepEqual(file, {
    score: 10,
    output: "Your submission earned 10 of 24 points.\n\nExercise 2 wasn't found.",
    output_format: 'text',
    test_output_format: 'text',
    test_name_format: 'text',
  });
  assert.deepEqual(
    tests,
    both.flatMap(questionsOf).map(({ id, title, points }) => ({
      number: id,
      name: title,
      max_score: points,
      ...(id.startsWith('1.')
        ? { score: points, status: 'passed', output: '' }
        : { score: 0, status: 'failed', output: "Exercise 2 wasn't found." }),
    })),
  );
});

test("Gradescope's file explains a wrong answer without Markdown's bold markers", () => {
  const { tests } = JSON.parse(gradescopeJson(gradeOf([graded('a', 'failed')])));
  assert.deepEqual([tests[0].score, tests[0].status, tests[0].output], [0, 'failed', 'Why `<b>`.']);
});

test("Gradescope's file doesn't mark a skipped question as passed", () => {
  const [found, row] = graded('a', 'not attempted');
  const begun: Graded = [found, { ...row, writtenAnswers: [{ id: '1.1', text: 'Mine.' }] }];
  const { tests } = JSON.parse(gradescopeJson(gradeOf([begun])));
  assert.deepEqual([tests[0].score, tests[0].status, tests[0].output], [0, 'failed', 'Why `<b>`.']);
});
