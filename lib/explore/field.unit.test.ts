import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { transformSync } from 'oxc-transform';
import { checkWorld } from './explore';
import { orderings } from './orderings';
import type { World } from './world';

interface Race {
  /** The orderings that fail: as the cell stands, and between its repairs. After the last repair, none does. */
  failing: RegExp[];
  /** Changes that look like a repair, or get rid of the race by dropping the feature. None may pass. */
  falseRepairs: [from: string, to: string][];
}

/** The races of lesson 16, in its order. The patterns follow from the stories, not from the explorer. */
const RACES: Race[] = [
  // AWS: A has verified its plan when B applies its own.
  { failing: [/^(AB|BA)B/], falseRepairs: [['other >= plan', 'true']] },
  // RedBeat: a scheduler requests the lock after the error.
  { failing: [/^(A*|B*)E/], falseRepairs: [["state[who] === 'busy'", 'true']] },
  // Kubernetes: B takes over before A's last write.
  { failing: [/S.*B.*A/], falseRepairs: [['mayRelease = true', 'mayRelease = false']] },
  // SlateDB: the fence is collected before A writes.
  { failing: [/BGA/], falseRepairs: [['!db.copied', 'true']] },
  // BookKeeper: X replies last, and Z receives the entry after it has said that it doesn't have it.
  {
    failing: [/^(YZ|ZA?Y)/],
    falseRepairs: [
      ['log.copies.includes(letter)', 'log.copies.length > 0'],
      ['log.misses === 2', 'log.misses === 3'],
      ["fenced: ['X', 'Y']", "fenced: ['X', 'Y', 'Z']"],
    ],
  },
  // Iceberg: A's commit comes before B's.
  { failing: [/^A/], falseRepairs: [['table.deleted = true;', '']] },
];

const { cells } = JSON.parse(readFileSync('notebooks/16-races-from-the-field.ipynb', 'utf8'));
const sources: string[] = cells.map(({ source }: { source: string[] }) => source.join(''));
const models = sources.filter((source) => source.includes('explore({')).slice(0, -1);
assert.equal(models.length, RACES.length);

models.forEach((model, i) => {
  const { failing, falseRepairs } = RACES[i];
  const [before, after] = [-1, 1].map((step) => sources[sources.indexOf(model) + step]);
  const title = before.split('## ').at(-1)!.split('\n')[0];
  const original = model.replace(/^import.*\s+/, '').replace(/^ +/gm, '');

  test(`${title}: fails as its story says, and not after its repair`, () => {
    let code = original;
    const repairs = [...after.matchAll(/```diff\n(.*?)\n```/gs)].map(([, diff]) => diff);
    assert.equal(repairs.length, failing.length);
    assertFails(code, failing[0]);
    repairs.forEach((diff, done) => {
      code = repair(code, diff);
      assertFails(code, failing[done + 1] ?? /(?!)/);
    });
    assert.ok(checkWorld(worldOf(code)).ok);
  });

  test(`${title}: a false repair doesn't pass`, () => {
    for (const [from, to] of falseRepairs) {
      assert.equal(checkWorld(worldOf(replace(original, from, to))).ok, false, from);
    }
  });
});

test("Iceberg's latest commit alone doesn't tell whether a file is used", () => {
  const iceberg = replace(
    models[5],
    'table.deleted = true',
    "table.deleted = table.commits.at(-1) !== 'A'",
  );
  assertFails(iceberg, /AB.*A/);
});

/** Exactly these orderings break an invariant, and what should sometimes happen does. */
function assertFails(code: string, expected: RegExp): void {
  const world = worldOf(code);
  const all = [...orderings(world.letters)];
  const failing = all.filter((ordering) => {
    const state = world.start();
    return [...ordering].some((letter) => {
      world.step(state, letter);
      return !Object.values(world.invariants!).every((invariant) => invariant(state));
    });
  });
  assert.deepEqual(
    failing,
    all.filter((ordering) => expected.test(ordering)),
  );
  const { violations, properties } = checkWorld(world);
  assert.equal(violations, BigInt(failing.length));
  const sometimes = properties.filter(({ kind }) => kind === 'sometimes');
  assert.ok(sometimes.length > 0 && sometimes.every(({ ok }) => ok));
}

/** The world that a cell explores. */
function worldOf(code: string): World<unknown> {
  let world: World<unknown>;
  const run = new Function('explore', transformSync('cell.ts', code).code);
  run((explored: World<unknown>) => (world = explored));
  return world!;
}

function repair(code: string, diff: string): string {
  const lines = diff.split('\n');
  const without = (mark: string) =>
    lines
      .filter((line) => !line.startsWith(mark))
      .map((line) => line.slice(2))
      .join('\n');
  return replace(code, without('+'), without('-'));
}

function replace(code: string, from: string, to: string): string {
  assert.ok(code.includes(from), `the cell has no ${from}`);
  return code.replace(from, () => to);
}
