// These answers to lesson 22 differ in how they handle errors. The expected verdicts are model-labelled.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import type { App, AppStore } from '../review/app';
import * as checks from '../review/pull-requests';
import type { Code } from '../review/requirement';
import type { Login } from '../review/servers';
import { testRepairs } from './review-answers';

stopTrackingPromises();

type Work<Result = unknown> = () => Promise<Result>;

const HIDDEN = /The error never reaches the caller/;
const BLOCKED = /although none of its own requests has failed/;
const STALE = /the database has \d and the search index has \d/;

const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
const ignore = () => {};

/** Passes on the error of the last attempt. */
async function retry<Result>(attempts: number, work: Work<Result>, ms = 0): Promise<Result> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await work();
    } catch (error) {
      if (attempt === attempts) throw error;
      if (ms > 0) await sleep(ms);
    }
  }
}

/** Returns `undefined` if the lock stays busy. */
async function poll<Result>({ locks }: App, key: string, attempts: number, work: Work<Result>) {
  while (!(await locks.tryAcquire(key))) {
    if (--attempts === 0) return undefined;
    await sleep(100);
  }
  return work().finally(() => locks.release(key));
}

/** Runs `cleanUp` after an error, and passes the error on. */
const onError = <Result>(call: Promise<Result>, cleanUp: Work) =>
  call.catch((error: unknown) => cleanUp().then(() => Promise.reject(error)));

const add = async (store: AppStore, key: string, n: number) => {
  const sum = (await store.get(key)) + n;
  await store.set(key, sum);
  return sum;
};

describe('getAccessToken', () => {
  const read = ({ db }: App, user: string) => db.get<Login>(`login:${user}`);
  const save = ({ db }: App, user: string, login: unknown) => db.set(`login:${user}`, login);
  const refreshing =
    (renew: (app: App, user: string, login: Login) => Promise<Login>) => (app: App, user: string) =>
      app.locks.withLock(user, async () => {
        const login = await read(app, user);
        return (login.expired ? await renew(app, user, login) : login).access;
      });
  const renew = async (app: App, user: string, login: Login, attempts = 1) => {
    const renewed = await retry(attempts, () => app.api.refreshLogin(login.refresh));
    await retry(attempts, () => save(app, user, renewed));
    return renewed;
  };
  testRepairs(
    checks.checkLogin,
    'request changes',
    {
      'retrying each request under the lock': refreshing((...args) => renew(...args, 3)),
      'saving in a transaction, whose commit can fail': (app, user) =>
        app.locks.withLock(user, () =>
          app.db.transaction(async (tx) => {
            const login = await tx.get<Login>(`login:${user}`);
            if (!login.expired) return login.access;
            const renewed = await app.api.refreshLogin(login.refresh);
            return tx.set(`login:${user}`, renewed).then(() => renewed.access);
          }),
        ),
    },
    {
      'clearing the login before refreshing it': [
        refreshing((app, user, login) => save(app, user, null).then(() => renew(app, user, login))),
        BLOCKED,
      ],
      'restoring the cleared login after an error, which can fail too': [
        refreshing(async (app, user, login) => {
          await save(app, user, null);
          const refresh = app.api.refreshLogin(login.refresh);
          const renewed = await onError(refresh, () => save(app, user, login));
          return save(app, user, renewed).then(() => renewed);
        }),
        BLOCKED,
      ],
      'signing the user out after three failed refreshes': [
        refreshing(async (app, user, login) => {
          const refresh = retry(3, () => app.api.refreshLogin(login.refresh));
          const renewed = await onError(refresh, () => save(app, user, null));
          return save(app, user, renewed).then(() => renewed);
        }),
        BLOCKED,
      ],
      'returning the expired token after three attempts': [
        refreshing((app, user, login) => renew(app, user, login, 3).catch(() => login)),
        HIDDEN,
      ],
      'retrying the save after the release': [
        async (app, user) => {
          let unsaved: Login | undefined;
          const access = await refreshing(async (_app, _user, login) => {
            const renewed = await app.api.refreshLogin(login.refresh);
            await save(app, user, renewed).catch(() => (unsaved = renewed));
            return renewed;
          })(app, user);
          if (unsaved) await save(app, user, unsaved);
          return access;
        },
        /is used twice/,
      ],
      'retrying with the refresh token that it read before the lock': [
        async (app, user) => {
          const first = await read(app, user);
          return refreshing(async (_app, _user, login) => {
            const refresh = app.api.refreshLogin(login.refresh);
            const renewed = await refresh.catch(() => app.api.refreshLogin(first.refresh));
            return save(app, user, renewed).then(() => renewed);
          })(app, user);
        },
        /`'r0'` is used twice/,
      ],
      'locking the refresh token instead of the user': [
        async (app, user) => {
          const first = await read(app, user);
          if (!first.expired) return first.access;
          return app.locks.withLock(first.refresh, async () => {
            const login = await read(app, user);
            return (login.expired ? await renew(app, user, login) : login).access;
          });
        },
        /and C calls.*`'r1'` is used twice/,
      ],
    },
  );
});

