// Repairs of `setPrice`, a pull request in lesson 22.
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import type { App } from '../../review/app';
import { checkPrice } from '../../review/pull-requests';
import type { Code } from '../../review/requirement';
import { testRepairs } from '../review-answers';
import { byHand, nothing, polling, TOO_BROAD } from './locking';

type Args = [product: string, price: number];

const save = ({ db }: App, product: string, price: number) => db.set(`price:${product}`, price);

const copy = async ({ db, api }: App, product: string) =>
  api.indexPrice(product, await db.get(`price:${product}`));

export const trying = (attempts: number) => async (app: App, product: string, price: number) => {
  await save(app, product, price);
  await polling(app, product, () => copy(app, product), attempts);
};

/** The holder repeats its work if another client has left a flag. */
const flagging = (looksAfterRelease: boolean) => async (app: App, key: string, price: number) => {
  await save(app, key, price);
  await app.db.set(`dirty:${key}`, 1);
  do {
    if (!(await app.locks.tryAcquire(key))) return;
    try {
      do {
        await app.db.set(`dirty:${key}`, 0);
        await copy(app, key);
      } while (!looksAfterRelease && (await app.db.get(`dirty:${key}`)));
    } finally {
      await app.locks.release(key);
    }
  } while (looksAfterRelease && (await app.db.get(`dirty:${key}`)));
};

export async function notAwaiting(app: App, key: string, price: number) {
  await save(app, key, price);
  void app.locks.withLock(key, () => copy(app, key));
}

export const skippingUnchanged = (app: App, key: string, price: number) =>
  byHand(app, key, async () => {
    if ((await app.db.get(`price:${key}`)) === price) return;
    await save(app, key, price).then(() => copy(app, key));
  });

const STALE = /the database has \d and the search index has \d/;

const RIGHT: Record<string, Code<Args>> = {
  'waiting for the lock': (app, product, price) =>
    save(app, product, price).then(() => byHand(app, product, () => copy(app, product))),
  'both writes at once, which end under the lock': (app, product, price) =>
    app.locks.withLock(product, async () => {
      const writes = [save(app, product, price), app.api.indexPrice(product, price)];
      await Promise.allSettled(writes);
      await Promise.all(writes);
    }),
  'polling for the lock': trying(Infinity),
  async 'polling without sleeping, and releasing without awaiting'(app, key, price) {
    await save(app, key, price);
    while (!(await app.locks.tryAcquire(key)));
    await copy(app, key).finally(() => void app.locks.release(key));
  },
  'a flag that the holder reads after its release': flagging(true),
  async 'no lock, but repeating until the price is unchanged'(app, product, price) {
    await save(app, product, price);
    for (let sent; sent !== price; price = await app.db.get(`price:${product}`))
      await app.api.indexPrice(product, (sent = price));
  },
};

const WRONG: Record<string, Wrong<Code<Args>>> = {
  'doing nothing': [nothing, /6 was never saved/],
  'removing the lock': [
    (app, key, price) => save(app, key, price).then(() => copy(app, key)),
    STALE,
  ],
  'one lock for everybody': [
    (app, key, price) => save(app, key, price).then(() => byHand(app, 'all', () => copy(app, key))),
    TOO_BROAD,
    'slow',
  ],
  'giving up after three attempts': [trying(3), STALE, 'slow'],
  'giving up after ten attempts': [trying(10), STALE, 'slow'],
  'giving up after a thousand attempts': [trying(1000), STALE, 'slow'],
  'throwing after ten attempts': [
    async (app, key, price) => {
      await save(app, key, price);
      if (!(await polling(app, key, () => copy(app, key).then(() => true), 10)))
        throw new Error('busy');
    },
    /throws `Error: busy`, although all the servers are available/,
    'slow',
  ],
  'not awaiting withLock': [notAwaiting, /its call to `withLock` is still in progress/],
  'saving the price under another key': [
    (app, key, price) => app.db.set(key, price).then(() => copy(app, key)),
    /6 was never saved/,
  ],
  'skipping a price that a failed call has saved': [
    skippingUnchanged,
    /B starts after A has finished. Every call has finished, but the database has 6/,
    'slow',
  ],
  'hiding an error': [
    (app, key, price) =>
      byHand(app, key, () => save(app, key, price).then(() => copy(app, key))).catch(nothing),
    /The error never reaches the caller/,
    'slow',
  ],
  'a flag that the holder reads before its release': [flagging(false), STALE],
  'waiting, but indexing the argument': [
    (app, key, price) =>
      save(app, key, price).then(() => byHand(app, key, () => app.api.indexPrice(key, price))),
    STALE,
  ],
  'skipping both writes': [
    (app, key, price) =>
      polling(app, key, () => save(app, key, price).then(() => copy(app, key)), 1),
    /5 was never saved/,
  ],
};

export function testPriceAnswers(part: Part): void {
  testRepairs(checkPrice, 'request changes', ...answersIn(part, RIGHT, WRONG));
}
