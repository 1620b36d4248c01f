import assert from 'node:assert/strict';
import { test } from 'node:test';
import { missingNamesIn } from '../compiler/names';
import { newKernel } from '../test/in-process';
import { describeLostNames } from './lost-names';

const ADD_JOB = 'ts-interface-account-read-balance-number-ve';

test("only a name that the course provided in that cell is restored, and never the answer's stub", () => {
  const adviceOn = (name: string, id = ADD_JOB) => describeLostNames(id, '', [name]);
  assert.match(adviceOn('Account') ?? '', /^interface Account \{/m);
  assert.equal(adviceOn('Acount'), undefined);
  assert.equal(adviceOn('addJob'), undefined);
  assert.equal(adviceOn('Account', 'mine'), undefined);
});

test("a review's function comes with the imports that it needs and lacks", () => {
  const source = "import { checkLogin, type Login } from '../lib';\nawait checkLogin(loginReview)";
  for (const error of ["Cannot find name 'getAccessToken'.", 'getAccessToken is not defined']) {
    const advice = describeLostNames('ts-task-login', source, missingNamesIn(error)) ?? '';
    assert.match(advice, /^import \{ type App \} from.*^async function getAccessToken/ms);
  }
});

test('a value that is pasted over after its cell has run is restored too, and only once', async () => {
  const cellId = 'ts-task-report';
  for (const call of ['() => checkReport(1)', '']) {
    const kernel = newKernel();
    await kernel.runInNotebook(cellId, { [cellId]: 'function buildReport() {}' });
    const source = `const reportReview = { code: buildReport };\n${call}`;
    const shown = await kernel.execute(source, { cellId, codeOfCells: { [cellId]: source } });
    const output = [...shown.notices, ...shown.traceback!].join('\n');
    assert.equal(output.match(/^async function buildReport\(app/gm)?.length, 1, output);
  }
});
