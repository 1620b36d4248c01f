import xor from 'lodash/xor';
import type { Shop } from '../../real/importer/shop';
import type { Row } from '../../real/servers/database';
import { dataTable } from '../../show/data-table';
import { quote } from '../checks/message';
import { findAlias, type Statement } from '../checks/on-postgres';
import { failed, passed, UnreadableAnswer, type Verdict } from '../checks/question';

/**
 * Judges question 4.3. The learner's query passes if it returns exactly those entries of
 * `catalogue_history` that scripts made. A failure shows the history of the first store that the
 * query got wrong.
 */
export async function judgeFindChanges(select: Statement, shop: Shop): Promise<Verdict> {
  const history = await createHistory(shop);
  const wanted = history.filter(({ byScript }) => byScript).map(({ entry }) => entry);
  const found = (await select()).map((row) => entryOf(row, history));

  const mistakes = xor(found, wanted);
  const wrong = history.find(({ entry }) => mistakes.includes(entry));
  if (!wrong)
    return passed(
      `Your query returned all ${wanted.length} changes that scripts made, and none of the imports.`,
    );
  const rows = history
    .filter(({ store }) => store === wrong.store)
    .map(({ byScript, ...change }) => ({
      ...change,
      'made by': byScript ? 'a script' : 'an import',
      'in your result': found.includes(change.entry),
    }));
  const message = wrong.byScript
    ? `Your query didn't return entry ${wrong.entry}, although a script made that change to store ${wrong.store}.`
    : `Your query returned entry ${wrong.entry}, but that change to store ${wrong.store} was an import with a new token.`;
  return failed(message, dataTable(rows));
}

/** An entry of `catalogue_history`, and who really made it. */
interface Change {
  store: number;
  entry: number;
  fence: number;
  upload: number;
  byScript: boolean;
}

/** A kind of write to a store's row, described by how much it raises `fence` and `upload`. */
interface Write {
  fenceIncrease: number;
  uploadIncrease: number;
}

// An import acquires the lock, so it always has a new token. A script bypasses the lock, so it
// leaves `fence` unchanged.
const IMPORT: Write = { fenceIncrease: 1, uploadIncrease: 1 };
const IMPORT_AFTER_UNUSED_TOKEN: Write = { fenceIncrease: 2, uploadIncrease: 1 };
const SCRIPT_EDITS_PRICES: Write = { fenceIncrease: 0, uploadIncrease: 0 };
const SCRIPT_UPLOADS_FILE: Write = { fenceIncrease: 0, uploadIncrease: 1 };

/** The writes to each store, in order. */
const WRITES_BY_STORE: Record<number, Write[]> = {
  17: [IMPORT, IMPORT, SCRIPT_EDITS_PRICES],
  // The first change is a script's, so there is no previous entry to compare it with.
  23: [SCRIPT_EDITS_PRICES, IMPORT, SCRIPT_EDITS_PRICES],
  // A gap between tokens is legitimate, so a query must not require that `fence` rises by exactly 1.
  42: [IMPORT, IMPORT_AFTER_UNUSED_TOKEN, IMPORT],
  // These scripts raise `upload`, so a query can't use that column to recognise imports.
  58: [IMPORT, SCRIPT_UPLOADS_FILE, SCRIPT_UPLOADS_FILE, IMPORT],
  64: [IMPORT, SCRIPT_EDITS_PRICES, IMPORT],
};

const UPDATE = `UPDATE store_catalogue
  SET fence = fence + $2, upload = upload + $3, file = (upload + $3) || '.csv',
    prices = jsonb_build_object('tea', 400 + $4::integer)
  WHERE store_id = $1 RETURNING fence::integer, upload`;

/**
 * Applies the writes and returns the history that they produce. The stores take turns, so that a
 * query has to compare each entry with the previous entry of the same store.
 */
async function createHistory({ query, pods }: Shop): Promise<Change[]> {
  await query('GRANT UPDATE ON store_catalogue TO importer');
  const history: Change[] = [];
  const rounds = Math.max(...Object.values(WRITES_BY_STORE).map((writes) => writes.length));
  for (let round = 0; round < rounds; round++) {
    for (const [storeId, writes] of Object.entries(WRITES_BY_STORE)) {
      if (round >= writes.length) continue;
      const { fenceIncrease, uploadIncrease } = writes[round];
      const store = Number(storeId);
      const entry = history.length + 1;
      const values = [store, fenceIncrease, uploadIncrease, entry];
      const [{ fence, upload }] = await pods.query(UPDATE, values);
      history.push({ store, entry, fence, upload, byScript: fenceIncrease === 0 });
    }
  }
  return history;
}

/** Returns the entry that a row of the learner's result names, and throws if it names none. */
function entryOf(row: Row, history: Change[]): number {
  const column =
    Object.keys(row).find((name) => name.toLowerCase() === 'entry') ?? findAlias(row, 'entry');
  if (!column)
    throw new UnreadableAnswer(
      'The result of your query has no column named `entry`. Add that column to your `SELECT`.',
    );
  const entry = Number(row[column]);
  if (history.some((change) => change.entry === entry)) return entry;
  throw new UnreadableAnswer(
    `Your query returned ${quote(row[column])} in the column ${quote(column)}, but \`catalogue_history\` has no such entry.`,
  );
}
