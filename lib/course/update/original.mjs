// A course from `init` or from a zip has no git history, so it keeps a copy of itself as it was shipped.
// That copy is the base of an update, and `reset` restores notebooks from it.
import { existsSync, mkdirSync, mkdtempSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { readCourse, readFiles, STATE, writeFile, writeFiles } from './files.mjs';
import { tryGit } from './git.mjs';
import { isUnedited, parseNotebook } from './notebook.mjs';
import { NO_SOURCE, readSource } from './source.mjs';

/** @import { Files } from './files.mjs' */

/** The directory that holds the copy of the course as it was shipped. */
export const ORIGINAL = `${STATE}/original`;

/** Every release has this file, so it shows whether a commit has the course. */
export const COURSE_MARKER = 'lib/course/run.mjs';

/**
 * Returns whether a course has a git history to update from.
 *
 * @param {string} cwd The course's directory.
 * @returns {boolean}
 */
export function isClone(cwd = '.') {
  if (existsSync(join(cwd, ORIGINAL)) || !existsSync(join(cwd, '.git'))) return false;
  // A zip in which somebody has run `git init` has no commit yet.
  return tryGit(['rev-list', '-1', '--all'], { cwd }) !== '';
}

/**
 * Makes the copy if the course needs one and doesn't have it yet. In a zip, the first command does this.
 */
export function keepOriginal() {
  if (existsSync(ORIGINAL)) return;
  // No copy is made if HEAD has the course. If git refuses to read the repository, `tryGit` returns
  // `undefined`. No copy is made then either, because a clone with a copy is treated as a zip.
  if (isClone() && tryGit(['ls-tree', 'HEAD', COURSE_MARKER]) !== '') return;
  // An unfinished pull may be adding the course, although HEAD doesn't have it yet.
  if (isClone() && tryGit(['ls-tree', 'MERGE_HEAD', COURSE_MARKER])) return;
  mkdirSync(STATE, { recursive: true });
  const partial = mkdtempSync(`${ORIGINAL}-`);
  writeFiles(partial, withoutPossibleEdits(readCourse('.')));
  renameSync(partial, ORIGINAL);
}

/**
 * Reads the newer course from a source, and returns the releases to merge in a course without
 * history.
 *
 * @param {string | undefined} source
 * @returns {import('./update.mjs').Releases}
 */
export function releasesOfCopy(source) {
  keepOriginal();
  if (!source) throw new Error(NO_SOURCE);
  const base = readFiles(ORIGINAL);
  const theirs = readSource(source);
  const record = () => {
    for (const path of new Set([...base.keys(), ...theirs.keys()])) {
      writeFile(join(ORIGINAL, path), theirs.get(path));
    }
  };
  return { base, theirs, record, source };
}

/**
 * Returns the files that can be taken for the shipped ones. If an edited file were taken for the
 * original, the next update would overwrite the edit. A notebook's checksum shows whether it was
 * edited. Data files have no checksum, and lessons ask the learner to change them, so they are all
 * left out.
 *
 * @param {Files} files
 * @returns {Files}
 */
export function withoutPossibleEdits(files) {
  const unedited = [...files].filter(([path, file]) => {
    if (!path.endsWith('.ipynb')) return !path.startsWith('data/');
    const notebook = parseNotebook(file);
    return notebook && isUnedited(notebook);
  });
  return new Map(unedited);
}
