import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import type { Page } from 'playwright-core';
import { needsBrowser } from '../../test/needs';
import { readCourse } from '../build/notebook';
import { button, cellOf, idle, Site, type } from './site';

const RIGHT = "const scenario1 = { finalBalance: 150, refused: 'nothing' };";
const answerTo = (page: Page, id: string) => page.locator(`[data-answers="${id}"]`);
const checkOf = (page: Page, id: string) => page.locator(`[data-question="${id}"]`);
const rowOf = (page: Page, id: string) => page.locator('.grade tr', { hasText: id }).innerText();

async function answer(page: Page, id: string, source: string): Promise<string> {
  await type(answerTo(page, id), source);
  await page.keyboard.press('Shift+Enter');
  await idle(checkOf(page, id));
  return checkOf(page, id).innerText();
}

describe('a ✓ on a page', needsBrowser, () => {
  const site = new Site();

  async function withFirstAnswer() {
    const page = await site.open('exercises/1-what-the-storage-refused.html');
    await page.context().route('**/type-worker.js', (route) => route.abort());
    assert.match(await answer(page, '1.1', RIGHT), /✓/);
    return page;
  }

  test('owes nothing to code that has been deleted', async () => {
    const page = await withFirstAnswer();
    const alias = 'const scenario2 = scenario1;';
    const change = `scenario2.finalBalance = 160; scenario2.refused = "A's write";`;
    assert.match(await answer(page, '1.2', alias + change), /✓/);
    assert.match(await answer(page, '1.2', alias), /✗/);
  });

  test('comes with a warning while a later cell declares the answer again', async () => {
    const page = await withFirstAnswer();
    const pasted = await answer(page, '1.2', RIGHT.replace('150', '160'));
    assert.match(await checkOf(page, '1.1').innerText(), /Further down.* scenario1,/);
    assert.match(pasted, /No cell above defines scenario2/);
    await button(answerTo(page, '1.2'), 'Reset').click();
    assert.doesNotMatch(await checkOf(page, '1.1').innerText(), /Further down.* scenario1,/);
  });

  test('gives way to the first cause when an import is broken', async () => {
    const page = await withFirstAnswer();
    await type(page.locator('.cell').first(), "import { check } from '../lbi';");
    assert.match(await answer(page, '1.1', RIGHT), /^Fix the error in the cell .* import/);
  });

  test('has to be earned again after an update of the checks', async () => {
    const page = await withFirstAnswer();
    await page.evaluate(() => {
      const key = Object.keys(localStorage).find((each) => each.endsWith('mark:1.1'))!;
      localStorage[key] = JSON.stringify({ ...JSON.parse(localStorage[key]), checks: 'older' });
    });
    await page.reload();
    assert.match(await rowOf(page, '1.1'), /not checked/);
    await button(page, 'Check the remaining answers').click();
    await checkOf(page, '1.1').getByText('Right.').waitFor();
  });

  test('goes and returns with its answer, also where checks wait for their button', async () => {
    const { name, cells } = readCourse().find((each) => each.name.startsWith('solutions/4'))!;
    const { id, source } = cells.find(({ declares }) => declares.includes('closeStore'))!;
    const page = await site.open(`${name.replace('solutions', 'exercises')}.html`);
    assert.match(await answer(page, '4.2', source), /✓/);
    await button(cellOf(page, id), 'Reset').click();
    assert.doesNotMatch(await checkOf(page, '4.2').innerText(), /✓/);
    await button(cellOf(page, id), 'Undo reset').click();
    assert.match(await checkOf(page, '4.2').innerText(), /✓/);
  });
});
