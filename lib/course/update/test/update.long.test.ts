import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { parseNotebook } from '../../../grade/runner/read-notebook';
import { Directory, notebookOf, textOf } from '../../test/scratch';

const MAIN = 'lib/course/update/main.mjs';
const UP_TO_DATE = /^The course is up to date\.\n.*\n$/;
const ADVICE = /^The course is updated\..*\n.* read lib\/course\/update\/README\.md /m;
const EXERCISE = 'exercises/1-a.ipynb';
const ANSWERS = { first: 'my first', second: 'my second', added: 'my note' };

/** Returns a course, and a clone of it with answers that was made before the course's last commit. */
function courses(t: TestContext) {
  const root = Directory.scratch(t);
  const course = root.at('course').copy('lib/course/update');
  course.write({
    '.gitignore': '.lease-lab\n*.kept-*\n',
    'lib/course/run.mjs': '',
    'lib/manifest.json': JSON.stringify({
      format: 3,
      notebooks: [{ number: '1', file: EXERCISE }],
    }),
    'lib/changed.ts': '1\n2\n3\n4\n',
    'lib/dropped.ts': 'dropped',
    'lib/unchanged.ts': 'unchanged',
    [EXERCISE]: textOf(notebookOf({ text: 'text', first: 'stub 1', second: 'stub 2' })),
  });
  course.sh(
    'git init -q; git add .; git commit -qm Old; git clone -q . ../mine; rm lib/dropped.ts',
  );
  course.write({ 'lib/changed.ts': 'one\n2\n3\n4\n', 'lib/new.ts': 'new' });
  course.edit(EXERCISE, { text: 'new text', second: 'new stub' });
  course.sh('chmod +x lib/new.ts; git add .; git commit -qm New');
  const mine = root.at('mine');
  mine.edit(EXERCISE, ANSWERS);
  return { root, course, mine };
}

function assertUpdated(mine: Directory) {
  const { text, first, second, added, ...notes } = mine.cells(EXERCISE);
  assert.deepEqual({ text, first, second, added }, { text: 'new text', ...ANSWERS });
  assert.equal(Object.values(notes).filter((note) => note.includes('new stub')).length, 1);
  assert.deepEqual([mine.has('lib/dropped.ts'), mine.has('lib/new.ts')], [false, true]);
}

const COMMIT = 'git commit -qam Answers';
const STASH = 'git stash; git pull; git stash pop || true';
const MERGE = `${COMMIT}; git pull --no-rebase || true`;
const states = {
  'saved answers': 'true',
  'staged answers': 'git add .',
  'committed answers': COMMIT,
  'a detached HEAD': 'git checkout -q --detach',
  'a pull in mid-merge': MERGE,
  'a pull in mid-rebase': `${COMMIT}; git pull --rebase || true`,
  'a pull with an automatic stash': 'git pull --rebase --autostash || true',
  'a stash that conflicts': STASH,
  'a conflict, and then the blank exercise': `${STASH}; git show HEAD:${EXERCISE} > ${EXERCISE}`,
  "a stash's marks that were added": `${STASH}; git add .`,
  'a conflicting stash that was dropped': `${STASH}; git reset; git stash drop`,
  "a merge's marks that were committed": `${MERGE}; ${COMMIT}`,
};
for (const [state, commands] of Object.entries(states)) {
  test(`update keeps all work after ${state}`, (t) => {
    const { mine } = courses(t);
    mine.sh(commands);
    const before = mine.read(EXERCISE);
    assert.match(mine.run('node', MAIN), /cell 4 \("my second"\).*Both are kept/);
    assertUpdated(mine);
    assert.equal(mine.sh(`cat .lease-lab/backups/*/${EXERCISE}`), before);
    assert.match(mine.sh('git status --short'), /^( M exercises\/1-a.ipynb\n)?$/);
    assert.doesNotMatch(mine.sh('ls .git'), /MERGE_HEAD|rebase-/);
    assert.equal(mine.sh('git rev-list HEAD..origin/HEAD'), '');
    assert.match(mine.run('node', MAIN), UP_TO_DATE);
  });
}

test("committed answers stay committed, and later ones don't", (t) => {
  const { mine } = courses(t);
  mine.sh(COMMIT);
  mine.edit(EXERCISE, { later: 'draft' });
  mine.run('node', MAIN);
  assert.equal(mine.cells(EXERCISE).later, 'draft');
  mine.sh('git stash');
  assertUpdated(mine);
  assert.equal(mine.cells(EXERCISE).later, undefined);
});

test('a rebase of two commits to one answer ends with the later one', (t) => {
  const { mine } = courses(t);
  mine.edit(EXERCISE, { second: 'first try' });
  mine.sh(COMMIT);
  mine.edit(EXERCISE, ANSWERS);
  mine.sh(states['a pull in mid-rebase']);
  mine.run('node', MAIN);
  assertUpdated(mine);
});

