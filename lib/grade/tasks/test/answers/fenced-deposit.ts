import { answersIn, type Part, type Wrong } from '../../../test/parts';
import { checkFencedDeposit, type DepositServices } from '../../fenced-job/deposit';
import { testAnswers } from '../race-answers';

export type Deposit = Parameters<typeof checkFencedDeposit>[0];
type Lock = DepositServices['lock'];
/** Makes one attempt with a token, and returns whether the deposit is done. */
type Attempt = (services: DepositServices, amount: number, token: number) => Promise<boolean>;

const wait = (ms: number) => new Promise((done) => setTimeout(done, ms));

const polling = (delay: (failures: number) => unknown) => async (lock: Lock) => {
  for (let failures = 0; ; failures++) {
    const token = await lock.acquire();
    if (token !== null) return token;
    await delay(failures);
  }
};
const waitForLock = polling(() => wait(100));

const readAndWrite: Attempt = async ({ account }, amount, token) => {
  const balance = await account.read(token);
  return balance !== null && account.write(token, balance + amount);
};

function loop({ attempt = readAndWrite, acquire = waitForLock, maxAttempts = Infinity }): Deposit {
  return async (services, amount) => {
    for (let attempts = 0; attempts < maxAttempts; attempts++) {
      const token = await acquire(services.lock);
      try {
        if (await attempt(services, amount, token)) return;
      } finally {
        await services.lock.release(token);
      }
    }
  };
}

/** The lesson's faulty client, with another way to find the balance after a rejected write. */
function resending(
  refresh: (services: DepositServices, token: number, old: number) => Promise<number>,
): Deposit {
  return async (services, amount) => {
    const { lock, account } = services;
    let token = await waitForLock(lock);
    let balance = await account.read(token);
    while (balance === null) {
      token = await waitForLock(lock);
      balance = await account.read(token);
    }
    while (!(await account.write(token, balance + amount))) {
      token = await waitForLock(lock);
      balance = await refresh(services, token, balance);
    }
    await lock.release(token);
  };
}

export const RIGHT: Record<string, Deposit> = {
  'a loop': loop({}),
  'the shortest wait': loop({ acquire: polling(() => wait(0)) }),
  'backoff with jitter': loop({
    acquire: polling((failures) => wait(Math.random() * Math.min(5_000, 50 * 2 ** failures))),
  }),
  'recursion that releases only a live lease, and returns a value': async function deposit(
    services,
    amount,
  ): Promise<unknown> {
    const token = await waitForLock(services.lock);
    if (!(await readAndWrite(services, amount, token))) return deposit(services, amount);
    await services.lock.release(token);
    return 'done';
  },
  'reading again with the new token': resending(
    async ({ account }, token) => (await account.read(token))!,
  ),
};

const LOST = /from 110 to 150\. It used an outdated balance, so another client's deposit was lost/;
const GAVE_UP = /A returned, although its 50 had not been deposited/;

export const WRONG: Record<string, Wrong<Deposit>> = {
  'resending the old balance': [resending(async (_services, _token, old) => old), LOST],
  'reading again without using the result': [
    resending(({ account }, token, old) => account.read(token).then(() => old)),
    LOST,
  ],
  'making one attempt': [loop({ maxAttempts: 1 }), GAVE_UP],
  'making at most 100 attempts': [loop({ maxAttempts: 100 }), /up to 250 times in a row/, 'slow'],
  'waiting at most a day for the lock': [
    (services, amount) => {
      const deadline = Date.now() + 24 * 3_600_000;
      const acquire = polling(() => {
        if (Date.now() > deadline) throw new Error('The lock is busy.');
        return wait(100);
      });
      return loop({ acquire })(services, amount);
    },
    /threw `Error: The lock is busy/,
    'slow',
  ],
  'giving up after a rejected read': [
    loop({
      async attempt({ account }, amount, token) {
        const balance = await account.read(token);
        return balance === null || account.write(token, balance + amount);
      },
    }),
    GAVE_UP,
  ],
  'mistaking a balance of 0 for a rejection': [
    loop({
      async attempt({ account }, amount, token) {
        const balance = await account.read(token);
        return Boolean(balance) && account.write(token, balance! + amount);
      },
    }),
    /balance starts at 0.*still hadn't finished/,
    'slow',
  ],
  'retrying if a read after the write is rejected': [
    loop({
      attempt: async (services, amount, token) =>
        (await readAndWrite(services, amount, token)) &&
        (await services.account.read(token)) !== null,
    }),
    /although it had already deposited its/,
    'slow',
  ],
  "taking another client's deposit for its own": [
    (services, amount) => {
      let sent: number | undefined;
      const attempt: Attempt = async ({ account }, _, token) => {
        const balance = await account.read(token);
        if (balance === null) return false;
        return balance === sent || account.write(token, (sent = balance + amount));
      };
      return loop({ attempt })(services, amount);
    },
    GAVE_UP,
    'slow',
  ],
  'inventing a higher token': [
    loop({ attempt: (services, amount, token) => readAndWrite(services, amount, token + 1) }),
    /token `2` to the account, although it had never been granted that token/,
  ],
  'keeping the lock': [
    async (services, amount) => {
      while (!(await readAndWrite(services, amount, await waitForLock(services.lock))));
    },
    /A returned while it still held the lock/,
  ],
  'asking for the lock without a wait': [
    loop({ acquire: polling(() => {}) }),
    /asked again after only 0 ms/,
  ],
  'subtracting the amount': [
    (services, amount) => loop({})(services, -amount),
    /but it had to deposit 50/,
  ],
};

export function testFencedDepositAnswers(part: Part): void {
  testAnswers<Deposit>(checkFencedDeposit, ...answersIn(part, RIGHT, WRONG));
}
