// Calls the updater's functions on a clone of one notebook. The long tests run the whole command.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test, type TestContext } from 'node:test';
import { releasesOfClone } from '../clone.mjs';
import { findLineMerges, redoLineMerges } from '../line-merges.mjs';
import { BACKUP } from '../merge-files.mjs';
import { Directory, notebookOf, textOf } from '../../test/scratch';

const needsGit = { skip: spawnSync('git', ['--version']).status !== 0 && 'Git is missing.' };

const FILE = 'a.ipynb';
const COMMIT = 'git commit -qam Change';
const PULL = `${COMMIT}; git pull -q --no-rebase`;

const job = (head: string, body: string) => `// ${head}\n// 1\n// 2\n// 3\n// ${body}\n// End`;
const ANSWER = job('old', 'answer');
/** This stub changes the same line as the answer, so `-Xours` drops the course's change. */
const CONFLICTING = job('old', 'better stub');

/** Changes into a clone that has an answer. The course has changed the stub since it was cloned. */
function enterClone(t: TestContext, newStub = job('new', 'stub')): Directory {
  const previous = process.cwd();
  t.after(() => process.chdir(previous));
  t.mock.method(console, 'log', () => {});
  const root = Directory.scratch(t);
  const course = root.at('course');
  course.write({ [FILE]: textOf(notebookOf({ job: job('old', 'stub') })) });
  course.sh(`git init -q; git add .; ${COMMIT}; git clone -q . ../mine`);
  course.edit(FILE, { job: newStub });
  course.sh(COMMIT);
  const mine = root.at('mine');
  mine.edit(FILE, { job: ANSWER });
  process.chdir(mine.path);
  return mine;
}

const damaged = (): string[] => findLineMerges('.').map(({ path }) => path);

test('a pull counts as damage only until it is undone', needsGit, (t) => {
  const mine = enterClone(t, CONFLICTING);
  mine.sh(`${PULL} -Xours`);
  assert.deepEqual(damaged(), [FILE]);
  mine.sh('git reset -q --hard ORIG_HEAD');
  assert.deepEqual(damaged(), []);
});

test('a repair that was overwritten from an open tab is repeated in full', needsGit, (t) => {
  const mine = enterClone(t);
  mine.sh(PULL);
  const openTab = mine.read(FILE);
  redoLineMerges();
  const repaired = mine.read(FILE);
  assert.equal(mine.cells(FILE).job, ANSWER);
  mine.write({ [FILE]: openTab });
  redoLineMerges();
  assert.equal(mine.read(FILE), repaired);
  assert.deepEqual(damaged(), []);
});

test('an answer that is only staged is backed up', needsGit, (t) => {
  const mine = enterClone(t);
  const staged = mine.read(FILE);
  mine.sh('git add .');
  mine.edit(FILE, { job: 'second try' });
  releasesOfClone().record();
  assert.equal(mine.read(`${BACKUP}/staged/${FILE}`), staged);
});
