// Tests a set-up that is ended halfway. The installers are scripts, so nothing is installed.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory } from '../../test/scratch';

const SET_UP = ['lib/course/run.mjs', '--no-python', 'true'];

/** Like the real npm, this one continues after a signal, and creates its links last. */
const NPM = `#!/bin/sh
mkdir -p node_modules/typescript/bin; : > node_modules/typescript/bin/tsc
if [ ! -e interrupted ]; then
  : > interrupted; trap '' INT TERM HUP; echo waiting; exec sleep 600
fi
mkdir node_modules/.bin`;

function bareCourse(t: TestContext): Directory {
  const course = Directory.scratch(t).write({
    '.lease-lab/original/package.json': '{}',
    'package-lock.json': '{}',
    'lib/manifest.json': '{ "notebooks": [] }',
    'lib/course/run.mjs': `import ${JSON.stringify(resolve('lib/course/run.mjs'))};`,
    'bin/npm': NPM,
  });
  course.sh('chmod +x bin/npm');
  course.env.PATH = `${course.path}/bin:${course.env.PATH}`;
  course.env.LEASE_LAB_OWN_INSTALL = '1';
  return course;
}

/** Signals a command while its child is waiting, and returns its exit code once the child has ended too. */
async function interrupt({ path, env }: Directory, args: string[], signal: NodeJS.Signals) {
  const command = spawn(process.execPath, args, { cwd: path, env, detached: true });
  command.stderr.on('data', (text) => `${text}`.includes('waiting') && command.kill(signal));
  try {
    // The child shares the command's output, which therefore stays open for as long as the child runs.
    const [code] = await once(command, 'close', { signal: AbortSignal.timeout(30_000) });
    return code;
  } catch {
    process.kill(-command.pid!, 'SIGKILL');
    assert.fail(`The command's child was still running after ${signal}.`);
  }
}

for (const [signal, code] of [
  ['SIGINT', 130],
  ['SIGTERM', 143],
  ['SIGHUP', 129],
] as const) {
  test(`${signal} ends npm with the set-up, and the next set-up doesn't blame a copy`, async (t) => {
    const course = bareCourse(t);
    assert.equal(await interrupt(course, SET_UP, signal), code);
    const { status, stderr } = course.attempt('node', ...SET_UP);
    assert.equal(status, 0, stderr);
    assert.doesNotMatch(stderr, /copied or synced/);
  });

  test(`${signal} ends npm with a command that runs the set-up itself`, async (t) => {
    assert.equal(
      await interrupt(bareCourse(t), [resolve('lib/course/setup/prepare.mjs')], signal),
      code,
    );
  });
}

const skip = spawnSync('pgrep').error && 'pgrep is missing: install procps.';

test('the programs that an installer has started end too', { skip }, async (t) => {
  const course = bareCourse(t).write({
    'bin/npm': `#!/bin/sh\nsh -c 'sleep 600 & echo waiting; wait' & wait`,
  });
  assert.equal(await interrupt(course, SET_UP, 'SIGTERM'), 143);
});

test('after the set-up, SIGTERM ends the command that it has handed over to', async (t) => {
  const course = bareCourse(t).write({
    interrupted: '', // With this file, npm finishes at once.
    'command.cjs': `process.on('SIGTERM', () => process.exit(7));
      console.error('waiting');
      setTimeout(() => {}, 600_000);`,
    // A signal's listener can't run in the middle of the hand-over, so SIGTERM comes after it.
    'relay.cjs': "process.on('SIGUSR2', () => process.kill(process.pid, 'SIGTERM'));",
  });
  const args = ['-r', './relay.cjs', 'lib/course/run.mjs', '--no-python', 'node', 'command.cjs'];
  assert.equal(await interrupt(course, args, 'SIGUSR2'), 7);
});

test("an interrupted npm beside a finished .venv isn't blamed on a copy", async (t) => {
  const course = bareCourse(t).write({ '.venv/installed-requirements.txt': '' });
  await interrupt(course, SET_UP, 'SIGINT');
  const { stderr } = course.attempt('node', ...SET_UP);
  assert.match(stderr, /^node_modules isn't completely installed\.$/m);
});

test("a .venv whose installation was interrupted isn't blamed on a copy", (t) => {
  // pip writes a program first, and makes it executable afterwards.
  const course = bareCourse(t).write({ '.venv/bin/uv': '' });
  const { stdout } = course.attempt('node', resolve('lib/course/setup/doctor.mjs'));
  assert.match(stdout, /^FAULT +\.venv +\.venv isn't completely installed\n +fix: npm start$/m);
});
