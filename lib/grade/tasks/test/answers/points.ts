// Repairs of `addPoints`, a pull request in lesson 22.
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import type { App, AppStore } from '../../review/app';
import { checkPoints } from '../../review/pull-requests';
import type { Code } from '../../review/requirement';
import { testRepairs } from '../review-answers';
import { byHand, nothing, polling, sleep, TOO_BROAD } from './locking';

type Args = [user: string, order: string, points: number];

const add = async (store: AppStore, user: string, points: number) =>
  store.set(`points:${user}`, (await store.get(`points:${user}`)) + points);

async function both(store: AppStore, user: string, order: string, points: number) {
  await store.set(`receipt:${order}`, points);
  await add(store, user, points);
}

const job = ({ db }: App, ...args: [string, string, number]) =>
  db.transaction((tx) => both(tx, ...args));

const MISMATCH = /add up to a balance of 130, but the committed balance is 1[12]0\.$/;

const RIGHT: Record<string, Code<Args>> = {
  'the lock around the transaction': (app, ...args) =>
    app.locks.withLock(args[0], () => job(app, ...args)),
  'polling for the lock': (app, ...args) => polling(app, args[0], () => job(app, ...args)),
  async 'acquiring inside the transaction, and releasing after it'(app, ...args) {
    const work = (tx: AppStore) => app.locks.acquire(args[0]).then(() => both(tx, ...args));
    await app.db.transaction(work).finally(() => app.locks.release(args[0]));
  },
  'writing in parallel': (app, user, order, points) =>
    byHand(app, user, () =>
      app.db.transaction((tx) =>
        Promise.all([tx.set(`receipt:${order}`, points), add(tx, user, points)]),
      ),
    ),
};

const WRONG: Record<string, Wrong<Code<Args>>> = {
  'doing nothing': [nothing, /20\)`. Every call has finished, but A's points haven't been added/],
  'removing the lock': [job, MISMATCH],
  'one lock for everybody': [
    (app, ...args) => byHand(app, 'all', () => job(app, ...args)),
    TOO_BROAD,
    'slow',
  ],
  'removing the transaction': [
    (app, ...args) => byHand(app, args[0], () => both(app.db, ...args)),
    /balance of 110, but the committed balance is 100. The two writes were not committed together/,
  ],
  'a second lock around the transaction, with the same key': [
    (app, ...args) => byHand(app, args[0], () => byHand(app, args[0], () => job(app, ...args))),
    /A waits for `'ann'`, which A itself holds/,
  ],
  'locking the order': [(app, ...args) => byHand(app, args[1], () => job(app, ...args)), MISMATCH],
  'sleeping before the read': [
    (app, ...args) =>
      app.db.transaction((tx) =>
        byHand(app, args[0], () => sleep(500).then(() => both(tx, ...args))),
      ),
    MISMATCH,
  ],
};

export function testPointsAnswers(part: Part): void {
  testRepairs(checkPoints, 'request changes', ...answersIn(part, RIGHT, WRONG));
}
