import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AccountStory, accountWorld, runOrdering } from './account';
import { accountMergeKey } from './account-merge-key';
import { checkWorld, countByListing, countByMerging } from '../explore/explore';
import { orderings } from '../explore/orderings';
import { scenario, scenario5 } from './scenarios';
import { type Fencing, ProtectedAccount } from './storage';

const STORAGES: Fencing[] = ['NONE', 'WRITES_ONLY', 'READS_AND_WRITES', 'VERSION'];

test('of 560 orderings, 108 lose an update, then 54, then none', () => {
  const lost = STORAGES.map((storage) => countByListing(accountWorld({ storage })).violations);
  assert.deepEqual(lost, [108, 54, 0, 0]);
  const all = [...orderings({ A: 3, B: 3, P: 2 })];
  assert.equal(new Set(all).size, 560);
  const first = all.find((ordering) => runOrdering(ordering, { storage: 'NONE' }).lostUpdate);
  assert.equal(first, 'AAPBBABP');
});

// The numbers come from a model in C and from another in SPIN.
test('three clients lose as many updates as two independent models say', () => {
  const count = (storage: Fencing, P: number) => {
    const world = accountWorld({ storage, letters: { A: 3, B: 3, C: 3, P } });
    const { orderings, violations } = countByMerging({ ...world, mergeKey: accountMergeKey });
    return [orderings, violations];
  };
  assert.deepEqual(count('NONE', 2), [92_400, 24_288]);
  assert.deepEqual(count('WRITES_ONLY', 2), [92_400, 11_892]);
  assert.deepEqual(count('READS_AND_WRITES', 2), [92_400, 0]);
  assert.deepEqual(count('NONE', 3), [369_600, 129_108]);
  assert.deepEqual(count('WRITES_ONLY', 3), [369_600, 62_964]);
  assert.deepEqual(count('READS_AND_WRITES', 3), [369_600, 0]);
});

test('a lease expires at expiresAtMs, and not a millisecond earlier', () => {
  const endingAfter = (ms: number) =>
    new AccountStory({ storage: 'NONE' })
      .do('A', 'acquire', 'read')
      .pause('A', ms)
      .do('B', 'acquire', 'read', 'write')
      .do('A', 'write')
      .trace().finalBalance;
  assert.deepEqual([endingAfter(9_999), endingAfter(10_000)], [160, 150]);
});

test('the shortest ordering that loses an update has seven letters', () => {
  const shortest = STORAGES.map(
    (storage) => checkWorld(accountWorld({ storage })).properties[0].counterexample,
  );
  assert.deepEqual(shortest, ['AAPBBAB', 'AAPBBAB', undefined, undefined]);
});

test('clients that continue lose 164, 110 and 0 updates', () => {
  assert.deepEqual(
    scenario5('continue').map(({ lost }) => lost),
    [164, 110, 0],
  );
});

test('rejections are counted, and a row records the stale token or version', () => {
  const [orderings, firstLosing] = [560, 'AAPBBABP'];
  assert.deepEqual(scenario5(), [
    { storage: 'NONE', orderings, lost: 108, refused: 0, fine: 452, firstLosing },
    { storage: 'WRITES_ONLY', orderings, lost: 54, refused: 68, fine: 438, firstLosing },
    { storage: 'READS_AND_WRITES', orderings, lost: 0, refused: 178, fine: 382 },
  ]);
  const { refusals, rows } = scenario(2);
  const { who, step, value, late, stale } = rows.find(({ refused }) => refused)!;
  assert.deepEqual(
    [refusals, who, step, value, late, stale],
    [1, 'A', 'write', 150, true, { what: 'token', sent: 1, current: 2 }],
  );
});

test('a scenario has its title only with its own fencing mode', () => {
  assert.match(scenario(1).title!, /without fencing/);
  assert.equal(scenario(1, 'READS_AND_WRITES').title, undefined);
});

test('the account makes progress when storage accepts a write', () => {
  const world = accountWorld({ storage: 'NONE' });
  const run = world.start();
  const progress = Array.from('AAA', (letter) => {
    run.step(letter);
    return world.progress!['a job is done'](run);
  });
  assert.deepEqual(progress, [false, false, true]);
});

test('a P is the pause of the client that is in the middle of its job', () => {
  const pausing = (ordering: string) =>
    runOrdering(ordering, { storage: 'NONE' }).rows.flatMap((row) => (row.pauses ? row.who : []));
  assert.deepEqual(pausing('PAAPPBP'), ['All', 'A', 'A', 'B']);
  // C has finished its job, and B has failed to begin its own.
  assert.deepEqual(pausing('CCCABPP'), ['A', 'A']);
});

test("rows record the highest token or the version, also for a learner's own storage class", () => {
  assert.deepEqual(scenario(1, 'VERSION').rows.at(-1)!.storage, { balance: 160, version: 2 });
  const refuse = () => ({ kind: 'rejected' }) as const;
  const { rows } = scenario(1, () => ({ balance: 100, highest: 7, read: refuse, write: refuse }));
  assert.deepEqual(rows[0].storage, { balance: 100, highestToken: 7 });
  const versioned = scenario(1, () => ({ balance: 100, version: 3, read: refuse, write: refuse }));
  assert.deepEqual(versioned.rows[0].storage, { balance: 100, version: 3 });
});

test('the error for a misspelt name lists the valid names', () => {
  assert.throws(
    () => runOrdering('A', { storage: 'none' as never }),
    /Use one of NONE, WRITES_ONLY/,
  );
  assert.throws(
    () => runOrdering('A', { storage: 'NONE', steps: ['finish' as never] }),
    /Use acquire, read/,
  );
  assert.throws(() => scenario5('go on' as never), /start-over or continue/);
  assert.throws(() => scenario(5 as never), /scenario5/);
});

test("a run starts from the storage service's own balance", () => {
  const storage = () => new ProtectedAccount(500, 'READS_AND_WRITES');
  assert.equal(countByListing(accountWorld({ storage })).violations, 0);
  const unfenced = () => new ProtectedAccount(500, 'NONE');
  assert.equal(countByListing(accountWorld({ storage: unfenced })).violations, 108);
  assert.equal(runOrdering('AAABBB', { storage }).finalBalance, 560);
});

test('a trace stays as it was when the story continues', () => {
  const story = new AccountStory({ storage: 'NONE' }).do('A', 'acquire', 'read', 'write');
  const { rows } = story.trace();
  story.do('B', 'acquire');
  assert.deepEqual(new Set(rows.map(({ who }) => who)), new Set(['A']));
});

test("an extra step in a story doesn't replace a step of the client's job", () => {
  for (const extra of ['check', 'renew', 'read'] as const) {
    const story = new AccountStory({ storage: 'NONE', convention: 'continue' });
    assert.equal(story.do('A', 'acquire', 'read', extra).trace().finalBalance, 150, extra);
  }
});
