// Notebooks of format 1 need the library that they were written for, so this runs that release.
import { existsSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { handOver, runCommand } from './command.mjs';
import { readFile, STATE } from '../update/files.mjs';
import { fetchCommit, git, tryGit } from '../update/git.mjs';
import { isFormat1, parseNotebook, shortHash } from '../update/notebook.mjs';
import { resolveSource, savedSource } from '../update/source.mjs';

const COMMIT = '3f904b6c3c733da29637f3fc19e6b3a1fec377a7';
const WORKTREE = resolve(STATE, 'legacy');
const CALLED_IN = process.env.INIT_CWD ?? resolve('.');

const HELP = `npm run legacy -- grade [FILE…]   grades notebooks of the first release (commit 3f904b6)
npm run legacy -- start [FILE…]   opens them in that release's JupyterLab
npm run legacy -- COMMAND …       runs any other of its commands, such as explore --list
npm run legacy -- --from URL …    takes it from this git repository, if your course has no history

Without a FILE, it takes those in exercises/ and notebooks/. The release is set up in ${STATE}/legacy.`;

await runCommand(() => {
  const words = process.argv.slice(2);
  const [, from] = words[0] === '--from' ? words.splice(0, 2) : [];
  const [command = '--help', ...args] = words;
  if (command === '--help' || command === '-h') return console.log(HELP);
  checkOut(from && resolveSource(from, CALLED_IN));
  const options = { cwd: WORKTREE, env: { ...process.env, INIT_CWD: CALLED_IN } };
  handOver(process.execPath, ['lib/course/run.mjs', ...argumentsFor(command, args)], options);
});

/** @param {string | undefined} source */
function checkOut(source) {
  const stamp = join(WORKTREE, '.checked-out');
  if (existsSync(stamp)) return;
  const repository = hasRelease('.') ? '.' : fetchHistory(source);
  console.error(`Setting up the first release in ${WORKTREE} …`);
  rmSync(WORKTREE, { recursive: true, force: true });
  // Forced twice, it also replaces an interrupted checkout, which git leaves locked.
  git(['-C', repository, 'worktree', 'add', '--force', '--force', '--detach', WORKTREE, COMMIT]);
  writeFileSync(stamp, '');
}

/** For a shallow clone, a zip or a course from `init`. @param {string | undefined} source */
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

/** @param {string} command @param {string[]} args */
function argumentsFor(command, args) {
  if (command === 'test:unit') return ['test', '--unit', ...args];
  if (command === 'grade' && args.every((arg) => arg.startsWith('-'))) {
    return [command, ...args, ...oldNotebooksIn('exercises')];
  }
  if (command === 'make') {
    return [command, ...args.map((arg) => (arg.startsWith('-') ? arg : resolve(CALLED_IN, arg)))];
  }
  if (command !== 'start') return [command, ...args];
  const named = args.filter((arg) => /\.ipynb$/i.test(arg));
  const files = named.length > 0 ? named : ['exercises', 'notebooks'].flatMap(oldNotebooksIn);
  for (const file of files) link(resolve(CALLED_IN, file));
  return [command, ...args.filter((arg) => !named.includes(arg))];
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

/** Through a link, `../lib` is the old library, and saving changes the learner's own file. @param {string} file */
function link(file) {
  if (!readFile(file)) throw new Error(`There's no ${file}.`);
  const name = `exercises/yours-${shortHash(dirname(file)).slice(0, 6)}-${basename(file)}`;
  if (!existsSync(join(WORKTREE, name))) symlinkSync(file, join(WORKTREE, name));
  console.error(`In JupyterLab, ${file} is ${name}.`);
}
