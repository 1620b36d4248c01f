// Lesson 10's puzzle: the one node that both clients can reach restarts, and forgets its key.
import { type Briefing, defineWorld, puzzleWorld } from '../explore/puzzle';
import type { World } from '../explore/world';
import { hasBody, validFunction } from './design';

/** A node knows whether it has a key, how long it has been running, and the longest TTL in use. */
type Design = (hasKey: boolean, uptimeMs: number, ttlMs: number) => unknown;

const HOUR_MS = 3_600_000;

/** `longMs` is how long the nodes have been running at the start, and the latest time in a run. */
const SHORT_LEASES = { ttlMs: 10_000, longMs: HOUR_MS };
/** This TTL is longer than any fixed delay that lets a node vote again in the other worlds. */
const LONG_LEASES = { ttlMs: 2 * HOUR_MS, longMs: 720 * HOUR_MS };

const NODES_OF = { A: [1, 2, 3], B: [5, 4, 3] };

const BRIEFING: Briefing = {
  goal: 'give both A and B a majority of the votes',
  harms: {
    'at most one majority': 'A and B both have a majority, so both hold the lock.',
    'a client gets a majority':
      'No client ever gets a majority, even from nodes that have no key and have been running for an hour.',
    'a restarted node votes again':
      'A node that has restarted never votes again, even after hundreds of TTLs have passed.',
  },
  parties: [
    ...Object.entries(NODES_OF).map(([name, nodes]) => {
      return { name, letters: name, steps: nodes.map((node) => `asks node ${node} for its vote`) };
    }),
    { name: 'node 3', letters: 'R', steps: ['restarts'] },
  ],
};

/**
 * Returns lesson 10's puzzle, for `findTheRace`.
 *
 * @param grantsVote returns true if a node votes for the client that is asking, by setting its key.
 */
export function redlockRestart(grantsVote: Design): World<unknown> {
  return puzzleWorld<Design>(
    {
      validate: (design) => validFunction(design, 'grantsVote'),
      original: (hasKey) => !hasKey,
      isUnedited: (design) => hasBody(design, '!hasKey'),
      briefing: () => BRIEFING,
      board: fiveNodes,
      larger: [
        {
          when: 'the clock advances between the steps',
          world: (design) => passingTime(design, SHORT_LEASES),
        },
        { when: 'the TTL is two hours', world: (design) => passingTime(design, LONG_LEASES) },
      ],
    },
    grantsVote,
  );
}

/** No time passes on the board, so no key expires. */
function fiveNodes(grantsVote: Design): World<unknown> {
  const { ttlMs, longMs } = SHORT_LEASES;
  return defineWorld({
    letters: { A: 3, B: 3, R: 1 }, // R is the restart of node 3.
    start: () => ({
      "3's key": '',
      hasRestarted: false,
      next: { A: 0, B: 0 },
      votes: { A: 0, B: 0 },
    }),
    step(state, letter: 'A' | 'B' | 'R') {
      if (letter === 'R') {
        state["3's key"] = '';
        state.hasRestarted = true;
        return { tries: 'restarts', says: 'restarts with no key' };
      }
      const node = NODES_OF[letter][state.next[letter]++];
      const to = `node ${node}`;
      const tries = `asks ${to} for its vote`;
      // Every other node is asked only once, so it has no key yet.
      const hasKey = node === 3 && state["3's key"] !== '';
      const uptimeMs = node === 3 && state.hasRestarted ? 0 : longMs;
      if (!grantsVote(hasKey, uptimeMs, ttlMs)) {
        const why = hasKey
          ? ', which has a key'
          : uptimeMs === 0
            ? ', which has just restarted'
            : '';
        return { to, tries, says: `gets no vote from ${to}${why}`, rejected: true };
      }
      if (node === 3) state["3's key"] = letter;
      state.votes[letter] += 1;
      return { to, tries, says: `receives a vote from ${to}` };
    },
    invariants: { 'at most one majority': ({ votes }) => votes.A < 3 || votes.B < 3 },
    sometimes: { 'a client gets a majority': ({ votes }) => votes.A === 3 || votes.B === 3 },
    diagram: {
      servers: ['node 1', 'node 2', 'node 3', 'node 4', 'node 5'],
      actors: { R: 'node 3' },
      columns: ["3's key", 'votes'],
    },
  });
}

/** Each client also receives the votes of its other two nodes, so node 3 decides who holds the lock. */
function passingTime(grantsVote: Design, { ttlMs, longMs }: typeof SHORT_LEASES): World<unknown> {
  const timesMs = [ttlMs / 10, ttlMs / 2, ttlMs - 1, ttlMs, 2 * ttlMs, longMs];
  const format = (ms: number): string => `${(ms / 1000).toLocaleString('en-GB')} s`;
  return defineWorld({
    letters: { A: 1, B: 1, R: 1, T: timesMs.length }, // T moves the clock to the next time.
    start: () => ({
      nowMs: 0,
      startedAtMs: -longMs,
      key: '',
      expiresAtMs: { A: 0, B: 0 } as Record<string, number>,
      hasVotedSinceRestart: false,
    }),
    step(state, letter) {
      const { nowMs, startedAtMs, expiresAtMs, key } = state;
      if (letter === 'T') {
        state.nowMs = timesMs[timesMs.indexOf(nowMs) + 1];
        if (key && expiresAtMs[key] <= state.nowMs) state.key = '';
        return `sees its clock reach ${format(state.nowMs)}`;
      }
      if (letter === 'R') {
        state.key = '';
        state.startedAtMs = nowMs;
        return 'restarts with no key';
      }
      if (!grantsVote(key !== '', nowMs - startedAtMs, ttlMs)) {
        return { says: 'gets no vote', rejected: true };
      }
      state.key = letter;
      expiresAtMs[letter] = nowMs + ttlMs;
      state.hasVotedSinceRestart ||= startedAtMs >= 0;
      const since = startedAtMs >= 0 ? ` ${format(nowMs - startedAtMs)} after the restart` : '';
      return `receives its third vote${since}, and holds the lock until ${format(nowMs + ttlMs)}`;
    },
    invariants: {
      'at most one majority': ({ nowMs, expiresAtMs: { A, B } }) => Math.min(A, B) <= nowMs,
    },
    sometimes: { 'a restarted node votes again': (state) => state.hasVotedSinceRestart },
    diagram: {
      servers: ['node 3'],
      actors: { R: 'node 3', T: 'node 3' },
      columns: ['key'],
    },
  });
}
