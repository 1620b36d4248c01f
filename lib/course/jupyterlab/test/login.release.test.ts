import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { needsBrowser } from '../../../test/needs';
import { Directory, notebookOf, textOf } from '../../test/scratch';
import { JupyterLab } from './jupyterlab';
import { LAPTOP, Learner } from './learner';

describe('a restart that ends the login', needsBrowser, () => {
  const lab = new JupyterLab();
  const learner = new Learner(lab);
  const course = new Directory(lab.folder);
  before(() => lab.start(undefined, LAPTOP));
  after(() => lab.stop());

  test("saving resumes if the learner follows the banner's advice", async () => {
    const banner = learner.notebook.getByRole('alert');
    const untilAdvised = (text: string) =>
      learner.until(`the banner says ${text}`, () => banner.getByText(text).isVisible());
    const metadata = { kernelspec: { name: 'tslab', display_name: 'TypeScript' } };
    course.write({ 'a.ipynb': textOf({ ...notebookOf({ mine: '' }), metadata }) });
    // If the server stops while JupyterLab is still opening the address's directory, a dialog appears.
    await lab.page
      .locator('.jp-DirListing-item', { hasText: 'monday.csv' })
      .waitFor({ state: 'attached' });
    await lab.open('a.ipynb');
    await lab.interruptServer(async () => {
      await lab.type('mine', '// unsaved');
      await untilAdvised(`npm start -- --port ${new URL(lab.page.url()).port}`);
      // On a disk without permissions, each start has a new directory for Jupyter's secrets.
      lab.env.JUPYTER_RUNTIME_DIR = join(lab.folder, '.venv/other-runtime');
    });
    await untilAdvised('open the address that "npm start" printed');
    await lab.openWindow();
    await banner.waitFor({ state: 'detached' });
    assert.equal(course.cells('a.ipynb').mine, '// unsaved');
  });
});
