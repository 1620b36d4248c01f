// Repairs of `buildReport`, a pull request in lesson 22.
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import type { App } from '../../review/app';
import { checkReport } from '../../review/pull-requests';
import type { Code } from '../../review/requirement';
import { testRepairs } from '../review-answers';
import { byHand, nothing, polling, TOO_BROAD } from './locking';

type Args = [month: string];

const build = async ({ db, api }: App, month: string) =>
  db.set(`report:${month}`, await api.renderReport(await db.get(`sales:${month}`)));

const job = async (app: App, month: string) =>
  (await app.db.get(`report:${month}`)) || build(app, month);

const TWICE = /^The submitted function was correct, but .* rendered twice/;

const RIGHT: Record<string, Code<Args>> = {
  'waiting for the lock': (app, month) => app.locks.withLock(month, () => job(app, month)),
  'polling for the lock': (app, month) => polling(app, month, () => job(app, month)),
  'looking for the report twice': async (app, month) =>
    (await app.db.get(`report:${month}`)) || polling(app, month, () => job(app, month), 1),
};

const WRONG: Record<string, Wrong<Code<Args>>> = {
  'doing nothing': [nothing, /hasn't been saved/],
  'removing the lock': [job, TWICE],
  'one lock for everybody': [
    (app, month) => byHand(app, 'all', () => job(app, month)),
    TOO_BROAD,
    'slow',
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
    'slow',
  ],
  'looking for the report only before the lock': [
    async (app, month) =>
      (await app.db.get(`report:${month}`)) || byHand(app, month, () => build(app, month)),
    TWICE,
  ],
};

export function testReportAnswers(part: Part): void {
  testRepairs(checkReport, 'approve', ...answersIn(part, RIGHT, WRONG));
}
