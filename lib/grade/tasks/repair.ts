// The task of lesson 15, in which the learner finds the stores whose prices a script has overwritten.
import isEqual from 'lodash/isEqual';
import sortBy from 'lodash/sortBy';
import xor from 'lodash/xor';
import { createShop } from '../../real/importer/shop';
import type { Queries, Row } from '../../real/servers/database';
import { dataTable } from '../../show/data-table';
import { mention } from '../checks/message';
import { withNoteOnInvisible, withPostgres } from '../checks/on-postgres';
import { failed, passed, UnreadableAnswer, type Verdict } from '../checks/question';
import { readSql, runSql, type SqlAnswer, valueIn, withConnection } from './sql-answer';
import { task } from './task';

const MONDAY = {
  written_by: 'importer',
  application: 'pod-a',
  upload: 1,
  file: 'monday.csv',
  prices: { milk: 109 },
};
const TUESDAY = {
  written_by: 'importer',
  application: 'pod-b',
  upload: 2,
  file: 'tuesday.csv',
  prices: { milk: 119 },
};
const WEDNESDAY = { ...MONDAY, upload: 3, file: 'wednesday.csv' };
const SCRIPT = { ...MONDAY, written_by: 'scripts', application: 'reprice.js' };
const OTHER_SCRIPT = {
  ...TUESDAY,
  written_by: 'scripts',
  application: 'discount.py',
  prices: { milk: 99 },
};
const OTHER_LOGIN = { ...TUESDAY, written_by: 'admin', application: 'psql' };

/** The changes to each store, in order. The first four stores are those of the lesson's incident. */
const CHANGES = new Map([
  [17, [MONDAY, TUESDAY, SCRIPT]],
  [23, [MONDAY, TUESDAY, SCRIPT]],
  [42, [MONDAY]],
  [58, [MONDAY]],
  [61, [MONDAY, TUESDAY, SCRIPT, TUESDAY]],
  [64, [MONDAY, TUESDAY, SCRIPT, SCRIPT]],
  [70, [MONDAY, SCRIPT, TUESDAY, SCRIPT]],
  [75, [MONDAY, TUESDAY, OTHER_SCRIPT]],
  [81, [SCRIPT]],
  [86, [SCRIPT, SCRIPT, TUESDAY]],
  [90, [MONDAY, SCRIPT, OTHER_LOGIN]],
  [93, [MONDAY, TUESDAY, OTHER_SCRIPT, SCRIPT, TUESDAY]],
  [95, [MONDAY, OTHER_LOGIN, { ...SCRIPT, application: 'psql' }]],
  // The store is repaired, and a later file then happens to return to the script's prices.
  [96, [MONDAY, TUESDAY, SCRIPT, TUESDAY, WEDNESDAY]],
  // An administrator undoes a discount and restores it, so the whole row matches the script's entry.
  [
    98,
    [MONDAY, TUESDAY, OTHER_SCRIPT, OTHER_LOGIN, { ...OTHER_LOGIN, prices: OTHER_SCRIPT.prices }],
  ],
]);

/** Makes the shop's other tables agree with the history, because a query may join them. */
const MATCH_HISTORY = `
  DELETE FROM store_catalogue;
  INSERT INTO store_catalogue (store_id, fence, upload, file, prices)
  SELECT DISTINCT ON (store_id) store_id, fence, upload, file, prices
  FROM catalogue_history ORDER BY store_id, entry DESC;
  INSERT INTO store_catalogue (store_id) SELECT store_id FROM import_lock ON CONFLICT DO NOTHING;
  UPDATE import_lock l SET token = fence FROM store_catalogue c WHERE c.store_id = l.store_id`;

/** Returns the rows of `catalogue_history`, in which the stores take turns. */
function historyOf(storeOffset: number): Row[] {
  const changes = [...CHANGES].flatMap(([store, writes]) =>
    writes.map((write, turn) => {
      const imports = writes.slice(0, turn + 1).filter((each) => each.written_by === 'importer');
      return { ...write, turn, store_id: store + storeOffset, fence: imports.length };
    }),
  );
  return sortBy(changes, 'turn').map((change, index) => ({ ...change, entry: index + 1 }));
}

