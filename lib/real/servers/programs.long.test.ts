import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { LIBRARY_ROOT } from '../../root';
import { asPlatform } from '../test/platform';
import { howToGet, INSTALLED_BY_DEFAULT } from './programs';

/** Stands in for py-rattler, so that a download can fail on cue. Other tests use the real one. */
const RATTLER = `
import os, signal, socket
Client = Gateway = dict
class VirtualPackage:
    detect = list
async def solve(channels, specs, **options):
    if os.environ.get("FAULT") == "network":
        raise OSError("no route\\nto host")
    if os.environ.get("FAULT") == "channel":
        raise type("GatewayError", (Exception,), {})("dns error")
    if os.environ.get("FAULT") == "disk":
        raise type("InstallerError", (Exception,), {})("No space left on device (os error 28)")
    with open(os.environ["LOG"], "a") as log:
        print(*channels, *specs, file=log)
async def install(records, prefix, **options):
    (prefix / "bin").mkdir(parents=True)
    (prefix / "bin/etcd").write_text("half")
    if os.environ.get("FAULT") == "kill":
        os.kill(os.getpid(), signal.SIGKILL)
    if os.environ.get("FAULT") == "terminate":
        with socket.create_connection(("127.0.0.1", int(os.environ["PORT"]))) as test:
            os.kill(os.getppid(), signal.SIGTERM)
            test.recv(1)
    (prefix / "bin/etcd").write_text("whole")
`;

function scratchCourse(t: TestContext, platform = 'linux-x64') {
  const top = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'programs-')));
  t.after(() => fs.rmSync(top, { recursive: true }));
  let course = join(top, 'my course');
  const command = ['commands', 'setup', 'update'].map((name) => `dist/course/${name}`);
  for (const path of [...command, 'dist/root.js', 'dist/real', 'real/servers/install.py']) {
    fs.cpSync(join(LIBRARY_ROOT, 'lib', path), join(course, 'lib', path), { recursive: true });
  }
  fs.mkdirSync(join(course, '.venv/bin'), { recursive: true });
  fs.symlinkSync(join(LIBRARY_ROOT, '.venv/bin/python'), join(course, '.venv/bin/python'));
  fs.writeFileSync(join(course, 'lib/real/servers/rattler.py'), RATTLER);
  const log = join(top, 'log');
  fs.writeFileSync(log, '');

  return {
    onPath: join(top, 'etcd'),
    installed: () => join(course, '.venv/conda/etcd/bin/etcd'),
    downloads: () => fs.readFileSync(log, 'utf8').split('\n').filter(Boolean),
    addSetUp: () =>
      fs.cpSync('lib/course/setup', join(course, 'lib/course/setup'), { recursive: true }),
    removeVenv: () => fs.rmSync(join(course, '.venv'), { recursive: true }),
    move(name = 'moved') {
      fs.renameSync(course, join(top, name));
      course = join(top, name);
    },
    offline: (variables = {}, args = ['etcd']) =>
      new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
        const command = [
          asPlatform(platform),
          join(course, 'lib/dist/course/commands/offline.js'),
          ...args,
        ];
        const env = { PATH: top, LOG: log, ...variables };
        execFile(process.execPath, command, { env, cwd: top }, (error, stdout, stderr) =>
          resolve({ code: error?.code ?? 0, stdout, stderr }),
        );
      }),
  };
}

test('a program is installed once, with a line of progress, though the system has one', async (t) => {
  const { offline, installed, onPath, downloads } = scratchCourse(t);
  fs.writeFileSync(onPath, '');
  const found = { code: 0, stdout: `✓ etcd: ${installed()}\n` };
  const stderr = 'Installing etcd from conda-forge …\netcd is installed.\n';
  assert.deepEqual(await offline(), { ...found, stderr });
  assert.deepEqual(await offline({ FAULT: 'network' }), { ...found, stderr: '' });
  assert.deepEqual(downloads(), ['conda-forge etcd >=3.4.16,<4']);
});

