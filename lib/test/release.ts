// The releases, and their files. Quick tests mustn't read them, because many copies have no history.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LIBRARY_ROOT } from '../root';
import { buildOnce } from './build-once';

/** The commit of each release, with the oldest first. Whatever was written against them has to keep working. */
export const RELEASES = {
  'The prototype': '3f904b6',
  '0.1.0': '11eaa0b',
  '0.2.0': 'ff20d2e',
  '0.3.0': '3557612',
  '0.3.0, revised': 'f881d29',
  '1.0.0': 'e05b832',
  '1.1.0': '7bb4daa',
  '1.2.0': '0504450',
  '1.3.0': '6d17f02',
  '1.4.0': '524344d',
  '1.5.0': 'b00ef77',
  '1.6.0': 'f0a22ba',
  '1.7.0': '222b6db',
  '1.8.0': 'c4b35bf',
  '1.9.0': '1712f06',
  '1.10.0': '1ce20ba',
  '1.11.0': 'cd6d91b',
  '1.11.1': '8099069',
  '1.11.2': '47f5fed',
  '1.11.3': '7e2a145',
  '1.11.4': '16eb90d',
  '1.11.5': '74621db',
  '1.11.6': '511d60f',
};

const COMMITS = Object.values(RELEASES);

/** The releases that introduced each format of the notebooks. */
export const [FORMAT_1, FORMAT_2, FORMAT_3] = COMMITS;
export const FIRST_RELEASE = RELEASES['0.1.0'];
export const RECENT_RELEASES = COMMITS.slice(COMMITS.indexOf(RELEASES['0.3.0']));
export const CURRENT_RELEASE = COMMITS.at(-1)!;

/** Options for a test or a suite that reads a release or clones this repository. */
export const needsHistory = {
  get skip(): string | false {
    const commits = COMMITS.map((commit) => `${commit}^{commit}`);
    const { status } = spawnSync('git', ['rev-parse', ...commits], { cwd: LIBRARY_ROOT });
    if (status === 0 && existsSync(join(LIBRARY_ROOT, '.git'))) return false;
    return "This copy has no git history that includes the course's releases. If it is a shallow clone, run `git fetch --unshallow`. Otherwise, clone the course.";
  },
};

/** Runs git in the course's directory, and returns its output. */
export const git = (...args: string[]): string =>
  execFileSync('git', args, { cwd: LIBRARY_ROOT, encoding: 'utf8', maxBuffer: Infinity });

/** Returns the text of a file in a release. */
export const released = (commit: string, file: string): string => git('show', `${commit}:${file}`);

/** Returns the paths of a release's notebooks in these directories. */
export function releasedNotebooks(commit: string, ...directories: string[]): string[] {
  const files = git('ls-tree', '-r', '--name-only', commit, ...directories).split('\n');
  return files.filter((file) => file.endsWith('.ipynb'));
}

/** A scratch directory with some parts of the release, and links to others of today's course. */
export function unpackRelease(parts: string[], current: string[], commit = FIRST_RELEASE): string {
  const directory = mkdtempSync(join(tmpdir(), 'lease-lab-release-'));
  process.on('exit', () => rmSync(directory, { recursive: true, force: true }));
  const archive = join(directory, 'release.tar');
  git('archive', '--output', archive, commit, ...parts);
  execFileSync('tar', ['-xf', archive, '-C', directory]);
  for (const part of current) symlinkSync(join(LIBRARY_ROOT, part), join(directory, part));
  return directory;
}

/** Returns a scratch directory with a whole release, compiled against today's packages. */
export function compileRelease(commit: string): string {
  const directory = unpackRelease([], ['node_modules', '.venv'], commit);
  const compileInto = (dist: string): void => {
    const tsc = ['node_modules/typescript/bin/tsc', '-p', '.', '--noCheck', '--outDir', dist];
    execFileSync(process.execPath, tsc, { cwd: directory });
  };
  buildOnce(`release-${commit}`, join(directory, 'lib/dist'), compileInto);
  return directory;
}
