// Runs git, and reads files from its commits and its index.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/** @import { Files } from './files.mjs' */
/** @typedef {{ cwd?: string, input?: string | Buffer, env?: Record<string, string> }} Options */

/**
 * Runs git and returns its output. Throws if git fails.
 *
 * @param {string[]} args
 * @param {Options} [options]
 * @returns {string}
 */
export function git(args, options) {
  return run(args, options).toString().trimEnd();
}

/**
 * Runs git and returns its output, or `undefined` if it fails, which is how some commands say no.
 *
 * @param {string[]} args
 * @param {Options} [options]
 * @returns {string | undefined}
 */
export function tryGit(args, options) {
  try {
    return git(args, options);
  } catch {
    return undefined;
  }
}

/**
 * Runs a git command that prints a list, and returns the items.
 *
 * @param {string[]} args
 * @param {Options} [options]
 * @returns {string[]}
 */
export function gitList([command, ...args], options) {
  return git([command, '-z', ...args], options)
    .split('\0')
    .filter(Boolean);
}

/**
 * Returns the options that git needs to commit if the learner has never configured a name.
 *
 * @returns {string[]}
 */
export function identity() {
  if (tryGit(['var', 'GIT_COMMITTER_IDENT'])) return [];
  return ['-c', 'user.name=Lease Lab update', '-c', 'user.email=update@localhost'];
}

/**
 * Fetches a source, and returns the hash of its latest commit.
 *
 * @param {string} source `URL` or `URL#branch`. An existing path is never split at a `#`.
 * @param {Options} [options]
 * @returns {string}
 */
export function fetchCommit(source, options) {
  const parts = existsSync(source) ? null : /^(.*)#([^#]+)$/.exec(source);
  const [, url = source, branch = 'HEAD'] = parts ?? [];
  git(['fetch', '--quiet', '--', url, branch], options);
  const commit = tryGit(['rev-parse', 'FETCH_HEAD^{commit}'], options);
  if (commit) return commit;
  // Git reports success but fetches nothing if the source's history has a gap that it can't fill.
  throw new Error(
    `${url} is a shallow clone, from which git can't fetch. Run \`git fetch --unshallow\` there, or name another source.`,
  );
}

/**
 * Returns all the files in a commit.
 *
 * @param {string} commit
 * @param {Options} [options]
 * @returns {Files}
 */
export function readCommit(commit, options) {
  return readBlobs(gitList(['ls-tree', '-r', commit], options), options);
}

/**
 * Returns the files in one stage of the index. Stage 0 holds the files without a conflict. For the
 * others, stage 1 holds the base, 2 the version in HEAD, and 3 the incoming version.
 *
 * @param {number} stage
 * @returns {Files}
 */
export function readIndex(stage) {
  return readBlobs(gitList(['ls-files', '--stage']).filter((row) => row.includes(` ${stage}\t`)));
}

/**
 * Returns the files that rows of `git ls-tree` or `git ls-files --stage` describe.
 *
 * @param {string[]} rows
 * @param {Options} [options]
 * @returns {Files}
 */
function readBlobs(rows, options) {
  const entries = rows
    .map((row) => /^100(?<mode>\d+) (blob )?(?<hash>\w+).*?\t(?<path>.*)/s.exec(row)?.groups)
    .filter((entry) => entry !== undefined); // Symbolic links and submodules don't match.
  const contents = readContents(
    entries.map(({ hash, path }) => ({ hash, path })),
    options,
  );
  return new Map(
    entries.map(({ mode, path }, index) => [
      path,
      { content: contents[index], executable: mode === '755' },
    ]),
  );
}

/**
 * Returns the contents of these versions of files, in the same order.
 *
 * @param {{ hash: string, path: string }[]} blobs
 * @param {Options} [options]
 * @returns {Buffer[]}
 */
export function readContents(blobs, options) {
  const input = blobs.map(({ hash }) => `${hash}\n`).join('');
  const output = run(['cat-file', '--batch=%(objectsize)'], { ...options, input });
  let offset = 0;
  return blobs.map(({ path }) => {
    const start = output.indexOf('\n', offset) + 1;
    const end = start + Number(output.toString('utf8', offset, start));
    if (Number.isNaN(end))
      throw new Error(`The repository lacks a version of ${path}. Check it with: git fsck`);
    offset = end + 1;
    return output.subarray(start, end);
  });
}

/** @param {string[]} args @param {Options} [options] */
function run(args, options) {
  const env = { ...process.env, GIT_EDITOR: 'true', ...options?.env };
  const result = spawnSync('git', args, { ...options, env, maxBuffer: Infinity });
  if (result.status === 0) return result.stdout;
  const why = result.stderr?.toString().trim() ?? 'Is git installed?';
  throw new Error(`This command failed: git ${args.join(' ')}\n${why}`);
}
