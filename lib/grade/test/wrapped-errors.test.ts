import test from 'node:test';
import { stopTrackingPromises } from '../../test/untracked-promises';
import { questions } from '../questions';
import { modelOf, needsSolutions } from './test-answers';
import { assertSameVerdict, assertSameVerdictOnLock } from './wrapped-errors';

stopTrackingPromises();

test('a right answer to 3.4 may throw its own errors', needsSolutions, () => {
  const question = questions.find(({ id }) => id === '3.4')!;
  return assertSameVerdict(question, modelOf(question));
});

test('a lock that throws its own errors fails for its mistake in a retry', needsSolutions, () =>
  assertSameVerdictOnLock(['record.owner !== owner && ', '']),
);
