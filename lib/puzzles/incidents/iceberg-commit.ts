// Lesson 16's Iceberg puzzle: writer A decides whether its commit has succeeded.
import { type Briefing, defineWorld, puzzleWorld } from '../../explore/puzzle';
import type { World } from '../../explore/world';
import { hasBody, validFunction } from '../design';

type Reply = 'ok' | 'rejected';
/** A knows its last reply and how often it has sent its commit, and it can read the history. */
type Design = (reply: Reply, attempts: number, commits: string[]) => unknown;

interface Size {
  /** The commits that the table has before A begins. */
  earlier: string[];
  /** How many commits B makes in its step. The diagram shows them as one. */
  commitsOfB: number;
  drops: number;
}

const BOARD: Size = { earlier: [], commitsOfB: 1, drops: 1 };

const BRIEFING: Briefing = {
  goal: 'make the table unreadable',
  harms: {
    'every committed file exists':
      'A has deleted a file that the table needs, so the table is unreadable.',
    'A keeps no unused file':
      'A keeps its file as if it had been committed, but the table does not use that file.',
    'A retries': 'A never retries its commit.',
  },
  parties: [
    {
      name: 'Writer A',
      letters: 'A',
      steps: [
        'sends its commit, and sends it again if the reply is lost',
        'receives the reply, and keeps or deletes its file',
      ],
    },
    { name: 'Writer B', letters: 'B', steps: ['commits its file'] },
    { name: 'Catalog', letters: 'D', steps: ["drops A's connection"] },
  ],
};

/**
 * Returns the world in which A commits a file to an Iceberg table.
 *
 * @param isCommitted returns true if A keeps its file, and false if A deletes it.
 */
export function icebergCommit(isCommitted: Design): World<unknown> {
  return puzzleWorld<Design>(
    {
      validate: (design) => validFunction(design, 'isCommitted'),
      original: (reply) => reply === 'ok',
      isUnedited: (design) => hasBody(design, "reply === 'ok'"),
      briefing: () => BRIEFING,
      board: (design) => commit(design, BOARD),
      larger: [
        {
          when: 'the table has older commits',
          world: (design) => commit(design, { ...BOARD, earlier: ['B', 'C'] }),
        },
        {
          when: "A's connection drops three times",
          world: (design) => commit(design, { ...BOARD, drops: 3 }),
        },
        {
          when: 'B makes 2,000 commits',
          world: (design) => commit(design, { ...BOARD, commitsOfB: 2000 }),
        },
      ],
    },
    isCommitted,
  );
}

function commit(isCommitted: Design, size: Size): World<unknown> {
  const { earlier, commitsOfB, drops } = size;
  const batch = commitsOfB === 1 ? 'B' : `B × ${commitsOfB.toLocaleString('en-GB')}`;
  const historyOf = (commits: string[]): string[] =>
    commits.flatMap((each) => (each === batch ? Array(commitsOfB).fill('B') : each));
  return defineWorld({
    letters: { A: 2 + drops, B: 1, D: drops },
    start: () => ({ commits: [...earlier], sent: 0, reply: '' as Reply | '', file: 'new' }),
    step(table, letter) {
      if (letter === 'B') {
        table.commits.push(batch);
        return commitsOfB === 1 ? 'commits its file' : 'commits many files';
      }
      if (letter === 'D') {
        table.reply = '';
        return "drops A's connection";
      }
      if (table.file !== 'new') return undefined;
      if (!table.reply) {
        const rejected = table.commits.length > earlier.length;
        if (!rejected) table.commits.push('A');
        table.sent += 1;
        table.reply = rejected ? 'rejected' : 'ok';
        return { says: table.sent > 1 ? 'sends its commit again' : 'sends its commit', rejected };
      }
      const keeps = isCommitted(table.reply, table.sent, historyOf(table.commits));
      table.file = keeps ? 'kept' : 'deleted';
      const despite = table.reply === 'rejected' ? ' despite the rejection' : '';
      const says = keeps ? `keeps its file${despite}` : 'deletes its file';
      return { tries: 'keeps or deletes its file', says, to: '' };
    },
    invariants: {
      'every committed file exists': ({ commits, file }) =>
        !(file === 'deleted' && commits.includes('A')),
      'A keeps no unused file': ({ commits, file }) => !(file === 'kept' && !commits.includes('A')),
    },
    sometimes: { 'A retries': ({ sent }) => sent > 1 },
    diagram: {
      servers: ['catalog'],
      actors: { D: 'catalog' },
      columns: ['commits', 'reply'],
    },
  });
}
