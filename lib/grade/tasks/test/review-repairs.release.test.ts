// These answers to lesson 22 were written from the lesson's text alone, without reading the checks.
// The expected verdicts are model-labelled.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import {
  checkLogin,
  checkPoints,
  checkPrice,
  checkReport,
  checkStock,
  checkTicket,
  checkTransfer,
} from '../../browser';
import type { App, Login } from '../../browser';

stopTrackingPromises();

type Decision = 'approve' | 'request changes';
type Store = Pick<App['db'], 'get' | 'set'>;
type Work<T> = () => Promise<T>;
type Check<Code> = (review: {
  decision: Decision;
  code: Code;
}) => Promise<{ verdict: { result: string; message: string } }>;

/** Adds a test for each answer. An answer must pass if its name starts with "right", and fail otherwise. */
function table<Code>(
  topic: string,
  check: Check<Code>,
  decision: Decision,
  answers: Record<string, NoInfer<Code>>,
) {
  for (const [name, code] of Object.entries(answers)) {
    test(`${topic}, ${name}`, async () => {
      const { verdict } = await check({ decision, code });
      assert.equal(verdict.result, name.startsWith('right') ? 'passed' : 'failed', verdict.message);
    });
  }
}

const lockAll = <T>(app: App, keys: string[], work: Work<T>): Promise<T> =>
  keys.length === 0 ? work() : app.locks.withLock(keys[0], () => lockAll(app, keys.slice(1), work));
const releaseAfter = <T>(app: App, key: string, work: Work<T>) =>
  work().finally(() => app.locks.release(key));
const ifFree = async <T>(app: App, key: string, work: Work<T>) =>
  (await app.locks.tryAcquire(key)) ? releaseAfter(app, key, work) : undefined;
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
async function add(store: Store, key: string, n: number) {
  const next = (await store.get(key)) + n;
  await store.set(key, next);
  return next;
}

const readLogin = (app: App, user: string) => app.db.get<Login>(`login:${user}`);
async function refreshIfExpired(app: App, user: string, store: Store = app.db) {
  const login = await store.get<Login>(`login:${user}`);
  if (!login.expired) return login.access;
  const renewed = await app.api.refreshLogin(login.refresh);
  await store.set(`login:${user}`, renewed);
  return renewed.access;
}

table('login', checkLogin, 'request changes', {
  'right: always locks': (app, user) => app.locks.withLock(user, () => refreshIfExpired(app, user)),
  'wrong: locks the refresh token and reads again': async (app, user) => {
    const login = await readLogin(app, user);
    return login.expired
      ? app.locks.withLock(`${user}:${login.refresh}`, () => refreshIfExpired(app, user))
      : login.access;
  },
  'right: polls until the login is fresh or the lock is free': async (app, user) => {
    for (;;) {
      const login = await readLogin(app, user);
      const access = login.expired
        ? await ifFree(app, user, () => refreshIfExpired(app, user))
        : login.access;
      if (access) return access;
      await sleep(10);
    }
  },
  'wrong: reads again but returns the first access token': async (app, user) => {
    const login = await readLogin(app, user);
    if (!login.expired) return login.access;
    return app.locks.withLock(user, async () =>
      (await readLogin(app, user)).expired ? refreshIfExpired(app, user) : login.access,
    );
  },
  'wrong: waits for the holder and assumes that it succeeded': async (app, user) =>
    (await ifFree(app, user, () => refreshIfExpired(app, user))) ??
    app.locks.withLock(user, async () => (await readLogin(app, user)).access),
  'wrong: commits after the release': (app, user) =>
    app.db.transaction((tx) => app.locks.withLock(user, () => refreshIfExpired(app, user, tx))),
  'wrong: retries the whole refresh after an error': (app, user) =>
    app.locks.withLock(user, () =>
      refreshIfExpired(app, user).catch(() => refreshIfExpired(app, user)),
    ),
  'wrong: falls back to the stored token after an error': (app, user) =>
    app.locks.withLock(user, () =>
      refreshIfExpired(app, user).catch(async () => (await readLogin(app, user)).access),
    ),
});

