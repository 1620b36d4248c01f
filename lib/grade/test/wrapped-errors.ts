// Compares an answer to exercise 3 with the same answer inside a `catch` that throws its own error.
import assert from 'node:assert/strict';
import mapValues from 'lodash/mapValues';
import type { Question } from '../checks/question';
import { challengeOf, runChallenge } from './challenge-cells';
import { judged } from './test-answers';

type Job = (...args: unknown[]) => Promise<unknown>;

function wrapErrors(job: Job): Job {
  return (...args) =>
    job(...args).catch((cause) => Promise.reject(new Error('The job failed', { cause })));
}

/** Asserts that wrapping an answer's errors changes neither its verdict nor its drawing. */
export async function assertSameVerdict(question: Question, source: string): Promise<void> {
  const check = (answer: Job | Record<string, Job>) =>
    question.check(
      typeof answer === 'function' ? wrapErrors(answer) : mapValues(answer, wrapErrors),
    );
  const plain = await judged(question, source);
  const wrapped = await judged({ ...question, check }, source);
  assert.deepEqual(
    [wrapped.result, wrapped.message, wrapped.shows?.text],
    [plain.result, plain.message, plain.shows?.text],
  );
}

/** Asserts the same for the challenge's model answer, after making these replacements. */
export async function assertSameVerdictOnLock(...changes: [string, string][]): Promise<void> {
  const { model } = challengeOf(3);
  const plain = await runChallenge(model, ...changes);
  const wrapped = await runChallenge(model, ...changes, [
    'await checkLeaseLock(leaseLock)',
    `const wrap = ${wrapErrors};
await checkLeaseLock({ acquire: wrap(leaseLock.acquire), release: wrap(leaseLock.release) })`,
  ]);
  assert.equal(wrapped.text, plain.text);
}
