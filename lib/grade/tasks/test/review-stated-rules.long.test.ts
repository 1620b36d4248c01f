// Each of these answers breaks a rule that lesson 22 states, and its message has to name that mistake.
import { describe } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import type { App } from '../review/app';
import { checkStock, checkTransfer } from '../review/pull-requests';
import { testRepairs } from './review-answers';

stopTrackingPromises();

const THROWS_AFTER_WRITE = /call throws an error after its write has been committed/;

function withTimeout<Value>(ms: number, request: Promise<Value>) {
  let timer: ReturnType<typeof setTimeout>;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('timeout')), ms);
  });
  return Promise.race([request, timeout]).finally(() => clearTimeout(timer));
}

const reserve =
  (read: (app: App, key: string) => Promise<number>, readsBack = false) =>
  (app: App, product: string, quantity: number) =>
    app.locks.withLock(product, async () => {
      const key = `stock:${product}`;
      const stock = await read(app, key);
      if (stock < quantity) return false;
      await app.db.set(key, stock - quantity);
      if (readsBack) await app.db.get(key);
      return true;
    });

describe('reserve', () => {
  testRepairs(
    checkStock,
    'request changes',
    {},
    {
      'a timeout on the read': [
        reserve(({ db }, key) => withTimeout(30_000, db.get(key))),
        /after it has waited 30,000 ms for `get\('stock:tea'\)`/,
      ],
      'reading the stock back': [reserve(({ db }, key) => db.get(key), true), THROWS_AFTER_WRITE],
    },
  );
});

describe('transfer', () => {
  testRepairs(
    checkTransfer,
    'request changes',
    {},
    {
      'reading a balance back': [
        ({ locks, db }, from, to, amount) => {
          const [first, second] = [from, to].sort();
          return locks.withLock(first, () =>
            locks.withLock(second, async () => {
              const balances = [await db.get(`credit:${from}`), await db.get(`credit:${to}`)];
              if (balances[0] < amount) return false;
              await db.transaction(async (tx) => {
                await tx.set(`credit:${from}`, balances[0] - amount);
                await tx.set(`credit:${to}`, balances[1] + amount);
              });
              return (await db.get(`credit:${from}`)) === balances[0] - amount;
            }),
          );
        },
        THROWS_AFTER_WRITE,
      ],
    },
  );
});