const hasReport = (app: App, month: string) => app.db.get<string>(`report:${month}`);
const render = async (app: App, month: string) =>
  app.db.set(`report:${month}`, await app.api.renderReport(await app.db.get(`sales:${month}`)));
async function renderIfMissing(app: App, month: string) {
  if (!(await hasReport(app, month))) await render(app, month);
}

table('report', checkReport, 'approve', {
  'right: waits for the lock': (app, month) =>
    app.locks.withLock(month, () => renderIfMissing(app, month)),
  'right: looks before and after tryAcquire': async (app, month) => {
    if (!(await hasReport(app, month))) await ifFree(app, month, () => renderIfMissing(app, month));
  },
  'right: retries once after an error': (app, month) =>
    ifFree(app, month, () => renderIfMissing(app, month).catch(() => renderIfMissing(app, month))),
  'wrong: looks only before the lock': async (app, month) => {
    if (!(await hasReport(app, month))) await ifFree(app, month, () => render(app, month));
  },
  'right: releases a lock that was busy, which does nothing': (app, month) =>
    releaseAfter(app, month, async () => {
      if (await app.locks.tryAcquire(month)) await renderIfMissing(app, month);
    }),
  'wrong: never clears its started flag': (app, month) =>
    ifFree(app, month, async () => {
      if (await app.db.get(`started:${month}`)) return;
      await app.db.set(`started:${month}`, 1);
      await render(app, month);
    }),
  'wrong: treats a failed read as a missing report': (app, month) =>
    ifFree(app, month, async () => {
      if (!(await hasReport(app, month).catch(() => undefined))) await render(app, month);
    }),
});

async function award(tx: Store, user: string, order: string, n: number) {
  await tx.set(`receipt:${order}`, n);
  await add(tx, `points:${user}`, n);
}

table('points', checkPoints, 'request changes', {
  'right: reads before the transaction and writes in parallel': ({ locks, db }, user, order, n) =>
    locks.withLock(user, async () => {
      const balance = await db.get(`points:${user}`);
      await db.transaction((tx) =>
        Promise.all([tx.set(`receipt:${order}`, n), tx.set(`points:${user}`, balance + n)]),
      );
    }),
  'right: locks the order and then the user': (app, user, order, n) =>
    lockAll(app, [`order:${order}`, user], () =>
      app.db.transaction((tx) => award(tx, user, order, n)),
    ),
  'right: acquires in the transaction and releases after the commit': (app, user, order, n) =>
    releaseAfter(app, user, () =>
      app.db.transaction((tx) => app.locks.acquire(user).then(() => award(tx, user, order, n))),
    ),
  'wrong: locks the user and order as one key': ({ locks, db }, user, order, n) =>
    locks.withLock(`${user}:${order}`, () => db.transaction((tx) => award(tx, user, order, n))),
  'wrong: writes the balance through db': ({ locks, db }, user, order, n) =>
    db.transaction(async (tx) => {
      await tx.set(`receipt:${order}`, n);
      await locks.withLock(user, () => add(db, `points:${user}`, n));
    }),
  'wrong: returns the transaction from try without await': async (
    { locks, db },
    user,
    order,
    n,
  ) => {
    await locks.acquire(user);
    try {
      return db.transaction((tx) => award(tx, user, order, n));
    } finally {
      await locks.release(user);
    }
  },
  'wrong: commits whichever writes succeeded': ({ locks, db }, user, order, n) =>
    locks.withLock(user, async () => {
      await db.transaction((tx) =>
        Promise.allSettled([tx.set(`receipt:${order}`, n), add(tx, `points:${user}`, n)]),
      );
    }),
});

async function take(store: Store, product: string, quantity: number) {
  const stock = await store.get(`stock:${product}`);
  if (stock >= quantity) await store.set(`stock:${product}`, stock - quantity);
  return stock >= quantity;
}

