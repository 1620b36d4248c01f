import isEqual from 'lodash/isEqual';
import minBy from 'lodash/minBy';
import type { Shop } from '../../real/importer/shop';
import { dataTable } from '../../show/data-table';
import { orderings } from '../../explore/orderings';
import type { Statement } from '../checks/on-postgres';
import { failed, passed, type Verdict } from '../checks/question';

/** 4.2: closes store 17 in every ordering with older and newer imports, and shows the shortest that fails. */
export async function judgeCloseStore(close: Statement, shop: Shop): Promise<Verdict> {
  await shop.query('CREATE TABLE price_list (store integer PRIMARY KEY, fence bigint, file text)');
  const failures: Failure[] = [];
  // Two tokens, so that no fixed number can stand in for `$1`.
  for (const token of [2, 41]) {
    for (const ordering of [...orderings({ o: 1, c: 1, n: 1 }), 'sc', 'cco', 'Ncn']) {
      const failure = await play(close, shop, ordering, token);
      if (failure) failures.push(failure);
    }
  }
  const shortest = minBy(failures, ({ rows }) => rows.length);
  if (shortest) return failed(shortest.message, dataTable(shortest.rows));
  return passed(
    'In every sequence that the check tried, your statement kept store 17 closed against imports with lower tokens, and imports with higher tokens still took effect.',
  );
}

interface Failure {
  message: string;
  rows: object[];
}

/** How far each letter's token is from the learner's. */
const OFFSETS: Record<string, number> = {
  c: 0, // the learner's statement closes the store
  o: -1, // an older import
  s: 0, // an import under the same grant
  n: 1, // a newer import
  N: 2, // a newer one still
};

const IMPORT = `INSERT INTO price_list AS p (store, fence, file) VALUES (17, $1, $2)
  ON CONFLICT (store) DO UPDATE SET fence = $1, file = $2 WHERE p.fence <= $1`;

async function play(
  close: Statement,
  { query }: Shop,
  ordering: string,
  ownToken: number,
): Promise<Failure | undefined> {
  await query(`DELETE FROM price_list;
    INSERT INTO price_list VALUES (17, 0, 'sunday.csv'), (18, 0, 'sunday.csv')`);
  const otherStores = () => query('SELECT * FROM price_list WHERE store <> 17');
  const before = await otherStores();
  const rows: object[] = [];
  let expected: { token: number; file: string | null } = { token: 0, file: 'sunday.csv' };
  for (const letter of ordering) {
    const token = ownToken + OFFSETS[letter];
    const file = letter === 'c' ? null : `grant-${token}.csv`;
    await (file ? query(IMPORT, [token, file]) : close(token));
    if (token >= expected.token) expected = { token, file };

    const [store] = await query('SELECT fence, file FROM price_list WHERE store = 17');
    const sends = file ? 'an import' : 'your statement';
    rows.push({ request: sends, token, fence: store?.fence, file: store?.file });
    if (!isEqual(await otherStores(), before)) {
      return {
        message:
          'Your statement changed a store other than 17. Restrict it to the row of store 17.',
        rows,
      };
    }
    const found = store?.file ?? null;
    if (found !== expected.file) {
      const after = `In this run, your token is ${ownToken}. After ${file ? `an import with token ${token}` : sends}`;
      return { message: `${after}, ${difference(found, expected)}.`, rows };
    }
  }
  return undefined;
}

function difference(found: unknown, expected: { token: number; file: string | null }): string {
  if (expected.file === null)
    return 'store 17 is open, but it should be closed, which means that its `file` is `NULL`';
  const state = found === null ? 'is closed' : 'has the wrong file';
  return `store 17 ${state}, but it should have the file that was imported with token ${expected.token}, because that is the highest token so far`;
}
