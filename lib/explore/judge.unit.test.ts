import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judge } from './judge';
import { defineWorld, MalformedDesign, type PuzzleDefinition, puzzleWorld } from './puzzle';

/** Returns a world in which a design fails if it lists the world's name. */
const worldNamed = (name: string) => (failsIn: string[]) =>
  defineWorld({
    letters: { A: 1 },
    start: () => ({ isBroken: false, steps: 0 }),
    step(state) {
      if (failsIn.includes(`malformed in ${name}`)) throw new MalformedDesign('Why.');
      state.steps += 1;
      state.isBroken = failsIn.includes(name);
    },
    invariants: { works: ({ isBroken }) => !isBroken },
  });

const LARGER = ['first', 'second', 'third'];
const PUZZLE: PuzzleDefinition<string[]> = {
  validate: (design) => design,
  original: ['board'],
  briefing: () => ({ goal: '', harms: {}, parties: [] }),
  board: worldNamed('board'),
  larger: LARGER.map((when) => ({ when, world: worldNamed(when) })),
};

const judged = (...design: string[]) => judge(puzzleWorld(PUZZLE, design));

function failingWorld(...design: string[]): string | undefined {
  const judgement = judged(...design);
  return judgement.kind === 'fails' ? (judgement.when ?? 'board') : undefined;
}

test('a design passes if it works in every world', () => {
  assert.equal(judged().kind, 'passes');
});

test('a design fails if it fails in any one world', () => {
  for (const name of ['board', ...LARGER]) assert.equal(failingWorld(name), name);
});

test('a failure names the first world in which the design fails', () => {
  assert.equal(failingWorld('third', 'second'), 'second');
  assert.equal(failingWorld('first', 'board'), 'board');
});

test('a design is malformed even if only the last world shows it', () => {
  assert.equal(judged('malformed in third').kind, 'malformed');
});
