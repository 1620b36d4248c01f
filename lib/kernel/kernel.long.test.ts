// These tests are slow because each of them starts a kernel of its own.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { childrenOf, processes } from '../real/test/processes';
import { ownTmpdir } from '../real/test/temporary';
import { startKernel } from './test/kernel';

test("when TypeScript's server has exited, the kernel warns once and still runs cells", async (t) => {
  const own = await startKernel();
  t.after(own.close);
  const [{ pid: server }] = childrenOf(own.pid);
  process.kill(server, 'SIGKILL');
  while (isRunning(server)) await setImmediate();
  const wrong = "const n: number = 'text'; n";
  assert.match((await own.run(wrong)).output, /^Types aren't checked, .*\n'text'$/);
  assert.equal((await own.run(wrong)).output, "'text'");
});

const FAST_TIMERS = {
  NODE_OPTIONS: `--require ${JSON.stringify(resolve('lib/kernel/test/fast-timers.cjs'))}`,
};

test('an idle kernel ends its type checker, and loses no variable or type', async (t) => {
  const own = await startKernel({ env: FAST_TIMERS });
  t.after(own.close);
  const untilIdle = () => until(() => childrenOf(own.pid).length === 0);
  await own.run('interface Lease { token: number } let count = 1;');
  await own.run('const lease: Lease = { token: 7 };');
  await own.run('type Lease = string;'); // Only `lease` still depends on the first `Lease`.
  await untilIdle();
  assert.match((await own.run('const wrong: Lease = lease.token')).output, /'number' is not ass/);
  await untilIdle();
  assert.deepEqual((await own.ask('complete', 'lease.to|')).matches, ['token']);
  assert.match((await own.ask('inspect', 'cou|nt')).data['text/plain'], /count: number/);
  await own.run('count += lease.token; const sum = count;');
  await untilIdle();
  assert.match((await own.run('sum.toFixed(1)')).output, /'8\.0'$/);
});

test('a check of an answer with an endless loop says what to do', async (t) => {
  const own = await startKernel({ folder: resolve('exercises'), env: FAST_TIMERS });
  t.after(own.close);
  await own.run("import { check } from '../lib';");
  await own.run('async function addJob() { const written = false; while (!written) {} }');
  const { status, stoppedAt } = await own.runAndStop("await check('2.5', addJob)", 'endless loop');
  assert.equal(status, 'error');
  assert.match(stoppedAt, /press Stop .* look for an endless loop/);
  // With fast timers, even this cell may get the warning, which leaves an empty output behind.
  assert.match((await own.run('1')).output, /^(\{\})*1$/);
});

test("an output that can't be sent as JSON fails its cell, and the kernel survives", async (t) => {
  const own = await startKernel();
  t.after(own.close);
  const display = "(await import('tslab')).display.raw";
  const { status, output } = await own.run(`${display}('application/json', { token: 1n } as any)`);
  assert.equal(status, 'error');
  assert.match(output, /BigInt/);
  assert.equal((await own.run('1')).output, '1');
});

for (const killed of ['the kernel', 'Jupyter']) {
  test(`no process is left when ${killed} is killed`, async (t) => {
    const own = await startKernel();
    t.after(() => own.jupyter.kill());
    await own.run('1');
    const pids = [own.pid, ...childrenOf(own.pid).map(({ pid }) => pid)];
    assert.equal(pids.length, 2);
    process.kill(killed === 'the kernel' ? own.pid : own.jupyter.pid!, 'SIGKILL');
    while (pids.some(isRunning)) await setImmediate();
  });
}

test('a shutdown ends a frozen child, and spares a detached one', async (t) => {
  const kernel = await startKernel();
  const { output } = await kernel.run(`import { spawn } from 'node:child_process';
    const children = [false, true].map((detached) => spawn('sleep', ['600'], { detached, stdio: 'ignore' }));
    children[0].kill('SIGSTOP');
    console.log(JSON.stringify(children.map(({ pid }) => pid)));`);
  const pids: number[] = JSON.parse(output);
  t.after(() => pids.filter(isRunning).forEach((pid) => process.kill(pid, 'SIGKILL')));
  await kernel.close();
  await until(() => !isRunning(pids[0]));
  assert.ok(isRunning(pids[1]));
});

test("Jupyter's own tests of a kernel pass", () => {
  const file = resolve(__dirname, '../../kernel/test/patient_protocol.py');
  const { status, stderr } = spawnSync('python', [file], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});

async function until(condition: () => boolean): Promise<void> {
  const deadline = AbortSignal.timeout(30_000);
  while (!condition()) await setImmediate(undefined, { signal: deadline });
}

const isRunning = (pid: number) => processes().some((each) => each.pid === pid);

test('a kernel that ran out of memory says so after its restart', async (t) => {
  const own = await startKernel({ env: { NODE_OPTIONS: '--max-old-space-size=100' } });
  t.after(own.close);
  await own.crash("const all: string[][] = []; for (;;) all.push(new Array(1_000).fill('x'));");
  assert.match((await own.run('1')).output, /^The kernel ran out of memory .*\n1$/);
});

test('the kernel exits with a message if it does not support the signature scheme', (t) => {
  const file = join(ownTmpdir(t), 'connection.json');
  writeFileSync(file, JSON.stringify({ key: 'secret', signature_scheme: 'hmac-unknown' }));
  const args = [join(__dirname, 'main.js'), file];
  const { status, stderr } = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    timeout: 30_000,
  });
  assert.match(stderr, /can't sign messages with the signature_scheme "hmac-unknown"/);
  assert.equal(status, 1);
});

test("the kernel follows Jupyter's messaging specification", () => {
  const file = resolve(__dirname, '../../kernel/test/messaging.py');
  const { status, stderr } = spawnSync('python', [file], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});

test(
  "a test's kernel is started again at once if its port is taken",
  { timeout: 50_000 },
  async (t) => {
    const NODE_OPTIONS = `--require "${resolve('lib/kernel/test/take-port.cjs')}"`;
    const PORT_MARKER = join(ownTmpdir(t), 'started');
    const own = await startKernel({ env: { NODE_OPTIONS, PORT_MARKER } });
    const { output } = await own.run("require('node:fs').existsSync(process.env.PORT_MARKER)");
    await own.close();
    assert.equal(output, 'true');
  },
);

test("a test's kernel has ports that the system doesn't offer to parallel tests", () => {
  const file = resolve(__dirname, '../../kernel/test/reserved_ports.py');
  const { status, stderr } = spawnSync('python', [file], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});
