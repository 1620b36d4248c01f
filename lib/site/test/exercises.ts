// Solves and grades the exercises for the tests of their pages.
import { spawnSync } from 'node:child_process';
import type { Page } from 'playwright-core';
import { type Notebook, readCourse } from '../build/notebook';

const notebooks = readCourse();
export const exercises = notebooks.filter(({ kind }) => kind === 'exercise');
export const solutionOf = ({ entry }: Notebook) =>
  notebooks.findLast((each) => each.entry === entry)!;

/** The solution's cells that the reader has to write. */
export const answersOf = (exercise: Notebook) =>
  solutionOf(exercise).cells.filter(({ id, source }) =>
    exercise.cells.some(
      (stub) => stub.id === id && stub.type !== 'markdown' && stub.source !== source,
    ),
  );

/** What `npm run grade` gives each exercise in a file. */
export function gradeInTerminal(file: string): string[] {
  const { stdout } = spawnSync(
    process.execPath,
    ['lib/dist/course/commands/grade.js', '--json', file],
    {
      encoding: 'utf8',
    },
  );
  const rows = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return rows.map(({ points, of }) => `${points} of ${of} points`);
}

export const gradeOnPage = async (page: Page) =>
  (await page.locator('.points b').innerText()).split(': ')[1];
