import { zipSync } from 'fflate';
import mapValues from 'lodash/mapValues';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { TestContext } from 'node:test';
import { LIBRARY_ROOT } from '../../../root';

export type Files = Record<string, string | Uint8Array>;

export const COMMAND = path.join(LIBRARY_ROOT, 'lib/dist/course/commands/grade.js');

/** Returns the JSON of a notebook with these code cells. */
export const notebookOf = (...sources: string[]) =>
  JSON.stringify({ cells: sources.map((source) => ({ cell_type: 'code', source })) });

/** Returns a notebook with these cells, followed by a right answer to question 1.5. */
export const exercise1 = (...sources: string[]) =>
  notebookOf(...sources, "const myOrdering = 'APABBAB';", "await check('1.5', myOrdering)");

/** Returns an uncompressed zip of these files. */
export const zipOf = (files: Files) =>
  Buffer.from(
    zipSync(
      mapValues(files, (content) => Buffer.from(content)),
      { level: 0 },
    ),
  );

/** Creates a directory with these files, which is deleted after the test, and returns its path. */
export function directoryWith(t: TestContext, files: Files): string {
  const directory = realpathSync(mkdtempSync(path.join(tmpdir(), 'a class ')));
  t.after(() => rmSync(directory, { recursive: true, force: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), content);
  }
  return directory;
}

/**
 * Runs the grade command in a directory, and returns its result. `rows` parses the output of
 * `--json`.
 */
export function runGrade(directory: string, args: string[], { command = COMMAND, env = {} } = {}) {
  const run = spawnSync(process.execPath, [command, ...args], {
    // npm runs a command in the course's root, and passes the user's directory as INIT_CWD.
    cwd: path.resolve(command, path.relative(COMMAND, LIBRARY_ROOT)),
    encoding: 'utf8',
    env: { ...process.env, INIT_CWD: directory, ...env },
  });
  return {
    ...run,
    rows: () =>
      run.stdout
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
  };
}
