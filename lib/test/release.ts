import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after } from 'node:test';

/** Whatever was written against these commits has to keep working. */
export const FIRST_RELEASE = '11eaa0b';
export const RECENT_RELEASES = ['3557612', 'f881d29'];
export const CURRENT_RELEASE = RECENT_RELEASES.at(-1)!;

/** A scratch directory with some parts of the release, and links to others of today's course. */
export function unpackRelease(
  released: string[],
  current: string[],
  commit = FIRST_RELEASE,
): string {
  const directory = mkdtempSync(join(tmpdir(), 'lease-lab-release-'));
  after(() => rmSync(directory, { recursive: true, force: true }));
  const archive = join(directory, 'release.tar');
  execFileSync('git', ['archive', '--output', archive, commit, ...released]);
  execFileSync('tar', ['-xf', archive, '-C', directory]);
  for (const part of current) symlinkSync(resolve(part), join(directory, part));
  return directory;
}

/** Returns a scratch directory with a whole release, compiled against today's packages. */
export function compileRelease(commit: string): string {
  const directory = unpackRelease([], ['node_modules', '.venv'], commit);
  const tsc = ['node_modules/typescript/bin/tsc', '-p', '.', '--noCheck'];
  execFileSync(process.execPath, tsc, { cwd: directory });
  return directory;
}
