// Plays the game in the JupyterLab that `npm start` opens.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { listLevels } from '../../../../site/build/levels';
import { pressRussianA } from '../../../../site/test/keyboard';
import { winPuzzleIn } from '../../../../site/test/puzzles';
import { needsBrowser } from '../../../../test/needs';
import { JupyterLab } from '../jupyterlab';

describe('the game in JupyterLab', needsBrowser, () => {
  const lab = new JupyterLab();
  before(() => lab.start());
  after(() => lab.stop());

  test('the extension for hubs stays off, so it asks for no missing files', async () => {
    const requested = await lab.page.evaluate(() =>
      performance.getEntriesByType('resource').map(({ name }) => name),
    );
    assert.ok(requested.some((address) => address.includes('/lease-lab/')));
    const missing = requested.filter((address) => /lease-lab-shared.*(css|html)/.test(address));
    assert.deepEqual(missing, []);
  });

  test("a lesson's puzzles are readable before it has run, and then each has its own board", async () => {
    await lab.open('notebooks/16-races-from-the-field.ipynb');
    const output = lab.page.locator('.jp-OutputArea-output', { hasText: 'Your goal is' }).first();
    assert.match(await output.innerText(), /Run this cell[^]*Show a failing ordering\s*$/);
    assert.deepEqual(await lab.runAndSave(), []);
    const frame = lab.page.locator('.jp-Cell.jp-mod-active iframe[data-moves]');
    const cells = listLevels()
      .filter(({ lesson }) => lesson.number === '16')
      .map(({ lesson }) => lesson.cellId!);
    assert.ok(cells.length > 1);
    for (const cell of cells) {
      await lab.select(cell);
      await winPuzzleIn(frame);
    }

    // The first board keeps its position while it is out of view, and it follows the theme.
    await lab.useTheme('JupyterLab Dark');
    await lab.select(cells[0]);
    await frame.scrollIntoViewIfNeeded();
    const page = frame.contentFrame().locator('html[style*="color-scheme: dark"]');
    await page.getByText('You won in').waitFor();
    await lab.close();
  });

  test("a finished account game fits a window of 900 px beside JupyterLab's bars", async () => {
    await lab.open('notebooks/03-the-paused-holder.ipynb');
    assert.deepEqual(await lab.runAndSave(), []);
    await lab.scrollTo('ts-play-the-scheduler');
    const game = lab.page.frameLocator('iframe[data-game]:visible');
    await lab.page.locator('iframe[data-game]:visible').scrollIntoViewIfNeeded();
    await game.locator('#A').click();
    await game.locator('#undo:enabled').waitFor();
    await pressRussianA(lab.page);
    assert.match(await game.locator('#A').innerText(), /writes/);
    await lab.page.keyboard.type('PBBBA');
    await game.getByText('You won in').waitFor();
    const { height } = (await game.locator('.game').boundingBox())!;
    assert.ok(height <= 760, `The game is ${height} px high.`);
  });
});