table('stock', checkStock, 'request changes', {
  'right: refuses early without the lock': async ({ locks, db }, product, quantity) =>
    (await db.get(`stock:${product}`)) >= quantity &&
    locks.withLock(product, () => take(db, product, quantity)),
  'right: uses a transaction': ({ locks, db }, product, quantity) =>
    locks.withLock(product, () => db.transaction((tx) => take(tx, product, quantity))),
  'right: polls with exponential backoff': async (app, product, quantity) => {
    for (let ms = 5; !(await app.locks.tryAcquire(product)); ms = Math.min(ms * 2, 100))
      await sleep(ms);
    return releaseAfter(app, product, () => take(app.db, product, quantity));
  },
  'wrong: reads before the try block': async (app, product, quantity) => {
    await app.locks.acquire(product);
    const stock = await app.db.get(`stock:${product}`);
    return releaseAfter(
      app,
      product,
      async () =>
        stock >= quantity && app.db.set(`stock:${product}`, stock - quantity).then(() => true),
    );
  },
  'wrong: gives up after five attempts': async (app, product, quantity) => {
    for (let attempt = 0; attempt < 5; attempt++) {
      if (await app.locks.tryAcquire(product))
        return releaseAfter(app, product, () => take(app.db, product, quantity));
      await sleep(10);
    }
    throw new Error('The product is busy.');
  },
  'wrong: subtracts first and then undoes it': ({ locks, db }, product, quantity) =>
    locks.withLock(product, async () => {
      if ((await add(db, `stock:${product}`, -quantity)) >= 0) return true;
      await add(db, `stock:${product}`, quantity);
      return false;
    }),
  'wrong: reports an error as a lack of stock': ({ locks, db }, product, quantity) =>
    locks.withLock(product, () => take(db, product, quantity)).catch(() => false),
  'wrong: refuses to sell the last item': ({ locks, db }, product, quantity) =>
    locks.withLock(
      product,
      async () => (await db.get(`stock:${product}`)) > quantity && take(db, product, quantity),
    ),
});

const readPrice = (app: App, product: string) => app.db.get(`price:${product}`);
const savePrice = (app: App, product: string, price: number) =>
  app.db.set(`price:${product}`, price);
async function reindex(app: App, product: string) {
  const price = await readPrice(app, product);
  await app.api.indexPrice(product, price);
  return price;
}

table('price', checkPrice, 'request changes', {
  'right: looks again after the release': async (app, product, price) => {
    await savePrice(app, product, price);
    for (;;) {
      const indexed = await ifFree(app, product, () => reindex(app, product));
      if (indexed === undefined || indexed === (await readPrice(app, product))) return;
    }
  },
  'right: indexes without a lock until the price is stable': async (app, product, price) => {
    await savePrice(app, product, price);
    while ((await reindex(app, product)) !== (await readPrice(app, product)));
  },
  'right: leaves the index to a newer call': async (app, product, price) => {
    await savePrice(app, product, price);
    await app.locks.withLock(product, async () => {
      if ((await readPrice(app, product)) === price) await app.api.indexPrice(product, price);
    });
  },
  'wrong: looks again before the release': async (app, product, price) => {
    await savePrice(app, product, price);
    await ifFree(app, product, async () => {
      while ((await reindex(app, product)) !== (await readPrice(app, product)));
    });
  },
  'wrong: looks again only once': async (app, product, price) => {
    await savePrice(app, product, price);
    const indexed = await ifFree(app, product, () => reindex(app, product));
    if (indexed !== undefined && indexed !== (await readPrice(app, product)))
      await ifFree(app, product, () => reindex(app, product));
  },
  'wrong: skips a price that looks unchanged before the lock': async (app, product, price) => {
    const previous = await readPrice(app, product);
    await savePrice(app, product, price);
    if (previous !== price) await app.locks.withLock(product, () => reindex(app, product));
  },
  'wrong: indexes its own argument': async (app, product, price) => {
    await savePrice(app, product, price);
    await app.locks.withLock(product, () => app.api.indexPrice(product, price));
  },
});

const nextNumber = (store: Store, team: string) => add(store, `lastTicket:${team}`, 1);
const saveTicket = (store: Store, team: string, text: string, n: number) =>
  store.set(`ticket:${team}:${n}`, text).then(() => n);
