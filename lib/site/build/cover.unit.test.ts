import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { NotebookCell } from '../../grade/runner/read-notebook';
import { manifest } from '../../manifest';
import { Links } from './links';
import { cellsOf, type Notebook } from './notebook';
import { notebookPage } from './notebook-page';

const TASK: NotebookCell = { id: 'ts-task-sum', cell_type: 'code', source: '1' };
const OTHER: NotebookCell = { ...TASK, id: 'ts-sum' };
const PUZZLE: NotebookCell = { ...OTHER, metadata: { lease_lab: { level: { name: 'sum' } } } };
const FOLD = '<details><summary>Show it</summary>\n\nAnswer.\n\n</details>\n';

/** Returns the words that are covered on a page with a code cell and some Markdown cells. */
async function coveredAfter(code: NotebookCell, ...texts: string[]): Promise<string | undefined> {
  const markdown = texts.map((source) => ({ cell_type: 'markdown', source }));
  const cells = cellsOf({ cells: [code, ...markdown] });
  const notebook: Notebook = { entry: manifest[0], kind: 'lesson', name: 'a', title: 'A', cells };
  const around = { course: [notebook], links: new Links([]), postgresSize: '' };
  const { body } = await notebookPage(notebook, around);
  const html = /<b>Continue<.*?<\/summary>(.*?)<\/div><\/details>/s.exec(body)?.[1];
  return html?.replace(/(<[^>]*>|\s)+/g, ' ').trim();
}

test('the text from the first run of folds to the next heading or cell is covered', async () => {
  assert.equal(await coveredAfter(TASK, `${FOLD}\nOne.\n\n- Two.\n\n### Next\n\nNo.`), 'One. Two.');
  assert.equal(await coveredAfter(PUZZLE, `Fix it.\n\n${FOLD}${FOLD}\nOne.`, 'No.'), 'One.');
  assert.equal(await coveredAfter(TASK, `${FOLD}\nOne.\n\n${FOLD}`), 'One. Show it Answer.');
});

test("a prediction's own text is covered only if its cell has the tag", async () => {
  const prediction = { id: 'md-predict', cell_type: 'markdown', source: `Why?\n\n${FOLD}\nOne.` };
  const metadata = { tags: ['covers-explanation'] };
  assert.equal(await coveredAfter({ ...prediction, metadata }, `${FOLD}\nNo.`), 'One.');
  assert.equal(await coveredAfter(prediction), undefined);
});

test('only a heading outside the folds and the code ends an explanation', async () => {
  const fold = FOLD.replace('Answer.', '## Answer');
  assert.equal(await coveredAfter(TASK, `${fold}\n~~~sh\n# One.\n~~~\n\nTwo.`), '# One. Two.');
});

test('there is no control without a task or a puzzle, a fold and an explanation', async () => {
  assert.equal(await coveredAfter(OTHER, `${FOLD}\nText.`), undefined);
  assert.equal(await coveredAfter(TASK), undefined);
  for (const text of [
    'Text.',
    FOLD,
    `${FOLD}\n<!-- A comment. -->`,
    `${FOLD}\n## Next\n\nText.`,
    `## Next\n\n${FOLD}\nText.`,
  ]) {
    assert.equal(await coveredAfter(TASK, text, 'Later.'), undefined, text);
  }
});