test('a rescue that changes notebooks warns of an open JupyterLab', (t) => {
  const { mine } = courses(t);
  mine.sh(STASH);
  assert.match(mine.run('node', MAIN), /old version.*Reload Notebook from Disk/);
});

test('work from before and after a conflict is kept', (t) => {
  const { mine } = courses(t);
  mine.sh(states['a conflict, and then the blank exercise']);
  mine.edit(EXERCISE, { first: 'second try' });
  mine.run('node', MAIN);
  assert.equal(mine.cells(EXERCISE).first, 'second try');
  assert.equal(mine.cells(mine.keptIn('exercises')[0]).first, 'my first');
});

test('a notebook that was damaged after a conflict is rebuilt from its version before the pull', (t) => {
  const { mine } = courses(t);
  const before = mine.read(EXERCISE);
  mine.sh(STASH);
  mine.write({ [EXERCISE]: '{' }).run('node', MAIN, '--rescue');
  assertUpdated(mine);
  assert.equal(mine.sh(`cat .lease-lab/backups/*/before-the-pull/${EXERCISE}`), before);
});

test("an answer that was typed between a stash's marks and the update is kept", (t) => {
  const { mine } = courses(t);
  mine.sh(`${STASH}; git add .`);
  mine.write({ [EXERCISE]: mine.read(EXERCISE).replace('my first', 'second try') });
  mine.run('node', MAIN);
  assert.equal(mine.cells(EXERCISE).first, 'second try');
});

test('reset ends a merge, and keeps a copy that opens', (t) => {
  const { course, mine } = courses(t);
  mine.sh(STASH);
  mine.run(resolve('.venv/bin/python'), resolve('lib/course/reset.py'), '1');
  assert.equal(mine.read(EXERCISE), course.read(EXERCISE));
  assert.equal(mine.cells(mine.keptIn('exercises')[0]).second, 'my second');
  assert.equal(mine.sh('git ls-files --unmerged'), '');
});

test('other files are merged by line, or kept beside the new one', (t) => {
  const { mine } = courses(t);
  mine.write({ 'lib/changed.ts': '1\n2\n3\nfour\n', 'lib/new.ts': 'mine' }).run('node', MAIN);
  const texts = ['lib/changed.ts', 'lib/new.ts', ...mine.keptIn('lib')].map((file) =>
    mine.read(file),
  );
  assert.deepEqual(texts, ['one\n2\n3\nfour\n', 'new', 'mine']);
});

test('a file that the learner deleted stays deleted, whether or not the course changed it', (t) => {
  const { mine } = courses(t);
  const deleted = [EXERCISE, 'lib/changed.ts', 'lib/unchanged.ts'];
  mine.run('rm', ...deleted);
  assert.match(mine.run('node', MAIN), /lib\/changed.ts: you deleted it/);
  assert.deepEqual(
    deleted.filter((file) => mine.has(file)),
    [],
  );
  assert.ok(mine.has('lib/new.ts'));
});

test("the learner's metadata is kept, and the course's new metadata arrives", (t) => {
  const { course, mine } = courses(t);
  const kernelspec = { display_name: 'A new label', name: 'tslab' };
  const theirs = JSON.parse(course.read(EXERCISE));
  theirs.metadata = { kernelspec };
  for (const cell of theirs.cells) cell.metadata = { editable: true };
  course.write({ [EXERCISE]: textOf(theirs) }).sh(COMMIT);
  const worked = JSON.parse(mine.read(EXERCISE));
  worked.metadata.authors = [{ name: 'Me' }];
  for (const cell of worked.cells) cell.metadata = { tags: ['mine'] };
  mine.write({ [EXERCISE]: textOf(worked) }).run('node', MAIN);

  const { metadata, cells } = parseNotebook(mine.read(EXERCISE));
  assert.deepEqual(metadata, { authors: [{ name: 'Me' }], kernelspec });
  // The course edited the first of these cells, the learner the second, and both edited the third.
  for (const id of ['text', 'first', 'second']) {
    const cell = cells.find((each) => each.id === id)!;
    assert.deepEqual(cell.metadata, { editable: true, tags: ['mine'] }, id);
  }
  assert.deepEqual(mine.keptIn('exercises'), []);
});

