// Finds the version from which a course was updated, which decides the upgrade steps that apply.
import { existsSync, readdirSync } from 'node:fs';
import { readFile, STATE } from './files.mjs';

/** @import { File, Files } from './files.mjs' */

/**
 * Returns the version of `base`, or `undefined` if the newer release has the same version.
 *
 * @param {Files} base
 * @param {Files} theirs
 * @returns {string | undefined}
 */
export function replacedVersion(base, theirs) {
  const [before, after] = [base, theirs].map((files) => versionIn(files.get('package.json')));
  return before === after ? undefined : before;
}

/**
 * Returns the latest version in the backups that differs from the current one. An update is run by
 * the old release's updater, and those up to 1.2.0 print no version, so a later run has to report it.
 *
 * @returns {string | undefined}
 */
export function backedUpVersion() {
  const backups = `${STATE}/backups`;
  const current = versionIn(readFile('package.json'));
  return (existsSync(backups) ? readdirSync(backups) : [])
    .sort()
    .map((date) => versionIn(readFile(`${backups}/${date}/package.json`)))
    .findLast((version) => version && version !== current);
}

/**
 * Returns the version in a package.json. The file isn't parsed, because a backup may have conflict marks.
 *
 * @param {File | undefined} file
 * @returns {string | undefined}
 */
function versionIn(file) {
  return file?.content.toString().match(/"version":\s*"([^"]+)"/)?.[1];
}
