// Finishes a `git pull` or `git stash pop` that stopped at a conflict. Git's index still has each
// side whole, so they can be merged by cell.
import { existsSync, readFileSync } from 'node:fs';
import { isSame, readFile } from './files.mjs';
import { git, gitList, identity, readCommit, readIndex, tryGit } from './git.mjs';
import { applyChanges, backUp, hasConflictMarks, mergeCourse } from './merge-files.mjs';
import { haveSameSources, parseNotebook } from './notebook.mjs';

/** @import { File } from './files.mjs' */
/** @typedef {'merge' | 'rebase' | 'stash'} Operation */

export function rescue() {
  // A rebase can stop at each commit, and an automatic stash can conflict after that.
  for (let operation = unfinished(); operation; operation = unfinished()) {
    console.log(`Git had stopped in the middle of a ${operation}. Finishing it …`);
    const redone = redoMerge(commitsOf(operation), conflicts());
    finish(operation, [...redone, ...resolveConflicts(operation)]);
  }
  // After `git add` or a commit, only the marks tell of the conflict.
  const marks = tryGit(['grep', '-h', '^>>>>>>> ', '--', '*.ipynb']);
  if (marks?.includes('Stashed changes')) {
    redoMerge(commitsOf('stash'));
  } else if (marks) {
    const merge = git(['rev-list', '-1', '--merges', '--first-parent', 'HEAD']);
    if (merge) redoMerge(withBase(`${merge}^1`, `${merge}^2`));
  }
}

/** The base, the learner's, and the course's. @param {Operation} operation */
function commitsOf(operation) {
  if (operation === 'merge') return withBase('HEAD', 'MERGE_HEAD');
  const mine = operation === 'stash' ? 'refs/stash' : 'REBASE_HEAD';
  return [`${mine}^`, mine, 'HEAD'];
}

/** @param {string} mine @param {string} theirs */
function withBase(mine, theirs) {
  return [tryGit(['merge-base', mine, theirs]), mine, theirs];
}

/** @returns {Operation | undefined} */
function unfinished() {
  const merging = gitFile('MERGE_HEAD');
  const incoming = merging ?? gitFile('rebase-merge/onto') ?? gitFile('rebase-apply/onto');
  const other = gitFile('CHERRY_PICK_HEAD') ?? gitFile('REVERT_HEAD');
  if (incoming ? !wasFetched(incoming) : other) {
    throw new Error(
      'Git is in the middle of something other than a pull. Finish or abort that first: `git status` says how.',
    );
  }
  if (incoming) return merging ? 'merge' : 'rebase';
  return conflicts().length > 0 ? 'stash' : undefined;
}

/** @param {Operation} operation @returns {string[]} the paths that had conflicts */
function resolveConflicts(operation) {
  const paths = conflicts();
  const [base, mine, theirs] = (operation === 'merge' ? [1, 2, 3] : [1, 3, 2]).map(readIndex);
  const merged = mergeCourse(base, (path) => mine.get(path), theirs);
  const changes = paths.map((path) => {
    backUp(`before-the-pull/${path}`, mine.get(path));
    const change = merged.find((each) => each.path === path) ?? { path, file: mine.get(path) };
    const known = [base.get(path), mine.get(path), theirs.get(path), change.file];
    if (!wasEditedSince(path, known)) return change;
    const notes = ['you edited it after the conflict, so it stays. It may lack earlier answers.'];
    return { path, file: readFile(path), setAside: mine.get(path), notes };
  });
  applyChanges(changes);
  return paths;
}

/** @param {string} path @param {(File | undefined)[]} known */
function wasEditedSince(path, known) {
  const file = readFile(path);
  if (!file || hasConflictMarks(file)) return false;
  if (path.endsWith('.ipynb') && !parseNotebook(file)) return false;
  return !known.some((version) => isSame(version, file) || haveSameSources(version, file));
}

/** @param {Operation} operation @param {string[]} resolved */
function finish(operation, resolved) {
  if (operation === 'stash') {
    git(['reset', '--quiet', '--', ...resolved]);
  } else if (operation === 'merge') {
    git(['update-index', '--add', '--remove', '--', ...resolved]);
    git([...identity(), 'commit', '--quiet', '--no-edit', '--cleanup=strip']);
  } else {
    git(['add', '--update']); // a rebase doesn't continue past unstaged changes
    try {
      git([...identity(), 'rebase', '--continue']);
    } catch (error) {
      if (conflicts().length === 0) throw error;
    }
  }
}

function conflicts() {
  return gitList(['diff', '--name-only', '--diff-filter=U']);
}

/** @param {string} commit */
function wasFetched(commit) {
  const branches = tryGit(['for-each-ref', '--contains', commit, 'refs/remotes']);
  return Boolean(branches || gitFile('FETCH_HEAD')?.includes(commit));
}

/** @param {string} name */
function gitFile(name) {
  const path = git(['rev-parse', '--git-path', name]);
  return existsSync(path) ? readFileSync(path, 'utf8').trim() : undefined;
}

/**
 * Merges by cell the notebooks that git has merged by line, if nobody has written in them since.
 *
 * @param {(string | undefined)[]} commits the base, the learner's, and the course's
 * @param {string[]} except
 * @returns {string[]} their paths
 */
function redoMerge(commits, except = []) {
  const found = commits.flatMap((name) => (name && tryGit(['rev-parse', '--verify', name])) || []);
  if (found.length < 3) return [];
  const [base, mine, theirs] = found.map((commit) => readCommit(commit));
  const changes = mergeCourse(base, (path) => mine.get(path), theirs)
    .filter(({ path }) => path.endsWith('.ipynb') && !except.includes(path))
    .filter(({ path }) => !isSame(base.get(path), mine.get(path)))
    .filter(({ path }) => isMixOf(readFile(path), [mine.get(path), theirs.get(path)]));
  applyChanges(changes);
  return changes.map(({ path }) => path);
}

/** @param {File | undefined} file @param {(File | undefined)[]} sides */
function isMixOf(file, sides) {
  if (!file || sides.some((side) => isSame(side, file))) return false;
  const known = new Set(sides.flatMap(linesOf));
  return linesOf(file).every((line) => known.has(line));
}

/** Without conflict marks, and the base that diff3 puts between them. @param {File | undefined} file */
function linesOf(file) {
  const text = file?.content.toString() ?? '';
  return text.replace(/^(\|{7} [^]*?^)?[<=>]{7}.*\n/gm, '').split('\n');
}
