// A result says when the simulation itself may be the reason for a pass or a failure.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { assertNoRace, inMemory, onPostgres, race } from '..';
import { type Database, startPostgres } from '../../real';
import { type Handles, read, RESET, SCHEMA, session, write } from './transaction';

let server: Database;
before(async () => {
  server = await startPostgres();
  await server.query(SCHEMA);
});
after(() => server.end());

const NOTHING_CHANGED = /^No client changed anything in any run/;

class Mailer {
  sent = 0;
  send() {
    this.sent += 1;
  }
}

test('a worker that never finds its job gets a warning, and fails once it does', async () => {
  const schema = 'CREATE TABLE IF NOT EXISTS job (run_at timestamptz)';
  const search = (comparison: string, merge: boolean) => {
    const worker = async ({ db, mailer }: Handles & { mailer: { send(): unknown } }) => {
      await db.query('BEGIN; COMMIT');
      await db.query("DELETE FROM job WHERE run_at < now() - interval '1 day'");
      const { rowCount } = await db.query(`SELECT FROM job WHERE run_at ${comparison} now()`);
      if (rowCount === 0) return;
      await mailer.send();
      await db.query('DELETE FROM job');
    };
    return race({
      shared: {
        db: onPostgres(server.url, 'DELETE FROM job; INSERT INTO job VALUES (now())', { schema }),
        mailer: inMemory(() => new Mailer()),
      },
      clients: { A: worker, B: worker },
      atEnd: { 'at most one mail': ({ mailer }) => mailer.sent <= 1 },
      merge,
    });
  };
  for (const merge of [false, true]) {
    const { ok, warnings } = await search('<', merge);
    assert.deepEqual([ok, warnings.length], [true, 1]);
    assert.match(warnings[0], NOTHING_CHANGED);
  }
  assert.equal((await search('<=', false)).violations, 1);
});

test('any write or advisory lock counts as a change', async () => {
  const queries = [
    write(1, 'n'),
    `WITH changed AS (${write(1, 1)} RETURNING n) SELECT FROM changed`,
    `${read(1)}; ${write(1, 1)}; ${read(1)}`,
    'TRUNCATE t',
    'SELECT pg_advisory_xact_lock(1)',
  ];
  for (const query of queries) {
    const clients = { A: session(query), B: session(read(1)) };
    const result = await assertNoRace({ shared: { db: onPostgres(server.url, RESET) }, clients });
    assert.deepEqual(result.warnings, [], query);
  }
});

test('a pass names the columns that use the real clock', async (t) => {
  t.after(() => server.query('DROP TABLE token'));
  await server.query('CREATE TABLE token (used bool, created_at timestamptz DEFAULT now())');
  const redeem = async ({ db }: Handles) => {
    const valid = "SELECT FROM token WHERE NOT used AND created_at > now() - interval '1 hour'";
    if ((await db.query(valid)).rowCount === 0) return false;
    await db.query('UPDATE token SET used = true');
    return true;
  };
  const reset = 'DELETE FROM token; INSERT INTO token (used) VALUES (false)';
  const result = await assertNoRace({
    shared: { db: onPostgres(server.url, reset, { allowRealTime: true }) },
    clients: { A: redeem, B: redeem },
    atEnd: { 'used once': (_, { returned }) => !(returned.A && returned.B) },
  });
  assert.match(result.warnings[0], /allowRealTime.*real clock: token\.created_at\./);
  assert.match(result.warnings[1], NOTHING_CHANGED);
});

test('a failure of an optimistic lock on a timestamp names the clock as its cause', async () => {
  const schema = 'CREATE TABLE IF NOT EXISTS doc (n int, updated_at timestamptz)';
  const reset = 'DELETE FROM doc; INSERT INTO doc VALUES (0, now())';
  const adviceFor = async (update: string, values: (row: { updated_at: Date }) => unknown[]) => {
    const edit = async ({ db }: Handles) => {
      const [row] = (await db.query('TABLE doc')).rows;
      return (await db.query(`UPDATE doc SET n = ${row.n + 1}, ${update}`, values(row))).rowCount;
    };
    const { violations, advice = [] } = await race({
      shared: { db: onPostgres(server.url, reset, { schema }) },
      clients: { A: edit, B: edit },
      atEnd: {
        'no edit is lost': async ({ db }, { returned }) =>
          (await db.query('TABLE doc')).rows[0].n === Number(returned.A) + Number(returned.B),
      },
    });
    assert.equal(violations, 1);
    return advice.join();
  };
  const cause = /new timestamp was equal to the one that it compared/;
  assert.match(
    await adviceFor('updated_at = now() WHERE updated_at = $1', (row) => [row.updated_at]),
    cause,
  );
  assert.match(
    await adviceFor('updated_at = $1 WHERE updated_at = $2', (row) => [
      new Date(),
      row.updated_at.toISOString(),
    ]),
    cause,
  );
  assert.equal(await adviceFor('updated_at = now()', () => []), '');
  const nowTwice = () => [new Date(), new Date()];
  assert.equal(await adviceFor('updated_at = greatest($1::timestamptz, $2)', nowTwice), '');
  assert.equal(await adviceFor('updated_at = $1 WHERE updated_at <= $2', nowTwice), '');
});

test('a query that writes and has its own COMMIT gets a warning', async () => {
  const client = session(
    'BEGIN; DELETE FROM t WHERE n = 0; INSERT INTO t VALUES (3, 0) ON CONFLICT DO NOTHING; COMMIT',
  );
  const shared = { db: onPostgres(server.url, RESET) };
  const { warnings } = await assertNoRace({ shared, clients: { A: client, B: client } });
  assert.match(
    warnings.join(),
    /A single query writes and commits.*Send COMMIT as a query of its own/,
  );
});

test("a query that would wait forever isn't shown as cancelled", async () => {
  const A = async ({ db }: Handles) => {
    await (await db.connect()).query(`BEGIN; ${write(1, 1)}`);
    await db.query(write(1, 2));
  };
  const result = await race({ shared: { db: onPostgres(server.url, RESET) }, clients: { A } });
  assert.match(`${result}`, /would wait forever[^]*SET n = 2 WHERE id = 1 has to wait$/);
});
