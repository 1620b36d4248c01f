// Finds a lost update in code that uses Sequelize. The recipe is tested with these versions:
//   npm install sequelize@6.37.8 pg@8.23.1
// Set TEST_DATABASE_URL to a PostgreSQL database that you use only for tests, and run node --test.
// For Vitest, import test from 'vitest' instead.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNoRace, onPostgres, race } from 'lease-lab/race';
import pg from 'pg';
import { DataTypes, Sequelize } from 'sequelize';

// The code under test. Without the row lock, two clients can read the same balance.
function deposit(sequelize, { lock }) {
  const table = { tableName: 'account', timestamps: false };
  const Account = sequelize.define('Account', { balance: DataTypes.INTEGER }, table);
  return sequelize.transaction(async (transaction) => {
    const account = await Account.findByPk(1, { transaction, lock });
    await account.update({ balance: account.balance + 10 }, { transaction });
  });
}

const schema = 'CREATE TABLE IF NOT EXISTS account (id int PRIMARY KEY, balance int NOT NULL)';
const reset = 'DELETE FROM account; INSERT INTO account VALUES (1, 100)';
const balanceIn = async (db) => (await db.query('SELECT balance FROM account')).rows[0].balance;
const settings = { dialect: 'postgres', databaseVersion: '18.0.0', logging: false };

function twoClients(options, signal) {
  const client = ({ db }) => {
    // Sequelize has a pool of its own, so we give it the class of our pool's connections.
    function Client(config) {
      return new db.Client({ ...config, ...db.options });
    }
    return deposit(new Sequelize({ ...settings, dialectModule: { ...pg, Client } }), options);
  };
  return {
    shared: { db: onPostgres(process.env.TEST_DATABASE_URL, reset, { schema }) },
    clients: { A: client, B: client },
    faults: { slow: 0 }, // Otherwise, race also tries a request so slow that the pool times out.
    upTo: 1, // Sequelize's start-up queries multiply the orderings. Raise this to try more of them.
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
