import { explore } from '../../show/explore';
import { timeline } from '../../show/timeline';
import { runOrdering } from '../../sim/account';
import type { FakeClock } from '../../sim/clock';
import { ProtectedAccount } from '../../sim/storage';
import { behavesLike } from '../checks/behaves-like';
import { mention } from '../checks/message';
import { predicts, readBoolean, refusedIn } from '../checks/short-answers';
import type { Question } from '../checks/question';
import { survivesRaces } from '../checks/survives-races';
import { accountTableRule, holderRule, statementRule, versionedAccountRule } from './broken-rules';
import { storageTests } from './storage-tests';

/** The reference implementation for question 2.2. */
class Table {
  private newest = { ann: 0, bo: 0 };

  letsIn(name: 'ann' | 'bo', token: number) {
    if (token < this.newest[name]) return false;
    this.newest[name] = token;
    return true;
  }
}

/**
 * The reference implementation for question 2.4. It returns no version, because the learner may use
 * any value that a write changes, so the check must not compare versions.
 */
class VersionedAccount {
  private upToDate = new Set<unknown>();

  constructor(private balance: number) {}

  read() {
    const answer = { kind: 'accepted', balance: this.balance };
    this.upToDate.add(answer);
    return answer;
  }

  write(_token: number, balance: number, lastRead: unknown) {
    if (!this.upToDate.has(lastRead)) return { kind: 'rejected' };
    this.upToDate.clear();
    this.balance = balance;
    return { kind: 'accepted' };
  }
}

/** The account that the clients of question 2.5 share, which supports conditional writes. */
class Account {
  balance = 100;
  private version = 0;

  read() {
    return { balance: this.balance, version: this.version };
  }

  write(balance: number, version: number) {
    if (version !== this.version) return false;
    this.version += 1;
    this.balance = balance;
    return true;
  }
}

/** The reference implementation for question 2.7. */
class Statement {
  private newest = 0;

  constructor(readonly balance: number) {}

  write(token: number, balance: number) {
    if (token < this.newest) return { kind: 'rejected' };
    Object.assign(this, { newest: token, balance });
    return { kind: 'accepted' };
  }
}

/**
 * The reference implementation for question 2.8. It throws if the calls come in an impossible
 * order.
 */
class Holder {
  private askedMs?: number;
  private untilMs = 0;
  private wasRefused = false;

  constructor(private readonly clock: FakeClock) {}

  asks() {
    if (this.wasRefused) throw new Error('It has stopped asking.');
    if (this.askedMs !== undefined) throw new Error('It has already asked.');
    this.askedMs = this.clock.nowMs();
  }

  granted() {
    this.untilMs = this.answered() + 10_000;
  }

  refused() {
    this.answered();
    this.untilMs = 0;
    this.wasRefused = true;
  }

  mayWork() {
    return this.clock.nowMs() < this.untilMs;
  }

  private answered(): number {
    const { askedMs } = this;
    if (askedMs === undefined) throw new Error("It hasn't asked.");
    this.askedMs = undefined;
    return askedMs;
  }
}

/**
 * In exercise 2, the learner tests a broken account, implements conditional writes, and finds their
 * limits.
 */
