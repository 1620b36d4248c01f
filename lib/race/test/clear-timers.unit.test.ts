// Libraries often set a timer with the global function, and clear it with one from somewhere else.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { test } from 'node:test';
import timers from 'node:timers';
import { setTimeout as sleep } from 'node:timers/promises';
import { assertNoRace } from '..';
import { type Handles, shared } from './counter';

const copies = { clearTimeout, clearInterval };
const ways: Record<string, (timer: NodeJS.Timeout) => void> = {
  'the clearTimeout of node:timers': (timer) => timers.clearTimeout(timer),
  'the clearInterval of node:timers': (timer) => timers.clearInterval(timer),
  'the clearTimeout of node:timers, given a number': (timer) => timers.clearTimeout(+timer),
  'the clearInterval of node:timers, given a string': (timer) => timers.clearInterval(`${timer}`),
  'a copy of the global clearTimeout': (timer) => copies.clearTimeout(timer),
  'a copy of the global clearInterval': (timer) => copies.clearInterval(timer),
  'Symbol.dispose': (timer) => timer[Symbol.dispose](),
};
for (const [name, clear] of Object.entries(ways)) {
  test(`a client's timers are cleared by ${name}`, async () => {
    const A = async ({ counter }: Handles) => {
      await counter.read();
      const log: string[] = [];
      const timeout = setTimeout(() => log.push('timeout'), 25);
      const interval = setInterval(() => log.push('interval'), 10);
      setTimeout(() => log.push('kept'), 30);
      await sleep(15);
      for (const timer of [timeout, interval, interval]) clear(timer);
      interval.refresh();
      return sleep(50, log);
    };
    const { replayed } = await assertNoRace({ shared, clients: { A }, replay: '' });
    assert.deepEqual(replayed?.returned.A, ['interval', 'kept']);
  });
}

test('real timers can still be cleared in each of these ways', async () => {
  const fired: string[] = [];
  for (const [name, clear] of Object.entries(ways)) clear(setTimeout(() => fired.push(name), 1));
  await new Promise((done) => setTimeout(done, 1));
  assert.deepEqual(fired, []);
});

test('ES imports, and copies that are older than the import of race, clear a timer', () => {
  const input = `
    import { clearInterval as named } from 'node:timers';
    import * as namespace from 'node:timers';
    import { createRequire } from 'node:module';
    const copies = [named, namespace.clearTimeout, clearInterval];
    const { race, inMemory } = createRequire(process.argv[1])(process.argv[1]);
    const byNumber = (timer) => named(+timer);
    for (const clear of [named, namespace.clearTimeout, byNumber, ...copies]) {
      const A = ({ map }) => map.has(1).then(() => clear(setInterval(() => {}, 10)));
      console.log((await race({ shared: { map: inMemory(() => new Map()) }, clients: { A } })).ok);
    }`;
  const args = ['--input-type=module', '--eval', input, resolve(__dirname, '../index.js')];
  const env = { ...process.env, FORCE_COLOR: '0' };
  assert.equal(execFileSync(process.execPath, args, { env, encoding: 'utf8' }), 'true\n'.repeat(6));
});
