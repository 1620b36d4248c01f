import type { Client } from '../client';
import type { Environment } from '../environment';
import { pathTo } from '../frontier';
import {
  currentAfter,
  freeMove,
  hasMoves,
  type Move,
  movesAt,
  orderAfter,
  type Position,
} from '../moves';
import type { Run } from '../run';
import { Predictor } from './predictor';
import { CannotMerge, type ClientState, keyOf, keyOfMove, type State } from './state';
import { Tracker } from './tracker';

export interface Node {
  id: number;
  state: State;
  /** Where each known move leads, by `keyOfMove`. */
  next: Record<string, Node | undefined>;
  /** Is set if runs end here, and lists the `sometimes` properties that are true. */
  happened?: string[];
}

/** A state as one path reaches it. The path decides which moves are free, and which come first. */
export interface Visit {
  node: Node;
  parent?: Visit;
  /** The move that led here from the parent. */
  move?: Move<ClientState>;
  depth: number;
  /** The preemptions and faults on the path. */
  cost: number;
  /** The name of the client that continues unless it is preempted, or ''. */
  current: string;
  /** The clients' names in the order in which their moves are tried. */
  order: string;
}

/** The states that orderings pass through, and the moves between them. */
export class Graph {
  /** How many runs have been played, in whole or in part. */
  runs = 0;
  root!: Visit;

  readonly #nodes = new Map<string, Node>();
  readonly #clients = new Map<number, ClientState>();
  readonly #predictor: Predictor;
  readonly #declared: string;

  constructor(private readonly environment: Environment) {
    const { clients, invariants } = environment.settings;
    this.#declared = Object.keys(clients).join('');
    this.#predictor = new Predictor(Object.keys(invariants).length > 0);
  }

  get size(): number {
    return this.#nodes.size;
  }

  /** Returns the possible moves at a visit. There are none at the end of a run. */
  movesAt(visit: Visit): Move<ClientState>[] {
    return visit.node.happened ? [] : movesAt(this.#positionOf(visit));
  }

  /** Returns where a move leads, or nothing if that can only be found out by playing it. */
  follow(parent: Visit, move: Move<ClientState>): Visit | undefined {
    const node = (parent.node.next[keyOfMove(move)] ??= this.#predict(parent.node.state, move));
    if (!node) return undefined;
    const position = this.#positionOf(parent);
    const clients = orderAfter(move, position);
    return {
      node,
      parent,
      move,
      depth: parent.depth + 1,
      cost: parent.cost + move.cost,
      current: currentAfter(move, position.current)?.name ?? '',
      order: clients === position.clients ? parent.order : clients.map(({ name }) => name).join(''),
    };
  }

  /**
   * Plays the given moves, and continues with free moves for as long as they are new.
   *
   * @throws CannotMerge if the run contradicts the graph
   */
  async play(moves: Move<ClientState>[]): Promise<Run> {
    const { environment } = this;
    const tracker = new Tracker(environment, this.#clients);
    const { run } = tracker;
    let node: Node | undefined;
    let last: Move<Client> | undefined;
    let isAbandoned = false;
    this.runs += 1;
    await run.play((offered) => {
      node = this.#arrive(tracker, node, last);
      const wanted = moves[run.path.length];
      last = wanted
        ? offered.find((move) => keyOfMove(move) === keyOfMove(wanted))
        : freeMove(offered);
      if (!last || node.happened) throw divergence(run);
      isAbandoned = !wanted && node.next[keyOfMove(last)] !== undefined;
      return isAbandoned ? undefined : last;
    }, environment.settings.countAll);
    if (run.isCut) throw new CannotMerge('A run reached maxSteps.');
    if (isAbandoned) return run;
    node = this.#arrive(tracker, node, last);
    node.happened ??= run.happened;
    if (run.path.length < moves.length || node.happened.join() !== run.happened.join()) {
      throw divergence(run);
    }
    return run;
  }

  /** Adds the state that a run has reached, or checks that it is the one that the graph expects. */
  #arrive(tracker: Tracker, from?: Node, move?: Move<Client>): Node {
    const { gaps, histories } = this.environment.coverage;
    const difference = histories.differentBehaviour ?? histories.differentArguments;
    if (difference) throw new CannotMerge(difference);
    if (gaps.size > 0) throw new CannotMerge('The server decides the outcome of some moves.');

    const node = this.#nodeOf(tracker.state);
    if (!from || !move) {
      this.root ??= { node, depth: 0, cost: 0, current: '', order: this.#declared };
      if (this.root.node !== node) throw divergence(tracker.run);
      return node;
    }
    const key = keyOfMove(move);
    const expected = from.next[key];
    if (expected) {
      if (expected !== node) throw divergence(tracker.run);
      return node;
    }
    from.next[key] = node;
    const stored = movesAt(from.state).find((each) => keyOfMove(each) === key);
    if (!stored) throw divergence(tracker.run);
    const { action } = move;
    const hasRequest = action.kind === 'request' || action.kind === 'arrival';
    const reply = hasRequest ? action.call.replyId : undefined;
    this.#predictor.learn(from.state, stored, {
      state: node.state,
      reply,
      checkedAtMs: tracker.checkedAtMs,
    });
    return node;
  }

  #predict(from: State, move: Move<ClientState>): Node | undefined {
    const state = this.#predictor.predict(from, move);
    if (!state) return undefined;
    // A new final state has to be played once, to evaluate `atEnd` and `sometimes`.
    return hasMoves(state) ? this.#nodeOf(state) : this.#nodes.get(keyOf(state));
  }

  #nodeOf(state: State): Node {
    const key = keyOf(state);
    let node = this.#nodes.get(key);
    if (!node) this.#nodes.set(key, (node = { id: this.#nodes.size, state, next: {} }));
    return node;
  }

  #positionOf({ node: { state }, current, order }: Visit): Position<ClientState> {
    const { nowMs, budget, hasStarted } = state;
    const clientOf = (name: string): ClientState => state.clients[this.#declared.indexOf(name)];
    const clients = order === this.#declared ? state.clients : [...order].map(clientOf);
    return { clients, nowMs, budget, hasStarted, current: current ? clientOf(current) : undefined };
  }
}

/** Returns the moves from the root to a visit. */
export function movesTo(visit: Visit): Move<ClientState>[] {
  return pathTo(visit).map(({ move }) => move!);
}

function divergence({ path }: Run): CannotMerge {
  const when = path.length > 0 ? `After ${path.join('')}` : 'At the start';
  return new CannotMerge(
    `${when}, a run differed from another that had been in the same state, so either something ` +
      "keeps state outside the shared resources, or the reset doesn't restore all of a resource.",
  );
}