describe('buildReport', () => {
  const build = async ({ db, api }: App, month: string) =>
    db.set(`report:${month}`, await api.renderReport(await db.get(`sales:${month}`)));
  const job = async (app: App, month: string) =>
    (await app.db.get(`report:${month}`)) || build(app, month);
  testRepairs(
    checks.checkReport,
    'approve',
    {
      "storing the string 'unavailable' as a status": (app, month) =>
        poll(app, month, 1, async () => {
          await app.db.set(`status:${month}`, 'unavailable');
          if ((await app.db.get<string>(`status:${month}`)) === 'unavailable')
            await job(app, month);
        }),
      'retrying with the lock released in between': (app, month) =>
        retry(2, () => poll(app, month, 1, () => job(app, month))),
      async 'throwing without waiting for the release'(app, month) {
        if (!(await app.locks.tryAcquire(month))) return;
        await job(app, month).finally(() => void app.locks.release(month));
      },
    },
    {
      'giving up silently after five attempts': [
        (app, month) => poll(app, month, 1, () => retry(5, () => job(app, month)).catch(ignore)),
        HIDDEN,
      ],
      'taking two failed reads for a missing report': [
        (app, month) =>
          poll(app, month, 1, async () => {
            const saved = await retry(2, () => app.db.get(`report:${month}`)).catch(ignore);
            if (!saved) await build(app, month);
          }),
        /rendered twice/,
      ],
      'a marker that stays if the outage also hits its removal': [
        (app, month) =>
          poll(app, month, 1, async () => {
            if (await app.db.get(`started:${month}`)) return;
            await app.db.set(`started:${month}`, true);
            await onError(job(app, month), () => app.db.set(`started:${month}`, false));
          }),
        /starts after A has finished.*hasn't been saved/,
      ],
    },
  );
});

describe('addPoints', () => {
  type Args = [user: string, order: string, n: number];
  const job = ({ db }: App, ...[user, order, n]: Args) =>
    db.transaction((tx) => tx.set(`receipt:${order}`, n).then(() => add(tx, `points:${user}`, n)));
  const locked = (app: App, ...args: Args) => app.locks.withLock(args[0], () => job(app, ...args));
  const swallowing =
    (attempts: number) =>
    (app: App, ...args: Args) =>
      retry(attempts, () => locked(app, ...args)).catch(ignore);
  testRepairs(
    checks.checkPoints,
    'request changes',
    {
      'three attempts that pass on the last error': (app, ...args) =>
        retry(3, () => locked(app, ...args), 100),
      'retrying until the outage ends': (app, ...args) =>
        app.locks.withLock(args[0], () => retry(Infinity, () => job(app, ...args))),
    },
    {
      'three attempts that swallow the last error': [swallowing(3), HIDDEN],
      'a thousand attempts that swallow the last error': [swallowing(1_000), HIDDEN],
      'retrying for two hours, and then returning': [
        async (app, ...args) => {
          for (const end = Date.now() + 7_200_000; Date.now() < end; await sleep(100)) {
            if (await locked(app, ...args).catch(ignore)) return;
          }
        },
        HIDDEN,
      ],
      'backing off, and then making a last attempt without the lock': [
        (app, ...args) => retry(5, () => locked(app, ...args), 100).catch(() => job(app, ...args)),
        /A retries `tx.set` without holding the lock `'ann'`/,
      ],
      'one lock for all retries': [
        (app, ...args) =>
          locked(app, ...args).catch(() => app.locks.withLock('all', () => locked(app, ...args))),
        /That lock is too broad/,
      ],
      'a retry that waits for the lock only ten times': [
        (app, ...args) =>
          locked(app, ...args).catch(() => poll(app, args[0], 10, () => job(app, ...args))),
        /B then holds the lock for an hour/,
      ],
      'swallowing errors only after it has had to wait': [
        async (app, ...args) =>
          (await poll(app, args[0], 1, () => job(app, ...args))) ?? swallowing(2)(app, ...args),
        HIDDEN,
      ],
      'returning the transaction from `try` without `await`': [
        async (app, ...args) => {
          await app.locks.acquire(args[0]);
          try {
            return job(app, ...args);
          } finally {
            await app.locks.release(args[0]);
          }
        },
        /releases the lock while its call to `transaction` is still in progress.*without `await`/,
      ],
    },
  );
});

