import { parse } from 'csv-parse/sync';
import assert from 'node:assert/strict';
import test from 'node:test';
import { scoreQuestions } from '../../score';
import { EXERCISES, questionsOf } from '../cells';
import type { Found, LeftOut } from '../find/find-submissions';
import type { Row } from '../run/grade-class';
import { gradebookCsv } from './gradebook';
import { gradescopeJson } from './gradescope';
import type { Identity } from '../find/platform-names';
import { exercisesSetIn, gradeStudent } from './student-grade';
import { NOT_AN_EXERCISE } from '../find/submission';

const [FIRST, SECOND] = EXERCISES;
type Graded = [Found, Row];

/** Returns a notebook in which every question of the exercises has the same result. */
function graded(
  notebook: string,
  result: 'passed' | 'failed' | 'not attempted',
  exercises = [FIRST],
): Graded {
  const outcome = { result, message: '**Why** `<b>`.', cell: 1 };
  return [
    { notebook, exercises, directory: '', isSolution: false, hasSolutionCells: false },
    { notebook, ...scoreQuestions(exercises.flatMap(questionsOf), () => outcome) },
  ];
}

const refused = (notebook: string, error: string): Graded => [
  { notebook, error },
  { notebook, error },
];

function gradeOf(notebooks: Graded[], exercises = [FIRST], leftOut: LeftOut[] = []) {
  const found = notebooks.map(([each]) => each);
  return gradeStudent({ found, leftOut }, new Map(notebooks), exercises);
}

function summaryOf(...args: Parameters<typeof gradeOf>) {
  const { results, hasError, notes } = gradeOf(...args);
  return [results.map(({ grade }) => grade?.points), hasError, notes.join(' ')] as const;
}

test('an untouched exercise has no points, and a wrong one has zero', () => {
  const notebooks = [graded('a', 'failed'), graded('b', 'not attempted', [SECOND])];
  assert.deepEqual(summaryOf(notebooks, [FIRST, SECOND]), [
    [0, undefined],
    false,
    "Exercise 2 hasn't been attempted.",
  ]);
  assert.deepEqual(exercisesSetIn(new Map(notebooks)), [FIRST]);
});

test('a notebook with two exercises is split between their columns', () => {
  const both = [FIRST, SECOND];
  assert.deepEqual(summaryOf([graded('a', 'passed', both)], both), [[10, 14], false, '']);
});

test("a copy counts only if the course's own file is untouched", () => {
  const copy = graded('exercises/copy.ipynb', 'passed');
  assert.deepEqual(summaryOf([copy, graded(FIRST.file, 'not attempted')]), [[10], false, '']);
  assert.deepEqual(summaryOf([copy, graded(FIRST.file, 'failed')]), [
    [0],
    false,
    `Exercise 1 is taken from ${FIRST.file}, and not from exercises/copy.ipynb (10 of 10).`,
  ]);
});

test('the latest attempt counts, even if it is worse', () => {
  for (const [earlier, later] of [
    ['E_a_attempt_2026-09-30-23-00-00_a.ipynb', 'E_a_attempt_2026-10-01-01-00-00_a.ipynb'],
    ['1-2 - A - Sep 30, 2026 900 PM/a.ipynb', '1-2 - A - Oct 1, 2026 100 AM/a.ipynb'],
    ['1-2 - A - Oct 1, 2026 1205 PM - a.ipynb', '1-2 - A - Oct 1, 2026 105 PM - a.ipynb'],
  ]) {
    const [points, hasError] = summaryOf([graded(later, 'failed'), graded(earlier, 'passed')]);
    assert.deepEqual([points, hasError], [[0], false], later);
  }
});

test("notebooks that may be two students' get no grade, and the note has their points", () => {
  for (const file of ['a.ipynb', FIRST.file]) {
    const notebooks = [graded(`ann/${file}`, 'passed'), graded(`bo/${file}`, 'failed')];
    const [points, hasError, notes] = summaryOf(notebooks);
    assert.deepEqual([points, hasError], [[undefined], true]);
    assert.match(notes, /ann\/.* \(10 of 10\), bo\/.* \(0 of 10\)/);
  }
});

