// Tests where the game's parts are on the screen. The mouse is used directly, because a locator's
// click would scroll to its target.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import maxBy from 'lodash/maxBy';
import type { Locator, Page } from 'playwright-core';
import { gamesOfLevel, levelsOf, PHONE } from './puzzles';
import type { Site } from './site';

const LAPTOP = { viewport: { width: 1280, height: 720 } };
/** With this setting, the game has finished scrolling as soon as a click has been handled. */
const INSTANT = { reducedMotion: 'reduce' } as const;

export function testGameLayout(site: Site): void {
  test('arriving from the front page shows the first move and the buttons', async () => {
    for (const screen of [PHONE, LAPTOP]) {
      const page = await site.open('index.html', screen);
      await page.getByRole('link', { name: 'B requests the lock' }).click();
      const goal = page.getByText('Your goal is to');
      await goal.waitFor();
      for (const part of [goal, rowsOf(page).last(), moveOf(page, 'A'), moveOf(page, 'P')]) {
        assert.ok(await isOnScreen(part), `${part} at ${screen.viewport.width} px`);
      }
    }
  });

  test("in every level's longest game, each result is on the screen and no button moves", async () => {
    const page = await site.open('play.html', { ...PHONE, ...INSTANT });
    for (const level of await levelsOf(page)) {
      const { ordering } = maxBy(gamesOfLevel(level), 'ordering.length')!;
      await page.goto(site.url(`play.html#${level.name}`));
      await page.locator(`.level-list [aria-current][href="#${level.name}"]`).waitFor();
      for (const part of [
        page.locator('.briefing strong'),
        ...(await page.locator('.next button').all()),
      ]) {
        assert.ok(await isOnScreen(part), `${level.name} opens without ${part} in sight.`);
      }
      const places = await placesOfButtons(page);
      for (const [i, letter] of [...ordering].entries()) {
        const where = `${level.name},${ordering.slice(0, i + 1)}`;
        const index = await rowsOf(page).count();
        await page.mouse.click(...(await centreOf(moveOf(page, letter))));
        assert.equal(await page.evaluate('location.hash'), `#${where}`);
        assert.ok(await isOnScreen(rowsOf(page).nth(index).locator('.says')), where);
        if (i === ordering.length - 1) break;
        const shifts = (await placesOfButtons(page)).map((place, k) => Math.abs(place - places[k]));
        // The browser scrolls by whole pixels.
        assert.ok(Math.max(...shifts) < 1, where);
        assert.ok(await isOnScreen(page.locator('#undo')), where);
      }
      assert.ok(await isOnScreen(page.locator('.onward')), level.name);
      assert.ok(await isOnScreen(page.locator('.verdict strong')), level.name);
    }
  });

  test('a rejected move is marked and announced, and a successful move is not', async () => {
    const page = await site.open('play.html#NONE,A', PHONE);
    const mark = (): Promise<string> =>
      rowsOf(page)
        .last()
        .locator('.says')
        .evaluate((each) => getComputedStyle(each, '::before').content);
    assert.equal(await mark(), 'none');
    await moveOf(page, 'B').click();
    assert.match(await mark(), /Rejected/);
    assert.match((await page.getByRole('status').textContent())!, /^Rejected: B fails to acquire/);
  });

  test('a second click on the winning move leaves the ending in place', async () => {
    for (const screen of [PHONE, LAPTOP]) {
      const page = await site.open('play.html#redlock-restart,AAARBB', screen);
      await moveOf(page, 'B').scrollIntoViewIfNeeded();
      const { right, bottom } = await moveOf(page, 'B').evaluate(boxOf);
      await page.mouse.dblclick(right - 20, bottom - 20);
      assert.equal(await page.evaluate('location.hash'), '#redlock-restart,AAARBBB');
    }
  });

  test('a win brings "Next level" onto the screen, where a double tap cannot hit it', async () => {
    for (const screen of [PHONE, LAPTOP]) {
      const page = await site.open('play.html#NONE,AAPBBB', { ...screen, ...INSTANT });
      // A touch screen may report a double tap as two single clicks.
      const hits = await moveOf(page, 'A').evaluate((move: HTMLElement) => {
        move.click();
        return [...document.querySelectorAll('.turn :is(a, summary, #again)')].map((control) => {
          const { left, top } = control.getClientRects()[0];
          return control.contains(document.elementFromPoint(left + 9, top + 9));
        });
      });
      assert.deepEqual(hits, [false, false, false, false]);
      for (const part of ['.last-move:visible .says', '.verdict strong', '.onward a']) {
        assert.ok(await isOnScreen(page.locator(part)), `${part} at ${screen.viewport.width} px`);
      }
    }
  });

  test('a double click opens the replay and leaves it open', async () => {
    const page = await site.open('play.html#NONE,AAPBBBA', PHONE);
    await page.getByText('Replay your ordering with the fix').dblclick();
    assert.equal(await page.locator('.replay[open]').count(), 1);
  });
}

const moveOf = (page: Page, letter: string): Locator =>
  page.locator(`.next button[id="${letter}"]`);
const rowsOf = (page: Page): Locator => page.locator('.game .result').first().locator('tr:visible');
const boxOf = (element: Element): DOMRect => element.getBoundingClientRect().toJSON();

async function centreOf(element: Locator): Promise<[x: number, y: number]> {
  const { x, y, width, height } = await element.evaluate(boxOf);
  return [x + width / 2, y + height / 2];
}

const placesOfButtons = (page: Page): Promise<number[]> =>
  page
    .locator('.next button')
    .evaluateAll((all) =>
      all.flatMap((each) => Object.values<number>(each.getBoundingClientRect().toJSON())),
    );

/** Returns whether an element's top and bottom are in the window, and are neither clipped nor covered. */
const isOnScreen = (element: Locator): Promise<boolean> =>
  element.evaluate((each) => {
    for (const animation of document.getAnimations()) animation.finish();
    const { left, top, bottom } = each.getClientRects()[0];
    return [top + 2, bottom - 2].every((y) =>
      each.contains(document.elementFromPoint(left + 9, y)),
    );
  });
