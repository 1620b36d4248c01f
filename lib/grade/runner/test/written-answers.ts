import assert from 'node:assert/strict';
import test from 'node:test';
import type { Needs } from '../../../test/needs';
import { EXERCISES } from '../cells';
import { type NotebookCell, parseNotebook, sourceOf } from '../read-notebook';
import { writtenAnswersIn } from '../run/written-answer';

const markdown = (source: string, id = 'f81d4fae'): NotebookCell => ({
  cell_type: 'markdown',
  id,
  source,
});

/** Each edit gets the cells and the position of the placeholder, and is followed by its answer. */
const EDITS: [string, (cells: NotebookCell[], at: number) => unknown, string | null][] = [
  ['untouched', () => {}, null],
  ['emptied', (cells, at) => (cells[at].source = ' \n'), null],
  ['deleted', (cells, at) => cells.splice(at, 1), null],
  ['replaced', (cells, at) => (cells[at].source = ['One.\n', 'Two.']), 'One.\nTwo.'],
  ['appended', (cells, at) => (cells[at].source += '\n\nMine.'), 'Mine.'],
  [
    'typed below the question',
    (cells, at) => (cells[at - 1].source = `${sourceOf(cells[at - 1])}\n\nMine.`),
    'Mine.',
  ],
  [
    'added below',
    (cells, at) => cells.splice(at + 1, 0, markdown('## 2.3\nMine.')),
    '## 2.3\nMine.',
  ],
  ['added below the list', (cells, at) => cells.splice(at + 2, 0, markdown('Mine.')), 'Mine.'],
  ['added to 2.4', (cells, at) => cells.splice(at + 3, 0, markdown('A remark.')), null],
  [
    'added as code',
    (cells, at) => cells.splice(at + 1, 0, { ...markdown('// Mine.'), cell_type: 'code' }),
    '// Mine.',
  ],
  [
    'in two cells, after an update',
    (cells, at) =>
      cells.splice(
        at,
        1,
        markdown('**An update changed the next cell.**', 'update-1'),
        markdown('One.', 'md-answer'),
        markdown('Two.'),
      ),
    'One.\n\nTwo.',
  ],
  ['huge', (cells, at) => (cells[at].source = 'x'.repeat(9_000)), `${'x'.repeat(4_999)}…`],
];

/** Adds the test that the written answer is found after each edit of one format's exercise. */
export function testWrittenAnswers(
  format: number,
  read: (file: string) => string,
  needs: Needs,
): void {
  test(`the answer to 2.3 is found in format ${format}, with or without cell ids`, needs, () => {
    for (const [name, edit, expected] of EDITS) {
      const notebook = parseNotebook(read(EXERCISES[1].file));
      edit(
        notebook.cells,
        notebook.cells.findIndex(({ id }) => id === 'md-answer'),
      );
      const withoutIds = notebook.cells.map((cell) => ({
        type: cell.cell_type,
        source: sourceOf(cell),
      }));
      const withIds = withoutIds.map((cell, index) => ({ ...cell, id: notebook.cells[index].id }));
      for (const cells of [withIds, withoutIds]) {
        const writtenAnswers = writtenAnswersIn(cells, [EXERCISES[1]]);
        assert.deepEqual(writtenAnswers, [{ id: '2.3', text: expected }], name);
      }
    }
  });
}
