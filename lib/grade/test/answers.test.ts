// Each model answer runs when the tests rerun its solution, so these are only the wrong answers.
import { describe } from 'node:test';
import { needsPostgres } from '../../test/needs';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { questions } from '../questions';
import { pageQuestions } from '../questions/check';
import { sharePostgres } from './shared-postgres';
import { testWrongAnswers } from './test-answers';

stopTrackingPromises();

for (const question of pageQuestions) testWrongAnswers(question, 'quick');

describe('on PostgreSQL', needsPostgres, () => {
  sharePostgres();
  for (const question of questions) {
    if (!pageQuestions.includes(question)) testWrongAnswers(question, 'quick');
  }
});
