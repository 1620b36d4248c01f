// Tests the half that both recipes share, on simulated time.
import assert from 'node:assert/strict';
import { mock, test, type TestContext } from 'node:test';
import { assertNoRace, inMemory } from '../../race';
import { type Lease, LeaseLostError, type LockService, withLock } from '../postgres-lock';
import { RECIPES, textOf } from './project';
import { captureLog } from './servers';

const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
const down = new Error('The server is down.');
const fail = () => Promise.reject(down);

interface Case extends Partial<LockService> {
  waitMs?: number;
  /** Replaces `Date.now`. */
  timeOfDay?(): number;
  work?(lease: Lease): Promise<unknown>;
}

/** Runs `withLock` with a TTL of 3 s, and returns how and when it ended. */
async function run({ waitMs = 0, timeOfDay, work = async () => 'done', ...operations }: Case) {
  let ended: { value?: unknown; error?: any; atMs?: number; releases: number } = { releases: 0 };
  async function A({ start }: any) {
    await start.request(); // A search only passes if its clients make a request.
    ended = { releases: 0 };
    const lock = {
      acquire: async () => 1,
      renew: async () => true,
      release: async () => ended.releases++,
      ...operations,
    };
    const clock = timeOfDay && mock.method(Date, 'now', timeOfDay);
    await withLock(lock, { ttlMs: 3000, waitMs }, work).then(
      (value) => (ended.value = value),
      (error) => (ended.error = error),
    );
    clock?.mock.restore();
    ended.atMs = performance.now();
  }
  await assertNoRace({
    shared: { start: inMemory(() => ({ request() {} })) },
    clients: { A },
    replay: '',
    maxSteps: 2000,
    maxMs: Infinity,
  });
  return ended;
}

test('both recipes end with the same client', () => {
  const [first, second] = RECIPES.map((name) => textOf(name).split('// The rest of this file')[1]);
  assert.match(first, /function withLock/);
  assert.equal(first, second);
});

test('a lock that stays held is busy at the deadline', async () => {
  const { error, atMs } = await run({ acquire: async () => null, waitMs: 2000 });
  assert.deepEqual([error.name, atMs], ['LockBusyError', 2000]);
});

test('errors are retried until the deadline, and the last one is the cause', async (t) => {
  captureLog(t);
  const { error, atMs, releases } = await run({ acquire: fail, waitMs: 2000 });
  assert.deepEqual(
    [error.name, error.cause, atMs, releases],
    ['LockUnavailableError', down, 2000, 1],
  );
  const acquire = async () => (performance.now() < 1000 ? fail() : 7);
  assert.equal((await run({ acquire, waitMs: 2000, work: async (l) => l.token })).value, 7);
});

test('a token of 0 is a grant, and does not mean that the lock is busy', async () => {
  assert.equal((await run({ acquire: async () => 0, work: async ({ token }) => token })).value, 0);
});

test('the lock is released when the work throws, and a failed release is only logged', async (t) => {
  const log = captureLog(t);
  const work = () => {
    throw down;
  };
  assert.deepEqual(await run({ work }), { error: down, atMs: 0, releases: 1 });
  assert.deepEqual(log(), []);
  const { value: owner } = await run({ release: fail, work: async (lease) => lease.owner });
  assert.equal(
    log().at(-1),
    `Lock: The release by ${owner} failed, so the lock may stay busy: The server is down.`,
  );
});

test('a wait that keeps failing is logged once a minute, and a busy lock is not logged', async (t) => {
  const minutes = new Set<number>();
  let failedAtMs = 0;
  const { mock } = t.mock.method(console, 'error', () => minutes.add(failedAtMs / 60_000));
  async function acquire() {
    const leftMs = 60_000 - (performance.now() % 60_000);
    if (leftMs <= 500) await sleep(leftMs); // A request fails at every full minute.
    failedAtMs = performance.now();
    return fail();
  }
  await run({ acquire: async () => null, waitMs: 2000 });
  await run({ acquire: fail, waitMs: 0 });
  assert.equal(mock.callCount(), 0);
  await run({ acquire, waitMs: 150_000 });
  assert.deepEqual([...minutes], [0, 1, 2]);
  assert.deepEqual(mock.calls[0].arguments, [
    'Lock: A request to acquire failed, and will be retried: The server is down.',
  ]);
});

test('the log names the cause of any error, and none of its other fields', async (t) => {
  const log = captureLog(t);
  for (const [error, cause] of [
    [Object.assign(new Error('Invalid URL'), { code: 'E', input: 'a:secret@b' }), 'Invalid URL'],
    // Node throws this if a host has several addresses, as localhost does.
    [Object.assign(new AggregateError([]), { code: 'ECONNREFUSED' }), 'ECONNREFUSED'],
    ['a string', 'a string'],
    [undefined, 'undefined'],
  ]) {
    await run({ release: () => Promise.reject(error) });
    assert.equal(log().at(-1)!.split('busy: ')[1], cause);
  }
});

