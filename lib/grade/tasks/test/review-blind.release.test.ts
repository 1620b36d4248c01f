// These repairs were written from the text of lesson 22 alone, without reading its checks.
// The expected verdicts are model-labelled.
import { describe } from 'node:test';
import { stopTrackingPromises } from '../../../test/untracked-promises';
import type { App } from '../review/app';
import type { Login } from '../review/servers';
import * as checks from '../review/pull-requests';
import { testRepairs } from './review-answers';

stopTrackingPromises();

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Calls `work` until it succeeds, with exponential back-off, and throws the last error if every attempt fails. */
async function retry<T>(maxAttempts: number, work: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      if (attempt >= maxAttempts) throw error;
      await sleep(Math.min(50 * 2 ** attempt, 5000));
    }
  }
}

describe('getAccessToken', () => {
  testRepairs(
    checks.checkLogin,
    'request changes',
    {
      'releases the lock between attempts, but holds it until the login is saved': async (
        { locks, db, api },
        user,
      ) => {
        const key = `login:${user}`;
        return retry(4, () =>
          locks.withLock(`lock:${key}`, async () => {
            const login = await db.get<Login>(key);
            if (!login.expired) return login.access;
            const renewed = await api.refreshLogin(login.refresh);
            await retry(Infinity, () => db.set(key, renewed));
            return renewed.access;
          }),
        );
      },
      'treats a failed first read as a reason to read again under the lock': async (
        { locks, db, api },
        user,
      ) => {
        const key = `login:${user}`;
        const early = await db.get<Login>(key).catch(() => undefined);
        if (early && !early.expired) return early.access;
        await locks.acquire(`lock:${key}`);
        return db
          .get<Login>(key)
          .then(async (login) => {
            if (!login.expired) return login;
            const renewed = await api.refreshLogin(login.refresh);
            await retry(Infinity, () => db.set(key, renewed));
            return renewed;
          })
          .then((login) => login.access)
          .finally(() => locks.release(`lock:${key}`));
      },
      'repeats whichever step failed, in a state machine under the lock': async (
        { locks, db, api },
        user,
      ) => {
        const key = `login:${user}`;
        return locks.withLock(`lock:${key}`, async () => {
          let login: Login | undefined;
          let renewed: Login | undefined;
          for (;;) {
            try {
              login ??= await db.get<Login>(key);
              if (!login.expired) return login.access;
              renewed ??= await api.refreshLogin(login.refresh);
              await db.set(key, renewed);
              return renewed.access;
            } catch {
              await sleep(250);
            }
          }
        });
      },
    },
    {
      'retries the refresh and the save as one step': [
        async ({ locks, db, api }, user) => {
          const key = `login:${user}`;
          return locks.withLock(`lock:${key}`, async () => {
            const login = await db.get<Login>(key);
            if (!login.expired) return login.access;
            return retry(3, async () => {
              const renewed = await api.refreshLogin(login.refresh);
              await db.set(key, renewed);
              return renewed.access;
            });
          });
        },
        /continues although its `set` has failed.*used twice/,
      ],
      'retries a failed save after releasing the lock': [
        async ({ locks, db, api }, user) => {
          const key = `login:${user}`;
          let unsaved: Login | undefined;
          const access = await locks.withLock(`lock:${key}`, async () => {
            const login = await db.get<Login>(key);
            if (!login.expired) return login.access;
            const renewed = await api.refreshLogin(login.refresh);
            await db.set(key, renewed).catch(() => {
              unsaved = renewed;
            });
            return renewed.access;
          });
          if (unsaved) await retry(Infinity, () => db.set(key, unsaved));
          return access;
        },
        /refresh token `'r1'` is used twice/,
      ],
      'falls back to the earlier read when the read under the lock fails': [
        async ({ locks, db, api }, user) => {
          const key = `login:${user}`;
          const early = await db.get<Login>(key);
          if (!early.expired) return early.access;
          return locks.withLock(`lock:${key}`, async () => {
            const login = await db.get<Login>(key).catch(() => early);
            if (!login.expired) return login.access;
            const renewed = await api.refreshLogin(login.refresh);
            await retry(Infinity, () => db.set(key, renewed));
            return renewed.access;
          });
        },
        /continues although its `get` has failed.*used twice/,
      ],
      'returns the new token after six failed attempts to save it': [
        async ({ locks, db, api }, user) => {
          const key = `login:${user}`;
          return locks.withLock(`lock:${key}`, async () => {
            const login = await db.get<Login>(key);
            if (!login.expired) return login.access;
            const renewed = await api.refreshLogin(login.refresh);
            await retry(6, () => db.set(key, renewed)).catch(() => {});
            return renewed.access;
          });
        },
        /never reaches the caller, because A returns after its `set` has failed/,
      ],
    },
  );
});

