import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { SAMPLE } from '../../../test/lessons/sample';
import { needsBrowser } from '../../../test/needs';
import { notebookOf, textOf } from '../../test/scratch';
import { JupyterLab } from './jupyterlab';
import { picturesIn, read, testLesson } from './jupyterlab-lesson';

const lab = new JupyterLab();
before(() => needsBrowser.skip || lab.start());
after(() => lab.stop());

for (const { kind, number } of SAMPLE) {
  if (kind === 'lesson') testLesson(lab, number, 'JupyterLab Dark');
}

test('plain tslab is offered second, and shows the pictures and charts', needsBrowser, async () => {
  assert.deepEqual(await lab.kernels(), { preferred: 'tslab', all: ['plain-tslab', 'tslab'] });
  const lesson = 'notebooks/02-a-lease.ipynb';
  const pictures = picturesIn(read(join(lab.folder, lesson)));
  await lab.open(lesson);
  await lab.changeKernel('plain-tslab');
  await lab.runAndSave();
  await lab.draws(pictures);
  await lab.close();
  assert.match(readFileSync(join(lab.folder, lesson), 'utf8'), /"name": "plain-tslab"/);
});

const EXERCISE = 'exercises/1-what-the-storage-refused.ipynb';
const SOLUTION = 'solutions/1-what-the-storage-refused.ipynb';
const GRADE_CELL = 'ts-import-grade-from-lib-await-grade-1';

test(
  'neither a check nor the grade uses an earlier version of an answer',
  needsBrowser,
  async () => {
    const answer = 'ts-answer';
    const check = 'ts-check-1-5-myordering';
    const right = "const myOrdering = 'APABBAB';";
    await lab.open(EXERCISE);
    await lab.run('ts-import-type-accountstorage-check-notatte');
    await lab.type(answer, right);
    await lab.run(answer);
    assert.match(await lab.run(check), /^✓ Right\./);

    await lab.type(answer, "const myOrdering: number = 'APABBAB';");
    await lab.run(answer);
    assert.match(await lab.run(check), /it defines `myOrdering`[^]*TS2322/);

    await lab.type(answer, right);
    await lab.run(answer);
    // The check mustn't depend on a save, which may be slow or turned off.
    await lab.command('docmanager:toggle-autosave');
    await lab.type(answer, "const myOrdering = 'AB';");
    assert.match(await lab.run(check), /✗ Not yet\./);
    await lab.command('docmanager:toggle-autosave');

    await lab.select(answer);
    await lab.command('notebook:delete-cell');
    assert.match(await lab.run(check), /^The definition of myOrdering has been .* deleted/);

    // This answer is neither run nor saved by hand.
    await lab.type('ts--2', "const refutation = 'AAAPBBBBA';");
    await lab.open(SOLUTION);
    assert.match(await lab.run(GRADE_CELL), /1\.7 .*✓ passed/);
    await lab.close();
    await lab.open(EXERCISE);
    await lab.close();
  },
);

test(
  'the answers of a solution stay folded until their button is clicked',
  needsBrowser,
  async () => {
    await lab.open(SOLUTION);
    await lab.run(GRADE_CELL);
    const { folded } = await lab.cellIds();
    assert.ok(folded.includes('ts-answer'));
    while ((await lab.cellIds()).selected !== 'md-done') await lab.pressShiftEnter();
    assert.deepEqual((await lab.cellIds()).folded, folded, 'after Shift+Enter');

    for (const command of [
      'notebook:run-cell-and-select-next',
      'runmenu:run',
      'notebook:run-all-cells',
    ]) {
      await lab.select('md-1-1-scenario-1');
      await lab.command(command);
      assert.deepEqual((await lab.cellIds()).folded, folded, command);
    }
    await lab.unfoldFirst();
    assert.deepEqual((await lab.cellIds()).folded, folded.slice(2));
    await lab.close();
  },
);

const markdown = (id: string, source: string) => ({
  id,
  cell_type: 'markdown',
  source,
  metadata: {},
});

function code(id: string, isFolded: boolean) {
  const outputs = [{ output_type: 'stream', name: 'stdout', text: `Saved ${id} result` }];
  const metadata = isFolded ? { jupyter: { outputs_hidden: true } } : {};
  return { id, cell_type: 'code', source: '6 * 7', outputs, metadata, execution_count: null };
}

/**
 * Opens a new notebook with two predictions and an ordinary cell, followed by a long text. The learner
 * has added a cell below each of them.
 */
async function openPredictions(name: string): Promise<void> {
  const cells = [
    ...['first', 'second', 'ordinary'].flatMap((id) => [
      code(id, id !== 'ordinary'),
      id === 'first' ? markdown(randomUUID(), 'My note.') : code(randomUUID(), false),
      markdown(`after-${id}`, `The ${id} explanation.\n\n${`More about ${id}.\n\n`.repeat(30)}`),
    ]),
    ...Array.from({ length: 10 }, (_, i) => markdown(`filler-${i}`, 'Filler.\n\n'.repeat(30))),
  ];
  await openNew(name, cells);
}

async function openNew(name: string, cells: object[]): Promise<void> {
  const metadata = { kernelspec: { name: 'tslab', display_name: 'TypeScript' } };
  const notebook = { cells, metadata, nbformat: 4, nbformat_minor: 5 };
  writeFileSync(join(lab.folder, 'notebooks', name), JSON.stringify(notebook));
  await lab.open(`notebooks/${name}`);
}

