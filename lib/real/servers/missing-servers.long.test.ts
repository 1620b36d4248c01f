// Runs the course's commands as on a machine that can't reach conda-forge.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory } from '../../course/test/scratch';
import { locateProgram } from './programs';

const RUN_TESTS = 'lib/dist/course/dev/run-tests.js';
const CHECK_STUB = `
  const { checkRelease, notAttempted } = require('./lib');
  checkRelease(async () => notAttempted()).then(({ text }) => text, String).then(console.log);`;

/** Returns the course, in which Node finds no Redis and no PostgreSQL except for this script. */
function courseWith(t: TestContext, redisScript?: string): Directory {
  const bin = Directory.scratch(t);
  if (redisScript) bin.write({ 'redis-server': `#!/bin/sh\n${redisScript}` }).sh('chmod +x *');
  const hide = `import fs from 'node:fs';
    const { existsSync } = fs;
    fs.existsSync = (path) => !/bin\\/(redis-server|postgres)$/.test(path) && existsSync(path);`;
  const course = new Directory('.');
  return Object.assign(course, {
    env: {
      ...course.env,
      NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(hide)}`,
      LEASE_LAB_OFFLINE: '1',
      PATH: [bin.path, resolve('.venv/bin'), course.env.PATH].join(':'),
    },
  });
}

const REAL_REDIS = `exec '${locateProgram('redis')?.path}' "$@"`;
const OLD_REDIS = `[ "$1" = --version ] && exec echo 'Redis server v=7.0.15 sha=0'\n${REAL_REDIS}`;

test('tests that need a missing server are counted as skipped, with one line for each server', (t) => {
  const course = courseWith(t);
  const words = ['servers/server.test', 'test/bullmq.test'];
  const { status, stdout } = course.attempt('node', RUN_TESTS, '--no-skips', ...words);
  const summary = stdout.split('\n\n').at(-1)!;
  assert.match(summary, /^3 skipped: Redis is missing: run `npm run offline`/m);
  assert.match(summary, /^3 skipped: PostgreSQL is missing: run `npm run offline`/m);
  assert.match(summary, /With --no-skips.*\n\d+ passed, 0 failed, 6 skipped\n$/);
  assert.equal(status, 1);
  course.run('node', RUN_TESTS, 'test/bullmq.test');
});

test('make --check skips the notebooks that need them', (t) => {
  const output = courseWith(t).run('python', 'lib/course/make.py', '--check', '09', '4');
  assert.match(output, /09-redis-locks.ipynb: Redis .*\n.*4-the-fault-test.ipynb: PostgreSQL /);
  assert.match(output, /\n0 passed, 0 failed, 2 skipped\n$/);
});

test('doctor names the notebooks that lack a server, and those for which Redis is too old', (t) => {
  const output = courseWith(t, OLD_REDIS).run('node', 'lib/course/setup/doctor.mjs');
  assert.match(output, /^note +redis .*too old, so lessons 09, 17 and 19 can't run$/m);
  assert.match(
    output,
    /^note +postgres +not installed, so lessons 05, .* and exercise 4 can't run$/m,
  );
  assert.doesNotMatch(output, /The course can run/);
});

test("doctor notices a server that is installed but doesn't start", (t) => {
  const output = courseWith(t, 'echo No libssl; exit 1').run('node', 'lib/course/setup/doctor.mjs');
  assert.match(output, /^note +redis .*doesn't start \(No libssl\), so lessons 09, 10, /m);
});

for (const [fault, script, cause] of [
  ['missing', undefined, /^Error: Redis couldn't be installed .*npm run offline/],
  ['too old', OLD_REDIS, /^Error: Redis 7\.0\.15 is too old .*npm run offline/],
] as const) {
  test(`if Redis is ${fault}, a task says so instead of giving a verdict`, (t) => {
    const output = courseWith(t, script).run('node', '-e', CHECK_STUB);
    assert.match(output, cause);
    assert.match(output, /\nYour answer wasn't judged\.\n$/);
  });
}

test("a Redis that is killed during a check isn't blamed on the answer", (t) => {
  const pidFile = Directory.scratch(t).at('pid').path;
  const course = courseWith(t, `[ "$1" = --version ] || echo $$ > '${pidFile}'\n${REAL_REDIS}`);
  const program = `
    const { readFileSync } = require('node:fs');
    const { checkRelease } = require('./lib');
    async function release(redis, key) {
      try { process.kill(Number(readFileSync(process.argv[1], 'utf8')), 'SIGKILL'); } catch {}
      return redis.del(key);
    }
    checkRelease(release).then(({ text }) => text, String).then(console.log);`;
  assert.match(
    course.run('node', '-e', program, pidFile),
    /^Error: Redis stopped during the check/,
  );
});
