import assert from 'node:assert/strict';
import { test } from 'node:test';
import { playScheduler } from '../../show/play-scheduler';
import { button, type Site } from './site';

export function testGame(site: Site): void {
  test('the game is won in seven steps, and shows tokens and odds', async () => {
    const page = await site.open('play.html');
    await page.keyboard.type('AAPBBBA');
    await page.getByText('You won in 7 steps. The balance is 150 instead of 160.').waitFor();
    await page.getByRole('img', { name: 'to storage, token 1, sent after' }).waitFor();
    await button(page, 'Undo').click();
    await page.getByText('Show the odds').click();
    await button(page, 'A writes 150 1 of 1 orderings lose an update').waitFor();
    await button(page, 'Restart').click();
    await page.keyboard.press('A');
    await page.getByRole('button', { name: 'A reads' }).waitFor();
  });

  test('inside a lesson, the game states its goal and its rules', async () => {
    const page = await site.open('notebooks/03-the-paused-holder.html');
    await page.locator('iframe').scrollIntoViewIfNeeded();
    const game = page.frameLocator('iframe').locator('.game:has(button)');
    assert.match(await game.innerText(), /Your goal is to cause a lost update[^]*lease expires/);
  });

  test('the saved cell of the game asks to be run, and not for a command', () => {
    const { html, text } = playScheduler();
    assert.match(text, /^Run this cell/);
    assert.doesNotMatch(text + html.replace(/<script>.*<\/script>/s, ''), /npm/);
  });
}

/** Tests the later levels, and the ways to reach the game from a lesson. */
export function testGameInFull(site: Site): void {
  test('a win is replayed against the next storage, and the game remembers how far you got', async () => {
    const page = await site.open('play.html');
    await page.keyboard.type('AAPBBBA');
    await button(page, 'Replay this ordering with fenced writes').click();
    await page.getByText('your ordering loses no update. The final balance is 160.').waitFor();
    const held = page.locator('.wide tr', { hasText: 'B writes' }).locator('.held');
    assert.deepEqual(await held.allTextContents(), ['110', '2']);
    await button(page, 'Try another ordering').click();
    await page.keyboard.type('AAPBBAB');

    await page.goto(site.url('index.html'));
    await page.getByRole('link', { name: 'play the scheduler', exact: true }).click();
    await button(page, 'Replay this ordering with fenced reads and writes').waitFor();
    const levels = await page.locator('.levels button').allTextContents();
    assert.deepEqual(levels, [
      'no fencing ✓',
      'fenced writes ✓',
      'fenced reads and writes',
      'version numbers',
    ]);
  });

  test('a run that lost an update opens in the game', async () => {
    const page = await site.open('notebooks/00-start-here.html');
    await page.getByRole('link', { name: 'Play this run' }).first().click();
    await page.getByText('An update was lost in').waitFor();
  });

  test('a lesson stays where the reader is when its game loads', async () => {
    const page = await site.open('notebooks/03-the-paused-holder.html');
    await page.locator('iframe').evaluate((frame) => frame.setAttribute('loading', 'eager'));
    await page.frameLocator('iframe').getByRole('button', { name: '15 seconds pass' }).waitFor();
    assert.equal(await page.evaluate(() => scrollY), 0);
  });
}
