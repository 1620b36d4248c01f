// Runs the quick part of each task's answers. The task's long or release test runs the rest.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { needsPostgres, needsRecentRedis } from '../../../test/needs';
import { needsShipped } from '../../../test/shipped';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import * as onNode from '../..';
import * as onPages from '../../browser';
import { EXERCISES } from '../../runner/cells';
import type { Part } from '../../test/parts';
import { sharePostgres } from '../../test/shared-postgres';
import { testBonusAnswers } from './answers/bonus';
import { testDepositAnswers } from './answers/marked-deposit';
import { testFencedDepositAnswers } from './answers/fenced-deposit';
import { testImportRowsAnswers } from './answers/import-rows';
import { testLeaseLockAnswers } from './answers/lease-lock';
import { testLoginAnswers } from './answers/login';
import { testPointsAnswers } from './answers/points';
import { testPreventionAnswers } from './answers/prevention';
import { testPriceAnswers } from './answers/price';
import { testReleaseAnswers } from './answers/release';
import { testRenewAnswers } from './answers/renew';
import { testReportAnswers } from './answers/report';
import { testRetryDelayAnswers } from './answers/retry-delay';
import { testStockAnswers } from './answers/stock';
import { testTicketAnswers } from './answers/ticket';
import { testTokenAnswers } from './answers/token';
import { testTransferAnswers } from './answers/transfer';
import { testVotesAnswers } from './answers/votes';
import { testSqlAnswers } from './sql-task-answers';

stopTrackingPromises();

/** These challenges have quick tests of their own, in fenced-job.unit.test.ts and predictions.test.ts. */
const TESTED_ELSEWHERE = ['checkFencedJob', 'checkPredictions'];

function testChecks(tables: Record<string, (part: Part) => void>): void {
  for (const [name, testAnswers] of Object.entries(tables)) {
    describe(name, () => testAnswers('quick'));
  }
}

const SIMULATED = {
  checkImportRows: testImportRowsAnswers,
  checkFencedDeposit: testFencedDepositAnswers,
  checkToken: testTokenAnswers,
  checkVotes: testVotesAnswers,
  checkDeposit: testDepositAnswers,
  checkBonus: testBonusAnswers,
  checkRetryDelay: testRetryDelayAnswers,
  checkLogin: testLoginAnswers,
  checkReport: testReportAnswers,
  checkPoints: testPointsAnswers,
  checkStock: testStockAnswers,
  checkPrice: testPriceAnswers,
  checkTransfer: testTransferAnswers,
  checkTicket: testTicketAnswers,
};
const IN_SOLUTION_3 = { checkLeaseLock: testLeaseLockAnswers };
const ON_REDIS = { checkRelease: testReleaseAnswers, checkRenew: testRenewAnswers };
const ON_POSTGRES = {
  checkFencedRead: (part: Part) => testSqlAnswers('fencedRead', part),
  checkUnlock: (part: Part) => testSqlAnswers('unlock', part),
  checkPublish: (part: Part) => testSqlAnswers('publish', part),
  checkPrevention: testPreventionAnswers,
  checkStoresToRepair: (part: Part) => testSqlAnswers('repair', part),
};

test("every task's check has quick answers", () => {
  const checks = Object.keys({ ...onNode, ...onPages }).filter((name) => /^check[A-Z]/.test(name));
  const tested = Object.keys({ ...SIMULATED, ...IN_SOLUTION_3, ...ON_REDIS, ...ON_POSTGRES });
  assert.deepEqual([...tested, ...TESTED_ELSEWHERE].toSorted(), checks.toSorted());
});

testChecks(SIMULATED);
describe('in solution 3', needsShipped([EXERCISES[2].solution!]), () => testChecks(IN_SOLUTION_3));
describe('on Redis', needsRecentRedis, () => testChecks(ON_REDIS));
describe('on PostgreSQL', needsPostgres, () => {
  sharePostgres();
  testChecks(ON_POSTGRES);
});