test(
  'Enter indents by two spaces, and code in a text cell has the same size',
  needsBrowser,
  async () => {
    const block = '```ts\n6 * 7;\n```';
    const text = `${block}\n\n<details><summary>Show our answer</summary>\n\n${block}\n\n</details>`;
    await openNew('code.ipynb', [code('code', false), markdown('text', text)]);
    await lab.type('code', 'if (true) {');
    const notebook = lab.page.locator('.jp-NotebookPanel:not(.lm-mod-hidden)');
    // The editor indents only after it has loaded the language, which also highlights the keyword.
    await notebook.locator('.cm-line span', { hasText: 'if' }).waitFor();
    await lab.page.keyboard.press('Enter');
    const line = notebook.locator('.jp-CodeCell .cm-line').nth(1);
    const blocks = notebook.locator('.jp-RenderedMarkdown pre code');
    await blocks.nth(1).waitFor({ state: 'attached' });
    const sizes = await line
      .or(blocks)
      .evaluateAll((all) => all.map((each) => getComputedStyle(each).fontSize));
    assert.deepEqual(
      { indent: await line.textContent(), sizes },
      { indent: '  ', sizes: ['13px', '13px', '13px'] },
    );
    await lab.close();
  },
);

/** A reload may restore a notebook that was closed just before it, so this looks only in the current one. */
const explanation = (id: string) =>
  lab.page.locator('.jp-NotebookPanel:not(.lm-mod-hidden) p', {
    hasText: `The ${id} explanation.`,
  });

async function isExplained(id: string): Promise<boolean> {
  await explanation(id).waitFor({ state: 'attached' });
  return explanation(id).isVisible();
}

test("a prediction's explanation appears with its result", needsBrowser, async () => {
  await openPredictions('predictions.ipynb');
  await lab.select('ordinary');
  await lab.command('notebook:hide-cell-outputs');
  const all = () => Promise.all(['first', 'second', 'ordinary'].map(isExplained));
  assert.deepEqual(await all(), [false, false, true]);
  assert.ok(await lab.page.locator('p', { hasText: 'More about first.' }).first().isVisible());

  await lab.page.locator('.jp-OutputPlaceholder .jp-Placeholder-content:visible').nth(1).click();
  await lab.page.getByText('Saved second result').waitFor();
  assert.deepEqual(await all(), [false, true, true]);
  assert.equal(await lab.run('first'), '42');
  assert.deepEqual(await all(), [true, true, true]);
  await lab.close();
});

test(
  'an explanation stays hidden while its cell is out of view or moved',
  needsBrowser,
  async (t) => {
    const viewport = lab.page.viewportSize()!;
    t.after(() => lab.page.setViewportSize(viewport));
    await lab.page.setViewportSize({ ...viewport, height: 700 });
    // In this mode, the default of earlier versions of JupyterLab 4, cells out of view are detached.
    await lab.useNotebookSettings({ windowingMode: 'full' });
    t.after(() => lab.useNotebookSettings({}));
    await openPredictions('windowed.ipynb');
    for (const id of ['filler-9', 'after-ordinary', 'after-second']) await lab.scrollTo(id);
    assert.equal(await isExplained('second'), false);

    await lab.select('second');
    await lab.command('notebook:move-cell-up');
    await lab.scrollTo('after-second');
    assert.equal(await isExplained('second'), false);
    await lab.select('second');
    await lab.command('notebook:delete-cell');
    await lab.scrollTo('after-second');
    assert.equal(await isExplained('second'), true);
    await lab.close();
  },
);

test('the tabs of an exercise and its solution differ', needsBrowser, async () => {
  await lab.open(EXERCISE);
  await lab.open(SOLUTION);
  // An earlier test may have left either tab open, so each is found by its path and not its place.
  const prefixOf = (path: string) =>
    lab.page
      .locator(`.lm-TabBar-tab[title*="${path}"] .lm-TabBar-tabLabel`)
      .evaluate((label) => getComputedStyle(label, '::before').content);
  assert.equal(await prefixOf(EXERCISE), 'none');
  assert.equal(await prefixOf(SOLUTION), '"Solution: "');
  await lab.close();
  await lab.open(EXERCISE);
  await lab.close();
});

test('File > Download includes an edit that was made a moment ago', needsBrowser, async () => {
  const metadata = { kernelspec: { name: 'tslab', display_name: 'TypeScript' } };
  const notebook = { ...notebookOf({ mine: '' }), metadata };
  writeFileSync(join(lab.folder, 'download.ipynb'), textOf(notebook));
  await lab.open('download.ipynb');
  await lab.type('mine', '// This is my latest edit.');
  const [download] = await Promise.all([
    lab.page.waitForEvent('download'),
    lab.command('docmanager:download'),
  ]);
  assert.ok(readFileSync(await download.path(), 'utf8').includes('my latest edit'));
  await lab.close();
});

test(
  "the login page asks for the token, and doesn't offer to set a password",
  needsBrowser,
  async () => {
    const response = await fetch(new URL('/login', lab.page.url()));
    const html = await response.text();
    assert.ok(html.includes('Token authentication is enabled'));
    assert.ok(!html.includes('new_password'));
  },
);