export const exercise2: Question[] = [
  {
    id: '2.1',
    title: 'Which properties detect an unfenced read?',
    points: 2,
    answer: 'holds',
    hints: [
      'The account still compares the tokens of writes. Start with the properties that depend only on that comparison.',
      'The account no longer rejects a stale read, and it no longer records the token of a read either. So a property about rejecting writes can be violated too.',
      'Three of the five properties are violated, and one of those three is about the balance.',
    ],
    check: predicts(
      {
        'no update is lost': [false, readBoolean],
        'a newer write stops older writes': [true, readBoolean],
        'a newer read stops older writes': [false, readBoolean],
        'a newer write stops older reads': [false, readBoolean],
        'the newest holder is never stopped': [true, readBoolean],
      },
      'The broken account neither compares nor records the token of a read, so it violates both properties that mention reads, and it can lose an update. These are the results of testing each property:',
      () => explore(storageTests(() => new ProtectedAccount(100, 'WRITES_ONLY'))),
    ),
  },
  {
    id: '2.2',
    title: 'Fencing with one lock per account',
    points: 1,
    answer: 'AccountTable',
    hints: [
      "Each lock issues its own sequence of tokens. Does a token from Bo's lock tell you anything when you compare it with a token from Ann's lock?",
      "Tokens from different locks can't be compared, so the table has to remember more than one number.",
      "Keep the highest token separately for each account. Compare a request's token with the entry for its own account, and update only that entry.",
    ],
    check: behavesLike(Table, {
      start: 'const it = new AccountTable()',
      calls: [
        "it.letsIn('ann', 9)",
        "it.letsIn('ann', 10)",
        "it.letsIn('bo', 1)",
        "it.letsIn('bo', 11)",
      ],
      maxCalls: 5,
      probe: (high) => [`it.letsIn('ann', ${high})`, `it.letsIn('ann', ${high + 1})`],
      brokenRule: accountTableRule,
    }),
  },
  {
    id: '2.4',
    title: 'Implementing a conditional write',
    points: 3,
    answer: 'VersionedAccount',
    hints: [
      'The version has to identify one state of the account, so that a client can prove that its read is still current. Which requests must change the version, and which must not?',
      "`lastRead` is the object that your own `read` method returned to this client. Compare the version in that object with the account's current version.",
      'If the versions differ, reject the write and change nothing. If they are equal, accept the write, which has to update two fields.',
    ],
    check: behavesLike(VersionedAccount, {
      start: 'const it = new VersionedAccount(100)',
      calls: [
        'const a = it.read(1)',
        'const b = it.read(2)',
        'it.write(1, 150, a)',
        'it.write(2, 100, b)',
        'it.write(1, 120, it.read(1))',
      ],
      maxCalls: 5,
      brokenRule: versionedAccountRule,
    }),
  },
  {
    id: '2.5',
    title: 'Retrying a conditional write',
    points: 2,
    answer: 'addJob',
    hints: [
      'A rejected write means that another client has written since you read. Which of the values in `seen` can you still rely on?',
      "Fetching only the new version isn't enough, because the account would then accept a write that is based on the old balance.",
      'A retry needs both a current balance and a current version. How did the client get them before its first attempt?',
    ],
    check: survivesRaces({
      resource: () => new Account(),
      clients: { A: { args: [50] }, B: { args: [10] }, C: { args: [5] } },
      describeViolation: ({ balance }) =>
        balance === 165
          ? undefined
          : `The final balance is ${mention(balance)}, but it should be 165, because the three clients add 50, 10 and 5 to a balance of 100.`,
    }),
  },
  {
    id: '2.6',
    title: 'Which write does a version number reject?',
    points: 1,
    answer: 'refused',
    hints: [
      'This account ignores tokens and compares only versions. Which version does each client read?',
      'Both clients read the same version, and the first write changes that version.',
      'The second write therefore carries an outdated version, and the account rejects it. Which client writes second in each ordering?',
    ],
    check: predicts(
      {
        AAPBBBA: refusedIn(runOrdering('AAPBBBA', { storage: 'VERSION' })),
        AAPBBAB: refusedIn(runOrdering('AAPBBAB', { storage: 'VERSION' })),
      },
      "Both clients read the same version, so the account rejects whichever write comes second. In `AAPBBAB`, that is B's write, even though B holds a valid lease. A version number detects that the data has changed since you read it, whereas a fencing token detects that a later holder of the lock has already accessed the data.",
      () => timeline(runOrdering('AAPBBAB', { storage: 'VERSION' })),
    ),
  },
  {
    id: '2.7',
    title: 'Fencing a second resource',
    points: 2,
    answer: 'Statement',
    hints: [
      "Fencing on the account doesn't protect the statement, because A's write to the account wasn't stale. Apart from the balance, what does A's write to the statement carry?",
      'A counter inside the statement would only count its writes. Which value tells the statement that a write comes from an earlier lock holder?',
      'The statement has to compare and record tokens itself, as the account in question 1.6 does.',
    ],
    check: behavesLike(Statement, {
      start: 'const it = new Statement(100)',
      // A higher token sometimes writes a lower balance, so an answer that compares balances fails.
      calls: [
        'it.write(2, 190)',
        'it.write(9, 120)',
        'it.write(9, 130)',
        'it.write(10, 200)',
        'it.balance',
      ],
      maxCalls: 5,
      probe: (high) => [`it.write(${high}, 1)`, `it.write(${high + 1}, 1)`],
      brokenRule: statementRule,
    }),
  },
  {
    id: '2.8',
    title: 'Tracking a lease across renewals',
    points: 3,
    answer: 'Holder',
    hints: [
      "The lease starts at some moment between sending the request and receiving the reply, and you don't know when. Which of those two times is safe to count from?",
      "Sending a request doesn't extend the lease, because the lock service might reject it. Until the reply arrives, you can rely only on the previous lease.",
      'Record the current time in `asks()`, and calculate the expiry time from it in `granted()`. What should `refused()` do to the expiry time?',
    ],
    check: behavesLike(Holder, {
      start: 'const it = new Holder(clock)',
      calls: [
        'it.asks()',
        'it.granted()',
        'it.refused()',
        'clock.advanceMs(9_999)',
        'clock.advanceMs(1)',
        'it.mayWork()',
      ],
      // Eight calls cover a renewal that is granted after `mayWork` has seen the first lease expire.
      maxCalls: 8,
      probe: (high) => [`clock.advanceMs(${high})`, 'it.mayWork()', 'it.asks()', 'it.granted()'],
      brokenRule: holderRule,
    }),
  },
];
