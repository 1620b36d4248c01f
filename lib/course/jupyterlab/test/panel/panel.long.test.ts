// Solves tasks in a real JupyterLab, without "Run All", and watches the Course panel and the
// explanations. The tests build on each other.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { type AxeResults, source as axe } from 'axe-core';
import { manifest } from '../../../../manifest';
import { needsBrowser } from '../../../../test/needs';
import { needsHistory } from '../../../../test/release';
import { JupyterLab } from '../jupyterlab';
import type { JupyterLabPage } from '../jupyterlab-page';
import { Directory, textOf } from '../../../test/scratch';

declare const window: any; // in the page

const fileOf = (number: string) => manifest.find((entry) => entry.number === number)!.file;
const EXERCISE = fileOf('1');
const SOLUTION = EXERCISE.replace('exercises', 'solutions');
const ORDERING = "const myOrdering = 'APABBAB';";

describe('progress in JupyterLab', needsBrowser, () => {
  const lab = new JupyterLab();
  const course = new Directory(lab.folder);
  const panel = ({ page }: JupyterLabPage = lab) =>
    page.getByRole('navigation', { name: 'Course' });
  const row = (number: string, window?: JupyterLabPage) =>
    panel(window).locator(`[data-file="${fileOf(number)}"]`);
  const untilStatus = (number: string, text: string, window?: JupyterLabPage) =>
    row(number, window).getByText(text, { exact: true }).waitFor();
  /** A browser without a screen never takes the focus from a window, so this returns it by hand. */
  const returnTo = ({ page }: JupyterLabPage) =>
    page.evaluate(() => window.dispatchEvent(new Event('focus')));
  const untilSaved = () =>
    lab.page.waitForFunction(() => !window.jupyterapp.shell.currentWidget.model.dirty);

  before(() => lab.start());
  after(() => lab.stop());

  test('an untouched course is listed in order, with nothing done', async () => {
    await untilStatus('22', '7 tasks');
    const rows = await panel()
      .locator('h2:text("Optional lessons"), button')
      .evaluateAll((all) => all.map((each) => each.dataset.file ?? 'optional'));
    const files = (isOptional: boolean) =>
      manifest.filter(({ optional = false }) => optional === isOptional).map(({ file }) => file);
    assert.deepEqual(rows, [...files(false), 'optional', ...files(true)]);
    assert.doesNotMatch(await panel().innerText(), /✓|passed|checked|missing/);
  });

  test('the keyboard opens a notebook, which is then marked', async () => {
    await row('05').focus();
    await lab.page.keyboard.press('Tab');
    await lab.page.keyboard.press('Enter');
    await lab.untilAt(EXERCISE);
    assert.match(await panel().locator('[aria-current]').innerText(), /^Exercise 1 · Fencing/);
  });

  test('an answer can be the first cell that runs, and its pass is saved and counted', async () => {
    const cell = 'ts-const-scenario1-ending';
    await lab.type(cell, course.cells(SOLUTION)[cell]);
    assert.match(await lab.run(cell), /^The kernel first ran 1 earlier cell.*\.\s*$/);
    assert.match(await lab.run('ts-check-1-1-scenario1'), /^✓ Right\./);
    await untilStatus('1', '1 of 7 questions passed');
  });

  test('an edit withdraws a pass, and undoing the edit restores it', async () => {
    await lab.type('ts-const-scenario1-ending', 'const scenario1 = 1;');
    await untilStatus('1', '1 answer not checked yet');
    await lab.page.keyboard.press('ControlOrMeta+Z');
    await untilStatus('1', '1 of 7 questions passed');
  });

  test('a grade counts the answers whose checks were never run', async () => {
    await lab.type('ts-answer', ORDERING);
    await lab.open(SOLUTION);
    await untilStatus('1', '1 of 7 questions passed, 1 answer not checked yet');
    assert.equal(await row('1').getAttribute('aria-current'), 'page');
    await lab.run('ts-import-grade-from-lib-await-grade-1');
    await untilStatus('1', '2 of 7 questions passed');
  });

  test("a pass that couldn't be saved doesn't count, as it wouldn't in a grade", async () => {
    await lab.open(EXERCISE);
    await lab.page.route(`**/api/contents/${EXERCISE}?*`, (route) =>
      route.request().method() === 'PUT'
        ? route.fulfill({ status: 500, json: { message: 'No space left on device' } })
        : route.fallback(),
    );
    await lab.type('ts--2', "const refutation = 'AAAPBBBBA';");
    await lab.page.getByRole('alert').getByText('No space left on device').waitFor();
    for (const check of ['ts-check-1-5-myordering', 'ts-check-1-7-refutation']) {
      assert.match(await lab.run(check), /✓ Right\./);
    }
    assert.equal(await lab.page.locator('.jp-Dialog').count(), 0, 'No dialog takes the keyboard.');
    await untilStatus('1', '2 of 7 questions passed');
    await lab.page.unrouteAll();
    await untilStatus('1', '3 of 7 questions passed');
    await lab.close();
  });

  describe('an explanation', () => {
    const current = () => lab.page.locator('.jp-NotebookPanel:not(.lm-mod-hidden)');
    const button = () => current().getByRole('button', { name: /^Continue/ });
    /** Covered text keeps an empty box, which Playwright's own test of visibility doesn't see through. */
    const isShown = (text: string) =>
      current()
        .locator('p, h2', { hasText: text })
        .evaluate((part) => part.getBoundingClientRect().height > 0);
    const WATCHDOG = 'the process can still be paused';

    test('is covered up to the next heading, also after its cell is drawn again', async () => {
      await lab.open(fileOf('03'));
      await lab.select('md-then-what-can-stop-a-late-write');
      await lab.page.keyboard.press('Enter');
      await lab.page.keyboard.insertText(' ');
      await lab.page.keyboard.press('ControlOrMeta+Enter');
      await button().waitFor();
      assert.equal(await isShown(WATCHDOG), false);
      assert.equal(await isShown('How the rest of the system'), true);
    });

    test('is printed, and found by a search', async () => {
      await lab.page.emulateMedia({ media: 'print' });
      assert.equal(await isShown(WATCHDOG), true);
      await lab.page.emulateMedia({ media: null });
      await lab.page.keyboard.press('ControlOrMeta+F');
      await lab.page.getByPlaceholder('Find').fill(WATCHDOG);
      await current().locator('mark, .cm-searching', { hasText: WATCHDOG }).first().waitFor();
      await lab.select('ts-task-import-rows');
      await lab.command('notebook:insert-cell-below');
      await lab.command('docmanager:save');
      await lab.close();
    });

    test('stays covered below a cell that was added, and appears when the reader asks', async () => {
      await lab.open(fileOf('03'));
      await lab.scrollTo('md-then-what-can-stop-a-late-write');
      assert.equal(await isShown(WATCHDOG), false);
      await button().press('Enter');
      assert.deepEqual([await isShown(WATCHDOG), await button().count()], [true, 0]);
      await lab.close();
    });

    test('appears when its task passes, and stays when the notebook is opened again', async () => {
      const [task, text] = ['ts-task-deposit', 'A client has to mark the record before it reads,'];
      const cells = course.cells(fileOf('11'));
      const answer = /```ts\n([^]*?)```/.exec(cells['md-when-does-a-token-have-to-grow'])![1];
      const solved = cells[task].replace(/async function deposit[^]*?\n}\n/, answer);
      await lab.open(fileOf('11'));
      await lab.run(task);
      await lab.scrollTo('md-when-does-a-token-have-to-grow');
      assert.equal(await isShown(text), false);
      await lab.type(task, solved);
      assert.match(await lab.run(task), /^✓ Right\./);
      assert.equal(await isShown(text), true);
      await untilStatus('11', '1 of 2 tasks passed');
      await lab.command('docmanager:save');
      await lab.close();
      await lab.open(fileOf('11'));
      await lab.scrollTo('md-when-does-a-token-have-to-grow');
      assert.equal(await isShown(text), true);
      await lab.close();
    });
  });

  test('a pass that release 1.0.0 saved counts until its answer is edited', async () => {
    const notebook = JSON.parse(course.read(fileOf('04')));
    const task = notebook.cells.find(({ id }: any) => id === 'ts-task-fenced-deposit');
    task.source = task.source.map((line: string) => line.replace('notAttempted()', 'myDeposit()'));
    task.outputs[0].data = { 'text/plain': ['✓ Right. Each deposit was made once.'] };
    course.write({ [fileOf('04')]: textOf(notebook) });
    await lab.open(fileOf('04'));
    await untilStatus('04', '✓ 1 of 1 task passed');
    await untilSaved();
    assert.equal(course.read(fileOf('04')), textOf(notebook));

    for (const theme of ['Dark', 'Light']) {
      await lab.useTheme(`JupyterLab ${theme}`);
      await lab.page.locator(`body[data-jp-theme-name$="${theme}"] #main`).waitFor();
      await lab.page.locator('#jupyterlab-splash').waitFor({ state: 'detached' });
      await lab.page.evaluate(axe);
      const { violations } = await lab.page.evaluate<AxeResults>("axe.run('#lease-lab-course')");
      assert.deepEqual(violations, [], theme);
    }

    await lab.type('ts-task-fenced-deposit', '// edited');
    await untilStatus('04', '1 answer not checked yet');
    await lab.command('docmanager:save');
    await lab.close();
  });

  test('a second window shows the same progress, and an open lesson follows a reset', async () => {
    await lab.open(fileOf('11'));
    const second = await lab.openWindow();
    await untilStatus('11', '1 of 2 tasks passed', second);
    await untilStatus('04', '1 answer not checked yet', second);
    course.run(resolve('.venv/bin/python'), 'lib/course/reset.py', '11');
    for (const window of [second, lab]) {
      await returnTo(window);
      await untilStatus('11', '2 tasks', window);
    }
    await second.page.close();
    const text = lab.page.locator('.jp-MarkdownCell', { hasText: 'Show our answer' });
    await lab.page.waitForFunction(() =>
      window.jupyterapp.shell.currentWidget.model.toString().includes('return notAttempted()'),
    );
    await lab.scrollTo('md-when-does-a-token-have-to-grow');
    await text.getByRole('button', { name: /^Continue/ }).waitFor();
    await lab.close();
  });

  test('an update keeps the progress, and brings in a new title', needsHistory, async (t) => {
    const source = Directory.scratch(t);
    source.run('git', 'clone', '--quiet', lab.folder, '.');
    source.write({
      [EXERCISE]: source.read(EXERCISE).replace('1 · Fencing tokens', '1 · A <new> title'),
    });
    source.sh('git commit -qam "Change a title"');
    course.run('git', 'remote', 'set-url', 'origin', source.path);
    course.run('node', 'lib/course/update/main.mjs');
    await returnTo(lab);
    await untilStatus('1', 'Exercise 1 · A <new> title');
    await untilStatus('1', '3 of 7 questions passed');
  });

  test("a deleted check doesn't shrink the total, and a damaged notebook keeps its row", async () => {
    const notebook = JSON.parse(course.read(EXERCISE));
    notebook.cells = notebook.cells.filter(({ id }: any) => !id.startsWith('ts-check-1-1'));
    course.write({ [EXERCISE]: `\uFEFF${textOf(notebook)}`, [fileOf('05')]: '<<<<<<< HEAD' });
    await returnTo(lab);
    await untilStatus('1', '2 of 7 questions passed, 1 answer not checked yet');
    await untilStatus('05', "The file is missing or can't be read.");
  });
});
