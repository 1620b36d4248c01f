// Decides what becomes of each file in an update, and writes the result.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { inScratchDirectory, isSame, readFile, STATE, writeFile, writeFiles } from './files.mjs';
import { mergeNotebook } from './merge-notebook.mjs';
import { fileOf, haveSameSources, isFormat1, parseNotebook } from './notebook.mjs';

/** @import { File, Files } from './files.mjs' */

/**
 * @typedef {object} Merged
 * @property {File} [file] The new content. If there is none, the file is deleted.
 * @property {File} [setAside] The learner's version, if it couldn't be merged.
 * @property {string[]} [notes] What the learner is told about the file.
 */
/** @typedef {Merged & { path: string }} Change */

const CONFLICT = /^<{7} .*\r?\n([^]*?)(?:^\|{7} [^]*?)?^={7}\r?\n([^]*?)^>{7} (.*)\r?\n?/gm;
/** Matches the label of a conflict from a stash or a rebase, in which the learner's side comes second. */
const MINE_IS_SECOND = /^(Stashed changes|[\da-f]+ \()/;
const NPM_FILES = ['package.json', 'package-lock.json'];

/**
 * Merges the learner's files with the newer course, and returns the changes to make. It changes
 * nothing in the course.
 *
 * @param {Files} base
 * @param {(path: string) => File | undefined} readMine
 * @param {Files} theirs
 * @returns {Change[]}
 */
export function mergeCourse(base, readMine, theirs) {
  const changes = [...new Set([...base.keys(), ...theirs.keys()])].map((path) => ({
    path,
    ...mergeFile(path, base.get(path), readMine(path), theirs.get(path)),
  }));
  const npmFiles = changes.filter(({ path }) => NPM_FILES.includes(path));
  if (npmFiles.some(({ setAside }) => setAside)) {
    // `npm ci` refuses a lock file that doesn't match package.json.
    for (const change of npmFiles.filter(({ path, file }) => !isSame(file, theirs.get(path)))) {
      const why =
        "it's replaced by the course's version, so install any packages that you added again.";
      Object.assign(change, replace(readMine(change.path), theirs.get(change.path), why));
    }
  }
  return changes.filter(({ path, file, notes }) => notes?.length || !isSame(file, readMine(path)));
}

/**
 * Returns whether a file contains git's conflict marks.
 *
 * @param {File} file
 * @returns {boolean}
 */
export function hasConflictMarks({ content }) {
  return /^(<{7}|>{7}) /m.test(content.toString());
}

/**
 * Returns what becomes of one file in an update.
 *
 * @param {string} path @param {File} [base] @param {File} [mine] @param {File} [theirs]
 * @returns {Merged}
 */
export function mergeFile(path, base, mine, theirs) {
  if (isSame(mine, base) || isSame(mine, theirs)) return { file: theirs };
  if (mine && hasConflictMarks(mine)) {
    const repaired = withoutConflictMarks(mine);
    if (!repaired) return replace(mine, theirs, "its conflict marks couldn't be resolved.");
    const merged = mergeFile(path, base, fileOf(repaired.notebook), theirs);
    const notes = ['its conflict marks are resolved.', ...repaired.notes, ...(merged.notes ?? [])];
    return { ...merged, notes };
  }
  if (isSame(base, theirs)) return { file: mine };
  if (!mine) return { notes: ['you deleted it, and it stays deleted.'] };
  if (path.endsWith('.ipynb')) return mergeNotebookFile(base, mine, theirs);
  const file = base && theirs && mergeLines(base, mine, theirs);
  return file ? { file } : replace(mine, theirs, "your changes conflict with the course's.");
}

/** @param {File | undefined} base @param {File} mine @param {File} [theirs] @returns {Merged} */
function mergeNotebookFile(base, mine, theirs) {
  const [baseNotebook, myNotebook, theirNotebook] = [base, mine, theirs].map(parseNotebook);
  if (!myNotebook)
    return replace(mine, theirs, "your version is damaged, so it couldn't be merged.");
  if (theirs && !theirNotebook) {
    return { file: mine, notes: ["the course's version is damaged, so yours is unchanged."] };
  }
  const isFromPrototype = isFormat1(baseNotebook ?? myNotebook) || isFormat1(myNotebook);
  if (!theirNotebook || isFromPrototype) {
    if (haveSameSources(base, mine)) return { file: theirs };
    const why = isFromPrototype
      ? "your version is in notebook format 1, which needs the prototype's library."
      : 'the course no longer includes it.';
    return replace(mine, theirs, why);
  }
  const { notebook, notes } = mergeNotebook(baseNotebook, myNotebook, theirNotebook);
  return { file: fileOf(notebook), notes };
}

/**
 * Rebuilds both sides of a notebook from its conflict marks, and merges them. This works even if git
 * no longer has the two versions, as after `git stash drop`. Returns `undefined` if the learner's
 * side is damaged.
 *
 * @param {File} file
 */
function withoutConflictMarks({ content }) {
  const [mine, theirs] = [true, false].map((wantsMine) => {
    const text = content
      .toString()
      .replace(CONFLICT, (_, first, second, label) =>
        MINE_IS_SECOND.test(label) === wantsMine ? second : first,
      );
    return parseNotebook({ content: Buffer.from(text) });
  });
  return mine && mergeNotebook(undefined, mine, theirs ?? mine);
}

/**
 * Merges a file by line, and returns `undefined` if there's a conflict.
 *
 * @param {File} base
 * @param {File} mine
 * @param {File} theirs
 * @returns {File | undefined}
 */
function mergeLines(base, mine, theirs) {
  return inScratchDirectory((cwd) => {
    writeFiles(cwd, new Map(Object.entries({ base, mine, theirs })));
    const { status, stdout } = spawnSync('git', ['merge-file', '-p', 'mine', 'base', 'theirs'], {
      cwd,
      maxBuffer: Infinity,
    });
    return status === 0 ? { ...theirs, content: stdout } : undefined;
  });
}

/**
 * Takes the course's version of a file, and sets the learner's version aside.
 *
 * @param {File | undefined} mine
 * @param {File | undefined} theirs
 * @param {string} why
 * @returns {Merged}
 */
function replace(mine, theirs, why) {
  return { file: theirs, setAside: mine, notes: [why] };
}

// The Swedish locale formats local time in a way that sorts well, as in 2025-01-31 14:05:09.
const NOW = new Date().toLocaleString('sv').replace(' ', '-').replaceAll(':', '');

/** The directory for this run's backups. It exists only once a file has been backed up. */
export const BACKUP = unusedPath(`${STATE}/backups/${NOW}`);

/**
 * Backs up the files that will change, and then writes the changes and prints their notes. No other
 * function of the updater writes to the learner's files.
 *
 * @param {Change[]} changes
 */
export function applyChanges(changes) {
  for (const { path } of changes) backUp(path, readFile(path));
  for (const { path, file, notes = [], setAside } of changes) {
    for (const note of notes) console.log(`${path}: ${note}`);
    if (setAside) keepBeside(path, setAside);
    writeFile(path, file);
  }
}

/**
 * Saves a version of a file in this run's backup directory, without replacing an earlier backup.
 *
 * @param {string} path
 * @param {File | undefined} file
 */
export function backUp(path, file) {
  if (file) writeFile(unusedPath(join(BACKUP, path)), file, path);
}

/**
 * Saves the learner's version of a file next to it, and says how to open that copy.
 *
 * @param {string} path
 * @param {File} file
 */
function keepBeside(path, file) {
  // Only a notebook's copy ends in its extension, because a copy in lib that ended in .ts would be compiled.
  const extension = path.endsWith('.ipynb') ? '.ipynb' : '';
  const copy = unusedPath(`${path.replace(/\.ipynb$/, '')}.kept-${NOW}`, extension);
  writeFile(copy, file, path);
  console.log(`  Yours is kept as ${copy}.`);
  const notebook = parseNotebook(file);
  if (!notebook || !isFormat1(notebook)) return;
  console.log(`  Open it with: npm run legacy -- start ${copy}`);
  if (path.startsWith('exercises/'))
    console.log(`  Grade it with: npm run legacy -- grade ${copy}`);
}

/** @param {string} stem */
function unusedPath(stem, extension = '') {
  let path = stem + extension;
  for (let count = 2; existsSync(path); count++) path = `${stem}-${count}${extension}`;
  return path;
}
