// Locates and installs the course's own copies of the servers' programs, which come from conda-forge.
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { LIBRARY_ROOT } from '../../root';
import { isClosedToPostgres } from './postgres-user';

/** A package of conda-forge. */
export interface CondaPackage {
  name: string;
  versions: string;
  /** The file that the course runs, relative to the directory where the package is installed. */
  file: string;
}

const VENV = join(LIBRARY_ROOT, '.venv');
const PYTHON = join(VENV, 'bin/python');
const INSTALLER = join(LIBRARY_ROOT, 'lib/real/servers/install.py');
/** Every user can read this directory, and only root can put a program in it. */
const SHARED_DIRECTORY = '/var/cache/lease-lab';
const INSTALL_LIMIT_MINUTES = 15;

/** Returns the path of the package's file, if the package is completely installed. */
export function installedFile(pkg: CondaPackage): string | undefined {
  if (!existsSync(VENV)) return undefined;
  const { spec, prefix, file } = installationOf(pkg);
  const stamp = join(prefix, 'installed.txt');
  const isStamped = existsSync(stamp) && readFileSync(stamp, 'utf8') === `${spec}\n${prefix}\n`;
  return isStamped && existsSync(file) ? file : undefined;
}

/** Returns whether the installer's Python exists. It doesn't when Lease Lab is another project's dependency. */
export function hasInstaller(): boolean {
  return existsSync(PYTHON);
}

/** Returns the reason why nothing can be installed, or `undefined` if an installation may succeed. */
export function obstacleToInstalling(): string | undefined {
  if (process.platform === 'win32') return 'on Windows, the servers need WSL';
  if (process.env.LEASE_LAB_OFFLINE) return 'LEASE_LAB_OFFLINE is set';
  if (!hasInstaller()) return 'only a course that is set up downloads servers';
  return undefined;
}

/** Installs a package, or repairs it. Several processes may do so at once. */
export function install(pkg: CondaPackage): Promise<void> {
  const { spec, prefix, file } = installationOf(pkg);
  const args = [INSTALLER, spec, prefix, file, join(VENV, 'conda/cache')];
  return new Promise((resolve, reject) => {
    execFile(PYTHON, args, { timeout: INSTALL_LIMIT_MINUTES * 60_000 }, (error, _, stderr) => {
      if (!error) return resolve();
      const reason = error.killed
        ? `it took more than ${INSTALL_LIMIT_MINUTES} minutes`
        : stderr.trim().split('\n').at(-1) || 'the installer was interrupted';
      reject(new Error(reason));
    });
  });
}

function installationOf(pkg: CondaPackage): { spec: string; prefix: string; file: string } {
  const isShared = pkg.name === 'postgresql' && isClosedToPostgres(VENV);
  const prefix = join(isShared ? SHARED_DIRECTORY : join(realpathSync(VENV), 'conda'), pkg.name);
  return { spec: `${pkg.name} ${pkg.versions}`, prefix, file: join(prefix, pkg.file) };
}
