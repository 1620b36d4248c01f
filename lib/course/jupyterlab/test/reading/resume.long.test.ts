// Takes the course over several starts of a real JupyterLab. The tests build on each other.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { manifest } from '../../../../manifest';
import { needsBrowser } from '../../../../test/needs';
import { JupyterLab, SEPARATE_WORKSPACE } from '../jupyterlab';
import type { JupyterLabPage } from '../jupyterlab-page';
import { Directory, notebookOf, textOf } from '../../../test/scratch';

declare const window: any; // in the page

const lesson = (number: string) => manifest.find((entry) => entry.number === number)!.file;
const lessons = (numbers: string) => numbers.split(' ').map(lesson);
const OWN = 'notebooks/mine.ipynb';

/** Waits until exactly these notebooks have a tab in this window, and these have a kernel. */
async function untilOpen({ page }: JupyterLabPage, tabs: string[], kernels = tabs): Promise<void> {
  const wanted = JSON.stringify([tabs.toSorted(), kernels.toSorted()]);
  const state = () =>
    page.evaluate(async () => {
      const { shell, serviceManager } = window.jupyterapp;
      await serviceManager.sessions.refreshRunning();
      const paths = [
        [...shell.widgets('main')].flatMap((tab) => tab.context?.path ?? []),
        [...serviceManager.sessions.running()].map(({ path }) => path),
      ];
      return JSON.stringify(paths.map((list) => list.sort()));
    });
  const deadline = Date.now() + 60_000;
  while ((await state()) !== wanted && Date.now() < deadline);
  assert.equal(await state(), wanted);
}

