import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cellsOf, readNotebook } from '../../test/lessons/cells';
import { needsShipped, NOTEBOOKS } from '../../test/shipped';
import { newKernel, TYPE_ERROR } from '../test/in-process';

async function noticesOf(
  cellId: string,
  codeOfCells: Record<string, string>,
  kernel = newKernel(),
) {
  return (await kernel.execute(codeOfCells[cellId], { cellId, codeOfCells })).notices.join();
}

test(
  'every task, question and challenge says so exactly when its check is missing',
  needsShipped(),
  async () => {
    const call = /^await check(?!World).*$/m;
    const tasks = NOTEBOOKS.flatMap((file) => cellsOf(readNotebook(file))).filter(
      ({ isCode, source }) => isCode && call.test(source),
    );
    assert.ok(tasks.length > 20);
    for (const { id, source } of tasks) {
      // The type error keeps the check from running.
      const whole = `${source}\n${TYPE_ERROR}`;
      assert.equal(await noticesOf(id, { [id]: whole }), '', id);
      assert.match(await noticesOf(id, { [id]: whole.replace(call, '') }), /check is missing/, id);
    }
  },
);

test("a task's check may be in another cell, but a helper doesn't count as that check", async () => {
  const notebook = { 'ts-task-bonus': 'function checkBalance() {}', other: 'checkBalance()' };
  assert.match(await noticesOf('ts-task-bonus', notebook), /check is missing/);
  assert.equal(await noticesOf('other', notebook), '');
  assert.equal(await noticesOf('ts-task-bonus', { ...notebook, other: 'await checkBonus(1)' }), '');
});

test("a question's check names an answer's own `check`, until that is renamed", async () => {
  const kernel = newKernel();
  const withAnswer = (answer: string) => ({
    imports: "import { format as check } from 'node:util';",
    answer: `const account = 1; ${answer}`,
    question: "await check('1.6', account)",
  });
  for (const own of ['function check() {}', 'const check = true;']) {
    assert.match(await noticesOf('question', withAnswer(own), kernel), /its own `check`/);
    assert.equal(
      await noticesOf('question', withAnswer(own.replace('check', 'fence')), kernel),
      '',
    );
  }
});
