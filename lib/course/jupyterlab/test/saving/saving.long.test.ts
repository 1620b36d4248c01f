// Saves a notebook in a real JupyterLab, while the test holds back the server's replies.
import assert from 'node:assert/strict';
import { after, before, describe, test, type TestContext } from 'node:test';
import type { Route } from 'playwright-core';
import { needsBrowser } from '../../../../test/needs';
import { JupyterLab } from '../jupyterlab';
import { DESKTOP } from '../jupyterlab-page';
import { Directory, notebookOf, textOf } from '../../../test/scratch';

declare const window: any; // in the page

describe('saving in JupyterLab', needsBrowser, () => {
  const lab = new JupyterLab();
  const course = new Directory(lab.folder);
  before(async () => {
    await lab.start();
    await lab.command('docmanager:toggle-autosave'); // Only the tests' own saves may take place.
  });
  after(() => lab.stop());

  /** Opens a new notebook with one cell, `mine`, and returns its path. */
  async function openNotebook(t: TestContext, name: string): Promise<string> {
    const file = `notebooks/${name}.ipynb`;
    const metadata = { kernelspec: { name: 'tslab', display_name: 'TypeScript' } };
    course.write({ [file]: textOf({ ...notebookOf({ mine: '// empty' }), metadata }) });
    await lab.open(file);
    // The kernel adds its language to the notebook, which mustn't count as the test's edit.
    await lab.page.waitForFunction(
      () =>
        window.jupyterapp.shell.currentWidget.model.getMetadata('language_info')?.file_extension,
    );
    t.after(async () => {
      await lab.page.unrouteAll();
      if (await dialog().isVisible()) await dialog().press('Escape');
      await lab.open(file); // The test may have closed its tab.
      await lab.close();
    });
    return file;
  }

  /**
   * Starts a save, and returns its request, which stays unanswered until the test answers it. A save
   * first checks with a GET that the file hasn't changed, and then writes it with a PUT.
   */
  async function startSave(file: string, method: 'GET' | 'PUT' = 'PUT'): Promise<Route> {
    let hold: ((route: Route) => void) | undefined;
    const held = new Promise<Route>((resolve) => (hold = resolve));
    await lab.page.route(`**/api/contents/${file}?*`, (route) => {
      if (route.request().method() !== method || !hold) return route.fallback();
      hold(route);
      hold = undefined;
    });
    await requestSave();
    return held;
  }

  const requestSave = () =>
    lab.page.evaluate(() => {
      const saving = window.jupyterapp.shell.currentWidget.context.save();
      (window.saves ??= []).push(saving.catch(() => {}));
    });

  const dialog = () => lab.page.locator('.jp-Dialog');
  const banner = () => lab.page.locator('.jp-NotebookPanel').getByRole('alert');

  /** Waits for the requested saves, and fails if one of them opens a dialog instead of ending. */
  async function untilSaved(): Promise<void> {
    await lab.page.evaluate(() => {
      window.haveEnded = false;
      void Promise.all(window.saves.splice(0)).then(() => (window.haveEnded = true));
    });
    await lab.page.waitForFunction(
      () => window.haveEnded || window.document.querySelector('.jp-Dialog'),
    );
    assert.deepEqual(await dialog().allInnerTexts(), []);
  }

  const isDirty = () =>
    lab.page.evaluate(() => window.jupyterapp.shell.currentWidget.context.model.dirty);

  /** Closes the current tab with its ×, and answers the question about unsaved work. */
  async function closeTab(answer: 'Save' | 'Discard'): Promise<void> {
    await lab.page.locator('.jp-mod-current > .lm-TabBar-tabCloseIcon').click();
    await dialog().getByRole('button', { name: answer }).click();
    await dialog().waitFor({ state: 'detached' });
  }

  const untilClosed = () => lab.page.locator('.jp-NotebookPanel').waitFor({ state: 'detached' });

  test('an edit that is made during a save stays marked as unsaved', async (t) => {
    const file = await openNotebook(t, 'edited');
    await lab.type('mine', '// first');
    const request = await startSave(file);
    await lab.type('mine', '// second');
    await request.fallback();
    await untilSaved();
    assert.deepEqual([course.cells(file).mine, await isDirty()], ['// first', true]);

    await requestSave();
    await untilSaved();
    assert.deepEqual([course.cells(file).mine, await isDirty()], ['// second', false]);
  });

  test('a save that overlaps another raises no dialog, and the later text wins', async (t) => {
    const file = await openNotebook(t, 'overlapping');
    await lab.type('mine', '// first');
    const request = await startSave(file);
    const response = await request.fetch(); // The file has changed, but JupyterLab hasn't been told.
    await lab.type('mine', '// second');
    await requestSave();
    // This request takes the same path as the second save's, if that save doesn't wait.
    await lab.page.evaluate((path) => window.jupyterapp.serviceManager.contents.get(path), file);
    await request.fulfill({ response });
    await untilSaved();
    assert.deepEqual([course.cells(file).mine, await isDirty()], ['// second', false]);
  });

  test('a failed save shows its error, keeps the edit, and can be repeated', async (t) => {
    const file = await openNotebook(t, 'failed');
    await lab.type('mine', '// first');
    const request = await startSave(file);
    await request.fulfill({ status: 500, json: { message: 'No space left on device' } });
    await untilSaved();
    assert.match(await banner().innerText(), /No space left on device.*save again/);
    assert.deepEqual([course.cells(file).mine, await isDirty()], ['// empty', true]);

    await requestSave();
    await untilSaved();
    assert.deepEqual([course.cells(file).mine, await isDirty()], ['// first', false]);
    assert.equal(await banner().count(), 0);
  });

  for (const [answer, expected] of [
    ['Discard', '// empty'],
    ['Save', '// second'],
  ] as const) {
    test(`closing a tab with ${answer} as a save begins raises no error`, async (t) => {
      const file = await openNotebook(t, answer);
      await lab.type('mine', '// first');
      const request = await startSave(file, 'GET');
      await lab.type('mine', '// second');
      await closeTab(answer);
      if (answer === 'Discard') await untilClosed();
      await request.fallback();
      await untilSaved();
      await untilClosed();
      assert.equal(course.cells(file).mine, expected);
    });
  }

  test('closing a tab with Save leaves it open if that save fails', async (t) => {
    const file = await openNotebook(t, 'closed');
    await lab.type('mine', '// first');
    await lab.page.route(`**/api/contents/${file}?*`, (route) => route.abort());
    await closeTab('Save');
    await banner().getByText("can't be reached").waitFor();
    assert.equal(await isDirty(), true);
  });

  test('the server rejects a write if the file has changed since the save checked it', async (t) => {
    const file = await openNotebook(t, 'overtaken');
    await lab.type('mine', '// mine');
    const request = await startSave(file);
    course.edit(file, { mine: '// theirs' });
    await request.fallback();
    await untilSaved();
    const copy = course.keptIn('notebooks').find((path) => path.includes('overtaken'));
    assert.equal(course.cells(file).mine, '// theirs');
    assert.equal(course.cells(copy!).mine, '// mine');
  });

  for (const name of ['Load the version on disk', "Keep this tab's version"]) {
    test(`at 200% zoom, a conflict leaves room for the cells, and Enter on "${name}" returns to them`, async (t) => {
      const file = await openNotebook(t, name.slice(0, 4));
      await lab.type('mine', '// mine');
      course.edit(file, { mine: '// theirs' });
      await requestSave();
      await untilSaved();
      await lab.page.setViewportSize({ width: 640, height: 360 });
      t.after(() => lab.page.setViewportSize(DESKTOP));
      await lab.untilStill(lab.page.locator('.jp-NotebookPanel'));
      const cells = await lab.page.locator('.jp-WindowedPanel-outer').boundingBox();
      await banner().getByRole('button', { name }).press('Enter');
      await lab.page.getByText(`is kept as ${file.replace('.ipynb', '')}`).waitFor();
      await lab.untilStill(lab.page.locator('.jp-NotebookPanel'));
      const focused = await lab.page.locator('.jp-Cell.jp-mod-active:focus-within').count();
      assert.deepEqual({ hasRoom: cells!.height > 100, focused }, { hasRoom: true, focused: 1 });
    });
  }

  test('of several simultaneous writes that expect one version, only one succeeds', async (t) => {
    const file = await openNotebook(t, 'simultaneous');
    const successes = await lab.page.evaluate(async (path) => {
      const { contents } = window.jupyterapp.serviceManager;
      const { content, hash } = await contents.get(path, { content: true, hash: true });
      const writes = ['a', 'b', 'c', 'd', 'e'].map((source) => {
        const cells = [{ ...content.cells[0], source }];
        const model = { type: 'notebook', format: 'json', content: { ...content, cells } };
        return contents.save(path, { ...model, expected_hash: hash }).then(() => source);
      });
      return (await Promise.allSettled(writes)).flatMap((write: any) => write.value ?? []);
    }, file);
    assert.deepEqual(successes, [course.cells(file).mine]);
  });
});
