import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { notAttempted } from '../../checks/question';
import * as checks from '../review/pull-requests';
import type { Code } from '../review/requirement';
import { byHand, nothing, polling, sleep } from './answers/locking';
import { job as getAccessToken, testLoginAnswers } from './answers/login';
import { testPointsAnswers } from './answers/points';
import { notAwaiting, skippingUnchanged, trying, testPriceAnswers } from './answers/price';
import { testReportAnswers } from './answers/report';
import { job as reserve, testStockAnswers } from './answers/stock';
import { testTicketAnswers } from './answers/ticket';
import { testTransferAnswers } from './answers/transfer';

stopTrackingPromises();

test('all pull requests look the same until the learner has decided', async () => {
  const outputs = new Set<string>();
  for (const check of Object.values(checks)) {
    const { verdict, html } = await check({ decision: notAttempted(), code: nothing });
    assert.equal(verdict.result, 'not attempted');
    outputs.add(html);
  }
  assert.equal(outputs.size, 1);
});

test('a review that lacks a decision or a function is told so', async () => {
  const messageFor = async (answer: unknown) =>
    (await checks.checkStock(answer as never)).verdict.message;
  assert.match(await messageFor(undefined), /^Your decision is `undefined`, but/);
  assert.match(await messageFor({ decision: 'approve' }), /but it must be a function/);
});

describe('getAccessToken', () => {
  testLoginAnswers('long');

  test('the drawing shows that the provider rejects a reused refresh token', async () => {
    const { text } = await checks.checkLogin({ decision: 'request changes', code: getAccessToken });
    assert.match(text, /refreshLogin\('r1'\) → .*'a2'.*refreshLogin\('r1'\) → 'already used'/s);
  });
});

describe('addPoints', () => testPointsAnswers('long'));

describe('setPrice', () => {
  testPriceAnswers('long');

  test('the drawing ends where a call returns too early', async () => {
    const { text } = await checks.checkPrice({ decision: 'request changes', code: notAwaiting });
    assert.match(text, /A set\('price:tea', 6\) → done\s+This step violates "a call finishes/);
  });

  test('the drawing shows that a later call starts late, but is not slow', async () => {
    const { text } = await checks.checkPrice({ decision: 'approve', code: skippingUnchanged });
    assert.match(text, /3600 s +B acquire.*\n3600 s +B get.*\n3600 s +B release/);
  });

  test('the drawing accounts for every attempt at a busy lock', async () => {
    const { text } = await checks.checkPrice({ decision: 'request changes', code: trying(10) });
    assert.match(text, /tryAcquire\('tea'\) → false, 10 times in a row/);
  });
});

describe('buildReport', () => testReportAnswers('long'));

describe('reserve', () => {
  testStockAnswers('long');

  test('a lock in a variable is told that servers share no variables', async () => {
    const queues = new Map<string, Promise<unknown>>();
    const busy = new Set<string>();
    const inProcess: Code<[string, number]>[] = [
      (app, key, n) => {
        const turn = Promise.resolve(queues.get(key)).then(() => reserve(app, key, n));
        queues.set(key, turn.catch(nothing));
        return turn;
      },
      async (app, key, n) => {
        while (busy.has(key)) await sleep(10);
        busy.add(key);
        return reserve(app, key, n).finally(() => busy.delete(key));
      },
    ];
    for (const code of inProcess) {
      const { verdict } = await checks.checkStock({ decision: 'request changes', code });
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, /The clients stand for different servers/);
    }
  });

  test('only one case makes a client poll a thousand times, because that is slow', async () => {
    const longWaits = new Set<string>();
    const code: Code<[string, number]> = (app, key, n) => {
      let polls = 0;
      const tryAcquire = (name: string) => {
        if (++polls === 1_000) longWaits.add(`${key} ${n}`);
        return app.locks.tryAcquire(name);
      };
      return polling({ ...app, locks: { ...app.locks, tryAcquire } }, key, () =>
        reserve(app, key, n),
      );
    };
    const { verdict } = await checks.checkStock({ decision: 'request changes', code });
    assert.equal(verdict.result, 'passed', verdict.message);
    assert.equal(longWaits.size, 1, [...longWaits].join());
  });

  test('a repair passes with either decision, but an approval gets a reminder', async () => {
    const code: Code<[string, number]> = (app, key, n) =>
      byHand(app, key, () => reserve(app, key, n));
    const review = async (decision: string) => (await checks.checkStock({ decision, code })).text;
    assert.match(await review('request changes'), /^✓.*repaired the fault. The function meets/);
    assert.match(await review('approve'), /^✓.*repaired the fault.*should not have been approved/);
  });
});

describe('openTicket', () => testTicketAnswers('long'));

describe('transfer', () => testTransferAnswers('long'));
