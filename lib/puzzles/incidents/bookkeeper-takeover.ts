// Lesson 16's BookKeeper puzzle: B takes over a replicated log, and decides whether A's last entry
// belongs to it.
import { type Briefing, defineWorld, puzzleWorld } from '../../explore/puzzle';
import type { World } from '../../explore/world';
import { hasBody, validFunction } from '../design';

interface Design {
  fencesServer: (hasEntry: boolean) => unknown;
  dropsEntry: (misses: number) => unknown;
}

const BRIEFING: Briefing = {
  goal: 'make the log lose an entry that A acknowledges',
  harms: {
    'no acknowledged entry is dropped':
      'A has reported that the entry is saved, but B has dropped it from the log.',
    'the entry is acknowledged': 'A can never acknowledge its entry.',
    'B reaches a decision':
      'B has a reply from every working server but has not decided, so it can never take over.',
  },
  parties: [
    {
      name: 'Writer A',
      letters: 'A',
      steps: ['sends the entry to Z, and acknowledges it if Z accepts it'],
    },
    {
      name: 'B',
      letters: 'XYZ',
      steps: [
        'asks X, Y and Z for the entry, in any order, until it has kept or dropped the entry',
      ],
    },
  ],
};

/**
 * Returns the world in which B takes over a BookKeeper log that has three servers.
 *
 * @param fencesServer returns true if B's request for the entry also fences the server.
 * @param dropsEntry returns true if B drops the entry once this many servers have reported no copy.
 */
export function bookkeeperTakeover(
  fencesServer: Design['fencesServer'],
  dropsEntry: Design['dropsEntry'],
): World<unknown> {
  return puzzleWorld<Design>(
    {
      validate: (design) => ({
        fencesServer: validFunction(design.fencesServer, 'fencesServer'),
        dropsEntry: validFunction(design.dropsEntry, 'dropsEntry'),
      }),
      original: { fencesServer: () => false, dropsEntry: (misses) => misses >= 2 },
      isUnedited: (design) =>
        hasBody(design.fencesServer, 'false') && hasBody(design.dropsEntry, 'misses >= 2'),
      briefing: () => BRIEFING,
      board: (design) => recovery(design),
      larger: [{ when: 'server X is dead', world: (design) => recovery(design, 'X') }],
    },
    { fencesServer, dropsEntry },
  );
}

/** @param dead a server that never replies to B. */
function recovery({ fencesServer, dropsEntry }: Design, dead?: string): World<unknown> {
  return defineWorld({
    // Steps X, Y and Z are B's requests to those servers.
    letters: { A: 1, X: 1, Y: 1, Z: 1 },
    start: () => ({ copies: ['X'], fenced: ['X', 'Y'], misses: 0, entry: '' }),
    step(log, letter) {
      const fenced = log.fenced;
      if (letter === 'A') {
        const rejected = fenced.includes('Z');
        if (!rejected) log.copies.push('Z');
        const tries = 'sends the entry to Z';
        const says = `${tries}, ${rejected ? 'which rejects it' : 'and acknowledges it'}`;
        return { tries, says, to: 'Z', rejected };
      }
      if (log.entry) return undefined;
      const tries = `asks ${letter} for the entry`;
      if (letter === dead) return { tries, says: `gets no reply from ${letter}`, to: letter };
      const hasEntry = log.copies.includes(letter);
      const fences = fencesServer(hasEntry) && !fenced.includes(letter);
      if (fences) fenced.push(letter);
      if (hasEntry) log.entry = 'kept';
      else if (dropsEntry(++log.misses)) log.entry = 'dropped';
      const finds = `finds ${hasEntry ? 'the' : 'no'} entry on ${letter}`;
      return { tries, says: fences ? `${finds}, and fences ${letter}` : finds, to: letter };
    },
    invariants: {
      'no acknowledged entry is dropped': ({ copies, entry }) =>
        copies.length < 2 || entry !== 'dropped',
      // X has the entry, so B always decides if X replies.
      'B reaches a decision': ({ entry, misses }) => !dead || entry !== '' || misses < 2,
    },
    sometimes: { 'the entry is acknowledged': ({ copies }) => copies.length === 2 },
    diagram: {
      servers: ['X', 'Y', 'Z'],
      actors: { X: 'B', Y: 'B', Z: 'B' },
      columns: ['copies', 'fenced', 'entry'],
    },
  });
}
