import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { LIBRARY_ROOT } from '../../root';
import { exercise4 } from '../questions/exercise-4';
import { judgeCells } from '../runner/run/judge-cells';
import { IMPORTS, judged, modelOf } from './test-answers';

const [question] = exercise4;

/** The model answer to 4.1 with one piece replaced. */
function modelWith(from: string, to: string): string {
  assert.ok(modelOf(question).includes(from), `The model answer doesn't contain ${from}`);
  return modelOf(question).replace(from, to).replace(': ImporterTest', ': any');
}

test('a test that polls the metric gets the same verdict in a notebook and in a grade', async () => {
  const source = modelWith(
    'assert.equal(late.metric(rejected), 1);',
    'while (late.metric(rejected) === 0) await new Promise((done) => setTimeout(done, 50));',
  );
  const [inNotebook, inGrade] = await Promise.all([
    judged(question, source),
    judgeCells([IMPORTS, source], [question], path.join(LIBRARY_ROOT, 'solutions')),
  ]);
  assert.equal(inNotebook.result, 'passed', inNotebook.message);
  assert.equal(inGrade.verdicts[question.id].message, inNotebook.message);
});

test('a pod can be frozen between its batches', async () => {
  const source = modelWith("'before-write'", "'between-batches'");
  // The test passes on the correct importers. It misses one bug, because it freezes the pod early.
  assert.match((await judged(question, source)).message, /the pod checks its lease, then writes/);
});

test('a test that returns a boolean is told to use assertions', async () => {
  const { message } = await judged(question, 'const faultTest = async () => false;');
  assert.match(message, /^A broken importer got through.*the catalogue compares nothing/);
  assert.match(message, /returned `false`.*`assert`/);
});

test('a test that uses console.assert is told that it never throws', async () => {
  const testWith = (line: string) => `async function faultTest() {\n${line}\n}`;
  const { message } = await judged(question, testWith('console.assert(true);'));
  assert.match(message, /^A broken importer got through.*`console.assert`.*never throws/);
  assert.doesNotMatch(
    (await judged(question, testWith('// console.assert(true);'))).message,
    /console/,
  );
});

test('a test that compares too few columns is told what to add', async () => {
  const { message } = await judged(question, modelWith('SELECT *', 'SELECT file, prices'));
  assert.match(message, /^A broken importer got through.*releases the next pod's lock/);
  assert.match(message, /`expires_at`/);
});

test('a test whose second snapshot is too early is told when to take it', async () => {
  // This snapshot comes even before `resume`, so that it is too early however fast the pod is.
  const source = modelWith('assert.deepEqual(await tables(),', 'assert.deepEqual(early,').replace(
    'await late.resume();',
    'const early = await tables(); $&',
  );
  const { message } = await judged(question, source);
  assert.match(message, /After the stale pod's `outcome\(\)` has returned, read `expires_at`/);
});

test('a test that misses a partial import is told about the freeze point only if that is its mistake', async () => {
  const columns = modelWith('SELECT *', 'SELECT file, prices, expires_at');
  const early = modelWith("'before-write'", "'after-acquire'");
  assert.match(
    (await judged(question, columns)).message,
    /`outcome\(\)` has returned, and assert that no column/,
  );
  assert.match((await judged(question, early)).message, /has to freeze the first pod/);
});

for (const [call, advice] of [
  ['late.outcome()', /promise that `outcome` returned, so put `await`/],
  ['tables();', /promise that `query` returned, so put `await`/],
  ['late.resume()', /promise that `resume` returned, so put `await`/],
] as const) {
  test(`a test that doesn't wait for ${call} is told to use await`, async () => {
    const { result, message, shows } = await judged(question, modelWith(`await ${call}`, call));
    assert.equal(result, 'failed');
    assert.match(message, advice);
    assert.equal(shows, undefined);
  });
}

test("a test that doesn't wait for its own helper is told to use await", async () => {
  const source = modelWith('await tables(),', '(async () => tables())(),');
  assert.match((await judged(question, source)).message, /compared a promise.*`await`/);
});
