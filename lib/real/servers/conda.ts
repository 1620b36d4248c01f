// Locates and installs the course's own copies of the servers' programs, which come from conda-forge.
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { isWritable, reportsFullDisk, SHARED_RELEASE } from '../../course/update/installation.mjs';
import { LIBRARY_ROOT } from '../../root';
import { readDownloadSettings } from './download-settings';
import { hideCredentials } from './pip-settings.mjs';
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
/** The installer's exit code when it couldn't get the package from the channel. */
const DOWNLOAD_FAILED = 3;

/** Returns the path of the package's file, if the package is completely installed. */
export function installedFile(pkg: CondaPackage): string | undefined {
  if (!existsSync(VENV)) return undefined;
  const { spec, prefix, file } = installationOf(pkg);
  return readStamp(prefix) === `${spec}\n${prefix}\n` && existsSync(file) ? file : undefined;
}

/** Returns where the course was when the package was installed, if the course has moved since. */
export function formerCourseOf(pkg: CondaPackage): string | undefined {
  if (!existsSync(VENV)) return undefined;
  const { prefix } = installationOf(pkg);
  const [, former] = readStamp(prefix).split('\n');
  return former && former !== prefix ? join(former, '../../..') : undefined;
}

/** Returns whether the library is part of a course, and not another project's dependency. */
export function isInCourse(): boolean {
  return existsSync(join(LIBRARY_ROOT, 'lib/course/setup/requirements.txt')) || hasInstaller();
}

/** Thrown if conda-forge didn't deliver a package. Its message says which settings to check. */
export class DownloadError extends Error {}

/** Thrown if the disk filled up during an installation. */
export class DiskFullError extends Error {}

function hasInstaller(): boolean {
  return existsSync(PYTHON);
}

/** Returns the reason why nothing can be installed, or `undefined` if an installation may succeed. */
export function obstacleToInstalling(): string | undefined {
  if (process.platform === 'win32') return 'on Windows, the servers need WSL';
  if (process.env.LEASE_LAB_OFFLINE) return 'LEASE_LAB_OFFLINE is set, so unset it first';
  if (!hasInstaller()) return "the course hasn't been set up yet";
  if (existsSync(join(LIBRARY_ROOT, SHARED_RELEASE)) && !isWritable(VENV)) {
    return `the shared installation is read-only, so its administrator has to run \`npm run share\` again in ${LIBRARY_ROOT}`;
  }
  return undefined;
}

/** Installs a package, or repairs it. Several processes may do so at once. */
export async function install(pkg: CondaPackage): Promise<void> {
  const { spec, prefix, file } = installationOf(pkg);
  // With -E, Python ignores a PYTHONPATH that the user's own Jupyter has passed on to the kernel.
  const args = ['-E', INSTALLER, spec, prefix, file, join(VENV, 'conda/cache')];
  const { variables, advice, ...settings } = readDownloadSettings(PYTHON);
  const options = {
    env: { ...process.env, ...variables },
    timeout: INSTALL_LIMIT_MINUTES * 60_000,
  };
  return new Promise((resolve, reject) => {
    const installer = execFile(PYTHON, args, options, (error, _, stderr) => {
      if (!error) return resolve();
      const reason = error.killed
        ? `it took more than ${INSTALL_LIMIT_MINUTES} minutes`
        : stderr.trim().split('\n').at(-1) || 'the installer was interrupted';
      if (reportsFullDisk(stderr)) return reject(new DiskFullError('the disk is full'));
      const isDownload = error.killed || error.code === DOWNLOAD_FAILED;
      if (isDownload) return reject(new DownloadError(hideCredentials(`${reason}; ${advice}`)));
      reject(new Error(hideCredentials(reason)));
    });
    const kill = (): void => void installer.kill();
    process.on('exit', kill);
    installer.on('close', () => process.off('exit', kill));
    // The settings may contain a password, and other users can see a process's arguments. If the
    // installer exits before it has read them, the callback above reports why.
    installer.stdin?.on('error', () => {}).end(JSON.stringify(settings));
  });
}

/** The stamp has the package's specification and its directory, each on a line. */
function readStamp(prefix: string): string {
  const stamp = join(prefix, 'installed.txt');
  return existsSync(stamp) ? readFileSync(stamp, 'utf8') : '';
}

function installationOf(pkg: CondaPackage): { spec: string; prefix: string; file: string } {
  const isShared = pkg.name === 'postgresql' && isClosedToPostgres(VENV);
  const prefix = join(isShared ? SHARED_DIRECTORY : join(realpathSync(VENV), 'conda'), pkg.name);
  return { spec: `${pkg.name} ${pkg.versions}`, prefix, file: join(prefix, pkg.file) };
}
