import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { CURRENT_RELEASE, needsHistory } from '../../../test/release';
import { checksOf, progressOf } from '../../jupyterlab/lease-lab/panel/progress.mjs';
import { textOf } from '../../test/scratch';
import { assertFullMarks, cloneReleaseWithAnswers, exercises } from './solved-release';

test("the latest release's own updater keeps a learner's passes and marks", needsHistory, (t) => {
  const mine = cloneReleaseWithAnswers(t, CURRENT_RELEASE);
  const read = (file: string) => JSON.parse(mine.read(file));
  // A solution has the verdicts that its release's kernel saved for these answers.
  for (const { file, solution } of exercises) {
    const [notebook, { cells: solved }] = [file, solution!].map(read);
    for (const cell of notebook.cells) {
      cell.outputs &&= solved.find(({ id }: any) => id === cell.id)?.outputs ?? [];
    }
    mine.write({ [file]: textOf(notebook) });
  }

  assert.match(mine.npm('update'), /The course is updated/);
  assert.equal(mine.sh('git rev-parse HEAD'), mine.at('../course').sh('git rev-parse HEAD'));
  assert.deepEqual(mine.keptIn('exercises'), []);
  for (const entry of exercises) {
    const { cells } = read(entry.file);
    const checks = checksOf(entry, cells);
    assert.equal(progressOf(checks, cells).passed, checks.length, entry.file);
  }
  assertFullMarks(
    mine.run('node', resolve('lib/dist/course/commands/grade.js'), '--json', 'exercises'),
  );
});
