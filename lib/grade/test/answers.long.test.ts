import { pageQuestions } from '../questions/check';
import { exercise4 } from '../questions/exercise-4';
import { testModelAndWrongAnswers, testUnusualAnswers } from './test-answers';

for (const question of pageQuestions) testUnusualAnswers(question);

// Each answer to exercise 4 starts a real PostgreSQL, and an answer to 4.1 runs on sixteen importers.
for (const question of exercise4) {
  testModelAndWrongAnswers(question);
  testUnusualAnswers(question);
}
