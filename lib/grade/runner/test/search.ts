import assert from 'node:assert/strict';
import test, { type TestContext } from 'node:test';
import type { Needs } from '../../../test/needs';
import { EXERCISES } from '../cells';
import { findSubmissions } from '../find/find-submissions';
import { parseNotebook } from '../read-notebook';
import { directoryWith, exercise1, type Files } from './fixtures';

/** Searches a directory with these files for submissions, and summarises what was found. */
export async function search(t: TestContext, files: Files, change = (_directory: string) => {}) {
  const directory = directoryWith(t, files);
  const scratch = directoryWith(t, {});
  change(directory);
  const { found, leftOut } = await findSubmissions([{ path: directory, label: '.' }], scratch);
  return {
    scratch,
    rows: found.map((each) =>
      'error' in each ? `${each.notebook}: ${each.error}` : each.notebook,
    ),
    leftOut: leftOut.map(({ label, reason }) => `${label}: ${reason}`),
    warned: found.filter((each) => 'warning' in each).map(({ notebook }) => notebook),
    staged: found.flatMap((each) => ('error' in each ? [] : each.directory)),
  };
}

/** Adds the tests that tell one version's solutions from its exercises. */
export function testRecognition(
  version: string,
  read: (file: string) => string,
  needs: Needs,
): void {
  test(`every solution of ${version} is recognised without its metadata`, needs, async (t) => {
    for (const exercise of EXERCISES) {
      const { cells } = parseNotebook(read(exercise.solution!));
      const stripped = JSON.stringify({ cells: cells.map((cell) => ({ ...cell, metadata: {} })) });
      const { leftOut } = await search(t, {
        'exercises/a.ipynb': exercise1(),
        'solutions/a.ipynb': stripped,
      });
      assert.deepEqual(leftOut, ["solutions: the course's solutions"], exercise.number);
    }
  });

  test(`no exercise of ${version} is taken for a solution`, needs, async (t) => {
    const files = EXERCISES.map(({ file }) => [file, read(file)]);
    const { staged, warned } = await search(t, Object.fromEntries(files));
    assert.deepEqual([staged.length, warned], [4, []]);
  });
}
