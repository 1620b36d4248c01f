// Repairs of `getAccessToken`, a pull request in lesson 22.
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import type { App } from '../../review/app';
import { checkLogin } from '../../review/pull-requests';
import type { Code } from '../../review/requirement';
import type { Login } from '../../review/servers';
import { testRepairs } from '../review-answers';
import { byHand, nothing, polling, TOO_BROAD } from './locking';

type Args = [user: string];

const read = ({ db }: App, user: string) => db.get<Login>(`login:${user}`);

async function renew({ db, api }: App, user: string, login: Login) {
  const renewed = await api.refreshLogin(login.refresh);
  await db.set(`login:${user}`, renewed);
  return renewed.access;
}

export async function job(app: App, user: string) {
  const login = await read(app, user);
  return login.expired ? renew(app, user, login) : login.access;
}

const REUSED = /`'r1'` is used twice/;

const RIGHT: Record<string, Code<Args>> = {
  'reading only under the lock': (app, user) => app.locks.withLock(user, () => job(app, user)),
  async 'reading again under the lock'(app, user) {
    const login = await read(app, user);
    return login.expired ? app.locks.withLock(user, () => job(app, user)) : login.access;
  },
  'acquiring and releasing by hand': (app, user) => byHand(app, user, () => job(app, user)),
  async 'releasing without awaiting, while another call waits'(app, user) {
    await app.locks.acquire(user);
    return job(app, user).finally(() => void app.locks.release(user));
  },
  'polling for the lock': (app, user) => polling(app, user, () => job(app, user)),
};

const WRONG: Record<string, Wrong<Code<Args>>> = {
  'doing nothing': [nothing, /returns `undefined`/],
  'removing the lock': [job, REUSED],
  'one lock for everybody': [
    (app, user) => byHand(app, 'all', () => job(app, user)),
    TOO_BROAD,
    'slow',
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
};

export function testLoginAnswers(part: Part): void {
  testRepairs(checkLogin, 'request changes', ...answersIn(part, RIGHT, WRONG));
}
