// Accidents that must cost a learner no text. `notebook-file.unit.test.ts` tries their orderings, and
// these tests show that JupyterLab is connected to the code that it tests.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, afterEach, before, describe, test } from 'node:test';
import type { Route } from 'playwright-core';
import { manifest } from '../../../../manifest';
import { needsBrowser } from '../../../../test/needs';
import { Directory, notebookOf, textOf } from '../../../test/scratch';
import { JupyterLab } from '../jupyterlab';
import { LAPTOP, Learner } from '../learner';

declare const window: any; // in the page

describe('an accident in JupyterLab', needsBrowser, () => {
  const lab = new JupyterLab();
  const learner = new Learner(lab);
  const course = new Directory(lab.folder);
  const banner = () => learner.notebook.getByRole('alert');
  const dialog = () => lab.page.locator('.jp-Dialog');
  const notice = (text: string) => lab.page.locator('.Toastify__toast', { hasText: text });
  const typeOn = (text: string) => lab.page.keyboard.type(text);
  const copiesOf = (name: string) =>
    course.keptIn('notebooks').filter((path) => path.startsWith(`notebooks/${name}.`));
  const untilOnDisk = (files: () => string[], text: string) =>
    learner.until(`${text} is saved`, () =>
      files().some((path) => course.read(path).includes(text)),
    );

  before(() => lab.start(undefined, LAPTOP));
  after(() => lab.stop());
  afterEach(async () => {
    await lab.page.unrouteAll({ behavior: 'ignoreErrors' });
    while (await dialog().isVisible()) await learner.press('Escape');
    await lab.page.evaluate(() => {
      const { shell, serviceManager } = window.jupyterapp;
      Array.from(shell.widgets('main')).forEach((tab: any) => tab.context && tab.dispose());
      return serviceManager.sessions.shutdownAll().catch(() => {});
    });
  });

  /** Opens a notebook with one cell, `mine`, and puts the cursor at its end. */
  async function open(name: string): Promise<string> {
    const file = `notebooks/${name}.ipynb`;
    const metadata = { kernelspec: { name: 'tslab', display_name: 'TypeScript' } };
    course.write({ [file]: textOf({ ...notebookOf({ mine: '//' }), metadata }) });
    await lab.open(file);
    await lab.type('mine', '// start');
    await untilOnDisk(() => [file], '// start');
    await lab.page.locator('.lm-TabBar-tab.jp-mod-dirty').waitFor({ state: 'detached' });
    return file;
  }

  async function openWithConflict(name: string): Promise<string> {
    const file = await open(name);
    course.edit(file, { mine: '// theirs' });
    await typeOn(' mine');
    await learner.until('the conflict is shown', () => banner().isVisible());
    await untilOnDisk(() => copiesOf(name), '// start mine');
    return file;
  }

  // This test comes first, so that its notice is the first one that the page shows.
  test('typing goes on through a restart of the server, and is then saved', async () => {
    const file = await open('restarted');
    await lab.interruptServer(async () => {
      await typeOn(' during');
      // JupyterLab notices the outage when it next asks for its sessions.
      await lab.page.evaluate(
        'jupyterapp.serviceManager.sessions.refreshRunning().catch(() => {})',
      );
      await learner.until('the banner is shown', () => banner().isVisible());
      await learner.until('the outage is reported', () => notice('npm start').first().isVisible());
      const [below, above] = [
        await banner().boundingBox(),
        await notice('npm start').boundingBox(),
      ];
      assert.ok(above!.y + above!.height <= below!.y, 'The notice covers the banner.');
      await typeOn(' the outage');
    });
    await untilOnDisk(() => [file], '// start during the outage');
    await learner.until('the banner is gone', () => banner().isHidden());
    assert.deepEqual(await dialog().allInnerTexts(), []);
  });

  test('a rename during a conflict overwrites neither version', async () => {
    await openWithConflict('old');
    await lab.page.evaluate(() =>
      window.jupyterapp.shell.currentWidget.context.rename('new.ipynb'),
    );
    await typeOn(' later');
    await untilOnDisk(() => ['notebooks/new.ipynb', ...copiesOf('old')], '// start mine later');
    assert.equal(course.cells('notebooks/new.ipynb').mine, '// theirs');
    assert.ok(await banner().isVisible());
  });

  test("text that is typed into a conflict's copy stays there", async () => {
    const file = await openWithConflict('copied');
    const [copy] = copiesOf('copied');
    await lab.open(copy);
    await lab.type('mine', '// in the copy');
    await untilOnDisk(() => [copy], '// in the copy');
    await lab.open(file);
    await lab.type('mine', '// in the first tab');
    await untilOnDisk(() => copiesOf('copied'), '// in the first tab');
    assert.equal(course.cells(copy).mine, '// in the copy');
  });

  test('text that is typed during a reload is kept', async () => {
    const file = await open('reloaded');
    course.edit(file, { mine: '// theirs' });
    const isLoad = (url: URL) => url.pathname.endsWith(file) && /type=notebook/.test(url.search);
    const held = new Promise<Route>((hold) => lab.page.route(isLoad, hold, { times: 1 }));
    await lab.page.evaluate("window.dispatchEvent(new Event('focus'))");
    const load = await held;
    await typeOn(' mine');
    await load.fallback();
    await untilOnDisk(() => copiesOf('reloaded'), '// start mine');
    assert.equal(course.cells(file).mine, '// theirs');
  });

  test('a return to a checkpoint keeps a copy, says where, and is not undone by Z', async () => {
    const file = await open('reverted');
    await lab.page.getByRole('menuitem', { name: 'File', exact: true }).click();
    await lab.page.getByRole('menuitem', { name: /^Revert Notebook to Checkpoint/ }).click();
    await dialog().getByRole('button', { name: 'Revert' }).click();
    await untilOnDisk(() => copiesOf('reverted'), '// start');
    await notice(copiesOf('reverted')[0]).waitFor();
    await learner.notebook.getByText('// start').waitFor({ state: 'detached' });
    await lab.command('notebook:undo-cell-action');
    await lab.command('docmanager:save');
    assert.equal(course.cells(file).mine, '//');
  });

  test("the toolbar's scissors keep a copy, and the notice's advice brings the cell back", async () => {
    const file = await open('cut');
    await typeOn(' just now');
    await learner.notebook.locator('[data-command="notebook:cut-cell"]').first().click();
    await learner.until('the cell is gone', () => !course.read(file).includes('"mine"'));
    const copies = copiesOf('cut');
    assert.deepEqual(
      copies.map((copy) => course.cells(copy).mine),
      ['// start just now'],
    );
    assert.match(await notice(copies[0]).innerText(), /Edit > Undo Cell Operation/);
    await lab.page.getByRole('menuitem', { name: 'Edit', exact: true }).click();
    await lab.page.getByRole('menuitem', { name: /^Undo Cell Operation/ }).click();
    await untilOnDisk(() => [file], '// start just now');
    await notice(copies[0]).waitFor({ state: 'detached' });
  });

  test("a double click chooses an option, and doesn't show the other answers", async () => {
    await lab.open(manifest.find(({ number }) => number === '99')!.file);
    await lab.scrollTo('md-predict-thermostat');
    const cell = await learner.cell('md-predict-thermostat');
    await cell.locator('summary').first().dblclick();
    await learner.untilStill();
    assert.equal(await cell.locator('details[open]:visible').count(), 1);
    await cell.locator('p').first().dblclick();
    await cell.locator('.cm-content').waitFor();
  });

  test('a new notebook is saved as it is typed', async () => {
    await lab.page.evaluate(async () => {
      const args = { cwd: 'notebooks', kernelName: 'tslab' };
      await window.jupyterapp.commands.execute('notebook:create-new', args);
    });
    await learner.notebook.locator('.cm-content').click();
    await typeOn('// brand new');
    await untilOnDisk(() => ['notebooks/Untitled.ipynb'], '// brand new');
  });

  test('a failed save takes no keys, is reported from a hidden tab too, and is retried', async () => {
    const file = await open('full');
    await lab.page.route(`**/api/contents/${file}?*`, (route) =>
      route.request().method() === 'PUT'
        ? route.fulfill({ status: 500, json: { message: 'No space left on device' } })
        : route.fallback(),
    );
    await typeOn(' one');
    await lab.command('launcher:create');
    await learner.until('the failure is reported', () => notice(file).isVisible());
    await lab.open(file);
    assert.match(await banner().innerText(), /aren't saved.*No space left on device/);
    await lab.type('mine', '// two');
    await lab.page.unrouteAll();
    await untilOnDisk(() => [file], '// two');
    await learner.until('the banner is gone', () => banner().isHidden());
  });

  test('an old tab stays open if its file has been deleted', async () => {
    const [first, ...others] = manifest.slice(0, 5).map(({ file }) => file);
    const tabOf = (file: string) => lab.page.locator(`.lm-TabBar-tab[title*="${file}"]`);
    await lab.open(first);
    rmSync(join(lab.folder, first));
    for (const file of others) await lab.open(file);
    await tabOf(others[0]).waitFor({ state: 'detached' });
    assert.equal(await tabOf(first).count(), 1);
  });

  test('a cell runs again soon after a restart of the server', async () => {
    await open('rerun');
    // After a long outage, JupyterLab itself asks for its sessions and kernels only every few minutes.
    await lab.page.evaluate(() => {
      const { sessions, kernels } = window.jupyterapp.serviceManager;
      const frequency = { interval: 300_000, max: 300_000, backoff: false };
      for (const manager of [sessions, kernels]) manager._pollModels.frequency = frequency;
      return Promise.all([sessions.refreshRunning(), kernels.refreshRunning()]);
    });
    await lab.interruptServer(async () => {});
    const kernel = learner.notebook.locator('.jp-Toolbar-kernelName');
    await learner.until('the kernel is gone', async () =>
      /No Kernel/.test(await kernel.innerText()),
    );
    await lab.type('mine', '6 * 7');
    await learner.press('ControlOrMeta+Enter');
    await learner.notebook.locator('.jp-OutputArea', { hasText: '42' }).waitFor();
    assert.deepEqual(await dialog().allInnerTexts(), []);
  });

  test('the server ends even if it is stopped while a page is loading', async () => {
    // Every page asks for the export formats, which a new server takes a second to list in a thread.
    await lab.interruptServer(async () => {});
    const isPending = await lab.page.evaluate(() => {
      const formats = fetch('/api/nbconvert').catch(() => {});
      return Promise.race([formats.then(() => false), fetch('/api/status').then(() => true)]);
    });
    assert.ok(isPending);
    await assert.doesNotReject(lab.interruptServer(async () => {}));
  });
});
