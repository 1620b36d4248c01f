import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type AxeResults, source as axe } from 'axe-core';
import type { Locator, Page } from 'playwright-core';
import { tasksOf } from '../../test/lessons/cells';
import { button, cellOf, run, type Site, textOf, type, withoutTypes } from './site';

const CONTINUE = 'Continue to the explanation, which may give the answer away.';
const LESSON = 'notebooks/03-the-paused-holder';
const [{ id: TASK, solved: SOLVED }] = tasksOf(`${LESSON}.ipynb`);

const explanationOf = (page: Page, id = TASK): Locator => page.locator(`[id="${id}-explanation"]`);

/** Tests the "Continue" control, which covers the explanation of a task or a puzzle. */
export function testCovers(site: Site): void {
  test('"Continue" works with the keyboard, and passes its focus to the explanation', async () => {
    const page = await site.open(`${LESSON}.html`);
    assert.equal(await explanationOf(page).count(), 1);
    await page.getByText('Show our answer').press('Enter');
    assert.ok(await explanationOf(page).isHidden());
    await page.evaluate(axe);
    const { violations } = await page.evaluate<AxeResults>("axe.run('.cover')");
    assert.deepEqual(violations, []);

    await page.getByText(CONTINUE).press('Enter');
    assert.ok(await explanationOf(page).isVisible());
    assert.ok(await page.getByText(CONTINUE).isHidden());
    assert.equal(await page.evaluate(() => document.activeElement?.id), `${TASK}-explanation`);
  });

  test("a prediction's explanation is covered too, and takes the control's focus", async () => {
    const page = await site.open('notebooks/13-choosing.html');
    const explanation = explanationOf(page, 'md-predict-seat');
    assert.ok(await explanation.isHidden());
    await page.getByText(CONTINUE).first().press('Enter');
    assert.ok(await explanation.isVisible());
    assert.equal(await explanation.and(page.locator(':focus')).count(), 1);
  });

  test("any option uncovers a prediction's explanation, and keeps the focus", async () => {
    for (const text of ['No, because the second transaction', 'Yes, because neither transaction']) {
      const page = await site.open('notebooks/13-choosing.html');
      await page.pdf(); // Printing opens every fold for a moment, which isn't an answer.
      assert.ok(await explanationOf(page, 'md-predict-seat').isHidden());
      await page.getByText(text).press('Enter');
      await explanationOf(page, 'md-predict-seat').waitFor({ timeout: 15_000 });
      assert.equal(await page.getByText(text).and(page.locator(':focus')).count(), 1);
      assert.ok(await explanationOf(page, 'ts-task-retry-delay').isHidden());
    }
  });

  test("a task's pass uncovers its explanation, which stays during edits and after a reload", async () => {
    const page = await withoutTypes(await site.open(`${LESSON}.html`));
    const [task, explanation] = [cellOf(page, TASK), explanationOf(page)];
    await type(task, SOLVED.replace('await wait(0);', ''));
    await run(task);
    assert.match(await task.innerText(), /✗ Not yet/);
    assert.ok(await explanation.isHidden());
    await type(task, SOLVED);
    await run(task);
    assert.ok(await explanation.isVisible());
    assert.equal(await task.locator(':focus').count(), 1);

    await page.reload();
    assert.ok(await explanation.isVisible());
    await button(task, 'Reset').click();
    assert.ok(await explanation.isVisible());
    await page.reload();
    assert.ok(await explanation.isHidden());
  });

  test("a puzzle's design uncovers only its own explanation when it passes", async () => {
    const page = await withoutTypes(await site.open('notebooks/11-the-debate.html'));
    const id = 'ts-const-record-world-mark-number-marked-st';
    const [puzzle, explanation] = [cellOf(page, id), explanationOf(page, id)];
    const source = await textOf(puzzle);
    await run(puzzle);
    assert.ok(await explanation.isHidden());
    await type(puzzle, source.replace("publish('confirm', 'mark'", "publish('mark', 'confirm'"));
    await puzzle.getByText('Your design passes.').waitFor();
    assert.ok(await explanation.isVisible());
    assert.ok(await explanationOf(page, 'ts-task-deposit').isHidden());
    await type(puzzle, source);
    await puzzle.getByText('This design has a race.').waitFor();
    assert.ok(await explanation.isVisible());
  });

  test('a search result uncovers an explanation only if its excerpt matches there', async () => {
    const page = await site.open(`${LESSON}.html`);
    assert.equal(await explanationOf(page).count(), 1);
    const heading = cellOf(page, TASK).locator('xpath=preceding-sibling::*[self::h2|self::h3][1]');
    for (const [text, isUncovered] of [
      [await explanationOf(page).textContent(), true],
      [await heading.textContent(), false],
    ] as const) {
      const query = text!.split(' ').slice(0, 10).join(' ');
      await page.goto(site.url('index.html'));
      await page.getByRole('searchbox').fill(query);
      await page.locator(`.hits a[href*="${LESSON}"]`).click();
      await page.waitForURL(`**/${LESSON}.html#*`);
      assert.equal(await explanationOf(page).isVisible(), isUncovered, query);
    }
  });

  test('without JavaScript, a printout, a click and a link all reach an explanation', async () => {
    const page = await site.open(`${LESSON}.html`, { javaScriptEnabled: false });
    assert.ok(await explanationOf(page).isHidden());
    await page.emulateMedia({ media: 'print' });
    assert.equal(await explanationOf(page).count(), 1);
    assert.notEqual(await explanationOf(page).innerText(), '');
    assert.ok(await page.getByText(CONTINUE).isHidden());
    await page.emulateMedia({ media: 'screen' });
    await page.getByText(CONTINUE).click();
    assert.ok(await explanationOf(page).isVisible());
    await page.goto(site.url('notebooks/04-fencing-tokens.html#ts-task-token-explanation'));
    assert.ok(await explanationOf(page, 'ts-task-token').isVisible());
  });
}