async function judgeQuery(connection: Queries, answer: SqlAnswer): Promise<Verdict> {
  // The second history has other store numbers, so that a fixed list can't pass. It is also stored
  // backwards, so that a query can't rely on the order in which PostgreSQL happens to read rows.
  for (const history of [historyOf(0), historyOf(1).toReversed()]) {
    await connection.query('DELETE FROM catalogue_history');
    await connection.query(
      `INSERT INTO catalogue_history OVERRIDING SYSTEM VALUE
      SELECT * FROM json_populate_recordset(NULL::catalogue_history, $1::text::json)`,
      [JSON.stringify(history)],
    );
    await connection.query(MATCH_HISTORY);
    const found = (await runSql(connection, answer, [])).map(storeIn);
    const failure = firstMistake(sortBy(history, 'entry'), found);
    if (failure) return withNoteOnInvisible(failure, answer.sql);
  }
  return passed(
    `In two histories of ${CHANGES.size} stores each, your query returned exactly the stores that \`scripts\` changed last, and left out those that have been changed again since.`,
  );
}

function firstMistake(history: Row[], found: number[]): Verdict | undefined {
  const latest = new Map(history.map((change) => [change.store_id as number, change]));
  const wanted = [...latest.keys()].filter((id) => latest.get(id)!.written_by === 'scripts');
  const mistakes = xor(found, wanted);
  if (mistakes.length === 0) return undefined;

  const store = [...latest.keys()].find((id) => mistakes.includes(id)) ?? mistakes[0];
  const last = latest.get(store);
  const fact = last
    ? `its most recent change, entry ${last.entry}, was made by \`${last.written_by}\``
    : 'the history has no change to that store';
  const changes = history.filter(({ store_id }) => store_id === store);
  const message = found.includes(store)
    ? `Your query returned store ${store}, but ${fact}.${noteOnEqualPrices(changes)}`
    : `Your query didn't return store ${store}, although ${fact}.`;
  const rows = changes.map(({ entry, written_by, application, file, prices }) => ({
    entry,
    written_by,
    application,
    file,
    'price of milk': prices.milk,
  }));
  return failed(message, dataTable(rows, `The history of store ${store} in this check`));
}

/** Returns a sentence to add to a failure if `scripts` once wrote the store's current prices. */
function noteOnEqualPrices(changes: Row[]): string {
  const match = changes.find(
    ({ written_by, prices }) => written_by === 'scripts' && isEqual(prices, changes.at(-1)!.prices),
  );
  if (!match) return '';
  return ` In entry ${match.entry}, \`scripts\` wrote prices that match the current ones, but a match doesn't prove that it made the latest change.`;
}

function storeIn(row: Row): number {
  const store = valueIn(row, 'store_id', 'store');
  if (/^\d+$/.test(String(store))) return Number(store);
  throw new UnreadableAnswer(
    store === undefined
      ? 'The result of your query has no column named `store_id`. Add that column to your `SELECT`.'
      : `Your query returned ${mention(store)}, which isn't the number of a store. Select the column \`store_id\`.`,
  );
}

/** Checks the query of lesson 15, which returns the stores that the login `scripts` changed last. */
export const checkStoresToRepair = task<string>(
  [
    "Only a store's most recent change shows who wrote its current prices.",
    'Work in two steps. First find the row with the highest `entry` for each store, and only then look at its `written_by`.',
    "`SELECT max(entry) FROM catalogue_history GROUP BY store_id` returns the number of each store's most recent change. You can use it as a subquery.",
  ],
  (sql) => {
    const answer = readSql(sql, []);
    return withPostgres(async (postgres) => {
      const shop = await createShop(postgres);
      return withConnection(shop, (connection) => judgeQuery(connection, answer)).finally(shop.end);
    });
  },
);
