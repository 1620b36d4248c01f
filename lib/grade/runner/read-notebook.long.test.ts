import assert from 'node:assert/strict';
import test from 'node:test';
import { FORMAT_1, FORMAT_2, needsHistory, released } from '../../test/release';
import { EXERCISES } from './cells';
import { formatOf, parseNotebook, sourceOf } from './read-notebook';
import { notebookOf } from './test/fixtures';

test('formats 1 and 2 are told apart, also without cell ids and metadata', needsHistory, () => {
  for (const [commit, format] of [
    [FORMAT_1, 1],
    [FORMAT_2, 2],
  ] as const) {
    for (const file of EXERCISES.flatMap((each) => [each.file, each.solution!])) {
      const notebook = parseNotebook(released(commit, file));
      const solved = notebook.cells.map((cell) => sourceOf(cell).replaceAll('notAttempted<', ''));
      assert.equal(formatOf(notebook), format, file);
      assert.equal(formatOf(parseNotebook(notebookOf(...solved))), format, file);
    }
  }
});
