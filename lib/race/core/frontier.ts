/** The beginning of an ordering: a node in the tree of all of them. */
export interface Branch {
  /** The root has neither a parent nor a move. */
  parent?: Branch;
  move: string;
  /** The moves that were possible when this move was found, from `describeOffer`. */
  offer: string;
  /** The preemptions and faults from the root to here. */
  cost: number;
  /** If the move is a slow commit: what the search has learned about its statement since. */
  statement?: { neverWrites: boolean };
}

/** The branches that haven't been played, the cheapest first. Each stands for at least one run. */
export class Frontier<Item extends { cost: number } = Branch> {
  /** A queue for each cost. */
  readonly #queues: { branches: (Item | undefined)[]; taken: number }[] = [];
  #cheapestDropped = Infinity;

  constructor(
    root: Item | undefined,
    private readonly limits: { upTo: number; maxOrderings: number },
  ) {
    if (root) this.add(root);
  }

  /** The cost of the cheapest branch that hasn't been taken. Infinite if there is none. */
  get cheapest(): number {
    const cost = this.#queues.findIndex(({ branches, taken }) => taken < branches.length);
    return Math.min(cost < 0 ? Infinity : cost, this.#cheapestDropped);
  }

  /** Drops a branch that the limits will never let the search reach, which bounds the memory. */
  add(branch: Item): void {
    let ahead = 0;
    for (let cost = 0; cost <= branch.cost; cost += 1) {
      this.#queues[cost] ??= { branches: [], taken: 0 };
      ahead += this.#queues[cost].branches.length;
    }
    if (branch.cost > this.limits.upTo || ahead >= this.limits.maxOrderings) {
      this.#cheapestDropped = Math.min(this.#cheapestDropped, branch.cost);
    } else {
      this.#queues[branch.cost].branches.push(branch);
    }
  }

  /** Removes and returns the cheapest branch, or undefined if none is left within the limits. */
  take(): Item | undefined {
    const queue = this.#queues[this.cheapest];
    const branch = queue?.branches[queue.taken];
    if (branch) queue.branches[queue.taken++] = undefined; // `shift` would copy a long array
    return branch;
  }
}

/** Returns the nodes from the root's child down to the branch. */
export function pathTo<Item extends { parent?: Item }>(branch: Item): Item[] {
  const path: Item[] = [];
  for (let node = branch; node.parent; node = node.parent) path.push(node);
  return path.reverse();
}
