// The other ways in which a company's mirror, proxy or certificate can be configured.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { Directory } from '../../test/scratch';
import { LOGIN, PASSWORD } from './company';
import {
  assertInstalls,
  assertNoSecret,
  assertSetsUp,
  company,
  CONDA_FORGE,
  courseWith,
  install,
  PIP_CONF,
  registry,
  SECRET,
  setUp,
  WHEEL,
} from './company-course';

describe('the set-up', () => {
  test('uses PIP_INDEX_URL with a trusted host and a password in .netrc', async (t) => {
    const files = { '.netrc': `machine 127.0.0.1 login employee password ${PASSWORD}` };
    const PIP_INDEX_URL = `https://${company.mirror}/private/simple`;
    await assertSetsUp(courseWith(t, files, { PIP_INDEX_URL, PIP_TRUSTED_HOST: company.mirror }));
    assert.ok(company.served.includes(`/private${WHEEL}`));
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
});

describe("the servers' installer", () => {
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
