// Finds a Python that can run JupyterLab, for the set-up and for `doctor`, and makes way for it in .venv.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { delimiter } from 'node:path';

/** A Python that was compiled without the system's libraries lacks these, and JupyterLab needs them. */
const LAB_MODULES = ['ssl', 'sqlite3'];

/** This prints the version, the program's real path, and then the name of each module that it could import. */
const PROBE = [
  'import sys; print(sys.version.split()[0])',
  'import os; print(os.path.realpath(sys.executable))',
  "import venv, ensurepip; print('venv')",
  ...LAB_MODULES.map((name) => `import ${name}; print('${name}')`),
].join('\n');

/**
 * Returns the first suitable Python. If there is none, `problem` says what was found instead, and
 * `program` may be a Python that is good enough for the commands that don't open JupyterLab.
 *
 * @param {string[]} preferred The programs to try before those on the PATH.
 * @returns {{ program?: string, version?: string, problem?: string }}
 */
export function findPython(...preferred) {
  let problem;
  let withoutLab;
  for (const program of [...preferred, 'python3', 'python', ...versionedPythons()]) {
    const stdout = spawnSync(program, ['-c', PROBE], { encoding: 'utf8' }).stdout ?? '';
    const version = /^\d+\.\d+\S*/m.exec(stdout)?.[0];
    if (!version) continue;
    const isTooOld = compareVersions(version, '3.10') < 0;
    const missing = ['venv', ...LAB_MODULES].find((name) => !stdout.split('\n').includes(name));
    // A Python that has been moved, as uv's are, can't create a .venv through a symbolic link.
    const path = /^\/.+/m.exec(stdout)?.[0] ?? program;
    if (!isTooOld && !missing) return { program: path, version };
    const found = `${program} is Python ${version}, which ${isTooOld ? 'is too old' : `lacks the module ${missing}`}`;
    problem ??= found;
    if (!isTooOld && missing !== 'venv') withoutLab ??= { program: path, problem: found };
  }
  return withoutLab ?? { problem: problem ?? 'there is no Python on the PATH' };
}

/** Returns whether a Python has the standard modules that JupyterLab needs. @param {string} program */
export function hasLabModules(program) {
  return spawnSync(program, ['-c', `import ${LAB_MODULES.join(', ')}`]).status === 0;
}

/**
 * Empties .venv for another Python. The downloaded servers and JupyterLab's settings stay, because
 * they don't depend on Python.
 *
 * @returns {void}
 */
export function clearVenv() {
  for (const name of existsSync('.venv') ? readdirSync('.venv') : []) {
    if (!['conda', 'jupyter'].includes(name)) rmSync(`.venv/${name}`, { recursive: true });
  }
}

export const PYTHON_TO_INSTALL =
  process.platform === 'darwin'
    ? 'Python 3.10 or newer, from https://www.python.org or with "brew install python"'
    : 'Python 3.10 or newer with venv, ssl and sqlite3 (Debian: apt install python3-venv)';

/**
 * Returns the names such as `python3.13` on the PATH, because a Mac's own `python3` is 3.9. The oldest
 * comes first, since the pinned packages may have no wheels for a Python that is newer than they are.
 */
function versionedPythons() {
  const names = (process.env.PATH ?? '').split(delimiter).flatMap((directory) => {
    try {
      return readdirSync(directory);
    } catch {
      return []; // A PATH often names directories that are missing or unreadable.
    }
  });
  return names.filter((name) => /^python3\.\d+$/.test(name)).sort(compareVersions);
}

/** @param {string} one @param {string} other */
function compareVersions(one, other) {
  return one.localeCompare(other, 'en', { numeric: true });
}
