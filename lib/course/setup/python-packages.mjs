// Installs Python packages into .venv. uv does the installing, because it is fast and its scripts keep
// working when the course is moved. However, uv ignores pip's configuration, so the user's own pip
// does the downloading if it has a mirror or a proxy, or if uv's own download has failed.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { hideCredentials, readPipSettings } from '../../real/servers/pip-settings.mjs';

/**
 * @callback Run Runs a program, and rejects if it fails.
 * @param {string} program
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} [variables]
 * @param {(line: string) => void} [onErrorLine] Receives the error output instead of the terminal.
 * @returns {Promise<void>}
 */
/** @typedef {{ python: string, settings: Record<string, string> }} Pip */

const PYTHON = resolve('.venv/bin/python');
const UV = resolve('.venv/bin/uv');
const WHEELS = '.venv/wheels';
/** With any of these settings, pip doesn't connect to PyPI directly, so uv shouldn't either. */
const REROUTING_SETTINGS = ['index-url', 'pypi-url', 'no-index', 'proxy'];
const UV_ACTIONS = { sync: ['sync'], add: ['install', '--no-deps', '--requirements'] };

/**
 * Installs uv into a new .venv, in the version that a requirements file names.
 *
 * @param {string} requirements @param {Run} run
 * @returns {Promise<void>}
 */
export async function installUv(requirements, run) {
  const uv = /^uv==\S+/m.exec(readFileSync(requirements, 'utf8'))?.[0] ?? 'uv';
  await withWheels(await findPip(run), [uv], run, (fromWheels) => {
    // Settings such as `user` or `target` would install uv somewhere else, so they are ignored here.
    const install = ['-m', 'pip', '--isolated', 'install', '--quiet', ...fromWheels, uv];
    return run(PYTHON, install, { PIP_CONFIG_FILE: '/dev/null' });
  });
}

/**
 * Installs the packages of a requirements file, which has to list their dependencies too.
 *
 * @param {'sync' | 'add'} action `sync` also removes all other packages.
 * @param {string} requirements @param {Run} run
 * @returns {Promise<void>}
 */
export async function installPackages(action, requirements, run) {
  // Without --reinstall, uv would skip a package whose installation was interrupted.
  const options = ['--quiet', '--reinstall', '--python', PYTHON];
  const install = ['pip', ...UV_ACTIONS[action], requirements, ...options];
  const pip = await findPip(run);
  await installWith(pip, install, requirements, run);
  // `sync` removes .venv's pip. If there is no other, the servers' installer needs it for its settings.
  if (pip.python === PYTHON) await findPip(run);
}

/** @param {Pip} pip @param {string[]} install uv's arguments @param {string} requirements @param {Run} run */
async function installWith(pip, install, requirements, run) {
  if (!REROUTING_SETTINGS.some((name) => name in pip.settings)) {
    try {
      // uv's errors aren't shown, because pip either succeeds or reports the same problem.
      return await run(UV, install, { UV_SYSTEM_CERTS: '1' }, () => {});
    } catch {
      console.error("uv couldn't install the Python packages, so pip is downloading them …");
    }
  }
  await withWheels(pip, ['--requirement', requirements], run, (fromWheels) =>
    run(UV, [...install, ...fromWheels, '--offline', '--no-config', '--no-cache']),
  );
}

/**
 * Returns the pip that the user normally runs, because its version and its plug-ins decide which
 * certificates and passwords it finds. It has to run on .venv's version of Python, or else it would
 * download the wrong wheels. If there is no such pip, .venv gets the one that comes with Python.
 *
 * @param {Run} run
 * @returns {Promise<Pip>}
 */
async function findPip(run) {
  const version = versionOf(PYTHON);
  for (const python of ['python3', 'python', realpathSync(PYTHON), PYTHON]) {
    const settings = versionOf(python) === version && readPipSettings(python);
    if (settings) return { python, settings };
  }
  await run(PYTHON, ['-m', 'ensurepip', '--altinstall']);
  return { python: PYTHON, settings: readPipSettings(PYTHON) ?? {} };
}

/** @param {string} python */
function versionOf(python) {
  return spawnSync(python, ['-VV'], { encoding: 'utf8' }).stdout;
}

/**
 * Lets pip download packages, and then calls `install` with the options that install from those files.
 *
 * @param {Pip} pip @param {string[]} packages @param {Run} run
 * @param {(fromWheels: string[]) => Promise<void>} install
 */
async function withWheels({ python, settings }, packages, run, install) {
  // `pip wheel` doesn't read the section [install], so it gets the settings as environment variables.
  const variables = Object.fromEntries(
    Object.entries({ ...settings, 'require-virtualenv': '0' }).map(([name, value]) => [
      `PIP_${name.toUpperCase().replaceAll('-', '_')}`,
      value,
    ]),
  );
  const options = ['--quiet', '--disable-pip-version-check', '--no-deps', '--wheel-dir', WHEELS];
  if (!process.stdin.isTTY) options.push('--no-input'); // Nobody could type a password.
  const report = (/** @type {string} */ line) => console.error(hideCredentials(line));
  mkdirSync(WHEELS, { recursive: true });
  try {
    await run(python, ['-m', 'pip', 'wheel', ...options, ...packages], variables, report).catch(
      () => {
        throw new Error(
          `pip couldn't download the Python packages. Check index-url (and its password), proxy and cert in "${quoteForShell(python)} -m pip config list", and the variable HTTPS_PROXY.`,
        );
      },
    );
    await install(['--no-index', '--find-links', WHEELS]);
  } finally {
    rmSync(WHEELS, { recursive: true, force: true });
  }
}

/** @param {string} path @returns {string} */
function quoteForShell(path) {
  return /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
}
