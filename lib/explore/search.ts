// The search itself. It visits the tree of orderings depth first, counts the orderings in which
// each property holds, and keeps the shortest counterexamples.
import { type Model, type Path, unlessWorldThrows } from './model';
import { foldOrderings } from './orderings';
import { type Letters, ModelError, mustHold } from './world';

/** The counts for a set of orderings. */
export interface Tally {
  orderings: bigint;
  /** The number of orderings that violate at least one property. */
  violations: bigint;
  /** For each property, the number of orderings in which it holds. */
  holdsIn: bigint[];
}

/** The result of a search. */
export interface Findings {
  tally: Tally;
  /**
   * For each violated property, the shortest prefix that shows the violation. Among prefixes of the
   * same length, it is the one that the search visited first.
   */
  counterexamples: (string | undefined)[];
}

interface SearchOptions {
  /** Replaces the world's own letters. */
  letters?: Letters;
  /** Continues from only one of the states that have the same `mergeKey`. */
  merge?: boolean;
  /** Visits the orderings in reverse alphabetical order. */
  backwards?: boolean;
}

/** Beyond either of these limits, a search takes longer than a reader would wait for a cell. */
const MAX_KEYS = 2_000_000;
export const MAX_STEPS = 200_000_000;
/**
 * Up to this many combinations of remaining letters, a search is fast without symmetry reduction.
 */
const SYMMETRY_THRESHOLD = 1_000;

/** Tests a model's properties in all orderings, and returns the counts and the counterexamples. */
export function search<State>(
  model: Model<State>,
  { letters = model.world.letters, merge, backwards }: SearchOptions = {},
): Findings {
  const counterexamples = new Counterexamples(model);
  const required = model.properties.map(mustHold);
  const keyOfLeft = lettersLeftKey(model.world.letters);
  let [keys, steps] = [0, 0];

  function key(prefix: string, left: Letters): string {
    const path = model.play(prefix);
    const stateKey = model.mergeKey(path.state, prefix, left);
    keys += 1;
    // A key's characters count as steps, because a long key costs both time and memory.
    steps += prefix.length + stateKey.length;
    if (keys > MAX_KEYS || steps > MAX_STEPS) {
      throw new ModelError(
        'Even after merging, there are too many states. Leave more details out of the `mergeKey`, or use fewer letters.',
      );
    }
    counterexamples.recordInvariants(prefix, path);
    // A run that has violated an invariant remains a failure even if its state has recovered, so it
    // must not be merged with a run that hasn't.
    const violated = path.violatedAfter
      .map((length) => (length === undefined ? '-' : 'x'))
      .join('');
    return `${keyOfLeft(left)} ${violated} ${stateKey}`;
  }

  const tally = foldOrderings<Tally>(letters, {
    key: merge ? key : undefined,
    backwards,
    leaf(ordering) {
      const path = model.playToEnd(ordering);
      counterexamples.recordInvariants(ordering, path);
      counterexamples.recordEnd(ordering, path.holds);
      const isViolated = path.holds.some((holds, i) => required[i] && !holds);
      const holdsIn = path.holds.map((holds) => (holds ? 1n : 0n));
      return { orderings: 1n, violations: isViolated ? 1n : 0n, holdsIn };
    },
    branch(tallies, prefix) {
      const sum = tallies.reduce(add);
      counterexamples.recordSubtree(prefix, sum);
      return sum;
    },
  });
  return { tally, counterexamples: counterexamples.shortest };
}

/**
 * Returns a function that describes the remaining letters. The search adds this description to
 * every key, because a state's future depends on those letters even if the `mergeKey` omits them.
 *
 * A world with many clients can be counted only with symmetry reduction, which treats the clients
 * as interchangeable. There the counts are sorted, so that `{ A: 1, B: 2 }` equals
 * `{ A: 2, B: 1 }`, and the `mergeKey` has to distinguish the two if the difference matters.
 */
function lettersLeftKey(letters: Letters): (left: Letters) => string {
  const counts = Object.values(letters);
  const combinations = counts.reduce((product, times) => product * (times + 1), 1);
  const useSymmetry = counts.length > 3 && combinations > SYMMETRY_THRESHOLD;
  return (left) =>
    (useSymmetry ? Object.values(left).sort((a, b) => a - b) : Object.values(left)).join();
}

function add(a: Tally, b: Tally): Tally {
  return {
    orderings: a.orderings + b.orderings,
    violations: a.violations + b.violations,
    holdsIn: a.holdsIn.map((count, i) => count + b.holdsIn[i]),
  };
}

/** Keeps the shortest counterexample that the search has seen for each property. */
class Counterexamples<State> {
  readonly shortest: (string | undefined)[];
  /**
   * For each property, whether a prefix can be its counterexample. A property such as "both clients
   * are done" is already false at the start, so only a complete ordering is evidence against it.
   */
  private readonly canFailEarly: boolean[];

  constructor(private readonly model: Model<State>) {
    this.shortest = model.properties.map(() => undefined);
    const holds = this.verdictsAfter('');
    this.canFailEarly = model.properties.map(
      ({ kind }, i) => (kind === 'atEnd' || kind === 'always') && holds[i],
    );
  }

  /** Records the steps that led to each violation of an invariant. */
  recordInvariants(ordering: string, { violatedAfter }: Path<State>): void {
    violatedAfter.forEach((length, i) => {
      if (length === undefined) return;
      const prefix = ordering.slice(0, length);
      if (this.isShorter(prefix, i)) this.shortest[i] = prefix;
    });
  }

  /**
   * Records a complete ordering for each property that it violates and that has no counterexample
   * yet.
   */
  recordEnd(ordering: string, holds: boolean[]): void {
    this.model.properties.forEach((property, i) => {
      if (!holds[i] && mustHold(property)) this.shortest[i] ??= ordering;
    });
  }

  /**
   * Records a prefix if the property is false when the run ends there, and also at the end of every
   * ordering that begins with the prefix.
   */
  recordSubtree(prefix: string, { holdsIn }: Tally): void {
    holdsIn.forEach((count, i) => {
      if (count > 0n || !this.canFailEarly[i] || !this.isShorter(prefix, i)) return;
      if (this.verdictsAfter(prefix)[i] === false) this.shortest[i] = prefix;
    });
  }

  private isShorter(prefix: string, property: number): boolean {
    return prefix.length < (this.shortest[property]?.length ?? Infinity);
  }

  /**
   * Returns whether each property holds if the run ends after the prefix, or [] if the world
   * throws.
   */
  private verdictsAfter(prefix: string): boolean[] {
    return unlessWorldThrows(() => this.model.playToEnd(prefix).holds) ?? [];
  }
}
