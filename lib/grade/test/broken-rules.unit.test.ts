import assert from 'node:assert/strict';
import test from 'node:test';
import { questions } from '../questions';
import { judged, modelOf, needsSolutions } from './test-answers';

/** Replacements that make a model answer wrong, each with the way in which its message begins. */
const MISTAKES: Record<string, [from: string, to: string, rule: RegExp][]> = {
  '1.6': [
    ['token < this', 'token <= this', /^A token that equals the highest token must be accepted/],
    [
      '(token < this.highestToken)',
      '(`${token}` < `${this.highestToken}`)',
      /^The \w+ with token 10 must be accepted/,
    ],
    [
      'this.highestToken = token;',
      '',
      /^A stale read must be rejected.* Token 2 is lower than token 9, .* in a read\./,
    ],
    ['this.balance = balance;', '', /^An accepted request must return the current balance/],
    [
      'return false;',
      'return !(this.highestToken = token);',
      /^A rejected request must change nothing.* token 2 affected/,
    ],
    [
      "return { kind: 'rejected' };",
      'return false as any;',
      /^Every request must return an object/,
    ],
  ],
  '2.2': [
    ['token < this', 'token <= this', /^A token that equals the highest token must be accepted/],
    [
      'this.newest[account] = token;',
      '',
      /^A stale request must be rejected.* Token 9 is lower than token 10/,
    ],
    [
      'token < this.newest[account]',
      'token < Math.max(this.newest.ann, this.newest.bo)',
      /^Tokens from different locks can't be compared/,
    ],
  ],
  '2.4': [
    [
      'this.version += 1;',
      '',
      /^A write must be rejected if there has been another write since the client's read\. After/,
    ],
    [
      'this.version += 1;',
      'if (balance !== this.balance) this.version += 1;',
      /^A write must be rejected.* even if the balance is the same/,
    ],
    [
      'lastRead.version !== this.version',
      'true',
      /^A write must be accepted if there has been no other write/,
    ],
    [
      'lastRead.version !== this.version',
      'lastRead.version !== this.version++',
      /^A rejected request must change nothing/,
    ],
    [
      'if (lastRead',
      'this.balance = balance; if (lastRead',
      /^A rejected request must change nothing/,
    ],
    ['this.balance = balance;', '', /^An accepted request must return the current balance/],
    ["'accepted' as const", "'rejected' as const", /^A read must always be accepted/],
  ],
  '2.7': [
    [
      'this.highestToken = token;',
      '',
      /^A stale write must be rejected.* Token 2 is lower than token 9/,
    ],
    [
      'token < this.highestToken',
      'balance < this.balance',
      /^The \w+ with token 9 must be accepted/,
    ],
    ['if (token', 'this.balance = balance; if (token', /^A rejected request must change nothing/],
    [
      'this.balance = balance;',
      '',
      /^The statement must show the balance of the last accepted write/,
    ],
  ],
  '2.8': [
    [
      'mayWork(): boolean {',
      'mayWork(): boolean { return true;',
      /^The client must not do any work until it has been granted a lease\. On/,
    ],
    [
      'this.askedMs = this.clock.nowMs();',
      'this.askedMs = this.clock.nowMs(); this.granted();',
      /^The client must not do any work until.* might still refuse/,
    ],
    [
      'this.untilMs = 0;\n  }\n\n  may',
      '}\n\n  may',
      /^The client must not do any work after a refusal/,
    ],
    [
      'this.askedMs + 10_000',
      'this.clock.nowMs() + 10_000',
      /^The client must not do any work if its lease might have expired.* begun 19,998 ms ago/,
    ],
    [
      'this.askedMs = this.clock.nowMs();',
      'this.askedMs = this.clock.nowMs(); if (this.untilMs) this.granted();',
      /might have expired.* can't rely on it until/,
    ],
    [
      'this.askedMs + 10_000',
      'this.askedMs + 9_000',
      /^The client must be allowed to work.* at most 9,999 ms ago\. After/,
    ],
    [
      'this.askedMs = this.clock.nowMs();',
      'this.askedMs = this.clock.nowMs(); this.untilMs = 0;',
      /^The client must be allowed to work.* doesn't end the current lease/,
    ],
  ],
};

for (const [id, mistakes] of Object.entries(MISTAKES)) {
  test(`a failure of ${id} begins with the rule that was broken`, needsSolutions, async () => {
    const question = questions.find((each) => each.id === id)!;
    for (const [from, to, rule] of mistakes) {
      assert.ok(modelOf(question).includes(from), `The model answer doesn't contain ${from}.`);
      const { message } = await judged(
        question,
        modelOf(question).replace(from, () => to),
      );
      assert.match(message, rule);
    }
  });
}
