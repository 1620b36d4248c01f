import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AccountStory, runOrdering } from './account';
import { AccountRun, ADDS } from './account-run';
import type { Step, Trace } from './trace';

const stepsOf = ({ rows }: Trace) => rows.map(({ step }) => step).join(' ');

test('every set of clients deposits a different sum', () => {
  let sums = [0];
  for (const amount of Object.values(ADDS)) sums = sums.flatMap((sum) => [sum, sum + amount]);
  assert.equal(new Set(sums).size, 2 ** 10);
  assert.equal(runOrdering('ABCDEFGHIJ', { storage: 'NONE' }).finalBalance, 100 + 3_768);
});

test("a trace's word replays the run, and has a ? for a step without a letter", () => {
  assert.equal(runOrdering('AAPBBBA', { storage: 'NONE' }).word, 'AAPBBBA');
  const story = new AccountStory({ storage: 'NONE' }).do('A', 'acquire', 'check', 'read');
  assert.equal(story.pause('A', 15_000).pause('A', 1).trace().word, 'A?AP?');
});

test('a client takes no step after its write, or after the end of its job', () => {
  const run = (steps: Step[]) =>
    stepsOf(runOrdering('AAAAA', { storage: 'NONE', steps, convention: 'continue' }));
  assert.equal(run(['acquire', 'read', 'write', 'check']), 'acquire read write release');
  assert.equal(run(['acquire', 'read']), 'acquire read');
});

test('at the end, a client that has begun its job starts over or continues', () => {
  const steps: Step[] = ['acquire', 'read', 'write', 'check'];
  assert.equal(
    stepsOf(runOrdering('A', { storage: 'NONE', steps })),
    'acquire restart acquire read write release',
  );
  assert.equal(
    stepsOf(runOrdering('A', { storage: 'NONE', steps, convention: 'continue' })),
    'acquire read write release',
  );
});

test('a client gives up after four attempts if storage rejects every request', () => {
  const storage = { read: () => false, write: () => false };
  const { refusals, finalBalance, lostUpdate } = runOrdering('A', { storage });
  assert.deepEqual([refusals, finalBalance, lostUpdate], [4, 100, false]);
});

test('a client that finds its lease expired retries, but a later pause still loses an update', () => {
  for (const step of ['check', 'renew'] as const) {
    const run = (ordering: string) =>
      runOrdering(ordering, { storage: 'NONE', steps: ['acquire', 'read', step, 'write'] });
    assert.match(stepsOf(run('AAPAA')), RegExp(`^acquire read pause ${step} acquire`));
    assert.equal(run('AAPBBBBAA').finalBalance, 160, step);
    assert.equal(run('AAAPBBBBA').finalBalance, 150, step);
  }
});

test('a client is retrying from its failed step until it acquires the lock again', () => {
  const run = new AccountRun({ storage: 'READS_AND_WRITES' });
  for (const letter of 'APBBBA') run.step(letter);
  assert.equal(run.client('A').startsOver, true);
  run.step('A');
  assert.equal(run.client('A').startsOver, false);
});

test('a version check protects clients that never acquire the lock', () => {
  const trace = runOrdering('ABAB', { storage: 'VERSION', steps: ['read', 'write'] });
  assert.deepEqual([trace.refusals, trace.finalBalance], [1, 160]);
});

test('a client without a lease sends token 0', () => {
  const tokens: number[] = [];
  const note = (_: unknown, { token }: { token: number }) => tokens.push(token) > 0;
  runOrdering('AA', { storage: { read: note, write: note }, steps: ['read', 'write'] });
  assert.deepEqual(tokens, [0, 0]);
});

test('only a request to storage is late, from the moment that the lease expires', () => {
  const story = new AccountStory({ storage: 'NONE' }).do('A', 'read', 'acquire');
  story.pause('A', 9_999).do('A', 'read').pause('A', 1).do('A', 'renew').do('A', 'write');
  const late = story.trace().rows.filter(({ late }) => late);
  assert.deepEqual(
    late.map(({ step, atMs }) => [step, atMs]),
    [['write', 11_000]],
  );
});

test('an impossible step gets an error that names the cause', () => {
  const story = () => new AccountStory({ storage: 'NONE' });
  assert.throws(() => story().do('A', 'acquire', 'write'), /hasn't read the balance/);
  assert.throws(() => story().do('A', 'check'), /A has no lease yet/);
  assert.throws(() => story().do('A', 'read', 'write', 'read'), /already finished its job/);
  assert.throws(() => story().do('Z', 'read'), /no client called Z/);
  for (const ms of [-1, NaN]) assert.throws(() => story().pause('A', ms), /only moves forward/);
  assert.equal(story().pause('A', 0).do('A', 'read').trace().rows[1].atMs, 1_000);
});
