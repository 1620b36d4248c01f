// The state of the course's installation. It is defined here because the updater may import nothing
// from outside this directory. Paths are relative to the course.
import { accessSync, constants, copyFileSync, existsSync, writeFileSync } from 'node:fs';
import { isSame, readFile } from './files.mjs';

/** The file that marks an installation as shared. It describes the installation's release. */
export const SHARED_RELEASE = 'lib/dist/shared.json';

/**
 * @typedef {object} Packages
 * @property {string} list
 * @property {string} stamp The copy of the list that is made once it is installed.
 * @property {string} [platformStamp] The file that names the platform for which they were installed.
 */

/** @satisfies {Record<string, Packages>} */
export const PACKAGES = {
  npm: {
    list: 'package-lock.json',
    stamp: 'node_modules/.installed-lock.json',
    platformStamp: 'node_modules/.installed-platform.txt',
  },
  npmTools: { list: 'package-lock.json', stamp: 'node_modules/.installed-tools.json' },
  python: { list: 'lib/course/setup/requirements.txt', stamp: '.venv/installed-requirements.txt' },
  pythonTools: {
    list: 'lib/course/dev/tools/requirements.txt',
    stamp: '.venv/installed-tools.txt',
  },
};

/** npm installs native code only for the platform of the Node that runs it. */
const PLATFORM = `${process.platform}-${process.arch}`;

/** Returns whether the current version of a list is installed. @param {Packages} packages */
export function isInstalled(packages) {
  const { list, stamp } = packages;
  return existsSync(stamp) && isSame(readFile(stamp), readFile(list)) && !otherPlatformOf(packages);
}

/** Records that the current version of a list is installed. @param {Packages} packages */
export function markInstalled({ list, stamp, platformStamp }) {
  if (platformStamp) writeFileSync(platformStamp, PLATFORM);
  copyFileSync(list, stamp);
}

/**
 * Returns the platform for which the packages were installed, if it is known and isn't this Node's.
 *
 * @param {Packages} packages
 * @returns {string | undefined}
 */
export function otherPlatformOf({ platformStamp }) {
  const platform = platformStamp && readFile(platformStamp)?.content.toString();
  return platform === PLATFORM ? undefined : platform;
}

/** Returns whether an installer's output says that a disk or a quota is full. @param {string} output */
export function reportsFullDisk(output) {
  return /\b(ENOSPC|EDQUOT)\b|no space left on device|dis[ck] quota exceeded/i.test(output);
}

/** Returns whether this user may write to a directory. @param {string} directory */
export function isWritable(directory) {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
