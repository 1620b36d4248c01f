// Decides when lib has to be compiled, and removes what the compiler and npm leave in the way.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { findLibraryEdits } from './edits.mjs';

export const TSC = 'node_modules/typescript/bin/tsc';

/**
 * @typedef {object} Build
 * @property {string[]} args The compiler's arguments.
 * @property {string} stamp The file that lists the sources as they were at the last compilation.
 * @property {(path: string) => boolean} includes Whether a source file belongs to it.
 */

/** @type {Build} Everything that a learner runs, without a type check. */
export const LIBRARY = {
  args: ['-p', 'lib/course/setup/tsconfig.library.json'],
  stamp: 'lib/dist/library.stamp',
  includes: (path) => !/\.test\.ts$|\/test\/|^lib\/course\/dev\//.test(path),
};

/** @type {Build} The library, the tests and the maintainers' commands, with a type check. */
export const EVERYTHING = {
  // The tests' reporter reads the source maps, so that a failure names a line of the source.
  args: ['-p', 'tsconfig.json', '--sourceMap'],
  stamp: 'lib/dist/everything.stamp',
  includes: () => true,
};

/**
 * Returns whether a build's output is up to date. This is much quicker than asking the compiler.
 *
 * @param {Build} build
 * @returns {boolean}
 */
export function isCompiled(build) {
  return existsSync(build.stamp) && readFileSync(build.stamp, 'utf8') === describeSources(build);
}

/**
 * Compiles a build, unless its output is up to date.
 *
 * @param {Build} build
 * @param {(program: string, args: string[]) => unknown} run runs a program, and throws if it fails
 * @returns {Promise<void>}
 */
export async function compile(build, run) {
  const startedAt = new Date();
  // The sources are listed first, so that a file that is saved during the compilation counts as changed.
  const stamps = [...new Set([LIBRARY, build])].map((each) => [each.stamp, describeSources(each)]);
  if (!isCompiled(build) || !isCompiled(LIBRARY)) {
    // The stamps are emptied and backdated, so that a kernel's launcher retries a failed compilation.
    mkdirSync('lib/dist', { recursive: true });
    for (const { stamp } of [LIBRARY, EVERYTHING]) {
      writeFileSync(stamp, '');
      utimesSync(stamp, 0, 0);
    }
    removeStaleOutput();
    try {
      await run(process.execPath, [TSC, ...build.args]);
    } catch (error) {
      // Whoever runs the type check has probably edited lib on purpose, and wants to keep the edits.
      const edits = build === LIBRARY && findLibraryEdits();
      if (!edits) throw error;
      const { message } = /** @type {Error} */ (error);
      const advice = `${edits.description}\nTo restore the library, ${edits.advice}.`;
      throw new Error(`${message}\n${advice}`, { cause: error });
    }
    for (const [stamp, sources] of stamps) writeFileSync(stamp, sources);
  }
  // A kernel's launcher calls the set-up if any file in lib is newer than this stamp.
  utimesSync(LIBRARY.stamp, startedAt, startedAt);
}

/** Points `tsc` at the current TypeScript, because npm may link it to tslab's old fork instead. */
export function linkTsc() {
  const link = 'node_modules/.bin/tsc';
  if (existsSync(link) && realpathSync(link) === realpathSync(TSC)) return;
  rmSync(link, { force: true });
  symlinkSync('../typescript/bin/tsc', link);
}

/**
 * Removes compiled files whose source no longer exists. After an update, for example, a leftover
 * questions.js would hide the new questions/index.js.
 */
export function removeStaleOutput() {
  if (!existsSync('lib/dist')) return;
  const outputs = readdirSync('lib/dist', { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('pages'))
    .flatMap((entry) => (entry.isDirectory() ? filesIn(entry.name) : [entry.name]));
  for (const output of outputs) {
    const [, stem, isModule] = /^(.*)\.d\.(m?)ts$/.exec(output) ?? [];
    if (!stem || existsSync(`lib/${stem}${isModule ? '.mjs' : '.ts'}`)) continue;
    for (const file of [output, `${stem}${isModule ? '.mjs' : '.js'}`]) {
      rmSync(`lib/dist/${file}`, { force: true });
    }
  }
}

/**
 * Returns a line for each source file. It uses ctime because, unlike mtime, a copy or an archive
 * doesn't preserve it.
 *
 * @param {Build} build
 */
function describeSources({ includes }) {
  return ['tsconfig.json', 'package-lock.json', ...sourcesIn('lib').filter(includes)]
    .map((path) => {
      const stats = statSync(path, { throwIfNoEntry: false });
      return `${path} ${stats?.size} ${stats?.ctimeMs}`;
    })
    .join('\n');
}

/** @param {string} directory @returns {string[]} */
function sourcesIn(directory) {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const path = `${directory}/${entry.name}`;
    if (entry.name.startsWith('.') || path === 'lib/dist') return [];
    if (entry.isDirectory()) return sourcesIn(path);
    return /\.(ts|mjs|json)$/.test(path) ? [path] : [];
  });
}

/** @param {string} directory in lib/dist */
function filesIn(directory) {
  const files = readdirSync(`lib/dist/${directory}`, { recursive: true, encoding: 'utf8' });
  return files.map((file) => `${directory}/${file}`);
}
