// Every answer must get the same verdict on a real server, where two connections overlap, and on a
// page's PGlite, where the overlap is simulated.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { after, before, describe, mock, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { host } from '../../../real/importer/host';
import type { Database } from '../../../real/servers/database';
import { host as pageHost } from '../../../site/client/postgres/host';
import { startPostgres as startPGlite } from '../../../site/client/postgres/postgres';
import { checkFencedRead } from '../fenced-read';
import { checkStoresToRepair } from '../repair';
import { checkUnlock } from '../unlock';
import { assertVerdict, SQL_TASKS } from './sql-task-answers';

const servers: typeof import('../../../real/servers/postgres') = require('../../../real/servers/postgres');

function testAnswers(): void {
  for (const [name, { check, right, wrong }] of Object.entries(SQL_TASKS)) {
    for (const sql of right) test(`${name} accepts ${sql}`, () => assertVerdict(check, sql));
    for (const [sql, reason] of wrong)
      test(`${name} rejects ${sql}`, () => assertVerdict(check, sql, reason));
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

  test('a result without stores is explained', async () => {
    const columns = await checkStoresToRepair('SELECT entry, file FROM catalogue_history');
    assert.match(columns.verdict.message, /no column named `store_id`/);
    const values = await checkStoresToRepair('SELECT file FROM catalogue_history');
    assert.match(values.verdict.message, /isn't the number of a store/);
  });
}

describe('on a server', () => {
  // The checks share one server, because starting it takes much longer than a check.
  let postgres: Database;
  before(async () => {
    postgres = await servers.startPostgres();
    mock.method(servers, 'startPostgres', async () => {
      await postgres.query('DROP SCHEMA public CASCADE; CREATE SCHEMA public');
      return { ...postgres, end: async () => {} };
    });
  });
  after(() => {
    mock.restoreAll();
    return postgres.end();
  });

  testAnswers();

  test('a query that never ends is stopped', async () => {
    const { verdict } = await checkStoresToRepair(
      'WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n FROM r) SELECT max(n) FROM r',
    );
    assert.match(verdict.message, /still running after 3 seconds/);
  });
});

describe('on a page', () => {
  // These are the replacements that the pages' bundler makes, and what a worker would provide.
  before(() => {
    const directory = dirname(require.resolve('@electric-sql/pglite'));
    Object.assign(globalThis, { PGLITE_FILES: { directory, bytes: 1 }, postMessage() {} });
    mock.method(globalThis, 'fetch', async (url: string) => {
      const file = readFileSync(url.replace(/\.bin$/, ''));
      return new Response(gzipSync(file, { level: 0 }));
    });
    mock.method(servers, 'startPostgres', startPGlite);
    mock.method(host, 'createDatabase', pageHost.createDatabase);
    mock.method(host, 'logIn', pageHost.logIn);
  });
  after(() => mock.restoreAll());

  testAnswers();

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
