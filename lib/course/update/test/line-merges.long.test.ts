// Pulls that git completes by merging notebooks line by line are reported, and `update` redoes them.
import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { EXERCISES } from '../../../grade/runner/cells';
import { LIBRARY_ROOT } from '../../../root';
import { lineMergeWarnings } from '../line-merges.mjs';
import { NBGITPULLER } from './nbgitpuller';
import { Directory, notebookOf, textOf } from '../../test/scratch';

const MAIN = 'lib/course/update/main.mjs';
const EXERCISE = EXERCISES[0].file;
const COMMIT = 'git commit -qam Change';
const UP_TO_DATE = /^The course is up to date\.\n.*\n$/;

const job = (head: string, body: string) => `// ${head}\n// 1\n// 2\n// 3\n// ${body}\n// End`;
const SHIPPED = { intro: '// Intro', job: job('old', 'stub'), other: '// Other stub' };
const ANSWER = job('old', 'answer');
const SPLICED = job('new', 'answer');

/** Returns a course, and a shallow clone of it with an answer. The course has changed the stub since. */
function courses(t: TestContext) {
  const root = Directory.scratch(t);
  const course = root.at('course').copy('lib/course/update', '.gitignore', 'package-lock.json');
  course.write({
    'lib/course/run.mjs': '',
    'lib/manifest.json': JSON.stringify({
      format: 3,
      notebooks: [{ number: '1', file: EXERCISE }],
    }),
    [EXERCISE]: textOf(notebookOf(SHIPPED)),
  });
  course.sh(
    `git init -qb main; git add .; ${COMMIT}; git clone -q --depth 1 "file://$PWD" ../mine`,
  );
  release(course, { job: job('new', 'stub') });
  const mine = root.at('mine');
  mine.edit(EXERCISE, { job: ANSWER });
  return { root, course, mine };
}

/** Returns the courses after nbgitpuller has spliced the new stub into the answer. */
function splicedCourses(t: TestContext) {
  const directories = courses(t);
  directories.mine.sh(NBGITPULLER);
  assert.equal(directories.mine.cells(EXERCISE).job, SPLICED);
  return directories;
}

function release(course: Directory, cells: Record<string, string>): void {
  course.edit(EXERCISE, cells);
  course.sh(COMMIT);
}

const warningsIn = (mine: Directory) => lineMergeWarnings(mine.path).join('\n');

/** Returns the exercise's cells by id, without the notices that an update added. */
function cellsOf(mine: Directory): Record<string, string> {
  const cells = Object.entries(mine.cells(EXERCISE));
  return Object.fromEntries(cells.filter(([id]) => !id.startsWith('update-')));
}

/** Runs `update`, and asserts that it backs up the exercise and leaves nothing for a second run. */
function repair(mine: Directory): void {
  const before = mine.read(EXERCISE);
  mine.sh('rm -rf .lease-lab/backups');
  assert.match(mine.run('node', MAIN), /now merged by cell[^]*Reload Notebook from Disk/);
  assert.equal(mine.sh(`cat .lease-lab/backups/*/${EXERCISE}`), before);
  assertNothingToRepair(mine);
}

function assertNothingToRepair(mine: Directory): void {
  const before = mine.read(EXERCISE);
  assert.equal(warningsIn(mine), '');
  assert.match(mine.run('node', MAIN), UP_TO_DATE);
  assert.equal(mine.read(EXERCISE), before);
}

const PULL = `${COMMIT}; git pull -q --no-rebase`;
const pulls = {
  nbgitpuller: NBGITPULLER,
  'git pull': PULL,
  'git pull --rebase': `${COMMIT}; git pull -q --rebase`,
  'a pull from a URL': `${PULL} "$(git remote get-url origin)" main`,
  'a pull whose reflog has expired': `${PULL}; git reflog expire --expire=all --all`,
  'a pull that was pushed to a fork': `${PULL}; git update-ref refs/remotes/fork/main HEAD`,
  'a pull and a detached HEAD': `${PULL}; git checkout -q --detach`,
};
for (const [pull, commands] of Object.entries(pulls)) {
  test(`after ${pull}, a spliced answer is reported, and gets the result of an ordinary update`, (t) => {
    const { root, mine } = courses(t);
    root.sh('cp -R mine updated');
    root.at('updated').run('node', MAIN);
    mine.sh(commands);
    assert.equal(mine.cells(EXERCISE).job, SPLICED);
    assert.match(warningsIn(mine), /exercises\/1-.*wrong text in cell 2\.\n.*npm run update/);
    repair(mine);
    assert.equal(mine.cells(EXERCISE).job, ANSWER);
    assert.equal(mine.read(EXERCISE), root.at('updated').read(EXERCISE));
  });
}

