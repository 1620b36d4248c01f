import assert from 'node:assert/strict';
import test from 'node:test';
import { FORMAT_2, needsHistory, released } from '../../test/release';
import { needsShipped, shipped } from '../../test/shipped';
import { EXERCISES } from '../runner/cells';
import { assertEveryAnswer, python, testExercises } from './exercise-maker';

const read = (file: string) => released(FORMAT_2, file);

testExercises(2, read, needsHistory);
testExercises(3, shipped, needsShipped());

test('a mark without its partner is refused', needsHistory, () => {
  const text = read(EXERCISES[0].solution!).replace('// END SOLUTION', '');
  assert.throws(
    () => python('exercise_of(nb)', text),
    /ts-const-scenario1-ending has a BEGIN SOLUTION/,
  );
});

test('a solution of format 2 passes, whether it is a generator or not', needsHistory, () =>
  assertEveryAnswer(
    'passed',
    EXERCISES.map(({ solution }) => read(solution!)),
  ),
);
