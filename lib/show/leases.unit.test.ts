// Compares the leases in the simulator's timelines with those that its lock service really had.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { orderings } from '../explore/orderings';
import { runOrdering } from '../sim/account';
import { AccountRun } from '../sim/account-run';
import type { AccountOptions, LockOrStorage, Trace, TraceRow } from '../sim/trace';
import { diagramOf } from './diagram';
import { drawRun, NOTEBOOK_LOOK } from './draw-run';
import { timeline } from './timeline';

const ORDERINGS = [...orderings({ A: 3, B: 3, P: 2 })];
const STORAGES: AccountOptions['storage'][] = [
  'NONE',
  'WRITES_ONLY',
  'READS_AND_WRITES',
  'VERSION',
  { read: (_, { token }) => token % 2 === 0, write: (_, { token }) => token > 2 },
];

/** Calls `check` with every ordering's trace, and with the rows in which the lock was released. */
function forEveryRun(check: (trace: Trace, releases: number[], where: string) => void): void {
  assert.equal(ORDERINGS.length, 560);
  for (const storage of STORAGES) {
    for (const convention of ['start-over', 'continue'] as const) {
      for (const ordering of ORDERINGS) {
        const { trace, releases } = watchReleases(ordering, { storage, convention });
        check(trace, releases, `${ordering}, ${JSON.stringify(storage)}, ${convention}`);
      }
    }
  }
}

function watchReleases(
  ordering: string,
  options: AccountOptions,
): { trace: Trace; releases: number[] } {
  const rows: TraceRow<LockOrStorage>[] = [];
  const releases: number[] = [];
  const run = new AccountRun(options, rows);
  const release = run.lock.release.bind(run.lock);
  run.lock.release = (lease) => {
    const reply = release(lease);
    // A step releases the lock first, and then adds its row.
    if (reply.kind === 'released') releases.push(rows.length);
    return reply;
  };
  for (const letter of ordering) run.step(letter);
  run.finish();
  return { trace: run.trace(), releases };
}

test('by its sentences, no run grants a lock that is held, or releases a lock that is not', () => {
  forEveryRun(({ rows }, releases, where) => {
    let held: { by: string; untilMs: number } | undefined;
    const told: number[] = [];
    rows.forEach(({ atMs, who, says, aside }, row) => {
      if (held && held.untilMs <= atMs) held = undefined;
      const grant = /acquires the lock until (\d+) s/.exec(`${says} ${aside}`);
      if (grant) {
        assert.equal(held, undefined, where);
        held = { by: who, untilMs: Number(grant[1]) * 1_000 };
      } else if (`${says} ${aside}`.includes('releases the lock')) {
        assert.equal(held?.by, who, where);
        held = undefined;
        told.push(row);
      }
    });
    assert.deepEqual(told, releases, where);
  });
});

test('every bar ends where its lease is released or expires, before the next bar begins', () => {
  forEveryRun(({ rows }, releases, where) => {
    const bars = diagramOf({ rows }).bars.filter(({ kind }) => kind === 'lease');
    const cutShort = bars.filter(({ to, expiredMs }) => to < Infinity && expiredMs === undefined);
    assert.deepEqual(
      cutShort.map(({ to }) => to),
      releases,
      where,
    );
    bars.forEach(({ from, to, expiredMs }, i) => {
      assert.ok(to < (bars[i + 1]?.from ?? Infinity) || to === Infinity, where);
      if (expiredMs !== undefined) assert.equal(expiredMs, rows[from].lease?.expiresAtMs, where);
    });
  });
});

test('a release before a retry appears in the text form, and has an arrow to the lock', () => {
  const cases = [
    [
      runOrdering('AAPBBABC', { storage: 'VERSION' }),
      'B tries to write 110: rejected (the version has changed from 0 to 1), so it releases the lock',
    ],
    [
      runOrdering('A', { storage: 'NONE' }),
      'A abandons its attempt and releases the lock, because the ordering has ended',
    ],
  ] as const;
  for (const [trace, sentence] of cases) {
    assert.ok(timeline(trace).text.includes(sentence), sentence);
    for (const inline of [true, false]) {
      const row = drawRun(trace, { ...NOTEBOOK_LOOK, inline })
        .replace(/base64,([^"]*)/g, (_, data: string) => atob(data))
        .split('<tr')
        .find((each) => /(so it|and) releases/.test(each))!;
      assert.match(row, /(alt|aria-label)="[^"]*to lock/);
      assert.match(row, /l7 -4v8z/, 'An arrowhead points to the left, where the lock is.');
    }
  }
});

test("the time beside a step is when that step begins, and an expiry's time is named as such", () => {
  forEveryRun(({ rows }, _, where) => {
    let shown: number | undefined;
    diagramOf({ rows }).times.forEach((ms, row) => {
      shown = ms ?? shown;
      assert.equal(shown, rows[row].atMs, where);
    });
  });
  const html = drawRun(runOrdering('AAPBBBA', { storage: 'NONE' }));
  const times = [...html.matchAll(/<td class="time".*?<\/td>/g)].map(([cell]) =>
    cell.replace(/<[^>]*>/g, '').replace(/\s/g, ' '),
  );
  assert.deepEqual(times.slice(0, 5), ['1 s', '', 'expires at 11 s', '16 s', '']);
});
