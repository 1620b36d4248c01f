import assert from 'node:assert/strict';
import test from 'node:test';
import { EXERCISES } from '../cells';
import { NOT_AN_EXERCISE } from '../find/submission';
import { type Graded, graded, gradeOf, refused } from '../test/graded';
import { exercisesSetIn } from './student-grade';

const [FIRST, SECOND] = EXERCISES;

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

test("a notebook without a date isn't taken for an earlier attempt", () => {
  const dated = graded('E_a_attempt_2026-09-30-23-00-00_a.ipynb', 'failed');
  assert.deepEqual(summaryOf([dated, graded('b.ipynb', 'passed')]).slice(0, 2), [
    [undefined],
    true,
  ]);
});

test("a copy in a directory such as old-exercises isn't taken for the course's own file", () => {
  const notebooks = [graded(`old-${FIRST.file}`, 'failed'), graded(FIRST.file, 'passed')];
  assert.deepEqual(summaryOf(notebooks).slice(0, 2), [[10], false]);
});

test("one exercise that couldn't be graded is an error, but one that is missing is not", () => {
  const [both, right] = [[FIRST, SECOND], graded('a', 'passed')];
  const [staged] = graded('b', 'passed', [SECOND]);
  const hanging: Graded = [staged, { notebook: 'b', error: 'it hangs' }];
  assert.deepEqual(summaryOf([right, hanging], both).slice(0, 2), [[10, undefined], true]);
  assert.deepEqual(summaryOf([right], both).slice(0, 2), [[10, undefined], false]);
});

test("a damaged file is an error even beside a damaged exercise that wasn't set", () => {
  const damaged = ['b', SECOND.file].map((name) => refused(name, "it's empty"));
  assert.equal(summaryOf([graded('a', 'passed'), ...damaged])[1], true);
});

test('an exercise was set if one student has begun it, or if nobody has begun any', () => {
  const untouched = graded('bo', 'not attempted', [SECOND]);
  const others = [graded('ann', 'passed'), graded('cy', 'failed', [SECOND])];
  assert.deepEqual(exercisesSetIn(new Map([untouched, ...others])), [FIRST, SECOND]);
  assert.deepEqual(exercisesSetIn(new Map([untouched])), [SECOND]);
});

test('a written answer counts as work, but only on its own exercise', () => {
  const both = [FIRST, SECOND];
  const [found, row] = graded('a', 'not attempted', both);
  const written: Graded = [found, { ...row, writtenAnswers: [{ id: '2.5', text: 'Mine.' }] }];
  assert.deepEqual(summaryOf([written], both)[0], [undefined, 0]);
});

test('an answer that was deleted or misplaced counts as work', () => {
  const [found, row] = graded('a', 'not attempted');
  assert.ok('questions' in row);
  const [first, ...rest] = row.questions;
  for (const change of [{ cell: undefined }, { note: 'It is in a Markdown cell.' }]) {
    const questions = [{ ...first, ...change }, ...rest];
    assert.deepEqual(summaryOf([[found, { ...row, questions }]]), [[0], false, '']);
  }
});
