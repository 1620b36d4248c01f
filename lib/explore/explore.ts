import { checkMergeKey } from './check-merge-key';
import { withIndependentRuns } from './independence';
import { Model, type Property, unlessItThrows } from './model';
import { checkLetters, countOrderings, lengthOf } from './orderings';
import { MOST_STEPS, search, type Tally } from './search';
import { type Letters, ModelError, mustHold, type World, type WorldPropertyKind } from './world';

/** What came of a world's properties in all its orderings. The counts are exact at any size. */
export interface Exploration {
  /** Every property is as it should be, and not just because nothing changes. */
  ok: boolean;
  orderings: bigint;
  /** The orderings in which a property that must hold doesn't. */
  violations: bigint;
  properties: PropertyResult[];
  /** Not every ordering was played: the result is only as good as the `mergeKey`. */
  reliesOnMergeKey: boolean;
  /** The smaller worlds in which the `mergeKey` gave the same counts as playing each ordering. */
  mergeKeyCheckedOn: Letters[];
  /** No step changes the state. */
  changesNothing: boolean;
}

export interface PropertyResult {
  kind: WorldPropertyKind;
  name: string;
  ok: boolean;
  holdsIn: bigint;
  failsIn: bigint;
  /** The fewest letters that break an invariant, or after which the end can't be saved. Empty if the start does. */
  counterexample?: string;
  /** For one under `always` that's true at the start and at every end: the fewest letters after which it's false. */
  falseOnTheWay?: string;
}

/** Counts as plain numbers. */
export interface Count {
  orderings: number;
  /** The orderings in which a property that must hold doesn't. */
  violations: number;
  /** In how many orderings each property holds. A name's second use has its kind added: `sold (sometimes)`. */
  yes: Record<string, number>;
}

/** What's played one by one in a few seconds. */
const MOST_ORDERINGS = 1_000_000;
/** Who asks for listing by name may wait longer, but not for hours. */
const MOST_LISTED_ON_REQUEST = 1_000_000_000;
/** The search recurses once for each letter. */
const MOST_LETTERS = 3_000;

/**
 * Checks a world in all its orderings. `explore` does the same, and also shows the result.
 *
 * @throws ModelError if the result couldn't be trusted, or would take too long.
 */
export function checkWorld<State>(world: World<State>): Exploration {
  const model = modelOf(world);
  const merge = world.mergeKey !== undefined;
  if (!merge)
    limitListing(world.letters, Math.min(MOST_ORDERINGS, MOST_STEPS / lengthOf(world.letters)));

  return withIndependentRuns(model, () => {
    const { tally, counterexamples } = search(model, { merge });
    const { orderings, violations } = tally;
    const mergeKeyCheckedOn = merge ? checkMergeKey(model, tally) : [];
    const properties = model.properties.map((property, i): PropertyResult => {
      const { kind, name } = property;
      const holdsIn = tally.holdsIn[i];
      const ok = mustHold(property) ? holdsIn === orderings : holdsIn > 0n;
      const falseOnTheWay =
        ok && kind === 'always' ? findFalseOnTheWay(world, property) : undefined;
      return {
        kind,
        name,
        ok,
        holdsIn,
        failsIn: orderings - holdsIn,
        counterexample: counterexamples[i],
        falseOnTheWay,
      };
    });
    const endsAlike = tally.holdsIn.every((count) => count === 0n || count === orderings);
    const changesNothing = endsAlike && model.changesNothing();
    const ok = !changesNothing && properties.length > 0 && properties.every((each) => each.ok);
    return {
      ok,
      orderings,
      violations,
      properties,
      reliesOnMergeKey: merge,
      mergeKeyCheckedOn,
      changesNothing,
    };
  });
}

/** Plays every ordering from its start. */
export function countByListing<State>(world: World<State>): Count {
  const model = modelOf(world);
  limitListing(world.letters, MOST_LISTED_ON_REQUEST);
  return withIndependentRuns(model, () => countOf(model, search(model).tally));
}

/** Counts with a `mergeKey` that has tests of its own. For anybody else's world, take `checkWorld`. */
export function countByMerging<State>(world: World<State>): Count {
  const model = new Model(world);
  return countOf(model, search(model, { merge: true }).tally);
}

function modelOf<State>(world: World<State>): Model<State> {
  const { letters = {} } = world;
  checkLetters(letters);
  const length = lengthOf(letters);
  if (length === 0) {
    throw new ModelError(
      'This world has no letters, so nothing happens. Add some, as in `letters: { A: 2, B: 2 }`.',
    );
  }
  if (length > MOST_LETTERS) {
    throw new ModelError(`An ordering can have ${MOST_LETTERS} letters at most, not ${length}.`);
  }
  return new Model(world);
}

function limitListing(letters: Letters, most: number): void {
  const count = countOrderings(letters);
  if (count <= most) return;
  const many = Number.isSafeInteger(count) ? count.toLocaleString('en-GB') : 'So many';
  throw new ModelError(
    `${many} orderings take too long to run. Use fewer letters, or add a \`mergeKey\`.`,
  );
}

/** A search of its own, since a property that's written for the end may throw on the way, or change the state. */
function findFalseOnTheWay<State>(
  world: World<State>,
  { test }: Property<State>,
): string | undefined {
  const holds = (state: State, ifItThrows = true): boolean => {
    try {
      return Boolean(test(state));
    } catch {
      return ifItThrows;
    }
  };
  if (!holds(world.start(), false)) return undefined;
  const model = new Model({
    letters: world.letters,
    start: () => world.start(),
    step: (state, letter) => void world.step(state, letter),
    invariants: { holds },
    mergeKey: world.mergeKey?.bind(world),
  });
  const merge = world.mergeKey !== undefined;
  return unlessItThrows(() => search(model, { merge }).counterexamples[0]);
}

function countOf<State>(model: Model<State>, { orderings, violations, holdsIn }: Tally): Count {
  if (orderings > Number.MAX_SAFE_INTEGER) {
    throw new ModelError(`${orderings} orderings don't fit a number. Count them with checkWorld.`);
  }
  const yes = new Map<string, number>();
  model.properties.forEach(({ kind, name }, i) => {
    if (kind !== 'progress')
      yes.set(yes.has(name) ? `${name} (${kind})` : name, Number(holdsIn[i]));
  });
  return {
    orderings: Number(orderings),
    violations: Number(violations),
    yes: Object.fromEntries(yes),
  };
}