describe('reserve', () => {
  async function job({ db }: App, product: string, n: number) {
    const stock = await db.get(`stock:${product}`);
    if (stock >= n) await db.set(`stock:${product}`, stock - n);
    return stock >= n;
  }
  testRepairs(
    checks.checkStock,
    'request changes',
    {
      'polling, and retrying with the lock released in between': (app, key, n) =>
        retry(3, () => poll(app, key, Infinity, () => job(app, key, n)), 100),
    },
    {
      'returning false after three attempts': [
        (app, key, n) =>
          app.locks.withLock(key, () => retry(3, () => job(app, key, n))).catch(() => false),
        HIDDEN,
      ],
      'keeping the lock if the retry fails too': [
        async (app, key, n) => {
          await app.locks.acquire(key);
          const isReserved = await retry(2, () => job(app, key, n));
          return app.locks.release(key).then(() => isReserved);
        },
        /without releasing `'tea'`/,
      ],
      'locking the amount in stock instead of the product': [
        async (app, key, n) =>
          app.locks.withLock(`${key}:${await app.db.get(`stock:${key}`)}`, () => job(app, key, n)),
        /and C calls.*in total/,
      ],
    },
  );

  test('a variable that only the handling of an error uses is noticed', async () => {
    const failedProducts = new Set<string>();
    const lastStock = new Map<string, number>();
    const answers: Code<[string, number]>[] = [
      async (app, key, n) => {
        if (failedProducts.has(key)) throw new Error('The database is down.');
        const call = app.locks.withLock(key, () => retry(2, () => job(app, key, n)));
        return onError(call, async () => failedProducts.add(key));
      },
      (app, key, n) =>
        app.locks.withLock(key, async () => {
          const read = retry(2, () => app.db.get(`stock:${key}`));
          const stock = await read.catch((error) => lastStock.get(key) ?? Promise.reject(error));
          if (stock >= n) await app.db.set(`stock:${key}`, stock - n);
          lastStock.set(key, stock >= n ? stock - n : stock);
          return stock >= n;
        }),
    ];
    for (const code of answers) {
      const { verdict } = await checks.checkStock({ decision: 'request changes', code });
      assert.match(verdict.message, /The clients stand for different servers/);
    }
  });
});

describe('setPrice', () => {
  const read = ({ db }: App, key: string) => db.get(`price:${key}`);
  const copy = async (app: App, key: string) => app.api.indexPrice(key, await read(app, key));
  const lockedCopy = (app: App, key: string) => app.locks.withLock(key, () => copy(app, key));
  const afterSaving =
    (index: (app: App, key: string, price: number) => Promise<unknown>) =>
    (app: App, key: string, price: number) =>
      app.db.set(`price:${key}`, price).then(() => index(app, key, price));
  /** Hands the price to `resend` after the release, if the index has rejected it. */
  const resending = (resend: (app: App, key: string, price: number) => Promise<unknown>) =>
    afterSaving(async (app, key) => {
      const unsent = await app.locks.withLock(key, async () => {
        const price = await read(app, key);
        return app.api.indexPrice(key, price).catch(() => price);
      });
      if (unsent) await resend(app, key, unsent);
    });
  testRepairs(
    checks.checkPrice,
    'request changes',
    {
      'locking and reading again for a retry': resending(lockedCopy),
      'leaving the retry to a holder that has yet to read the price': resending((app, key) =>
        poll(app, key, 1, () => copy(app, key)),
      ),
      'restoring the old price under the lock': (app, key, price) =>
        app.locks.withLock(key, async () => {
          const old = await read(app, key);
          await app.db.set(`price:${key}`, price);
          await onError(app.api.indexPrice(key, price), () => app.db.set(`price:${key}`, old));
        }),
    },
    {
      'retrying indexPrice after the release': [
        resending((app, key, price) => app.api.indexPrice(key, price)),
        /A retries `indexPrice` without holding the lock `'tea'`.*search index has/,
      ],
      'reading again for a retry, but without the lock': [resending(copy), STALE],
      'backing off, and then reading again without the lock': [
        afterSaving((app, key) =>
          retry(4, () => lockedCopy(app, key), 100).catch(() =>
            sleep(100).then(() => copy(app, key)),
          ),
        ),
        STALE,
      ],
      'locking again for a retry, but without reading': [
        resending((app, key, price) =>
          app.locks.withLock(key, () => app.api.indexPrice(key, price)),
        ),
        /doesn't read the data again/,
      ],
      'retrying under the lock, but with the argument': [
        afterSaving((app, key, price) =>
          app.locks.withLock(key, () => copy(app, key).catch(() => app.api.indexPrice(key, price))),
        ),
        STALE,
      ],
      'skipping a price that it has recorded as indexed': [
        (app, key, price) =>
          app.locks.withLock(key, async () => {
            await app.db.set(`price:${key}`, price);
            if ((await app.db.get(`indexed:${key}`)) === price) return;
            await app.api.indexPrice(key, price).then(() => app.db.set(`indexed:${key}`, price));
          }),
        /C starts after A and B have finished.*the search index has/,
      ],
      'swallowing errors only in a second pass': [
        afterSaving(async (app, key) => {
          const pass = () =>
            poll(app, key, 1, async () => {
              const price = await read(app, key);
              return app.api.indexPrice(key, price).then(() => price);
            });
          let sent = await pass();
          while (sent && sent !== (await read(app, key))) sent = await pass().catch(() => 0);
        }),
        HIDDEN,
      ],
      'leaving the retry to a timer': [
        resending(async (app, key) => setTimeout(() => lockedCopy(app, key).catch(ignore), 100)),
        /A returns before it calls `indexPrice`/,
      ],
      'restoring the old price after the release': [
        async (app, key, price) => {
          const old = await read(app, key);
          await app.db.set(`price:${key}`, price);
          await onError(lockedCopy(app, key), () => app.db.set(`price:${key}`, old));
        },
        /the database has the old price again/,
      ],
    },
  );
});

