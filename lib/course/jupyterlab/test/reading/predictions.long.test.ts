import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { cellsOf, lessons, readNotebook } from '../../../../test/lessons/cells';
import { needsBrowser } from '../../../../test/needs';
import { JupyterLab } from '../jupyterlab';
import { LAPTOP, Learner } from '../learner';

describe("on a laptop's screen", needsBrowser, () => {
  const lab = new JupyterLab();
  const learner = new Learner(lab);
  before(() => lab.start(undefined, LAPTOP));
  after(() => lab.stop());

  for (const { file } of lessons) {
    const cells = cellsOf(readNotebook(file));
    // After a code cell, its result takes precedence.
    const steps = cells.slice(0, -1).flatMap((from, i) => {
      const to = cells[i + 1];
      return !from.isCode && to.source.includes('**Right.**') ? [[from.id, to.id]] : [];
    });
    if (steps.length === 0) continue;

    test(`${file}: Shift+Enter shows every option of a prediction that fits`, async () => {
      await lab.open(file);
      for (const [from, to] of steps) {
        await lab.select(from);
        await lab.scrollTo(from);
        // The prediction's first line is then at the bottom of the window, which is enough for JupyterLab.
        const cell = await learner.cell(to);
        await learner.scrollTo(cell, 600);
        await lab.pressShiftEnter();
        await learner.untilStill();
        const option = (await cell.locator('details').last().boundingBox())!;
        const height = option.y + option.height - (await learner.topOf(cell));
        if (height < 550) assert.ok(await learner.sees(cell, height - 1), to);
      }
      await lab.close();
    });
  }
});
