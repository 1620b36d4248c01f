import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, cpSync, readdirSync, symlinkSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import test, { type TestContext } from 'node:test';
import { EXERCISES } from '../../grade/runner/cells';
import {
  COMMAND,
  directoryWith,
  exercise1,
  type Files,
  notebookOf,
  runGrade,
  zipOf,
} from '../../grade/runner/test/fixtures';
import { LIBRARY_ROOT } from '../../root';
import { FORMAT_2, needsHistory, released } from '../../test/release';
import { shipped } from '../../test/shipped';

/** A course without git history, solutions or installed servers. */
function courseWith(t: TestContext, files: Files) {
  const course = directoryWith(t, files);
  for (const part of ['lib/dist', 'lib/package.json']) {
    cpSync(path.join(LIBRARY_ROOT, part), path.join(course, part), { recursive: true });
  }
  symlinkSync(path.join(LIBRARY_ROOT, 'node_modules'), path.join(course, 'node_modules'));
  return { course, command: path.join(course, path.relative(LIBRARY_ROOT, COMMAND)) };
}

test('--json has the fields and exit code of 11eaa0b, and a class gets progress and a summary', (t) => {
  const directory = directoryWith(t, {
    'in/a.ipynb': exercise1(),
    'in/b.ipynb': '{',
    'in/c.pdf': '',
  });
  const { rows, status, stderr } = runGrade(directory, ['--json', 'in']);
  const [{ questions, ...total }, refused] = rows();
  const { id, title, result, points, of, message } = questions[4];
  assert.deepEqual(total, { notebook: 'in/a.ipynb', points, of: 10 });
  assert.deepEqual(
    [id, typeof title, result, points, typeof message],
    ['1.5', 'string', 'passed', of, 'string'],
  );
  assert.deepEqual(Object.keys(refused), ['notebook', 'error']);
  assert.equal(status, 1);
  assert.match(
    stderr,
    /\[2\/2\][^]*in\/c.pdf[^]*1 graded, 1 not graded, 1 left out[^]*Missed most/,
  );
});

test('--csv grades a zip', (t) => {
  const zip = zipOf({
    'exercises/1.ipynb': exercise1(),
    'notebooks/02-a-lease.ipynb': notebookOf('1'),
  });
  const { stdout, status } = runGrade(directoryWith(t, { '=a.zip': zip }), ['=a.zip', '--csv']);
  assert.match(
    stdout,
    /^notebook,points,of,1.1,.*,1.7,error\r\n'=a.zip\/exercises\/1.ipynb,\d,10,.*,passed,.*,\r\n$/,
  );
  assert.equal(status, 0);
});

test(
  "a solution that gets points has a warning in its row, unless it's this course's own",
  needsHistory,
  (t) => {
    const own = EXERCISES[0].solution!;
    const solution = shipped(own);
    const { course, command } = courseWith(t, {
      [own]: solution,
      'ann/solutions/1.ipynb': solution,
      'bo/solutions/1.ipynb': released(FORMAT_2, own),
    });
    const { rows, stderr } = runGrade(course, ['--json', 'solutions', own, 'ann/solutions', 'bo'], {
      command,
    });
    const warning = "it has cells from the course's solution";
    assert.deepEqual(
      rows().map((row) => [row.points, row.warning]),
      [
        [10, undefined],
        [10, undefined],
        [10, warning],
        [10, warning],
      ],
    );
    assert.match(
      stderr,
      /solutions.*:\n {2}ann\/solutions\/1.ipynb\n {2}bo\/solutions\/1.ipynb\n\n/,
    );
    for (const args of [['--csv', 'bo'], ['bo']]) {
      assert.ok(
        runGrade(course, args, { command }).stdout.includes(`Warning: ${warning}`),
        `${args}`,
      );
    }
  },
);

test('wrong usage exits with 2, and help with 0', (t) => {
  const empty = directoryWith(t, {});
  for (const args of ['--what', '9', 'missing', '.', '--json --csv', '--jobs=0']) {
    const { status, stdout } = runGrade(empty, args.split(' '));
    assert.deepEqual([status, stdout], [2, ''], args);
  }
  const { status, stdout } = runGrade(empty, ['-h']);
  assert.deepEqual([status, stdout.includes('--json')], [0, true]);
});

