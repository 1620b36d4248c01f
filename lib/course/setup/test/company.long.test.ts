// Installs from a company's mirror with pip, npm and conda, and through its proxy.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { Directory } from '../../test/scratch';
import { LOGIN, PASSWORD } from './company';
import {
  assertInstalls,
  assertSetsUp,
  company,
  CONDA_FORGE,
  courseWith,
  install,
  PIP_CONF,
  PYPI,
  registry,
  setUp,
  WHEEL,
} from './company-course';

test("the set-up uses pip.conf's mirror, password and certificate, also for the tools", async (t) => {
  const course = courseWith(t, {
    [PIP_CONF]: `[global]\ncert = ${company.authority}\nquiet = 1\nrequire-virtualenv = true
[install]\nuser = true\nindex-url = https://${LOGIN}@${company.mirror}/private/simple`,
  });
  assert.doesNotMatch(await assertSetsUp(course, '--tools'), /uv couldn't/);
  assert.ok(company.served.includes(`/private${WHEEL}`));
  assert.ok(company.served.includes('/private/simple/tool/tool-1+test-py3-none-any.whl'));
});

test("the set-up uses .npmrc's mirror and certificate", async (t) => {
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

test("package-lock.json names no registry, so npm's mirror is used for every package", () => {
  assert.doesNotMatch(new Directory('.').read('package-lock.json'), /"resolved": "[\w+]+:/);
});

test("the servers' installer uses conda's variables, with a password in .netrc", async (t) => {
  const files = { '.netrc': `machine 127.0.0.1 login employee password ${PASSWORD}` };
  const CONDA_CHANNEL_ALIAS = `https://${company.mirror}/private`;
  const course = courseWith(t, files, { CONDA_CHANNEL_ALIAS, CONDA_SSL_VERIFY: 'false' });
  await assertInstalls(course, '/private');
});

test("during a download, the servers' installer has no temporary file that a kill would leave behind", async (t) => {
  const TMPDIR = Directory.scratch(t).path;
  const requests: object[] = [];
  const mirror = createServer(({ headers }, response) => {
    requests.push({
      hasLogin: 'authorization' in headers,
      files: readdirSync(TMPDIR, { recursive: true }),
    });
    response.writeHead(404).end();
  });
  t.after(() => mirror.close());
  await once(mirror.listen(0, '127.0.0.1'), 'listening');
  const CONDA_CHANNEL_ALIAS = `http://${LOGIN}@127.0.0.1:${Object(mirror.address()).port}`;
  await install(courseWith(t, {}, { CONDA_CHANNEL_ALIAS, TMPDIR }));
  assert.deepEqual(requests[0], { hasLogin: true, files: [] });
});

test("the set-up reaches PyPI through pip's proxy", async (t) => {
  const variables = {
    PIP_PROXY: `http://${LOGIN}@${company.proxy}`,
    PIP_CERT: company.authority,
  };
  await assertSetsUp(courseWith(t, {}, variables));
  assert.deepEqual([...new Set(company.tunnels)], [`${PYPI}:443`]);
  assert.ok(company.served.includes(WHEEL));
});

test("the servers' installer reaches conda-forge through a proxy with its own certificate", async (t) => {
  const https_proxy = `http://${LOGIN}@${company.proxy}`;
  await assertInstalls(courseWith(t, {}, { https_proxy, NODE_EXTRA_CA_CERTS: company.authority }));
  assert.deepEqual([...new Set(company.tunnels)], [`${CONDA_FORGE}:443`]);
});

const mirrorSettings: Record<string, (url: string) => string> = {
  channel_alias: (url) => `channel_alias: ${url}`,
  channels: (url) => `channels:\n  - defaults\n  - ${url}/conda-forge/`,
  custom_channels: (url) => `custom_channels:\n  conda-forge: ${url}/`,
  custom_multichannels: (url) => `custom_multichannels:\n  conda-forge: [${url}/conda-forge]`,
  mirrored_channels: (url) => `mirrored_channels:\n  conda-forge: [${url}/conda-forge]`,
};
for (const [name, setting] of Object.entries(mirrorSettings)) {
  test(`the servers' installer uses .condarc's ${name}, with its password and certificate`, async (t) => {
    const mirror = setting(`https://$MY_LOGIN@${company.mirror}/private`);
    const condarc = `\uFEFF${mirror}\nssl_verify: ${company.authority}`.replaceAll('\n', '\r\n');
    await assertInstalls(courseWith(t, { '.condarc': condarc }, { MY_LOGIN: LOGIN }), '/private');
  });
}
