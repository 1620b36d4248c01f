// The races of exercise 3: the resources that its workers share, what each worker does, and what
// has to be true at the end.
import cloneDeep from 'lodash/cloneDeep';
import isEqual from 'lodash/isEqual';
import sum from 'lodash/sum';
import { mention, quoteValue } from '../checks/message';
import type { Race, Returned } from '../checks/survives-races';

/** A database row with an atomic `update`, for questions 3.2 and 3.6. */
export class Row<Values extends object> {
  /** The row's values after each change, in order. */
  readonly changes: Values[] = [];
  /**
   * Describes a wrong use of `update`, which explains a failure better than the final state does.
   */
  misuse?: string;

  /**
   * @param resetAfterChange the fields that another system consumes, as the bank does with
   * `transfers`
   */
  constructor(
    private values: Values,
    private readonly resetAfterChange: Partial<Values> = {},
  ) {}

  read(): Values {
    return this.values;
  }

  update(change: (values: Values) => Values | undefined): Values {
    const copy = cloneDeep(this.values);
    const changed = change(copy);
    if (changed instanceof Promise) {
      this.misuse ??=
        "The callback that you pass to `update` runs as one atomic step, so it can't be `async`.";
      return this.values;
    }
    if (!changed && !isEqual(copy, this.values)) {
      this.misuse ??=
        'The callback that you pass to `update` changed its copy of the row but returned nothing, so the change was discarded. Return the new row from the callback.';
    }
    if (!changed) return this.values;
    this.changes.push(changed);
    this.values = { ...changed, ...this.resetAfterChange };
    return changed;
  }
}

/**
 * The mail service of question 3.4, which drops an email if it has seen its idempotency key before.
 */
class MailService {
  readonly sent: string[] = [];
  private readonly keys = new Set<unknown>();

  send(text: string, key: unknown = Symbol('a unique key')) {
    if (!this.keys.has(key)) this.sent.push(text);
    this.keys.add(key);
    return true;
  }
}

/** A file in cloud storage that supports conditional writes, for question 3.8. */
class CloudFile {
  content = { total: 0 };
  private version = 1;

  get() {
    return { ...this.content, version: this.version };
  }

  put(content: { total: number }, version: number) {
    if (version !== this.version) return false;
    this.version += 1;
    this.content = content;
    return true;
  }
}

const DAY_MS = 86_400_000;

const receiptText = (order: number) => `Receipt for order ${order}`;
const SAME_TEXT = 'Receipt for one pizza';
const receipt = (order: number, token: number, text = receiptText(order)) => ({
  args: [{ order, customer: 'Ann', text, token }],
});
const countSent = ({ sent }: MailService, text: string): number =>
  sent.filter((email) => String(email).includes(text)).length;

/** The races of question 3.4, in which each order's receipt has to be sent exactly once. */
export const receiptRaces: Race<MailService>[] = [
  {
    resource: () => new MailService(),
    clients: { A: receipt(7, 1), B: receipt(7, 2), C: receipt(8, 1) },
    // With a shorter pause, a key that contains the time or the date would pass.
    faults: { lost: 1, pauses: [DAY_MS] },
    describeViolation(mail) {
      for (const order of [7, 8]) {
        const count = countSent(mail, receiptText(order));
        if (count === 0) {
          return `Ann received no receipt for order ${order}. Every order needs an email with an idempotency key that no other order uses, and a lost request has to be retried.`;
        }
        if (count > 1) {
          return `Ann received ${count} receipts for order ${order}. The mail service drops a duplicate only if every attempt to send it uses the same idempotency key.`;
        }
      }
      return undefined;
    },
  },
  {
    setting:
      'Orders 7 and 8 have the same text in this run, because Ann ordered the same meal twice.',
    resource: () => new MailService(),
    clients: { A: receipt(7, 1, SAME_TEXT), C: receipt(8, 1, SAME_TEXT) },
    describeViolation(mail) {
      const count = countSent(mail, SAME_TEXT);
      if (count === 2) return undefined;
      return `She should receive two receipts, but she received ${count}. The idempotency key has to identify the order, which the text doesn't do.`;
    },
  },
];

type Day = Row<{ isClosed: boolean; total: number; transfers: number[] }>;

/** The amount of each worker's payout. Equal amounts expose an answer that takes them for a retry. */
type Payouts = Record<string, number>;
const PAYOUTS: Payouts[] = [{}, { C: 30 }, { C: 20, D: 20 }];

/** How a day is at the start of a race. */
interface Start {
  isClosed: boolean;
  total: number;
}

/**
 * The races of question 3.6. An empty day gets at most two workers, because that is enough to show
 * whether it was closed, and races of three workers take most of the check's time.
 */
