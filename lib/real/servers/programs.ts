// Finds the servers' programs. conda-forge's build is installed when it is first needed, and the
// system's program is the fallback.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import {
  type CondaPackage,
  DiskFullError,
  DownloadError,
  formerCourseOf,
  install,
  installedFile,
  isInCourse,
  obstacleToInstalling,
} from './conda';

export const PROGRAM_NAMES = [
  'redis',
  'postgres',
  'etcd',
  'libfaketime',
  'zookeeper',
  'kube-apiserver',
] as const;
export type Program = (typeof PROGRAM_NAMES)[number];

export interface ProgramLocation {
  path: string;
  source: 'conda-forge' | 'system';
}

interface ProgramSources {
  title: string;
  conda?: CondaPackage;
  /** The download is so large that it happens only when a lesson or a command asks for this program. */
  isOnDemand?: boolean;
  /** Returns the paths where the system may have the program, in order of preference. */
  systemPaths(): string[];
  /** How to install the program on the system, worded as the end of a sentence. */
  advice: string;
}

const IS_MAC = process.platform === 'darwin';
const NEEDS_LINUX = "use Linux if you want to run it, because the course can't use it on macOS";

/** `race` can't simulate time on an older Redis. */
const MIN_REDIS_VERSION = '7.2';

const PROGRAMS: Record<Program, ProgramSources> = {
  redis: {
    title: 'Redis',
    // Lesson 09 mentions DELEX, which was added in Redis 8.4.
    conda: { name: 'redis-server', versions: '>=8.4,<9', file: 'bin/redis-server' },
    systemPaths: () => onPath('redis-server'),
    advice: IS_MAC
      ? withBrew('redis')
      : `put \`redis-server\` ${MIN_REDIS_VERSION} or newer on the PATH (Debian 12's is too old)`,
  },
  postgres: {
    title: 'PostgreSQL',
    conda: { name: 'postgresql', versions: '>=18,<19', file: 'bin/postgres' },
    // Debian keeps it off the PATH.
    systemPaths: () => [...onPath('postgres'), ...below('/usr/lib/postgresql', 'bin/postgres')],
    advice: IS_MAC
      ? `${withBrew('postgresql@18')} and put its \`postgres\` on the PATH`
      : withApt('postgresql'),
  },
  etcd: {
    title: 'etcd',
    conda: builtFor(['linux-x64', 'darwin-x64'], {
      name: 'etcd',
      versions: '>=3.4.16,<4',
      file: 'bin/etcd',
    }),
    systemPaths: () => onPath('etcd'),
    advice: IS_MAC ? withBrew('etcd') : withApt('etcd-server'),
  },
  libfaketime: {
    title: 'libfaketime',
    conda: builtFor(['linux-x64'], {
      name: 'libfaketime',
      versions: '>=0.9.8,<1',
      file: 'lib/faketime/libfaketimeMT.so.1',
    }),
    systemPaths: () => (IS_MAC ? [] : below('/usr/lib', 'faketime/libfaketimeMT.so.1')),
    advice: IS_MAC ? NEEDS_LINUX : withApt('libfaketime'),
  },
  // ZooKeeper isn't installed from conda-forge, because it needs 500 MB of Java.
  zookeeper: {
    title: 'ZooKeeper',
    systemPaths: () =>
      onPath('java').some(existsSync)
        ? [...onPath('zookeeper.jar'), '/usr/share/java/zookeeper.jar']
        : [],
    advice: IS_MAC ? NEEDS_LINUX : withApt('zookeeper'),
  },
  'kube-apiserver': {
    title: 'kube-apiserver',
    // The version is narrow because `startKubernetes` sets a feature gate, which a later version may remove.
    conda: builtFor(['linux-x64', 'darwin-arm64'], {
      name: 'kubernetes-server',
      versions: '>=1.34,<1.35',
      file: 'bin/kube-apiserver',
    }),
    isOnDemand: true,
    systemPaths: () => onPath('kube-apiserver'),
    // Kubernetes publishes its servers only for Linux.
    advice: IS_MAC
      ? 'build `kube-apiserver` 1.34 from source and put it on the PATH'
      : 'put `kube-apiserver` 1.34 on the PATH (see https://kubernetes.io/releases/download/)',
  },
};

/** The programs that `npm test` and `npm run offline` install in advance on this platform. */
export const INSTALLED_BY_DEFAULT = PROGRAM_NAMES.filter(
  (program) => PROGRAMS[program].conda && !PROGRAMS[program].isOnDemand,
);

/** The programs that the course doesn't download on this platform, so they have to come from the system. */
export const NEVER_DOWNLOADED = PROGRAM_NAMES.filter((program) => !PROGRAMS[program].conda);

/** Returns whether a program is installed, or can be downloaded from conda-forge for this platform. */
export function isObtainable(program: Program): boolean {
  return Boolean(locateProgram(program) ?? (PROGRAMS[program].conda && !obstacleToInstalling()));
}

/** The current attempt to install each program, with its reason for failing. Concurrent starts share it. */
const attempts = new Map<Program, Promise<Error | undefined>>();

/** Why each download failed, and which settings to check. This is too long for an error in a notebook. */
export const downloadFailures = new Map<Program, string>();

