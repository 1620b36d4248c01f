// `npm run legacy` runs the course's prototype, because notebooks of format 1 need its library.
import { existsSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { command, fromCaller, handOver } from './command.mjs';
import { readFile, STATE } from '../update/files.mjs';
import { fetchCommit, git, tryGit } from '../update/git.mjs';
import { isFormat1, parseNotebook, shortHash } from '../update/notebook.mjs';
import { resolveSource, savedSource } from '../update/source.mjs';

const COMMIT = '3f904b6c3c733da29637f3fc19e6b3a1fec377a7';
const WORKTREE = resolve(STATE, 'legacy');

const HELP = `npm run legacy -- grade [FILE…]   grades notebooks of the course's prototype (format 1)
npm run legacy -- start [FILE…]   opens them in the prototype's JupyterLab
npm run legacy -- COMMAND …       runs any other of its commands, such as explore --list
npm run legacy -- --from URL …    takes it from this git repository, if your course has no history

Without a FILE, it takes those in exercises/ and notebooks/. The prototype is set up in ${STATE}/legacy.`;

await command({
  help: HELP,
  options: { from: 'string' },
  accepts: 'anything',
  run({ from }, [name, ...args]) {
    if (!name) return console.log(HELP);
    checkOut(from && resolveSource(from, fromCaller('.')));
    const options = { cwd: WORKTREE, env: { ...process.env, INIT_CWD: fromCaller('.') } };
    handOver(process.execPath, ['lib/course/run.mjs', ...argumentsFor(name, args)], options);
  },
});

/** @param {string | undefined} source */
function checkOut(source) {
  const stamp = join(WORKTREE, '.checked-out');
  if (existsSync(stamp)) return;
  const repository = hasRelease('.') ? '.' : fetchHistory(source);
  console.error(`Setting up the prototype in ${WORKTREE} …`);
  rmSync(WORKTREE, { recursive: true, force: true });
  // With --force given twice, this also replaces an interrupted checkout, which git leaves locked.
  git(['-C', repository, 'worktree', 'add', '--force', '--force', '--detach', WORKTREE, COMMIT]);
  writeFileSync(stamp, '');
}

/**
 * Fetches the course's history, which a shallow clone, a zip or a course from `init` lacks, and
 * returns the path of the repository that holds it.
 *
 * @param {string | undefined} source
 */
function fetchHistory(source = savedSource() ?? tryGit(['remote', 'get-url', 'origin'])) {
  const history = join(STATE, 'history.git');
  const advice = "Name the course's git repository: npm run legacy -- --from URL grade FILE";
  if (!source) throw new Error(`This copy of the course has no git history. ${advice}`);
  git(['init', '--quiet', '--bare', history]);
  try {
    fetchCommit(source, { cwd: history });
  } catch (error) {
    throw new Error(`${/** @type {Error} */ (error).message}\n${advice}`);
  }
  if (!hasRelease(history)) throw new Error(`${source} doesn't have commit 3f904b6. ${advice}`);
  return history;
}

/** @param {string} repository */
function hasRelease(repository) {
  return tryGit(['-C', repository, 'cat-file', '-e', COMMIT]) !== undefined;
}

/** Returns the arguments for the prototype's run.mjs. @param {string} name @param {string[]} args */
function argumentsFor(name, args) {
  if (name === 'test:unit') return ['test', '--unit', ...args];
  if (name === 'grade' && args.every((arg) => arg.startsWith('-'))) {
    return [name, ...args, ...oldNotebooksIn('exercises')];
  }
  if (name === 'make') {
    return [name, ...args.map((arg) => (arg.startsWith('-') ? arg : fromCaller(arg)))];
  }
  if (name !== 'start') return [name, ...args];
  const named = args.filter((arg) => /\.ipynb$/i.test(arg));
  const files = named.length > 0 ? named : ['exercises', 'notebooks'].flatMap(oldNotebooksIn);
  for (const file of files) link(fromCaller(file));
  return [name, ...args.filter((arg) => !named.includes(arg))];
}

/** @param {string} directory */
function oldNotebooksIn(directory) {
  return readdirSync(directory)
    .map((name) => resolve(directory, name))
    .filter((file) => {
      const notebook = parseNotebook(readFile(file));
      return notebook && isFormat1(notebook);
    });
}

/**
 * Links a notebook into the prototype's directory. There, `../lib` is the prototype's library, and
 * saving still changes the learner's own file.
 *
 * @param {string} file
 */
function link(file) {
  if (!readFile(file)) throw new Error(`${file} doesn't exist.`);
  const name = `exercises/yours-${shortHash(dirname(file)).slice(0, 6)}-${basename(file)}`;
  if (!existsSync(join(WORKTREE, name))) symlinkSync(file, join(WORKTREE, name));
  console.error(`In JupyterLab, ${file} is ${name}.`);
}
