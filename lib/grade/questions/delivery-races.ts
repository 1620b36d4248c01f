// The races of exercise 3: the resources that its workers share, what each worker does, and what
// has to be true at the end.
import cloneDeep from 'lodash/cloneDeep';
import isEqual from 'lodash/isEqual';
import uniq from 'lodash/uniq';
import { mention, quoteValue } from '../checks/message';
import type { Race, Returned } from '../checks/survives-races';

/** A database row with an atomic `update`, for questions 3.2 and 3.6. */
class Row<Values extends object> {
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

type Order = Row<{ courier: string; token: number }>;

const COURIERS: Record<string, string> = { A: 'Kim', B: 'Ola' };
const kim = (replaces: boolean) => ({ args: [{ courier: 'Kim', token: 1, replaces }] });
const ola = (replaces: boolean) => ({ args: [{ courier: 'Ola', token: 2, replaces }] });
const freeOrder = (): Order => new Row({ courier: '', token: 0 });

/** The races of question 3.2, in which workers assign or replace an order's courier. */
export const courierRaces: Race<Order>[] = [
  {
    setting:
      'In this run, the order has no courier yet. A assigns Kim and B assigns Ola, both without `replaces`.',
    resource: freeOrder,
    clients: { A: kim(false), B: ola(false) },
    faults: { lost: 2 },
    describeViolation: oneCourier,
  },
  {
    setting:
      'In this run, Ann has the order, and both jobs have `replaces` set: A assigns Kim with token 1, and B assigns Ola with token 2.',
    resource: () => new Row({ courier: 'Ann', token: 0 }),
    clients: { A: kim(true), B: ola(true) },
    faults: { lost: 2 },
    describeViolation: newestCourier,
  },
  {
    setting: 'In this run, the order has no courier yet, and A assigns Kim with `replaces` set.',
    resource: freeOrder,
    clients: { A: kim(true) },
    faults: { lost: 2 },
    describeViolation: oneCourier,
  },
  {
    setting:
      'In this run, the order has no courier yet. A assigns Kim with token 1 and `replaces` set, and B assigns Ola with token 2 and without `replaces`.',
    resource: freeOrder,
    clients: { A: kim(true), B: ola(false) },
    faults: { lost: 2 },
    describeViolation: oneCourier,
  },
];

function oneCourier(order: Order, returned: Returned): string | undefined {
  const called = calledCouriers(order);
  if (called.length === 0) return 'No courier was assigned, but the order should have one.';
  if (called.length > 1) {
    return `${called.map(mention).join(' and ')} were both assigned to the order, but only one courier should be called.`;
  }
  const [courier] = called;
  if (order.read().courier !== courier) {
    return `${mention(courier)} was assigned and then removed again, so the order has no courier.`;
  }
  const isAssigned = (worker: string): boolean => COURIERS[worker] === courier;
  const wrong = Object.keys(returned).find(
    (worker) => Boolean(returned[worker]) !== isAssigned(worker),
  );
  return (
    wrong &&
    `${mention(courier)} has the order, so ${wrong} should return \`${isAssigned(wrong)}\`, but it returned ${quoteValue(returned[wrong])}.`
  );
}

function newestCourier(order: Order, { A, B }: Returned): string | undefined {
  const { courier } = order.read();
  if (courier !== 'Ola') {
    return `Ola should have the order in the end, because B's token is higher, but the courier is ${mention(courier)}.`;
  }
  if (!B)
    return `Ola has the order, so B should return \`true\`, but it returned ${quoteValue(B)}.`;
  if (A && !calledCouriers(order).includes('Kim')) {
    return `Kim never had the order, so A should return \`false\`, but it returned ${quoteValue(A)}.`;
  }
  return undefined;
}

function calledCouriers({ changes }: Order): string[] {
  return uniq(changes.map(({ courier }) => courier).filter(Boolean));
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
          return `Ann received no receipt for order ${order}. Every order needs an email with an idempotency key that no other order uses.`;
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

const openDay = (): Day =>
  new Row({ isClosed: false, total: 70, transfers: [] as number[] }, { transfers: [] });
const book = (amount: number) => ({ method: 'book', args: [amount], losesNothing: true });

/** The races of question 3.6, in which workers close the day while others book payouts. */
export const payoutRaces: Race<Day>[] = [
  {
    resource: openDay,
    clients: { A: { method: 'close' }, B: { method: 'close' }, C: book(30) },
    faults: { lost: 2 },
    describeViolation: paidOnce,
  },
  {
    setting: 'In this run, the day stays open, and C and D each book a payout of 20.',
    resource: openDay,
    clients: { C: book(20), D: book(20) },
    describeViolation(day, { C, D }) {
      const { total } = day.read();
      if (total !== 110) {
        return `The total should rise from 70 to 110, but it is ${mention(total)}.`;
      }
      if (C && D) return undefined;
      return `Both payouts were booked, so \`book\` should return \`true\`, but it returned ${quoteValue(C && D)}.`;
    },
  },
];

function paidOnce(day: Day, { C: isBooked }: Returned): string | undefined {
  const transfers = day.changes.flatMap((row) => row.transfers ?? []);
  const paid = transfers.map(mention).join(' and ') || 'nothing';
  if (transfers.length !== 1) {
    return `The bank paid ${paid}, but it should receive exactly one transfer for the day.`;
  }
  const { total } = day.read();
  if (total !== transfers[0] && total !== 0) {
    return `The day's total is ${mention(total)}, but the bank paid ${paid}. The transfer has to include exactly the payouts that were booked.`;
  }
  const expected = isBooked ? 100 : 70;
  if (transfers[0] === expected) return undefined;
  return `The total was 70, and \`book\` returned ${quoteValue(isBooked)} for a payout of 30, so the bank should pay ${expected}, but it paid ${paid}.`;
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
