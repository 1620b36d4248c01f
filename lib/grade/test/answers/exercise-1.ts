import type { Answers } from './answers';

export const exercise1: Record<string, Answers> = {
  '1.1': {
    right: [
      "const scenario1 = { finalBalance: ' 150. ', refused: 'Nothing.' };",
      "const scenario1 = { 'Final Balance': 150n, refused: 'none' };",
      "const refused = 'nothing'; const scenario1 = { refused, finalBalance: 100 + 50 };",
      "class Run { finalBalance = 150; refused = 'nothing' } const scenario1 = new Run();",
    ],
    wrong: [
      ['150', '160', '`finalBalance` is wrong.'],
      ["'nothing'", '"A\'s write"', '`refused` is wrong.'],
      [
        "150,\n  refused: 'nothing'",
        '110,\n  refused: "B\'s read"',
        '`finalBalance` and `refused` are wrong.',
      ],
      ['150', "'15.0'", '`finalBalance` is wrong.'],
      ['150', '-150', '`finalBalance` is wrong.'],
      ['150', "'150 or 160'", 'has to be a number.'],
      [
        "'nothing'",
        "'the write'",
        "has to be one of `nothing`, `A's read`, `A's write`, `B's read`, `B's write`.",
      ],
      ["'nothing'", 'undefined', '`refused` is `undefined`, but'],
      ['refused:', 'rejected:', 'Your answer is missing the field `refused`.'],
    ],
  },
  '1.2': {
    right: [
      "const scenario2 = { finalBalance: 160, refused: 'A’s write' };",
      "const scenario2 = { finalBalance: 160, refused: '“a´s  WRITE.”' };",
      "const scenario2 = { finalBalance: 160, refused: 'A write' };",
      'const scenario2 = Object.freeze({ finalBalance: 160, refused: "A\'s write" });',
      'const scenario2: any = {}; scenario2.finalBalance = 160; scenario2.refused = "A\'s write";',
    ],
    wrong: [
      ['160', '110', '`finalBalance` is wrong.'],
      ["A's write", "A's read", '`refused` is wrong.'],
      [
        '160,\n  refused: "A\'s write"',
        "150,\n  refused: 'nothing'",
        '`finalBalance` and `refused` are wrong.',
      ],
      ["A's write", "not A's write", 'has to be one of'],
    ],
  },
  '1.3': {
    right: [
      "const scenario3 = { ...{ finalBalance: 110 }, refused: 'nothing' };",
      "let scenario3 = { finalBalance: 0, refused: 'nothing' }; scenario3.finalBalance = 110;",
    ],
    wrong: [
      ['110', '160', '`finalBalance` is wrong.'],
      ["'nothing'", '"A\'s write"', '`refused` is wrong.'],
      [
        "110,\n  refused: 'nothing'",
        '160,\n  refused: "A\'s write"',
        '`finalBalance` and `refused` are wrong.',
      ],
    ],
  },
  '1.4': {
    right: [
      "const who = 'A'; const scenario4 = { finalBalance: 160, refused: `${who}'s write` };",
      'const scenario4 = JSON.parse(`{ "finalBalance": "160", "refused": "A\'s write" }`);',
    ],
    wrong: [
      ['160', '110', '`finalBalance` is wrong.'],
      ["A's write", "B's write", '`refused` is wrong.'],
      [
        '160,\n  refused: "A\'s write"',
        "110,\n  refused: 'nothing'",
        '`finalBalance` and `refused` are wrong.',
      ],
    ],
  },
  '1.5': {
    right: [
      "const myOrdering = 'a p b b a a b';",
      "const myOrdering = 'A → P → A → B → B → A → B.';",
      "const myOrdering = [...'APABBAB'];",
      "const myOrdering = 'APACCAC';",
      "const myOrdering = 'PAPABBABP';",
      "const myOrdering = 'BPBAABA';",
      "const myOrdering = ['AP', 'ABBAB'].join('');",
    ],
    wrong: [
      ['APABBAB', 'AAPBBAB', 'loses an update, but a client pauses between its read and its write'],
      ['APABBAB', 'AAPBBBA', "doesn't lose an update"],
      [
        'APABBAB',
        'AAXBB',
        "Your ordering is `'AAXBB'`, but it has to be a string of the letters A, B and P",
      ],
      ["'APABBAB'", '54', 'has to be a string of the letters A, B and P'],
      ['APABBAB', 'APABPBAB', 'A `P` delays every client'],
      ['APABBAB', 'APABBAPB', 'but a client pauses'],
    ],
  },
  '1.6': {
    right: [
      `function FencedAccount(balance: number) {
         const seen = [0];
         const answer = (token: number, change: () => void) => {
           if (token < Math.max(...seen)) return { kind: 'rejected' };
           seen.push(token);
           change();
           return { kind: 'accepted', balance };
         };
         return {
           read: (token: number) => answer(token, () => {}),
           write: (token: number, next: number) => answer(token, () => (balance = next)),
         };
       }`,
      `import { ProtectedAccount } from '../lib';
       class FencedAccount extends ProtectedAccount {
         static last?: FencedAccount;
         constructor(balance: number) { super(balance, 'READS_AND_WRITES') }
       }`,
    ],
    rules: {
      'A stale read is rejected': [
        "if (!this.letsIn(token)) return { kind: 'rejected' };",
        'this.letsIn(token);',
        'A stale read must be rejected',
      ],
      'A stale write is rejected': [
        "if (!this.letsIn(token)) return { kind: 'rejected' };\n    this.balance",
        'this.letsIn(token);\n    this.balance',
        'A stale write must be rejected',
      ],
      "A read's token is remembered": [
        '!this.letsIn(token)',
        'token < this.highestToken',
        'already accepted in a read',
      ],
      "A write's token is remembered": [
        "if (!this.letsIn(token)) return { kind: 'rejected' };\n    this.balance",
        "if (token < this.highestToken) return { kind: 'rejected' };\n    this.balance",
        'must be rejected',
      ],
      'An equal token is accepted': [
        'token < this',
        'token <= this',
        "`it.read(2)` returned `{ kind: 'rejected' }`, but it should return `{ kind: 'accepted', balance: 100 }`.",
      ],
      'A rejection is returned': [
        "return { kind: 'rejected' };",
        "throw 'stale';",
        'After `it.read(9)`, the call `it.read(2)` threw `stale`.',
      ],
      'A rejection keeps the highest token': [
        'return false;\n    this.highestToken = token;',
        'return !(this.highestToken = token);\n    this.highestToken = token;',
        "`it.read(2)` returned `{ kind: 'accepted'",
      ],
      'A rejection keeps the balance': [
        "if (!this.letsIn(token)) return { kind: 'rejected' };\n    this.balance = balance;",
        "this.balance = balance;\n    if (!this.letsIn(token)) return { kind: 'rejected' };",
        'A rejected request must change nothing',
      ],
      'Other requests behave as before': [
        "return { kind: 'accepted', balance: this.balance };",
        'return this.balance as any;',
        "`it.read(2)` returned `100`, but it should return `{ kind: 'accepted', balance: 100 }`.",
      ],
    },
    wrong: [
      [
        '(token < this.highestToken)',
        '(`${token}` < `${this.highestToken}`)',
        "`it.read(10)` returned `{ kind: 'rejected' }`",
      ],
      [
        'private highestToken',
        'private wrong = this.nope(); highestToken',
        '`const it = new FencedAccount(100)` threw `TypeError',
      ],
      [
        'private highestToken = 0;',
        'static seen = 0; get highestToken() { return FencedAccount.seen } set highestToken(token) { FencedAccount.seen = token }',
        'look for state that they share',
      ],
      [
        '  read(token: number): StorageAnswer {',
        '  async read(token: number) { throw 1;',
        'returned a promise',
      ],
      [
        'this.highestToken = token;',
        'this.highestToken ||= token;',
        "should return `{ kind: 'rejected' }`",
      ],
      ["return { kind: 'rejected' };", "throw new Error('x'.repeat(1e6));", 'xxx…`.'],
    ],
  },
  '1.7': {
    right: ["const refutation = 'BBBPAAAAB';", "const refutation = 'A'.repeat(3) + 'PBBBBA';"],
    wrong: [
      ['AAAPBBBBA', 'AAPBBBBA', "doesn't lose an update"],
      ['AAAPBBBBA', '', 'has to be a string of the letters A, B and P'],
      ["'AAAPBBBBA'", "'A'.repeat(1e6)", 'more than 100 letters'],
    ],
  },
};