test('a PDF or a notebook that fails is an error, but an unrelated notebook is not', () => {
  assert.deepEqual(summaryOf([], [FIRST], [{ label: 'a.pdf', reason: 'not a notebook' }]), [
    [undefined],
    true,
    "Exercise 1 wasn't found. a.pdf was left out (not a notebook).",
  ]);
  const [staged] = graded('a', 'passed');
  assert.deepEqual(summaryOf([[staged, { notebook: 'a', error: 'it hangs' }]]), [
    [undefined],
    true,
    "a can't be graded: it hangs.",
  ]);
  assert.deepEqual(summaryOf([refused('b', "it's a solution")]), [
    [undefined],
    true,
    "b can't be graded: it's a solution.",
  ]);
  const right = graded('a', 'passed');
  assert.deepEqual(summaryOf([right, refused('b', "it's empty")]), [
    [10],
    true,
    "b can't be graded: it's empty.",
  ]);
  assert.deepEqual(summaryOf([right, refused('b', NOT_AN_EXERCISE)]), [[10], false, '']);
});

test('copies with the same points get those points, and keep their warning', () => {
  const [first, second] = ['ann_11_501_a.ipynb', 'ann_LATE_11_601_a-1.ipynb'];
  assert.deepEqual(summaryOf([graded(first, 'passed'), graded(second, 'passed')]), [
    [10],
    false,
    `Exercise 1 is taken from ${first}, and not from ${second} (10 of 10).`,
  ]);
  const originals = ['old', 'new'].map((clone) => graded(`${clone}/${FIRST.file}`, 'failed'));
  assert.deepEqual(summaryOf([...originals, graded('copy', 'passed')]).slice(0, 2), [[0], false]);

  const [found, row] = graded(second, 'passed');
  const copied: Graded = [found, { ...row, warning: 'it was copied' }];
  assert.match(summaryOf([graded(first, 'passed'), copied])[2], /Warning about .*it was copied/);
  const hanging: Graded = [found, { notebook: second, error: 'it hangs' }];
  assert.deepEqual(summaryOf([graded(first, 'failed'), hanging]).slice(0, 2), [[undefined], true]);
});

test("a later attempt that can't earn points gets a note, unless it is for another assignment", () => {
  const leftOut = (...labels: string[]) => labels.map((label) => ({ label, reason: '' }));
  for (const [earlier, later, other] of [
    [
      'E1_a_attempt_2026-09-30-23-00-00_',
      'E1_a_attempt_2026-10-01-01-00-00_',
      'E2_a_attempt_2026-10-08-01-00-00_',
    ],
    [
      '1-2 - A - Sep 30, 2026 900 PM/',
      '1-2 - A - Oct 1, 2026 100 AM/',
      '1-3 - A - Oct 8, 2026 100 AM/',
    ],
  ]) {
    const solved = graded(`${earlier}a.ipynb`, 'passed');
    const noted = (file: string) => [
      [10],
      false,
      `Exercise 1 is taken from ${earlier}a.ipynb, because the latest attempt has no answers to it: ${later}${file}.`,
    ];
    assert.deepEqual(summaryOf([solved], [FIRST], leftOut(`${later}a.pdf`)), noted('a.pdf'));
    const blank = graded(`${later}a.ipynb`, 'not attempted');
    assert.deepEqual(summaryOf([solved, blank]), noted('a.ipynb'));
    const unrelated = leftOut(`${earlier}a.pdf`, `${other}a.pdf`);
    assert.deepEqual(summaryOf([solved], [FIRST], unrelated), [[10], false, '']);
  }
});

test("a damaged notebook of an exercise that wasn't set is a note, but not an error", () => {
  const right = graded('a', 'passed');
  for (const name of [SECOND.file, 'Jo_7_assignsubmission_file_2-a-conditional-write (1).ipynb']) {
    const notebooks = [right, refused(name, "it's empty")];
    assert.deepEqual(summaryOf(notebooks), [[10], false, `${name} can't be graded: it's empty.`]);
    assert.equal(summaryOf(notebooks, [FIRST, SECOND])[1], true);
    assert.equal(summaryOf(notebooks.slice(1))[1], true);
  }
});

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