describe('buildReport', () => {
  testRepairs(
    checks.checkReport,
    'approve',
    {
      'keeps the error until after the release, and throws it with a cause': async (
        { locks, db, api },
        month,
      ) => {
        const key = `report:${month}`;
        if (!(await locks.tryAcquire(`lock:${key}`))) return;
        const [outcome] = await Promise.allSettled([
          (async () => {
            if (await db.get<string>(key)) return;
            const report = await api.renderReport(await db.get(`sales:${month}`));
            await retry(3, () => db.set(key, report));
          })(),
        ]);
        await locks.release(`lock:${key}`);
        if (outcome.status === 'rejected')
          throw new Error('The report was not built.', { cause: outcome.reason });
      },
      'keeps the rendered report between attempts, and waits for the lock each time': async (
        { locks, db, api },
        month,
      ) => {
        const key = `report:${month}`;
        const sales = await retry(2, () => db.get(`sales:${month}`));
        let report: string | undefined;
        await retry(3, () =>
          locks.withLock(`lock:${key}`, async () => {
            if (await db.get<string>(key)) return;
            report ??= await api.renderReport(sales);
            await db.set(key, report);
          }),
        );
      },
      'backs off without the lock, and leaves the retry to a call that holds it': async (
        { locks, db, api },
        month,
      ) => {
        const key = `report:${month}`;
        await retry(3, async () => {
          if (!(await locks.tryAcquire(`lock:${key}`))) return;
          try {
            if (await db.get<string>(key)) return;
            await db.set(key, await api.renderReport(await db.get(`sales:${month}`)));
          } finally {
            await locks.release(`lock:${key}`);
          }
        });
      },
    },
    {
      'assumes that there is no report when the read fails': [
        async ({ locks, db, api }, month) => {
          const key = `report:${month}`;
          const sales = await db.get(`sales:${month}`);
          if (!(await locks.tryAcquire(`lock:${key}`))) return;
          try {
            if (await retry(2, () => db.get<string>(key)).catch(() => undefined)) return;
            await db.set(key, await api.renderReport(sales));
          } finally {
            await locks.release(`lock:${key}`);
          }
        },
        /continues although its `get` has failed.*rendered twice/,
      ],
      'releases the lock during the back-off, and does not look for a report again': [
        async ({ locks, db, api }, month) => {
          const key = `report:${month}`;
          const sales = await db.get(`sales:${month}`);
          if (!(await locks.tryAcquire(`lock:${key}`))) return;
          try {
            if (await db.get<string>(key)) return;
            const report = await api.renderReport(sales).catch(async () => {
              await locks.release(`lock:${key}`);
              await sleep(1000);
              await locks.acquire(`lock:${key}`);
              return api.renderReport(sales);
            });
            await db.set(key, report);
          } finally {
            await locks.release(`lock:${key}`);
          }
        },
        /releases the lock before it retries `renderReport`.*rendered twice/,
      ],
      'stores a marker while it renders, and clears the marker after an error': [
        async ({ locks, db, api }, month) => {
          const key = `report:${month}`;
          const sales = await db.get(`sales:${month}`);
          const claimed = await locks.withLock(`lock:${key}`, async () => {
            if (await db.get<boolean>(`claimed:${month}`)) return false;
            if (await db.get<string>(key)) return false;
            await db.set(`claimed:${month}`, true);
            return true;
          });
          if (!claimed) return;
          try {
            await db.set(key, await api.renderReport(sales));
          } catch (error) {
            await retry(3, () => db.set(`claimed:${month}`, false));
            throw error;
          }
        },
        /B starts after A has finished.*report hasn't been saved/,
      ],
      'ignores a failed render because the next hour will try again': [
        async ({ locks, db, api }, month) => {
          const key = `report:${month}`;
          const sales = await db.get(`sales:${month}`);
          await locks.withLock(`lock:${key}`, async () => {
            if (await db.get<string>(key)) return;
            const report = await api.renderReport(sales).catch(() => undefined);
            if (report) await db.set(key, report);
          });
        },
        /never reaches the caller, because A returns after its `renderReport` has failed/,
      ],
    },
  );
});