const open = async (store: Store, team: string, text: string) =>
  saveTicket(store, team, text, await nextNumber(store, team));

table('ticket', checkTicket, 'approve', {
  'right: uses one transaction': ({ locks, db }, team, text) =>
    locks.withLock(team, () => db.transaction((tx) => open(tx, team, text))),
  'right: takes another number after an error': ({ locks, db }, team, text) => {
    const attempt = async () =>
      saveTicket(db, team, text, await locks.withLock(team, () => nextNumber(db, team)));
    return attempt().catch(attempt);
  },
  'right: leaves gaps': async ({ locks, db }, team, text) =>
    saveTicket(db, team, text, await locks.withLock(team, () => add(db, `lastTicket:${team}`, 10))),
  'wrong: reads its number after the release': async ({ locks, db }, team, text) => {
    await locks.withLock(team, () => nextNumber(db, team));
    return saveTicket(db, team, text, await db.get(`lastTicket:${team}`));
  },
  'wrong: decrements the counter after a failed save': async ({ locks, db }, team, text) =>
    saveTicket(db, team, text, await locks.withLock(team, () => nextNumber(db, team))).catch(
      async (error: unknown) => {
        await locks.withLock(team, () => add(db, `lastTicket:${team}`, -1));
        throw error;
      },
    ),
  'wrong: restarts the counter after a failed read': ({ locks, db }, team, text) =>
    locks.withLock(team, async () => {
      const next = (await db.get(`lastTicket:${team}`).catch(() => 0)) + 1;
      await db.set(`lastTicket:${team}`, next);
      return saveTicket(db, team, text, next);
    }),
  'wrong: locks every team together': ({ locks, db }, team, text) =>
    locks.withLock('tickets', () => open(db, team, text)),
});

async function moveIn(store: Store, from: string, to: string, amount: number) {
  if ((await store.get(`credit:${from}`)) < amount) return false;
  await add(store, `credit:${from}`, -amount);
  await add(store, `credit:${to}`, amount);
  return true;
}
const move = (app: App, from: string, to: string, amount: number) =>
  app.db.transaction((tx) => moveIn(tx, from, to, amount));

table('transfer', checkTransfer, 'request changes', {
  'right: locks in descending order': (app, from, to, amount) =>
    lockAll(app, from > to ? [from, to] : [to, from], () => move(app, from, to, amount)),
  'right: releases its lock and waits for the busy lock instead': async (app, from, to, amount) => {
    for (let [first, second] = [from, to]; ; [first, second] = [second, first]) {
      const moved = await app.locks.withLock(first, () =>
        ifFree(app, second, () => move(app, from, to, amount)),
      );
      if (moved !== undefined) return moved;
    }
  },
  'right: locks the pair and then both users in order': (app, from, to, amount) => {
    const users = [from, to].sort();
    return lockAll(app, [users.join('+'), ...users], () => move(app, from, to, amount));
  },
  'wrong: locks only the pair': (app, from, to, amount) =>
    app.locks.withLock([from, to].sort().join('+'), () => move(app, from, to, amount)),
  'wrong: locks the pair and then the sender first': (app, from, to, amount) =>
    lockAll(app, [[from, to].sort().join('+'), from, to], () => move(app, from, to, amount)),
  'wrong: sorts the names as numbers': (app, from, to, amount) => {
    const users = [from, to].sort((a, b) => Number(a) - Number(b));
    return lockAll(app, users, () => move(app, from, to, amount));
  },
  'wrong: acquires the sorted locks in parallel': async (app, from, to, amount) => {
    await Promise.all([from, to].sort().map((user) => app.locks.acquire(user)));
    return releaseAfter(app, from, () => releaseAfter(app, to, () => move(app, from, to, amount)));
  },
  'wrong: compares the balance only before the locks': async (app, from, to, amount) => {
    if ((await app.db.get(`credit:${from}`)) < amount) return false;
    await lockAll(app, [from, to].sort(), () =>
      app.db.transaction((tx) =>
        add(tx, `credit:${from}`, -amount).then(() => add(tx, `credit:${to}`, amount)),
      ),
    );
    return true;
  },
});
