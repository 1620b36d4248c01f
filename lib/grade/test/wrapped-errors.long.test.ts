// Wraps the errors of each model answer to exercise 3, and of mistakes that are derived from it.
import test from 'node:test';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { questions } from '../questions';
import { WRONG } from '../tasks/test/answers/lease-lock';
import { answers } from './answers';
import { modelOf } from './test-answers';
import { assertSameVerdict, assertSameVerdictOnLock } from './wrapped-errors';

stopTrackingPromises();

for (const id of ['3.2', '3.4', '3.6', '3.8']) {
  const question = questions.find((each) => each.id === id)!;
  test(`${id} accepts its model answer with wrapped errors`, () =>
    assertSameVerdict(question, modelOf(question)));

  for (const [rule, [from, to]] of Object.entries(answers[id].rules!)) {
    test(`in ${id}, wrapped errors don't hide a violation of the rule: ${rule}`, () => {
      const source = modelOf(question).replace(from, () => to);
      return assertSameVerdict(question, source);
    });
  }
}

test('the challenge accepts its model answer with wrapped errors', () => assertSameVerdictOnLock());

for (const [mistake, , , ...changes] of WRONG) {
  // If a lock throws without a lost message, its verdict quotes the outer error.
  if (mistake.startsWith('throws')) continue;
  test(`wrapped errors don't change the verdict on a lock that ${mistake}`, () =>
    assertSameVerdictOnLock(...changes));
}
