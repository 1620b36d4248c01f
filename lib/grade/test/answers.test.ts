import { exercise1 } from '../questions/exercise-1';
import { testModelAndWrongAnswers } from './test-answers';

// The answers to the later exercises take longer to check, so they are in answers.long.test.ts.
for (const question of exercise1) testModelAndWrongAnswers(question);