const copies = {
  'a clone': 'true',
  'a copy without history': 'rm -rf .git; mkdir .lease-lab; cp -R ../shipped .lease-lab/original',
};
for (const [kind, commands] of Object.entries(copies)) {
  test(`in ${kind}, a removed cell stays only if it was edited, and notes explain it`, (t) => {
    const { root, course } = courses(t);
    const lesson = 'notebooks/01-a.ipynb';
    const shipped = { ran: 'ran', edited: 'edited', rewritten: 'old', both: 'old too' };
    course.write({ [lesson]: textOf(notebookOf(shipped)) }).sh(`git add .; ${COMMIT}`);
    root.sh('git clone -q course learner; cp -R learner shipped; rm -rf shipped/.git');
    const next = { added: 'added', rewritten: 'new', both: 'new too' };
    course.write({ [lesson]: textOf(notebookOf(next)) }).sh(COMMIT);
    const worked = notebookOf({ ...shipped, edited: 'my edit', both: 'my other edit' });
    for (const cell of worked.cells) {
      const outputs = [{ output_type: 'stream', name: 'stdout', text: 'output' }];
      Object.assign(cell, { execution_count: 1, outputs, metadata: { trusted: true } });
    }
    const learner = root.at('learner').write({ [lesson]: textOf(worked) });
    learner.sh(commands);

    assert.match(learner.run('node', MAIN, '../course'), ADVICE);
    const [removal, edited, added, rewritten, change, ...rest] = Object.values(
      learner.cells(lesson),
    );
    assert.match(removal, /removed the next cell/);
    assert.match(change, /changed the next cell[^]*new too/);
    assert.deepEqual(
      [edited, added, rewritten, ...rest],
      ['my edit', 'added', 'new', 'my other edit'],
    );
    assert.match(learner.run('node', MAIN), UP_TO_DATE);
  });
}

for (const [kind, commands] of Object.entries({ 'a clone': 'true', 'a zip': 'rm -rf .git' })) {
  test(`in ${kind}, an update names the old version if it changes the version`, (t) => {
    const { root, course } = courses(t);
    const publish = (version: string, text: string): void => {
      course.write({ 'package.json': JSON.stringify({ version }), 'lib/new.ts': text });
      course.sh(`git add .; ${COMMIT}`);
    };
    publish('1.9.0', 'first');
    root.sh('git clone -q course learner');
    const learner = root.at('learner');
    learner.sh(commands);
    const update = (): string => learner.run('node', MAIN, '../course');
    assert.match(update(), UP_TO_DATE);

    publish('1.10.0', 'second');
    assert.match(update(), /^The course is updated\. Your old version was 1\.9\.0\./);
    publish('2.0.0', 'third');
    assert.match(update(), /^The course is updated\. Your old version was 1\.10\.0\./);
    publish('2.0.0', 'fourth');
    assert.doesNotMatch(update(), /old version was/);
    assert.match(
      update(),
      /^The course is up to date\.\n.*\n.* your old version was 1\.10\.0\.\n$/,
    );
  });
}

