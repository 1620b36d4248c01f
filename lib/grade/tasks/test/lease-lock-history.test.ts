// Tests the rules of the lease lock's check on exact histories, which a search may never reach first.
import assert from 'node:assert/strict';
import test from 'node:test';
import { FakeClock } from '../../../sim/clock';
import { LockHistory } from '../lease-lock-history';

/** Replays events such as `A acquire, A put, A returns 1, wait 500, A release, A returns`. */
async function replay(events: string): Promise<LockHistory> {
  const clock = new FakeClock();
  const history = new LockHistory(clock);
  const finishers: Record<string, (result: unknown) => Promise<unknown>> = {};
  for (const event of events.split(', ')) {
    const [client, action, result = 'null'] = event.split(' ');
    if (client === 'wait') clock.advanceMs(Number(action));
    else if (action === 'put') history.addWrite(client);
    else if (action === 'returns') await finishers[client](JSON.parse(result));
    else {
      let finish: (result: unknown) => void;
      const reply = new Promise((resolve) => (finish = resolve));
      const call = history.addCall(client, action as 'acquire' | 'release', () => reply);
      finishers[client] = (value) => (finish(value), call);
    }
  }
  return history;
}

const gets = (client: string, token: number): string =>
  `${client} acquire, ${client} put, ${client} returns ${token}`;
const isRefused = (client: string): string => `${client} acquire, ${client} returns null`;
const releases = (client: string): string => `${client} release, ${client} put, ${client} returns`;

const RIGHT: Record<string, string> = {
  'a grant just as a lease expires': `${gets('A', 1)}, wait 10000, ${gets('B', 2)}`,
  'a refusal just as a lease expires': `${gets('A', 1)}, wait 10000, ${isRefused('B')}`,
  'a refusal after a pause as long as a lease': 'A acquire, A put, wait 10000, A returns null',
  'a refusal that began before a release returned': `${gets('A', 1)}, A release, A put, B acquire, A returns, B returns null`,
  "a refusal that overlaps another client's write": `${gets('A', 1)}, A release, A returns, B acquire, A put, B returns null`,
};

/** No other client's `release` is to blame in these histories, so no such sentence comes first. */
const BOTH_HOLD = /^A called `acquire` at 0 s .* B acquired the lock .* both clients hold it\.$/;

const WRONG: Record<string, [events: string, reason: RegExp]> = {
  'a grant just before a lease expires': [`${gets('A', 1)}, wait 9999, ${gets('B', 2)}`, BOTH_HOLD],
  'a grant before the holder releases': [
    `${gets('A', 1)}, ${gets('B', 2)}, ${releases('A')}`,
    BOTH_HOLD,
  ],
  'a stolen lease that follows a proper release': [
    `${gets('C', 1)}, ${releases('C')}, ${gets('A', 2)}, ${gets('B', 3)}`,
    BOTH_HOLD,
  ],
  "a stolen lease that follows a refused client's write": [
    `${gets('A', 1)}, C acquire, C put, C returns null, ${gets('B', 2)}`,
    BOTH_HOLD,
  ],
  'a refusal before any other client has written': [
    `${isRefused('A')}, ${gets('B', 1)}`,
    /^A's `acquire` returned `null` at 0 s, although no other client held the lock\.$/,
  ],
  'a refusal after a lease has expired, but before its release': [
    `${gets('A', 1)}, wait 10001, ${isRefused('B')}, ${releases('A')}`,
    /although A's lease of 10 s had expired\.$/,
  ],
};

for (const [name, events] of Object.entries(RIGHT)) {
  test(`${name} breaks no rule`, async () => {
    assert.equal((await replay(events)).violation(), undefined);
  });
}

for (const [name, [events, reason]] of Object.entries(WRONG)) {
  test(`${name} is a violation`, async () => {
    assert.match((await replay(events)).violation()!.message, reason);
  });
}

test('the drawing continues until both of the conflicting tokens have been returned', async () => {
  const history = await replay(`A acquire, A put, wait 15000, ${gets('B', 2)}, A returns 2`);
  assert.match(history.draw()!.text, /B gets 2 from acquire\n.*A gets 2 from acquire\n.*fails/);
});
