import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { LIBRARY_ROOT } from '../../root';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { questions } from '../questions';
import { pageQuestions } from '../questions/check';
import { exercise1 } from '../questions/exercise-1';
import { judgeCells } from '../runner/run/judge-cells';
import { answers } from './answers';
import {
  IMPORTS,
  judged,
  modelOf,
  needsSolutions,
  testModelAndWrongAnswers,
  testUnusualAnswers,
} from './test-answers';

stopTrackingPromises();

// Each answer to exercise 4 starts a real PostgreSQL, and an answer to 4.1 runs on sixteen importers.
for (const question of questions) {
  if (!exercise1.includes(question)) testModelAndWrongAnswers(question);
  testUnusualAnswers(question);
}

test('a grade says what the checks say', needsSolutions, async () => {
  const asked = pageQuestions.filter(({ id }) => id.startsWith('2.'));
  const sources = asked.map((question) => {
    const [[from, to]] = answers[question.id].wrong;
    return modelOf(question).replace(from, () => to);
  });
  const said = await Promise.all(asked.map((question, i) => judged(question, sources[i])));
  const verdicts = await judgeCells(
    [IMPORTS, ...sources],
    asked,
    path.join(LIBRARY_ROOT, 'solutions'),
  );
  for (const [i, { id }] of asked.entries()) {
    assert.ok(verdicts[id].message.startsWith(said[i].message), verdicts[id].message);
  }
});
