// The test that a lesson has to pass in a real JupyterLab.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { manifest } from '../../../manifest';
import { needsAll, needsBrowser, needsOfNotebook } from '../../../test/needs';
import type { JupyterLab } from './jupyterlab';
import { needsShipped } from '../../../test/shipped';

/** Adds a test that opens the lesson with this number, runs it and saves it. */
export function testLesson(lab: JupyterLab, number: string, theme: string): void {
  const { file } = manifest.find((entry) => entry.number === number)!;
  const title = `${basename(file)} shows its saved results, runs, and is saved as it was, in ${theme}`;
  test(title, needsAll(needsBrowser, needsShipped([file]), needsOfNotebook(file)), async () => {
    const committed = read(join(lab.folder, file));
    await lab.useTheme(theme);
    await lab.open(file);
    await lab.draws(picturesIn(committed.filter(({ folded }) => !folded)));
    assert.deepEqual(await lab.runAndSave(), []);
    await lab.draws(picturesIn(committed));
    await lab.close();
    // Running a cell unfolds its output.
    const unfolded = committed.map((cell) => ({ ...cell, folded: false }));
    assert.deepEqual(read(join(lab.folder, file)), unfolded);
  });
}

/** The cells of a notebook, the mark of a folded output set apart. */
export function read(path: string): { folded: boolean; outputs?: object[] }[] {
  const { cells } = JSON.parse(readFileSync(path, 'utf8'));
  return cells.map(({ metadata: { jupyter, collapsed, ...metadata }, ...cell }: any) => ({
    ...cell,
    metadata,
    folded: collapsed === true || jupyter?.outputs_hidden === true,
  }));
}

export const picturesIn = (cells: { outputs?: object[] }[]) =>
  cells
    .flatMap(({ outputs = [] }) => outputs)
    .filter((output) => /<img|vnd\.vegalite/.test(JSON.stringify(output))).length;