describe('addPoints', () => {
  testRepairs(
    checks.checkPoints,
    'request changes',
    {
      'acquires the lock inside the transaction, and releases it after each attempt to commit':
        async ({ locks, db }, user, order, n) => {
          const key = `points:${user}`;
          await retry(3, () =>
            db
              .transaction(async (tx) => {
                await tx.set(`receipt:${order}`, n);
                await locks.acquire(`lock:${key}`);
                await tx.set(key, (await tx.get(key)) + n);
              })
              .finally(() => locks.release(`lock:${key}`)),
          );
        },
      'reads the balance once, and retries the transaction without releasing the lock': async (
        { locks, db },
        user,
        order,
        n,
      ) => {
        const key = `points:${user}`;
        await locks.withLock(`lock:${key}`, async () => {
          const balance = await retry(2, () => db.get(key));
          await retry(Infinity, () =>
            db.transaction((tx) =>
              Promise.all([tx.set(key, balance + n), tx.set(`receipt:${order}`, n)]),
            ),
          );
        });
      },
      'looks for the receipt before each retry, and throws all of the errors together': async (
        { locks, db },
        user,
        order,
        n,
      ) => {
        const key = `points:${user}`;
        const errors: unknown[] = [];
        while (errors.length < 3) {
          try {
            return await locks.withLock(`lock:${key}`, () =>
              db.transaction(async (tx) => {
                if (errors.length > 0 && (await tx.get(`receipt:${order}`)) !== undefined) return;
                await tx.set(key, (await tx.get(key)) + n);
                await tx.set(`receipt:${order}`, n);
              }),
            );
          } catch (error) {
            await sleep(100 * errors.push(error));
          }
        }
        throw new AggregateError(errors, 'The points were not added.');
      },
    },
    {
      'keeps the balance from an earlier attempt after releasing the lock': [
        async ({ locks, db }, user, order, n) => {
          const key = `points:${user}`;
          let balance: number | undefined;
          await retry(3, () =>
            locks.withLock(`lock:${key}`, () =>
              db.transaction(async (tx) => {
                balance ??= await tx.get<number>(key);
                await tx.set(key, balance + n);
                await tx.set(`receipt:${order}`, n);
              }),
            ),
          );
        },
        /releases the lock before it retries `tx\.set`, and doesn't read the data again/,
      ],
      'falls back to separate writes after three failed transactions': [
        async ({ locks, db }, user, order, n) => {
          const key = `points:${user}`;
          await locks.withLock(`lock:${key}`, async () => {
            const save = async (store: Pick<App['db'], 'get' | 'set'>) => {
              await store.set(key, (await store.get(key)) + n);
              await store.set(`receipt:${order}`, n);
            };
            await retry(3, () => db.transaction(save)).catch(() => save(db));
          });
        },
        /two writes were not committed together/,
      ],
      'retries both writes inside one transaction': [
        async ({ locks, db }, user, order, n) => {
          const key = `points:${user}`;
          await locks.withLock(`lock:${key}`, () =>
            db.transaction((tx) =>
              retry(3, async () => {
                await tx.set(key, (await tx.get(key)) + n);
                await tx.set(`receipt:${order}`, n);
              }),
            ),
          );
        },
        /a balance of 110, but the committed balance is 120/,
      ],
      'returns the retry from a catch block without awaiting it': [
        async ({ locks, db }, user, order, n) => {
          const key = `points:${user}`;
          const save = () =>
            db.transaction(async (tx) => {
              await tx.set(key, (await tx.get(key)) + n);
              await tx.set(`receipt:${order}`, n);
            });
          await locks.acquire(`lock:${key}`);
          try {
            return await save();
          } catch {
            return save();
          } finally {
            await locks.release(`lock:${key}`);
          }
        },
        /releases the lock while its call to `transaction` is still in progress/,
      ],
    },
  );
});

