// The tests of `grade`, which the first cell of a solution calls.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import path from 'node:path';
import test, { type TestContext } from 'node:test';
import { LIBRARY_ROOT } from '../../root';
import { recordOf } from '../../show/test/record';
import { needsShipped, shipped } from '../../test/shipped';
import { EXERCISES, questionsOf } from './cells';
import { grade as gradeExercise } from './grade';
import { directoryWith, exercise1 } from './test/fixtures';

/**
 * Creates a learner's copy of the course that links to this library, and changes to its solutions
 * directory, as a kernel would. Returns the path of exercise 1, which has the given content.
 */
function enterWorkingCopy(t: TestContext, content: string): string {
  const [{ file, solution }] = EXERCISES;
  const before = process.cwd();
  t.after(() => process.chdir(before));
  const course = directoryWith(t, { [file]: content, [solution!]: '' });
  symlinkSync(path.join(LIBRARY_ROOT, 'lib'), path.join(course, 'lib'));
  process.chdir(path.join(course, 'solutions'));
  return path.join(course, file);
}

/** Waits until the notebook connects to the server, and fails if its grade finishes first. */
function connectionDuring(grading: Promise<unknown>, server: Server): Promise<Socket[]> {
  const finished = grading.then(() => assert.fail("The notebook didn't connect to the test."));
  return Promise.race([once(server, 'connection'), finished]);
}

test('a solution grades the exercise beside it, also where the library is elsewhere', async (t) => {
  enterWorkingCopy(t, exercise1());
  assert.match((await gradeExercise('1')).text, /2 of 10 points/);
});

test('a grade names a copy with different answers, and still counts only the original', async (t) => {
  const copy = path.join(enterWorkingCopy(t, exercise1()), '../ann.ipynb');
  writeFileSync(copy, exercise1("const refutation = 'AAAPBBBBA';"));
  assert.match(
    (await gradeExercise('1')).text,
    /^Warning: .*ann\.ipynb has different answers[^]*2 of 10/,
  );
});

test('a grade warns that it may be too low if the run with mistyped cells is killed', async (t) => {
  enterWorkingCopy(t, exercise1("const n: number = process.kill(process.pid, 'SIGKILL');"));
  assert.match((await gradeExercise('1')).text, /Warning: this grade may be too low/);
});

test("a grade records each result and the exercise's code, but not another exercise's", async (t) => {
  const notebookWith = (...sources: string[]): string => {
    const cells = sources.map((source) => ({ cell_type: 'code', source }));
    return JSON.stringify({ cells: [{ cell_type: 'markdown', source: 'Some text.' }, ...cells] });
  };
  const code = ["const refutation = 'AAAPBBBBA';", '', "await check('1.7', refutation)"];
  const file = enterWorkingCopy(t, notebookWith(...code.map((source) => ` ${source}\n`)));
  const results = Object.fromEntries(
    questionsOf(EXERCISES[0]).map(({ id }) => [id, id === '1.7' ? 'passed' : 'not attempted']),
  );
  assert.deepEqual(recordOf(await gradeExercise('1')), {
    grades: [{ exercise: '1', results, code }],
  });

  writeFileSync(file, notebookWith("await check('2.1', undefined)"));
  assert.equal(recordOf(await gradeExercise('1')), undefined);
});

test(
  'a grade begins with the result, and then says how long ago the file was saved',
  needsShipped([EXERCISES[0].file]),
  async (t) => {
    const file = enterWorkingCopy(t, shipped(EXERCISES[0].file));
    const savedAt = new Date(Date.now() - 3.5 * 3_600_000);
    utimesSync(file, savedAt, savedAt);
    const { text } = await gradeExercise('1');
    assert.match(text, /^exercises\/1-what.*not attempted yet/);
    assert.match(text, /saved 3 hours earlier\.[^]*File > Save All/);
  },
);

test('an exercise that is saved during its grade is graded again', async (t) => {
  const server = createServer().listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const waitsForTest = `
    const socket = require('node:net').connect(${(server.address() as AddressInfo).port}, '127.0.0.1');
    await require('node:events').once(socket.resume(), 'close');`;
  const file = enterWorkingCopy(t, exercise1(waitsForTest));

  const grading = gradeExercise('1');
  const [socket] = await connectionDuring(grading, server);
  writeFileSync(file, exercise1("const refutation = 'AAAPBBBBA';"));
  socket.end();
  assert.match((await grading).text, /1\.7 .*✓ passed/);
});

test("the Stop button ends a grade, and the notebook's process", async (t) => {
  const server = createServer().listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const endless = `
    const socket = require('node:net').connect(${(server.address() as AddressInfo).port}, '127.0.0.1');
    await require('node:events').once(socket, 'connect');
    for (;;);`;
  enterWorkingCopy(t, exercise1(endless));
  const stop = new AbortController();
  const key = Symbol.for('Jupyter.stopSignal');
  Reflect.set(globalThis, key, stop.signal);
  t.after(() => Reflect.deleteProperty(globalThis, key));

  const grading = gradeExercise('1');
  const [socket] = await connectionDuring(grading, server);
  stop.abort();
  await Promise.all([assert.rejects(grading, /aborted/), once(socket, 'close')]);
  await assert.rejects(gradeExercise('1'), /aborted/, 'also before the process has started');
});
