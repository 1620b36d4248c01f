import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { parse } from 'acorn';
import { uniqBy, without } from 'lodash';
import { Directory, notebookOf, textOf } from '../../test/scratch';

const script = (name: string) =>
  ['.', 'commands', 'setup']
    .map((directory) => resolve('lib/course', directory, `${name}.mjs`))
    .find(existsSync)!;
const call = (directory: Directory, name: string, expression: string) =>
  directory.run('node', '-p', `require(process.argv[1]).${expression}`, script(name));

test('the Jupyter of .venv finds the kernel without npm start', (t) => {
  const scratch = Directory.scratch(t).write({
    'a.ipynb': textOf(notebookOf({ a: '(6 as number) * 7' })),
  });
  scratch.run(
    resolve('.venv/bin/jupyter'),
    'execute',
    '--kernel_name=tslab',
    '--inplace',
    'a.ipynb',
  );
  assert.match(scratch.read('a.ipynb'), /"42"/);
});

test('a kernelspec survives a copy or a move, and after both says what to do', (t) => {
  const root = Directory.scratch(t);
  const course = root
    .at('course')
    .write({ 'lib/dist/kernel/main.js': 'console.log(process.argv[2])' });
  call(course, 'kernelspecs', 'writeKernelspecs()');
  const launch = (spec: string) => {
    const argv: string[] = JSON.parse(root.read(`${spec}/kernel.json`)).argv;
    const [program, ...args] = argv.map((arg) => arg.replace('{resource_dir}', root.at(spec).path));
    return root.attempt(program, ...args);
  };
  root.sh('cp -R course/.venv/share/jupyter/kernels/tslab copy');
  assert.equal(launch('copy').stdout, '{connection_file}\n');
  root.sh('mv course moved');
  assert.equal(launch('moved/.venv/share/jupyter/kernels/tslab').stdout, '{connection_file}\n');
  assert.match(launch('copy').stderr, /npm run register-kernel/);
});

test("register-kernel replaces the user's own tslab only when asked, and gives it back", (t) => {
  const data = Directory.scratch(t).write({ 'kernels/tslab/kernel.json': 'theirs' });
  const course = new Directory('.');
  course.env.JUPYTER_DATA_DIR = data.path;
  assert.match(course.attempt('node', script('register-kernel')).stderr, /another kernel/);
  course.run('node', script('register-kernel'), '--replace');
  assert.ok(JSON.parse(data.read('kernels/tslab/kernel.json')).argv.includes(resolve('.')));
  course.run('node', script('register-kernel'), '--remove');
  assert.equal(data.sh('cat kernels/*/*'), 'theirs');
});

test("register-kernel finds the user's Jupyter from a terminal of the course's", (t) => {
  const home = Directory.scratch(t);
  const course = new Directory('.');
  Object.assign(course.env, { HOME: home.path, XDG_DATA_HOME: home.path });
  course.run('node', script('run'), 'node', script('register-kernel'));
  assert.match(home.sh('find . -name kernel.json'), /plain-tslab/);
});

test("`tsc` is today's TypeScript, not tslab's fork", () => {
  const course = new Directory('.');
  const { version } = JSON.parse(course.read('node_modules/typescript/package.json'));
  assert.equal(course.run('node_modules/.bin/tsc', '--version'), `Version ${version}\n`);
});

test('compiled files whose source is gone are removed', (t) => {
  const course = Directory.scratch(t).write({ 'lib/a/kept.ts': '' });
  course.sh(
    'mkdir -p lib/dist/a; cd lib/dist/a; touch kept.js kept.d.ts gone.js gone.d.ts gone.mjs gone.d.mts',
  );
  call(course, 'compiler', 'removeStaleOutput()');
  assert.equal(course.sh('ls lib/dist/a'), 'kept.d.ts\nkept.js\n');
});

