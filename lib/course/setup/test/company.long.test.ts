// Runs the real set-up and the servers' installer with a mirror, a proxy and a private certificate
// authority. The packages are tiny, and no request leaves 127.0.0.1.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { after, before, beforeEach, describe, test, type TestContext } from 'node:test';
import { pathToFileURL } from 'node:url';
import { type Company, LOGIN, PASSWORD, startCompany } from './company';
import { Directory } from '../../test/scratch';

const WHEEL = '/simple/tiny/tiny-1+test-py3-none-any.whl';
const CONDA_PACKAGE = '/conda-forge/noarch/tiny-1-0.tar.bz2';
const SECRET = 's3cret';

const registry = Directory.scratch({ after });
/** The hosts that the tools use by default. The mirror poses as them behind the proxy. */
const [PYPI, CONDA_FORGE] = [
  registry.run(resolve('.venv/bin/uv'), 'pip', 'install', '--help'),
  registry.run(
    resolve('.venv/bin/python'),
    '-c',
    'import rattler; print(rattler.Channel("conda-forge").base_url)',
  ),
].map((text) => /https:\/\/([\w.]+)\/(simple|conda-forge)/.exec(text)![1]);
const cleanUps: (() => void)[] = [];
let company: Company;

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
function courseWith(t: TestContext, files: Record<string, string>, variables = {}): Directory {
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

function assertNoSecret(course: Directory, output: string): void {
  assert.ok(!output.includes(SECRET), output);
  assert.equal(course.attempt('grep', '-rl', SECRET, '.').stdout, '');
}

describe('the set-up', () => {
  const PIP_CONF = '.config/pip/pip.conf';

  /** Runs the set-up. Unless `withNpm` is set, the npm packages count as installed. */
  function setUp(course: Directory, flags: string[] = [], withNpm = false) {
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

  async function assertSetsUp(course: Directory, ...flags: string[]) {
    const { ok, output } = await setUp(course, flags);
    assert.ok(ok, output);
    assertNoSecret(course, output);
    const home = course.at('..');
    home.sh('mv course moved');
    assert.equal(home.run('moved/.venv/bin/tiny'), 'tiny works\n');
    return output;
  }

  test("uses pip.conf's mirror, password and certificate, also for the tools", async (t) => {
    const course = courseWith(t, {
      [PIP_CONF]: `[global]\ncert = ${company.authority}\nquiet = 1\nrequire-virtualenv = true
[install]\nuser = true\nindex-url = https://${LOGIN}@${company.mirror}/private/simple`,
    });
    assert.doesNotMatch(await assertSetsUp(course, '--tools'), /uv couldn't/);
    assert.ok(company.served.includes(`/private${WHEEL}`));
    assert.ok(company.served.includes('/private/simple/tool/tool-1+test-py3-none-any.whl'));
  });

  test('uses PIP_INDEX_URL with a trusted host and a password in .netrc', async (t) => {
    const files = { '.netrc': `machine 127.0.0.1 login employee password ${PASSWORD}` };
    const PIP_INDEX_URL = `https://${company.mirror}/private/simple`;
    await assertSetsUp(courseWith(t, files, { PIP_INDEX_URL, PIP_TRUSTED_HOST: company.mirror }));
    assert.ok(company.served.includes(`/private${WHEEL}`));
  });

  test("reaches PyPI through pip's proxy", async (t) => {
    const variables = {
      PIP_PROXY: `http://${LOGIN}@${company.proxy}`,
      PIP_CERT: company.authority,
    };
    await assertSetsUp(courseWith(t, {}, variables));
    assert.deepEqual([...new Set(company.tunnels)], [`${PYPI}:443`]);
    assert.ok(company.served.includes(WHEEL));
  });

  test('uses the pip that comes with Python if the user has none', async (t) => {
    // As on Debian without python3-pip, only a virtual environment can import pip.
    const PIP_INDEX_URL = `https://${company.mirror}/simple`;
    const course = courseWith(t, {}, { PIP_INDEX_URL, PIP_CERT: company.authority });
    const home = course.at('..');
    home.env = course.env;
    const userSite = home.run('python3', '-m', 'site', '--user-site').trim();
    new Directory(userSite).write({ 'usercustomize.py': "import sys; sys.modules['pip'] = None" });
    assert.notEqual(home.attempt('python3', '-m', 'pip', '--version').status, 0);
    await assertSetsUp(course);
    course.at('..').run('moved/.venv/bin/python', '-m', 'pip', '--version');
    assert.ok(company.served.includes(WHEEL));
  });

  test('leaves the download to uv if pip has no settings for it', async (t) => {
    const HTTPS_PROXY = `http://${LOGIN}@${company.proxy}`;
    const variables = {
      HTTPS_PROXY,
      PIP_CERT: company.authority,
      SSL_CERT_FILE: company.authority,
    };
    const course = courseWith(t, {}, variables);
    assert.doesNotMatch(await assertSetsUp(course), /pip is downloading/);
    assert.ok(course.at('..').has('.cache/uv'));
    assert.ok(company.served.includes(WHEEL));
  });

  test("falls back on pip when uv doesn't trust the proxy's certificate", async (t) => {
    const HTTPS_PROXY = `http://${LOGIN}@${company.proxy}`;
    const course = courseWith(t, {}, { HTTPS_PROXY, PIP_CERT: company.authority });
    assert.match(await assertSetsUp(course), /so pip is downloading them/);
    assert.ok(company.served.includes(WHEEL));
  });

  test("keeps the servers of a replaced Python, and isn't stopped by uv.toml's version", async (t) => {
    const course = courseWith(
      t,
      { '.config/uv/uv.toml': 'required-version = "==0.0.1"' },
      { HTTPS_PROXY: `http://${LOGIN}@${company.proxy}`, PIP_CERT: company.authority },
    );
    const files = ['conda/redis-server/installed.txt', 'jupyter/settings', 'lib/python3.1/old.py'];
    course.write(Object.fromEntries(files.map((file) => [`.venv/${file}`, ''])));
    await assertSetsUp(course);
    const moved = course.at('../moved');
    assert.deepEqual(
      files.map((file) => moved.has(`.venv/${file}`)),
      [true, true, false],
    );
  });

  test("uses .npmrc's mirror and certificate", async (t) => {
    const manifest = { name: 'tiny', version: '1.0.0' };
    const dist = { tarball: `https://${company.mirror}/npm/tiny.tgz` };
    registry.write({
      'package/package.json': JSON.stringify(manifest),
      'npm/tiny': JSON.stringify({ name: 'tiny', versions: { '1.0.0': { ...manifest, dist } } }),
    });
    registry.sh('tar -czf npm/tiny.tgz package');
    const npmrc = `registry = https://${company.mirror}/npm/\ncafile = ${company.authority}`;
    const course = courseWith(t, { '.npmrc': npmrc });
    // The set-up then stops at the compiler, which this course doesn't have.
    const { output } = await setUp(course, ['--no-python'], true);
    assert.ok(course.has('node_modules/.installed-lock.json'), output);
    assert.deepEqual(company.served, ['/npm/tiny', '/npm/tiny.tgz']);
  });

  test('names the settings to check when pip and npm fail, without the password', async (t) => {
    const mirror = `https://${LOGIN}@${company.mirror}/private`;
    const course = courseWith(t, {
      [PIP_CONF]: `[global]\nindex-url = ${mirror}/simple`,
      '.npmrc': `registry = ${mirror}/npm/`,
    });
    const { ok, output } = await setUp(course, [], true);
    assert.equal(ok, false);
    assert.match(output, /CERTIFICATE_VERIFY_FAILED[^]*Check index-url .* proxy and cert/);
    assert.match(output, /check registry, https-proxy and cafile/);
    assertNoSecret(course, output);
  });

  test("package-lock.json names no registry, so npm's mirror is used for every package", () => {
    assert.doesNotMatch(new Directory('.').read('package-lock.json'), /"resolved": "[\w+]+:/);
  });
});

describe("the servers' installer", () => {
  const INSTALL = `
    const conda = require('./lib/dist/real/servers/conda.js');
    conda.install({ name: 'tiny', versions: '==1', file: 'bin/tiny' }).catch(({ message }) => {
      console.error(message);
      process.exitCode = 1;
    });`;

  async function install(course: Directory) {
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
  async function assertInstalls(course: Directory, directory = '') {
    const { ok, output } = await install(course);
    assert.ok(ok, output);
    assert.equal(course.read('.venv/conda/tiny/bin/tiny'), 'tiny');
    assert.ok(company.served.includes(directory + CONDA_PACKAGE), company.served.join());
  }

  const mirrorSettings: Record<string, (url: string) => string> = {
    channel_alias: (url) => `channel_alias: ${url}`,
    channels: (url) => `channels:\n  - defaults\n  - ${url}/conda-forge/`,
    custom_channels: (url) => `custom_channels:\n  conda-forge: ${url}/`,
    custom_multichannels: (url) => `custom_multichannels:\n  conda-forge: [${url}/conda-forge]`,
    mirrored_channels: (url) => `mirrored_channels:\n  conda-forge: [${url}/conda-forge]`,
  };
  for (const [name, setting] of Object.entries(mirrorSettings)) {
    test(`uses .condarc's ${name}, with its password and certificate`, async (t) => {
      const mirror = setting(`https://$MY_LOGIN@${company.mirror}/private`);
      const condarc = `\uFEFF${mirror}\nssl_verify: ${company.authority}`.replaceAll('\n', '\r\n');
      await assertInstalls(courseWith(t, { '.condarc': condarc }, { MY_LOGIN: LOGIN }), '/private');
    });
  }

  test("uses conda's variables, with a password in .netrc", async (t) => {
    const files = { '.netrc': `machine 127.0.0.1 login employee password ${PASSWORD}` };
    const CONDA_CHANNEL_ALIAS = `https://${company.mirror}/private`;
    const course = courseWith(t, files, { CONDA_CHANNEL_ALIAS, CONDA_SSL_VERIFY: 'false' });
    await assertInstalls(course, '/private');
  });

  test("saves no token that is part of the mirror's URL", async (t) => {
    const CONDA_CHANNEL_ALIAS = `https://${company.mirror}/t/${SECRET}`;
    const course = courseWith(t, {}, { CONDA_CHANNEL_ALIAS, SSL_CERT_FILE: company.authority });
    await assertInstalls(course, `/t/${SECRET}`);
  });

  test('uses a mirror in a directory', async (t) => {
    const course = courseWith(t, {}, { CONDA_CHANNEL_ALIAS: pathToFileURL(registry.path).href });
    assert.deepEqual(await install(course), { ok: true, output: '' });
  });

  const proxySettings: Record<string, (url: string) => [Record<string, string>, object?]> = {
    conda: (url) => [
      { '.condarc': `proxy_servers:\n  https: ${url}\nssl_verify: ${company.authority}` },
    ],
    pip: (url) => [
      { '.config/pip/pip.conf': `[global]\nproxy = ${url}\ncert = ${company.authority}` },
    ],
    npm: (url) => [{ '.npmrc': `https-proxy=${url} ; ours\r\ncafile="${company.authority}"\r\n` }],
    "npm's list of certificates": (url) => [
      { '.npmrc': `proxy=${url}\nca[]=${JSON.stringify(registry.read('authority.pem'))}` },
    ],
    'the environment': (url) => [{}, { https_proxy: url, NODE_EXTRA_CA_CERTS: company.authority }],
  };
  for (const [name, settings] of Object.entries(proxySettings)) {
    test(`uses the proxy and the certificate that only ${name} has`, async (t) => {
      await assertInstalls(courseWith(t, ...settings(`http://${LOGIN}@${company.proxy}`)));
      assert.deepEqual([...new Set(company.tunnels)], [`${CONDA_FORGE}:443`]);
    });
  }

  test('rejects an unknown certificate, and names the settings to check', async (t) => {
    const CONDA_CHANNEL_ALIAS = `https://${LOGIN}@${company.mirror}/t/${SECRET}`;
    const course = courseWith(t, { '.npmrc': 'strict-ssl=false' }, { CONDA_CHANNEL_ALIAS });
    const { output } = await install(course);
    assert.match(output, /certificate.*check channel_alias .* HTTPS_PROXY .* ssl_verify/);
    assert.deepEqual(company.served, []);
  });

  test('names a damaged .condarc without quoting it', async (t) => {
    const course = courseWith(t, { '.condarc': `channel_alias: [https://${LOGIN}@` });
    assert.match((await install(course)).output, /\.condarc isn't valid YAML/);
  });
});
