// Wrong answers to exercise 3's challenge. `npm test` runs the right answer when it reruns the solution.
import assert from 'node:assert/strict';
import test from 'node:test';
import { challengeOf, runChallenge } from '../../../test/challenge-cells';
import type { Part } from '../../../test/parts';

const IS_HELD = 'record.owner !== owner && nowMs < record.expiresAtMs';
export const PUT = 'return (await store.put(lease, version)) ? token : null;';
const IS_NOT_MINE = 'if (record.owner !== owner) return;';
const CLEAR = "await store.put({ owner: '', expiresAtMs: 0, token }, version);";

/** Each mistake has the stage that it fails first, the reason, and its changes to the model answer. */
type Mistake = [mistake: string, stage: number, reason: RegExp, ...changes: [string, string][]];

const QUICK: Mistake[] = [
  ['grants nothing', 1, /`null` at 0 s, although no other/, [IS_HELD, 'true']],
  ['steals a valid lease', 1, /both clients hold it/, [IS_HELD, 'false']],
  ['takes too short a lease', 1, /C acquired the lock at 9\.9 s/, ['10_000', '5_000']],
  ['takes a lease of 9.5 s', 1, /C acquired the lock at 9\.9 s/, ['10_000', '9_500']],
  ['returns true', 1, /`true`, but it has to return a number/, ['? token', '? true']],
  ['returns undefined', 1, /`undefined`, but/, [': null;', ': undefined;']],
  ['ignores the result of put', 1, /hadn't accepted any/, ['token : null', 'token : token']],
  ['forgets an await', 1, /no `await` before your call to `put`/, ['(await store', '(store']],
  ['throws', 1, /threw `Error: Oops`/, [PUT, "throw new Error('Oops');"]],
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
    'gives up if its own lease has expired',
    7,
    /`null` at 15 s.*The last write was A's own/,
    [
      'const token =',
      'if (record.owner === owner && nowMs >= record.expiresAtMs) return null; const token =',
    ],
  ],
];

const SLOW: Mistake[] = [
  ['loops on requests', 1, /hadn't finished/, [PUT, 'for (;;) await store.get();']],
  [
    'reads a fresh version to release',
    4,
    /^A's `release` changed the record while B held the lock/,
    ['token }, version)', 'token: token + 9 }, (await store.get()).version)'],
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
    'ignores a lost message when it releases',
    6,
    /^A's `release` returned without changing the record/,
    [CLEAR, `try { ${CLEAR} } catch {}`],
  ],
];

export const WRONG = [...QUICK, ...SLOW];

export function testLeaseLockAnswers(part: Part): void {
  for (const [mistake, stage, reason, ...changes] of part === 'quick' ? QUICK : SLOW) {
    test(`a lock that ${mistake} fails stage ${stage}`, async () => {
      const { verdict, text, html } = await runChallenge(challengeOf(3).model, ...changes);
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, new RegExp(`failed stage ${stage} of 7`));
      assert.match(verdict.message.split('Your lock failed stage')[0], reason);
      assert.equal(/own clock/.test(verdict.message), mistake.includes('clock'), verdict.message);
      assert.match(html, /<table/);
      assert.doesNotMatch(text, /timer|nowMs…/);
      if (mistake !== 'loops on requests') assert.match(text, /\n +The run fails here\.\s*$/);
    });
  }
}
