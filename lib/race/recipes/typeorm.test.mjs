// Finds a lost update in code that uses TypeORM. The recipe is tested with these versions:
//   npm install typeorm@1.1.4 pg@8.23.1
// Set TEST_DATABASE_URL to a PostgreSQL database that you use only for tests, and run node --test.
// For Vitest, import test from 'vitest' instead.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNoRace, onPostgres, race } from 'lease-lab/race';
import pg from 'pg';
import { DataSource, EntitySchema } from 'typeorm';

const columns = { id: { type: 'int', primary: true }, balance: { type: 'int' } };
const entities = [new EntitySchema({ name: 'account', columns })];

// The code under test. Without the row lock, two clients can read the same balance.
const deposit = (source, { lock }) =>
  source.transaction(async (manager) => {
    const locking = lock ? { lock: { mode: 'pessimistic_write' } } : {};
    const { balance } = await manager.findOneOrFail('account', { where: { id: 1 }, ...locking });
    await manager.update('account', 1, { balance: balance + 10 });
  });

const schema = 'CREATE TABLE IF NOT EXISTS account (id int PRIMARY KEY, balance int NOT NULL)';
const reset = 'DELETE FROM account; INSERT INTO account VALUES (1, 100)';
const balanceIn = async (db) => (await db.query('SELECT balance FROM account')).rows[0].balance;

function twoClients(options, signal) {
  const client = async ({ db }) => {
    // TypeORM calls new driver.Pool(), which has to return our pool.
    function Pool() {
      return db;
    }
    const source = new DataSource({ type: 'postgres', driver: { ...pg, Pool }, entities });
    await deposit(await source.initialize(), options);
  };
  return {
    shared: { db: onPostgres(process.env.TEST_DATABASE_URL, reset, { schema }) },
    clients: { A: client, B: client },
    upTo: 2, // TypeORM's start-up queries multiply the orderings, so we limit the preemptions.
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
