// Saves notebooks that the real jupytext has paired with a text file.
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { needsBrowser } from '../../../../test/needs';
import { Directory, notebookOf, textOf } from '../../../test/scratch';
import { AS_ON_A_HUB, JupyterLab } from '../jupyterlab';

const PACKAGES = [
  'jupytext==1.19.8',
  'markdown-it-py==4.4.0',
  'mdit-py-plugins==0.8.0',
  'mdurl==0.1.2',
];
const METADATA = {
  kernelspec: { name: 'tslab', display_name: 'TypeScript', language: 'typescript' },
  jupytext: { formats: 'ipynb,md' },
};

for (const [server, options] of [
  ["the course's server", undefined],
  ["a hub's server", AS_ON_A_HUB],
] as const) {
  describe(`jupytext on ${server}`, needsBrowser, () => {
    const lab = new JupyterLab(options);
    const course = new Directory(lab.folder);
    const banner = () => lab.page.locator('.lease-lab-banner:visible');
    const copiesOf = (name: string) => course.keptIn('.').filter((path) => path.startsWith(name));
    before(async () => {
      lab.install(...PACKAGES);
      await lab.start();
      await lab.command('docmanager:toggle-autosave'); // Only the tests' own saves may take place.
    });
    after(() => lab.stop());

    async function save(text: string): Promise<void> {
      await lab.type('mine', text);
      await lab.page.evaluate('jupyterapp.shell.currentWidget.context.save().catch(() => {})');
    }

    async function openPair(name: string): Promise<void> {
      course.write({
        [`${name}.ipynb`]: textOf({ ...notebookOf({ mine: '' }), metadata: METADATA }),
      });
      await lab.open(`${name}.ipynb`);
      await save('// first');
    }

    for (const type of ['ipynb', 'md']) {
      test(`a pair saves after its .${type} file has been reopened`, async () => {
        const name = `reopened-${type}`;
        await openPair(name);
        await lab.close();
        const args = JSON.stringify({ path: `${name}.${type}`, factory: 'Notebook' });
        await lab.page.evaluate(`void jupyterapp.commands.execute('docmanager:open', ${args})`);
        await lab.untilAt(`${name}.${type}`);
        for (const text of ['// second\n\n', '// third']) await save(text);
        assert.deepEqual(copiesOf(name), []);
        assert.equal(course.cells(`${name}.ipynb`).mine, '// third');
        assert.match(course.read(`${name}.md`), /third/);
        await lab.close();
      });

      test(`an outside change to the .${type} file is a conflict, and is kept`, async () => {
        const name = `changed-${type}`;
        const file = `${name}.${type}`;
        await openPair(name);
        course.write({ [file]: course.read(file).replace('first', 'theirs') });
        await save('// mine');
        assert.match(course.read(file), /theirs/);
        await banner().getByText("Keep this tab's version").click();
        await banner().waitFor({ state: 'detached' });
        assert.match(course.read(file), /\/\/ mine/);
        assert.ok(copiesOf(name).some((copy) => course.read(copy).includes('theirs')));
        await lab.close();
      });
    }
  });
}