describe('the place, tabs and kernels in JupyterLab', needsBrowser, () => {
  const lab = new JupyterLab();
  const course = new Directory(lab.folder);
  const firstCodeCell = () =>
    lab.page.evaluate(
      () =>
        [...window.jupyterapp.shell.currentWidget.model.cells].find(({ type }) => type === 'code')
          .id,
    );
  const untilNoted = (path: string, { page }: JupyterLabPage = lab) =>
    page.waitForResponse(
      (reply) =>
        reply.url().includes('lease-lab-place') &&
        reply.request().postDataJSON()?.data.path === path,
    );
  before(() => lab.start(''));
  after(() => lab.stop());

  test('the first start opens lesson 00 beside the Course panel', async () => {
    await lab.untilAt(lesson('00'));
    await lab.page.getByRole('navigation', { name: 'Course' }).waitFor();
  });

  test("three of the course's notebooks stay open, and the learner's own is left alone", async () => {
    const metadata = { kernelspec: { name: 'tslab', display_name: 'TypeScript' } };
    course.write({ [OWN]: textOf({ ...notebookOf({ mine: '1' }), metadata }) });
    for (const path of [OWN, ...lessons('01 02 00 03')]) await lab.open(path);
    await untilOpen(lab, [OWN, ...lessons('02 00 03')]);
    await lab.open(OWN);
    await lab.close();
  });

  test('a running notebook stays open, and its result is saved before it closes', async () => {
    await lab.open(lesson('03'));
    const cell = await firstCodeCell();
    const waiting = `import { existsSync } from 'node:fs';
while (!existsSync('go')) await new Promise((next) => setTimeout(next, 20));
'finished'`;
    await lab.type(cell, waiting);
    await lab.page.keyboard.press('ControlOrMeta+Enter');
    for (const path of lessons('00 02 01')) await lab.open(path);
    await untilOpen(lab, lessons('00 01 02 03'));

    course.write({ 'notebooks/go': '' });
    await lab.page.waitForFunction(
      (path) =>
        [...window.jupyterapp.shell.widgets('main')]
          .find((tab) => tab.context?.path === path)
          .content.widgets.every(({ model }: any) => model.executionState !== 'running'),
      lesson('03'),
    );
    await lab.open(lesson('00'));
    await untilOpen(lab, lessons('00 01 02'));
    assert.equal(course.cells(lesson('03'))[cell], waiting);
    assert.match(course.read(lesson('03')), /"text\/plain": \[\s*"'?finished/);
  });

  test('an unsaved notebook stays open if autosave is off, or if its save fails', async () => {
    await lab.command('docmanager:toggle-autosave');
    const cell = await firstCodeCell();
    await lab.type(cell, '// unsaved');
    for (const path of lessons('01 02 04')) await lab.open(path);
    await untilOpen(lab, lessons('00 01 02 04'));
    assert.notEqual(course.cells(lesson('00'))[cell], '// unsaved');

    await lab.page.route(`**/api/contents/${lesson('00')}?*`, (route) =>
      route.request().method() === 'PUT'
        ? route.fulfill({ status: 500, json: { message: 'No space left on device' } })
        : route.fallback(),
    );
    await lab.command('docmanager:toggle-autosave');
    await lab.open(lesson('02'));
    await lab.page.getByText('No space left on device').waitFor({ state: 'attached' });
    await untilOpen(lab, lessons('00 01 02 04'));

    // The failure opens no dialog, so nothing blocks this click.
    await lab.open(lesson('04'));
    await untilOpen(lab, lessons('00 01 02 04'));
    await lab.page.locator(`.lm-TabBar-tab[title*="${lesson('00')}"]`).click();
    await lab.page.unrouteAll();
    for (const path of lessons('01 02 04')) await lab.open(path);
    await untilOpen(lab, lessons('01 02 04'));
    assert.equal(course.cells(lesson('00'))[cell], '// unsaved');
  });

  test('the kernel of a tab that was closed by hand ends too', async () => {
    await lab.page
      .locator(`.lm-TabBar-tab[title*="${lesson('01')}"] .lm-TabBar-tabCloseIcon`)
      .click();
    await lab.open(lesson('06'));
    await untilOpen(lab, lessons('02 04 06'));
  });

  test('a notebook whose kernel was shut down by hand closes too', async () => {
    await lab.page.evaluate(() => window.jupyterapp.shell.currentWidget.sessionContext.shutdown());
    for (const path of lessons('02 04 01')) await lab.open(path);
    await untilOpen(lab, lessons('01 02 04'));
  });

  test('a second window resumes, and keeps the kernel that the first one leaves behind', async () => {
    for (const path of lessons('02 04')) await lab.open(path);
    await Promise.all([untilNoted(lesson('06')), lab.open(lesson('06'))]);
    const second = await lab.openWindow(SEPARATE_WORKSPACE);
    await second.untilAt(lesson('06'));
    await second.page.getByRole('navigation', { name: 'Course' }).waitFor();
    await untilOpen(second, lessons('06'), lessons('02 04 06'));
    await lab.page.bringToFront();
    for (const path of lessons('02 04 01')) await lab.open(path);
    await untilOpen(lab, lessons('01 02 04'), lessons('01 02 04 06'));

    await second.page.bringToFront();
    await Promise.all([untilNoted(lesson('99'), second), second.open(lesson('99'))]);
    await second.page.close();
  });

  test('the next start resumes at the last notebook of any window', async () => {
    await lab.page.setViewportSize({ width: 1280, height: 600 });
    const saved = lab.page.waitForResponse(/workspaces\/default/);
    await Promise.all([saved, lab.command('application:toggle-left-area')]);
    await lab.restart();
    await lab.untilAt(lesson('99'));
    const panel = lab.page.getByRole('navigation', { name: 'Course' });
    await panel.getByText('Summary and glossary').waitFor();
    await lab.page.waitForFunction(
      () =>
        window.document.querySelector('#lease-lab-course [aria-current]').getBoundingClientRect()
          .bottom < window.innerHeight,
      undefined,
      { timeout: 30_000 },
    );
    await lab.page.waitForFunction(
      () => [...window.jupyterapp.shell.widgets('main')].filter((tab) => tab.context).length <= 3,
    );
  });

  test('a last notebook that has been deleted raises no error', async () => {
    await Promise.all([untilNoted(OWN), lab.open(OWN)]);
    await lab.page.goto('about:blank');
    course.run(
      'rm',
      '-r',
      OWN,
      ...course.sh('ls .venv/lab/workspaces/default*').trim().split('\n'),
    );
    await lab.restart();
    await lab.untilAt(lesson('00'));
    assert.deepEqual(await lab.page.locator('.jp-Dialog').allInnerTexts(), []);
  });
});
