import { questions } from '../questions';
import { exercise1 } from '../questions/exercise-1';
import { testModelAndWrongAnswers, testUnusualAnswers } from './test-answers';

// Each answer to exercise 4 starts a real PostgreSQL, and an answer to 4.1 runs on sixteen importers.
for (const question of questions) {
  if (!exercise1.includes(question)) testModelAndWrongAnswers(question);
  testUnusualAnswers(question);
}
