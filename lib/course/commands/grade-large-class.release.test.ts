import assert from 'node:assert/strict';
import test from 'node:test';
import { EXERCISES } from '../../grade/runner/cells';
import { directoryWith, runGrade } from '../../grade/runner/test/fixtures';
import { shipped } from '../../test/shipped';

test('a class may be larger than the heap of its grader', (t) => {
  const notebook = JSON.parse(shipped(EXERCISES[0].file));
  notebook.cells.push({ cell_type: 'markdown', source: 'x'.repeat(2_500_000) });
  const directory = directoryWith(t, { 'a.ipynb': JSON.stringify(notebook) });
  const env = { NODE_OPTIONS: '--max-old-space-size=40' };
  const { stderr } = runGrade(directory, ['--csv', '--jobs=2', ...Array(30).fill('a.ipynb')], {
    env,
  });
  assert.match(stderr, /30 graded, 0 not graded/);
});
