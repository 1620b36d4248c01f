// Every answer must get the same verdict on a real server, where two connections overlap, and on a
// page's PGlite, where the overlap is simulated.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { after, before, describe, mock, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { host } from '../../../real/importer/host';
import { startNight } from '../../../real/importer/night';
import type { Database } from '../../../real/servers/database';
import { host as pageHost } from '../../../site/client/postgres/host';
import { startPostgres as startPGlite } from '../../../site/client/postgres/postgres';
import type { Part } from '../../test/parts';
import { sharePostgres } from '../../test/shared-postgres';
import { testUnusualAnswers, testWrongAnswers } from '../../test/test-answers';
import { exercise4 } from '../../questions/exercise-4';
import { checkFencedRead } from '../fenced-read';
import { checkPrevention } from '../prevention';
import { checkPublish } from '../publish';
import { checkStoresToRepair } from '../repair';
import { checkUnlock } from '../unlock';
import { testPreventionAnswers } from './answers/prevention';
import { assertVerdict, SQL_TASKS, testSqlAnswers } from './sql-task-answers';

const servers: typeof import('../../../real/servers/postgres') = require('../../../real/servers/postgres');

function testAnswers(...parts: Part[]): void {
  for (const name of Object.keys(SQL_TASKS) as (keyof typeof SQL_TASKS)[]) {
    for (const part of parts) testSqlAnswers(name, part);
  }

  test("PostgreSQL's errors are reported with the meaning of the parameters", async () => {
    const swapped = await checkUnlock(
      'UPDATE locks SET until = now() WHERE name = $2 AND token = $1',
    );
    assert.match(swapped.verdict.message, /invalid input syntax.*`\$1` is the lock's name/);
    const omitted = await checkUnlock(`DELETE FROM locks WHERE name = $1 AND token = 'mine'`);
    assert.match(omitted.verdict.message, /invalid input syntax.*doesn't use the parameter `\$2`/);
    const misspelt = await checkFencedRead('SELECT balanse FROM account WHERE fence <= $1');
    assert.match(misspelt.verdict.message, /column "balanse" does not exist/);
  });

  test('pasted spaces and invisible characters are accepted outside quotes', async () => {
    for (const { check, right } of Object.values(SQL_TASKS))
      await assertVerdict(check, `\ufeff${right[0].replaceAll(' ', '\u00a0\u200b')}\u2028`);
  });

  test('an invisible character inside quotes is named', async () => {
    const { repair, unlock } = SQL_TASKS;
    const query = repair.right[0].replace('scripts', 'scripts\u200b');
    await assertVerdict(repair.check, query, /didn't return store 17.*'scripts<U\+200B>'/);
    const { verdict } = await checkUnlock(unlock.right[0].replace('-inf', '\u00a0-inf'));
    assert.equal(verdict.message.match(/a non-breaking space/g)?.length, 1, verdict.message);
  });

  test("the error of a lesson's own query names a non-breaking space", async () => {
    const db = await servers.startPostgres();
    await assert.rejects(db.query('SELECT\u00a01'), {
      code: '42601',
      message: /^syntax error.*a non-breaking space.*`SELECT<U\+00A0>1`/,
    });
    await assert.rejects(db.query('SELECT\u00a01'), ({ stack }: Error) =>
      stack!.includes('U+00A0'),
    );
    await assert.rejects(db.query('SELECT nothing -- a\u00a0b'), { message: /exist$/ });
    assert.deepEqual(await db.query(`SELECT 'a\u00a0b' AS text`), [{ text: 'a\u00a0b' }]);
  });

  test('a result without stores is explained', async () => {
    const columns = await checkStoresToRepair('SELECT entry, file FROM catalogue_history');
    assert.match(columns.verdict.message, /no column named `store_id`/);
    const values = await checkStoresToRepair('SELECT file FROM catalogue_history');
    assert.match(values.verdict.message, /isn't the number of a store/);
  });
}

/** Returns the lines of the drawing that follows a verdict, with ` | ` between the columns. */
async function drawingOf(checked: Promise<{ text: string }>): Promise<string[]> {
  const [, ...lines] = (await checked).text.trim().split('\n');
  return lines.map((line) => line.trim().replace(/ {2,}/g, ' | '));
}

function testDrawings(): void {
  const { unlock, repair } = SQL_TASKS;

  test('the drawing of a fenced read says which requests were rejected', async () => {
    const update = 'UPDATE account SET fence = $1 WHERE id = 7';
    assert.deepEqual(
      await drawingOf(checkFencedRead(`${update} AND fence < 2 RETURNING balance`)),
      [
        'A reads 100 | token 1 | balance 100, fence 1',
        'B reads 100 | token 2 | balance 100, fence 2',
        'A tries to write 150: rejected | token 1 | balance 100, fence 2',
        'B writes 110 | token 2 | balance 110, fence 2',
        'A tries to read: rejected | token 3 | balance 110, fence 2',
        'The read should return 110.',
      ],
    );
    assert.match((await checkFencedRead(update)).text, /^A reads no balance/m);
    const [, repeated] = await drawingOf(checkFencedRead(`${update} RETURNING balance`));
    assert.equal(repeated, 'B reads 100 | token 2 | balance 100, fence 2');
  });

  test("the drawing of a release distinguishes the request's token from the stored one", async () => {
    const sql = `UPDATE locks SET until = now() WHERE name = $1 AND token <> $2 + 1`;
    assert.deepEqual(await drawingOf(checkUnlock(sql)), [
      'A acquires the lock | token 1 | stored token 1, until future',
      'A pauses until its lease has expired | stored token 1, until past',
      'A sends a release, which ends no lease | token 1 | stored token 1, until past',
      'B acquires the lock | token 2 | stored token 2, until future',
      'B releases the lock | token 2 | stored token 2, until past',
      'A sends a release, which ends no lease | token 1 | stored token 2, until past',
      'B acquires the lock | token 3 | stored token 3, until future',
      'A releases the lock | token 1 | stored token 3, until past',
      'C acquires the lock | token 4 | stored token 4, until future',
      'B and C both hold the lock.',
    ]);
    const { text } = await checkUnlock(unlock.wrong[0][0]);
    assert.match(text, /^A releases the lock \(the row is deleted\)/m);
  });

  test('the drawing says that a file was published only if the request saved it', async () => {
    const update = 'UPDATE catalogue SET fence = $1, file = GREATEST(file, $2) WHERE store = 17';
    assert.deepEqual(await drawingOf(checkPublish(`${update} AND file <> $2`)), [
      'A writes its batches | token 1 | fence 1, file 0',
      'A publishes file 2 | token 1 | fence 1, file 2',
      'B writes its batches | token 2 | fence 2, file 2',
      'B tries to publish file 1: rejected | token 2 | fence 2, file 2',
      'C tries to publish file 1 | token 3 | fence 3, file 2',
      'The fence should be 2, and the file should be 2.',
    ]);
  });

  test('a wrong store is shown with its own history', async () => {
    const { text } = await checkStoresToRepair(repair.wrong[0][0]);
    const logins = text.match(/(?<=^ *\d+ +)[a-z]+/gm);
    assert.deepEqual(logins, ['importer', 'importer', 'scripts', 'importer']);
  });
}

describe('on a server', () => {
  sharePostgres();

  // `npm test` runs the quick part on a server.
  testAnswers('long');
  testPreventionAnswers('long');
  testDrawings();

  test('the other transaction is really open, so no verdict mentions a simulation', async () => {
    const { verdict } = await checkFencedRead(
      `UPDATE account SET fence = $1 WHERE id = 7 AND fence <= $1
      AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE state = 'idle in transaction')
      RETURNING balance`,
    );
    assert.match(verdict.message, /returned no rows.* overlapped another transaction/);
    assert.doesNotMatch(verdict.message, /simulated/);
  });

  test("recreating the incident says why the script couldn't write", async (t) => {
    const warn = t.mock.method(console, 'warn', () => {});
    const db = await servers.startPostgres();
    await (await startNight(db)).end();
    await db.query('ALTER ROLE scripts NOLOGIN');
    await (await startNight(db)).end();
    assert.equal(warn.mock.callCount(), 1);
    assert.match(warn.mock.calls[0].arguments[0], /not permitted to log in/);
  });

  test('a query that takes too long is stopped', async () => {
    const { verdict } = await checkStoresToRepair('SELECT pg_sleep(6)');
    assert.match(verdict.message, /still running after 3 seconds/);
  });
});

describe('on a page', () => {
  const start = mock.fn(startPGlite);
  // These are the replacements that the pages' bundler makes, and what a worker would provide.
  before(() => {
    const directory = dirname(require.resolve('@electric-sql/pglite'));
    Object.assign(globalThis, { PGLITE_FILES: { directory, bytes: 1 }, postMessage() {} });
    mock.method(globalThis, 'fetch', async (url: string) => {
      const file = readFileSync(url.replace(/\.bin$/, ''));
      return new Response(gzipSync(file, { level: 0 }));
    });
    mock.method(servers, 'startPostgres', start);
    mock.method(host, 'createDatabase', pageHost.createDatabase);
    mock.method(host, 'logIn', pageHost.logIn);
  });
  after(() => mock.restoreAll());

  // A new instance takes most of a check's time, and these answers change no roles or settings.
  describe('in one instance', () => {
    before(() => start.mock.mockImplementation(() => startPGlite()));
    after(() => start.mock.mockImplementation(startPGlite));
    testAnswers('quick', 'long');
  });
  testPreventionAnswers('quick');
  testPreventionAnswers('long');

  const closeStore = exercise4.find(({ id }) => id === '4.2')!;
  testWrongAnswers(closeStore, 'long');
  testUnusualAnswers(closeStore);

  test("a verdict depends neither on earlier attempts nor on the lesson's queries", async (t) => {
    const lesson = await startPGlite();
    await lesson.query('SET default_transaction_read_only = on');
    t.after(() => lesson.query('RESET ALL'));
    const sql = 'CREATE ROLE readers; REVOKE UPDATE ON store_catalogue FROM scripts';
    await assertVerdict(checkPrevention, sql);
    await assertVerdict(checkPrevention, sql);
  });

  test("a database keeps its time zone, which doesn't affect another database", async () => {
    const [first, second] = [await startPGlite(), await startPGlite()];
    const offsetIn = async (db: Database): Promise<number> =>
      (await db.query('SELECT extract(timezone_hour FROM now())::int AS hours'))[0].hours;
    await first.query('SET TIME ZONE -8');
    assert.deepEqual(await Promise.all([first, second, first].map(offsetIn)), [-8, 0, -8]);
  });

  test('a verdict says that the overlap was simulated', async () => {
    const { right, wrong } = SQL_TASKS.unlock;
    for (const sql of [right[0], wrong.at(-1)![0]])
      assert.match((await checkUnlock(sql)).verdict.message, /overlap was simulated/);
  });
});
