// Declares the tests of the repairs of a pull request in lesson 22.
import type { Wrong } from '../../test/parts';
import type { Code } from '../review/requirement';
import type { Review } from '../review/review';
import type { TaskCheck } from '../task';
import { testAnswers } from './race-answers';

/** Tests that each right repair passes, and that each wrong one fails with its reason. */
export function testRepairs<Args extends unknown[]>(
  check: TaskCheck<Review<Args>>,
  decision: string,
  right: Record<string, NoInfer<Code<Args>>>,
  wrong: Record<string, Wrong<NoInfer<Code<Args>>>>,
): void {
  testAnswers<Code<Args>>((code) => check({ decision, code }), right, wrong);
}
