// The notebooks and data files as the course shipped them. A test reads these instead of the saved
// files, which a learner may have solved, run, damaged or committed. course/shipped.py records them.
// `npm run make` updates that record, and a long test fails if a notebook that is staged in git doesn't
// match it. A test is skipped if its shipped notebook is missing. Some long tests read the working tree.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import memoize from 'lodash/memoize';
import { readFile, writeFile } from '../course/update/files.mjs';
import { ORIGINAL } from '../course/update/original.mjs';
import { manifest } from '../manifest';
import { LIBRARY_ROOT } from '../root';

/** The id that git gives each shipped file's content, by the file's path. */
export const SHIPPED_IDS: Record<string, string | undefined> = JSON.parse(
  readFileSync(join(LIBRARY_ROOT, 'lib/shipped.json'), 'utf8'),
);

export const NOTEBOOKS = manifest.flatMap(({ file, solution }) =>
  solution ? [file, solution] : [file],
);
export const DATA_FILES = Object.keys(SHIPPED_IDS).filter((file) => file.startsWith('data/'));

/** Returns the id that git gives a file with this content. */
export function blobId(content: Buffer): string {
  return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex');
}

/** Looks at the saved file, at the copy that a course without history keeps, and in git. */
const findShipped = memoize((file: string): Buffer | undefined => {
  const id = SHIPPED_IDS[file];
  if (!id) return undefined;
  for (const directory of ['.', ORIGINAL]) {
    const { content } = readFile(join(LIBRARY_ROOT, directory, file)) ?? {};
    if (content && blobId(content) === id) return content;
  }
  const options = { cwd: LIBRARY_ROOT, maxBuffer: Infinity };
  const { status, stdout } = spawnSync('git', ['cat-file', 'blob', id], options);
  return status === 0 ? stdout : undefined;
});

/** Returns the options for a test or a suite that reads these files, by default all the notebooks. */
export function needsShipped(files: string[] = NOTEBOOKS): { skip: string | false } {
  const lost = files.find((file) => !findShipped(file));
  if (!lost) return { skip: false };
  return {
    skip: `${lost} has changed, and its shipped version can't be found. Run the tests in a fresh copy of the course or, if you maintain the course, run \`npm run make -- NUMBER\` with the notebook's number.`,
  };
}

/** Returns the text of a shipped file. The test has to have `needsShipped` among its options. */
export function shipped(file: string): string {
  const content = findShipped(file);
  if (!content) throw new Error(String(needsShipped([file]).skip));
  return content.toString();
}

/** Writes every shipped notebook and data file that can be found into a directory. */
export function writeShipped(directory: string): void {
  for (const file of [...NOTEBOOKS, ...DATA_FILES]) {
    const content = findShipped(file);
    if (content) writeFile(join(directory, file), { content });
  }
}

/**
 * Returns a temporary course with the shipped files and this library, for code that reads the
 * notebooks from its working directory. It is removed when this process exits.
 */
export const shippedCourse = memoize((): string => {
  const course = mkdtempSync(join(tmpdir(), 'lease-lab-shipped-'));
  process.on('exit', () => rmSync(course, { recursive: true, force: true }));
  mkdirSync(join(course, 'exercises')); // The library recognises a course by this directory.
  // `make --check` compares a course without history with its original.
  for (const directory of ['.', ORIGINAL]) writeShipped(join(course, directory));
  for (const part of ['lib', 'node_modules', 'package.json', 'tsconfig.json']) {
    symlinkSync(join(LIBRARY_ROOT, part), join(course, part));
  }
  return course;
});