/** Returns the path of a program, installing it if necessary. If that fails, the error says how to get it. */
export async function requireProgram(program: Program): Promise<string> {
  const stop: AbortSignal | undefined = Reflect.get(globalThis, Symbol.for('Jupyter.stopSignal'));
  if (!attempts.has(program)) attempts.set(program, tryToInstall(PROGRAMS[program]));
  const failure = await attempts.get(program);
  const found = locateProgram(program);
  // If the system's program is used, the failure is remembered, so later starts don't retry the download.
  if (found?.source !== 'system') attempts.delete(program);
  if (failure instanceof DownloadError) downloadFailures.set(program, failure.message);
  // If a stopped cell went on to start its server, that server would replace the one from a rerun.
  stop?.throwIfAborted();
  if (!found) throw new Error(howToGet(program, failure));
  return found.path;
}

/** Installs programs before a time limit starts, and returns a message for each unavailable program. */
export async function preparePrograms(
  programs: readonly Program[] = INSTALLED_BY_DEFAULT,
): Promise<string[]> {
  const missing: string[] = [];
  for (const program of programs) {
    await requireProgram(program).catch((error: Error) => missing.push(error.message));
  }
  return missing;
}

/** Returns where a program is, or `undefined` if it is missing. It never installs anything. */
export function locateProgram(program: Program): ProgramLocation | undefined {
  const { conda, systemPaths } = PROGRAMS[program];
  const own = conda && installedFile(conda);
  if (own) return { path: own, source: 'conda-forge' };
  const path = systemPaths().find(existsSync);
  if (!path) return undefined;
  // A link to postgres is resolved, because initdb is beside the real file. Other links are kept, because
  // Redis behaves differently depending on the name that it is started with.
  return { path: program === 'postgres' ? realpathSync(path) : resolve(path), source: 'system' };
}

/** Returns a sentence that says why a program is missing, and what to do. */
export function howToGet(program: Program, failure?: Error): string {
  const { title, conda } = PROGRAMS[program];
  if (failure instanceof DiskFullError) {
    return `The disk is full, so ${title} couldn't be installed: free some space, and try again.`;
  }
  const former = conda && formerCourseOf(conda);
  if (former) {
    return `The course has moved, so ${title} has to be installed again: ${downloadAdvice(program)}, or move the course back to ${former}.`;
  }
  if (failure instanceof DownloadError) {
    return `${title} couldn't be downloaded from conda-forge: ${remedies(program)}.`;
  }
  const problem = failure ? `couldn't be installed (${failure.message})` : 'is missing';
  return `${title} ${problem}: ${remedies(program)}.`;
}

/** Returns a sentence that says what to do if the system's Redis is too old for `race`. */
export function whyRedisIsTooOld(): string | undefined {
  const found = locateProgram('redis');
  if (found?.source !== 'system') return undefined;
  const { stdout } = spawnSync(found.path, ['--version'], { encoding: 'utf8' });
  const version = /\bv=(\S+)/.exec(stdout ?? '')?.[1];
  if (!version || version.localeCompare(MIN_REDIS_VERSION, 'en', { numeric: true }) >= 0) {
    return undefined;
  }
  return `Redis ${version} is too old to simulate time: ${remedies('redis')}.`;
}

function remedies(program: Program): string {
  const { conda, advice } = PROGRAMS[program];
  return conda && isInCourse() ? `${downloadAdvice(program)}, or ${advice}` : advice;
}

function downloadAdvice(program: Program): string {
  const command = `npm run offline${PROGRAMS[program].isOnDemand ? ` -- ${program}` : ''}`;
  return `run \`${command}\` in the course while you're online`;
}

async function tryToInstall({ title, conda }: ProgramSources): Promise<Error | undefined> {
  if (!conda || installedFile(conda)) return undefined;
  const obstacle = obstacleToInstalling();
  if (obstacle) return new Error(obstacle);
  reportProgress(`Installing ${title} from conda-forge …`);
  try {
    await install(conda);
    reportProgress(`${title} is installed.`);
    return undefined;
  } catch (error) {
    reportProgress(`The installation failed. Looking for the system's ${title} …`);
    return error as Error;
  }
}

/** JupyterLab shows stderr as an error, so a notebook uses its kernel's progress line instead. */
function reportProgress(text: string): void {
  const report: (text: string) => void =
    Reflect.get(globalThis, Symbol.for('Jupyter.progress')) ?? console.error;
  report(text);
}

/** Returns the package if this is one of the platforms that conda-forge builds it for. */
function builtFor(platforms: string[], pkg: CondaPackage): CondaPackage | undefined {
  return platforms.includes(`${process.platform}-${process.arch}`) ? pkg : undefined;
}

function withBrew(formula: string): string {
  return `install it with \`brew install ${formula}\``;
}

function withApt(pkg: string): string {
  return `install it with \`sudo apt install ${pkg}\` (on Debian or Ubuntu)`;
}

function onPath(file: string): string[] {
  const directories = (process.env.PATH ?? '').split(delimiter).filter(Boolean);
  return directories.map((directory) => join(directory, file));
}

/** Returns the file's path in each subdirectory, with the highest version first. */
function below(directory: string, file: string): string[] {
  if (!existsSync(directory)) return [];
  return readdirSync(directory)
    .toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }))
    .map((name) => join(directory, name, file));
}
