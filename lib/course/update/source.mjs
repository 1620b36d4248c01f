// Finds, remembers and reads the source of a newer course: a git URL, a directory or an npm tarball.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import {
  inScratchDirectory,
  readCourse,
  readFile,
  readTemplate,
  STATE,
  TEMPLATE,
  writeFile,
} from './files.mjs';
import { fetchCommit, git, readCommit } from './git.mjs';

/** @import { Files } from './files.mjs' */

/** The error message for a course that has neither an upstream nor a saved source. */
export const NO_SOURCE =
  "This course doesn't know where it came from. Name the newer one: npm run update -- URL-OR-PATH";

const SAVED = `${STATE}/source.json`;

/**
 * Saves a source as the default for a course's later updates.
 *
 * @param {string} source
 * @param {string} course
 */
export function rememberSource(source, course = '.') {
  // npx may delete the installed package with its cache, so the package's own origin is saved too.
  const saved = { source, origin: originOfPackage(source) };
  writeFile(join(course, SAVED), { content: Buffer.from(JSON.stringify(saved)) });
}

/**
 * Returns the source that was saved for this course, if there is one.
 *
 * @returns {string | undefined}
 */
export function savedSource() {
  if (!existsSync(SAVED)) return undefined;
  /** @type {{ source: string, origin?: string }} */
  const { source, origin } = JSON.parse(readFileSync(SAVED, 'utf8'));
  return (existsSync(source) ? originOfPackage(source) : origin) ?? source;
}

/**
 * Returns the absolute path or the git URL for a source that is named in one of npm's ways.
 *
 * @param {string} name
 * @param {string} directory The directory to which a path is relative.
 * @returns {string}
 */
export function resolveSource(name, directory) {
  const path = resolve(directory, name.replace(/^file:/, ''));
  if (existsSync(path)) return path;
  return name
    .replace(/^git\+/, '')
    .replace(/^(github|gitlab):/, 'https://$1.com/')
    .replace(/^bitbucket:/, 'https://bitbucket.org/');
}

/**
 * Returns the course's files from a tarball, a directory or a git repository.
 *
 * @param {string} source
 * @returns {Files}
 */
export function readSource(source) {
  if (readFile(source)) return readTarball(source);
  if (!existsSync(source) && !/[:#]/.test(source)) {
    throw new Error(`There's no ${source}. Name the newer course: npm run update -- URL-OR-PATH`);
  }
  const isRepository = ['.git', 'HEAD'].some((name) => existsSync(join(source, name)));
  if (existsSync(source) && !isRepository) return readDirectory(source);
  return inScratchDirectory((cwd) => {
    git(['init', '--quiet', '--bare'], { cwd });
    return readCommit(fetchCommit(source, { cwd }), { cwd });
  });
}

/** @param {string} file */
function readTarball(file) {
  return inScratchDirectory((cwd) => {
    if (spawnSync('tar', ['-xzf', file, '--strip-components=1'], { cwd }).status !== 0) {
      throw new Error(
        `${file} couldn't be unpacked as a tarball. If it's a zip, unpack it and name the directory.`,
      );
    }
    return readDirectory(cwd);
  });
}

/**
 * Returns the course's files from a directory that holds either the npm package or a course.
 *
 * @param {string} directory
 */
function readDirectory(directory) {
  const has = (/** @type {string} */ path) => existsSync(join(directory, path));
  if (resolve(directory) === resolve('.')) {
    throw new Error("A course can't be updated from its own directory. Name the newer course.");
  }
  return has(TEMPLATE) && !has('tsconfig.json') ? readTemplate(directory) : readCourse(directory);
}

/**
 * Returns the git URL or the file from which npm installed the package in a directory, if that's
 * known.
 *
 * @param {string} directory
 */
function originOfPackage(directory) {
  if (basename(dirname(directory)) !== 'node_modules') return undefined;
  const project = join(directory, '../..');
  const text = readFile(join(project, 'package.json'))?.content.toString() ?? '{}';
  const { dependencies, devDependencies } = JSON.parse(text);
  /** @type {string | undefined} */
  const name = { ...devDependencies, ...dependencies }[basename(directory)];
  if (!name) return undefined;
  const origin = resolveSource(name, project);
  return existsSync(origin) || /^(git|bitbucket)/.test(name) ? origin : undefined;
}
