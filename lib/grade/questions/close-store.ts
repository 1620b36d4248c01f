import isEqual from 'lodash/isEqual';
import minBy from 'lodash/minBy';
import type { Shop } from '../../real/importer/shop';
import { dataTable } from '../../show/data-table';
import type { Statement } from '../checks/on-postgres';
import { failed, passed, type Verdict } from '../checks/question';

/** A request that writes to store 17. */
interface Request {
  sender: 'an import' | 'your statement';
  /** The request's token minus the learner's token. */
  tokenOffset: number;
}

const CLOSE: Request = { sender: 'your statement', tokenOffset: 0 };
const OLDER_IMPORT: Request = { sender: 'an import', tokenOffset: -1 };
const SAME_TOKEN_IMPORT: Request = { sender: 'an import', tokenOffset: 0 };
const NEWER_IMPORT: Request = { sender: 'an import', tokenOffset: 1 };
const NEWEST_IMPORT: Request = { sender: 'an import', tokenOffset: 2 };

const SEQUENCES: Request[][] = [
  // These are all six orderings of the learner's statement, an older import and a newer import.
  [CLOSE, NEWER_IMPORT, OLDER_IMPORT],
  [CLOSE, OLDER_IMPORT, NEWER_IMPORT],
  [NEWER_IMPORT, CLOSE, OLDER_IMPORT],
  [NEWER_IMPORT, OLDER_IMPORT, CLOSE],
  [OLDER_IMPORT, CLOSE, NEWER_IMPORT],
  [OLDER_IMPORT, NEWER_IMPORT, CLOSE],
  // A lock holder may import a file and then close the store, so an equal token must be accepted.
  [SAME_TOKEN_IMPORT, CLOSE],
  // Retrying the statement must leave the store closed and its fence in place.
  [CLOSE, CLOSE, OLDER_IMPORT],
  // A stale statement must not lower the fence, because the last import would then be accepted.
  [NEWEST_IMPORT, CLOSE, NEWER_IMPORT],
];

/** Every sequence runs with both tokens, so that a fixed number in place of `$1` can't pass. */
const LEARNER_TOKENS = [2, 41];

interface Failure {
  message: string;
  /** The requests up to the failure, each with the state of store 17 after it. */
  rows: object[];
}

/**
 * Judges question 4.2 by running the learner's statement, which closes store 17, among imports with
 * lower and higher tokens. If several sequences fail, the verdict shows the shortest failure.
 */
export async function judgeCloseStore(close: Statement, shop: Shop): Promise<Verdict> {
  await shop.query('CREATE TABLE price_list (store integer PRIMARY KEY, fence bigint, file text)');
  const failures: Failure[] = [];
  for (const token of LEARNER_TOKENS) {
    for (const sequence of SEQUENCES) {
      const failure = await runSequence(close, shop, sequence, token);
      if (failure) failures.push(failure);
    }
  }
  const shortest = minBy(failures, ({ rows }) => rows.length);
  if (shortest) return failed(shortest.message, dataTable(shortest.rows));
  return passed(
    'In every sequence that the check tried, your statement kept store 17 closed against imports with lower tokens, and imports with higher tokens still took effect.',
  );
}

const IMPORT = `INSERT INTO price_list AS p (store, fence, file) VALUES (17, $1, $2)
  ON CONFLICT (store) DO UPDATE SET fence = $1, file = $2 WHERE p.fence <= $1`;

/** Sends the requests to a fresh table, and returns the first wrong state, if there is one. */
async function runSequence(
  close: Statement,
  { query }: Shop,
  sequence: Request[],
  learnerToken: number,
): Promise<Failure | undefined> {
  await query(`DELETE FROM price_list;
    INSERT INTO price_list VALUES (17, 0, 'sunday.csv'), (18, 0, 'sunday.csv')`);
  const otherStores = () => query('SELECT * FROM price_list WHERE store <> 17');
  const before = await otherStores();
  const rows: object[] = [];
  let expected: { token: number; file: string | null } = { token: 0, file: 'sunday.csv' };
  for (const { sender, tokenOffset } of sequence) {
    const token = learnerToken + tokenOffset;
    const file = sender === 'an import' ? `grant-${token}.csv` : null;
    await (file ? query(IMPORT, [token, file]) : close(token));
    // Fencing means that the latest request with the highest token decides the store's file.
    if (token >= expected.token) expected = { token, file };

    const [store] = await query('SELECT fence, file FROM price_list WHERE store = 17');
    rows.push({ request: sender, token, fence: store?.fence, file: store?.file });
    if (!isEqual(await otherStores(), before)) {
      return {
        message:
          'Your statement changed a store other than 17. Restrict it to the row of store 17.',
        rows,
      };
    }
    const found = store?.file ?? null;
    if (found !== expected.file) {
      const after = `In this run, your token is ${learnerToken}. After ${file ? `an import with token ${token}` : sender}`;
      return {
        message: `${brokenRule(sender, expected.file)} ${after}, ${difference(found, expected)}.`,
        rows,
      };
    }
  }
  return undefined;
}

function brokenRule(sender: Request['sender'], expectedFile: string | null): string {
  if (sender === 'your statement') {
    return expectedFile === null
      ? 'Your statement must close the store, unless an import with a higher token has already written to it.'
      : 'Your statement must change nothing if its token is stale.';
  }
  return expectedFile === null
    ? 'An import with a lower token than yours must not reopen the store.'
    : 'After your statement, the store must still accept an import with the highest token, and reject a stale import.';
}

function difference(found: unknown, expected: { token: number; file: string | null }): string {
  if (expected.file === null)
    return 'store 17 is open, but it should be closed, which means that its `file` is `NULL`';
  const state = found === null ? 'is closed' : 'has the wrong file';
  return `store 17 ${state}, but it should have the file that was imported with token ${expected.token}, because that is the highest token so far`;
}