describe('reserve', () => {
  testRepairs(
    checks.checkStock,
    'request changes',
    {
      'restores the old stock under the lock after a failed write, and throws the error': async (
        { locks, db },
        product,
        quantity,
      ) => {
        const key = `stock:${product}`;
        return locks.withLock(`lock:${key}`, async () => {
          const stock = await db.get(key);
          if (stock < quantity) return false;
          try {
            await db.set(key, stock - quantity);
            return true;
          } catch (error) {
            await db.set(key, stock).catch(() => {});
            throw error;
          }
        });
      },
      'releases the lock in both the catch block and the finally block': async (
        { locks, db },
        product,
        quantity,
      ) => {
        const key = `stock:${product}`;
        for (let attempt = 1; ; attempt++) {
          await locks.acquire(`lock:${key}`);
          try {
            const stock = await db.get(key);
            if (stock < quantity) return false;
            await db.set(key, stock - quantity);
            return true;
          } catch (error) {
            await locks.release(`lock:${key}`);
            if (attempt === 3) throw error;
            await sleep(500);
          } finally {
            await locks.release(`lock:${key}`);
          }
        }
      },
      'reads outside the lock, and starts again if the stock has changed under the lock': async (
        { locks, db },
        product,
        quantity,
      ) => {
        const key = `stock:${product}`;
        for (;;) {
          const seen = await retry(3, () => db.get(key));
          if (seen < quantity) return false;
          const saved = await locks.withLock(`lock:${key}`, async () => {
            if ((await db.get(key)) !== seen) return false;
            await db.set(key, seen - quantity);
            return true;
          });
          if (saved) return true;
        }
      },
    },
    {
      'adds the quantity back after a failed write': [
        async ({ locks, db }, product, quantity) => {
          const key = `stock:${product}`;
          return locks.withLock(`lock:${key}`, async () => {
            const stock = await db.get(key);
            if (stock < quantity) return false;
            try {
              await db.set(key, stock - quantity);
              return true;
            } catch (error) {
              await db.set(key, (await db.get(key)) + quantity);
              throw error;
            }
          });
        },
        /the stock ends at 7 instead of 5/,
      ],
      'rereads the stock for a retry, but does not compare it with the quantity again': [
        async ({ locks, db }, product, quantity) => {
          const key = `stock:${product}`;
          let isEnough = false;
          return retry(3, () =>
            locks.withLock(`lock:${key}`, async () => {
              const stock = await db.get(key);
              isEnough ||= stock >= quantity;
              if (!isEnough) return false;
              await db.set(key, stock - quantity);
              return true;
            }),
          );
        },
        /reserve 6 in total, which is more than the stock/,
      ],
      'counts a busy lock as one of its twelve attempts': [
        async ({ locks, db }, product, quantity) => {
          const key = `stock:${product}`;
          return retry(12, async () => {
            if (!(await locks.tryAcquire(`lock:${key}`))) throw new Error('The lock is busy.');
            try {
              const stock = await db.get(key);
              if (stock < quantity) return false;
              await db.set(key, stock - quantity);
              return true;
            } finally {
              await locks.release(`lock:${key}`);
            }
          });
        },
        /The lock is busy.*although all the servers are available/,
      ],
      'records a failure in the database before it releases the lock': [
        async ({ locks, db }, product, quantity) => {
          const key = `stock:${product}`;
          await locks.acquire(`lock:${key}`);
          let failure: unknown;
          try {
            const stock = await db.get(key);
            if (stock < quantity) return false;
            await db.set(key, stock - quantity);
            return true;
          } catch (error) {
            failure = error;
            throw error;
          } finally {
            if (failure) await db.set(`lastError:${product}`, String(failure));
            await locks.release(`lock:${key}`);
          }
        },
        /ended without releasing `'lock:stock:tea'`/,
      ],
    },
  );
});

