// Tests what the set-up and `doctor` advise after a failure. npm is a script, so nothing is installed.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory } from '../../test/scratch';

const LOCK = 'package-lock.json';

function courseWith(t: TestContext, npmScript = 'exit 1') {
  const course = Directory.scratch(t).copy('lib/manifest.json');
  course.write({ [LOCK]: '{}', 'bin/npm': `#!/bin/sh\n${npmScript}` }).sh('chmod +x bin/npm');
  course.env.PATH = `${course.path}/bin:${course.env.PATH}`;
  return course;
}

function setUp(course: Directory): string {
  const run = resolve('lib/course/run.mjs');
  const { status, stderr } = course.attempt('node', run, '--no-python', 'true');
  assert.equal(status, 1);
  return stderr;
}

function faultsIn(course: Directory): { name: string; found: string; mend: string }[] {
  const { stdout } = course.attempt('node', resolve('lib/course/setup/doctor.mjs'), '--json');
  return JSON.parse(stdout).checks.filter(({ stops }: { stops: boolean }) => stops);
}

for (const [kind, prepare] of [
  ['a clone', `git init -q; git add ${LOCK}; git commit -qm First`],
  ['a zip', `mkdir -p .lease-lab/original; cp ${LOCK} .lease-lab/original`],
]) {
  test(`in ${kind}, the advice restores a deleted package-lock.json`, (t) => {
    const course = courseWith(t);
    course.sh(`${prepare}; rm ${LOCK}`);
    const { found, mend } = faultsIn(course).find(({ name }) => name === 'npm packages')!;
    assert.equal(found, 'package-lock.json is missing');
    assert.equal(setUp(course).split('To continue, ')[1], `${mend}\n`);
    course.sh(mend.split(': ')[1]);
    assert.equal(course.read(LOCK), '{}');
  });
}

test('a zip that has no copy of package-lock.json needs a new download', (t) => {
  const course = courseWith(t);
  course.sh(`rm ${LOCK}`);
  assert.match(setUp(course), /package-lock\.json, which is missing.*a new download/);
});

/** Only root can give files away, so this pretends that the user and the course's directory have changed. */
const AS_ANOTHER_USER = `const fs = require('node:fs');
  const { statSync } = fs;
  process.getuid = () => 12345;
  fs.statSync = (path, options) =>
    path === '.' ? Object.assign(statSync(path), { uid: 12345 }) : statSync(path, options);`;

test('after a failure, the advice is to take back files that another user owns', (t) => {
  const course = courseWith(t).write({ 'node_modules/a': '', 'user.cjs': AS_ANOTHER_USER });
  assert.doesNotMatch(setUp(course), /chown/);
  course.env.NODE_OPTIONS = '--require ./user.cjs';
  const advice = `take the files back with: sudo chown -R 12345 '${course.path}'`;
  const [failure, rest] = setUp(course).split('To continue, ');
  assert.match(failure, /^This failed: npm[^]*^Another user owns /m);
  assert.deepEqual([rest, faultsIn(course)[0].mend], [`${advice}\n`, advice]);
});

test("npm's setting engine-strict doesn't apply to the set-up", (t) => {
  const course = courseWith(t, 'echo "$@" > arguments; exit 1');
  setUp(course);
  assert.match(course.read('arguments'), / --engine-strict=false /);
});

test('the fix for an outdated library is only a command', (t) => {
  const course = courseWith(t).write({ 'lib/dist/index.js': '' });
  const { found, mend } = faultsIn(course).find(({ name }) => name === 'compiled lib')!;
  assert.deepEqual([found, mend], ['older than its sources', 'npm start']);
});

for (const name of ['my course', "the team's $course"]) {
  test(`the command that lists pip's settings runs in the directory "${name}"`, (t) => {
    const course = Directory.scratch(t).at(name);
    course.write({ '.venv/bin/python': '#!/bin/sh\necho "$@"', 'requirements.txt': '' });
    course.sh('chmod +x .venv/bin/python');
    const failToInstall = `import(process.argv[1])
      .then(({ installUv }) => installUv('requirements.txt', () => Promise.reject()))
      .catch(({ message }) => console.log(message))`;
    const installer = resolve('lib/course/setup/python-packages.mjs');
    const [, command] = course.run('node', '-e', failToInstall, installer).split('"');
    assert.equal(course.sh(command), '-m pip config list\n');
  });
}
