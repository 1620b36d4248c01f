// Finds a lost update in code that uses Drizzle. The recipe is tested with these versions:
//   npm install drizzle-orm@0.45.4 pg@8.23.1
// Set TEST_DATABASE_URL to a PostgreSQL database that you use only for tests, and run node --test.
// For Vitest, import test from 'vitest' instead.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { integer, pgTable } from 'drizzle-orm/pg-core';
import { assertNoRace, onPostgres, race } from 'lease-lab/race';

const account = pgTable('account', { id: integer().primaryKey(), balance: integer().notNull() });

// The code under test. Without the row lock, two clients can read the same balance.
const deposit = (orm, { lock }) =>
  orm.transaction(async (tx) => {
    const isOurs = eq(account.id, 1);
    const select = tx.select().from(account).where(isOurs);
    const [row] = await (lock ? select.for('update') : select);
    const balance = row.balance + 10;
    await tx.update(account).set({ balance }).where(isOurs);
  });

const schema = 'CREATE TABLE IF NOT EXISTS account (id int PRIMARY KEY, balance int NOT NULL)';
const reset = 'DELETE FROM account; INSERT INTO account VALUES (1, 100)';
const balanceIn = async (db) => (await db.query('SELECT balance FROM account')).rows[0].balance;

function twoClients(options, signal) {
  const client = ({ db }) => deposit(drizzle(db), options);
  return {
    shared: { db: onPostgres(process.env.TEST_DATABASE_URL, reset, { schema }) },
    clients: { A: client, B: client },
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
