import assert from 'node:assert/strict';
import path from 'node:path';
import { test, type TestContext } from 'node:test';
import { shipped } from '../../../test/shipped';
import { challengeOf, solutionOf } from '../../test/challenge-cells';
import { EXERCISES } from '../cells';
import { gradeNotebook, type NotebookGrade } from './notebook';
import { type Notebook, parseNotebook } from '../read-notebook';
import { directoryWith, exercise1 } from '../test/fixtures';

function gradeOf(t: TestContext, notebook: Notebook | string): Promise<NotebookGrade> {
  const text = typeof notebook === 'string' ? notebook : JSON.stringify(notebook);
  return gradeNotebook(path.join(directoryWith(t, { 'a.ipynb': text }), 'a.ipynb'));
}

function withChallenge(notebook: Notebook, source: string): Notebook {
  notebook.cells.find(({ id }) => id?.startsWith('ts-challenge-'))!.source = source;
  return notebook;
}

const { model, stub } = challengeOf(1);

const MISTAKES = {
  'is untouched': stub,
  'is wrong': model.replace('150', '110'),
  'has a syntax error': 'const refutation = (',
  'has a type error': "const refutation: number = 'A';",
  throws: "throw new Error('Oops');",
  'loops forever': 'for (;;);',
  'declares the name of an answer': "const refutation = 'A'; class FencedAccount {}",
  'changes an answer': 'scenario1.finalBalance = 0;',
  'exceeds a limit of the grader': '('.repeat(1_000),
};

test('nothing in a challenge changes a grade or its messages', async (t) => {
  const expected = await gradeOf(t, solutionOf(1));
  assert.equal(expected.points, 10);
  for (const [mistake, source] of Object.entries(MISTAKES)) {
    assert.deepEqual(await gradeOf(t, withChallenge(solutionOf(1), source)), expected, mistake);
  }
});

test("a challenge doesn't make an untouched exercise count as attempted", async (t) => {
  const untouched = () => parseNotebook(shipped(EXERCISES[2].file));
  const source = 'function assign() { for (;;); }\nassign();';
  assert.deepEqual(
    await gradeOf(t, withChallenge(untouched(), source)),
    await gradeOf(t, untouched()),
  );
});

test('a challenge is recognised without its id', async (t) => {
  const notebook = parseNotebook(exercise1());
  notebook.cells.push({ cell_type: 'code', source: `${stub};\nconst myOrdering = 'A';` });
  assert.equal((await gradeOf(t, notebook)).points, 2);
});

test("an answer's cell is still graded if it also runs a challenge's check", async (t) => {
  const notebook = exercise1(`const refutation = 'AAAPBBBBA';\n${model}`);
  assert.equal((await gradeOf(t, notebook)).points, 3);
});
