// Repairs of `openTicket`, a pull request in lesson 22.
import { answersIn, type Part, type Wrong } from '../../../test/parts';
import type { App } from '../../review/app';
import { checkTicket } from '../../review/pull-requests';
import type { Code } from '../../review/requirement';
import { testRepairs } from '../review-answers';
import { byHand, nothing, TOO_BROAD } from './locking';

type Args = [team: string, text: string];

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

const RIGHT: Record<string, Code<Args>> = {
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
};

const WRONG: Record<string, Wrong<Code<Args>>> = {
  'doing nothing': [nothing, /instead of a new number/],
  'removing the lock': [opening(count), OVERWRITTEN],
  'one lock for everybody': [
    opening((app, team) => byHand(app, 'all', () => count(app, team))),
    TOO_BROAD,
    'slow',
  ],
  "using the counter's old value": [
    opening(async (app, team) => (await byHand(app, team, () => count(app, team))) - 1),
    /A returns 7 instead of a new number/,
  ],
  'a random number': [
    opening(async () => 8 + Math.floor(Math.random() * 1e9)),
    /a later call could use the number/,
  ],
};

export function testTicketAnswers(part: Part): void {
  testRepairs(checkTicket, 'approve', ...answersIn(part, RIGHT, WRONG));
}
