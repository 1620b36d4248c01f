import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  passedAnswerPath,
  readPassedAnswer,
} from '../../course/jupyterlab/lease-lab/panel/passed-answers.mjs';
import { Directory } from '../../course/test/scratch';
import { startKernel, textOf } from '../test/kernel';

const ANSWER = 'const mine = 1;';
const CHECK = 'String(mine)';
const KEPT = `${ANSWER}\n\n// %%\n${CHECK}\n`;

test("the error about a deleted answer names the answer's file, if there is one", async (t) => {
  assert.deepEqual(readPassedAnswer(KEPT).code, [CHECK, ANSWER], 'The extension has this format.');
  const folder = Directory.scratch(t);
  const kernel = await startKernel({ folder: folder.path });
  t.after(kernel.close);
  const run = async (notebook: Record<string, string>, id = 'check'): Promise<string> =>
    textOf((await kernel.runInNotebook(id, notebook)).at(-1)!);

  assert.doesNotMatch(await run({ check: CHECK }), /passed-answers/);
  folder.write({ [passedAnswerPath('a.ipynb', '1.1')]: `${ANSWER}\n\n// %%\nelsewhere(mine)\n` });
  assert.doesNotMatch(await run({ check: CHECK }), /passed-answers/, "That is another notebook's.");

  folder.write({ [passedAnswerPath('a.ipynb', '1.5')]: KEPT });
  const advice = /copy it from passed-answers\/1\.5\.ts/;
  const unknown = await run({ check: CHECK });
  assert.match(unknown, /Cannot find name 'mine'/);
  assert.match(unknown, advice);
  assert.match(await run({ try: 'mine + 1', check: CHECK }, 'try'), advice);
  assert.doesNotMatch(await run({ check: CHECK, below: ANSWER }), advice, 'It was only moved.');

  assert.equal(await run({ answer: ANSWER, check: CHECK }), "'1'");
  const removed = await run({ check: CHECK });
  assert.match(removed, /^The definition of mine has been renamed, moved or deleted/);
  assert.match(removed, advice);
});