export const payoutRaces: Race<Day>[] = [
  ...[1, 2, 3].flatMap((size) => payoutRacesOf(size, 70)),
  ...[1, 2].flatMap((size) => payoutRacesOf(size, 0)),
];

/**
 * Returns a race for every group of this many workers. Nobody closes a day that starts closed,
 * because an answer may have its own way to mark a day as paid.
 */
function payoutRacesOf(size: number, total: number): Race<Day>[] {
  return PAYOUTS.flatMap((payouts) => {
    const closers = [[], ['A'], ['A', 'B']][size - Object.keys(payouts).length];
    if (!closers) return [];
    const starts = closers.length > 0 ? [false] : [false, true];
    return starts.map((isClosed) => payoutRace({ isClosed, total }, closers, payouts));
  });
}

function payoutRace(start: Start, closers: string[], payouts: Payouts): Race<Day> {
  const { isClosed } = start;
  const clients: Race<Day>['clients'] = {};
  for (const worker of closers) clients[worker] = { method: 'close' };
  for (const [worker, amount] of Object.entries(payouts))
    clients[worker] = { method: 'book', args: [amount], losesNothing: true };
  const plans = Object.keys(clients).map((worker) =>
    worker in payouts ? `${worker} books ${payouts[worker]}` : `${worker} closes the day`,
  );
  return {
    setting: `In this run, the day starts ${isClosed ? 'closed' : 'open'}, with a total of ${start.total}. ${new Intl.ListFormat('en-GB').format(plans)}.`,
    resource: () => new Row({ ...start, transfers: [] as number[] }, { transfers: [] }),
    clients,
    faults: { lost: closers.length > 0 ? 2 : 0 },
    maxOrderings: closers.length === 2 && payouts.C ? undefined : 1_000,
    describeViolation(day, returned) {
      if (closers.length > 0) return paidOnce(day, start, payouts, returned);
      const { total } = day.read();
      const expected = start.total + (isClosed ? 0 : sum(Object.values(payouts)));
      if (total !== expected)
        return `The total should be ${expected}, but it is ${mention(total)}.`;
      const wrong = Object.keys(payouts).find((worker) => Boolean(returned[worker]) === isClosed);
      return (
        wrong &&
        `\`book\` should return \`${!isClosed}\`, but it returned ${quoteValue(returned[wrong])}.`
      );
    },
  };
}

function paidOnce(
  day: Day,
  start: Start,
  payouts: Payouts,
  returned: Returned,
): string | undefined {
  const wrong = day.changes.find((row) => !Array.isArray(row.transfers ?? []));
  if (wrong) return `\`transfers\` has to be a list, but it is ${quoteValue(wrong.transfers)}.`;
  const transfers = day.changes.flatMap((row) => row.transfers ?? []);
  const paid = transfers.map(mention).join(' and ') || 'nothing';
  const booked = Object.keys(payouts).filter((worker) => returned[worker]);
  const expected = start.total + sum(booked.map((worker) => payouts[worker]));
  const { isClosed, total } = day.read();
  if (start.total === 0 && transfers.length === 0) {
    // If nothing is owed, making no transfer is as good as a transfer of 0.
    if (expected === 0 && total === 0) return undefined;
    if (!isClosed) {
      return `The day is still open, and the bank never paid its total of ${mention(total)}. \`close\` has to close a day even if its total is 0, so that \`book\` rejects a later payout.`;
    }
  }
  if (transfers.length !== 1) {
    return `The bank paid ${paid}, but it should receive exactly one transfer for the day.`;
  }
  if (total !== transfers[0] && total !== 0) {
    return `The day's total is ${mention(total)}, but the bank paid ${paid}. The transfer has to include exactly the payouts that were booked.`;
  }
  if (transfers[0] === expected) return undefined;
  return `\`book\` returned \`true\` to ${booked.join(' and ') || 'no worker'}, so the bank should pay ${expected}, but it paid ${paid}.`;
}

/**
 * The race of question 3.8. The tips have equal amounts, and one id is a prefix of the other, so
 * only an answer that compares whole ids can tell them apart.
 */
export const tipRace: Race<CloudFile> = {
  resource: () => new CloudFile(),
  clients: { A: { args: [{ id: 't1', amount: 5 }] }, B: { args: [{ id: 't12', amount: 5 }] } },
  faults: { lost: 2 },
  describeViolation({ content }, returned) {
    if (content?.total !== 10)
      return `A and B each add a tip of 5, so the total should be 10, but it is ${mention(content?.total)}.`;
    const wrong = Object.keys(returned).find((worker) => !returned[worker]);
    return (
      wrong &&
      `${wrong}'s tip is included in the total, so ${wrong} should return \`true\`, but it returned ${quoteValue(returned[wrong])}.`
    );
  },
};
