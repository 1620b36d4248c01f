import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { challengeOf } from '../../grade/test/challenge-cells';
import { needsBrowser } from '../../test/needs';
import { cellOf, run, Site, type, withoutTypes } from './site';

const EXERCISE_1 = '1-what-the-storage-refused.html';

describe('challenges on the pages', needsBrowser, () => {
  const site = new Site();

  test('a challenge neither costs a point nor adds a notice to a question', async () => {
    const page = await withoutTypes(await site.open(`exercises/${EXERCISE_1}`));
    await type(page.locator('[data-answers="1.5"]'), "const myOrdering = 'APABBAB';");
    await type(cellOf(page, 'ts-challenge-predictions'), "const myOrdering = 'A';");
    await page.reload();
    await page.locator('.points b').waitFor();
    assert.equal(await page.locator('[data-part=overridden]:visible').count(), 0);
    await page.goto(site.url(`solutions/${EXERCISE_1}`));
    await page.getByRole('row', { name: /1\.5.*(passed|failed)/ }).waitFor();
    assert.match(await page.locator('.points b').innerText(), /2 of 10 points/);
  });

  test('the notice about a pasted function shows the code that leads to a verdict', async () => {
    const cell = cellOf(
      await site.open('exercises/2-a-conditional-write.html'),
      'ts-challenge-fenced-job',
    );
    const [pasted] = /^async function withdraw.*^}/ms.exec(challengeOf(2).model)!;
    await type(cell, pasted);
    await run(cell);
    const first = await cell.locator('.result code').innerText();
    const end = await cell.locator('.result pre').innerText();
    await type(cell, [first, pasted, end].join('\n'));
    await run(cell);
    assert.match(await cell.innerText(), /✓ Right/);
  });

  for (const [number, name, id, right, wrong] of [
    [1, EXERCISE_1, 'ts-challenge-predictions', '150', '110'],
    [2, '2-a-conditional-write.html', 'ts-challenge-fenced-job', 'wait(1_000)', 'wait(10)'],
    [3, '3-three-jobs.html', 'ts-challenge-lease-lock', 'if (record.owner !== owner) return;', ''],
  ] as const) {
    test(`the challenge of exercise ${number} judges its stub, a wrong answer and ours`, async () => {
      const page = await site.open(`exercises/${name}`);
      const cell = cellOf(await withoutTypes(page), id);
      const { model } = challengeOf(number);
      await run(cell);
      assert.match(await cell.innerText(), /○ Not attempted/);
      await type(cell, model.replace(right, wrong));
      await run(cell);
      assert.match(await cell.innerText(), /✗ Not yet/);
      assert.equal(await cell.locator('table.run:visible').count(), 1);
      await type(cell, model);
      await run(cell);
      assert.match(await cell.innerText(), /✓ Right/);
    });
  }
});
