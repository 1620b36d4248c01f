// Tests a zip that was copied into the learner's own git repository.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory, notebookOf, textOf } from '../../test/scratch';
import { checksumOf, type Notebook } from '../notebook.mjs';

const EXERCISE = 'exercises/1-a.ipynb';
const ORIGINAL = '.lease-lab/original';

// The repository has a lib of its own, which mustn't be taken for the course.
const BEGIN = `git init -q; mkdir lib; echo > README.md; echo > lib/README.md
  git add .; git commit -qm 'Initial commit'`;
const UNPACK = 'cp -R ../course/* ../course/.gitignore .';
const COMMIT = 'git add .; git commit -qm Mine';
const pullWithConflict = (source: string) =>
  `git pull -q --no-rebase ${source} || test -f .git/MERGE_HEAD`;

function shipped(text: string): string {
  const notebook = notebookOf({ text, answer: 'stub' });
  const stamp = { format: 3, checksum: checksumOf(notebook as Notebook) };
  return textOf({ ...notebook, metadata: { lease_lab: stamp } });
}

/** Returns a learner's directory, which these commands have prepared, beside a newer `../course`. */
function learnerAfter(t: TestContext, commands: string): Directory {
  const root = Directory.scratch(t);
  const course = root.at('course').copy('lib/course/update');
  course.write({
    '.gitignore': '.lease-lab\n*.kept-*\n',
    'lib/course/run.mjs': '',
    'lib/manifest.json': JSON.stringify({
      format: 3,
      notebooks: [{ number: '1', file: EXERCISE }],
    }),
    'lib/changed.ts': 'old',
    [EXERCISE]: shipped('old text'),
  });
  root.sh(`mkdir mine; cd mine; ${commands}`);
  course.write({ 'lib/changed.ts': 'new', [EXERCISE]: shipped('new text') });
  course.sh('git init -q; git add .; git commit -qm New');
  return root.at('mine');
}

/** Does what the set-up does before it installs anything. */
const start = (mine: Directory) =>
  mine.run('node', '-e', "require('./lib/course/update/original.mjs').keepOriginal()");
const update = (mine: Directory) => mine.run('node', 'lib/course/update/main.mjs', '../course');
const reset = (mine: Directory) =>
  mine.run(resolve('.venv/bin/python'), resolve('lib/course/reset.py'), '1');

function assertUpdated(mine: Directory, answer: string) {
  assert.deepEqual(mine.cells(EXERCISE), { text: 'new text', answer });
  assert.equal(mine.read('lib/changed.ts'), 'new');
  assert.deepEqual([...mine.keptIn('lib'), ...mine.keptIn('exercises')], []);
}

const repositories = {
  'whose root commit is the course': `git init -q; ${UNPACK}; ${COMMIT}`,
  'whose second commit is the course': `${BEGIN}; ${UNPACK}; ${COMMIT}`,
  'into which a branch with the course was merged': `${BEGIN}; git switch -qc add; ${UNPACK}
    ${COMMIT}; git switch -q -; git merge -q --no-ff --no-edit add`,
  'in which the course was never committed': `${BEGIN}; ${UNPACK}`,
};
for (const [kind, commands] of Object.entries(repositories)) {
  test(`in a repository ${kind}, update finds no conflict, and reset works`, (t) => {
    const mine = learnerAfter(t, commands);
    start(mine);
    assert.equal(mine.has(ORIGINAL), kind.includes('never'));
    mine.edit(EXERCISE, { answer: 'mine' });
    reset(mine);
    assert.equal(mine.read(EXERCISE), shipped('old text'));

    mine.sh('mv exercises/*.kept-* ..');
    mine.edit(EXERCISE, { answer: 'mine' });
    update(mine);
    assertUpdated(mine, 'mine');
    assert.match(update(mine), /^The course is up to date/);
    reset(mine);
    assert.equal(mine.read(EXERCISE), shipped('new text'));
  });
}

test("a later commit isn't taken for the course as it was shipped", (t) => {
  const mine = learnerAfter(t, repositories['whose second commit is the course']);
  mine.edit(EXERCISE, { answer: 'mine' });
  mine.write({ 'lib/course/run.mjs': '// Mine' }).sh(COMMIT);
  update(mine);
  assertUpdated(mine, 'mine');
  assert.equal(mine.read('lib/course/run.mjs'), '// Mine');
});

test('update can be the first command in a course that was never committed', (t) => {
  const mine = learnerAfter(t, repositories['in which the course was never committed']);
  update(mine);
  assertUpdated(mine, 'stub');
  assert.equal(mine.sh('git log --format=%s'), 'Initial commit\n');
});

/** Returns a learner's repository in which a pull of the course has stopped at the README. */
function pullingCourse(t: TestContext): Directory {
  const mine = learnerAfter(t, BEGIN);
  mine.at('../course').write({ 'README.md': 'The course' }).sh(COMMIT);
  mine.sh(pullWithConflict('--allow-unrelated-histories ../course'));
  return mine;
}

test('starting the course during an unfinished pull leaves it a clone', (t) => {
  const mine = pullingCourse(t);
  start(mine);
  assert.equal(mine.has(ORIGINAL), false);

  mine.edit(EXERCISE, { answer: 'mine' });
  assert.match(update(mine), /^Git had stopped in the middle of a merge/);
  assertUpdated(mine, 'mine');
  assert.deepEqual([mine.has('.git/MERGE_HEAD'), mine.has(ORIGINAL)], [false, false]);
});

test("reset works if that pull's conflict is resolved, but not yet committed", (t) => {
  const mine = pullingCourse(t);
  mine.sh('echo resolved > README.md; git add README.md');
  start(mine);
  mine.edit(EXERCISE, { answer: 'mine' });
  reset(mine);
  assert.equal(mine.read(EXERCISE), shipped('new text'));
});

// This pull brings only the learner's own files, so the course stays uncommitted.
const PULLING_OWN_FILES = `${BEGIN}; git clone -q . ../laptop
  (cd ../laptop; echo laptop > README.md; ${COMMIT})
  echo desktop > README.md; ${COMMIT}; ${UNPACK}; ${pullWithConflict('../laptop')}`;

test("a zip gets its copy even during a pull of the learner's own files", (t) => {
  const mine = learnerAfter(t, PULLING_OWN_FILES);
  start(mine);
  assert.equal(mine.has(ORIGINAL), true);
});

test('update finishes a pull before it decides whether the course needs a copy', (t) => {
  const mine = learnerAfter(t, PULLING_OWN_FILES);
  update(mine);
  assertUpdated(mine, 'stub');
  assert.deepEqual([mine.has('.git/MERGE_HEAD'), mine.has(ORIGINAL)], [false, true]);
});

test("a repository that git refuses to read isn't turned into a zip", (t) => {
  const mine = learnerAfter(t, repositories['whose root commit is the course']);
  mine.sh('rm .git/HEAD');
  start(mine);
  assert.equal(mine.has(ORIGINAL), false);
});
