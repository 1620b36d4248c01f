import type { Trace } from '../../sim/trace';
import { anOrdering, predictsRun } from '../checks/short-answers';
import { behavesLike } from '../checks/behaves-like';
import type { Question } from '../checks/question';
import { fencedAccountRule } from './broken-rules';

/** The reference implementation for question 1.6. */
class FencedAccount {
  private highestToken = 0;

  constructor(private balance: number) {}

  read(token: number) {
    if (token < this.highestToken) return { kind: 'rejected' };
    this.highestToken = token;
    return { kind: 'accepted', balance: this.balance };
  }

  write(token: number, balance: number) {
    if (this.read(token).kind === 'accepted') this.balance = balance;
    return this.read(token);
  }
}

/**
 * In exercise 1, the learner predicts four scenarios, finds orderings that lose an update, and
 * implements fencing.
 */
export const exercise1: Question[] = [
  {
    id: '1.1',
    title: 'Scenario 1: no fencing',
    points: 1,
    answer: 'scenario1',
    hints: [
      'Compare the balance that A read before its pause with the balance that the account holds when A resumes.',
      "A read 100 before its pause, and it doesn't read again. It adds its 50 to that old value, and nothing in this scenario compares tokens.",
      "To see the whole run, evaluate `timeline(runOrdering('AAPBBBA', { storage: 'NONE' }))` and look at the last write.",
    ],
    check: predictsRun(
      'AAPBBBA',
      'NONE',
      "A adds 50 to the 100 that it read before its pause, and writes 150. Storage doesn't compare tokens, so it accepts the stale write, and B's deposit of 10 is lost.",
    ),
  },
  {
    id: '1.2',
    title: 'Scenario 2: fencing on reads and writes',
    points: 1,
    answer: 'scenario2',
    hints: [
      'Go through the requests in order, and write down the highest token that storage has seen after each of them.',
      'A resumes and writes with token 1, but storage has already seen token 2. What does a client do after its request is rejected?',
      'A retries, which means that it acquires the lock again, gets token 3, and reads the balance again. Which balance does it read this time?',
    ],
    check: predictsRun(
      'AAPBBBA',
      'READS_AND_WRITES',
      "Storage rejects A's write, because it carries token 1 and storage has already seen token 2. A then retries with token 3, reads the 110 that B wrote, and writes 160.",
    ),
  },
  {
    id: '1.3',
    title: 'Scenario 3: fencing on writes only',
    points: 1,
    answer: 'scenario3',
    hints: [
      'In this scenario, storage records only the tokens of writes. Has any client written by the time A resumes?',
      "No client has written yet, so storage has no higher token to compare with A's token 1. After A's write, which balance does B add its 10 to?",
      "B read 100 before A's write, and it doesn't read again. B writes last, and its token is the highest.",
    ],
    check: predictsRun(
      'AAPBBAB',
      'WRITES_ONLY',
      "Storage didn't record token 2 when B read the balance, so it accepts A's write of 150 with token 1. B then adds 10 to the 100 that it read earlier and writes 110, which loses A's deposit of 50.",
    ),
  },
  {
    id: '1.4',
    title: 'Scenario 4: adding fencing on reads',
    points: 1,
    answer: 'scenario4',
    hints: [
      "The steps happen in the same order as in scenario 3. What does storage learn from B's read, now that it records the tokens of reads too?",
      "B's read carries token 2, and storage records that token. What happens when A's write then arrives with token 1?",
      'A retries after B has written 110, so its second attempt reads the new balance.',
    ],
    check: predictsRun(
      'AAPBBAB',
      'READS_AND_WRITES',
      "Storage recorded token 2 when B read the balance, so it rejects A's write with token 1, even though B hasn't written yet. B writes 110, and A's retry brings the balance to 160.",
    ),
  },
  {
    id: '1.5',
    title: 'Another lost update with fencing on writes',
    points: 2,
    answer: 'myOrdering',
    hints: [
      'An update is lost only if storage accepts both writes, so the client with the lower token has to write first.',
      "A's lease can also expire before A has read the balance, and storage doesn't compare the tokens of reads.",
      'Let A acquire the lock and then pause, so that B can acquire the lock too. Now both clients can read 100. Which of them has to write first?',
    ],
    check: anOrdering(
      { storage: 'WRITES_ONLY' },
      "Your ordering loses an update, although no client pauses between its read and its write. Storage doesn't remember the token of the later holder's read, so it accepts the earlier holder's write, which the later holder then overwrites.",
      (trace) =>
        pausesBeforeWriting(trace) &&
        'This ordering loses an update, but a client pauses between its read and its write, as in scenario 3. A `P` delays every client, even if the diagram draws it for only one of them. Move the pause to another point in the run.',
    ),
  },
  {
    id: '1.6',
    title: 'Implementing fencing',
    points: 3,
    answer: 'FencedAccount',
    hints: [
      'The account has to remember one number, which is the highest token that it has accepted so far.',
      "Each method first compares the request's token with the highest token. If the account accepts the request, it records that token as the new highest token.",
      'Reject a lower token without recording it. Accept an equal token, because it comes from the same lock holder. Both rules apply to `read` as well as to `write`.',
    ],
    check: behavesLike(FencedAccount, {
      start: 'const it = new FencedAccount(100)',
      calls: ['it.read(2)', 'it.write(2, 120)', 'it.read(9)', 'it.write(9, 190)', 'it.read(10)'],
      maxCalls: 4,
      probe: (high) => [`it.read(${high})`, `it.read(${high + 1})`],
      brokenRule: fencedAccountRule,
    }),
  },
  {
    id: '1.7',
    title: 'Confirming the lease before a write',
    points: 1,
    answer: 'refutation',
    hints: [
      "Confirming the lease shortens the window in which a pause is dangerous, but it doesn't close the window. Between which two steps can a pause still cause a stale write?",
      'Suppose that A confirms its lease and finds that ten seconds are left. The pause can begin immediately afterwards.',
      'After `AAA`, A has acquired the lock, read the balance and confirmed its lease. Put the pause there. Which steps does B have to take before A writes?',
    ],
    check: anOrdering(
      { storage: 'NONE', steps: ['acquire', 'read', 'check', 'write'] },
      'Your ordering loses an update, although every client confirmed its lease before it wrote. A pause came between a confirmation and the write, so the lease had expired by the time the write reached storage.',
    ),
  },
];

/** Returns whether a pause comes between some client's read and its write. */
function pausesBeforeWriting({ rows }: Trace): boolean {
  return rows.some(({ who, step }, write) => {
    if (step !== 'write') return false;
    const read = rows.findLastIndex(
      (row, i) => i < write && row.who === who && row.step === 'read',
    );
    return rows.slice(read, write).some(({ pauses }) => pauses);
  });
}
