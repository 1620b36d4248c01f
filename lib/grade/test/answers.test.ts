// Each model answer runs when the tests rerun its solution, so these are mostly wrong answers.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { needsPostgres } from '../../test/needs';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { questions } from '../questions';
import { pageQuestions } from '../questions/check';
import { sharePostgres } from './shared-postgres';
import { judged, modelOf, needsSolutions, testWrongAnswers } from './test-answers';

stopTrackingPromises();

for (const question of pageQuestions) testWrongAnswers(question, 'quick');

for (const [answer, from, to] of [
  [
    'a `book` that leaves the empty list of transfers out',
    '{ ...row, total:',
    '{ isClosed: false, total:',
  ],
  [
    'a `close` that makes no transfer for an empty day',
    'transfers: [row.total]',
    'transfers: row.total > 0 ? [row.total] : []',
  ],
]) {
  test(`3.6 accepts ${answer}`, needsSolutions, async () => {
    const question = questions.find(({ id }) => id === '3.6')!;
    const source = modelOf(question).replace(from, to);
    assert.notEqual(source, modelOf(question));
    const { result, message } = await judged(question, source);
    assert.equal(result, 'passed', message);
  });
}

describe('on PostgreSQL', needsPostgres, () => {
  sharePostgres();
  for (const question of questions) {
    if (!pageQuestions.includes(question)) testWrongAnswers(question, 'quick');
  }
});
