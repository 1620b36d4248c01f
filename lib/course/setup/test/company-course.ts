// Runs the real set-up and the servers' installer with a mirror, a proxy and a private certificate
// authority. The packages are tiny, and no request leaves 127.0.0.1. Importing this file adds the hooks
// that start and stop the company's servers.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { after, before, beforeEach, type TestContext } from 'node:test';
import { type Company, startCompany } from './company';
import { Directory } from '../../test/scratch';

export const WHEEL = '/simple/tiny/tiny-1+test-py3-none-any.whl';
const CONDA_PACKAGE = '/conda-forge/noarch/tiny-1-0.tar.bz2';
export const SECRET = 's3cret';

export const registry = Directory.scratch({ after });
/** The hosts that the tools use by default. The mirror poses as them behind the proxy. */
export const [PYPI, CONDA_FORGE] = [
  registry.run(resolve('.venv/bin/uv'), 'pip', 'install', '--help'),
  registry.run(
    resolve('.venv/bin/python'),
    '-c',
    'import rattler; print(rattler.Channel("conda-forge").base_url)',
  ),
].map((text) => /https:\/\/([\w.]+)\/(simple|conda-forge)/.exec(text)![1]);
const cleanUps: (() => void)[] = [];
export let company: Company;

before(async () => {
  registry.run(resolve('.venv/bin/python'), resolve('lib/course/setup/test/tiny-packages.py'));
  const hosts = [PYPI, CONDA_FORGE];
  company = await startCompany({ after: (cleanUp) => cleanUps.push(cleanUp) }, registry, hosts);
});
after(() => cleanUps.forEach((cleanUp) => cleanUp()));
beforeEach(() => {
  company.served.length = 0;
  company.tunnels.length = 0;
});

/** Returns a course whose user has these files in their home directory, and no other settings. */
export function courseWith(
  t: TestContext,
  files: Record<string, string>,
  variables = {},
): Directory {
  const home = Directory.scratch(t).write(files);
  const course = home.at('course');
  course.env = {
    PATH: course.env.PATH,
    HOME: home.path,
    PIP_RETRIES: '1',
    UV_HTTP_RETRIES: '0',
    npm_config_fetch_retries: '0',
    npm_config_update_notifier: 'false',
    ...variables,
  };
  return course;
}

/** The servers run in this process, so it must not block while Node runs. */
function runNode({ path, env }: Directory, ...args: string[]) {
  return new Promise<{ ok: boolean; output: string }>((done) => {
    execFile(process.execPath, args, { cwd: path, env }, (error, stdout, stderr) =>
      done({ ok: !error, output: stdout + stderr }),
    );
  });
}

export function assertNoSecret(course: Directory, output: string): void {
  assert.ok(!output.includes(SECRET), output);
  assert.equal(course.attempt('grep', '-rl', SECRET, '.').stdout, '');
}

export const PIP_CONF = '.config/pip/pip.conf';

/** Runs the set-up. Unless `withNpm` is set, the npm packages count as installed. */
export function setUp(course: Directory, flags: string[] = [], withNpm = false) {
  const dependencies = { tiny: '1.0.0' };
  const packages = { '': { dependencies }, 'node_modules/tiny': { version: '1.0.0' } };
  const lock = JSON.stringify({ lockfileVersion: 3, packages });
  course.write({
    '.lease-lab/original/package.json': '{}',
    'package.json': JSON.stringify({ dependencies }),
    'package-lock.json': lock,
    'lib/course/setup/requirements.txt': 'tiny==1+test\nuv==1+test\n',
    'lib/course/dev/tools/requirements.txt': 'tool==1+test\n',
    'node_modules/.bin/tsc': '',
    'node_modules/typescript/bin/tsc': '',
  });
  if (!withNpm) {
    course.write({
      'node_modules/.installed-lock.json': lock,
      'node_modules/.installed-tools.json': lock,
    });
  }
  return runNode(course, resolve('lib/course/run.mjs'), ...flags, 'true');
}

export async function assertSetsUp(course: Directory, ...flags: string[]) {
  const { ok, output } = await setUp(course, flags);
  assert.ok(ok, output);
  assertNoSecret(course, output);
  const home = course.at('..');
  home.sh('mv course moved');
  assert.equal(home.run('moved/.venv/bin/tiny'), 'tiny works\n');
  return output;
}

const INSTALL = `
    const conda = require('./lib/dist/real/servers/conda.js');
    conda.install({ name: 'tiny', versions: '==1', file: 'bin/tiny' }).catch(({ message }) => {
      console.error(message);
      process.exitCode = 1;
    });`;

export async function install(course: Directory) {
  course.copy('lib/dist/root.js', 'lib/dist/real/servers', 'lib/real/servers/install.py');
  course.copy('lib/dist/course/update');
  course.copy('.venv/pyvenv.cfg').sh('mkdir .venv/bin');
  for (const path of ['.venv/lib', '.venv/bin/python']) {
    symlinkSync(resolve(path), course.at(path).path);
  }
  const result = await runNode(course, '-e', INSTALL);
  assertNoSecret(course, result.output);
  return result;
}

/** Installs the package, and asserts that it came from this directory of the mirror. */
export async function assertInstalls(course: Directory, directory = '') {
  const { ok, output } = await install(course);
  assert.ok(ok, output);
  assert.equal(course.read('.venv/conda/tiny/bin/tiny'), 'tiny');
  assert.ok(company.served.includes(directory + CONDA_PACKAGE), company.served.join());
}
