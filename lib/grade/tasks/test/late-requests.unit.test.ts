// Lesson 00's legend says that a request is dashed if it was sent after its client's lease had expired.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RaceStep } from '../../../race/browser';
import { drawSteps } from '../../../show/race';
import type { Shown } from '../../../show/shown';
import { timeline } from '../../../show/timeline';
import { runOrdering } from '../../../sim/account';
import { drawBonus } from '../bonus/check';
import { lockOf } from '../fenced-job/bank';
import { excerptWithMark } from '../fenced-job/drawing';
import { checkToken } from '../token';
import { RIGHT } from './answers/bonus';

/** Returns the receiver of each dashed arrow. */
const dashedIn = ({ html }: Shown): string[] =>
  html.match(/(?<=alt="to )\w+(?=[^"]*, sent after the lease)/g) ?? [];

const request = (atMs: number, more?: Partial<RaceStep>): RaceStep => ({
  kind: 'request',
  move: '',
  client: 'A',
  resource: 'db',
  request: 'write()',
  reply: 'done',
  atMs,
  ...more,
});
const lease = (atMs: number, change: 'acquired' | 'renewed' | 'ended') =>
  request(atMs, { resource: 'lock', locks: [{ ...lockOf('A'), change, expiresAtMs: atMs + 10 }] });

const CASES: [name: string, afterGrant: RaceStep[], dashed: number][] = [
  ['just before the expiry', [request(9)], 0],
  ['at and after the expiry', [request(10), request(11)], 2],
  ['from another client', [request(11, { client: 'B' })], 0],
  ['after a renewal', [lease(5, 'renewed'), request(11)], 0],
  ['after a release', [lease(5, 'ended'), request(11)], 0],
  ['under a new lease', [lease(11, 'acquired'), request(12)], 0],
  ['that only arrive late', [request(11, { delayed: 'arrived' })], 0],
  ['in an excerpt without the grant', Array.from({ length: 30 }, () => request(11)), 20],
];
for (const [name, steps, dashed] of CASES) {
  test(`requests ${name} are ${dashed ? 'dashed' : 'solid'}`, () => {
    const run = excerptWithMark([lease(0, 'acquired'), ...steps]);
    assert.equal(dashedIn(drawSteps(run)).length, dashed);
  });
}

test("the tasks' diagrams dash the requests of a client that resumes after a pause", async () => {
  assert.deepEqual(dashedIn(await drawBonus(RIGHT['a counter'])), ['db', 'lock']);
  const checked = await checkToken(async (lock, counter, me) =>
    (await lock.acquire(me)) ? counter.increment() : null,
  );
  assert.deepEqual(dashedIn(checked), ['counter']);
});

test("the simulator's diagrams dash a late request to the lock service too", () => {
  const steps = ['acquire', 'read', 'renew', 'write'] as const;
  const dashed = (ordering: string) =>
    dashedIn(timeline(runOrdering(ordering, { storage: 'NONE', steps })));
  assert.deepEqual(dashed('AAAABBBB'), []);
  assert.deepEqual(dashed('AAPBBBBA'), ['lock']);
  assert.deepEqual(dashed('AAAPBBBBA'), ['storage']);
});