describe('setPrice', () => {
  testRepairs(
    checks.checkPrice,
    'request changes',
    {
      'saves outside the lock, and rereads the price in each attempt to update the index': async (
        { locks, db, api },
        product,
        price,
      ) => {
        const key = `price:${product}`;
        await retry(3, () => db.set(key, price));
        await retry(3, () =>
          locks.withLock(`lock:${key}`, async () => api.indexPrice(product, await db.get(key))),
        );
      },
      'restores the old price under the lock when the index fails, and throws the error': async (
        { locks, db, api },
        product,
        price,
      ) => {
        const key = `price:${product}`;
        await locks.withLock(`lock:${key}`, async () => {
          const previous = await db.get(key);
          await db.set(key, price);
          try {
            await api.indexPrice(product, price);
          } catch (error) {
            await db.set(key, previous);
            throw error;
          }
        });
      },
      'uses no lock, and updates the index until a reread matches': async (
        { db, api },
        product,
        price,
      ) => {
        const key = `price:${product}`;
        await db.set(key, price);
        let indexed: number;
        let latest = price;
        do {
          indexed = latest;
          await retry(Infinity, () => api.indexPrice(product, indexed));
          latest = await retry(Infinity, () => db.get(key));
        } while (latest !== indexed);
      },
    },
    {
      'indexes its own price when the read under the lock fails': [
        async ({ locks, db, api }, product, price) => {
          const key = `price:${product}`;
          await db.set(key, price);
          await locks.withLock(`lock:${key}`, async () => {
            const latest = await db.get(key).catch(() => price);
            await api.indexPrice(product, latest);
          });
        },
        /its `get` has failed.*the database has 5 and the search index has 6/,
      ],
      'acquires the lock again to retry the index with its own price': [
        async ({ locks, db, api }, product, price) => {
          const key = `price:${product}`;
          let isSaved = false;
          await retry(3, () =>
            locks.withLock(`lock:${key}`, async () => {
              if (!isSaved) await db.set(key, price);
              isSaved = true;
              await api.indexPrice(product, price);
            }),
          );
        },
        /releases the lock before it retries `indexPrice`, and doesn't read the data again/,
      ],
      'restores the old price after it has released the lock': [
        async ({ locks, db, api }, product, price) => {
          const key = `price:${product}`;
          let previous: number | undefined;
          try {
            await locks.withLock(`lock:${key}`, async () => {
              const current = await db.get(key);
              await db.set(key, price);
              previous = current;
              await api.indexPrice(product, price);
            });
          } catch (error) {
            if (previous !== undefined) await db.set(key, previous);
            throw error;
          }
        },
        /the database has the old price again/,
      ],
      // If A's `set` fails, its `indexPrice` can take effect after the next call has succeeded,
      // so the index ends with A's price.
      'sends both writes with Promise.all, which releases the lock at the first error': [
        async ({ locks, db, api }, product, price) => {
          const key = `price:${product}`;
          await locks.withLock(`lock:${key}`, () =>
            Promise.all([db.set(key, price), api.indexPrice(product, price)]),
          );
        },
        /releases the lock while its call to `(indexPrice|set)` is still in progress/,
      ],
    },
  );
});

