// Finds a learner's edits to lib, which can make a check refuse a right answer or stop the compiler.
import { existsSync } from 'node:fs';
import { isSame, readFile, readFiles, STATE } from '../update/files.mjs';
import { readCommit, tryGit } from '../update/git.mjs';
import { replacedVersion } from '../update/old-version.mjs';
import { isClone, ORIGINAL } from '../update/original.mjs';

const MAX_NAMED_FILES = 3;

/**
 * Returns sentences that name the edited files in lib, and the advice on restoring them. The result
 * is `undefined` if no edit is known.
 *
 * @returns {{ description: string, advice: string } | undefined}
 */
export function findLibraryEdits() {
  // During an update or a merge, the files that differ may be the newer course's, and have to stay.
  if (isUpdateUnfinished() || tryGit(['rev-parse', '--verify', 'MERGE_HEAD'])) return undefined;
  const edited = listEditedFiles();
  if (edited.length === 0) return undefined;
  const names = edited.slice(0, MAX_NAMED_FILES);
  if (edited.length > names.length) names.push(`${edited.length - names.length} more`);
  const restore = isClone() ? 'git stash push -- lib' : `cp -R ${ORIGINAL}/lib .`;
  const effect = isClone()
    ? 'sets aside your edits to the files in lib ("git stash pop" brings them back)'
    : 'discards your edits to the files in lib';
  return {
    description: `You have changed ${new Intl.ListFormat('en-GB').format(names)}. Lessons and checks use the files in lib, so a change there can make a right answer fail.`,
    advice: `run "${restore}" in the course's directory, which ${effect}, and then restart any running kernel`,
  };
}

/** Returns whether `npm run update` was interrupted, or git has stopped at a conflict. */
export function isUpdateUnfinished() {
  return existsSync(`${STATE}/updating`) || Boolean(tryGit(['ls-files', '--unmerged']));
}

/** Returns the paths of the course's files in lib that have been changed or deleted. @returns {string[]} */
function listEditedFiles() {
  try {
    const shipped = isClone() ? readCommit('HEAD') : readFiles(ORIGINAL, ['lib', 'package.json']);
    // If a newer zip was unpacked over the course, restoring lib would bring the older version back.
    const hasOtherVersion = replacedVersion(shipped, readFiles('.', ['package.json']));
    if (hasOtherVersion) return [];
    return [...shipped.keys()].filter(
      (path) => path.startsWith('lib/') && !isSame(shipped.get(path), readFile(path)),
    );
  } catch {
    return []; // The course also runs without git, or in a clone that git refuses to read.
  }
}
