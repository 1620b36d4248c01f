// The task of lesson 14, in which the learner writes the statement that publishes a file.
import isEqual from 'lodash/isEqual';
import type { Row } from '../../real/servers/database';
import { judgeSql, type Outcome, type Request, type SqlRun, type SqlTask } from './sql-run';
import { task } from './task';

/** A pod's batches, which raise `fence` to its token before it publishes anything. */
const batches = (who: string, token: number): Request => ({
  who,
  token,
  sql: 'UPDATE catalogue SET fence = $1 WHERE store = 17',
  values: [token],
  describe: () => ({ says: 'writes its batches' }),
});

const publish = (who: string, token: number, file: number): Request => ({
  who,
  token,
  values: [token, file],
  describe: (before, after) => outcomeOf(token, file, before, after),
});

function outcomeOf(token: number, file: number, before: Row, after: Row): Outcome {
  const isStale = token < before.fence;
  const isValid = !isStale && file > before.file;
  const expected = isValid ? { fence: token, file } : before;
  const refused = isEqual(after, before);
  const attempt = `tries to publish file ${file}${refused ? ': rejected' : ''}`;
  const row = {
    says: after.file === file && !refused ? `publishes file ${file}` : attempt,
    refused,
  };
  if (isEqual(after, expected)) return row;

  const violation = `The fence should be ${expected.fence}, and the file should be ${expected.file}.`;
  const reason = isValid
    ? `Token ${token} isn't stale, because \`fence\` was ${before.fence}. File ${file} is newer than file ${before.file}, so it should have been published`
    : isStale
      ? `Token ${token} is stale, because another pod has written with token ${before.fence}, so nothing should have changed`
      : `The store already had file ${before.file}, so file ${file} should have been rejected without changing anything`;
  const problem =
    (isValid && misplacedToken(token, file, after)) ||
    `${reason}. However, your statement ${changesIn(before, after)}.`;
  return { ...row, violation, problem };
}

/** Explains a valid request that saved the file's number but didn't leave its token in `fence`. */
function misplacedToken(token: number, file: number, after: Row): string | undefined {
  if (after.fence === file && after.file === token) {
    return "Your statement saved the token in `file` and the file's number in `fence`. In this task, `$1` is the token and `$2` is the file's number.";
  }
  if (after.file !== file) return undefined;
  return `Your statement published file ${file}, but \`fence\` was ${after.fence} afterwards. It also has to save token ${token} there, because later requests are compared with \`fence\`.`;
}

function changesIn(before: Row, after: Row): string {
  if (!('file' in after)) return 'deleted the row';
  const changes = ['fence', 'file']
    .filter((column) => after[column] !== before[column])
    .map((column) => `\`${column}\` from ${before[column]} to ${after[column]}`);
  return `changed ${changes.join(' and ') || 'nothing'}`;
}

async function importFile(run: SqlRun, who: string, token: number, file: number): Promise<void> {
  await run.send(batches(who, token));
  await run.send(publish(who, token, file));
}

const PUBLISH: SqlTask = {
  parameters: ['the token', "the file's number"],
  table: 'catalogue',
  schema: 'CREATE TABLE catalogue (store integer PRIMARY KEY, fence bigint, file integer)',
  contents: 'INSERT INTO catalogue VALUES (16, 0, 0), (17, 0, 0), (18, 1, 0), (19, 50, 50)',
  target: 'store = 17',
  columns: 'fence::float8, file',
  changedOthers: 'Your statement changed another store. Restrict it to the row of store 17.',
  show: ({ fence, file }) => ({ fence: fence ?? '–', file: file ?? '–' }),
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
      const sql = 'UPDATE catalogue SET fence = $1, file = $2 WHERE store = 17';
      await run.sendDuring({ ...publish('A', 1, 2), sql }, publish('A', 1, 1));
    },
  ],
  success:
    'Your statement published new files, and rejected stale tokens, older files and a file that the store already had.',
};

/** Checks the statement of lesson 14, in which `$1` is the token and `$2` is the file's number. */
export const checkPublish = task<string>(
  [
    'A request can be out of date in two ways: its token can be stale, or its file can be old. Each needs its own comparison.',
    "A pod's earlier writes may have raised `fence` to its own token, so an equal token must be accepted. Is the same true of an equal file number?",
    'Write one `UPDATE` that sets both columns. Its `WHERE` clause needs three conditions, for the store, the token and the file.',
  ],
  (sql) => judgeSql(PUBLISH, sql),
);