test('work that ends after its lease is reported, with the cause and its own outcome', async () => {
  const { error } = await run({ renew: fail, work: () => sleep(2800).then(() => 'done') });
  assert.ok(error instanceof LeaseLostError);
  assert.deepEqual(
    [error.reason, error.cause, error.outcome],
    ['expired', down, { status: 'fulfilled', value: 'done' }],
  );
  const rejected = await run({ renew: async () => false, work: () => sleep(1100).then(fail) });
  assert.deepEqual(
    [rejected.error.reason, rejected.error.outcome],
    ['rejected', { status: 'rejected', reason: down }],
  );
});

test('one failed or hanging renewal does no harm', async () => {
  for (const first of [fail, () => sleep(60_000).then(fail)]) {
    const renew = async () => (performance.now() === 1000 ? first() : true);
    assert.equal((await run({ renew, work: () => sleep(9500).then(() => 'done') })).value, 'done');
  }
});

test('the lease survives an outage that ends just before it would expire', async () => {
  const renew = async () => (performance.now() < 2550 ? fail() : true);
  assert.equal((await run({ renew, work: () => sleep(5000).then(() => 'done') })).value, 'done');
});

test('a late reply to a renewal does not shorten the lease', async () => {
  // The renewal at 1,000 ms is answered at 2,500 ms, after the one at 2,000 ms. Later ones fail.
  async function renew() {
    if (performance.now() === 1000) await sleep(1500);
    else if (performance.now() > 2000) await fail();
    return true;
  }
  const work = ({ signal }: Lease) => new Promise((done) => signal.addEventListener('abort', done));
  assert.equal((await run({ renew, work })).atMs, 2000 + 2700);
});

test('a slow grant is renewed at once, and one that is too slow starts no work', async () => {
  const work = () => sleep(5000).then(() => 'done');
  assert.equal((await run({ acquire: () => sleep(2000).then(() => 1), work })).value, 'done');
  const { error, releases } = await run({ acquire: () => sleep(2800).then(() => 1), work });
  assert.deepEqual([error.name, error.outcome, releases], ['LeaseLostError', undefined, 1]);
});

test('a suspended machine notices that its lease has expired', async (t) => {
  const lock = { acquire: async () => 1, renew: async () => true, release: async () => {} };
  const work = async (lease: Lease) => {
    const later = Date.now() + 3_600_000;
    t.mock.method(Date, 'now', () => later); // The monotonic clock stands still.
    lease.throwIfExpired();
  };
  await assert.rejects(withLock(lock, { ttlMs: 3_600_000, waitMs: 0 }, work), {
    reason: 'expired',
  });
});

test('setting the time of day back neither extends a lease nor hides a renewal', async () => {
  const timeOfDay = () => -performance.now();
  const work = ({ signal }: Lease) => new Promise((done) => signal.addEventListener('abort', done));
  const slowly = <Reply>(reply: Reply) => sleep(500).then(() => reply);
  // The lease is counted from when the request was sent, although its reply takes 500 ms.
  assert.equal((await run({ timeOfDay, acquire: () => slowly(1), renew: fail, work })).atMs, 2700);
  const renew = () => (performance.now() === 1000 ? slowly(true) : fail());
  assert.equal((await run({ timeOfDay, renew, work })).atMs, 1000 + 2700);
});

test('the time of day affects neither the end of a wait nor its log', async (t) => {
  const log = captureLog(t);
  const logged: number[] = [];
  for (const speed of [1, 0.5, 100]) {
    const [timeOfDay, before] = [() => speed * performance.now(), log().length];
    assert.equal((await run({ timeOfDay, acquire: fail, waitMs: 70_000 })).atMs, 70_000);
    logged.push(log().length - before);
  }
  assert.deepEqual(logged, [2, 2, 2]);
});

test('bad options are refused before any request', async () => {
  const lock = { acquire: assert.fail, renew: assert.fail, release: assert.fail };
  const bad = [
    ...[0, -1, 1.5, NaN, Infinity, 2 ** 31, '1000', undefined].map((ttlMs) => ({ ttlMs })),
    ...[-1, NaN, '5', null, undefined].map((waitMs) => ({ waitMs })),
  ];
  for (const option of bad) {
    const options = { ttlMs: 1000, waitMs: 0, ...option } as any;
    const message = new RegExp(`^${Object.keys(option)} must be`);
    await assert.rejects(withLock(lock, options, fail), { name: 'RangeError', message });
  }
});

