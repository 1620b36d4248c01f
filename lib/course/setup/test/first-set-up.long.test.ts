import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory } from '../../test/scratch';

const SET_UP = [resolve('lib/course/run.mjs'), '--no-python', 'true'];

/** A course whose `npm ci` lasts until its input ends, and whose compiler parses lib/a.json. */
function bareCourse(t: TestContext) {
  const course = Directory.scratch(t).write({
    '.lease-lab/original/package.json': '{}',
    'package-lock.json': '{}',
    'node_modules/typescript/bin/tsc': 'console.log("compiled"); require("../../../lib/a.json")',
    'lib/a.json': '1',
    'node_modules/.bin/npm': '#!/bin/sh\necho "$1 $2" >> installs; cat',
  });
  course.sh('chmod +x node_modules/.bin/npm');
  course.env.PATH = `${course.path}/node_modules/.bin:${course.env.PATH}`;
  return course;
}

async function beginSetUp(t: TestContext, { path, env }: Directory) {
  const child = spawn(process.execPath, SET_UP, { cwd: path, env });
  t.after(() => child.stdin.destroy());
  const exited = once(child, 'exit');
  const [said] = await once(child.stderr.setEncoding('utf8'), 'data');
  return { child, said, exited };
}

test('of two set-ups at once, the second waits and installs nothing', async (t) => {
  const course = bareCourse(t);
  const first = await beginSetUp(t, course);
  const second = await beginSetUp(t, course);
  assert.match(second.said, /^Waiting for another command/);
  for (const { child, exited } of [first, second]) {
    child.stdin.end();
    assert.deepEqual(await exited, [0, null]);
  }
  assert.equal(course.read('installs'), 'ci --workspaces=false\n');
});

test('a set-up that waits takes over from one that is killed', async (t) => {
  const course = bareCourse(t);
  const first = await beginSetUp(t, course);
  const second = await beginSetUp(t, course);
  first.child.kill('SIGKILL');
  second.child.stdin.end();
  assert.deepEqual(await second.exited, [0, null]);
  assert.ok(course.has('node_modules/.installed-lock.json'));
  assert.equal(course.sh('ls .lease-lab/set-up'), '');
});

test('a set-up whose terminal is closed exits without crashing', (t) => {
  const course = bareCourse(t).write({
    'node_modules/.bin/npm': '#!/bin/sh\nexec sleep 600',
    'terminal.py': `import os, pty, sys
pid, terminal = pty.fork()
if pid == 0:
    os.execvp('node', ['node', *sys.argv[1:]])
os.read(terminal, 1)
os.close(terminal)
print(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))`,
  });
  assert.equal(course.run('python3', 'terminal.py', ...SET_UP), '129\n');
});

test('the compiler runs only after a change or a failure', (t) => {
  const course = bareCourse(t);
  const compilesAfter = (change: string) => {
    course.sh(change);
    return /^compiled$/m.test(course.attempt('node', ...SET_UP).stderr);
  };
  assert.equal(compilesAfter('true'), true);
  assert.equal(compilesAfter('touch lib/README.md lib/a.test.ts'), false);
  for (const change of ['touch lib/b.ts', 'rm -r lib/dist', 'printf x > lib/a.json', 'true']) {
    assert.equal(compilesAfter(change), true, change);
  }
});

test("only a maintainer's command installs the tools, and only once", (t) => {
  const course = bareCourse(t).write({
    'lib/dist/course/commands/demo.js': '',
    'lib/dist/course/dev/run-tests.js': '',
  });
  course.run('node', SET_UP[0], 'demo');
  assert.equal(course.read('installs'), 'ci --workspaces=false\n');
  for (const name of ['test:unit', 'test:unit', 'demo']) course.run('node', SET_UP[0], name);
  assert.equal(course.read('installs'), 'ci --workspaces=false\ninstall --no-save\n');
});

test('a set-up with many steps gives no warning about its listeners', (t) => {
  // This set-up has three steps. A real one has more than the ten listeners that Node usually allows.
  const course = bareCourse(t).write({
    'limit.cjs': 'process.setMaxListeners(2)',
    'lib/dist/course/dev/run-tests.js': '',
  });
  const { status, stderr } = course.attempt('node', '-r', './limit.cjs', SET_UP[0], 'test:unit');
  assert.equal(status, 0, stderr);
  assert.doesNotMatch(stderr, /MaxListenersExceededWarning/);
});

