// The description of a model that a learner writes. The model checker uses these terms:
// - A letter, such as A, stands for one step. `letters` says how often each letter occurs.
// - An ordering is a sequence of steps, written as a string such as 'ABBA'.
// - A prefix is the beginning of an ordering, which a search has yet to extend.

/** How often each letter occurs in an ordering. For example, `{ A: 2, B: 2 }` has six orderings. */
export type Letters = Readonly<Record<string, number>>;

/** Named conditions on a state. Each returns true if the state satisfies it. */
export type WorldProperties<State> = Record<string, (state: State) => boolean>;

/**
 * A model of a race: a state, the steps that change it, and the properties that it should have.
 *
 * @example
 * const lastTicket: World<{ tickets: number; saw: Record<string, number> }> = {
 *   letters: { A: 2, B: 2 }, // each buyer looks, then buys
 *   start: () => ({ tickets: 1, saw: {} }),
 *   step(shop, buyer) {
 *     if (!(buyer in shop.saw)) shop.saw[buyer] = shop.tickets;
 *     else if (shop.saw[buyer] > 0) shop.tickets -= 1;
 *   },
 *   invariants: { 'sold once': ({ tickets }) => tickets >= 0 },
 * };
 */
export interface World<State> {
  /**
   * How often each letter occurs in an ordering. A letter usually stands for a client's next step.
   */
  letters: Letters;
  /** Returns a new initial state. It is called again for every run, so runs don't share a state. */
  start(): State;
  /**
   * Takes the step that the letter stands for, by changing the state in place. If the world has a
   * `diagram`, it also returns a `StepLabel`.
   */
  step(state: State, letter: string): unknown;
  /** Changes the state once more, after the last step of an ordering. */
  end?(state: State): unknown;
  /** Properties that must hold in every state: at the start, after each step, and after `end`. */
  invariants?: WorldProperties<State>;
  /** Properties that must hold at the end of every ordering. */
  atEnd?: WorldProperties<State>;
  /**
   * Despite the name, these properties are required only at the end, like those of `atEnd`. The
   * result includes a warning if one of them is temporarily false during a run.
   *
   * @deprecated Use `atEnd`, or use `invariants` if a property must hold in every state. This field
   *   is kept because the worlds of release 0.1.0 have it, and so does `accountWorld`.
   */
  always?: WorldProperties<State>;
  /**
   * Outcomes that must occur at the end of at least one ordering. They expose a model whose other
   * properties hold only because nothing happens in it.
   */
  sometimes?: WorldProperties<State>;
  /** Like `sometimes`, except that `explore` mentions such an outcome only if it never occurs. */
  progress?: WorldProperties<State>;
  /**
   * Returns a string that is equal only for states that behave in the same way from now on. The
   * search then continues from just one of those states, but still counts all their orderings.
   *
   * For example, this key makes the 81,729,648,000 orderings of eight buyers countable in lesson 07's
   * model. Buyers are interchangeable, so only their remaining steps and what they saw matter.
   *
   * ```ts
   * explore({
   *   ...lastTicket,
   *   letters: { A: 2, B: 2, C: 2, D: 2, E: 2, F: 2, G: 2, H: 2 },
   *   mergeKey({ tickets, saw }, left) {
   *     const buyers = Object.keys(left).map((buyer) => `${left[buyer]}:${saw[buyer] === 0}`);
   *     return `${tickets} ${buyers.sort()}`;
   *   },
   * });
   * ```
   *
   * @param left the number of times that each letter is still to come.
   */
  mergeKey?(state: State, left: Letters): string;
  /** Makes `explore` draw a counterexample as a sequence diagram, with the labels that `step` returns. */
  diagram?: WorldDiagram;
}

/** How to draw a run of a model. */
export interface WorldDiagram {
  /** The participants that aren't clients. A client's step is a request to the first of them, unless its label says otherwise. */
  servers: readonly string[];
  /** The fields of the state to show beside each step. All other fields are hidden. */
  columns?: readonly string[];
  /** Who takes a letter's steps, where that isn't a client with the letter as its name: `{ R: 'node 2' }`. */
  actors?: Readonly<Record<string, string>>;
}

/**
 * What a step did, as a sentence without its subject, such as `reads 100`. The longer form can also name the server that
 * received the request (or `''` for none), and say that the request was rejected. If `says` reveals how the step turned
 * out, add `tries`, such as `reads the balance`, which `findTheRace` shows on the step's button instead.
 */
export type StepLabel = string | { says: string; to?: string; rejected?: boolean; tries?: string };

/** The fields of a `World` that contain properties. */
export type WorldPropertyKind = 'invariants' | 'atEnd' | 'always' | 'sometimes' | 'progress';

/** Returns whether a property has to hold in every ordering, and not just in one. */
export function mustHold({ kind }: { kind: WorldPropertyKind }): boolean {
  return kind !== 'sometimes' && kind !== 'progress';
}

/**
 * Returns whether a property has to return a boolean and leave the state unchanged. The other kinds
 * were released without these requirements, so existing programs may not meet them.
 */
export function isStrict({ kind }: { kind: WorldPropertyKind }): boolean {
  return kind === 'invariants' || kind === 'atEnd';
}

/** The error for a world that can't be explored, or whose result couldn't be trusted. */
export class ModelError extends Error {
  override name = 'ModelError';
  /** If the world's own code threw the `cause`, the steps that had been run by then. */
  readonly ordering?: string;

  constructor(message: string, thrown?: { ordering: string; cause: unknown }) {
    super(message, thrown);
    this.ordering = thrown?.ordering;
  }
}