test('the shortest and the longest TTL are accepted', async () => {
  const lock = { acquire: async () => null, renew: assert.fail, release: assert.fail };
  for (const ttlMs of [1, 2 ** 31 - 1]) {
    await assert.rejects(withLock(lock, { ttlMs, waitMs: 0 }, fail), { name: 'LockBusyError' });
  }
});

test('a lost lease says why it was lost', () => {
  assert.match(new LeaseLostError('expired', down).message, /no renewal succeeded in time/);
  assert.match(new LeaseLostError('rejected', down).message, /the server rejected a renewal/);
});

test('a call ends only after its release, even if it starts no work', async () => {
  for (const [acquire, name] of [
    [async () => 1, undefined],
    [async () => 2 ** 53, 'LockUnavailableError'],
    [fail, 'LockUnavailableError'],
  ] as const) {
    const { error, atMs } = await run({ acquire, release: () => sleep(50) });
    assert.deepEqual([error?.name, atMs], [name, 50]);
  }
});

/** Returns an operation, and the simulated times at which it was called. */
function timed<Reply>(reply: () => Promise<Reply>) {
  const times = new Set<number>();
  function operation(): Promise<Reply> {
    times.add(performance.now());
    return reply();
  }
  return { operation, times: () => [...times] };
}

test('attempts are 100 to 500 ms apart, and the last one is at the deadline', async (t) => {
  captureLog(t);
  const { operation, times } = timed(async () => null);
  await run({ acquire: operation, waitMs: 100_000 });
  const delays = times()
    .slice(1, -1)
    .map((atMs, i) => atMs - times()[i]);
  const range = [Math.min(...delays), Math.max(...delays)];
  assert.deepEqual(
    range.map((ms) => Math.round(ms / 50) * 50),
    [100, 500],
  );
  for (const reply of [async () => null, fail]) {
    for (const waitMs of [1, 1.5]) {
      const short = timed(reply);
      await run({ acquire: short.operation, waitMs });
      assert.deepEqual(short.times(), [0, Math.ceil(waitMs)]);
    }
  }
});

test('renewals are a third of the TTL apart, and a thirtieth after a failure', async () => {
  const { operation, times } = timed(async () => (performance.now() === 2000 ? fail() : true));
  await run({ renew: operation, work: () => sleep(4500) });
  assert.deepEqual(times(), [1000, 2000, 2100, 3100, 4100]);
});

test('if renewals hang, the signal is aborted on time, and no old error is blamed', async () => {
  const hang = () => sleep(60_000).then(() => true);
  const work = ({ signal }: Lease) => new Promise((done) => signal.addEventListener('abort', done));
  assert.equal((await run({ renew: hang, work })).atMs, 2700);
  const renew = async () =>
    performance.now() === 1000 ? fail() : performance.now() === 1100 || hang();
  const { error, atMs } = await run({ renew, work });
  assert.deepEqual([error.reason, error.cause, atMs], ['expired', undefined, 1100 + 2700]);
});

/** Stops the clocks and timers, and returns a function that sets the clocks but fires no timer. */
function stopTime(t: TestContext): (ms: number) => void {
  let nowMs = 0;
  t.mock.timers.enable({ apis: ['setTimeout'] });
  for (const clock of [Date, performance]) t.mock.method(clock, 'now', () => nowMs);
  return (ms) => void (nowMs = ms);
}

test('after a pause, a lease is trusted and renewed only before 90% of its TTL', async (t) => {
  const setClocks = stopTime(t);
  for (const [pauseMs, isValid] of [
    [2699, true],
    [2700, false],
  ] as const) {
    for (const timerIsFirst of [true, false]) {
      setClocks(0);
      const renew = t.mock.fn(async () => true);
      const lock = { acquire: async () => 1, renew, release: async () => {} };
      const result = await withLock(lock, { ttlMs: 3000, waitMs: 0 }, async () => {
        setClocks(pauseMs);
        if (timerIsFirst) t.mock.timers.tick(1000);
        return 'done';
      }).catch((error) => error.reason);
      assert.equal(result, isValid ? 'done' : 'expired');
      assert.equal(renew.mock.callCount(), Number(isValid && timerIsFirst));
    }
  }
});

test('a renewal that ends after the work leaves no timer to keep the process running', async (t) => {
  stopTime(t);
  for (const reply of [async () => true, fail]) {
    let answer!: (reply: Promise<boolean>) => void;
    const renew = () => new Promise<boolean>((done) => (answer = done));
    const lock = { acquire: async () => 1, renew, release: async () => {} };
    await withLock(lock, { ttlMs: 3000, waitMs: 0 }, async () => t.mock.timers.tick(1000));
    const { mock } = t.mock.method(globalThis, 'setTimeout');
    answer(reply());
    await new Promise(setImmediate);
    mock.restore();
    assert.equal(mock.callCount(), 0);
  }
});
