import assert from 'node:assert/strict';
import fs, { utimesSync } from 'node:fs';
import path from 'node:path';
import { test, type TestContext } from 'node:test';
import { needsShipped, shipped } from '../../../test/shipped';
import { scoreQuestions } from '../../score';
import { EXERCISES, questionsOf } from '../cells';
import { LIMITS } from '../limits';
import { directoryWith, exercise1, type Files } from '../test/fixtures';
import { copyWarnings } from './saved-copies';

const [FIRST] = EXERCISES;
const COPY = 'exercises/exercise-1-ann.ipynb';
const [STUB, WRONG, RIGHT] = ['notAttempted()', "'AB'", "'AAAPBBBBA'"].map((value) =>
  exercise1(`const refutation = ${value};`),
);

/** @param age how many seconds before the exercise the other files were saved */
function warningsWith(
  t: TestContext,
  files: Files,
  { age = -60, passed = ['1.5'], exercise = FIRST } = {},
) {
  const course = directoryWith(t, files);
  for (const file of Object.keys(files)) {
    utimesSync(path.join(course, file), 0, file === exercise.file ? 1_000 : 1_000 - age);
  }
  const grade = scoreQuestions(questionsOf(exercise), ({ id }) => ({
    result: passed.includes(id) ? ('passed' as const) : ('failed' as const),
  }));
  return copyWarnings(course, exercise.file, grade);
}

test('a copy with a different answer is named, with the question and the file that counts', (t) => {
  for (const copy of [COPY, 'mine.ipynb']) {
    for (const age of [-60, 60]) {
      const [warning, ...others] = warningsWith(t, { [FIRST.file]: STUB, [copy]: RIGHT }, { age });
      assert.ok(
        warning.startsWith(
          `${copy} has different answers (to 1.7), but your grade counts only ${FIRST.file}.`,
        ),
      );
      assert.deepEqual(others, []);
    }
  }
});

test("a different answer is named whatever its age, unless the exercise's own has passed", (t) => {
  const files = { [FIRST.file]: WRONG, [COPY]: RIGHT };
  assert.equal(warningsWith(t, files).length, 1);
  assert.equal(warningsWith(t, files, { age: 60 }).length, 1);
  assert.deepEqual(warningsWith(t, files, { passed: ['1.7'] }), []);
});

test("the course's own copies, and files without different answers, aren't named", (t) => {
  const files = {
    [FIRST.file]: WRONG,
    [FIRST.file.replace('.ipynb', '.kept-2026-10-01.ipynb')]: RIGHT,
    'exercises/.ipynb_checkpoints/a-checkpoint.ipynb': RIGHT,
    'exercises/.~a.ipynb': RIGHT,
    '.lease-lab/backups/a.ipynb': RIGHT,
    'exercises/same.ipynb': WRONG,
    'exercises/blank.ipynb': STUB,
    'exercises/damaged.ipynb': '{',
  };
  assert.deepEqual(warningsWith(t, files), []);
});

test("a notebook above the grader's size limit isn't read", (t) => {
  const read = t.mock.method(fs, 'readFileSync');
  const files = { [FIRST.file]: STUB, [COPY]: RIGHT + ' '.repeat(LIMITS.fileBytes) };
  assert.deepEqual(warningsWith(t, files), []);
  const names = read.mock.calls.map(({ arguments: [file] }) => path.basename(String(file)));
  assert.deepEqual(new Set(names), new Set([path.basename(FIRST.file)]));
});

test("a notebook with more objects than the grader allows isn't parsed", (t) => {
  const padded = RIGHT.replace('{', `{"padding": [${'{},'.repeat(LIMITS.jsonObjects)}0],`);
  assert.deepEqual(warningsWith(t, { [FIRST.file]: STUB, [COPY]: padded }), []);
});

test("a directory that can't be listed is skipped, and the other is still searched", (t) => {
  // Permissions don't stop root, so the failure is simulated.
  const deny = () => assert.fail('EACCES: permission denied');
  t.mock.method(fs, 'readdirSync', deny, { times: 1 });
  assert.match(warningsWith(t, { [FIRST.file]: STUB, 'mine.ipynb': RIGHT }).join(), /^mine/);
});

for (const exercise of EXERCISES) {
  test(
    `a copy of ${exercise.file} is named for every question, but no shipped file is`,
    needsShipped(),
    (t) => {
      const files = Object.fromEntries(EXERCISES.map(({ file }) => [file, shipped(file)]));
      const solution = shipped(exercise.solution!);
      const options = { exercise, passed: [] };
      assert.deepEqual(warningsWith(t, { ...files, [COPY]: solution }, options), []);
      const solved = solution.replace('# Solution', '# Exercise');
      const [warning] = warningsWith(t, { ...files, [COPY]: solved }, options);
      assert.deepEqual(
        /\(to (.*?)\)/.exec(warning)![1].split(', '),
        questionsOf(exercise).map(({ id }) => id),
      );
    },
  );
}
