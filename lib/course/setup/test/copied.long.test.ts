// A copy or a sync tool keeps the set-up's stamps, but it may lose links and execute bits.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory } from '../../test/scratch';

const COMPILER = `node_modules/@typescript/typescript-${process.platform}-${process.arch}/lib/tsc`;
const LINK = 'node_modules/.bin/tslab';
const RUN = resolve('lib/course/run.mjs');
const DEMO = [RUN, '--no-python', 'true'];
const DOCTOR = resolve('lib/course/setup/doctor.mjs');

/** Each of these makes Node behave as it does on a disk that lacks a feature. */
const DISKS = {
  'symbolic links': "fs.symlinkSync = () => { throw new Error('EPERM'); };",
  'executable files': `const { accessSync } = fs;
    fs.accessSync = (path, mode) => accessSync(mode === fs.constants.X_OK ? '' : path, mode);`,
};

/** An installed course, whose `npm ci` copies its packages from the directory `fresh`. */
function installedCourse(t: TestContext): Directory {
  const course = Directory.scratch(t).write({
    '.lease-lab/original/package.json': '{}',
    'package-lock.json': '{}',
    'lib/manifest.json': '{ "notebooks": [] }',
    'lib/course/setup/requirements.txt': '',
    'lib/dist/course/dev/run-tests.js': '',
    'node_modules/.installed-lock.json': '{}',
    'node_modules/.installed-tools.json': '{}',
    'node_modules/tslab/bin/tslab': '',
    'node_modules/typescript/bin/tsc': `require('child_process').execFileSync('${COMPILER}')`,
    [COMPILER]: '#!/bin/sh',
    installs: '',
    'bin/npm': '#!/bin/sh\necho "$1" >> installs; rm -r node_modules; cp -a fresh node_modules',
    // This Python is suitable, but it can't create a .venv.
    'bin/python3': '#!/bin/sh\n[ "$1" = -c ] && printf "3.12.1\\nvenv\\nssl\\nsqlite3\\n"',
  });
  course.sh(`chmod +x bin/* ${COMPILER}; mkdir node_modules/.bin; ln -s ../tslab/bin/tslab ${LINK}
    cp -a node_modules fresh`);
  course.env.PATH = `${course.path}/bin:${course.env.PATH}`;
  course.env.LEASE_LAB_OWN_INSTALL = '1';
  return course;
}

for (const [damage, lost] of [
  ['rm -r node_modules/.bin', 'symbolic links'],
  [`chmod a-x ${COMPILER}`, 'execute bits'],
]) {
  test(`doctor reports packages without their ${lost}, and a command reinstalls them once`, (t) => {
    const course = installedCourse(t);
    course.sh(damage);
    const fault = new RegExp(`^FAULT +npm packages +.*lost its ${lost}.*\n +fix: npm start$`, 'm');
    assert.match(course.attempt('node', DOCTOR).stdout, fault);
    for (const _ of [1, 2]) course.run('node', ...DEMO);
    assert.equal(course.read('installs'), 'ci\n');
  });
}

for (const [fate, replace] of [
  ['were dropped', 'true'],
  ['became files', `touch ${LINK}`],
  ['became directories', `mkdir ${LINK}`],
  ['point into a course that is gone', `ln -s /gone/tslab ${LINK}`],
]) {
  test(`if the links ${fate}, only a command that needs them reinstalls the packages`, (t) => {
    const course = installedCourse(t);
    course.sh(`rm ${LINK}; ${replace}`);
    course.run('node', ...DEMO);
    assert.equal(course.read('installs'), '');
    for (const _ of [1, 2]) course.run('node', RUN, 'test:unit');
    assert.equal(course.read('installs'), 'ci\n');
  });
}

test('`npm install` repairs the packages too', (t) => {
  const course = installedCourse(t).write({
    'lib/course/run.mjs': `import ${JSON.stringify(RUN)};`,
    'package.json': '{}',
  });
  course.sh('rm -r node_modules/.bin; git init -q');
  course.run('node', resolve('lib/course/setup/prepare.mjs'));
  assert.equal(course.read('installs'), 'ci\n');
});

test('if npm was told to create no links, the message names that setting instead of a copy', (t) => {
  const course = installedCourse(t).write({
    'lib/course/run.mjs': `import ${JSON.stringify(RUN)};`,
    'package.json': '{}',
  });
  course.sh('git init -q');
  // npm passes the setting to a script as an empty string, unless it came from the environment.
  for (const value of ['', 'false']) {
    course.env.npm_config_bin_links = value;
    course.sh('rm -r node_modules/.bin');
    const { status, stderr } = course.attempt('node', resolve('lib/course/setup/prepare.mjs'));
    assert.match(stderr, /bin-links/);
    assert.doesNotMatch(stderr, /copied or synced/);
    assert.deepEqual([status, course.has(LINK)], [0, true]);
  }
});

for (const [feature, patch] of Object.entries(DISKS)) {
  test(`on a disk without ${feature}, nothing is reinstalled, and the advice is to move`, (t) => {
    const course = installedCourse(t).write({ 'disk.cjs': `const fs = require('fs'); ${patch}` });
    course.sh(`rm ${LINK}`);
    const onDisk = (...args: string[]) => course.attempt('node', '-r', './disk.cjs', ...args);
    const advice = new RegExp(`move the course to a disk that allows ${feature}`);
    const { status, stderr } = onDisk(...DEMO);
    assert.match(stderr, advice);
    assert.match(onDisk(DOCTOR).stdout, advice);
    assert.deepEqual([status, course.read('installs')], [1, '']);
  });
}

for (const [fate, damage, lost] of [
  ['has lost its execute bits', 'chmod a-x uv', 'execute bits'],
  ['has lost its links', 'rm python', 'symbolic links'],
  // A shell runs such a file as a script, so it exits without an error.
  ['has text files for links', 'rm python; echo true > python; chmod +x python', 'symbolic links'],
  ['links to a Python that is gone', 'rm ../../python', undefined],
]) {
  test(`a .venv that ${fate} is replaced, ${lost ? 'with' : 'without'} its servers`, (t) => {
    const course = installedCourse(t).write({
      python: '#!/bin/sh\necho 3',
      '.venv/bin/uv': '#!/bin/sh\necho 1',
      '.venv/installed-requirements.txt': '',
      '.venv/conda/redis': '',
      '.venv/jupyter/settings': '',
    });
    course.sh(`chmod +x python; cd .venv/bin; chmod +x uv; ln -s ../../python .; ${damage}`);
    const fault = new RegExp(`^FAULT +\\.venv +.*${lost ?? 'broken'}`, 'm');
    assert.match(course.attempt('node', DOCTOR).stdout, fault);
    assert.match(course.attempt('node', RUN, 'true').stderr, /This failed: python3 -m venv/);
    assert.equal(course.sh('ls .venv'), lost ? 'jupyter\n' : 'conda\njupyter\n');
  });
}
