import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import { notAttempted } from '../../checks/question';
import type { App, AppStore } from '../review/app';
import * as checks from '../review/pull-requests';
import type { Code } from '../review/requirement';
import type { Login } from '../review/servers';
import { testRepairs } from './review-answers';

stopTrackingPromises();

const TOO_BROAD = /That lock is too broad/;
const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
const nothing = async () => {};

/** Runs `work` between `acquire` and `release`, without `withLock`. */
async function byHand<Result>({ locks }: App, key: string, work: () => Promise<Result>) {
  await locks.acquire(key);
  try {
    return await work();
  } finally {
    await locks.release(key);
  }
}

/** Does the same, but polls for the lock, and gives up after some attempts. */
async function polling({ locks }: App, key: string, work: () => unknown, attempts = Infinity) {
  while (!(await locks.tryAcquire(key))) {
    if (--attempts === 0) return;
    await sleep(100);
  }
  try {
    return await work();
  } finally {
    await locks.release(key);
  }
}

test('all pull requests look the same until the learner has decided', async () => {
  const outputs = new Set<string>();
  for (const check of Object.values(checks)) {
    const { verdict, html } = await check({ decision: notAttempted(), code: nothing });
    assert.equal(verdict.result, 'not attempted');
    outputs.add(html);
  }
  assert.equal(outputs.size, 1);
});

test('a review that lacks a decision or a function is told so', async () => {
  const messageFor = async (answer: unknown) =>
    (await checks.checkStock(answer as never)).verdict.message;
  assert.match(await messageFor(undefined), /^Your decision is `undefined`, but/);
  assert.match(await messageFor({ decision: 'approve' }), /but it must be a function/);
});

describe('getAccessToken', () => {
  const read = ({ db }: App, user: string) => db.get<Login>(`login:${user}`);
  async function renew({ db, api }: App, user: string, login: Login) {
    const renewed = await api.refreshLogin(login.refresh);
    await db.set(`login:${user}`, renewed);
    return renewed.access;
  }
  async function job(app: App, user: string) {
    const login = await read(app, user);
    return login.expired ? renew(app, user, login) : login.access;
  }
  const REUSED = /`'r1'` is used twice/;
  test('the drawing shows that the provider rejects a reused refresh token', async () => {
    const { text } = await checks.checkLogin({ decision: 'request changes', code: job });
    assert.match(text, /refreshLogin\('r1'\) → .*'a2'.*refreshLogin\('r1'\) → 'already used'/s);
  });
  testRepairs(
    checks.checkLogin,
    'request changes',
    {
      async 'reading again under the lock'(app, user) {
        const login = await read(app, user);
        return login.expired ? app.locks.withLock(user, () => job(app, user)) : login.access;
      },
      'reading only under the lock': (app, user) => app.locks.withLock(user, () => job(app, user)),
      'acquiring and releasing by hand': (app, user) => byHand(app, user, () => job(app, user)),
      async 'releasing without awaiting, while another call waits'(app, user) {
        await app.locks.acquire(user);
        return job(app, user).finally(() => void app.locks.release(user));
      },
      'polling for the lock': (app, user) => polling(app, user, () => job(app, user)),
    },
    {
      'doing nothing': [nothing, /returns `undefined`/],
      'removing the lock': [job, REUSED],
      'one lock for everybody': [
        (app, user) => byHand(app, 'all', () => job(app, user)),
        TOO_BROAD,
      ],
      'reading again, but refreshing in any case': [
        (app, user) => byHand(app, user, async () => renew(app, user, await read(app, user))),
        /refreshed although it is still valid/,
      ],
      'not releasing after an early return': [
        async (app, user) => {
          await app.locks.acquire(user);
          const login = await read(app, user);
          if (!login.expired) return login.access;
          return renew(app, user, login).finally(() => app.locks.release(user));
        },
        /without releasing/,
      ],
      'reading again, but sending the old refresh token': [
        async (app, user) => {
          const login = await read(app, user);
          return byHand(app, user, async () => {
            const current = await read(app, user);
            return current.expired ? renew(app, user, login) : current.access;
          });
        },
        /`'r0'` is used twice/,
      ],
      'sending the access token': [
        async (app, user) => app.api.refreshLogin((await read(app, user)).access),
        /a1 is not a refresh token/,
      ],
      'saving only the new access token': [
        (app, user) =>
          byHand(app, user, async () => {
            const login = await read(app, user);
            if (!login.expired) return login.access;
            const renewed = await app.api.refreshLogin(login.refresh);
            await app.db.set(`login:${user}`, { ...renewed, refresh: login.refresh });
            return renewed.access;
          }),
        /doesn't end with the newest login/,
      ],
      'catching the error': [
        async (app, user) => {
          const login = await read(app, user);
          if (!login.expired) return login.access;
          return byHand(app, user, () => renew(app, user, login)).catch(() => job(app, user));
        },
        REUSED,
      ],
      'returning the old token if the lock is busy': [
        async (app, user) =>
          (await polling(app, user, () => job(app, user), 1)) ?? (await read(app, user)).access,
        /returns `'a1'`/,
      ],
    },
  );
});

