// Right and wrong answers to the tasks in SQL. Each task's first right answer is the model answer,
// and its first wrong answer is the main mistake.
import assert from 'node:assert/strict';
import test from 'node:test';
import { type Part, rightIn, type Slow, wrongIn } from '../../test/parts';
import { checkFencedRead } from '../fenced-read';
import { checkPublish } from '../publish';
import { checkStoresToRepair } from '../repair';
import type { TaskCheck } from '../task';
import { checkUnlock } from '../unlock';

interface Answers {
  check: TaskCheck<string>;
  right: string[];
  /** Each answer with the reason in its verdict, which must also have a drawing. */
  wrong: [sql: string, reason: RegExp, speed?: Slow][];
}

const OVERLAP = /works on its own, but here it overlapped/;

const READ = 'UPDATE account SET fence = $1 WHERE id = 7';
const fencedRead: Answers = {
  check: checkFencedRead,
  right: [
    `${READ} AND fence <= $1 RETURNING balance`,
    `-- Don't SELECT; save $2 FROM account.\nupdate "account" as a set fence = $1::bigint /* ; */\n where a.id = 7 and not a.fence > $1::bigint returning *; -- Done.`,
    `${READ} AND account.fence <= $1 RETURNING balance::text AS amount`,
    `UPDATE account SET fence = t FROM (VALUES ($1::int)) AS v (t) WHERE id = 7 AND fence <= t RETURNING balance`,
    `${READ} AND $1 >= (SELECT fence FROM account WHERE id = 7 FOR UPDATE) RETURNING balance`,
    `WITH old AS (SELECT * FROM account WHERE id = 7 FOR UPDATE OF account) UPDATE account SET fence = $1 FROM old WHERE account.id = old.id AND old.fence <= $1 RETURNING account.balance`,
    `WITH u AS (UPDATE account SET fence = GREATEST(fence, $1) WHERE id = 7 RETURNING *) SELECT balance FROM u WHERE fence = $1`,
    `WITH account AS (${READ} AND fence <= $1 RETURNING balance) SELECT balance FROM account`,
    `INSERT INTO account VALUES (7, 0, $1) ON CONFLICT (id) DO UPDATE SET fence = excluded.fence WHERE account.fence <= excluded.fence RETURNING balance`,
    `MERGE INTO account USING (SELECT $1::bigint AS t) AS s ON id = 7 WHEN MATCHED AND fence <= t THEN UPDATE SET fence = t RETURNING balance`,
    // These read the table again without a lock, but nothing depends on the old values.
    `UPDATE account SET fence = $1 WHERE id IN (SELECT id FROM account WHERE id = 7) AND fence <= $1 RETURNING balance`,
    `${READ} AND fence <= $1 AND $1 >= (SELECT fence FROM account WHERE id = 7) RETURNING balance`,
  ],
  wrong: [
    ['SELECT balance FROM account WHERE id = 7 AND fence <= $1', /ended at 110 instead of 160/],
    ['SELECT balance FROM account WHERE id = 7 AND fence <= $1 FOR UPDATE', /ended at 110/],
    ['SELECT balance FROM account WHERE id = 7', /ended at 110.*doesn't use the parameter `\$1`/],
    ['SELECT WHERE $1 < 0', /returned no rows/],
    [`${READ} AND fence <= $1`, /saved token 1 in `fence`, but it returned no rows/],
    [`${READ} AND fence <= $1 RETURNING fence`, /returned 1, but the balance is 100/],
    [`${READ} AND fence < $1 RETURNING balance`, /token 2 isn't lower than `fence`, which was 2/],
    [
      `WITH u AS (${READ} AND fence <= $1 RETURNING id) SELECT balance FROM account, u`,
      /returned 3 rows/,
    ],
    [
      `WITH u AS (${READ} AND fence = $1::bigint - 1) SELECT balance FROM account WHERE id = 7 AND fence <= $1`,
      /token 2 left `fence` at 0/,
    ],
    [`${READ} RETURNING balance`, /changed `fence` from 2 to 1/],
    [`${READ} AND fence <= $1 RETURNING id, fence`, /without a `balance` column/],
    [`${READ} AND fence <= $1 RETURNING 100 AS balance`, /returned 100, but the balance is 110/],
    [
      `${READ} AND fence::text <= $1::bigint::text RETURNING balance`,
      /token 40 isn't lower than `fence`, which was 9/,
    ],
    [
      `${READ} AND fence <= $1 AND balance > 0 RETURNING balance`,
      /returned no rows.* the balance, which is -20/,
      'slow',
    ],
    ['UPDATE account SET fence = $1 WHERE fence <= $1 RETURNING balance', /another account/],
    [
      'UPDATE account SET fence = GREATEST(fence, $1) WHERE id = 7 RETURNING balance',
      /Token 1 is stale/,
    ],
    [
      'UPDATE account SET fence = fence + 1 WHERE id = 7 AND fence <= $1 RETURNING balance',
      /highest token so far/,
    ],
    ['DELETE FROM account WHERE id = 7 AND fence <= $1 RETURNING balance', /only read it/],
    [
      `${READ} AND $1 >= (SELECT fence FROM account WHERE id = 7) RETURNING balance`,
      OVERLAP,
      'slow',
    ],
    [
      `UPDATE account a SET fence = $1 FROM "account" b WHERE a.id = 7 AND b.id = 7 AND b.fence <= $1 RETURNING a.balance`,
      OVERLAP,
      'slow',
    ],
    [
      `WITH u AS (${READ} AND fence <= $1 RETURNING id) SELECT balance FROM account JOIN u USING (id)`,
      /returned 100, but the balance is 150.*overlapped/,
      'slow',
    ],
    [
      `WITH l AS (SELECT id FROM account WHERE id = 7 FOR UPDATE) UPDATE account SET fence = $1 WHERE id = (TABLE l) AND $1 >= (SELECT fence FROM ACCOUNT WHERE id = 7) RETURNING balance`,
      OVERLAP,
    ],
  ],
};

const FREE = `UPDATE locks SET until = '-infinity'`;
const OWN = 'WHERE name = $1 AND token = $2';
const unlock: Answers = {
  check: checkUnlock,
  right: [
    `${FREE} ${OWN}`,
    `UPDATE locks SET until = now() ${OWN};`,
    `UPDATE locks l SET until = clock_timestamp() WHERE (l.name, l.token) = ($1, $2) AND until > now() RETURNING true`,
    `UPDATE locks SET until = 'epoch', token = token + 1 ${OWN}`,
    `UPDATE locks SET until = CASE WHEN token = $2 THEN now() ELSE until END WHERE name = $1`,
    `${FREE} WHERE name = $1 AND token <= $2`,
    `${FREE}, token = token + 1 WHERE name = $1 AND (token = $2 OR until < now())`,
    `${FREE} ${OWN} -- '$1' is the name.`,
    `UPDATE locks SET until = localtimestamp ${OWN}`,
    `UPDATE locks SET until = current_date ${OWN}`,
    `UPDATE locks SET until = '1970-01-01' ${OWN}`,
    `UPDATE locks SET until = LEAST(until, now() - interval '1 s') ${OWN}`,
    `${FREE} FROM (VALUES ($1, $2::bigint)) AS v (n, t) WHERE name = n AND token = t`,
    `${FREE} WHERE name IN (SELECT name FROM locks ${OWN} FOR UPDATE)`,
    `${FREE} WHERE (name, token) IN (SELECT name, token FROM locks ${OWN})`,
    `INSERT INTO locks VALUES ($1, $2, '-infinity') ON CONFLICT (name) DO UPDATE SET until = excluded.until WHERE locks.token = excluded.token`,
    `MERGE INTO locks USING (SELECT) AS s ON name = $1 WHEN MATCHED AND token = $2 THEN UPDATE SET until = now()`,
  ],
  wrong: [
    [`DELETE FROM locks ${OWN}`, /B received token 1.*deleted the counter/],
    [`SELECT * FROM locks ${OWN}`, /still in the future/],
    [`UPDATE locks SET token = NULL ${OWN}`, /^B couldn't acquire.*still in the future/],
    [`UPDATE locks SET until = NULL ${OWN}`, /`until` was `NULL`/],
    [`${FREE}, token = NULL ${OWN}`, /`token` was `NULL`/],
    [`${FREE}, token = 0 ${OWN}`, /lowered the counter/],
    [`${FREE}, token = 1 ${OWN}`, /C received token 2/],
    [`${FREE} WHERE name = $1`, /ended B's lease.*doesn't use the parameter `\$2`/],
    [`${FREE} WHERE name = $1 AND $2 > 0`, /ended B's lease/],
    [`${FREE} WHERE name = $1 AND token >= $2`, /ended B's lease/],
    [`${FREE}, token = $2 WHERE name = $1`, /ended B's lease/],
    [`${FREE} WHERE name = $1 OR token = $2`, /another lock/],
    [
      `UPDATE locks SET token = token + 1, until = CASE WHEN token = $2 THEN now() ELSE until END WHERE name = $1`,
      /A no longer held the lock, but its release changed `token` from 2 to 3/,
    ],
    [
      `UPDATE locks SET until = CASE WHEN token = $2 THEN now() ELSE LEAST(until, now() + '1 minute') END WHERE name = $1`,
      /A no longer held the lock, but its release changed `until`/,
    ],
    // This deletes the row only if the lock has been released before.
    [
      `MERGE INTO locks USING (SELECT) AS s ON name = $1 AND token = $2 WHEN MATCHED AND until = 'epoch' THEN DELETE WHEN MATCHED THEN UPDATE SET until = 'epoch'`,
      /B received token 1.*deleted the counter/,
      'slow',
    ],
    [
      `UPDATE locks SET until = now() AT TIME ZONE 'UTC' ${OWN}`,
      /in the future.* 8 hours behind/,
      'slow',
    ],
    [`${FREE} ${OWN} AND until > timezone('UTC', now())`, /in the future.* 8 hours behind/, 'slow'],
    [`UPDATE locks SET until = localtimestamp AT TIME ZONE 'UTC' ${OWN}`, /9 hours ahead/, 'slow'],
    [
      `UPDATE locks SET until = until - interval '1 year' ${OWN}`,
      /in the future.* lease of 100 years/,
      'slow',
    ],
    [`${FREE} WHERE lower(name) = $1 AND token = $2`, /another lock/],
    [`${FREE} WHERE name LIKE $1 AND token = $2`, /another lock/],
    [`${FREE} WHERE starts_with(name, $1) AND token = $2`, /another lock/],
    [`${FREE} WHERE name = $1 AND token <> $2 + 1`, /ended B's lease/, 'slow'],
    [
      `${FREE}, token = $2 WHERE name = $1 AND (token = $2 OR until < now())`,
      /B received token 2.*lowered the counter/,
      'slow',
    ],
    [`${FREE} WHERE name = $1 AND $2 = (SELECT token FROM locks WHERE name = $1)`, OVERLAP, 'slow'],
    [`${FREE} WHERE name IN (SELECT name FROM locks ${OWN} AND until > now())`, OVERLAP, 'slow'],
    [
      `WITH mine AS (SELECT * FROM locks ${OWN}) ${FREE} FROM mine WHERE locks.name = mine.name`,
      OVERLAP,
      'slow',
    ],
    [
      `MERGE INTO locks USING (SELECT name FROM locks ${OWN}) AS s ON locks.name = s.name WHEN MATCHED THEN UPDATE SET until = now()`,
      OVERLAP,
    ],
  ],
};

const SAVE = 'UPDATE store_catalogue SET fence = $1, upload = $2 WHERE store_id = 17';
const publish: Answers = {
  check: checkPublish,
  right: [
    `${SAVE} AND fence <= $1 AND upload < $2`,
    `${SAVE} AND NOT (fence > $1 OR upload >= $2) RETURNING upload;`,
    'UPDATE store_catalogue SET fence = CASE WHEN fence <= $1 AND upload < $2 THEN $1 ELSE fence END, upload = CASE WHEN fence <= $1 AND upload < $2 THEN $2 ELSE upload END WHERE store_id = 17',
    'WITH v (t, f) AS (VALUES ($1::bigint, $2::int)) UPDATE store_catalogue c SET (fence, upload) = (t, f) FROM v WHERE c.store_id = 17 AND c.fence <= t AND c.upload < f',
    `${SAVE} AND EXISTS (SELECT FROM store_catalogue WHERE store_id = 17 AND fence <= $1 AND upload < $2 FOR UPDATE)`,
    'INSERT INTO store_catalogue AS c VALUES (17, $1, $2) ON CONFLICT (store_id) DO UPDATE SET fence = $1, upload = $2 WHERE c.fence <= $1 AND c.upload < $2',
    'MERGE INTO store_catalogue USING (SELECT 17 AS id) AS s ON store_id = id WHEN MATCHED AND fence <= $1 AND upload < $2 THEN UPDATE SET fence = $1, upload = $2',
  ],
  wrong: [
    [`${SAVE} AND fence <= $1`, /already had file 2, so file 1 should have been rejected/],
    [`${SAVE} AND upload < $2`, /Token 1 is stale/],
    [
      `${SAVE} AND (fence <= $1 OR upload = 0) AND upload < $2`,
      /Token 1 is stale.* from 0 to 1\.$/,
    ],
    [
      `${SAVE} AND fence <= $1 AND upload::text < $2::int::text`,
      /File 10 is newer than file 3.* changed nothing/,
    ],
    [
      'UPDATE store_catalogue SET fence = $1, upload = upload + 1 WHERE store_id = 17 AND fence <= $1 AND upload < $2',
      /should have been published.* changed `upload` from 0 to 1\.$/,
    ],
    [`${SAVE} AND fence = $1 AND upload < $2`, /Token 2 isn't stale/],
    [
      'UPDATE store_catalogue SET upload = $2 WHERE store_id = 17 AND fence <= $1 AND upload < $2',
      /^Your statement published file 1, but `fence` was 1 afterwards.* save token 2/,
    ],
    [
      'UPDATE store_catalogue SET fence = $1 WHERE store_id = 17 AND fence <= $1 AND upload < $2',
      /should have been published\. However, your statement changed nothing/,
    ],
    [
      `${SAVE} AND fence IN ($1, $1::bigint - 1) AND upload < $2`,
      /Token 700 isn't stale.* changed nothing/,
      'slow',
    ],
    [
      `${SAVE} AND fence BETWEEN 1 AND $1 AND upload < $2`,
      /`fence` was 0.* changed nothing/,
      'slow',
    ],
    [
      'UPDATE store_catalogue SET fence = fence + ($1 > fence)::int, upload = $2 WHERE store_id = 17 AND fence <= $1 AND upload < $2',
      /published file 300, but `fence` was 2 afterwards.* save token 700/,
      'slow',
    ],
    ['SELECT $1::int, $2::int', /should have been published/, 'slow'],
    [
      `${SAVE} AND fence < $1 AND upload < $2`,
      /Token 1 isn't stale, because `fence` was 1.* changed nothing/,
    ],
    [
      `${SAVE} AND fence <= $1 AND upload <= $2`,
      /already had file 2, so file 2 should have been rejected/,
      'slow',
    ],
    [
      `${SAVE} AND (fence, upload) < ($1, $2)`,
      /already had file 2.*changed `fence` from 2 to 3 and `upload` from 2 to 1/,
    ],
    [
      'UPDATE store_catalogue SET fence = $1, upload = GREATEST(upload, $2) WHERE store_id = 17 AND fence <= $1',
      /without changing anything.*changed `fence` from 2 to 3\.$/,
      'slow',
    ],
    [`${SAVE} AND fence <= $1 AND upload <> $2`, /already had file 2/],
    [`${SAVE} AND fence <= $1 AND upload = $2 - 1`, /should have been published/],
    [`${SAVE} AND (fence <= $1 OR upload < $2)`, /already had file 2/],
    [`${SAVE} AND (upload, fence) < ($2, $1)`, /already had file 2/],
    [
      'UPDATE store_catalogue SET fence = $2, upload = $1 WHERE store_id = 17',
      /saved the token in `upload` and the file's number in `fence`/,
    ],
    [
      'UPDATE store_catalogue SET fence = $1, upload = $2 WHERE fence = $1 AND upload < $2',
      /another store/,
    ],
    [
      'UPDATE store_catalogue SET fence = GREATEST(fence, $1), upload = GREATEST(upload, $2) WHERE store_id = 17',
      /without changing anything/,
    ],
    [
      'DELETE FROM store_catalogue WHERE store_id = 17 AND fence <= $1 AND upload < $2',
      /deleted the row/,
    ],
    [
      `${SAVE} AND upload < $2 AND $1 >= (SELECT fence FROM store_catalogue WHERE store_id = 17)`,
      OVERLAP,
      'slow',
    ],
    [
      `${SAVE} AND fence <= $1 AND $2 > (SELECT upload FROM store_catalogue WHERE store_id = 17)`,
      OVERLAP,
      'slow',
    ],
    [
      `${SAVE} AND NOT EXISTS (SELECT FROM store_catalogue WHERE store_id = 17 AND (fence > $1 OR upload >= $2))`,
      OVERLAP,
    ],
  ],
};

/** Returns an answer as it would have been written for the table of version 1.5.0. */
const withEarlierNames = (sql: string) =>
  sql
    .replace(/\bstore_catalogue\b/g, 'catalogue')
    .replace(/\bstore_id\b/g, 'store')
    .replace(/\bupload\b/g, 'file');

const latest = (order: string, condition: string) =>
  `SELECT store_id FROM (SELECT DISTINCT ON (store_id) * FROM catalogue_history ORDER BY ${order}) AS latest WHERE ${condition}`;
const BY_SCRIPTS = `written_by = 'scripts'`;
const JOINED = 'SELECT store_id FROM store_catalogue c JOIN catalogue_history h USING';
const repair: Answers = {
  check: checkStoresToRepair,
  right: [
    latest('store_id, entry DESC', BY_SCRIPTS),
    `SELECT * FROM catalogue_history WHERE ${BY_SCRIPTS} AND entry IN (SELECT max(entry) FROM catalogue_history GROUP BY store_id) ORDER BY entry DESC;`,
    `SELECT store_id AS store, file FROM catalogue_history h WHERE ${BY_SCRIPTS} AND NOT EXISTS (SELECT FROM catalogue_history WHERE store_id = h.store_id AND entry > h.entry)`,
    `WITH r AS (SELECT *, rank() OVER (PARTITION BY store_id ORDER BY entry DESC) FROM catalogue_history) SELECT store_id::bigint AS id FROM r WHERE rank = 1 AND ${BY_SCRIPTS}`,
    `SELECT store_id FROM catalogue_history GROUP BY 1 HAVING max(entry) = max(entry) FILTER (WHERE ${BY_SCRIPTS})`,
    `SELECT store_id FROM store_catalogue c WHERE 'scripts' = (SELECT written_by FROM catalogue_history WHERE store_id = c.store_id ORDER BY entry DESC LIMIT 1)`,
    `${JOINED} (store_id, fence, upload, file, prices) WHERE ${BY_SCRIPTS} AND entry = (SELECT max(entry) FROM catalogue_history WHERE store_id = c.store_id)`,
    `${latest('store_id, entry DESC', BY_SCRIPTS)} AND store_id IN (SELECT store_id FROM import_lock JOIN store_catalogue USING (store_id) WHERE token >= fence AND file IS NOT NULL)`,
  ],
  wrong: [
    [
      `SELECT DISTINCT store_id FROM catalogue_history WHERE ${BY_SCRIPTS}`,
      /returned store 61.*`importer`\.$/,
    ],
    ['SELECT 17 WHERE false', /didn't return store 17/],
    ['VALUES (17), (23), (64), (70), (75), (81), (95)', /didn't return store 18/, 'slow'],
    [
      `${latest('store_id, entry DESC', BY_SCRIPTS)} UNION SELECT 99`,
      /no change to that store/,
      'slow',
    ],
    [latest('store_id, entry', BY_SCRIPTS), /didn't return store 17/, 'slow'],
    [latest('store_id', BY_SCRIPTS), /store \d+/, 'slow'],
    [
      latest('store_id, entry DESC', `application = 'reprice.js'`),
      /didn't return store 75/,
      'slow',
    ],
    [
      latest('store_id, entry DESC', `written_by <> 'importer'`),
      /returned store 90.*`admin`/,
      'slow',
    ],
    [
      latest('store_id, entry DESC', `application LIKE '%.%'`),
      /didn't return store 95.*`scripts`/,
      'slow',
    ],
    [`${JOINED} (store_id, fence) WHERE ${BY_SCRIPTS}`, /returned store 90.*`admin`/, 'slow'],
    [`${JOINED} (store_id, file) WHERE ${BY_SCRIPTS}`, /returned store 93.*`importer`/, 'slow'],
    [
      `${JOINED} (store_id, prices) WHERE ${BY_SCRIPTS}`,
      /returned store 96.*`importer`.*prices that match/,
      'slow',
    ],
    ...['file, prices', 'fence, prices', 'fence, upload, file, prices'].map(
      (columns): [string, RegExp, Slow] => [
        `${JOINED} (store_id, ${columns}) WHERE ${BY_SCRIPTS}`,
        /returned store 98.*`admin`.*prices that match/,
        'slow',
      ],
    ),
    [
      `SELECT store_id FROM catalogue_history GROUP BY 1 HAVING bool_or(${BY_SCRIPTS}) AND NOT bool_or(written_by = 'admin') AND max(entry) = max(entry) FILTER (WHERE written_by <> 'importer')`,
      /didn't return store 95/,
      'slow',
    ],
    [
      `SELECT store_id FROM catalogue_history WHERE ${BY_SCRIPTS} ORDER BY entry DESC LIMIT 1`,
      /didn't return/,
      'slow',
    ],
    [
      `SELECT store_id FROM catalogue_history GROUP BY 1 HAVING max(written_by) = 'scripts'`,
      /returned store 61/,
    ],
  ],
};

export const SQL_TASKS = { fencedRead, unlock, publish, repair };

/** Asserts that the answer passes or, if a reason is given, that it fails with a drawing. */
export async function assertVerdict(check: TaskCheck<string>, sql: string, reason?: RegExp) {
  const { verdict, html } = await check(sql);
  assert.equal(verdict.result, reason ? 'failed' : 'passed', `${sql}\n${verdict.message}`);
  if (!reason) return;
  assert.match(verdict.message, reason);
  assert.match(
    html,
    check === checkStoresToRepair ? /The history of store/ : /data-run=.*"violation":/,
  );
}

/** Tests a part of the answers to one of the tasks. */
export function testSqlAnswers(name: keyof typeof SQL_TASKS, part: Part): void {
  const { check, right, wrong } = SQL_TASKS[name];
  for (const sql of rightIn(part, right))
    test(`${name} accepts ${sql}`, () => assertVerdict(check, sql));
  for (const [sql, reason] of wrongIn(part, wrong))
    test(`${name} rejects ${sql}`, () => assertVerdict(check, sql, reason));
  if (name !== 'publish') return;
  for (const sql of rightIn(part, right).map(withEarlierNames))
    test(`${name} still accepts ${sql}`, () => assertVerdict(check, sql));
  if (part === 'quick') return;
  test(`${name} doesn't take the table's name from a comment`, () =>
    assertVerdict(
      check,
      `-- store_catalogue\n${withEarlierNames(right[0])} /* store_catalogue */`,
    ));
  test(`${name} may return the lesson's other columns`, () =>
    assertVerdict(check, `${right[0]} RETURNING file, prices, incoming`));
}
