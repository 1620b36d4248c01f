import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { World } from '../../../explore/world';
import * as puzzles from '../../../puzzles';
import { moveGraph } from '../../../show/move-graph';
import { nextStepOf } from './next-step';

/** Returns a party's next step at the start and after each move, with a dash for none. */
function stepsAlong(world: World<unknown>, ordering: string, party = 0): string {
  const graph = moveGraph(world)!;
  return [...ordering, '']
    .map((_, i) => nextStepOf(graph, graph.briefing!.parties[party], ordering.slice(0, i)) ?? '-')
    .join('');
}

test('a party takes its steps in order, also if they repeat or are rejected', () => {
  assert.equal(stepsAlong(puzzles.markedRecord(['read', 'mark', 'write']), 'AEBAA'), '01112-');
  assert.equal(stepsAlong(puzzles.kubernetesShutdown(['signal', 'release']), 'AAAA'), '0123-');
  assert.equal(
    stepsAlong(
      puzzles.stagingArea(() => true),
      'BAAAA',
    ),
    '00123-',
  );
});

test('a party that retries returns to its first step', () => {
  assert.equal(
    stepsAlong(
      puzzles.redisReplicas(() => true),
      'BAA',
    ),
    '000-',
  );
  assert.equal(
    stepsAlong(
      puzzles.icebergCommit((reply) => reply === 'ok'),
      'ADA',
    ),
    '0101',
  );
  const confirmingTwice = puzzles.leaderAddress(['confirm', 'mark', 'write', 'confirm']);
  assert.equal(stepsAlong(confirmingTwice, 'AAA'), '0123');
  assert.equal(stepsAlong(confirmingTwice, 'AAEBBA'), '0122220');
});

test('a party with one step keeps it for all of its moves', () => {
  const world = puzzles.bookkeeperTakeover(
    () => false,
    (misses) => misses >= 2,
  );
  assert.equal(stepsAlong(world, 'YAZ', 1), '000-');
});
