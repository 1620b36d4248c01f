/** How often each letter stands in an ordering: `{ A: 3, B: 3, P: 2 }` makes 560 of them. */
export type Letters = Readonly<Record<string, number>>;

/** Questions about a state, by their names. */
export type WorldProperties<State> = Record<string, (state: State) => boolean>;

/**
 * A race as a model: a state, letters that change it, and the properties that it should have.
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
  letters: Letters;
  /** A new object. Every ordering is played from its own, so it may hold anything. */
  start(): State;
  /** Changes the state in place, as the letter says. If the world has a `diagram`, it returns a `StepLabel`. */
  step(state: State, letter: string): unknown;
  /** What still happens when the ordering is used up. */
  end?(state: State): unknown;
  /** What must be true in every state: at the start, after each step, and after `end`. */
  invariants?: WorldProperties<State>;
  /** What must be true at the end of every ordering. */
  atEnd?: WorldProperties<State>;
  /** Like `atEnd`, despite its name. The result points it out if one is false on the way. */
  always?: WorldProperties<State>;
  /** What must be true at the end of at least one ordering, so that nothing holds only because nothing happens. */
  sometimes?: WorldProperties<State>;
  /** Like `sometimes`, for what goes without saying: the text mentions it only if it never happens. */
  progress?: WorldProperties<State>;
  /** Equal for states whose future is the same, so that only one of them has to go on. */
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
 * received the request (or `''` for none), and say that the request was rejected.
 */
export type StepLabel = string | { says: string; to?: string; rejected?: boolean };

export type WorldPropertyKind = 'invariants' | 'atEnd' | 'always' | 'sometimes' | 'progress';

/** Whether such a property has to hold in every ordering, not just in one. */
export function mustHold({ kind }: { kind: WorldPropertyKind }): boolean {
  return kind !== 'sometimes' && kind !== 'progress';
}

/** Whether such a property must answer with a boolean and leave the state alone. Programs rely on the others being lenient. */
export function isStrict({ kind }: { kind: WorldPropertyKind }): boolean {
  return kind === 'invariants' || kind === 'atEnd';
}

/** A world that can't be explored, or whose result couldn't be trusted. */
export class ModelError extends Error {
  override name = 'ModelError';
  /** If the world's own code threw: the letters played until then. What it threw is the `cause`. */
  readonly ordering?: string;

  constructor(message: string, thrown?: { ordering: string; cause: unknown }) {
    super(message, thrown);
    this.ordering = thrown?.ordering;
  }
}