const withoutHistory = {
  'an unpacked zip': 'rm -rf .git',
  'a repository with a history of its own': `rm -rf .git; git init; git add .; ${COMMIT}`,
};
for (const [kind, commands] of Object.entries(withoutHistory)) {
  test(`answers that were there from the start survive in ${kind}`, (t) => {
    const { mine } = courses(t);
    mine.write({ 'exercises/helper.ts': 'mine' }).sh(commands);
    assert.match(mine.attempt('node', MAIN).stderr, /doesn't know where it came from/);
    assert.match(mine.run('node', MAIN, '../course'), ADVICE);
    const { first, second, added } = mine.cells(EXERCISE);
    assert.deepEqual({ first, second, added }, ANSWERS);
    assert.deepEqual([mine.read('lib/new.ts'), mine.read('exercises/helper.ts')], ['new', 'mine']);
    assert.match(mine.run('node', MAIN), UP_TO_DATE);
  });
}

test("in a zip, a file that the course has dropped can become the learner's own", (t) => {
  const { mine } = courses(t);
  mine.sh('rm -rf .git');
  mine.run('node', MAIN, '../course');
  mine.write({ 'lib/dropped.ts': 'mine' });
  assert.match(mine.run('node', MAIN), UP_TO_DATE);
  assert.equal(mine.read('lib/dropped.ts'), 'mine');
});

test("a wrong source, or the learner's own merge, changes nothing", (t) => {
  const { root, mine } = courses(t);
  root.at('other').write({ file: '' }).sh(`git init; git add .; ${COMMIT}`);
  const before = mine.sh('git diff');
  assert.match(mine.attempt('node', MAIN, '../other').stderr, /has no Lease Lab course/);
  assert.match(mine.attempt('node', MAIN, '../missing').stderr, /git fetch.*missing/);
  assert.equal(mine.sh('git diff'), before);
  mine.sh(`git switch -c try; ${COMMIT}; git switch -; git merge --no-ff --no-commit try`);
  assert.match(mine.attempt('node', MAIN).stderr, /something other than a pull/);
  assert.ok(mine.has('.git/MERGE_HEAD'));
});

const KILL = `const fs = require('node:fs');
const rename = fs.renameSync;
let left = Number(process.env.KILL_AT);
fs.renameSync = (...paths) => (left-- ? rename(...paths) : process.kill(process.pid, 'SIGKILL'));`;

test('killed at any write, even in its own code, an update is finished by the next', (t) => {
  const { root, course } = courses(t);
  course
    .write({ 'lib/course/update/merge-files.mjs': 'throw new Error("half an updater")' })
    .sh(COMMIT);
  root.write({ 'kill.cjs': KILL });
  for (let write = 0; ; write += 1) {
    root.sh('rm -rf killed; cp -R mine killed');
    const killed = root.at('killed');
    killed.env.KILL_AT = String(write);
    if (!killed.attempt('node', '-r', '../kill.cjs', MAIN).signal) return assert.ok(write > 8);
    assert.equal(killed.cells(EXERCISE).second, 'my second');
    killed.run('node', MAIN);
    assertUpdated(killed);
    assert.equal(killed.sh('git status --short'), ` M ${EXERCISE}\n`);
  }
});

for (const [state, commands] of Object.entries(states).filter(([name]) =>
  /mid-|marks|that conflicts/.test(name),
)) {
  test(`a new stub isn't left spliced into an answer after ${state}`, (t) => {
    const { course, mine } = courses(t);
    const other = 'exercises/2-b.ipynb';
    const code = (head: string, body: string) => ({
      job: `${head} job() {\n  // Your turn\n  ${body}\n}`,
    });
    course
      .write({ [other]: textOf(notebookOf(code('function*', 'stub'))) })
      .sh(`git add .; ${COMMIT}`);
    mine.sh('git checkout .; git pull');
    course.edit(other, code('async function', 'stub'));
    course.edit(EXERCISE, { first: 'a conflict elsewhere' });
    course.sh(COMMIT);
    mine.edit(other, code('function*', 'yield 1'));
    mine.edit(EXERCISE, ANSWERS);
    mine.sh(commands);
    mine.run('node', MAIN);
    assert.equal(mine.cells(other).job, code('function*', 'yield 1').job);
  });
}

test('a private file and its copies stay private, and a link stays a link', (t) => {
  const { mine } = courses(t);
  mine.write({ 'lib/new.ts': 'mine' });
  mine.sh(`mv ${EXERCISE} ../real; ln -s ../../real ${EXERCISE}; chmod 600 ../real lib/new.ts`);
  mine.sh('ln -sf unmounted lib/changed.ts');
  mine.run('node', MAIN);
  assertUpdated(mine);
  assert.equal(mine.sh(`readlink ${EXERCISE} lib/changed.ts`), '../../real\nunmounted\n');
  const files = ['../real', `.lease-lab/backups/*/${EXERCISE}`, 'lib/new.ts.kept-*', 'lib/new.ts'];
  assert.deepEqual(
    files.map((file) => mine.sh(`ls -l ${file}`).slice(0, 10)),
    ['-rw-------', '-rw-------', '-rw-------', '-rwx------'], // The course's new.ts is executable.
  );
});

for (const operation of ['merge --squash', 'cherry-pick --no-commit']) {
  test(`a conflict from git ${operation} isn't taken for a stash`, (t) => {
    const { mine } = courses(t);
    mine.sh(`${COMMIT}; git fetch; git ${operation} origin/HEAD || true`);
    const before = mine.sh('git status --short; git diff');
    assert.match(mine.attempt('node', MAIN).stderr, /something other than a pull/);
    assert.equal(mine.sh('git status --short; git diff'), before);
  });
}

test('a source whose path contains # is used whole', (t) => {
  const { root, mine } = courses(t);
  root.sh("mv course 'C# course'");
  mine.run('node', MAIN, '../C# course');
  assertUpdated(mine);
});

test("a template's copy is told that it was compared with its owner's repository", (t) => {
  const root = Directory.scratch(t);
  root
    .at('own')
    .copy('lib/course/run.mjs', 'lib/course/update')
    .sh('git init -q; git add .; git commit -qm Mine');
  root.sh('git clone -q own mine');
  const output = root.at('mine').run('node', MAIN);
  assert.ok(output.includes(`compared with ${root.path}/own.`), output);
  assert.match(output, /npm run update -- URL\n$/);
});

test('a shallow clone that git refuses as a source is named as the cause', (t) => {
  const { root, course, mine } = courses(t);
  mine.sh('rm -rf .git; git init -q; git add .; git commit -qm Mine');
  root.run('git', 'clone', '-q', '--depth=1', `file://${course.path}`, 'shallow');
  const { status, stderr } = mine.attempt('node', MAIN, '../shallow');
  assert.equal(status, 1);
  assert.match(stderr, /shallow is a shallow clone.*git fetch --unshallow/);
});
