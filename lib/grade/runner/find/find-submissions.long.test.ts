import assert from 'node:assert/strict';
import test from 'node:test';
import { FORMAT_1, FORMAT_2, needsHistory, released } from '../../../test/release';
import { EXERCISES } from '../cells';
import { exercise1 } from '../test/fixtures';
import { search, testRecognition } from '../test/search';

const answers = exercise1();

testRecognition('format 2', (file) => released(FORMAT_2, file), needsHistory);

test("a clone's solutions of formats 1 and 2 aren't graded", needsHistory, async (t) => {
  const { rows, leftOut } = await search(t, {
    'ann/exercises/1.ipynb': answers,
    'ann/solutions/first.ipynb': released(FORMAT_1, EXERCISES[0].solution!),
    'ann/solutions/second.ipynb': released(FORMAT_2, EXERCISES[0].solution!),
  });
  assert.deepEqual(rows, ['ann/exercises/1.ipynb']);
  assert.deepEqual(leftOut, ["ann/solutions: the course's solutions"]);
});

test('format 1 gets no grade, but the command that grades it', needsHistory, async (t) => {
  for (const { solution } of EXERCISES) {
    const { rows } = await search(t, { 'my work.ipynb': released(FORMAT_1, solution!) });
    assert.match(rows[0], /format 1.*npm run legacy -- grade 'my work.ipynb'$/);
  }
});

test(
  'a kept copy is left out, and one of format 1 names that command too',
  needsHistory,
  async (t) => {
    const { rows, leftOut } = await search(t, {
      'a.kept-1.ipynb': released(FORMAT_1, EXERCISES[0].file),
      'b.kept-1.ipynb': answers,
      'c.kept-1.ipynb': '{ half',
    });
    assert.deepEqual(rows, []);
    assert.deepEqual(
      leftOut.map((line) => line.includes('npm run legacy')),
      [true, false, false],
    );
  },
);
