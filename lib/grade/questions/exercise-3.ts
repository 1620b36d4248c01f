import { picks } from '../checks/short-answers';
import type { Question } from '../checks/question';
import { survivesRaces } from '../checks/survives-races';
import { judgeBrokenLock } from './broken-lock';
import { courierRaces } from './courier-races';
import { payoutRaces, receiptRaces, tipRace } from './delivery-races';

/**
 * In exercise 3, the learner decides what the locks of three jobs are for, and makes each job safe.
 */
export const exercise3: Question[] = [
  {
    id: '3.1',
    title: 'Couriers: efficiency or correctness?',
    points: 1,
    answer: 'courierLock',
    hints: [
      'Suppose that the lock fails and two workers both do the job. Is the only cost some wasted computation, or does the result become wrong?',
      'Which part of the system sees every assignment of a courier to an order, no matter which worker makes it?',
    ],
    check: picks('C', {
      A: 'The workers do more than search. Each of them also assigns a courier to the order, so two couriers are called for one delivery. That is an incorrect outcome, and not just duplicated work.',
      B: "A long lease makes a failure less likely, but it doesn't change what a failure costs. Two couriers are still sent for one delivery, so the lock isn't only an optimisation.",
      C: 'Sending two couriers is an incorrect outcome, so the lock is needed for correctness. Every assignment is a write to the order, which means that the order can reject a second courier even when the lock fails.',
      D: "The lock is needed for correctness, but a better lock service isn't enough. Even ZooKeeper or etcd can't stop a worker that pauses and then continues after its lease has expired.",
      E: "The lock is needed for correctness, but confirming the lease isn't enough. A worker can pause after it has confirmed its lease and before it writes, and the lease can expire during that pause.",
    }),
  },
  {
    id: '3.2',
    title: 'Assigning one courier to each order',
    points: 3,
    answer: 'assign',
    hints: [
      'The other worker can run between any two of your requests, so a value that you read in one request may be outdated by the next. Can you do the job in a single request?',
      'The row tells you whether the order already has a courier, and comparing tokens tells you whether a replacement is stale. Make both decisions inside `update`, which is atomic.',
      "Assign your courier if the order has none, or if the job has `replaces` set and its token isn't lower than the row's. `update` returns the resulting row, which tells you who has the order now.",
    ],
    check: survivesRaces(...courierRaces),
  },
  {
    id: '3.3',
    title: 'Receipts: efficiency or correctness?',
    points: 1,
    answer: 'receiptLock',
    hints: [
      'Suppose that the lock fails and two workers both send the receipt. Does the business consider that result acceptable?',
      'Now suppose that no worker sends the receipt. Is that acceptable too, and does a lock for efficiency allow it?',
    ],
    check: picks('D', {
      A: "An ordinary mail service doesn't compare your fencing tokens, so it can't reject a stale request. Besides, the business has decided that an occasional second copy is acceptable.",
      B: "A receipt only reports a payment that has already happened. A second email doesn't charge the customer again, and the business has decided that an occasional second copy is acceptable.",
      C: "The lock is for efficiency, but that only means that doing the work twice is acceptable. It doesn't allow the work to be skipped, and the business has decided that every receipt must be sent.",
      D: 'The business accepts an occasional second copy, so the lock only avoids duplicated work, and a simple lock is enough. If duplicates were unacceptable, the same job would need protection for correctness.',
    }),
  },
  {
    id: '3.4',
    title: 'Choosing an idempotency key',
    points: 2,
    answer: 'sendReceipt',
    hints: [
      'The mail service drops an email if it has already seen the idempotency key. Which emails should count as duplicates, and which must not?',
      'Two workers that send the same receipt have different tokens and may run at different times. Which fields of the receipt are the same for both of them?',
      'A customer can place several orders, and two orders can have the same text. However, each order has exactly one receipt.',
    ],
    check: survivesRaces(...receiptRaces),
  },
  {
    id: '3.5',
    title: 'Payouts: efficiency or correctness?',
    points: 1,
    answer: 'payoutLock',
    hints: [
      'Suppose that the lock fails and two workers both send the total. What does the bank do with the second transfer?',
      'The last payout is recorded without acquiring the lock, so no lock can stop it. What else could reject it once the day is closed?',
    ],
    check: picks('B', {
      A: 'The bank pays every transfer that it receives, so it would pay the same total twice. That is an incorrect outcome, and not just duplicated work.',
      B: "Paying twice or missing a payout is an incorrect outcome, so this is a matter of correctness. If the day's row holds both the total and a flag that says whether the day is closed, both operations can test that flag and make their change in one atomic step. The flag ensures that only one transfer is recorded. Sending that transfer to a real bank also needs an idempotency key.",
      C: "This is a matter of correctness, but clocks can't enforce it, because the workers' clocks differ. One worker can close the day while another still records a payout, and two workers can both close it.",
      D: 'This is a matter of correctness, but a fencing token only stops a stale worker. The next lock holder has a higher token, so it can close the day again, and a payout that is recorded without the lock has no token at all.',
    }),
  },
  {
    id: '3.6',
    title: 'Closing the day exactly once',
    points: 3,
    answer: 'payouts',
    hints: [
      'What do `close` and `book` each need to know about the day before they may change it?',
      'A total that you read in one request may be outdated by the next, because a payout can be booked in between. Read the total inside the same `update` that closes the day.',
      'In both functions, the callback that you pass to `update` should return nothing if the day is already closed. `update` returns the resulting row, so `book` can tell from it whether the payout was booked.',
    ],
    check: survivesRaces(...payoutRaces),
  },
  {
    id: '3.7',
    title: 'Finding the bug in a Redis lock',
    points: 2,
    answer: 'brokenLock',
    hints: [
      "By the time that a sample runs, the client's lease may have expired and another client may hold the lock. Which sample changes an existing key without comparing its value?",
      'With `XX`, Redis sets a key only if the key already exists. Does the existing key have to belong to the client that sends the command?',
      "Let A acquire the lock, and then let its lease expire. What has to happen before A's next step, so that the key exists again?",
    ],
    check: judgeBrokenLock,
  },
  {
    id: '3.8',
    title: 'Adding each tip exactly once',
    points: 3,
    answer: 'addTip',
    hints: [
      'If `put` returns `false`, another worker has written since you read the file. What do you have to do before you retry?',
      'If the reply to `put` is lost, your function runs again without knowing whether the tip was added. What could you store in the file so that the retry can find out?',
      'Store the ids of the tips in the file, in the same `put` as the total. Before you add a tip, look for its id in the file.',
    ],
    check: survivesRaces(tipRace),
  },
];
