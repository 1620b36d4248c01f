// Repairs of `reserve`, a pull request in lesson 22.
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import type { App } from '../../review/app';
import { checkStock } from '../../review/pull-requests';
import type { Code } from '../../review/requirement';
import { testRepairs } from '../review-answers';
import { byHand, nothing, polling, TOO_BROAD } from './locking';

type Args = [product: string, quantity: number];

export async function job({ db }: App, product: string, quantity: number) {
  const stock = await db.get(`stock:${product}`);
  if (stock >= quantity) await db.set(`stock:${product}`, stock - quantity);
  return stock >= quantity;
}

const releasingEarly = async (app: App, key: string, n: number) => {
  await app.locks.acquire(key);
  const stock = await app.db.get(`stock:${key}`);
  if (stock < n) await app.locks.release(key);
  if (stock < n) return false;
  await app.db.set(`stock:${key}`, stock - n).finally(() => app.locks.release(key));
  return true;
};

const RIGHT: Record<string, Code<Args>> = {
  'a larger try block': (app, key, n) => byHand(app, key, () => job(app, key, n)),
  withLock: (app, key, n) => app.locks.withLock(key, () => job(app, key, n)),
  'retrying after an error': (app, key, n) =>
    byHand(app, key, () => job(app, key, n).catch(() => job(app, key, n))),
};

const WRONG: Record<string, Wrong<Code<Args>>> = {
  'releasing before the early return': [
    releasingEarly,
    /throws an error.*without releasing `'tea'`, so no later call can acquire it/,
  ],
  'doing nothing': [nothing, /instead of `true` or `false`/],
  'always refusing': [async () => false, /although there is enough in stock/],
  'removing the lock': [job, /reserve 5 in total, but the stock ends at/],
  'one lock for everybody': [
    (app, key, n) => byHand(app, 'all', () => job(app, key, n)),
    TOO_BROAD,
  ],
  'ignoring the stock': [
    (app, key, n) =>
      byHand(app, key, async () => {
        await app.db.set(`stock:${key}`, (await app.db.get(`stock:${key}`)) - n);
        return true;
      }),
    /reserve 11 in total, which is more than the stock/,
  ],
  'refusing early without the lock, and giving up after a thousand attempts': [
    async (app, key, n) =>
      (await app.db.get(`stock:${key}`)) >= n &&
      ((await polling(app, key, () => job(app, key, n), 1000)) ?? false),
    /takes an hour. B returns `false`, although there is enough/,
    'slow',
  ],
  'refusing the last packet': [
    (app, key, n) =>
      byHand(app, key, async () => (await app.db.get(`stock:${key}`)) > n && job(app, key, n)),
    /although there is enough in stock/,
  ],
  'reporting an error as a lack of stock': [
    (app, key, n) => byHand(app, key, () => job(app, key, n)).catch(() => false),
    /The error never reaches the caller/,
    'slow',
  ],
};

export function testStockAnswers(part: Part): void {
  testRepairs(checkStock, 'request changes', ...answersIn(part, RIGHT, WRONG));
}
