// Where the course's files are. Usually the library and the learner's notebooks share one directory,
// but a copy of the notebooks may link to a library that is installed somewhere else.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** The directory that contains this library's `lib`, `data`, `node_modules` and `.venv`. */
export const LIBRARY_ROOT = resolve(__dirname, '../..'); // This file runs in lib/dist.

/**
 * Returns the directory that contains the learner's own notebooks. A command runs in that directory,
 * and a kernel runs one level below it. From anywhere else, the result is `LIBRARY_ROOT`.
 */
export function findWorkingCopy(): string {
  const isCourse = (directory: string): boolean =>
    ['exercises', 'lib'].every((name) => existsSync(join(directory, name)));
  return [resolve('.'), resolve('..')].find(isCourse) ?? LIBRARY_ROOT;
}