test('several pulls in a row are redone, with the edits between and after them', (t) => {
  const { course, mine } = splicedCourses(t);
  mine.edit(EXERCISE, { other: '// Between' });
  release(course, { job: job('newer', 'stub'), intro: '// New intro' });
  mine.sh(`${NBGITPULLER}; ${NBGITPULLER}`);
  mine.edit(EXERCISE, { added: '// After' });
  assert.equal(mine.cells(EXERCISE).job, job('newer', 'answer'));
  repair(mine);
  assert.deepEqual(cellsOf(mine), {
    intro: '// New intro',
    job: ANSWER,
    other: '// Between',
    added: '// After',
  });
});

test('cells that were run, moved or deleted after the pull stay that way', (t) => {
  const { mine } = splicedCourses(t);
  const worked = notebookOf({ other: SHIPPED.other, job: SPLICED });
  for (const cell of worked.cells)
    cell.outputs = [{ output_type: 'stream', name: 'stdout', text: 'ran' }];
  mine.write({ [EXERCISE]: textOf({ ...worked, metadata: { authors: ['Me'] } }) });
  repair(mine);
  const { cells, metadata } = JSON.parse(mine.read(EXERCISE));
  assert.deepEqual(Object.entries(cellsOf(mine)), [
    ['other', SHIPPED.other],
    ['job', ANSWER],
  ]);
  assert.deepEqual([cells[0], metadata], [worked.cells[0], { authors: ['Me'] }]);
  assert.match(cells[1].source[0], /An update changed the next cell/);
});

for (const [how, answer] of Object.entries({ repaired: ANSWER, rewritten: '// Rewritten' })) {
  test(`an answer that the learner has ${how} is not reported`, (t) => {
    const { mine } = splicedCourses(t);
    mine.edit(EXERCISE, { job: answer });
    assertNothingToRepair(mine);
  });
}

