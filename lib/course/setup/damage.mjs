// Recognises an installation whose links or execute bits were lost by a copy or a sync tool. Such a
// tool keeps the set-up's stamps. It treats all files alike, so one link and one program are enough to
// test, which is quick enough for every command. It also explains two other causes of a failed set-up.
import { spawnSync } from 'node:child_process';
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdtempSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { PACKAGES } from '../update/installation.mjs';
import { isClone, ORIGINAL } from '../update/original.mjs';

const BIN = 'node_modules/.bin';
const COMPILER = `node_modules/@typescript/typescript-${process.platform}-${process.arch}/lib/tsc`;
const PYTHON = '.venv/bin/python';
const UV = '.venv/bin/uv';

/**
 * Returns a sentence about what node_modules has lost, or `undefined` if it is usable or missing.
 *
 * @param {boolean} [needsTools] Only the maintainers' tools are run through npm's links. A learner's
 *   copy works without them, and reinstalling it would destroy it if there is no network.
 * @returns {string | undefined}
 */
export function findPackageDamage(needsTools) {
  if (!existsSync('node_modules/typescript')) return undefined;
  if (existsSync(COMPILER) && !isExecutable(COMPILER)) return lost('node_modules', 'execute bits');
  // The set-up repairs the link `tsc` if the disk allows that, so another link stands for the rest.
  const hasTsc = existsSync(BIN) && (isLink(`${BIN}/tsc`) || !adviseOnDisk());
  const lacksOthers =
    existsSync('node_modules/tslab') && !(existsSync(`${BIN}/tslab`) && isLink(`${BIN}/tslab`));
  if (hasTsc && !(needsTools && lacksOthers)) return undefined;
  // npm passes its settings to a script in variables, and usually writes `false` as an empty string.
  return ['', 'false'].includes(process.env.npm_config_bin_links ?? 'true')
    ? "node_modules lacks the links that the course needs, because npm's setting bin-links is false"
    : lost('node_modules', 'symbolic links');
}

/**
 * Returns a sentence about what .venv has lost, or `undefined` if it is usable or missing.
 *
 * @returns {string | undefined}
 */
export function findVenvDamage() {
  if (!existsSync(UV)) return undefined;
  if (!isExecutable(UV)) return lost('.venv', 'execute bits');
  // A copy of Python may work in place of the link. A text file with the link's target runs as a shell
  // script and exits without an error, so only the output tells them apart.
  const works = isLink(PYTHON) || spawnSync(PYTHON, ['--version'], { encoding: 'utf8' }).stdout;
  return works ? undefined : lost('.venv', 'symbolic links');
}

/**
 * Returns what the user has to do if the course's disk can't hold an installation, in which case
 * reinstalling wouldn't help.
 *
 * @returns {string | undefined}
 */
export function adviseOnDisk() {
  let probe;
  let feature;
  try {
    // In a container, node_modules may be a disk of its own.
    probe = mkdtempSync(existsSync('node_modules') ? 'node_modules/.probe-' : '.probe-');
    writeFileSync(`${probe}/program`, '', { mode: 0o755 });
    if (!isExecutable(`${probe}/program`)) feature = 'executable files';
    else if (!canLink(`${probe}/link`)) feature = 'symbolic links';
  } catch {
    // The disk is full or read-only, which the set-up reports in its own way.
  }
  if (probe) rmSync(probe, { recursive: true, force: true });
  return feature && `move the course to a disk that allows ${feature}, which this one doesn't`;
}

/** Returns how to restore package-lock.json, or `undefined` if that file exists. */
export function adviseOnLockFile() {
  if (existsSync('package-lock.json')) return undefined;
  const kept = `${ORIGINAL}/package-lock.json`;
  if (isClone()) return 'restore it with: git checkout HEAD -- package-lock.json';
  return existsSync(kept)
    ? `restore it with: cp ${kept} .`
    : 'copy it from a new download of the course';
}

/** Returns what to do if another user owns installed files in this user's course. It is slow, so call it only after a failure. */
export function adviseOnOwner() {
  const { uid } = statSync('.');
  if (uid === 0 || uid !== process.getuid?.()) return undefined;
  const parts = ['node_modules', '.venv', 'lib/dist', '.lease-lab'];
  const { stdout } = spawnSync('find', [...parts, '!', '-user', `${uid}`, '-print', '-quit']);
  if (!stdout?.length) return undefined;
  const course = process.cwd().replaceAll("'", "'\\''");
  return `take the files back with: sudo chown -R ${uid} '${course}'`;
}

/** @param {string} directory @param {string} what */
function lost(directory, what) {
  // An installation that was interrupted lacks links or execute bits too, but it has no stamp.
  const { stamp } = directory === '.venv' ? PACKAGES.python : PACKAGES.npm;
  if (!existsSync(stamp)) return `${directory} isn't completely installed`;
  return `${directory} has lost its ${what}, probably when it was copied or synced`;
}

/** @param {string} path */
function isLink(path) {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink();
}

/** Unlike the file's mode, this also detects a disk that is mounted with `noexec`. @param {string} path */
function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** @param {string} path */
function canLink(path) {
  try {
    symlinkSync('program', path);
    return isLink(path);
  } catch {
    return false;
  }
}
