// The environment in which the course's commands run, and in which `doctor` tries JupyterLab.
import { mkdtempSync, rmdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { STATE } from '../update/files.mjs';

/**
 * Removes the variables with which the course's Python would load another Python's packages. The
 * programs that this process starts don't inherit them either.
 *
 * @returns {void}
 */
export function ignoreOtherPythons() {
  delete process.env.PYTHONPATH;
  delete process.env.PYTHONHOME;
}

/**
 * Returns the variables for a command, which keep the course's Jupyter apart from the user's own.
 *
 * @param {string} [shared] the shared installation, if the course uses one
 * @returns {NodeJS.ProcessEnv}
 */
export function courseEnvironment(shared) {
  const jupyter = resolve(shared ? `${STATE}/jupyter` : '.venv/jupyter');
  return {
    ...process.env,
    PATH: [resolve('.venv/bin'), process.env.PATH].join(delimiter),
    PYTHONDONTWRITEBYTECODE: '', // Some containers set it, and then Python starts a second later.
    JUPYTER_PATH: resolve('.venv/share/jupyter'),
    JUPYTER_CONFIG_DIR: jupyter,
    JUPYTER_DATA_DIR: join(jupyter, 'data'),
    JUPYTER_RUNTIME_DIR: process.env.JUPYTER_RUNTIME_DIR || privateRuntimeDirectory(),
  };
}

/**
 * Jupyter refuses to write its secrets to a disk that ignores permissions, such as a Windows drive
 * under WSL. On such a disk, this returns a temporary directory, which lasts as long as this process.
 */
function privateRuntimeDirectory() {
  if (!ignoresPermissions()) return undefined;
  const directory = mkdtempSync(join(tmpdir(), 'lease-lab-jupyter-'));
  process.on('exit', () => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

function ignoresPermissions() {
  try {
    const probe = mkdtempSync(`${STATE}/permissions-`); // Only its owner should have access to it.
    const { mode } = statSync(probe);
    rmdirSync(probe);
    return (mode & 0o077) !== 0;
  } catch {
    return false; // The course is read-only, or hasn't been set up yet.
  }
}
