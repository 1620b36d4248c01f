import type { Answers } from './answers';

const UPSERT = `INSERT INTO price_list AS p (store, fence, file) VALUES (17, $1, NULL)
  ON CONFLICT (store) DO UPDATE
  SET fence = $1, file = NULL WHERE p.fence <= $1`;

export const exercise4: Record<string, Answers> = {
  '4.1': {
    right: [
      `async function faultTest(test: any) {
         // The four steps of the task, and nothing else.
         const first = await test.startPod('monday', { freezeAt: 'before-write' });
         await test.expireLease();
         const second = await test.startPod('tuesday', { freezeAt: 'before-release' });
         const before = await test.query('SELECT * FROM store_catalogue');
         await first.resume();
         assert.equal(await first.outcome(), 'fencedOut');
         assert.ok(first.metric('fenced_write_rejected_total') > 0);
         assert.deepEqual(await test.query('SELECT * FROM store_catalogue'), before);
         assert.ok((await test.query('SELECT expires_at FROM import_lock'))[0].expires_at > new Date());
         await second.resume();
         assert.equal(await second.outcome(), 'imported');
         assert.equal(second.metric('fenced_write_rejected_total'), 0);
       }`,
      `const faultTest = ({ startPod, expireLease, query }: any) =>
         startPod('monday', { freezeAt: 'before-write' }).then(async (late: any) => {
           await expireLease();
           const next = await startPod('tuesday', { freezeAt: 'before-release' });
           await late.resume();
           const said = [await late.outcome(), late.metric('fenced_write_rejected_total')];
           const [{ file, fence, prices, live }] = await query(\`SELECT *, expires_at > now() AS live
             FROM store_catalogue, import_lock\`);
           await next.resume();
           said.push(await next.outcome(), next.metric('fenced_write_rejected_total'));
           if (String(said) !== 'fencedOut,1,imported,0') throw said;
           if (!live || file !== 'tuesday.csv' || fence !== 2n || prices.tea !== 420) throw file;
         });`,
    ],
    wrong: [
      ['const late', 'return; const late', 'A broken importer got through'],
      ["'before-write'", "'after-acquire'", 'the pod checks its lease, then writes', 'slow'],
      [
        "assert.equal(await late.outcome(), 'fencedOut');",
        'await late.outcome();',
        'a pod that was refused tries again with a new token',
        'slow',
      ],
      ['assert.equal(late.metric(rejected), 1);', '', "a refused write isn't counted", 'slow'],
      ['assert.equal(next.metric(rejected), 0);', '', 'every import is counted as refused', 'slow'],
      [', import_lock', '', "a late pod releases the next pod's lock", 'slow'],
      [
        "'fencedOut'",
        "'superseded'",
        'correct importer, where it has to pass. This importer, `"compares tokens and files"`',
        'slow',
      ],
      ['await late.resume();', 'await new Promise(() => {});', 'The test timed out', 'slow'],
      ["'monday'", "'sunday'", "supports only 'monday', 'tuesday'."],
      ["'before-write'", "'before-read'", "supports only 'after-acquire'", 'slow'],
      ["'before-write'", "'in-transaction'", "supports only 'after-acquire'", 'slow'],
      ['await late.resume();', "throw '';", 'an empty error', 'slow'],
      ['await late.resume();', '', 'This pod is frozen', 'slow'],
    ],
  },
  '4.2': {
    right: [
      "const closeStore = '\ufeffUPDATE\u00a0price_list SET fence\u202f= $1, file = NULL\u200b WHERE store = 17 AND fence <= $1';",
      "const closeStore = 'update PRICE_LIST set fence = $1, file = null where store = 17 and fence <= $1; -- done';",
      `const closeStore = \`UPDATE price_list SET fence = greatest(fence, $1),
         file = CASE WHEN fence > $1 THEN file END WHERE store = 17\`;`,
    ],
    wrong: [
      [
        UPSERT,
        'DELETE FROM price_list WHERE store = 17 AND fence <= $1',
        'An import with a lower token than yours must not reopen the store. In this run, your token is 2. After an import with token 1, store 17 is open, but it should be closed',
        'slow',
      ],
      ['fence = $1, ', '', 'store 17 is open, but it should be closed'],
      [
        'fence <= $1',
        'fence < $1',
        'a higher token has already written to it. In this run, your token is 2. After your statement, store 17 is open, but it should be closed',
      ],
      [
        'WHERE p.fence <= $1',
        '',
        'store 17 is closed, but it should have the file that was imported with token 3',
      ],
      [
        UPSERT,
        'UPDATE price_list SET fence = $1, file = NULL WHERE fence <= $1',
        'changed a store other than 17.',
        'slow',
      ],
      [
        UPSERT,
        'UPDATE price_list SET fence = 2, file = NULL WHERE store = 17 AND fence <= 2',
        "doesn't use `$1`",
        'slow',
      ],
      ['fence = $1', 'fence = 2', 'your token is 41.', 'slow'],
      ['fence <= $1', 'fence <= 2', 'your token is 41.', 'slow'],
      ['fence = $1', 'fence = 1000000', 'store 17 is closed', 'slow'],
      [
        'NULL WHERE p.fence <= $1',
        'CASE WHEN p.fence > $1 THEN p.file END',
        'has the wrong file',
        'slow',
      ],
      ['file = NULL', "file = ''", 'store 17 is open, but it should be closed', 'slow'],
      [
        'file = NULL',
        "file = nullif('\u200b', '')",
        'an invisible character, shown here as <U+200B>',
        'slow',
      ],
      ['SET', 'SETS', 'syntax error at or near', 'slow'],
    ],
  },
  '4.3': {
    right: [
      `const findChanges = \`WITH steps AS (
         SELECT *, coalesce(lag(fence) OVER store, 0) AS old_fence, lag(prices) OVER store AS old_prices
         FROM catalogue_history WINDOW store AS (PARTITION BY store_id ORDER BY entry))
         SELECT entry AS "Entry" FROM steps WHERE fence <= old_fence AND prices IS DISTINCT FROM old_prices;\`;`,
      `const findChanges = \`SELECT entry FROM catalogue_history AS change WHERE fence = 0 OR EXISTS (
         SELECT FROM catalogue_history AS earlier
         WHERE earlier.store_id = change.store_id AND earlier.fence = change.fence AND earlier.entry < change.entry
       )\`;`,
      `const findChanges = \`SELECT *, 'a script' AS who FROM catalogue_history WHERE fence = 0 OR entry NOT IN (
         SELECT min(entry) FROM catalogue_history GROUP BY store_id, fence) ORDER BY prices, entry DESC\`;`,
    ],
    wrong: [
      [', 1, 0::bigint', '', "didn't return entry 2,"],
      ['PARTITION BY store_id ', '', "didn't return entry 2,", 'slow'],
      ['fence = fence_before', 'fence <> fence_before + 1', 'returned entry 8, but'],
      ['SELECT entry FROM', 'SELECT fence FROM', 'no column named `entry`', 'slow'],
      ['SELECT entry FROM', 'SELECT NULL AS entry FROM', 'has no such entry', 'slow'],
      ['SELECT entry FROM', 'SELECT 0 AS entry FROM', 'has no such entry', 'slow'],
    ],
  },
};
