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
    const predictions = cells.filter(({ source }) => source.includes('**Right.**'));
    if (predictions.length === 0) continue;

    test(`${file}: Shift+Enter shows every prediction, and then the next cell`, async () => {
      await lab.open(file);
      for (const prediction of predictions) {
        const cell = await learner.cell(prediction.id);
        const lastOption = cell.locator('details').last();
        /** Presses Shift+Enter while only the prediction's first line is on the screen. */
        const advanceFrom = async (id: string) => {
          await lab.select(id);
          await lab.scrollTo(id);
          await learner.scrollTo(cell, 620);
          await lab.pressShiftEnter();
          await learner.untilStill();
        };
        const above = cells[cells.indexOf(prediction) - 1];
        // After a code cell, its result takes precedence, so the options may need one more key.
        if (above && !above.isCode) {
          await advanceFrom(above.id);
          const option = (await lastOption.boundingBox())!;
          const height = option.y + option.height - (await learner.topOf(cell));
          if (height < 550) assert.ok(await learner.sees(cell, height - 1), prediction.id);
        }
        await advanceFrom(prediction.id);
        assert.ok(await learner.sees(lastOption), `The next key passes ${prediction.id}.`);
        const question = cell.locator('p:has(+ details)').last();
        assert.ok(await learner.sees(question), `The question of ${prediction.id} is cut off.`);
        const next = learner.notebook.locator('.jp-Cell.jp-mod-active');
        assert.ok(await learner.sees(next), `The cell after ${prediction.id} is out of sight.`);
      }
      await lab.close();
    });
  }

  test("an option uncovers a prediction's explanation", async () => {
    await lab.open('notebooks/13-choosing.ipynb');
    await lab.scrollTo('md-predict-seat');
    const cell = await learner.cell('md-predict-seat');
    await cell.getByText('may give the answer away').waitFor();
    await learner.scrollTo(cell.locator('summary').first(), 620);
    await cell.locator('summary').first().click();
    await learner.until('the rule is shown', async () =>
      /row locks protect only/.test(await cell.innerText()),
    );
    assert.doesNotMatch(await cell.innerText(), /may give the answer away/);
    await learner.untilStill();
    const rule = cell.locator('.jp-RenderedMarkdown > p').last();
    assert.ok(
      await learner.sees(rule, (await rule.boundingBox())!.height - 1),
      'The rule is cut off.',
    );
    assert.ok(await learner.sees(cell.locator('summary').first()));
    await lab.close();
  });

  for (const [name, file, id, folds, seesQuestion] of [
    ['leaves opened options', '99-summary', 'md-predict-parcel', 'summary', false],
    [
      "stops after a puzzle's opened answer",
      '03-the-paused-holder',
      'md-confirming-the-lease',
      'summary:has-text("Show the race")',
      true,
    ],
  ] as const) {
    test(`Shift+Enter ${name}`, async () => {
      await lab.open(`notebooks/${file}.ipynb`);
      await lab.select(id);
      await lab.scrollTo(id);
      const cell = await learner.cell(id);
      for (const fold of await cell.locator(folds).all()) await fold.click();
      const question = cell.locator('p:has(+ details)').last();
      await learner.scrollTo(question, 620);
      await lab.pressShiftEnter();
      await learner.untilStill();
      assert.equal(await learner.sees(question), seesQuestion);
      assert.ok(await learner.sees(learner.notebook.locator('.jp-Cell.jp-mod-active'), 100));
      await lab.close();
    });
  }
});
