import type { Settings } from '../options';
import type { Graph, Visit } from './graph';

/** Describes all the orderings that continue from a visit and stay within `upTo`. */
export interface Totals {
  orderings: number;
  violations: number;
  /** How often each `sometimes` property is true, in the order of the options. */
  sometimes: number[];
  /** The most preemptions and faults that one of them adds. */
  maxCost: number;
  /** The most moves that one of them adds. */
  maxMoves: number;
  /** `upTo` has excluded some orderings. */
  isBounded: boolean;
}

/** Counts orderings as the paths through a complete graph, without following each of them. */
export class PathCounter {
  readonly #known = new Map<number, Totals>();
  readonly #sometimes: string[];

  constructor(
    private readonly graph: Graph,
    private readonly settings: Settings,
  ) {
    this.#sometimes = Object.keys(settings.sometimes);
  }

  /** Returns the totals of all the orderings that continue from a visit, and caches them. */
  totalsFrom(visit: Visit): Totals {
    const key = this.#keyOf(visit);
    let totals = this.#known.get(key);
    if (!totals) this.#known.set(key, (totals = this.#count(visit)));
    return totals;
  }

  /**
   * Picks an ordering so that all are equally likely, and returns its end.
   *
   * @param fraction a random number from 0 up to 1
   */
  pick(fraction: number): Visit {
    const { graph, settings } = this;
    let visit = graph.root;
    let rank = Math.floor(fraction * this.totalsFrom(visit).orderings);
    while (!visit.node.happened) {
      const parent = visit;
      let skipped = 0;
      for (const move of graph.movesAt(parent)) {
        if (parent.cost + move.cost > settings.upTo) continue;
        rank -= skipped;
        visit = graph.follow(parent, move)!;
        skipped = this.totalsFrom(visit).orderings;
        if (rank < skipped) break;
      }
    }
    return visit;
  }

  #count(visit: Visit): Totals {
    const { happened, state } = visit.node;
    const totals: Totals = {
      orderings: happened ? 1 : 0,
      violations: happened && state.failure ? 1 : 0,
      sometimes: this.#sometimes.map((name) => (happened?.includes(name) ? 1 : 0)),
      maxCost: 0,
      maxMoves: 0,
      isBounded: false,
    };
    for (const move of this.graph.movesAt(visit)) {
      if (visit.cost + move.cost > this.settings.upTo) {
        totals.isBounded = true;
        continue;
      }
      const below = this.totalsFrom(this.graph.follow(visit, move)!);
      totals.orderings += below.orderings;
      totals.violations += below.violations;
      for (const [index, times] of below.sometimes.entries()) totals.sometimes[index] += times;
      totals.maxCost = Math.max(totals.maxCost, move.cost + below.maxCost);
      totals.maxMoves = Math.max(totals.maxMoves, 1 + below.maxMoves);
      totals.isBounded ||= below.isBounded;
    }
    return totals;
  }

  /** The current client decides what each move costs, and the cost so far matters under `upTo`. */
  #keyOf({ node, current, cost }: Visit): number {
    const key = node.id * 128 + (current ? current.charCodeAt(0) : 0);
    return this.settings.upTo === Infinity ? key : key + cost * 128 * 2 ** 32;
  }
}
