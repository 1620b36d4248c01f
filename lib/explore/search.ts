import { type Model, type Path, unlessItThrows } from './model';
import { foldOrderings } from './orderings';
import { type Letters, ModelError, mustHold } from './world';

/** What came of some orderings. */
export interface Tally {
  orderings: bigint;
  /** Those in which a property that must hold doesn't. */
  violations: bigint;
  /** For each property, those in which it holds. */
  holdsIn: bigint[];
}

export interface Findings {
  tally: Tally;
  /** For each property that fails, the shortest prefix that shows it. Of several, the first in the alphabet. */
  counterexamples: (string | undefined)[];
}

interface SearchOptions {
  letters?: Letters;
  /** Follows only one of the states with the same `mergeKey`. */
  merge?: boolean;
  backwards?: boolean;
}

/** Past either limit, merging takes longer than anybody waits for a cell. */
const MOST_KEYS = 2_000_000;
export const MOST_STEPS = 200_000_000;
/** Up to so many combinations of letters left, it's cheap to keep them all apart. */
const FEW_COMBINATIONS = 1_000;

/** Checks a model's properties in all orderings. */
export function search<State>(
  model: Model<State>,
  { letters = model.world.letters, merge, backwards }: SearchOptions = {},
): Findings {
  const shortest = new Counterexamples(model);
  const required = model.properties.map(mustHold);
  const describeLeft = leftKey(model.world.letters);
  let [keys, steps] = [0, 0];

  function key(prefix: string, left: Letters): string {
    const path = model.play(prefix);
    const own = model.mergeKey(path.state, prefix, left);
    keys += 1;
    steps += prefix.length + own.length; // A long key takes time to make, and memory to keep.
    if (keys > MOST_KEYS || steps > MOST_STEPS) {
      throw new ModelError(
        'Even after merging, there are too many states. Leave more details out of the `mergeKey`, or use fewer letters.',
      );
    }
    shortest.notePath(prefix, path);
    // A path that broke an invariant stays a failure, even if its state has recovered.
    const broken = path.brokenAfter.map(() => 'x');
    return `${describeLeft(left)} ${broken} ${own}`;
  }

  const tally = foldOrderings<Tally>(letters, {
    key: merge ? key : undefined,
    backwards,
    leaf(ordering) {
      const path = model.playToEnd(ordering);
      shortest.notePath(ordering, path);
      shortest.noteEnd(ordering, path.holds);
      const isViolated = path.holds.some((holds, i) => required[i] && !holds);
      const holdsIn = path.holds.map((holds) => (holds ? 1n : 0n));
      return { orderings: 1n, violations: isViolated ? 1n : 0n, holdsIn };
    },
    branch(tallies, prefix) {
      const sum = tallies.reduce(add);
      shortest.noteSubtree(prefix, sum);
      return sum;
    },
  });
  return { tally, counterexamples: shortest.found };
}

/**
 * A state's future depends on the letters left, whether or not a `mergeKey` thinks of them. Only in a crowd, which
 * couldn't be counted otherwise, is the key trusted to say that it doesn't matter whose they are.
 */
function leftKey(letters: Letters): (left: Letters) => string {
  const counts = Object.values(letters);
  const combinations = counts.reduce((product, times) => product * (times + 1), 1);
  const isCrowd = counts.length > 3 && combinations > FEW_COMBINATIONS;
  return (left) =>
    (isCrowd ? Object.values(left).sort((a, b) => a - b) : Object.values(left)).join();
}

function add(a: Tally, b: Tally): Tally {
  return {
    orderings: a.orderings + b.orderings,
    violations: a.violations + b.violations,
    holdsIn: a.holdsIn.map((count, i) => count + b.holdsIn[i]),
  };
}

class Counterexamples<State> {
  readonly found: (string | undefined)[] = [];
  /** What isn't true if nothing happens, such as "both are done", needs a whole ordering to fail. */
  private readonly canFailEarly: boolean[];

  constructor(private readonly model: Model<State>) {
    const holds = this.verdictsAfter('');
    this.canFailEarly = model.properties.map(
      ({ kind }, i) => (kind === 'atEnd' || kind === 'always') && holds[i],
    );
  }

  notePath(ordering: string, { brokenAfter }: Path<State>): void {
    brokenAfter.forEach((length, i) => {
      const prefix = ordering.slice(0, length);
      if (this.isShorter(prefix, i)) this.found[i] = prefix;
    });
  }

  noteEnd(ordering: string, holds: boolean[]): void {
    this.model.properties.forEach((property, i) => {
      if (!holds[i] && mustHold(property)) this.found[i] ??= ordering;
    });
  }

  /** A prefix shows a failure at the end if it fails as it stands, and however it goes on. */
  noteSubtree(prefix: string, { holdsIn }: Tally): void {
    holdsIn.forEach((count, i) => {
      if (count > 0n || !this.canFailEarly[i] || !this.isShorter(prefix, i)) return;
      if (this.verdictsAfter(prefix)[i] === false) this.found[i] = prefix;
    });
  }

  private isShorter(prefix: string, property: number): boolean {
    return prefix.length < (this.found[property]?.length ?? Infinity);
  }

  private verdictsAfter(prefix: string): boolean[] {
    return unlessItThrows(() => this.model.playToEnd(prefix).holds) ?? [];
  }
}
