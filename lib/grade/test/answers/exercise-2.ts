import type { Answers } from './answers';

export const exercise2: Record<string, Answers> = {
  '2.1': {
    right: [
      `const holds = {
         'No update is lost.': 'No',
         'a newer write stops older writes': 'yes',
         'a newer read stops older writes': 'FALSE',
         'a newer write stops older reads': 'fails',
         'the newest holder is never stopped': 'True.',
       };`,
      `const [yes, no] = ['true', 'false'];
       const holds = {
         'the newest holder is never stopped': yes,
         'a newer write stops older writes': yes,
         'a newer read stops older writes': no,
         'a newer write stops older reads': no,
         'no update is lost': no,
       };`,
      `const holds: any = {};
       for (const test of ['a newer write stops older writes', 'the newest holder is never stopped']) holds[test] = true;
       for (const test of ['no update is lost', 'a newer read stops older writes', 'a newer write stops older reads']) holds[test] = false;`,
    ],
    wrong: [
      ["lost': false", "lost': true", '1 of your 5 predictions is wrong.'],
      [
        "older reads': false,\n  'the newest holder is never stopped': true",
        "older reads': true,\n  'the newest holder is never stopped': false",
        '2 of your 5 predictions are wrong.',
      ],
      [
        "'no update is lost': false,\n  'a newer write stops older writes': true,\n  'a newer read stops older writes': false",
        "'no update is lost': true,\n  'a newer write stops older writes': false,\n  'a newer read stops older writes': true",
        '3 of your 5 predictions are wrong.',
      ],
      ["lost': false", "lost': 'maybe'", 'has to be one of `true`, `false`.'],
    ],
  },
  '2.2': {
    right: [
      `class AccountTable {
         newest = new Map<string, number>();
         letsIn(account: string, token: number) {
           const isNew = token >= (this.newest.get(account) ?? 0);
           if (isNew) this.newest.set(account, token);
           return isNew;
         }
       }`,
      `function AccountTable() {
         const let_in: Record<string, number[]> = { ann: [], bo: [] };
         return {
           letsIn: (account: string, token: number) =>
             let_in[account].every((each) => each <= token) && let_in[account].push(token),
         };
       }`,
    ],
    rules: {
      "Another account's token doesn't count": [
        'if (token < this.newest[account])',
        'if (token < Math.max(this.newest.ann, this.newest.bo))',
        "`it.letsIn('bo', 1)` returned `false`, but it should return `true`.",
      ],
      'A lower token is rejected': [
        'this.newest[account] = token;',
        '',
        "After `it.letsIn('ann', 10)`, the call `it.letsIn('ann', 9)` returned `true`, but it should return `false`.",
      ],
      'Any other token is accepted': [
        'token < this',
        'token <= this',
        "`it.letsIn('ann', 9)` returned `false`, but it should return `true`.",
      ],
    },
    wrong: [
      ['return true;', '', 'returned `undefined`, but it should return `true`.'],
      ['return true;', 'return 0 as any;', 'returned `0`, but it should return `true`.'],
      [
        'return false;',
        "return 'false' as any;",
        "returned `'false'`, but it should return `false`.",
      ],
      ['letsIn(', 'async letsIn(', "`it.letsIn('ann', 9)` returned a promise"],
      [
        'this.newest[account] = token;',
        'this.newest[account] = token; this.newest.ann = Math.max(this.newest.ann, token);',
        "After `it.letsIn('bo', 11)`",
      ],
    ],
  },
  '2.4': {
    right: [
      `let last = 0;
       class VersionedAccount {
         version = (last += 1);
         constructor(public balance: number) {}
         read() { return { kind: 'accepted', balance: this.balance, version: this.version } }
         write(_: number, balance: number, { version }: { version: number }) {
           if (version !== this.version) return { kind: 'rejected' };
           Object.assign(this, { balance, version: (last += 1) });
           return { kind: 'accepted', balance };
         }
       }`,
      `import { ProtectedAccount } from '../lib';
       class VersionedAccount extends ProtectedAccount {
         constructor(balance: number) { super(balance, 'VERSION') }
       }`,
    ],
    rules: {
      'A write fails after another write': [
        'this.version += 1;',
        '',
        "should return `{ kind: 'rejected' }`.",
      ],
      'A write of the same balance counts': [
        'this.version += 1;',
        'if (balance !== this.balance) this.version += 1;',
        "should return `{ kind: 'rejected' }`",
      ],
      'A rejection keeps the version': [
        'lastRead.version !== this.version',
        'lastRead.version !== this.version++',
        "should return `{ kind: 'accepted' }`.",
      ],
      'A rejection keeps the balance': [
        'if (lastRead',
        'this.balance = balance;\n    if (lastRead',
        "`const b = it.read(2)` returned `{ kind: 'accepted', balance: 150, version: 1 }`, but it should return `{ kind: 'accepted', balance: 120 }`.",
      ],
      'A rejection is returned': [
        "return { kind: 'rejected' };",
        "throw 'conflict';",
        'threw `conflict`',
      ],
    },
    wrong: [
      ['lastRead.version !== this.version', 'false', "should return `{ kind: 'rejected' }`."],
      ['this.version += 1;', 'this.version = _token;', "should return `{ kind: 'rejected' }`."],
      [
        'this.version += 1;',
        'this.version = 1 - this.version;',
        "should return `{ kind: 'rejected' }`",
      ],
    ],
  },
  '2.5': {
    right: [
      `const addJob = (account: any, amount: number): any =>
         account.read()
           .then(({ balance, version }: any) => account.write(balance + amount, version))
           .then((written: boolean) => written || addJob(account, amount));`,
      `async function addJob(account: any, amount: number) {
         for (let backoffMs = 100; ; backoffMs *= 2) {
           const { balance, version } = await account.read();
           if (await account.write(balance + amount, version)) return;
           await new Promise((resolve) => setTimeout(resolve, backoffMs * Math.random()));
         }
       }`,
      `function* addJob(account: any, amount: number): any {
         for (;;) {
           yield;
           account.read();
           const seen = yield;
           if (yield account.write(seen.balance + amount, seen.version)) return;
         }
       }`,
      `function* addJob(account: any, amount: number): any {
         const { balance, version } = yield account.read();
         if (!(yield account.write(balance + amount, version))) yield* addJob(account, amount);
       }`,
      `class Job {
         constructor(readonly account: any, readonly amount: number) {}
         *[Symbol.iterator](): any {
           let written = false;
           while (!written) {
             const seen = yield this.account.read();
             written = yield this.account.write(seen.balance + this.amount, seen.version);
           }
         }
       }
       const addJob = (account: any, amount: number) => new Job(account, amount)[Symbol.iterator]();`,
    ],
    rules: {
      'Each amount is added': [
        'seen = await account.read();\n  }',
        'return;\n  }',
        'The final balance is 115, but it should be 165',
      ],
      "No other client's amount is lost": [
        'seen = await account.read();\n  }',
        'seen.version = (await account.read()).version;\n  }',
        'The final balance is 155, but it should be 165',
      ],
      'No amount is added twice': [
        'seen = await account.read();\n  }',
        'await addJob(account, amount); seen = await account.read();\n  }',
        'should be 165',
      ],
    },
    wrong: [
      ['seen = await account.read();\n  }', '}', "hadn't finished", 'slow'],
      ['seen = await account.read();\n  }', "throw 'refused'; }", 'threw `refused` when'],
      [
        'seen = await account.read();\n  }',
        'seen = account.read() as any;\n  }',
        'no `await` before your call to `read`',
        'slow',
      ],
      ['written = await', 'written =', 'no `await` before your call to `write`'],
      ['for (;;)', 'for (const _ of [1, 2])', 'should be 165'],
      [
        'let seen = await account.read();',
        'let seen = await account.load();',
        'account.load is not a function',
      ],
      [
        'let seen = await account.read();',
        'let seen = await new Promise(() => {});',
        'waits for something other than a request or a timer',
      ],
      [
        'let seen',
        'for (;;) await new Promise((resolve) => setTimeout(resolve, 1)); let seen',
        "hadn't finished",
        'slow',
      ],
    ],
  },
  '2.6': {
    right: [
      "const refused = { aapbbba: 'a’s write', aapbbab: 'B write.' };",
      'const refused = { AAPBBAB: "B\'s write", AAPBBBA: "A\'s write" };',
      "const refused = Object.fromEntries([['AAPBBBA', 'A'], ['AAPBBAB', 'B']].map(([word, who]) => [word, who + `'s write`]));",
    ],
    wrong: [
      ["B's write", "A's write", '`AAPBBAB` is wrong.'],
      ['"A\'s write"', "'nothing'", '`AAPBBBA` is wrong.'],
      [
        '"A\'s write",\n  AAPBBAB: "B\'s write"',
        '"B\'s write",\n  AAPBBAB: "A\'s write"',
        '`AAPBBBA` and `AAPBBAB` are wrong.',
      ],
    ],
  },
  '2.7': {
    right: [
      `function Statement(this: any, balance: number) {
         let newest = 0;
         this.balance = balance;
         this.write = (token: number, next: number) => {
           if (newest > token) return { kind: 'rejected' };
           [newest, this.balance] = [token, next];
           return { kind: 'accepted' };
         };
       }`,
      `import { ProtectedAccount } from '../lib';
       class Statement extends ProtectedAccount {
         constructor(balance: number) { super(balance, 'WRITES_ONLY') }
       }`,
    ],
    rules: {
      'A lower token is rejected': [
        'this.highestToken = token;',
        'this.highestToken += 1;',
        "`it.write(2, 190)` returned `{ kind: 'accepted' }`, but it should return `{ kind: 'rejected' }`.",
      ],
      'A rejection changes nothing': [
        'if (token',
        'this.balance = balance;\n    if (token',
        '`it.balance` returned `190`, but it should return `120`.',
      ],
      'A second write with the same token is accepted': [
        'token < this',
        'token <= this',
        "should return `{ kind: 'accepted' }`",
      ],
      'A rejection is returned': [
        "return { kind: 'rejected' };",
        "throw 'stale';",
        'threw `stale`',
      ],
    },
    wrong: [
      [
        'if (token < this.highestToken)',
        'if (this.highestToken++ > token)',
        "`it.write(9, 120)` returned `{ kind: 'rejected' }`",
      ],
      [
        'token < this.highestToken',
        'balance < this.balance',
        "`it.write(9, 120)` returned `{ kind: 'rejected' }`, but it should return `{ kind: 'accepted' }`.",
      ],
      [
        'this.highestToken = token;',
        "if (token === this.highestToken) return { kind: 'accepted' }; this.highestToken = token;",
        '`it.balance` returned `120`, but it should return `130`.',
      ],
    ],
  },
  '2.8': {
    right: [
      `class Holder {
         constructor(readonly clock: any) {}
         asks() { this.asked = this.clock.nowMs() }
         granted() { this.since = this.asked }
         refused() { this.isLostForGood = true }
         mayWork() { return !this.isLostForGood && this.clock.nowMs() - this.since < 10_000 }
       }`,
      `class Holder {
         constructor(readonly clock: any) {}
         asks() { this.next = { until: this.clock.nowMs() + 10_000 } }
         granted() { this.lease = this.next }
         refused() { delete this.lease }
         mayWork() { return this.lease && this.clock.nowMs() < this.lease.until }
       }`,
      `function Holder(clock: any) {
         const requests: number[] = [];
         let leases: number[] = [];
         return {
           asks: () => requests.push(clock.nowMs()),
           granted: () => leases.push(requests.at(-1)!),
           refused: () => (leases = []),
           mayWork: () => leases.some((askedMs) => clock.nowMs() - askedMs < 10_000),
         };
       }`,
      `import { FakeClock } from '../lib';
       class Base { askedMs?: number; until = -Infinity; constructor(readonly clock: FakeClock) {} asks() { this.askedMs = this.clock.nowMs() } }
       class Holder extends Base {
         granted() { this.until = this.askedMs! + 10_000 }
         refused() { this.until = -Infinity }
         mayWork() { return this.until > this.clock.nowMs() ? 'yes' : '' }
       }`,
    ],
    rules: {
      'The client stops if the lease might have expired': [
        'this.askedMs + 10_000',
        'this.clock.nowMs() + 10_000',
        '`it.mayWork()` returned `true`, but it should return `false`.',
      ],
      'A request is not yet a lease': [
        'this.askedMs = this.clock.nowMs();',
        'this.askedMs = this.clock.nowMs(); this.granted();',
        '`it.mayWork()` returned `true`, but it should return `false`.',
      ],
      'A refusal ends the lease': [
        'this.untilMs = 0;\n  }\n\n  may',
        '}\n\n  may',
        '`it.mayWork()` returned `true`, but it should return `false`.',
      ],
      'There is no safety margin': [
        'this.askedMs + 10_000',
        'this.askedMs + 9_000',
        '`it.mayWork()`',
      ],
      'A renewal extends the lease': [
        'this.untilMs = this.askedMs',
        'this.untilMs ||= this.askedMs',
        'returned `false`, but it should return `true`.',
        'slow',
      ],
      'The client starts without a lease': [
        'untilMs = 0;',
        'untilMs = Infinity;',
        'until it has been granted a lease',
      ],
      'A lease expires after exactly 10 seconds': [
        '< this.untilMs',
        '<= this.untilMs',
        'might have expired',
      ],
      'The client works whenever its lease is valid, even after an expiry': [
        'return this.clock.nowMs() < this.untilMs;',
        'if (this.untilMs && this.clock.nowMs() >= this.untilMs) this.isStopped = true; return !this.isStopped && this.clock.nowMs() < this.untilMs;',
        'must be allowed to work',
        'slow',
      ],
    },
    wrong: [
      [
        'this.askedMs + 10_000',
        'Math.max(this.askedMs, this.untilMs) + 10_000',
        'returned `true`, but it should return `false`.',
        'slow',
      ],
      [
        'this.askedMs + 10_000',
        '11_000',
        'After `it.asks()`, `it.granted()` and `clock.advanceMs(9_999)`',
      ],
    ],
  },
};