test("in a notebook, an install reports to the kernel's progress line and not to stderr", async (t) => {
  const { offline } = scratchCourse(t);
  const kernel = "globalThis[Symbol.for('Jupyter.progress')]=(text)=>console.log('>',text)";
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(kernel)}`;
  const { stdout, stderr } = await offline({ NODE_OPTIONS });
  assert.match(stdout, /^> Installing etcd .*\n> etcd is installed\.\n✓/);
  assert.equal(stderr, '');
});

test('processes that need a program at once share one download', async (t) => {
  const { offline, downloads } = scratchCourse(t);
  const runs = await Promise.all([offline(), offline(), offline()]);
  assert.deepEqual(
    runs.map(({ code }) => code),
    [0, 0, 0],
  );
  assert.equal(downloads().length, 1);
});

test('the installer ends if the command is terminated', async (t) => {
  // The installer waits on its connection to this server, which closes when the installer ends.
  const server = createServer().listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const ended = scratchCourse(t).offline({ FAULT: 'terminate', PORT: port });
  const [installer] = await once(server, 'connection');
  t.after(() => installer.destroy());
  await once(installer.resume(), 'close', { signal: AbortSignal.timeout(30_000) });
  assert.equal((await ended).code, 143);
});

test('an interrupted install is never used, and the next need repairs it', async (t) => {
  const { offline, installed } = scratchCourse(t);
  assert.match((await offline({ FAULT: 'kill' })).stdout, /^✗ .*the installer was interrupted/);
  assert.equal(fs.readFileSync(installed(), 'utf8'), 'half');
  assert.equal((await offline()).code, 0);
  assert.equal(fs.readFileSync(installed(), 'utf8'), 'whole');
});

test('a deleted program and a moved course are installed again', async (t) => {
  const { offline, installed, move, downloads } = scratchCourse(t);
  await offline();
  fs.rmSync(installed());
  assert.equal((await offline()).code, 0);
  move();
  assert.equal((await offline()).stdout, `✓ etcd: ${installed()}\n`);
  assert.equal(downloads().length, 3);
});

test('without a download the PATH serves, or else one sentence says what to do', async (t) => {
  const { offline, onPath } = scratchCourse(t);
  const { code, stdout } = await offline({ FAULT: 'network' });
  assert.equal(code, 1);
  assert.match(
    stdout,
    /^✗ etcd couldn't be installed \(no route to host\): run .*etcd-server` \(on Debian or Ubuntu\)\.\n$/,
  );
  fs.writeFileSync(onPath, '');
  assert.equal((await offline({ FAULT: 'network' })).stdout, `✓ etcd: ${onPath}\n`);
});

test('a failed download gets a short sentence with the remedy, and its details follow', async (t) => {
  const [sentence, details] = (await scratchCourse(t).offline({ FAULT: 'channel' })).stdout.split(
    '\n',
  );
  assert.match(sentence, /^✗ etcd couldn't be downloaded from conda-forge: run `npm run offline`/);
  assert.ok(sentence.length < 200, sentence);
  assert.match(details, /dns error.*channel_alias.*HTTPS_PROXY/);
});

test("a full disk isn't blamed on the network", async (t) => {
  const { stdout } = await scratchCourse(t).offline({ FAULT: 'disk' });
  assert.match(stdout, /^✗ The disk is full, so etcd couldn't be installed: [^\n]*\n$/);
});

test('a course that is moved while offline says so, and has its programs again when it is moved back', async (t) => {
  const { offline, move } = scratchCourse(t);
  await offline();
  move();
  const { stdout } = await offline({ FAULT: 'channel' });
  assert.match(stdout, /^✗ The course has moved, .* move the course back to \/.*\/my course\.\n/);
  move('my course');
  assert.equal((await offline({ FAULT: 'channel' })).code, 0);
});

test("a course without .venv, as in the user's own Jupyter, points to npm run offline", async (t) => {
  const { offline, addSetUp, removeVenv } = scratchCourse(t);
  addSetUp();
  removeVenv();
  assert.match((await offline()).stdout, /: run `npm run offline` in the course/);
});

test('LEASE_LAB_OFFLINE prevents downloads, and --json names what is missing', async (t) => {
  const { offline, downloads } = scratchCourse(t);
  const run = await offline({ LEASE_LAB_OFFLINE: '1' }, ['--json', 'etcd', 'zookeeper']);
  const { missing } = JSON.parse(run.stdout);
  assert.match(missing.etcd, /LEASE_LAB_OFFLINE is set, so unset it first/);
  assert.match(missing.zookeeper, /^ZooKeeper is missing: .*apt install zookeeper/);
  assert.deepEqual([run.code, run.stderr, downloads()], [0, '', []]);
});

test('an unknown program is refused before anything is fetched', async (t) => {
  const { offline, downloads } = scratchCourse(t);
  const { code, stderr } = await offline({}, ['etcd', 'mysql']);
  assert.match(stderr, /^There's no program "mysql", only redis, /);
  assert.deepEqual([code, downloads()], [1, []]);
});

test('the package, which has no .venv, advises only what helps there', async (t) => {
  const { offline, removeVenv } = scratchCourse(t);
  removeVenv();
  assert.match((await offline()).stdout, /: install it with `sudo apt install etcd-server`/);
});

for (const [platform, command] of [
  ['linux-arm64', '`sudo apt install etcd-server` (on Debian or Ubuntu)'],
  ['darwin-arm64', '`brew install etcd`'],
]) {
  test(`on ${platform}, etcd comes from the system, and the advice names its package manager`, async (t) => {
    const { offline, onPath, downloads } = scratchCourse(t, platform);
    const stdout = `✗ etcd is missing: install it with ${command}.\n`;
    assert.deepEqual(await offline(), { code: 1, stdout, stderr: '' });
    fs.writeFileSync(onPath, '');
    assert.equal((await offline()).stdout, `✓ etcd: ${onPath}\n`);
    assert.deepEqual(downloads(), []);
  });
}

test('kube-apiserver is not installed in advance, so its advice never suggests the bare command', () => {
  assert.ok(INSTALLED_BY_DEFAULT.includes('redis'));
  assert.ok(!INSTALLED_BY_DEFAULT.includes('kube-apiserver'));
  assert.doesNotMatch(howToGet('kube-apiserver'), /`npm run offline`/);
});