test('doctor passes this course, and gives a bare one the fix without installing', (t) => {
  assert.match(new Directory('.').run('node', script('doctor')), /The course can run/);
  const bare = Directory.scratch(t).copy(
    'lib/manifest.json',
    'package-lock.json',
    'lib/course/setup/requirements.txt',
  );
  const { status, stdout } = bare.attempt('node', script('doctor'), '--json');
  const { ok, checks } = JSON.parse(stdout);
  const { name, mend } = checks.find(({ stops }: { stops: boolean }) => stops);
  assert.deepEqual(
    [status, ok, name, mend, bare.has('.venv')],
    [1, false, 'npm packages', 'npm start', false],
  );
});

test('each command knows --help, and names what is wrong with its arguments', (t) => {
  const scratch = Directory.scratch(t).write({ 'taken/file': 'mine' });
  for (const name of ['cli', 'doctor', 'legacy', 'register-kernel', 'start', 'update/main']) {
    assert.match(scratch.run('node', script(name), '--help'), /^(npm|lease-lab) /);
  }
  const error = (name: string, ...args: string[]) =>
    scratch.attempt('node', script(name), ...args).stderr;
  assert.match(error('cli', 'init', 'taken'), /^taken already exists/);
  assert.match(error('start', '--folder=nowhere'), /nowhere, which isn't a directory/);
  assert.match(error('legacy', 'grade'), /no git history.*--from URL/);
  assert.match(error('update/main'), /^Run this in your course's directory/);
});

test('SIGTERM to npm reaches the command, and not only the shell between them', async (t) => {
  const course = Directory.scratch(t).copy('package.json', 'lib/course/setup/platform.mjs');
  const { scripts } = JSON.parse(course.read('package.json'));
  const waiting = `
    process.on('SIGTERM', () => process.exit(42));
    process.stdin.resume();
    console.log('ready');`;
  // Most scripts differ only in run.mjs's argument, so one script for each file is enough.
  const fileOf = (name: string) => /exec node (\S+)/.exec(scripts[name])![1];
  for (const name of uniqBy(without(Object.keys(scripts), 'prepare'), fileOf)) {
    course.write({ [fileOf(name)]: waiting });
    const npm = spawn('npm', ['run', '--silent', name], { cwd: course.path, env: course.env });
    await once(npm.stdout, 'data');
    npm.kill();
    assert.deepEqual(await once(npm, 'exit'), [42, null], name);
  }
});

test('on Windows, a command points to WSL before the shell reaches `exec`', (t) => {
  const course = Directory.scratch(t).copy('package.json', 'lib/course/setup/platform.mjs');
  course.write({
    'windows.cjs': "Object.defineProperty(process, 'platform', { value: 'win32' });",
  });
  course.env.NODE_OPTIONS = '--require ./windows.cjs';
  const { scripts, os } = JSON.parse(course.read('package.json'));
  for (const name of ['start', 'update']) {
    const { status, stderr } = course.attempt('sh', '-c', `${scripts[name]} --port 1`);
    assert.match(stderr, /^Lease Lab runs on Windows only inside WSL\.[^\n]*\n$/);
    assert.equal(status, 1);
  }
  // Either of these would stop npm from installing the package on Windows.
  assert.equal(os, undefined);
  assert.doesNotMatch(scripts.prepare, /exec|platform/);
});

test('update runs even if an interrupted update has yet to write platform.mjs', (t) => {
  const course = Directory.scratch(t).copy('package.json', 'lib/course/update');
  const { scripts } = JSON.parse(course.read('package.json'));
  assert.match(course.sh(`${scripts.update} --help`), /^npm run update/);
});

test("package.json's engines are the README's versions of Node", () => {
  const course = new Directory('.');
  const [, older, newer] = /Node \((\d+\.\d+), (\d+\.\d+) or newer/.exec(course.read('README.md'))!;
  const { engines } = JSON.parse(course.read('package.json'));
  assert.deepEqual(engines, { node: `^${older}.0 || >=${newer}.0` });
});

test("the tests' git trusts the repositories that the user trusts, and has no other setting", (t) => {
  const root = Directory.scratch(t).write({ gitconfig: '[alias]\nmine = status\n' });
  root.sh('git init -q theirs; git -C theirs commit -q --allow-empty -m First');
  // Root can give the repository to another user. For other users, git has a switch that pretends so.
  if (process.getuid?.() === 0) root.sh('chown -R 12345 theirs');
  else root.env.GIT_TEST_ASSUME_DIFFERENT_OWNER = '1';
  Object.assign(root.env, {
    GIT_CONFIG_GLOBAL: `${root.path}/gitconfig`,
    GIT_CONFIG_NOSYSTEM: '1',
  });
  const inTest = (line: string) => {
    const program = `new (require(process.argv[1]).Directory)('.').sh(process.argv[2])`;
    return root.attempt('node', '-e', program, require.resolve('../../test/scratch'), line).stderr;
  };
  assert.match(inTest('git clone -q theirs mine'), /dubious ownership/);
  root.sh("git config --global safe.directory '*'");
  assert.equal(inTest('git clone -q theirs mine'), '');
  assert.match(inTest('git -C mine mine'), /'mine' is not a git command/);
});

test('start --folder gives each folder its own layout, and warns if it lacks the library', (t) => {
  const scratch = Directory.scratch(t).write({
    'bin/python': '#!/bin/sh\necho "layout=$JUPYTERLAB_WORKSPACES_DIR $@"',
    'course/lib/index.ts': '',
    'course/mine/a.ipynb': '',
    'outside/a.ipynb': '',
  });
  scratch.sh('chmod +x bin/python');
  scratch.env.PATH = `${scratch.path}/bin:${scratch.env.PATH}`;
  const [course, mine, outside] = ['course', 'course/mine', 'outside'].map((folder) =>
    scratch.attempt('node', script('start'), '--folder', folder, '--version'),
  );
  assert.deepEqual([course.stderr, mine.stderr], ['', '']);
  assert.match(outside.stderr, /can't import '..\/lib'/);
  const layouts = [course, mine].map(({ stdout }) => /layout=\S+/.exec(stdout)?.[0]);
  assert.notEqual(layouts[0], layouts[1]);
  assert.doesNotMatch(course.stdout, /workspaces_dir/, 'The user may pass this option.');
});

test("start shows the errors of the pages' build, but not its advice", (t) => {
  // The pipe keeps JupyterLab's stand-in running until the build has printed both.
  const scratch = Directory.scratch(t).write({
    'bin/python': '#!/bin/sh\ncat "$BUILT"',
    'bin/nice': '#!/bin/sh\necho advice; echo error >&2; : >"$BUILT"',
  });
  scratch.sh('chmod +x bin/*; mkfifo built');
  scratch.env.BUILT = scratch.at('built').path;
  scratch.env.PATH = `${scratch.path}/bin:${scratch.env.PATH}`;
  const { stdout, stderr } = scratch.attempt('node', script('start'));
  assert.deepEqual([stdout, stderr], ['', 'error\n']);
});

test("bench doesn't take an option's value for the name of a benchmark", () => {
  const bench = (...args: string[]) =>
    new Directory('.').attempt('node', 'lib/dist/course/dev/bench.js', ...args);
  assert.match(bench('--runds', '1', 'race').stderr, /'--runds' isn't an option/);
  assert.match(bench('--only', 'time', 'grade', '--help').stdout, /--notebooks/);
  assert.match(bench('--rounds=1', 'grad').stderr, /no benchmark "grad"/);
});

const CONFIG = `from traitlets.config.loader import PyFileConfigLoader as Loader
config = Loader('lib/course/jupyterlab/config.py').load_config()`;

test('in a codespace, JupyterLab accepts the domain that GitHub names', () => {
  const course = new Directory('.');
  course.env.CODESPACE_NAME = 'mine';
  course.env.GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN = 'ports.example';
  const config = course.run(
    '.venv/bin/python',
    '-c',
    `${CONFIG}\nprint(config.ServerApp.allow_origin)`,
  );
  assert.equal(config, 'https://mine-8888.ports.example\n');
});

/** Returns JupyterLab's setting `use_redirect_file` on a platform, as Python prints it. */
function redirectSettingOn(platform: string, wslDistribution?: string): string {
  const course = new Directory('.');
  course.env.WSL_DISTRO_NAME = wslDistribution;
  // Python's own modules read the platform when they are imported, so the loader is imported first.
  const program = `import sys, traitlets.config.loader
sys.platform = '${platform}'
${CONFIG}
print(config.ServerApp.get('use_redirect_file', True))`;
  return course.run('.venv/bin/python', '-c', program).trim();
}

test("on WSL, unlike other Linux, the browser gets JupyterLab's address instead of a file", () => {
  assert.equal(redirectSettingOn('linux', 'Ubuntu'), 'False');
  assert.equal(redirectSettingOn('linux'), 'True');
});

test("on macOS, the browser gets JupyterLab's address instead of a file", () => {
  assert.equal(redirectSettingOn('darwin'), 'False');
});

test("the course's JupyterLab turns off the extension for hubs, whose files it doesn't serve", () => {
  const program = `${CONFIG}
from jupyterlab_server.config import get_page_config
print(get_page_config([], config.LabApp.app_settings_dir)['disabledExtensions'])`;
  assert.match(new Directory('.').run('.venv/bin/python', '-c', program), /'lease-lab-shared'/);
});

test('on Node 12, a command names the versions before Node reads any newer syntax', (t) => {
  const course = Directory.scratch(t).copy('package.json', 'lib/course/setup/platform.mjs');
  // The parser rejects what Node 12 can't read, such as `?.` or an `await` outside a function.
  parse(course.read('lib/course/setup/platform.mjs'), { ecmaVersion: 2019, sourceType: 'module' });
  course.write({
    'old.cjs': "Object.defineProperty(process, 'version', { value: 'v12.22.9' });",
  });
  course.env.NODE_OPTIONS = '--require ./old.cjs';
  const { scripts } = JSON.parse(course.read('package.json'));
  const [versions] = /\d+\.\d+, \d+\.\d+ or newer/.exec(new Directory('.').read('README.md'))!;
  for (const name of ['start', 'doctor', 'update']) {
    const { status, stderr } = course.attempt('sh', '-c', scripts[name]);
    assert.equal(stderr, `This is Node v12.22.9: install ${versions} from https://nodejs.org.\n`);
    assert.equal(status, 1);
  }
});

test("the course's commands ignore another Python's packages", (t) => {
  const other = Directory.scratch(t).write({ 'zmq.py': "raise ImportError('another Python')" });
  const course = new Directory('.');
  Object.assign(course.env, { PYTHONPATH: other.path, PYTHONHOME: other.path });
  course.run('node', script('run'), 'python', '-c', 'import zmq');
});

test("Jupyter's secrets leave the course only if its disk ignores permissions", (t) => {
  const course = Directory.scratch(t).write({
    '.lease-lab/a': '',
    'open-disk.cjs': `const fs = require('node:fs');
      const { statSync } = fs;
      fs.statSync = (path, options) => Object.assign(statSync(path, options), { mode: 0o777 });`,
  });
  const directoryWith = (...options: string[]) => {
    const print = 'require(process.argv[1]).courseEnvironment().JUPYTER_RUNTIME_DIR';
    return course.run('node', ...options, '-p', print, script('environment')).trim();
  };
  assert.equal(directoryWith(), 'undefined');
  const elsewhere = directoryWith('--require', './open-disk.cjs');
  assert.match(elsewhere, /\/lease-lab-jupyter-\w+$/);
  assert.ok(!elsewhere.startsWith(course.path) && !existsSync(elsewhere));
});

test('every Python package has a wheel for each supported platform, so none needs a compiler', (t) => {
  const scratch = Directory.scratch(t);
  const list = resolve('lib/course/setup/requirements.txt');
  const install = ['pip', 'install', '--dry-run', '--no-deps', '--only-binary=:all:', '-r', list];
  scratch.env.MACOSX_DEPLOYMENT_TARGET = '14.0';
  for (const system of ['apple-darwin', 'manylinux_2_28']) {
    for (const processor of ['x86_64', 'aarch64']) {
      const target = [
        '--target=.',
        `--python=${resolve('.venv/bin/python')}`,
        `--python-platform=${processor}-${system}`,
      ];
      scratch.run(resolve('.venv/bin/uv'), ...install, ...target);
    }
  }
});
