import assert from 'node:assert/strict';
import test from 'node:test';
import type { FakeClock } from '../../sim/clock';
import { check } from '../questions/check';

/** Returns an answer to all four questions, with shared state that an earlier cell has already changed. */
function usedClass() {
  let [highest, expiresAtMs] = [40, 11_000];
  const accepts = (token: number) => token === (highest = Math.max(highest, token));
  return class {
    constructor(readonly clock: FakeClock) {}
    read = (token: number) => ({ kind: accepts(token) ? 'accepted' : 'rejected', balance: 100 });
    write = this.read;
    letsIn = (_: string, token: number) => accepts(token);
    asks() {}
    granted = () => void (expiresAtMs = this.clock.nowMs() + 10_000);
    mayWork = () => this.clock.nowMs() < expiresAtMs;
  };
}

for (const id of ['1.6', '2.2', '2.7', '2.8']) {
  test(`${id} names shared state, however often the class has been used`, async () => {
    const answer = usedClass();
    for (let run = 0; run < 3; run++) {
      assert.match((await check(id, answer)).verdict.message, /state that they share/);
    }
  });
}