test("a learner's grade is of the exercise, not of a copy; it names the file, and says to save", (t) => {
  const { file } = EXERCISES[0];
  const { course, command } = courseWith(t, {
    [file]: exercise1(),
    [file.replace('.ipynb', '-Copy1.ipynb')]: notebookOf(''),
    [file.replace('.ipynb', '.html')]: '<html>',
  });
  const cell = "require('./lib').grade('1').then(console.log)";
  const text = execFileSync(process.execPath, ['-e', cell], { cwd: course, encoding: 'utf8' });
  assert.match(text, new RegExp(`^${file}: [1-9] of 10 points[^]*File > Save All`));
  for (const args of [['--json'], ['--json', '1']]) {
    const { rows, status } = runGrade(course, args, { command });
    assert.deepEqual([rows().map(({ notebook }) => notebook), status], [[file], 0]);
  }
});

test("where PostgreSQL doesn't start, exercise 4 gets no grade", (t) => {
  const { course, command } = courseWith(t, {
    'a.ipynb': notebookOf("const closeStore = 'SELECT $1';", "await check('4.2', closeStore)"),
    'bin/postgres': '#!/bin/sh\nexit 1',
  });
  chmodSync(path.join(course, 'bin/postgres'), 0o755);
  const env = { LEASE_LAB_OFFLINE: '1', PATH: `${course}/bin:${process.env.PATH}` };
  const { rows, status } = runGrade(course, ['--json', 'a.ipynb'], { command, env });
  assert.match(rows()[0].error, /PostgreSQL/);
  assert.equal(status, 1);
});

for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
  test(
    `after ${signal}, neither an endless loop nor its child runs on`,
    { timeout: 120_000 },
    async (t) => {
      const server = createServer().listen(0, '127.0.0.1');
      t.after(() => server.close());
      await once(server, 'listening');
      // Both hold the connection, so it closes when both have ended.
      const endless = `
      const socket = require('node:net').connect(${(server.address() as AddressInfo).port}, '127.0.0.1');
      await require('node:events').once(socket, 'connect');
      require('node:child_process').spawn('sh', ['-c', 'echo; exec sleep 300'], { stdio: [0, socket] });
      for (;;);`;
      const directory = directoryWith(t, { 'a.ipynb': exercise1(endless) });
      const TMPDIR = directoryWith(t, {});
      const grader = spawn(process.execPath, [COMMAND, directory], {
        env: { ...process.env, TMPDIR },
      });
      const [socket] = await once(server, 'connection');
      await once(socket, 'data');
      grader.kill(signal);
      const [[code]] = await Promise.all([once(grader, 'exit'), once(socket, 'close')]);
      if (signal === 'SIGTERM') assert.deepEqual([code, readdirSync(TMPDIR)], [143, []]);
    },
  );
}

test('every format warns of an answer that needs a newer Node, exactly if it loses its points', (t) => {
  const answers = {
    a: "new Map().getOrInsert(1, 'AAAPBBBBA')",
    b: "new Set(['AAAPBBBBA']).values().find(Boolean)",
    c: "Promise.withResolvers() && 'AAAPBBBBA'",
  };
  for (const [name, answer] of Object.entries(answers)) {
    const directory = directoryWith(t, { 'a.ipynb': exercise1(`const refutation = ${answer};`) });
    const [{ questions, warning = '' }] = runGrade(directory, ['--json', 'a.ipynb']).rows();
    const hasFailed = questions[6].result === 'failed';
    assert.equal(warning.includes(`grader's Node ${process.versions.node}`), hasFailed, name);
    if (name !== 'a') continue;
    for (const format of [[], ['--csv'], ['--gradebook'], ['--gradescope']]) {
      const { stdout, stderr } = runGrade(directory, [...format, 'a.ipynb']);
      for (const text of format.length > 0 ? [stdout, stderr] : [stdout]) {
        assert.equal(text.includes("grader's Node"), hasFailed, `${format}`);
      }
    }
  }
  const unused = directoryWith(t, { 'a.ipynb': exercise1(`const other = ${answers.a};`) });
  assert.equal(runGrade(unused, ['--json', 'a.ipynb']).rows()[0].warning, undefined);
});

test("a learner's own grade names a copy with different answers, but a teacher's doesn't", (t) => {
  const { course, command } = courseWith(t, {
    [EXERCISES[0].file]: exercise1(),
    'exercises/ann.ipynb': exercise1("const refutation = 'AAAPBBBBA';"),
  });
  for (const [args, count] of [
    [[], 1],
    [['1'], 1],
    [['exercises'], 0],
  ] as const) {
    for (const directory of [course, path.join(course, 'exercises')].slice(0, count + 1)) {
      const { stderr } = runGrade(directory, [...args], { command });
      assert.equal(
        stderr.split('ann.ipynb has different answers (to 1.7)').length - 1,
        count,
        stderr,
      );
    }
  }
});
