// The task of lesson 14, in which the learner writes the statement that publishes a file.
import isEqual from 'lodash/isEqual';
import type { Row } from '../../real/servers/database';
import { judgeSql, type Outcome, type Request, type SqlRun, type SqlTask } from './sql-run';
import { task } from './task';

/** The names of the task's table, and of its columns for the store and for the file's number. */
interface Schema {
  table: string;
  store: string;
  upload: string;
}

const CURRENT: Schema = { table: 'store_catalogue', store: 'store_id', upload: 'upload' };
/** Answers that were saved in version 1.5.0 or earlier use these names, and have to keep passing. */
const EARLIER: Schema = { table: 'catalogue', store: 'store', upload: 'file' };

function schemaOf(answer: unknown): Schema {
  const code = String(answer).replace(/--.*|\/\*[^]*?\*\//g, ' ');
  const isEarlier = /\bcatalogue\b/i.test(code) && /\b(store|file)\b/i.test(code);
  return isEarlier && !/\bstore_catalogue\b/i.test(code) ? EARLIER : CURRENT;
}

function outcomeOf(column: string, token: number, file: number, before: Row, after: Row): Outcome {
  const isStale = token < before.fence;
  const isValid = !isStale && file > before[column];
  const expected = isValid ? { fence: token, [column]: file } : before;
  const refused = isEqual(after, before);
  const attempt = `tries to publish file ${file}${refused ? ': rejected' : ''}`;
  const row = {
    says: after[column] === file && !refused ? `publishes file ${file}` : attempt,
    refused,
  };
  if (isEqual(after, expected)) return row;

  const violation = `The fence should be ${expected.fence}, and the file should be ${expected[column]}.`;
  const reason = isValid
    ? `Token ${token} isn't stale, because \`fence\` was ${before.fence}. File ${file} is newer than file ${before[column]}, so it should have been published`
    : isStale
      ? `Token ${token} is stale, because another pod has written with token ${before.fence}, so nothing should have changed`
      : `The store already had file ${before[column]}, so file ${file} should have been rejected without changing anything`;
  const problem =
    (isValid && misplacedToken(column, token, file, after)) ||
    `${reason}. However, your statement ${changesIn(column, before, after)}.`;
  return { ...row, violation, problem };
}

/** Explains a valid request that saved the file's number but didn't leave its token in `fence`. */
function misplacedToken(
  column: string,
  token: number,
  file: number,
  after: Row,
): string | undefined {
  if (after.fence === file && after[column] === token) {
    return `Your statement saved the token in \`${column}\` and the file's number in \`fence\`. In this task, \`$1\` is the token and \`$2\` is the file's number.`;
  }
  if (after[column] !== file) return undefined;
  return `Your statement published file ${file}, but \`fence\` was ${after.fence} afterwards. It also has to save token ${token} there, because later requests are compared with \`fence\`.`;
}

function changesIn(column: string, before: Row, after: Row): string {
  if (!(column in after)) return 'deleted the row';
  const changes = ['fence', column]
    .filter((name) => after[name] !== before[name])
    .map((name) => `\`${name}\` from ${before[name]} to ${after[name]}`);
  return `changed ${changes.join(' and ') || 'nothing'}`;
}

function publishTask({ table, store, upload }: Schema): SqlTask {
  /** A pod's batches, which raise `fence` to its token before it publishes anything. */
  const batches = (who: string, token: number): Request => ({
    who,
    token,
    sql: `UPDATE ${table} SET fence = $1 WHERE ${store} = 17`,
    values: [token],
    describe: () => ({ says: 'writes its batches' }),
  });
  const publish = (who: string, token: number, file: number): Request => ({
    who,
    token,
    values: [token, file],
    describe: (before, after) => outcomeOf(upload, token, file, before, after),
  });
  async function importFile(run: SqlRun, who: string, token: number, file: number): Promise<void> {
    await run.send(batches(who, token));
    await run.send(publish(who, token, file));
  }

  return {
    parameters: ['the token', "the file's number"],
    table,
    schema: `CREATE TABLE ${table} (${store} integer PRIMARY KEY, fence bigint, ${upload} integer);
      ALTER TABLE ${table} ADD IF NOT EXISTS file text, ADD prices jsonb, ADD incoming jsonb`,
    contents: `INSERT INTO ${table} VALUES (16, 0, 0), (17, 0, 0), (18, 1, 0), (19, 50, 50)`,
    target: `${store} = 17`,
    columns: `fence::float8, ${upload}`,
    changedOthers: 'Your statement changed another store. Restrict it to the row of store 17.',
    show: (row) => ({ fence: row.fence ?? '–', [upload]: row[upload] ?? '–' }),
    runs: [
      // An old file is redelivered, first to a pod that writes batches, and then to one that doesn't.
      // Only the second pod has a token above `fence`, which shows whether the row was updated.
      async (run) => {
        await importFile(run, 'A', 1, 2);
        await importFile(run, 'B', 2, 1);
        await run.send(publish('C', 3, 1));
        await run.send(publish('C', 3, 2));
      },
      // Both pods have the same file, so only the token can keep them apart.
      async (run) => {
        await run.send(batches('A', 1));
        await run.send(batches('B', 2));
        await run.send(publish('A', 1, 1));
        await run.send(publish('B', 2, 1));
      },
      // A small file needs no batches, so publishing it has to raise the fence.
      async (run) => {
        await run.send(batches('A', 1));
        await run.send(publish('B', 2, 1));
        await run.send(publish('A', 1, 2));
      },
      // Both numbers can have gaps, and a stale pod can have either an older or a newer file.
      async (run) => {
        await run.send(batches('A', 9));
        await importFile(run, 'B', 40, 3);
        await run.send(publish('A', 9, 2));
        await run.send(publish('A', 9, 12));
        await run.send(publish('B', 40, 10));
      },
      // Without batches, the first request finds an unused row, and the next is far ahead of it.
      async (run) => {
        await run.send(publish('A', 1, 1));
        await run.send(publish('B', 700, 300));
        await run.send(publish('A', 699, 300));
      },
      async (run) => {
        await run.send(batches('A', 1));
        await run.sendDuring(batches('B', 2), publish('A', 1, 1));
      },
      // A's request for file 1 was delayed, and arrives while A is publishing its next file.
      async (run) => {
        await run.send(batches('A', 1));
        const sql = `UPDATE ${table} SET fence = $1, ${upload} = $2 WHERE ${store} = 17`;
        await run.sendDuring({ ...publish('A', 1, 2), sql }, publish('A', 1, 1));
      },
    ],
    success:
      'Your statement published new files, and rejected stale tokens, older files and a file that the store already had.',
  };
}

/** Checks the statement of lesson 14, in which `$1` is the token and `$2` is the file's number. */
export const checkPublish = task<string>(
  [
    'A request can be out of date in two ways: its token can be stale, or its file can be old. Each needs its own comparison.',
    "A pod's earlier writes may have raised `fence` to its own token, so an equal token must be accepted. Is the same true of an equal file number?",
    'Write one `UPDATE` that sets both columns. Its `WHERE` clause needs three conditions, for the store, the token and the file.',
  ],
  (sql) => judgeSql(publishTask(schemaOf(sql)), sql),
);
