import assert from 'node:assert/strict';
import path from 'node:path';
import { describe, test } from 'node:test';
import { LIBRARY_ROOT } from '../../root';
import { stopTrackingPromises } from '../../test/untracked-promises';
import type { Question } from '../checks/question';
import { questions } from '../questions';
import { pageQuestions } from '../questions/check';
import { judgeCells } from '../runner/run/judge-cells';
import { answers } from './answers';
import { sharePostgres } from './shared-postgres';
import {
  IMPORTS,
  judged,
  modelOf,
  needsSolutions,
  testUnusualAnswers,
  testWrongAnswers,
} from './test-answers';

stopTrackingPromises();

function testLongPart(question: Question): void {
  testWrongAnswers(question, 'long');
  testUnusualAnswers(question);
}

for (const question of pageQuestions) testLongPart(question);

// An answer to 4.1 runs on up to eighteen importers.
describe('on PostgreSQL', () => {
  sharePostgres();
  for (const question of questions) {
    if (!pageQuestions.includes(question)) testLongPart(question);
  }
});

test('a grade says what the checks say', needsSolutions, async () => {
  const asked = pageQuestions.filter(({ id }) => id.startsWith('2.'));
  const sources = asked.map((question) => {
    const { rules = {}, wrong } = answers[question.id];
    const [[from, to]] = [...Object.values(rules), ...wrong];
    return modelOf(question).replace(from, () => to);
  });
  const said = await Promise.all(asked.map((question, i) => judged(question, sources[i])));
  const { verdicts } = await judgeCells(
    [IMPORTS, ...sources],
    asked,
    path.join(LIBRARY_ROOT, 'solutions'),
  );
  for (const [i, { id }] of asked.entries()) {
    assert.ok(verdicts[id].message.startsWith(said[i].message), verdicts[id].message);
  }
});
