import assert from 'node:assert/strict';
import test from 'node:test';
import { challengeOf, runChallenge } from '../../test/challenge-cells';
import { checkLeaseLock } from '../lease-lock';

const { model, stub } = challengeOf(3);

const IS_HELD = 'record.owner !== owner && nowMs < record.expiresAtMs';
const PUT = 'return (await store.put(lease, version)) ? token : null;';
const IS_NOT_MINE = 'if (record.owner !== owner) return;';
const CLEAR = "await store.put({ owner: '', expiresAtMs: 0, token }, version);";

test('the model lock passes every stage, and the stub is not attempted', async () => {
  assert.match((await runChallenge(model)).text, /^✓ Right.*all 7 stages.*a late retry/);
  assert.equal((await runChallenge(stub)).verdict.result, 'not attempted');
});

/** Each mistake has the stage that it fails first, the reason, and its changes to the model answer. */
const WRONG: [mistake: string, stage: number, reason: RegExp, ...changes: [string, string][]][] = [
  ['grants nothing', 1, /`null` at 0 s, although no other/, [IS_HELD, 'true']],
  ['steals a valid lease', 1, /both clients hold it/, [IS_HELD, 'false']],
  ['takes too short a lease', 1, /C acquired the lock at 9\.9 s/, ['10_000', '5_000']],
  ['takes a lease of 9.5 s', 1, /C acquired the lock at 9\.9 s/, ['10_000', '9_500']],
  ['returns true', 1, /`true`, but it has to return a number/, ['? token', '? true']],
  ['returns undefined', 1, /`undefined`, but/, [': null;', ': undefined;']],
  ['ignores the result of put', 1, /hadn't accepted any/, ['token : null', 'token : token']],
  ['forgets an await', 1, /no `await` before your call to `put`/, ['(await store', '(store']],
  ['throws', 1, /threw `Error: Oops`/, [PUT, "throw new Error('Oops');"]],
  ['loops on requests', 1, /hadn't finished/, [PUT, 'for (;;) await store.get();']],
  [
    "uses the client's clock",
    1,
    /both clients hold it/,
    ['nowMs < record', 'Date.now() < record'],
    ['nowMs + 10', 'Date.now() + 10'],
  ],
  [
    "computes the expiry time with the client's clock",
    3,
    /^Your lock mixes the client's own clock.*A's lease of 10 s had expired/,
    ['nowMs + 10', 'Date.now() + 10'],
  ],
  [
    "compares the expiry time with the client's clock",
    1,
    /^Your lock mixes the client's own clock.*both clients hold it/,
    ['nowMs < record', 'new Date().getTime() < record'],
  ],
  [
    "uses the client's monotonic clock",
    3,
    /B acquired the lock at 9\.9 s, so both clients hold it/,
    ['nowMs < record', 'performance.now() < record'],
    ['nowMs + 10', 'performance.now() + 10'],
  ],
  [
    "computes the expiry time with the client's monotonic clock",
    3,
    /D's `acquire` returned `null` at 20\.2 s, although C's lease of 10 s had expired/,
    ['nowMs + 10', 'performance.now() + 10'],
  ],
  [
    'stores when its lease began, and so takes the initial record for a lease',
    1,
    /^A's `acquire` returned `null` at 0 s/,
    ['nowMs < record', 'nowMs - 10_000 < record'],
    ['nowMs + 10_000', 'nowMs'],
  ],
  ['returns NaN', 1, /`NaN`, but it has to return a number/, ['record.token + 1', 'NaN']],
  [
    'throws if it no longer holds the lock',
    4,
    /threw `Error: Not mine`/,
    [IS_NOT_MINE, "if (record.owner !== owner) throw new Error('Not mine');"],
  ],
  [
    'never releases',
    2,
    /^A's `release` returned without changing the record.*`null` at \d s/,
    [CLEAR, ''],
  ],
  [
    'clears only the owner',
    2,
    /^A had released the lock, but.*The record that `release` writes/,
    ["owner: '', expiresAtMs: 0, token }", "...record, owner: '', token }"],
  ],
  [
    'releases only if a second of the lease is left',
    2,
    /^A's `release` returned without changing the record.*`null` at 9\.6 s/,
    [
      IS_NOT_MINE,
      'if (record.owner !== owner || record.expiresAtMs - record.nowMs < 1_000) return;',
    ],
  ],
  ['resets the token', 2, /needs a higher token/, [': 0, token }', ': 0, token: 0 }']],
  ['uses the time as the token', 2, /needs a higher token/, ['record.token + 1', 'nowMs']],
  [
    'never expires',
    3,
    /`null` at 10\.1 s, although A's lease of 10 s had expired/,
    ['nowMs < record.expiresAtMs', "record.owner !== ''"],
  ],
  ['takes a lease of 10.5 s', 3, /A's lease of 10 s had expired/, ['10_000', '10_500']],
  [
    "releases another client's lock",
    4,
    /^A's `release` changed the record while B held the lock.*C acquired the lock at 16 s/,
    [IS_NOT_MINE, ''],
  ],
  [
    'reads a fresh version to release',
    4,
    /^A's `release` changed the record while B held the lock/,
    ['token }, version)', 'token: token + 9 }, (await store.get()).version)'],
  ],
  [
    'ignores a rejected put after a pause',
    5,
    /hadn't accepted any/,
    [
      PUT,
      'const ok = await store.put(lease, version); return ok || (await store.get()).nowMs > nowMs + 9_999 ? token : null;',
    ],
  ],
  [
    "doesn't recognise its own lock",
    6,
    /`null` at 0 s.*The last write was A's own/,
    ['record.owner !== owner && ', ''],
  ],
  [
    'returns the token of an expired lease',
    7,
    /A called `acquire` at 15 s and got token 1.*B acquired the lock at 24\.9 s/,
    ['const token =', 'if (record.owner === owner) return record.token; const token ='],
  ],
  [
    'returns the old token of a lease that is still valid',
    7,
    /A called `acquire` at 5 s and got token 1.*B acquired the lock at 14\.9 s/,
    ['const token =', 'if (nowMs < record.expiresAtMs) return record.token; const token ='],
  ],
  [
    'returns the old token of a lease that has 9 s left',
    7,
    /A called `acquire` at 0\.2 s and got token 1.*B acquired the lock at 10\.1 s/,
    ['const token =', 'if (nowMs + 9_000 < record.expiresAtMs) return record.token; const token ='],
  ],
  [
    'adds the new lease to the end of its old one',
    7,
    /`null` at 15\.1 s, although A's lease of 10 s had expired/,
    ['nowMs + 10_000', 'Math.max(nowMs, record.expiresAtMs) + 10_000'],
  ],
  [
    'gives up if its own lease has expired',
    7,
    /`null` at 15 s.*The last write was A's own/,
    [
      'const token =',
      'if (record.owner === owner && nowMs >= record.expiresAtMs) return null; const token =',
    ],
  ],
  [
    'ignores a lost message when it releases',
    6,
    /^A's `release` returned without changing the record/,
    [CLEAR, `try { ${CLEAR} } catch {}`],
  ],
];

for (const [mistake, stage, reason, ...changes] of WRONG) {
  test(`a lock that ${mistake} fails stage ${stage}`, async () => {
    const { verdict, text, html } = await runChallenge(model, ...changes);
    assert.equal(verdict.result, 'failed');
    assert.match(verdict.message, new RegExp(`failed stage ${stage} of 7`));
    assert.match(verdict.message.split('Your lock failed stage')[0], reason);
    assert.equal(/own clock/.test(verdict.message), mistake.includes('clock'), verdict.message);
    assert.match(html, /<table/);
    assert.doesNotMatch(text, /timer|nowMs…/);
    if (mistake !== 'loops on requests') assert.match(text, /\n +The run fails here\.\s*$/);
  });
}

test('the drawing shows the tokens, and ends at the step that fails', async () => {
  const { text } = await runChallenge(model, [': 0, token }', ': 0, token: 0 }']);
  assert.match(text, /A gets 1 from acquire[^]*A calls release[^]*B gets 1 from acquire\n.*fails/);
  assert.doesNotMatch(text, /B calls release|C get/);
  assert.match(text, /A get\(\) → version 0, nowMs 1 /);
});

test('the drawing shows a stolen lease, a pause, a lost reply and an expiry', async () => {
  for (const [mistake, drawn] of [
    ['steals a valid lease', /A isn't told that its lease is gone/],
    ['ignores a rejected put after a pause', / 0 s +(\w) pauses for 15 s[^]*15 s +\1 put.*false/],
    [
      'returns the token of an expired lease',
      /A put.*reply lost.*owner 'A'.*\n *10 s +A's lease expires\n *15 s +A get/,
    ],
  ] as const) {
    const [, , , ...changes] = WRONG.find(([name]) => name === mistake)!;
    assert.match((await runChallenge(model, ...changes)).text, drawn);
  }
});

test('the drawing shows a lost request, even if the lock catches the error', async () => {
  const { text } = await runChallenge(model, [PUT, `try { ${PUT} } catch { return token; }`]);
  assert.match(text, /put.*request lost.*\n.*gets 1 from acquire/);
});

test('a lock that never settles is told that it waits for something else', async () => {
  const { text } = await runChallenge(model, [PUT, 'await new Promise(() => {});']);
  assert.match(text, /^✗.*waits for something other than a request or a timer/);
});

test('an error outside every call is quoted, although there is no step to draw for it', async () => {
  const late = "setTimeout(() => { throw new Error('Oops'); }, 500);";
  const { text } = await runChallenge(model, ['const token =', `${late} const token =`]);
  assert.match(text, /^✗.*threw `?Error: Oops.*failed stage 1/);
});

test('an answer without both functions is told which one is missing', async () => {
  assert.match((await checkLeaseLock(7)).text, /^✗.*`acquire` is `undefined`/);
  assert.match((await checkLeaseLock({ acquire() {} })).text, /^✗.*`release` is `undefined`/);
});