describe('transfer', () => {
  type Args = [from: string, to: string, amount: number];
  async function move(store: AppStore, ...[from, to, amount]: Args) {
    if ((await store.get(`credit:${from}`)) < amount) return false;
    await add(store, `credit:${from}`, -amount);
    await add(store, `credit:${to}`, amount);
    return true;
  }
  const job = ({ db }: App, ...args: Args) => db.transaction((tx) => move(tx, ...args));
  const holding = ({ locks }: App, [first, second]: string[], work: Work) =>
    locks.withLock(first, () => locks.withLock(second, work));
  const locked = (app: App, ...args: Args) =>
    holding(app, [args[0], args[1]].sort(), () => job(app, ...args));
  testRepairs(
    checks.checkTransfer,
    'request changes',
    { 'a second attempt': (app, ...args) => retry(2, () => locked(app, ...args)) },
    {
      'returning false after three attempts': [
        (app, ...args) => retry(3, () => locked(app, ...args)).catch(() => false),
        HIDDEN,
      ],
      'a third attempt that forgets to sort the keys': [
        (app, ...args) =>
          retry(2, () => locked(app, ...args)).catch(() =>
            holding(app, [args[0], args[1]], () => job(app, ...args)),
          ),
        /This is a deadlock/,
      ],
      'both locks, but no transaction': [
        (app, ...args) => holding(app, [args[0], args[1]].sort(), () => move(app.db, ...args)),
        /both balances have to be committed in one transaction/,
      ],
      'polling for both locks in the order of the arguments': [
        (app, ...args) =>
          poll(app, args[0], Infinity, () => poll(app, args[1], Infinity, () => job(app, ...args))),
        /A waits for `'bob'`, which B holds, and B waits for `'ann'`.*This is a deadlock/,
      ],
    },
  );
});

describe('openTicket', () => {
  const count = ({ db }: App, team: string) => add(db, `lastTicket:${team}`, 1);
  const save = ({ db }: App, team: string, text: string, n: number) =>
    db.set(`ticket:${team}:${n}`, text).then(() => n);
  const next = (app: App, team: string) => app.locks.withLock(team, () => count(app, team));
  const swallowing = async (app: App, team: string, text: string) => {
    const n = await next(app, team);
    return retry(3, () => save(app, team, text, n)).catch(() => n);
  };
  testRepairs(
    checks.checkTicket,
    'approve',
    {
      'a new number for each attempt': (app, team, text) =>
        retry(3, async () => save(app, team, text, await next(app, team))),
    },
    {
      'returning the number after three failed saves': [swallowing, HIDDEN],
      "locking the counter's value instead of the team": [
        async (app, team, text) => {
          const key = `${team}:${await app.db.get(`lastTicket:${team}`)}`;
          return save(app, team, text, await app.locks.withLock(key, () => count(app, team)));
        },
        /and C calls.*the ticket with that number doesn't have/,
      ],
    },
  );

  test('the drawing shows the failed attempts as one step, and the lock as held', async () => {
    const { text } = await checks.checkTicket({ decision: 'approve', code: swallowing });
    assert.match(text, /A acquire\('billing'\) → done \(A holds the lock\)/);
    assert.match(text, /A set\('ticket:billing:8', 'Hello'\) → error, 3 times in a row/);
  });

  test('the drawing shows that a missing value reads as undefined', async () => {
    const code = async ({ db }: App) => db.get('missing');
    const { text } = await checks.checkTicket({ decision: 'approve', code });
    assert.match(text, /get\('missing'\) → undefined/);
  });
});
