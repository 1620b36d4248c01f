// Tests the way back from an edited library, in a small course that has the real compiler.
import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory } from '../../test/scratch';

const LEASE = 'lib/sim/lease.ts';
const SHIPPED = 'export const step = 1;\n';
const OTHERS = ['a', 'b', 'c', 'd'].map((name) => `lib/sim/${name}.ts`);
const KINDS = {
  'a clone': 'git init -q; git add package.json lib data; git commit -qm First',
  'a zip': 'true',
};

const setUp = (course: Directory) =>
  course.attempt('node', resolve('lib/course/run.mjs'), '--no-python', 'true');

function installedCourse(t: TestContext, prepare: string): Directory {
  const course = Directory.scratch(t)
    .copy('tsconfig.json', 'lib/package.json', 'lib/course/setup/tsconfig.library.json')
    .write({
      'package.json': '{ "version": "1.0.0" }',
      'package-lock.json': '{}',
      'node_modules/.installed-lock.json': '{}',
      'node_modules/.installed-tools.json': '{}',
      'node_modules/.bin/tsc': '',
      'data/monday.csv': 'shipped',
      'lib/manifest.json': '{ "notebooks": [] }',
      'lib/course/run.mjs': '',
      'lib/index.ts': "export * from './sim/lease';",
      [LEASE]: SHIPPED,
      ...Object.fromEntries(OTHERS.map((file) => [file, ''])),
    });
  for (const name of ['typescript', '@types']) {
    symlinkSync(resolve('node_modules', name), course.at(`node_modules/${name}`).path);
  }
  course.sh(prepare);
  assert.equal(setUp(course).status, 0);
  return course;
}

/** Returns what `doctor` finds about the library. */
function examine(course: Directory) {
  const { stdout } = course.attempt('node', resolve('lib/course/setup/doctor.mjs'), '--json');
  const named = (wanted: string) =>
    JSON.parse(stdout).checks.find(({ name }: { name: string }) => name === wanted);
  return { edited: named('edited lib'), compiled: named('compiled lib') };
}

/** Runs a command that the advice quotes, without the git identity that `sh` provides. */
const follow = (course: Directory, advice: string, index = 0) =>
  course.run('sh', '-c', [...advice.matchAll(/"(.*?)"/g)][index][1]);

for (const [kind, prepare] of Object.entries(KINDS)) {
  test(`in ${kind}, a note names an edited file, and its command restores only lib`, (t) => {
    const course = installedCourse(t, prepare);
    course.write({
      [LEASE]: 'export const step = 0;',
      'lib/sim/mine.ts': '',
      'data/monday.csv': 'mine',
    });
    const { edited, compiled } = examine(course);
    assert.match(edited.found, /^You have changed lib\/sim\/lease\.ts\. Lessons and checks use/);
    assert.match(edited.mend, kind === 'a zip' ? /discards your edits/ : /sets aside your edits/);
    assert.deepEqual([edited.stops, compiled.stops, compiled.mend], [false, false, 'npm start']);
    follow(course, edited.mend);
    assert.deepEqual(
      [course.read(LEASE), course.read('data/monday.csv'), course.has('lib/sim/mine.ts')],
      [SHIPPED, 'mine', true],
    );
    assert.equal(examine(course).edited, undefined);
  });

  test(`in ${kind}, a failed compilation and doctor give the same advice`, (t) => {
    const course = installedCourse(t, prepare).write({ [LEASE]: `x${SHIPPED}` });
    const { status, stderr } = setUp(course);
    const { edited, compiled } = examine(course);
    assert.equal(status, 1);
    assert.ok(stderr.includes(edited.found) && stderr.includes(edited.mend), stderr);
    assert.deepEqual(
      [compiled.found, compiled.stops, compiled.mend],
      ["doesn't compile", true, `correct the mistake in lib, or ${edited.mend}`],
    );
    follow(course, compiled.mend);
    assert.equal(setUp(course).status, 0);
  });

  test(`in ${kind}, an author's type error gets no advice to restore the library`, (t) => {
    const course = installedCourse(t, prepare).write({ [LEASE]: "export const step: 1 = 'one';" });
    const { status, stderr } = course.attempt('node', resolve('lib/course/run.mjs'), 'test:unit');
    assert.equal(status, 1);
    assert.match(stderr, /lib\/sim\/lease\.ts.*TS2322/);
    assert.doesNotMatch(stderr, /You have changed|restore/);
    assert.ok(examine(course).edited);
  });

  test(`in ${kind}, the files of a newer zip don't count as edits`, (t) => {
    const course = installedCourse(t, prepare).write({ [LEASE]: '' });
    course.write({ 'package.json': '{ "version": "1.0.0", "dependencies": {} }' });
    assert.ok(examine(course).edited);
    course.write({ 'package.json': '{ "version": "1.0.1" }' });
    assert.equal(examine(course).edited, undefined);
  });
}

test("in a clone, the advice's second command brings the edits back", (t) => {
  const course = installedCourse(t, KINDS['a clone']);
  course.sh('git config user.useConfigOnly true'); // Git would otherwise guess an identity.
  course.write({ [LEASE]: 'edited', [OTHERS[0]]: 'staged', 'data/monday.csv': 'mine' });
  course.sh(`git add ${OTHERS[0]} data`);
  const { mend } = examine(course).edited;
  const texts = () => [LEASE, OTHERS[0], 'data/monday.csv'].map((file) => course.read(file));
  follow(course, mend);
  assert.deepEqual(texts(), [SHIPPED, '', 'mine']);
  course.write({ 'data/monday.csv': 'mine, later' });
  follow(course, mend, 1);
  assert.deepEqual(texts(), ['edited', 'staged', 'mine, later']);
});

test('if an edit compiles but throws, the fix is to restore it and not to reinstall', (t) => {
  const course = installedCourse(t, KINDS['a zip']).write({ [LEASE]: `${SHIPPED}x` });
  assert.equal(setUp(course).status, 0);
  const { edited, compiled } = examine(course);
  assert.equal(compiled.found, "doesn't load");
  assert.ok(compiled.mend.endsWith(edited.mend), compiled.mend);
});

test('of many changed or deleted files, three are named and all are restored', (t) => {
  const course = installedCourse(t, KINDS['a clone']).write({ [LEASE]: '' });
  course.sh(`git add ${LEASE}; rm ${OTHERS.join(' ')}`);
  const { found, mend } = examine(course).edited;
  assert.ok(found.includes(`${OTHERS.slice(0, 3).join(', ')} and 2 more.`), found);
  follow(course, mend);
  assert.equal(course.sh('git status --short --untracked-files=no'), '');
});

test("the files of an unfinished update don't count as edits", (t) => {
  const course = installedCourse(t, KINDS['a zip']).write({ [LEASE]: '' });
  assert.ok(examine(course).edited);
  course.sh('mkdir .lease-lab/updating');
  assert.equal(examine(course).edited, undefined);
});

test("the files of a merge that isn't committed yet don't count as edits", (t) => {
  const course = installedCourse(t, KINDS['a clone']);
  course.sh(`git checkout -qb newer; echo >> ${LEASE}; git commit -qam Newer; git checkout -q -`);
  course.sh('git merge --no-ff --no-commit newer');
  assert.notEqual(course.read(LEASE), SHIPPED);
  assert.equal(examine(course).edited, undefined);
});

test("doctor still works in a clone that git can't read", (t) => {
  const course = installedCourse(t, KINDS['a clone']);
  course.sh('rm .git/HEAD');
  const { edited, compiled } = examine(course);
  assert.deepEqual([edited, compiled.ok], [undefined, true]);
});
