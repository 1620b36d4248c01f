// Finds a lost update in code that uses knex. The recipe is tested with these versions:
//   npm install knex@3.3.0 pg@8.23.1
// It is also tested with knex 3.2.10.
// Set TEST_DATABASE_URL to a PostgreSQL database that you use only for tests, and run node --test.
// For Vitest, import test from 'vitest' instead.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import knex from 'knex';
import { assertNoRace, onPostgres, race } from 'lease-lab/race';

// The code under test. Without the row lock, two clients can read the same balance.
const deposit = (builder, { lock }) =>
  builder.transaction(async (tx) => {
    const account = () => tx('account').where({ id: 1 });
    const { balance } = await (lock ? account().forUpdate() : account()).first();
    await account().update({ balance: balance + 10 });
  });

const schema = 'CREATE TABLE IF NOT EXISTS account (id int PRIMARY KEY, balance int NOT NULL)';
const reset = 'DELETE FROM account; INSERT INTO account VALUES (1, 100)';
const balanceIn = async (db) => (await db.query('SELECT balance FROM account')).rows[0].balance;

function twoClients(options, signal) {
  const client = async ({ db }) => {
    // knex has a pool of its own, which has to take its connections from ours. From knex 3.3 on,
    // knex({ client: 'pg', connectionPool: db }) can replace these three lines.
    const builder = knex({ client: 'pg', connection: {} });
    builder.client.acquireRawConnection = () => db.connect();
    builder.client.destroyRawConnection = async (connection) => connection.release();
    await deposit(builder, options).finally(() => builder.destroy());
  };
  return {
    shared: { db: onPostgres(process.env.TEST_DATABASE_URL, reset, { schema }) },
    clients: { A: client, B: client },
    faults: { slow: 0 }, // Otherwise, the timer of knex's pool multiplies the orderings.
    atEnd: {
      'no deposit is lost': async ({ db }, { returned }) =>
        (await balanceIn(db)) >= 100 + 10 * Object.keys(returned).length,
    },
    // Nothing is lost if no client ever finishes, so we also show that the work gets done.
    sometimes: { 'both deposits are made': async ({ db }) => (await balanceIn(db)) === 120 },
    signal, // If the test times out, its signal ends the search.
  };
}

test('a deposit can be lost unless the row is locked', { timeout: 60_000 }, async ({ signal }) => {
  const { counterexample } = await race(twoClients({ lock: false }, signal));
  assert.equal(counterexample?.failure.property, 'no deposit is lost');
  await assertNoRace(twoClients({ lock: true }, signal));
});