describe('transfer', () => {
  testRepairs(
    checks.checkTransfer,
    'request changes',
    {
      'releases both locks from a list of clean-up steps after each attempt': async (
        { locks, db },
        from,
        to,
        amount,
      ) => {
        const [source, target] = [`credit:${from}`, `credit:${to}`];
        return retry(3, async () => {
          const cleanUp: (() => Promise<unknown>)[] = [];
          try {
            for (const key of [source, target].sort().reverse()) {
              await locks.acquire(`lock:${key}`);
              cleanUp.push(() => locks.release(`lock:${key}`));
            }
            return await db.transaction(async (tx) => {
              const balance = await tx.get(source);
              if (balance < amount) return false;
              await tx.set(source, balance - amount);
              await tx.set(target, (await tx.get(target)) + amount);
              return true;
            });
          } finally {
            await Promise.allSettled(cleanUp.map((step) => step()));
          }
        });
      },
      'keeps the first lock during the back-off, and releases only the second': async (
        { locks, db },
        from,
        to,
        amount,
      ) => {
        const [source, target] = [`credit:${from}`, `credit:${to}`];
        const [first, second] = [`lock:${source}`, `lock:${target}`].sort();
        return locks.withLock(first, () =>
          retry(4, () =>
            locks.withLock(second, () =>
              db.transaction(async (tx) => {
                const balance = await tx.get(source);
                if (balance < amount) return false;
                await tx.set(source, balance - amount);
                await tx.set(target, (await tx.get(target)) + amount);
                return true;
              }),
            ),
          ),
        );
      },
      'aborts the transaction with an error of its own when the credit is too low': async (
        { locks, db },
        from,
        to,
        amount,
      ) => {
        const [source, target] = [`credit:${from}`, `credit:${to}`];
        const [first, second] = [`lock:${source}`, `lock:${target}`].sort();
        const tooLow = new Error('The sender does not have enough credit.');
        return locks
          .withLock(first, () =>
            locks.withLock(second, () =>
              db.transaction(async (tx) => {
                await tx.set(target, (await tx.get(target)) + amount);
                const balance = await tx.get(source);
                if (balance < amount) throw tooLow;
                await tx.set(source, balance - amount);
              }),
            ),
          )
          .then(
            () => true,
            (error) => (error === tooLow ? false : Promise.reject(error)),
          );
      },
    },
    {
      'catches an error inside the transaction, and throws it after the commit': [
        async ({ locks, db }, from, to, amount) => {
          const [source, target] = [`credit:${from}`, `credit:${to}`];
          const [first, second] = [`lock:${source}`, `lock:${target}`].sort();
          let failure: unknown;
          const moved = await locks.withLock(first, () =>
            locks.withLock(second, () =>
              db.transaction(async (tx) => {
                try {
                  const balance = await tx.get(source);
                  if (balance < amount) return false;
                  await tx.set(source, balance - amount);
                  await tx.set(target, (await tx.get(target)) + amount);
                  return true;
                } catch (error) {
                  failure = error;
                  return false;
                }
              }),
            ),
          );
          if (failure) throw failure;
          return moved;
        },
        /commits only one balance/,
      ],
      'keeps the second lock during the back-off, and acquires the first again': [
        async ({ locks, db }, from, to, amount) => {
          const [source, target] = [`credit:${from}`, `credit:${to}`];
          const [first, second] = [`lock:${source}`, `lock:${target}`].sort();
          const move = () =>
            db.transaction(async (tx) => {
              const balance = await tx.get(source);
              if (balance < amount) return false;
              await tx.set(source, balance - amount);
              await tx.set(target, (await tx.get(target)) + amount);
              return true;
            });
          await locks.acquire(first);
          await locks.acquire(second);
          try {
            return await move();
          } catch {
            await locks.release(first);
            await sleep(200);
            await locks.acquire(first);
            return await move();
          } finally {
            await locks.release(second);
            await locks.release(first);
          }
        },
        /This is a deadlock/,
      ],
      'returns false after five failed transactions': [
        async ({ locks, db }, from, to, amount) => {
          const [source, target] = [`credit:${from}`, `credit:${to}`];
          const [first, second] = [`lock:${source}`, `lock:${target}`].sort();
          return locks.withLock(first, () =>
            locks.withLock(second, () =>
              retry(5, () =>
                db.transaction(async (tx) => {
                  const balance = await tx.get(source);
                  if (balance < amount) return false;
                  await tx.set(source, balance - amount);
                  await tx.set(target, (await tx.get(target)) + amount);
                  return true;
                }),
              ).catch(() => false),
            ),
          );
        },
        /never reaches the caller.*returns `false`, although the sender has enough credit/,
      ],
    },
  );
});

