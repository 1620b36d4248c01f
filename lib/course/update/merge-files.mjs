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
 * @property {File} [file] without it, the file is deleted
 * @property {File} [setAside] the learner's version, where it couldn't be merged
 * @property {string[]} [notes]
 */
/** @typedef {Merged & { path: string }} Change */

const CONFLICT = /^<{7} .*\r?\n([^]*?)(?:^\|{7} [^]*?)?^={7}\r?\n([^]*?)^>{7} (.*)\r?\n?/gm;
/** In a stash and in a rebase, the learner's side comes second. */
const MINE_IS_SECOND = /^(Stashed changes|[\da-f]+ \()/;
const NPM_FILES = ['package.json', 'package-lock.json'];

/**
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
      const why = 'if you added packages, install them again.';
      Object.assign(change, replace(readMine(change.path), theirs.get(change.path), why));
    }
  }
  return changes.filter(({ path, file, notes }) => notes?.length || !isSame(file, readMine(path)));
}

/** @param {File} file */
export function hasConflictMarks({ content }) {
  return /^(<{7}|>{7}) /m.test(content.toString());
}

/**
 * @param {string} path @param {File} [base] @param {File} [mine] @param {File} [theirs]
 * @returns {Merged}
 */
function mergeFile(path, base, mine, theirs) {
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
  return file ? { file } : replace(mine, theirs, 'you and the course both changed it.');
}

/** @param {File | undefined} base @param {File} mine @param {File} [theirs] @returns {Merged} */
function mergeNotebookFile(base, mine, theirs) {
  const [baseNotebook, myNotebook, theirNotebook] = [base, mine, theirs].map(parseNotebook);
  if (!myNotebook) return replace(mine, theirs, "yours isn't a whole notebook.");
  if (theirs && !theirNotebook) {
    return { file: mine, notes: ["the course's version isn't a whole notebook, so yours stays."] };
  }
  const isFirstRelease = isFormat1(baseNotebook ?? myNotebook) || isFormat1(myNotebook);
  if (!theirNotebook || isFirstRelease) {
    if (haveSameSources(base, mine)) return { file: theirs };
    const why = isFirstRelease
      ? "yours needs the first release's library."
      : 'the course dropped it.';
    return replace(mine, theirs, why);
  }
  const { notebook, notes } = mergeNotebook(baseNotebook, myNotebook, theirNotebook);
  return { file: fileOf(notebook), notes };
}

/** For marks whose versions git no longer has, as after `git stash drop`. @param {File} file */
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

/** @param {File} base @param {File} mine @param {File} theirs @returns {File | undefined} */
function mergeLines(base, mine, theirs) {
  return inScratchDirectory((cwd) => {
    writeFiles(cwd, new Map(Object.entries({ base, mine, theirs })));
    const { status, stdout } = spawnSync('git', ['merge-file', '-p', 'mine', 'base', 'theirs'], {
      cwd,
    });
    return status === 0 ? { ...theirs, content: stdout } : undefined;
  });
}

/** @param {File | undefined} mine @param {File | undefined} theirs @param {string} why @returns {Merged} */
function replace(mine, theirs, why) {
  return { file: theirs, setAside: mine, notes: [why] };
}

// Swedish writes local time as 2025-01-31 14:05:09.
const NOW = new Date().toLocaleString('sv').replace(' ', '-').replaceAll(':', '');

export const BACKUP = unusedPath(`${STATE}/backups/${NOW}`);

/** @param {Change[]} changes */
export function applyChanges(changes) {
  for (const { path } of changes) backUp(path, readFile(path));
  for (const { path, file, notes = [], setAside } of changes) {
    for (const note of notes) console.log(`${path}: ${note}`);
    if (setAside) keepBeside(path, setAside);
    writeFile(path, file);
  }
}

/** @param {string} path @param {File | undefined} file */
export function backUp(path, file) {
  if (file) writeFile(unusedPath(join(BACKUP, path)), file);
}

/** @param {string} path @param {File} file */
function keepBeside(path, file) {
  // Other files lose their extension, or a copy in lib would be compiled.
  const extension = path.endsWith('.ipynb') ? '.ipynb' : '';
  const copy = unusedPath(`${path.replace(/\.ipynb$/, '')}.kept-${NOW}`, extension);
  writeFile(copy, file);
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