/** A course with the real compiler and the real set-up, whose lib has only a few files. */
function tinyCourse(t: TestContext) {
  const course = Directory.scratch(t)
    .copy('tsconfig.json', 'lib/course/run.mjs', 'lib/course/setup', 'lib/course/update')
    .copy('lib/course/commands/command.mjs', 'lib/course/commands/table.mjs')
    .write({
      '.lease-lab/original/package.json': '{}',
      'package-lock.json': '{}',
      'node_modules/.installed-lock.json': '{}',
      'node_modules/.installed-tools.json': '{}',
      'node_modules/.bin/tsc': '',
      'lib/manifest.json': '{ "notebooks": [] }',
      'lib/package.json': '{ "main": "dist/kernel/main.js" }',
      'lib/kernel/main.ts': "console.log('old');",
    });
  for (const name of ['typescript', '@types']) {
    symlinkSync(resolve('node_modules', name), course.at(`node_modules/${name}`).path);
  }
  return course;
}

test("a mistake in a test stops the tests, but not a learner's command", (t) => {
  const course = tinyCourse(t).write({ 'lib/a.test.ts': 'const unused = 1; export {};' });
  course.run('node', ...SET_UP);
  assert.deepEqual(
    ['kernel/main.js', 'a.test.js'].map((file) => course.has(`lib/dist/${file}`)),
    [true, false],
  );
  assert.match(course.attempt('node', SET_UP[0], 'test:unit').stderr, /'unused' is declared/);
  course.run('node', ...SET_UP);
});

test('after a pull, doctor reports the old library, and the next kernel compiles the new one', (t) => {
  const course = tinyCourse(t);
  course.run('node', ...SET_UP);
  course.run('node', '-e', "require('./lib/course/setup/kernelspecs.mjs').writeKernelspecs('k')");
  const [shell, ...args] = JSON.parse(course.read('k/tslab/kernel.json')).argv;
  const doctorSays = () =>
    JSON.parse(course.attempt('node', 'lib/course/setup/doctor.mjs', '--json').stdout).checks.find(
      ({ name }: { name: string }) => name === 'compiled lib',
    ).found;

  course.write({ 'lib/kernel/main.ts': "console.log('new');" });
  assert.equal(doctorSays(), 'older than its sources');
  assert.equal(course.at('k').run(shell, ...args), 'new\n');
  assert.match(doctorSays(), /loads$/);

  // A failed compilation must not stop later kernels from compiling.
  course.write({ 'lib/kernel/main.ts': 'const = ;' });
  assert.match(course.at('k').attempt(shell, ...args).stderr, /error TS/);
  assert.equal(doctorSays(), 'older than its sources');
  course.write({ 'lib/kernel/main.ts': "console.log('fixed');" });
  assert.equal(course.at('k').run(shell, ...args), 'fixed\n');
});

test("the set-up leaves npm's ignore-scripts as the user has set it", (t) => {
  const course = bareCourse(t).write({ 'node_modules/.bin/npm': '#!/bin/sh\necho "$*" > args' });
  course.run('node', ...SET_UP);
  assert.match(course.read('args'), /^ci /);
  assert.doesNotMatch(course.read('args'), /ignore-scripts/);
});

test('--help installs nothing for start, and no Python for grade', (t) => {
  const course = bareCourse(t)
    .copy('lib/course/commands', 'lib/course/setup', 'lib/course/update')
    .write({ 'lib/dist/course/commands/grade.js': '' });
  const help = (name: string) => course.attempt('node', SET_UP[0], name, '--help');
  course.write({ 'lib/course/setup/requirements.txt': '', '.venv': 'Python is not to be set up.' });
  assert.match(help('start').stdout, /^npm start /);
  assert.equal(course.has('installs'), false);
  assert.equal(help('grade').status, 0);
});

test("offline's installation of the tools doesn't type-check a learner's experiment", (t) => {
  const course = tinyCourse(t).write({
    'lib/sim/mine.ts': 'const unused = 1; export {};',
    '.venv/bin/python': '#!/bin/sh\necho Python',
    '.venv/bin/uv': '#!/bin/sh',
    '.venv/installed-tools.txt': '',
    'lib/course/dev/tools/requirements.txt': '',
  });
  course.copy('lib/real/servers/pip-settings.mjs');
  course.sh('chmod +x .venv/bin/*');
  course.sh('cp lib/course/setup/requirements.txt .venv/installed-requirements.txt');
  course.run('node', SET_UP[0], '--tools', 'true');
});

