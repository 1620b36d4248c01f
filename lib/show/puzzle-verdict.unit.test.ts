import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { World } from '../explore/world';
import {
  awsDns,
  bookkeeperTakeover,
  cachedPrice,
  icebergCommit,
  markedRecord,
  redbeatSchedulers,
  redisReplicas,
  redlockRestart,
  slatedbTakeover,
  stagingArea,
} from '../puzzles';
import { explore } from './explore';
import { findTheRace } from './find-the-race';
import { recordOf } from './test/record';

test('the original design shows its goal and a board, and folds a failing ordering', () => {
  const { text, html, ok } = findTheRace(stagingArea((step) => step === 'publish'));
  assert.match(text, /^○ This design has a race\. Your goal is to show customers an empty/);
  assert.match(html, /data-moves.*<details><summary>Show a failing ordering.*fails in/s);
  assert.doesNotMatch(text, /fails in/);
  assert.equal(ok, false);
});

test('an edited design that still has a race says so, and keeps its board', () => {
  const { text, html } = findTheRace(stagingArea((step) => step === 'clear'));
  assert.match(
    text,
    /^✗ Your design still has a race\. To see the race, play the game with this design/,
  );
  assert.match(html, /data-moves/);
});

test('an edit that plays like the original fails, and says that it changes nothing in the game', () => {
  for (const edited of [
    redisReplicas((copies, replicas) => copies >= replicas - 1),
    redisReplicas((copies) => copies > 0),
    redlockRestart((hasKey, uptimeMs) => !hasKey && uptimeMs >= 0),
    stagingArea((step) => ['publish'].includes(step)),
    awsDns(
      (plan) => plan > 0,
      (plan, mine) => plan < mine,
    ),
    awsDns(
      () => true,
      (plan, mine) => plan <= mine - 1,
    ),
    redbeatSchedulers((reply) => (reply === 'granted' || reply === 'error' ? 'run' : 'stand by')),
    slatedbTakeover((kind, isCopied) => isCopied && ['data', 'fence'].includes(kind)),
    bookkeeperTakeover(
      () => false,
      (misses) => misses === 2,
    ),
    icebergCommit((reply, _, commits) => reply === 'ok' && commits.includes('A')),
  ]) {
    for (const shown of [findTheRace(edited), explore(edited)]) {
      assert.match(shown.text, /^✗ Your design still has a race\. Your change makes no difference/);
      assert.deepEqual(recordOf(shown, []), { result: 'failed', code: [] });
    }
  }
});

test("a comment or another layout doesn't count as an edit", () => {
  function hasEnoughCopies(copies: number /* (from WAIT) */): boolean {
    // Would copies >= 2 be enough?
    return copies >= 1;
  }
  for (const design of [hasEnoughCopies, new Function('return copies=>copies>=1')()]) {
    assert.match(findTheRace(redisReplicas(design)).text, /^○ This design has a race\. Your goal/);
  }
});

test('explore draws the race instead of a board', () => {
  const { text, html } = explore(cachedPrice(['confirm', 'receive', 'reply']));
  assert.match(text, /^○ This design has a race\.\nThe design fails in 1 of 10 orderings/);
  assert.doesNotMatch(html, /data-moves|<details/);
});

for (const show of [findTheRace, explore]) {
  test(`${show.name} draws the failure of a design that works only on the board`, () => {
    const { text, ok } = show(stagingArea((step) => ['clear', 'publish'].includes(step)));
    assert.match(text, /^✗.*but not when A imports Monday's.*in 22 of 70 orderings.*\(Mon\)/s);
    assert.doesNotMatch(text, /✓/);
    assert.equal(ok, false);
  });

  test(`${show.name} records every verdict except the one on the original design`, () => {
    const code = ['the cell'];
    const recorded = (world: World<unknown>): unknown => recordOf(show(world), code);
    assert.equal(recorded(stagingArea((step) => step === 'publish')), undefined);
    assert.deepEqual(recorded(stagingArea(() => true)), { result: 'passed', code });
    for (const wrong of [
      stagingArea((step) => step === 'clear'),
      stagingArea((step) => ['clear', 'publish'].includes(step)),
      markedRecord(['read', 'write']),
      cachedPrice([]),
    ]) {
      assert.deepEqual(recorded(wrong), { result: 'failed', code });
    }
  });

  test(`${show.name} gives a right design a single tick`, () => {
    const { text, ok } = show(stagingArea(() => true));
    assert.match(text, /^✓ Your design passes\.[^✓\n]*also works when A imports[^✓\n]*$/);
    assert.ok(ok);
  });
}

test('a design that does nothing is told so', () => {
  const { text } = findTheRace(markedRecord(['read', 'write']));
  assert.match(text, /^✗.*doesn't do its job\. No deposit is ever made[^\n]*$/);
});

test('a malformed design gets a verdict that names the cause', () => {
  const list = (design: unknown): World<unknown> => cachedPrice(design as never);
  const decision = (design: unknown): World<unknown> => redisReplicas(design as never);
  let [calls, hasSeenAll] = [0, false];
  const cases: [World<unknown>, RegExp][] = [
    [list('confirm'), /has to be a list of steps.*but it is 'confirm'/],
    [list(undefined), /but it is undefined/],
    [list(['receive', 'comfirm']), /'comfirm', which is not a step.*'confirm', 'receive' and/],
    [list([['receive', 'reply']]), /contains a list, which is not a step/],
    [list([]), /has to contain 'receive'/],
    [list(['receive', 'reply', 'reply']), /'reply' only once/],
    [list(['reply', 'receive']), /'receive' has to come before 'reply'/],
    [decision(true), /has to be a function, but it is true/],
    [decision(() => {}), /hasEnoughCopies\(0, 2\) returned undefined.*true or false/],
    [decision((copies: number) => copies), /returned 0\./],
    [decision(() => Promise.reject(new Error('late'))), /returned a promise/],
    [decision(() => assert.fail('no replica')), /\(0, 2\) threw an error: no replica\.$/],
    [decision((a: number, b: number) => (b > 2 ? undefined : a === b)), /\(0, 3\) returned undef/],
    [decision((a: number, b: number) => a === b || Math.random() < 1e-9), /uses Math\.random/],
    [decision(() => (calls += 1) > 1), /false at first and true later.*keeps state/],
    [decision((a: number, b: number) => (hasSeenAll ||= a === b)), /keeps state/],
    [stagingArea(() => 'yes'), /comparesTokens\('clear'\) returned 'yes'/],
  ];
  for (const [world, cause] of cases) {
    const { text, ok } = findTheRace(world);
    assert.match(text, /^✗ Your design can't be tested\. [^\n]*$/);
    assert.match(text, cause);
    assert.equal(ok, false);
  }
});

test("a learner's text stays text", () => {
  const { html } = findTheRace(cachedPrice(['<img src=x>']));
  assert.match(html, /&lt;img src=x&gt;/);
});