test("the course's change to a cell is shown if git dropped it", (t) => {
  const { course, mine } = courses(t);
  release(course, { job: job('old', 'better stub') });
  mine.sh(NBGITPULLER);
  assert.match(warningsIn(mine), /left out some of the course's changes/);
  repair(mine);
  assert.match(Object.values(mine.cells(EXERCISE))[1], /better stub/);
  assert.deepEqual(cellsOf(mine), { ...SHIPPED, job: ANSWER });
});

test('a cell that git duplicated is left once, also after JupyterLab has given the copy an id', (t) => {
  const { course, mine } = courses(t);
  const { intro, other } = SHIPPED;
  mine.write({ [EXERCISE]: textOf(notebookOf({ ...SHIPPED, other: '// Mine' })) });
  course.write({ [EXERCISE]: textOf(notebookOf({ other, intro, job: SHIPPED.job })) }).sh(COMMIT);
  mine.sh(NBGITPULLER);
  const merged = JSON.parse(mine.read(EXERCISE));
  assert.deepEqual(
    merged.cells.map(({ id }: { id: string }) => id),
    ['other', 'intro', 'job', 'other'],
  );
  merged.cells[3].id = 'random';
  mine.write({ [EXERCISE]: textOf(merged) });
  repair(mine);
  assert.deepEqual(mine.cells(EXERCISE), { ...SHIPPED, other: '// Mine' });
});

/** Returns the courses after a pull that kept both versions of a cell's last line, with no comma between them. */
function unreadableCourses(t: TestContext) {
  const { course, mine } = courses(t);
  release(course, { job: SHIPPED.job, intro: '// New intro' });
  mine.edit(EXERCISE, { intro: '// My intro' });
  mine.write({ '.git/info/attributes': '*.ipynb merge=union\n' }).sh(NBGITPULLER);
  assert.throws(() => JSON.parse(mine.read(EXERCISE)), SyntaxError);
  return { course, mine };
}

test('a notebook that git made unreadable is recovered, also after another pull', (t) => {
  const { course, mine } = unreadableCourses(t);
  release(course, { other: '// New stub' });
  mine.sh(NBGITPULLER);
  assert.match(warningsIn(mine), /made the file unreadable/);
  repair(mine);
  assert.deepEqual(cellsOf(mine), { intro: '// My intro', job: ANSWER, other: '// New stub' });
  assert.deepEqual(mine.keptIn('exercises'), []);
});

test('what the learner typed into an unreadable notebook is kept beside the recovered one', (t) => {
  const { mine } = unreadableCourses(t);
  const typed = mine.read(EXERCISE).replace('Other stub', 'Typed');
  repair(mine.write({ [EXERCISE]: typed }));
  assert.deepEqual(
    mine.keptIn('exercises').map((file) => mine.read(file)),
    [typed],
  );
});

test('a merge by line that equals the merge by cell is not reported', (t) => {
  const { course, mine } = courses(t);
  release(course, { job: SHIPPED.job, intro: '// New intro' });
  mine.sh(NBGITPULLER);
  assert.deepEqual(mine.cells(EXERCISE), { ...SHIPPED, intro: '// New intro', job: ANSWER });
  assertNothingToRepair(mine);
});

const resolutions = {
  'by hand': job('new', 'by hand'),
  'for the course': job('new', 'better stub'),
};
for (const [how, resolved] of Object.entries(resolutions)) {
  test(`a conflict that the learner resolved ${how} is not reported`, (t) => {
    const { course, mine } = courses(t);
    release(course, { job: job('new', 'better stub') });
    mine.edit(EXERCISE, { intro: '// My intro' });
    mine.sh(`${PULL} || git checkout --ours .`);
    mine.edit(EXERCISE, { job: resolved });
    mine.sh(COMMIT);
    assertNothingToRepair(mine);
  });
}

test("merges of the learner's or the course's own branches are not reported", (t) => {
  const { root, course, mine } = courses(t);
  mine.sh(`git switch -qc try; ${COMMIT}; git switch -q main`);
  release(mine, { job: job('new', 'stub') });
  mine.sh('git merge -q try');
  course.sh('git pull -q --no-rebase ../mine try; git clone -q . ../fresh');
  for (const each of [mine, root.at('fresh')]) {
    assert.equal(each.cells(EXERCISE).job, SPLICED);
    assert.equal(warningsIn(each), '');
  }
});

test('after the repair, later pulls work, and a notice that was deleted stays deleted', (t) => {
  const { course, mine } = splicedCourses(t);
  repair(mine);
  mine.write({ [EXERCISE]: textOf(notebookOf(cellsOf(mine))) });
  release(course, { intro: '// New intro' });
  mine.sh(NBGITPULLER);
  assertNothingToRepair(mine);
  assert.deepEqual(mine.cells(EXERCISE), { ...SHIPPED, intro: '// New intro', job: ANSWER });
});

test("the notice about a dropped change can be deleted, although that restores git's result", (t) => {
  const { course, mine } = courses(t);
  release(course, { job: job('old', 'better stub') });
  mine.sh(NBGITPULLER);
  repair(mine);
  mine.write({ [EXERCISE]: textOf(notebookOf(cellsOf(mine))) });
  assertNothingToRepair(mine);
});

const PYTHON = resolve('.venv/bin/python');

/** Commits the exercise with its checksum, by which `reset` finds a shipped notebook in the history. */
function releaseWithChecksum(course: Directory): void {
  const stamp = `import sys; sys.path.insert(0, sys.argv[1]); from notebooks import *
file = Path(sys.argv[2]); file.write_text(text_of(stamped(read_notebook(file.read_text()))))`;
  course.run(PYTHON, '-c', stamp, resolve('lib/course'), EXERCISE);
  course.sh(COMMIT);
}

test('reset ends the warning', (t) => {
  const { course, mine } = courses(t);
  releaseWithChecksum(course);
  mine.sh(NBGITPULLER);
  assert.match(warningsIn(mine), /wrong text/);
  mine.run(PYTHON, resolve('lib/course/reset.py'), '1');
  assert.equal(mine.read(EXERCISE), course.read(EXERCISE));
  assertNothingToRepair(mine);
});

test("reset restores the newest release, and not nbgitpuller's commit of an older one", (t) => {
  const { course, mine } = courses(t);
  releaseWithChecksum(course);
  mine.sh('git checkout -q .; git pull -q');
  course.edit(EXERCISE, { job: job('newest', 'stub') });
  releaseWithChecksum(course);
  // Like an output, this space changes the file but not its checksum. git keeps the student's line.
  mine.write({ [EXERCISE]: mine.read(EXERCISE).replace('// new\\n"', '// new\\n" ') });
  mine.sh(`export GIT_COMMITTER_DATE=2099-01-01T00:00Z; ${NBGITPULLER}`);
  mine.run(PYTHON, resolve('lib/course/reset.py'), '1');
  assert.equal(mine.read(EXERCISE), course.read(EXERCISE));
});

test("the repair happens even if the remote can't be reached", (t) => {
  const { root, mine } = splicedCourses(t);
  root.sh('rm -rf course');
  const { status, stdout, stderr } = mine.attempt('node', MAIN);
  assert.equal(status, 1);
  assert.match(stderr, /git fetch/);
  assert.match(stdout, /now merged by cell[^]*Reload Notebook from Disk/);
  assert.equal(mine.cells(EXERCISE).job, ANSWER);
});

test('update leaves the links to a shared install alone', (t) => {
  const { root, course, mine } = splicedCourses(t);
  const links = ['node_modules', '.venv', 'lib/dist'];
  for (const link of links) {
    root.write({ [`shared/${link}/file`]: 'shared' });
    mine.run('ln', '-s', join(root.path, 'shared', link), link);
  }
  const describe = () => mine.run('readlink', ...links) + root.sh('ls -lRA --full-time shared');
  const before = describe();
  course.write({ 'lib/new.ts': 'new' }).sh(`git add .; ${COMMIT}`);
  repair(mine);
  assert.ok(mine.has('lib/new.ts'));
  assert.equal(describe(), before);
  assert.equal(mine.run('git', 'ls-files', ...links), '');
});

test('the check writes nothing, and reports nothing without git or without a history', (t) => {
  const { mine } = splicedCourses(t);
  const listFiles = () => mine.sh('ls -lRA --full-time');
  const before = listFiles();
  assert.notEqual(warningsIn(mine), '');
  assert.equal(listFiles(), before);

  const module = JSON.stringify(resolve('lib/course/update/line-merges.mjs'));
  const script = `require(${module}).lineMergeWarnings('.').length`;
  assert.equal(mine.run('env', 'PATH=/nowhere', process.execPath, '-p', script), '0\n');
  for (const damage of ['rm -rf .git/objects/??', 'rm -rf .git']) {
    mine.sh(damage);
    assert.equal(warningsIn(mine), '');
  }
});

test("doctor adds a note that doesn't stop the course", (t) => {
  const { mine } = splicedCourses(t);
  const finding = () => {
    const { stdout } = mine.attempt('node', resolve('lib/course/setup/doctor.mjs'), '--json');
    return JSON.parse(stdout).checks.find(({ name }: { name: string }) => name === 'merges');
  };
  const { ok, stops, found, mend } = finding();
  assert.deepEqual({ ok, stops }, { ok: false, stops: false });
  assert.match(found, /line by line: exercises\/1-/);
  assert.equal(mend, 'npm run update');
  repair(mine);
  assert.equal(finding().ok, true);
});

/** Returns what a solution's grade cell shows, in a kernel that runs below the working copy. */
function runGradeCell(mine: Directory): string {
  mine.sh('mkdir solutions');
  mine.run('ln', '-s', join(LIBRARY_ROOT, 'lib/dist'), 'lib/dist');
  const script = `require('../lib/dist').grade('1').then(({ text }) => text, String).then(console.log)`;
  return mine.at('solutions').run('node', '-e', script);
}

test("the solution's grade cell warns above the result", (t) => {
  const { mine } = splicedCourses(t);
  mine.edit(EXERCISE, {
    answer:
      "import { check } from '../lib'; const refutation = 'AAAPBBBBA'; await check('1.7', refutation);",
  });
  assert.match(runGradeCell(mine), /Warning: .*cell 2\. .*npm run update[^]*\d of 10 points/);
});

test("the solution's grade cell explains an exercise that git made unreadable", (t) => {
  assert.match(
    runGradeCell(unreadableCourses(t).mine),
    /can't be graded.*\n.*made the file unreadable/,
  );
});
