// The course mustn't break a hub that has an old JupyterLab, whether or not it gets the extensions.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { manifest } from '../../../manifest';
import { needsBrowser } from '../../../test/needs';
import { AS_ON_A_HUB, JupyterLab } from '../../jupyterlab/test/jupyterlab';
import { Learner } from '../../jupyterlab/test/learner';
import { Directory, notebookOf, textOf } from '../../test/scratch';

const LESSON = manifest[0].file;
const FOREIGN = 'statistics.ipynb';

for (const [version, hasExtensions] of [
  ['4.0.13', false],
  ['4.2.0', true],
] as const) {
  describe(`JupyterLab ${version}`, needsBrowser, () => {
    const lab = new JupyterLab(AS_ON_A_HUB);
    const learner = new Learner(lab);
    const course = new Directory(lab.folder);
    before(async () => {
      lab.env.JUPYTERLAB_DIR = `${lab.install(`jupyterlab==${version}`)}/share/jupyter/lab`;
      await lab.start();
      assert.equal(await lab.page.evaluate('jupyterapp.version'), version);
      const metadata = { kernelspec: { name: 'python3', display_name: 'Python' } };
      course.write({ [FOREIGN]: textOf({ ...notebookOf({}), metadata }) });
    });
    after(() => lab.stop());

    for (const [file, isExtended] of [
      [FOREIGN, false],
      [LESSON, hasExtensions],
    ] as const) {
      test(`${file} opens, runs and saves ${isExtended ? 'with' : 'without'} the extensions`, async () => {
        const notebook = JSON.parse(course.read(file));
        notebook.cells.unshift(...notebookOf({ mine: '' }).cells);
        course.write({ [file]: textOf(notebook) });
        await lab.open(file);
        for (const factor of [6, 7]) {
          await lab.type('mine', `${factor} * 7`);
          assert.match(await lab.run('mine'), new RegExp(`${factor * 7}`));
          if (!isExtended) await lab.command('docmanager:save');
          await learner.until('the edit is saved', () =>
            course.read(file).includes(`${factor} * 7`),
          );
        }
        const ours = lab.page.locator('.lease-lab-notebook, .jp-Notebook [class*="lease-lab-"]');
        assert.equal((await ours.count()) > 0, isExtended);
        assert.deepEqual(
          await lab.page.locator('.jp-Dialog, .lease-lab-banner').allInnerTexts(),
          [],
        );
        await lab.close();
      });
    }
  });
}
