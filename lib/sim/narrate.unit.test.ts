import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AccountStory, runOrdering } from './account';
import type { Trace } from './trace';

const told = ({ rows }: Trace) =>
  rows.map(({ who, says, aside = '' }) => `${who} ${says} ${aside}`.trim());

test('a lost update is told step by step', () => {
  assert.deepEqual(told(runOrdering('ABAPBBBAP', { storage: 'NONE' })), [
    'A acquires the lock until 11 s',
    'B fails to acquire the lock, which is held until 11 s',
    'A reads 100',
    'A pauses for 15 s',
    'B acquires the lock until 26 s',
    'B reads 100',
    'B writes 110',
    'B releases the lock',
    "A writes 150, overwriting B's deposit",
    'All pause for 15 s',
  ]);
});

test('a rejected client retries, and a client that the ordering cuts short begins again', () => {
  assert.deepEqual(told(runOrdering('AAPBBA', { storage: 'READS_AND_WRITES' })).slice(5), [
    'A tries to write 150: rejected (token 1 is lower than 2)',
    'A waits for the lock until 26 s',
    'A retries and acquires the lock until 36 s',
    'A reads 100',
    'A writes 150',
    'A releases the lock',
    'B abandons its attempt, because the ordering has ended',
    'B acquires the lock until 36 s',
    'B reads 150',
    'B writes 160',
    'B releases the lock',
  ]);
});

test('a client confirms and renews its lease until the lease has expired', () => {
  const story = new AccountStory({ storage: 'NONE' }).do('A', 'acquire');
  story.pause('A', 8_500).do('A', 'check', 'renew').pause('A', 9_999).do('A', 'check', 'read');
  story.pause('A', 1).do('A', 'check', 'read').do('A', 'renew', 'read');
  assert.deepEqual(told(story.trace()).slice(1, 10), [
    'A pauses for 8.5 s',
    'A confirms its lease (1.5 s left)',
    'A renews its lease until 19.5 s',
    'A pauses for 9.999 s',
    'A confirms its lease (0.001 s left)',
    'A reads 100',
    'A pauses for 0.001 s',
    'A finds that its lease has expired',
    'A fails to renew its lease, which has expired',
  ]);
});

test('a rejection gives a reason only if the reply shows one', () => {
  const firstRejection = (...args: Parameters<typeof runOrdering>) =>
    told(runOrdering(...args)).find((line) => line.includes('rejected'));
  assert.equal(
    firstRejection('APBBA', { storage: 'READS_AND_WRITES' }),
    'A tries to read: rejected (token 1 is lower than 2)',
  );
  assert.equal(
    firstRejection('AAPBBBA', { storage: 'VERSION' }),
    'A tries to write 150: rejected (the version has changed from 0 to 1)',
  );
  const readOnly = (reply: object) => () => ({
    balance: 100,
    read: () => ({ kind: 'accepted', balance: 100, version: 0 }) as const,
    write: () => ({ kind: 'rejected', ...reply }) as const,
  });
  for (const reply of [{}, { highestToken: 1, version: 0 }]) {
    const storage = readOnly(reply);
    assert.equal(firstRejection('AAPA', { storage }), 'A tries to write 150: rejected');
    assert.equal(
      firstRejection('AAA', { storage }),
      'A tries to write 150: rejected, so it releases the lock',
    );
  }
});

test('a write names the deposits that it overwrites, and no deposit that it has read', () => {
  const { rows } = runOrdering('DDDAAPBBBCCCA', { storage: 'NONE' });
  const { says, lost } = rows.at(-1)!;
  assert.equal(says, "writes 152, overwriting B's and C's deposits");
  assert.equal(lost, "B's 10 and C's 5");
});

test('a client that acquires the lock twice waits for its own lease', () => {
  const trace = runOrdering('A', { storage: 'NONE', steps: ['acquire', 'acquire'] });
  assert.ok(told(trace).includes('A waits for its earlier lease until 11 s'));
});