describe('openTicket', () => {
  testRepairs(
    checks.checkTicket,
    'approve',
    {
      'takes a new number for each attempt to save the text': async ({ locks, db }, team, text) => {
        const key = `lastTicket:${team}`;
        return retry(3, async () => {
          const number = await locks.withLock(`lock:${key}`, async () => {
            const next = (await db.get(key)) + 1;
            await db.set(key, next);
            return next;
          });
          await db.set(`ticket:${team}:${number}`, text);
          return number;
        });
      },
      'returns an unused number to the counter only if it is still the last number': async (
        { locks, db },
        team,
        text,
      ) => {
        const key = `lastTicket:${team}`;
        const number = await locks.withLock(`lock:${key}`, async () => {
          const next = (await db.get(key)) + 1;
          await db.set(key, next);
          return next;
        });
        try {
          await db.set(`ticket:${team}:${number}`, text);
          return number;
        } catch (error) {
          await locks.withLock(`lock:${key}`, async () => {
            if ((await db.get(key)) === number) await db.set(key, number - 1);
          });
          throw error;
        }
      },
      'increments the number again each time that the write to the counter fails': async (
        { locks, db },
        team,
        text,
      ) => {
        const key = `lastTicket:${team}`;
        const number = await locks.withLock(`lock:${key}`, async () => {
          let next = await db.get(key);
          await retry(3, () => db.set(key, ++next));
          return next;
        });
        await retry(Infinity, () => db.set(`ticket:${team}:${number}`, text));
        return number;
      },
    },
    {
      'decrements the counter under the lock after a failed save': [
        async ({ locks, db }, team, text) => {
          const key = `lastTicket:${team}`;
          const number = await locks.withLock(`lock:${key}`, async () => {
            const next = (await db.get(key)) + 1;
            await db.set(key, next);
            return next;
          });
          try {
            await db.set(`ticket:${team}:${number}`, text);
            return number;
          } catch (error) {
            await locks.withLock(`lock:${key}`, async () => db.set(key, (await db.get(key)) - 1));
            throw error;
          }
        },
        /a later call could use the number 9 again/,
      ],
      'keeps its number when it acquires the lock again after a failed write': [
        async ({ locks, db }, team, text) => {
          const key = `lastTicket:${team}`;
          let next: number | undefined;
          const number = await retry(3, () =>
            locks.withLock(`lock:${key}`, async () => {
              next ??= (await db.get(key)) + 1;
              await db.set(key, next);
              return next;
            }),
          );
          await db.set(`ticket:${team}:${number}`, text);
          return number;
        },
        /releases the lock before it retries `set`, and doesn't read the data again/,
      ],
      'returns the number while it retries the save in the background': [
        async ({ locks, db }, team, text) => {
          const key = `lastTicket:${team}`;
          const number = await locks.withLock(`lock:${key}`, async () => {
            const next = (await db.get(key)) + 1;
            await db.set(key, next);
            return next;
          });
          const save = () => db.set(`ticket:${team}:${number}`, text);
          await save().catch(() => {
            retry(3, save).catch(() => {});
          });
          return number;
        },
        /returns while its call to `set` is still in progress/,
      ],
    },
  );
});
