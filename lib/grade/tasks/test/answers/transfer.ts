// Repairs of `transfer`, a pull request in lesson 22.
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import type { App, AppStore } from '../../review/app';
import { checkTransfer } from '../../review/pull-requests';
import type { Code } from '../../review/requirement';
import { testRepairs } from '../review-answers';
import { byHand, nothing, polling, sleep, TOO_BROAD } from './locking';

type Args = [from: string, to: string, amount: number];

const add = async (store: AppStore, user: string, amount: number) =>
  store.set(`credit:${user}`, (await store.get(`credit:${user}`)) + amount);

const move = ({ db }: App, ...[from, to, amount]: Args) =>
  db.transaction((tx) => add(tx, from, -amount).then(() => add(tx, to, amount))).then(() => true);

const canPay = async ({ db }: App, ...[from, , amount]: Args) =>
  (await db.get(`credit:${from}`)) >= amount;

const job = async (app: App, ...args: Args) => (await canPay(app, ...args)) && move(app, ...args);

const locking =
  (keysOf: (from: string, to: string) => string[], inner = job) =>
  (app: App, ...args: Args) =>
    keysOf(args[0], args[1]).reduceRight(
      (work, key) => () => app.locks.withLock(key, work),
      () => inner(app, ...args),
    )();

const WRONG_SUM = /the total of all balances has/;

const RIGHT: Record<string, Code<Args>> = {
  'both locks in alphabetical order': locking((...keys) => keys.sort()),
  'both locks in the opposite order': locking((...keys) => keys.sort().reverse()),
  async 'both locks by hand'(app, ...args) {
    const keys = [args[0], args[1]].sort();
    for (const key of keys) await app.locks.acquire(key);
    return job(app, ...args).finally(() => Promise.all(keys.map(app.locks.release)));
  },
  async 'backing off if the second lock is busy'(app, ...args) {
    for (;;) {
      const work = () => job(app, ...args);
      const result = await byHand(app, args[0], () => polling(app, args[1], work, 1));
      if (result !== undefined) return result;
      await sleep(100 * Math.random());
    }
  },
};

const WRONG: Record<string, Wrong<Code<Args>>> = {
  'doing nothing': [async () => false, /although the sender has enough credit/],
  'removing the lock': [job, WRONG_SUM],
  'one lock for everybody': [locking(() => ['all']), TOO_BROAD, 'slow'],
  'both locks in the order of the arguments': [
    locking((...keys) => keys),
    /A waits for `'bob'`, which B holds.*the wait never ends/,
    'slow',
  ],
  'one lock for each pair': [locking((...keys) => [keys.sort().join()]), WRONG_SUM],
  'ignoring the balance': [locking((...keys) => keys.sort(), move), /overdraw/, 'slow'],
  'reading the balance before the locks': [
    async (app, ...args) =>
      (await canPay(app, ...args)) && locking((...keys) => keys.sort(), move)(app, ...args),
    /overdraw/,
    'slow',
  ],
  'giving up on the second lock after a thousand attempts': [
    (app, ...args) => {
      const [first, second] = [args[0], args[1]].sort();
      const work = () => polling(app, second, () => job(app, ...args), 1000);
      return app.locks.withLock(first, async () => (await work()) ?? false);
    },
    /takes an hour. B returns `false`, although the sender has enough/,
    'slow',
  ],
  'refusing to send the whole balance': [
    locking(
      (...keys) => keys.sort(),
      async (app, from, to, n) => (await canPay(app, from, to, n + 1)) && move(app, from, to, n),
    ),
    /'bob', 'ann', 100.*although the sender has enough credit/,
    'slow',
  ],
  'returning nothing': [nothing, /instead of `true` or `false`/],
  'swapping the sender and the receiver': [
    (app, from, to, amount) => locking((...keys) => keys.sort())(app, to, from, amount),
    /`credit:ann` should end at 90, but it is 110/,
  ],
  'only crediting the receiver': [
    (app, _from, to, amount) => add(app.db, to, amount),
    /changed by 10/,
  ],
  'locking the receiver': [locking((_, to) => [to]), WRONG_SUM],
  'one account after the other, without a transaction': [
    async (app, from, to, amount) => {
      await byHand(app, from, () => add(app.db, from, -amount));
      await byHand(app, to, () => add(app.db, to, amount));
    },
    /fallen by 10/,
  ],
};

export function testTransferAnswers(part: Part): void {
  testRepairs(checkTransfer, 'request changes', ...answersIn(part, RIGHT, WRONG));
}
