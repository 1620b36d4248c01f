// Finds the two releases of an update in a git clone. The history shows which release the learner
// started from, and afterwards the branch is where a `git pull` would have left it.
import { join } from 'node:path';
import { inScratchDirectory, isSame, readFile } from './files.mjs';
import { fetchCommit, git, gitList, identity, readCommit, readIndex, tryGit } from './git.mjs';
import { backUp, hasConflictMarks, mergeCourse } from './merge-files.mjs';
import { COURSE_MARKER, withoutPossibleEdits } from './original.mjs';
import { UPDATE_SUBJECT } from './pulls.mjs';
import { NO_SOURCE } from './source.mjs';

/** @import { Files } from './files.mjs' */

/**
 * Fetches the newer course, by default from the branch's upstream, and returns the releases to
 * merge.
 *
 * @param {string} source
 * @returns {import('./update.mjs').Releases}
 */
export function releasesOfClone(source = upstream()) {
  if (readFile(source))
    throw new Error(`A clone can't be updated from the file ${source}. Name a git URL instead.`);
  const head = git(['rev-parse', 'HEAD']);
  const target = fetchCommit(source);
  const ancestor = tryGit(['merge-base', head, target]);
  const theirs = readCommit(target);
  const base = ancestor ? readCommit(ancestor) : firstCommit(theirs);
  const record = () => {
    unstageConflictMarks(theirs);
    if (ancestor === target) return;
    moveHead(head, ancestor === head ? target : commitMerge(head, target, base, theirs));
  };
  return { base, theirs, record, source: addressOf(source) };
}

/** Returns the URL that a source such as `origin#main` stands for. @param {string} source */
function addressOf(source) {
  return tryGit(['remote', 'get-url', '--', source.split('#')[0]]) ?? source;
}

/** Returns the current branch's upstream as `remote#branch`. */
function upstream() {
  const branch = git(['branch', '--show-current']);
  const remote = tryGit(['config', `branch.${branch}.remote`]) ?? 'origin';
  if (!tryGit(['remote', 'get-url', remote])) throw new Error(NO_SOURCE);
  return `${remote}#${tryGit(['config', `branch.${branch}.merge`]) ?? 'HEAD'}`;
}

/**
 * Returns the base for a repository that was made from a template or a zip, and so shares no history
 * with the course. The base is the first commit that has the course. The learner's own files outside
 * lib are left out, because the merge would otherwise conclude that the course had deleted them.
 *
 * @param {Files} theirs
 */
function firstCommit(theirs) {
  const commits = git(['rev-list', '--reverse', '--first-parent', 'HEAD', '--', COURSE_MARKER]);
  const [first] = commits.split('\n');
  const files = [...withoutPossibleEdits(readCommit(first))];
  return new Map(files.filter(([path]) => theirs.has(path) || path.startsWith('lib/')));
}

/**
 * Merges the newer course into what the learner has committed, and returns the merge commit. It uses
 * a temporary index, so that uncommitted work stays uncommitted.
 *
 * @param {string} head
 * @param {string} target
 * @param {Files} base
 * @param {Files} theirs
 */
function commitMerge(head, target, base, theirs) {
  const committed = readCommit(head);
  const rows = mergeCourse(base, (path) => committed.get(path), theirs).map(({ path, file }) => {
    if (!file) return `0 ${'0'.repeat(head.length)}\t${path}\0`;
    const hash = git(['hash-object', '-w', '--stdin'], { input: file.content });
    return `${file.executable ? '100755' : '100644'} ${hash}\t${path}\0`;
  });
  const tree = inScratchDirectory((directory) => {
    const env = { GIT_INDEX_FILE: join(directory, 'index') };
    git(['read-tree', head], { env });
    git(['update-index', '-z', '--index-info'], { env, input: rows.join('') });
    return git(['write-tree'], { env });
  });
  const parents = ['-p', head, '-p', target];
  return git([...identity(), 'commit-tree', tree, ...parents, '-m', UPDATE_SUBJECT]);
}

/**
 * Moves the branch and the index to another commit without touching the working tree. A staged
 * change that this replaces is backed up first.
 *
 * @param {string} from
 * @param {string} to
 */
function moveHead(from, to) {
  const paths = gitList(['diff-tree', '-r', '--name-only', from, to]);
  const [committed, staged] = [readCommit(from), readIndex(0)];
  for (const path of paths) {
    if (!isSame(committed.get(path), staged.get(path))) backUp(`staged/${path}`, staged.get(path));
  }
  if (paths.length > 0) git(['reset', '--quiet', to, '--', ...paths]);
  git(['update-ref', '-m', 'npm run update', 'HEAD', to, from]);
}

/**
 * Unstages the course's files that were staged with conflict marks. The update has resolved the
 * marks in the working tree, but the learner's next commit would take them from the index.
 *
 * @param {Files} course
 */
function unstageConflictMarks(course) {
  for (const [path, file] of readIndex(0)) {
    if (course.has(path) && hasConflictMarks(file)) git(['reset', '--quiet', '--', path]);
  }
}