/** A course on a Mac whose PATH has only these Pythons, given with their versions. */
function macWith(t: TestContext, pythons: Record<string, string>, command = 'true') {
  const course = bareCourse(t).copy('lib/manifest.json');
  const real = course.run('sh', '-c', 'command -v python3').trim();
  for (const [name, description] of Object.entries(pythons)) {
    const [version, missing = 'nothing'] = description.split(' without ');
    const pretend = `import sys; sys.version = '${version}'; sys.executable = '$0'; sys.modules['${missing}'] = None`;
    course.write({
      [`bin/${name}`]: `#!/bin/sh\n[ "$1" = -c ] || exit 1\nPATH='${course.env.PATH}' exec ${real} -c "${pretend}\n$2"`,
    });
  }
  course.write({
    'bin/npm': '#!/bin/sh',
    'mac.cjs': "Object.defineProperty(process, 'platform', { value: 'darwin' });",
  });
  course.sh('chmod +x bin/*');
  course.env.PATH = course.at('bin').path;
  const attempt = (...args: string[]) =>
    course.attempt(process.execPath, '--require', './mac.cjs', ...args);
  return {
    setUp: attempt(SET_UP[0], command).stderr,
    doctor: attempt(resolve('lib/course/setup/doctor.mjs')).stdout,
  };
}

test('if python3 is too old, the set-up and doctor find a versioned Python', (t) => {
  const { setUp, doctor } = macWith(t, {
    python3: '3.9.6',
    'python3.8': '3.8.1',
    'python3.13': '3.13.2',
    'python3.13-config': '3.13.0',
  });
  assert.match(setUp, /This failed: .*\/python3\.13 -m venv/); // The stand-in can't create a .venv.
  assert.match(doctor, /^ok +Python +3\.13\.2$/m);
});

test('without a suitable Python, both name the version that they found and what to install', (t) => {
  for (const said of Object.values(macWith(t, { python3: '3.9.6' }))) {
    assert.match(said, /python3 is Python 3\.9\.6[^]*3\.10 or newer.*brew install python/);
    assert.doesNotMatch(said, /Debian|apt/);
  }
});

for (const module of ['sqlite3', 'ssl']) {
  test(`a Python without ${module} is passed over, and only JupyterLab refuses it`, (t) => {
    const python3 = `3.12.1 without ${module}`;
    const refusal = new RegExp(`python3 is Python 3.12.1, which lacks the module ${module}`);
    for (const said of Object.values(macWith(t, { python3 }, 'start'))) assert.match(said, refusal);
    assert.match(macWith(t, { python3 }, 'grade').setUp, /This failed: .*\/python3 -m venv/);
    const withAnother = macWith(t, { python3, 'python3.13': '3.13.2' }, 'start');
    assert.match(withAnother.setUp, /This failed: .*\/python3\.13 -m venv/);
  });
}

test('packages that were installed for another platform are reported, and installed again', (t) => {
  const course = bareCourse(t).copy('lib/manifest.json');
  const asOtherNode = (...args: string[]) => course.attempt('node', '-r', './arch.cjs', ...args);
  course.write({ 'arch.cjs': "Object.defineProperty(process, 'arch', { value: 'other' });" });
  asOtherNode(...SET_UP);
  const { stdout } = course.attempt('node', resolve('lib/course/setup/doctor.mjs'));
  assert.match(stdout, /^FAULT +npm packages +installed for \w+-other, /m);
  for (const _ of [1, 2]) course.run('node', ...SET_UP);
  assert.equal(course.read('installs'), 'ci --workspaces=false\n'.repeat(2));
});

for (const output of ['npm error code ENOSPC', 'OSError: [Errno 122] Disk quota exceeded']) {
  test(`after "${output}", the set-up blames the disk and not the proxy`, (t) => {
    const course = bareCourse(t);
    course.write({ 'node_modules/.bin/npm': `#!/bin/sh\necho '${output}' >&2; exit 1` });
    const { status, stderr } = course.attempt('node', ...SET_UP);
    assert.match(stderr, /^Installing the npm packages …\nThe disk is full, [^\n]*\n$/);
    assert.equal(status, 1);
  });
}

test("the set-up accepts what `npm install` has installed, if that is the lock file's packages", (t) => {
  const lockWith = (packages: object) => JSON.stringify({ packages });
  const needed = { 'node_modules/a': { version: '2.0.0' } };
  const forOtherPlatform = { 'node_modules/b': { version: '1.0.0', optional: true } };
  const course = tinyCourse(t).write({
    'package-lock.json': lockWith({ '': {}, ...needed, ...forOtherPlatform }),
  });
  const isStampedAfter = (command: string, installed: object) => {
    course.sh('rm -f node_modules/.installed-*');
    course.write({ 'node_modules/.package-lock.json': lockWith(installed) });
    course.run('env', `npm_command=${command}`, 'node', 'lib/course/setup/prepare.mjs');
    return course.has('node_modules/.installed-lock.json');
  };
  assert.equal(isStampedAfter('install', needed), true);
  assert.match(course.run('node_modules/.bin/tsc', '--version'), /^Version 7/);
  assert.equal(isStampedAfter('install', {}), false);
  assert.equal(isStampedAfter('install', { 'node_modules/a': { version: '1.0.0' } }), false);
  assert.equal(isStampedAfter('pack', needed), false);
});
