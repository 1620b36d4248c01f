// Finds a lost update in code that uses Prisma. The recipe is tested with these versions:
//   npm install @prisma/client@7.10.1 @prisma/adapter-pg@7.10.1 pg@8.23.1
//   npm install --save-dev prisma@7.10.1
// Copy schema.prisma from this directory into your project, and generate Prisma's client from it:
//   npx prisma generate
// Set TEST_DATABASE_URL to a PostgreSQL database that you use only for tests, and run node --test.
// For Vitest, import test from 'vitest' instead.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PrismaPg } from '@prisma/adapter-pg';
import { PrismaClient } from '@prisma/client';
import { assertNoRace, onPostgres, race } from 'lease-lab/race';

// The code under test. A transaction doesn't stop another client from reading the same balance.
const racyDeposit = (prisma) =>
  prisma.$transaction(async (tx) => {
    const { balance } = await tx.account.findUniqueOrThrow({ where: { id: 1 } });
    await tx.account.update({ where: { id: 1 }, data: { balance: balance + 10 } });
  });

// The fix lets the database do the addition.
const fixedDeposit = (prisma) =>
  prisma.account.update({ where: { id: 1 }, data: { balance: { increment: 10 } } });

const schema = 'CREATE TABLE IF NOT EXISTS "Account" (id int PRIMARY KEY, balance int NOT NULL)';
const reset = 'DELETE FROM "Account"; INSERT INTO "Account" VALUES (1, 100)';
const balanceIn = async (db) => (await db.query('SELECT balance FROM "Account"')).rows[0].balance;

function twoClients(deposit, signal) {
  // Each client stands for a process, so it must create its own PrismaClient, on the pool that race
  // gives it. If your code imports a PrismaClient from a module, make that a parameter instead.
  const client = ({ db }) => deposit(new PrismaClient({ adapter: new PrismaPg(db) }));
  return {
    // If your migrations have already created the tables, leave out schema. race refuses such a table
    // if it has @default(now()), because that default uses the real clock, whereas the clients' time
    // is simulated. Pass { allowRealTime: true } if none of your code's decisions depend on it.
    shared: { db: onPostgres(process.env.TEST_DATABASE_URL, reset, { schema }) },
    clients: { A: client, B: client },
    // Otherwise, race also tries a request so slow that Prisma's transaction times out.
    faults: { slow: 0 },
    atEnd: {
      'no deposit is lost': async ({ db }, { returned }) =>
        (await balanceIn(db)) >= 100 + 10 * Object.keys(returned).length,
    },
    // Nothing is lost if no client ever finishes, so we also show that the work gets done.
    sometimes: { 'both deposits are made': async ({ db }) => (await balanceIn(db)) === 120 },
    signal, // If the test times out, its signal ends the search.
  };
}

test('a read and then a write can lose a deposit', { timeout: 60_000 }, async ({ signal }) => {
  const result = await race(twoClients(racyDeposit, signal));
  console.log(result);
  assert.equal(result.counterexample?.failure.property, 'no deposit is lost');
});

test('an increment loses no deposit', { timeout: 60_000 }, async ({ signal }) => {
  await assertNoRace(twoClients(fixedDeposit, signal));
});
