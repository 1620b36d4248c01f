// What the tests of the copies share.
import assert from 'node:assert/strict';
import { Client } from 'pg';
import { onPostgres, type PostgresOptions, race } from '..';
import { session } from './transaction';

export const block = (body: string) => `DO $$ DECLARE t text; BEGIN ${body}; END $$`;

/** Returns a loop that runs the statement which an expression builds from each row of a catalogue. */
export const forEachTable = (statement: string, catalogue = 'pg_tables') =>
  `FOR t IN SELECT ${statement} FROM ${catalogue} WHERE schemaname !~ '^(pg_|information)' LOOP EXECUTE t; END LOOP`;

/** Returns SQL for a table whose copy has this size. The table itself is compressed, so it is made quickly. */
export const wideTable = (name: string, megabytes: number) =>
  `CREATE TABLE ${name} AS SELECT repeat('x', ${2 ** 19}) AS text FROM generate_series(1, ${2 * megabytes})`;

/** Runs a search that passes, unless race refuses it. */
export async function search(
  { url }: { url: string },
  reset: string,
  options?: PostgresOptions,
  more = {},
) {
  const shared = { db: onPostgres(url, reset, options) };
  const result = await race({
    shared,
    clients: { A: session('SELECT 1') },
    onProgress() {},
    ...more,
  });
  assert.ok(result.ok, `${result}`);
  return result;
}

/** Runs the statement in an announcement, and returns the server's warnings. */
export async function restore({ url }: { url: string }, message: string) {
  const client = new Client(url);
  const warnings: string[] = [];
  client.on('notice', (notice) => notice.severity === 'WARNING' && warnings.push(notice.message!));
  await client.connect();
  await client.query(/^ {2}SELECT .*$/m.exec(message)![0]).finally(() => client.end());
  return warnings;
}
