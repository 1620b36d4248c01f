// Lesson 16's SlateDB puzzle: writer B takes over a log of numbered files, which a garbage collector
// cleans up.
import { type Briefing, defineWorld, puzzleWorld } from '../../explore/puzzle';
import type { StepLabel, World } from '../../explore/world';
import { hasBody, validFunction } from '../design';

type Kind = 'data' | 'fence';
type Design = (kind: Kind, isCopied: boolean, isNewest: boolean) => unknown;
type StepOfB = 'take over' | 'write' | 'copy';

interface State {
  /** The files that exist, oldest first, each named after its number and its kind, as in `1.data`. */
  log: string[];
  /** B has copied the log up to and including the file with this number. */
  'copied up to': number;
  /** The data files that were accepted, but that nobody will read. */
  lost: string[];
  writer: 'A' | 'B';
  /** The number of each writer's next file. */
  next: { A: number; B: number };
  stepsTakenByB: number;
  hasDeletedData: boolean;
}

const BRIEFING: Briefing = {
  goal: 'make the database lose a write that it has accepted',
  harms: {
    'no accepted write is lost':
      'Storage accepted a data file, but the database will never be able to use its contents.',
    'old data is deleted':
      'Data files that B has copied are never deleted, so the log keeps growing.',
  },
  parties: [
    { name: 'Writer A', letters: 'A', steps: ['tries to create file 2'] },
    {
      name: 'Writer B',
      letters: 'B',
      steps: ['takes over by creating the next file as a fence', "copies the log's data"],
    },
    {
      name: 'Garbage collector',
      letters: 'G',
      steps: ['deletes the files that are no longer needed'],
    },
  ],
};

/**
 * Returns the world in which one SlateDB writer replaces another.
 *
 * @param isGarbage returns true if the garbage collector deletes a file of the log.
 */
export function slatedbTakeover(isGarbage: Design): World<unknown> {
  return puzzleWorld<Design>(
    {
      validate: (design) => validFunction(design, 'isGarbage'),
      original: (_, isCopied) => isCopied,
      isUnedited: (design) => hasBody(design, 'isCopied'),
      briefing: () => BRIEFING,
      board: (design) => takeover(design, ['take over', 'copy'], 1),
      larger: [
        {
          when: 'B writes a file of its own',
          world: (design) => takeover(design, ['take over', 'write', 'copy'], 2),
        },
      ],
    },
    isGarbage,
  );
}

function takeover(isGarbage: Design, stepsOfB: StepOfB[], collections: number): World<unknown> {
  return defineWorld<State>({
    letters: { A: 1, B: stepsOfB.length, G: collections },
    start: () => ({
      log: ['1.data'],
      'copied up to': 0,
      lost: [],
      writer: 'A',
      next: { A: 2, B: 0 },
      stepsTakenByB: 0,
      hasDeletedData: false,
    }),
    step(db, letter) {
      if (letter === 'A') return writeAsA(db);
      if (letter === 'B') return stepAsB(db, stepsOfB[db.stepsTakenByB++]);
      return collect(db, isGarbage);
    },
    invariants: { 'no accepted write is lost': ({ lost }) => lost.length === 0 },
    sometimes: { 'old data is deleted': ({ hasDeletedData }) => hasDeletedData },
    diagram: {
      servers: ['storage'],
      actors: { G: 'storage' },
      columns: ['log', 'copied up to', 'lost'],
    },
  });
}

const kindOf = (file: string): Kind => file.split('.')[1] as Kind;
const numberOf = (file: string): number => Number(file.split('.')[0]);

/** B reads the log only when it takes over, so it never sees a file that A creates afterwards. */
function writeAsA(db: State): StepLabel {
  const number = db.next.A;
  const tries = `tries to create file ${number}`;
  if (db.log.some((file) => numberOf(file) === number))
    return { tries, says: `${tries}, which already exists`, rejected: true };
  db.log.push(`${db.next.A++}.data`);
  db.log.sort((a, b) => numberOf(a) - numberOf(b));
  if (db.writer === 'A') return { tries, says: `creates file ${number}` };
  db.lost.push(`${number}.data`);
  return { tries, says: `creates file ${number}, which B will never read` };
}

function stepAsB(db: State, step: StepOfB): StepLabel {
  if (step === 'copy') {
    db['copied up to'] = db.next.B - 1;
    return "copies the log's data";
  }
  if (step === 'write') {
    db.log.push(`${db.next.B}.data`);
    return `creates file ${db.next.B++}`;
  }
  db.writer = 'B';
  db.log.push(`${db.next.A}.fence`);
  db.next.B = db.next.A + 1;
  return 'takes over by creating a fence';
}

function collect(db: State, isGarbage: Design): StepLabel {
  const isCopied = (file: string): boolean => numberOf(file) <= db['copied up to'];
  const garbage = db.log.filter((file) =>
    isGarbage(kindOf(file), isCopied(file), file === db.log.at(-1)),
  );
  const data = garbage.filter((file) => kindOf(file) === 'data');
  db.log = db.log.filter((file) => !garbage.includes(file));
  db.lost.push(...data.filter((file) => !isCopied(file)));
  db.hasDeletedData ||= data.length > 0;
  const says = garbage.length > 0 ? `deletes ${garbage.join(', ')}` : 'finds no garbage';
  return { tries: 'runs the garbage collector', says };
}