describe('addPoints', () => {
  const add = async (store: AppStore, user: string, points: number) =>
    store.set(`points:${user}`, (await store.get(`points:${user}`)) + points);
  async function both(store: AppStore, user: string, order: string, points: number) {
    await store.set(`receipt:${order}`, points);
    await add(store, user, points);
  }
  const job = ({ db }: App, ...args: [string, string, number]) =>
    db.transaction((tx) => both(tx, ...args));
  const MISMATCH = /add up to a balance of 130, but the committed balance is 1[12]0\.$/;
  testRepairs(
    checks.checkPoints,
    'request changes',
    {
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
    },
    {
      'doing nothing': [
        nothing,
        /20\)`. Every call has finished, but A's points haven't been added/,
      ],
      'removing the lock': [job, MISMATCH],
      'one lock for everybody': [
        (app, ...args) => byHand(app, 'all', () => job(app, ...args)),
        TOO_BROAD,
      ],
      'removing the transaction': [
        (app, ...args) => byHand(app, args[0], () => both(app.db, ...args)),
        /balance of 110, but the committed balance is 100. The two writes were not committed together/,
      ],
      'a second lock around the transaction, with the same key': [
        (app, ...args) => byHand(app, args[0], () => byHand(app, args[0], () => job(app, ...args))),
        /A waits for `'ann'`, which A itself holds/,
      ],
      'locking the order': [
        (app, ...args) => byHand(app, args[1], () => job(app, ...args)),
        MISMATCH,
      ],
      'sleeping before the read': [
        (app, ...args) =>
          app.db.transaction((tx) =>
            byHand(app, args[0], () => sleep(500).then(() => both(tx, ...args))),
          ),
        MISMATCH,
      ],
    },
  );
});

describe('setPrice', () => {
  const save = ({ db }: App, product: string, price: number) => db.set(`price:${product}`, price);
  const copy = async ({ db, api }: App, product: string) =>
    api.indexPrice(product, await db.get(`price:${product}`));
  const trying = (attempts: number) => async (app: App, product: string, price: number) => {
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
  async function notAwaiting(app: App, key: string, price: number) {
    await save(app, key, price);
    void app.locks.withLock(key, () => copy(app, key));
  }
  const skippingUnchanged = (app: App, key: string, price: number) =>
    byHand(app, key, async () => {
      if ((await app.db.get(`price:${key}`)) === price) return;
      await save(app, key, price).then(() => copy(app, key));
    });
  test('the drawing ends where a call returns too early', async () => {
    const { text } = await checks.checkPrice({ decision: 'request changes', code: notAwaiting });
    assert.match(text, /A set\('price:tea', 6\) → done\s+This step violates "a call finishes/);
  });
  test('the drawing shows that a later call starts late, but is not slow', async () => {
    const { text } = await checks.checkPrice({ decision: 'approve', code: skippingUnchanged });
    assert.match(text, /3600 s +B acquire.*\n3600 s +B get.*\n3600 s +B release/);
  });
  test('the drawing accounts for every attempt at a busy lock', async () => {
    const { text } = await checks.checkPrice({ decision: 'request changes', code: trying(10) });
    assert.match(text, /tryAcquire\('tea'\) → false, 10 times in a row/);
  });
  const STALE = /the database has \d and the search index has \d/;
  testRepairs(
    checks.checkPrice,
    'request changes',
    {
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
    },
    {
      'doing nothing': [nothing, /6 was never saved/],
      'removing the lock': [
        (app, key, price) => save(app, key, price).then(() => copy(app, key)),
        STALE,
      ],
      'one lock for everybody': [
        (app, key, price) =>
          save(app, key, price).then(() => byHand(app, 'all', () => copy(app, key))),
        TOO_BROAD,
      ],
      'giving up after three attempts': [trying(3), STALE],
      'giving up after ten attempts': [trying(10), STALE],
      'giving up after a thousand attempts': [trying(1000), STALE],
      'throwing after ten attempts': [
        async (app, key, price) => {
          await save(app, key, price);
          if (!(await polling(app, key, () => copy(app, key).then(() => true), 10)))
            throw new Error('busy');
        },
        /throws `Error: busy`, although all the servers are available/,
      ],
      'not awaiting withLock': [notAwaiting, /its call to `withLock` is still in progress/],
      'saving the price under another key': [
        (app, key, price) => app.db.set(key, price).then(() => copy(app, key)),
        /6 was never saved/,
      ],
      'skipping a price that a failed call has saved': [
        skippingUnchanged,
        /B starts after A has finished. Every call has finished, but the database has 6/,
      ],
      'hiding an error': [
        (app, key, price) =>
          byHand(app, key, () => save(app, key, price).then(() => copy(app, key))).catch(nothing),
        /The error never reaches the caller/,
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
    },
  );
});

describe('buildReport', () => {
  const build = async ({ db, api }: App, month: string) =>
    db.set(`report:${month}`, await api.renderReport(await db.get(`sales:${month}`)));
  const job = async (app: App, month: string) =>
    (await app.db.get(`report:${month}`)) || build(app, month);
  const TWICE = /^The submitted function was correct, but .* rendered twice/;
  testRepairs(
    checks.checkReport,
    'approve',
    {
      'waiting for the lock': (app, month) => app.locks.withLock(month, () => job(app, month)),
      'polling for the lock': (app, month) => polling(app, month, () => job(app, month)),
      'looking for the report twice': async (app, month) =>
        (await app.db.get(`report:${month}`)) || polling(app, month, () => job(app, month), 1),
    },
    {
      'doing nothing': [nothing, /hasn't been saved/],
      'removing the lock': [job, TWICE],
      'one lock for everybody': [
        (app, month) => byHand(app, 'all', () => job(app, month)),
        TOO_BROAD,
      ],
      // This goes wrong only if A and B take turns more than once.
      'a flag in the database instead of the lock': [
        async (app, month) => {
          if (await app.db.get(`busy:${month}`)) return;
          await app.db.set(`busy:${month}`, true);
          await job(app, month).finally(() => app.db.set(`busy:${month}`, false));
        },
        /and B calls `buildReport\(app, 'may'\)`. The report is rendered twice/,
      ],
      'looking for a flag of its own instead of the report': [
        (app, month) =>
          byHand(app, month, async () => {
            if (await app.db.get(`done:${month}`)) return;
            await build(app, month).then(() => app.db.set(`done:${month}`, true));
          }),
        /May's report has been saved.*rendered twice/,
      ],
      "always building May's report": [
        (app, month) => byHand(app, month, () => job(app, 'may')),
        /'june'.*the right report hasn't been saved/,
      ],
      'looking for the report only before the lock': [
        async (app, month) =>
          (await app.db.get(`report:${month}`)) || byHand(app, month, () => build(app, month)),
        TWICE,
      ],
    },
  );
});

describe('reserve', () => {
  async function job({ db }: App, product: string, quantity: number) {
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
  testRepairs(
    checks.checkStock,
    'request changes',
    {
      'a larger try block': (app, key, n) => byHand(app, key, () => job(app, key, n)),
      withLock: (app, key, n) => app.locks.withLock(key, () => job(app, key, n)),
      'retrying after an error': (app, key, n) =>
        byHand(app, key, () => job(app, key, n).catch(() => job(app, key, n))),
    },
    {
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
      ],
      'refusing the last packet': [
        (app, key, n) =>
          byHand(app, key, async () => (await app.db.get(`stock:${key}`)) > n && job(app, key, n)),
        /although there is enough in stock/,
      ],
      'reporting an error as a lack of stock': [
        (app, key, n) => byHand(app, key, () => job(app, key, n)).catch(() => false),
        /The error never reaches the caller/,
      ],
    },
  );

  test('a lock in a variable is told that servers share no variables', async () => {
    const queues = new Map<string, Promise<unknown>>();
    const busy = new Set<string>();
    const inProcess: Code<[string, number]>[] = [
      (app, key, n) => {
        const turn = Promise.resolve(queues.get(key)).then(() => job(app, key, n));
        queues.set(key, turn.catch(nothing));
        return turn;
      },
      async (app, key, n) => {
        while (busy.has(key)) await sleep(10);
        busy.add(key);
        return job(app, key, n).finally(() => busy.delete(key));
      },
    ];
    for (const code of inProcess) {
      const { verdict } = await checks.checkStock({ decision: 'request changes', code });
      assert.equal(verdict.result, 'failed');
      assert.match(verdict.message, /The clients stand for different servers/);
    }
  });

  test('only one case makes a client poll a thousand times, because that is slow', async () => {
    const longWaits = new Set<string>();
    const code: Code<[string, number]> = (app, key, n) => {
      let polls = 0;
      const tryAcquire = (name: string) => {
        if (++polls === 1_000) longWaits.add(`${key} ${n}`);
        return app.locks.tryAcquire(name);
      };
      return polling({ ...app, locks: { ...app.locks, tryAcquire } }, key, () => job(app, key, n));
    };
    const { verdict } = await checks.checkStock({ decision: 'request changes', code });
    assert.equal(verdict.result, 'passed', verdict.message);
    assert.equal(longWaits.size, 1, [...longWaits].join());
  });

  test('a repair passes with either decision, but an approval gets a reminder', async () => {
    const code: Code<[string, number]> = (app, key, n) => byHand(app, key, () => job(app, key, n));
    const review = async (decision: string) => (await checks.checkStock({ decision, code })).text;
    assert.match(await review('request changes'), /^✓.*repaired the fault. The function meets/);
    assert.match(await review('approve'), /^✓.*repaired the fault.*should not have been approved/);
  });
});

describe('openTicket', () => {
  async function count({ db }: App, team: string) {
    const next = (await db.get(`lastTicket:${team}`)) + 1;
    await db.set(`lastTicket:${team}`, next);
    return next;
  }
  const opening = (numberOf: typeof count) => async (app: App, team: string, text: string) => {
    const number = await numberOf(app, team);
    await app.db.set(`ticket:${team}:${number}`, text);
    return number;
  };
  const OVERWRITTEN = /the ticket with that number doesn't have/;
  testRepairs(
    checks.checkTicket,
    'approve',
    {
      'both writes under the lock': (app, team, text) =>
        byHand(app, team, () => opening(count)(app, team, text)),
      'reading its own write in a transaction': opening(({ locks, db }, team) =>
        locks.withLock(team, () =>
          db.transaction(async (tx) => {
            await tx.set(`lastTicket:${team}`, (await tx.get(`lastTicket:${team}`)) + 1);
            return tx.get(`lastTicket:${team}`);
          }),
        ),
      ),
    },
    {
      'doing nothing': [nothing, /instead of a new number/],
      'removing the lock': [opening(count), OVERWRITTEN],
      'one lock for everybody': [
        opening((app, team) => byHand(app, 'all', () => count(app, team))),
        TOO_BROAD,
      ],
      "using the counter's old value": [
        opening(async (app, team) => (await byHand(app, team, () => count(app, team))) - 1),
        /A returns 7 instead of a new number/,
      ],
      'a random number': [
        opening(async () => 8 + Math.floor(Math.random() * 1e9)),
        /a later call could use the number/,
      ],
    },
  );
});

describe('transfer', () => {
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
  testRepairs(
    checks.checkTransfer,
    'request changes',
    {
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
    },
    {
      'doing nothing': [async () => false, /although the sender has enough credit/],
      'removing the lock': [job, WRONG_SUM],
      'one lock for everybody': [locking(() => ['all']), TOO_BROAD],
      'both locks in the order of the arguments': [
        locking((...keys) => keys),
        /A waits for `'bob'`, which B holds.*the wait never ends/,
      ],
      'one lock for each pair': [locking((...keys) => [keys.sort().join()]), WRONG_SUM],
      'ignoring the balance': [locking((...keys) => keys.sort(), move), /overdraw/],
      'reading the balance before the locks': [
        async (app, ...args) =>
          (await canPay(app, ...args)) && locking((...keys) => keys.sort(), move)(app, ...args),
        /overdraw/,
      ],
      'giving up on the second lock after a thousand attempts': [
        (app, ...args) => {
          const [first, second] = [args[0], args[1]].sort();
          const work = () => polling(app, second, () => job(app, ...args), 1000);
          return app.locks.withLock(first, async () => (await work()) ?? false);
        },
        /takes an hour. B returns `false`, although the sender has enough/,
      ],
      'refusing to send the whole balance': [
        locking(
          (...keys) => keys.sort(),
          async (app, from, to, n) =>
            (await canPay(app, from, to, n + 1)) && move(app, from, to, n),
        ),
        /'bob', 'ann', 100.*although the sender has enough credit/,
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
    },
  );
});
