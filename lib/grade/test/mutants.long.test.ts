import assert from 'node:assert/strict';
import test from 'node:test';
import type { Question } from '../checks/question';
import { pageQuestions } from '../questions/check';
import { mutants } from './mutants';
import { judged, modelOf } from './test-answers';

/** These mutations leave the answer right, for the reason that is given with each. */
const RIGHT_TOO: Record<string, string> = {
  'return false; → ': 'callers treat undefined as false',
  'this.version += 1; → this.version += 1 + 1;': 'a version only has to change',
  'const isStale = token < row.token; → const isStale = token <= row.token;':
    'an equal token is only a retry, and saved answers that reject it keep their points',
};

/** These answers contain no number, comparison or nested statement for `mutants` to change. */
const WITHOUT_MUTANTS = ['1.5', '1.7', '2.1', '2.6', '3.1', '3.3', '3.4', '3.5'];

/** The declaration of the model answer, without the rest of its cell. */
function declarationOf(question: Question, cell = modelOf(question)): string {
  const start = `^(class|async function|const) ${question.answer}\\b`;
  const [found] = new RegExp(`${start}(.*;$|[^]*?^})`, 'm').exec(cell) ?? [];
  assert.ok(found, `The model answer to ${question.id} wasn't found in its cell.`);
  return found;
}

for (const question of pageQuestions) {
  test(`${question.id} rejects every mutant of the model answer`, async () => {
    const all = mutants(declarationOf(question));
    assert.equal(
      all.length === 0,
      WITHOUT_MUTANTS.includes(question.id),
      `The answer has ${all.length} mutants. WITHOUT_MUTANTS has to list exactly the answers that have none.`,
    );
    for (const [change, mutant] of all) {
      const { result } = await judged(question, mutant);
      assert.equal(result, RIGHT_TOO[change] ? 'passed' : 'failed', change);
    }
  });
}

test("a model answer that can't be found is an error", () => {
  assert.throws(() => declarationOf({ ...pageQuestions[0], answer: 'missing' }), /missing/);
  // The cell may also exist, but declare the answer in a form that `declarationOf` doesn't know.
  assert.throws(() => declarationOf(pageQuestions[0], 'let scenario1 = 1;'), /1\.1 wasn't found/);
});
