// When to run TypeScript's compiler, and what it and npm leave in the way.
import {
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';

export const TSC = 'node_modules/typescript/bin/tsc';
const STAMP = '.lease-lab/compiled.txt';
const BUILD_INFO = 'lib/dist/tsconfig.tsbuildinfo';

/**
 * tsc reads every package's types even when it has nothing to do, which would delay each command.
 *
 * @param {() => Promise<void>} compile
 */
export async function ifSourcesChanged(compile) {
  // Taken first, so that a file saved during the compilation counts as changed.
  const sources = ['tsconfig.json', 'package-lock.json', ...sourcesIn('lib')].map(versionOf);
  const stamp = () => [...sources, versionOf(BUILD_INFO)].join('\n');
  if (existsSync(STAMP) && readFileSync(STAMP, 'utf8') === stamp()) return;
  rmSync(STAMP, { force: true });
  await compile();
  writeFileSync(STAMP, stamp());
}

/** tslab brings an old fork of TypeScript, to which npm may give the name `tsc`. */
export function linkTsc() {
  const link = 'node_modules/.bin/tsc';
  if (existsSync(link) && realpathSync(link) === realpathSync(TSC)) return;
  rmSync(link, { force: true });
  symlinkSync('../typescript/bin/tsc', link);
}

/** After an update, a leftover questions.js would hide the new questions/index.js. */
export function removeStaleOutput() {
  if (!existsSync('lib/dist')) return;
  const stale = readdirSync('lib/dist', { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('pages'))
    .flatMap((entry) => (entry.isDirectory() ? filesIn(entry.name) : [entry.name]))
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => file.slice(0, -'.d.ts'.length))
    .filter((stem) => !existsSync(`lib/${stem}.ts`));
  for (const stem of stale) {
    for (const extension of ['.js', '.d.ts'])
      rmSync(`lib/dist/${stem}${extension}`, { force: true });
  }
}

/** @param {string} directory @returns {string[]} */
function sourcesIn(directory) {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const path = `${directory}/${entry.name}`;
    if (entry.name.startsWith('.') || path === 'lib/dist') return [];
    if (entry.isDirectory()) return sourcesIn(path);
    return /\.(ts|json)$/.test(path) ? [path] : [];
  });
}

/** Unlike mtime, ctime isn't preserved by a copy or an archive. @param {string} path */
function versionOf(path) {
  const stats = statSync(path, { throwIfNoEntry: false });
  return `${path} ${stats?.size} ${stats?.ctimeMs}`;
}

/** @param {string} directory in lib/dist */
function filesIn(directory) {
  const files = readdirSync(`lib/dist/${directory}`, { recursive: true, encoding: 'utf8' });
  return files.map((file) => `${directory}/${file}`);
}
