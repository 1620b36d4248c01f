// Reports and repairs the notebooks that a completed pull has damaged. nbgitpuller and `git pull` merge
// line by line, which can splice a new stub into an answer without any conflict.
//
// A cell that has been edited since the pull isn't repaired. Damage from a stash without a conflict isn't
// detected. After a rebase or a push, the damage is found only for as long as git's reflog lasts.
import { join } from 'node:path';
import { readFile, STATE, writeFile } from './files.mjs';
import { applyChanges, hasConflictMarks } from './merge-files.mjs';
import { isNotice } from './merge-notebook.mjs';
import { fileOf, shortHash, sourceOf } from './notebook.mjs';
import { isClone } from './original.mjs';
import { readMergedNotebooks } from './pulls.mjs';
import { replayPulls } from './replay-pulls.mjs';

/** @import { Correction, Replayed } from './replay-pulls.mjs' */
/** @typedef {Replayed & { path: string }} LineMerge A notebook that a merge by cell would change. */

/**
 * This file has a fingerprint for each correction that `update` has made. Without it, a cell that
 * `update` added and the learner then deleted would look as if git had just left it out.
 */
const CORRECTED = `${STATE}/corrected-cells.txt`;

/**
 * Returns the sentences that tell a learner which of their exercises git has merged line by line, and
 * how to repair them. There are none if nothing was damaged. It writes nothing, and never throws.
 *
 * @param {string} workingCopy The learner's own course. Never pass a repository that somebody handed in,
 *   because git would obey that repository's configuration.
 * @param {string} within The file or directory to examine, relative to the working copy.
 * @returns {string[]}
 */
export function lineMergeWarnings(workingCopy, within = 'exercises') {
  const warnings = findLineMerges(workingCopy, within).map(
    (merge) =>
      `During a pull, git merged \`${merge.path}\` line by line, which ${describeDamage(merge)}.`,
  );
  const advice =
    "To redo the merge cell by cell, save your notebooks, and run `npm run update` in a terminal in the course's directory. It keeps the edits that you have made since the pull.";
  return warnings.length > 0 ? [...warnings, advice] : [];
}

/**
 * Returns the notebooks that `redoLineMerges` would change. There are none if git is missing or can't
 * read the history, because a grade or a diagnosis shouldn't fail for that reason.
 *
 * @param {string} workingCopy
 * @param {string} within The file or directory to examine, relative to the working copy.
 * @returns {LineMerge[]}
 */
export function findLineMerges(workingCopy, within = '.') {
  try {
    return isClone(workingCopy) ? findInClone(workingCopy, within) : [];
  } catch {
    return [];
  }
}

/** Redoes by cell the merges that damaged the notebooks of the clone in the current directory. */
export function redoLineMerges() {
  const merges = findInClone('.', '.');
  if (merges.length === 0) return;
  applyChanges(
    merges.map((merge) => {
      const notes = [
        `git had merged it line by line, which ${describeDamage(merge)}. It is now merged by cell.`,
      ];
      if (merge.notebook.cells.some(({ id = '' }) => isNotice(id))) {
        notes.push(
          'where you and the course both changed a cell, a note above your cell explains the change.',
        );
      }
      return { path: merge.path, file: fileOf(merge.notebook), setAside: merge.setAside, notes };
    }),
  );
  const made = merges.flatMap(({ path, corrections = [] }) =>
    corrections.map((each) => fingerprint(path, each)),
  );
  const all = new Set([...readCorrected('.'), ...made]);
  writeFile(CORRECTED, { content: Buffer.from([...all].join('\n')) });
}

/** @param {string} clone @param {string} within @returns {LineMerge[]} */
function findInClone(clone, within) {
  const corrected = readCorrected(clone);
  return [...readMergedNotebooks(clone, within)].flatMap(([path, pulls]) => {
    const saved = readFile(join(clone, path));
    // Conflict marks are obvious to the learner, and the update itself resolves them.
    const replayed = saved && !hasConflictMarks(saved) && replayPulls(path, pulls, saved);
    if (!replayed) return [];
    const merge = withoutDeletedAdditions({ path, ...replayed }, corrected);
    return merge.corrections?.length === 0 ? [] : [merge];
  });
}

/**
 * Leaves out the cells that an earlier repair added, because the learner must have deleted them. However,
 * if a cell that it corrected is wrong again, then the whole repair was overwritten, for example from an
 * open tab, and has to be repeated.
 *
 * @param {LineMerge} merge @param {Set<string>} corrected
 * @returns {LineMerge}
 */
function withoutDeletedAdditions(merge, corrected) {
  const { path, notebook, corrections = [] } = merge;
  const repeated = corrections.filter((each) => corrected.has(fingerprint(path, each)));
  if (repeated.length === 0 || repeated.some(({ wrong }) => wrong)) return merge;
  const cells = notebook.cells.filter(({ id }) => !repeated.some(({ right }) => right?.id === id));
  return {
    ...merge,
    notebook: { ...notebook, cells },
    corrections: corrections.filter((each) => !repeated.includes(each)),
  };
}

/** @param {string} clone */
function readCorrected(clone) {
  return new Set(readFile(join(clone, CORRECTED))?.content.toString().split('\n'));
}

/** @param {string} path @param {Correction} correction */
function fingerprint(path, { wrong, right }) {
  const sources = [wrong, right].map((cell) => cell && sourceOf(cell));
  return shortHash(JSON.stringify([path, right?.id, ...sources]));
}

/**
 * Returns words that continue the sentence "Git merged the notebook line by line, which …".
 *
 * @param {LineMerge} merge
 */
function describeDamage({ corrections }) {
  if (!corrections) return 'made the file unreadable';
  const positions = corrections.flatMap(({ position }) => (position ? String(position) : []));
  if (positions.length === 0) return "left out some of the course's changes";
  const list = new Intl.ListFormat('en-GB').format(positions);
  return `left the wrong text in ${positions.length === 1 ? 'cell' : 'cells'} ${list}`;
}
