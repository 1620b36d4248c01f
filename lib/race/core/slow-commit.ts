// A write outside a transaction takes time, so other statements can start between the write and its
// commit. The move `A+` separates the two, at most once in a run.
import type { Call, Client } from './client';
import type { Move } from './moves';
import type { Recorder } from './recorder';
import type { Autocommit, Uncommitted } from './resource';

/** Sending BEGIN and asking whether the request wrote take about as long as this many requests. */
const STEPS_TO_HOLD = 3;
/** Noticing that another request waits for the commit takes about as long as this many requests. */
const STEPS_TO_WAIT = 7;

export interface SlowCommitMove extends Move<Client> {
  statement: Autocommit['statement'];
}

/** Returns the variants of the ordinary moves in which a request commits slowly. */
export function slowCommitMoves(ordinary: Move<Client>[], clients: Client[]): SlowCommitMove[] {
  const moves: SlowCommitMove[] = [];
  for (const { name, cost, spends, action } of ordinary) {
    if (spends || action.kind !== 'request' || !action.call.request.autocommit) continue;
    const { client, call } = action;
    if (!clients.some((each) => canActDuring(call, each))) continue;
    const { statement } = action.call.request.autocommit;
    moves.push({
      name: `${name}+`,
      cost: cost + 1,
      action: { kind: 'write', client, call },
      statement,
    });
  }
  return moves;
}

function canActDuring(call: Call, { hasCrashed, calls, delayed, timers }: Client): boolean {
  if (delayed.length > 0) return true;
  return !hasCrashed && (timers.next !== undefined || calls.some((other) => other !== call));
}

/** Follows the request of a move `A+` from its write to its commit. */
export class SlowCommit {
  /** Nothing was committed slowly after all, so the run only repeats an ordinary one. */
  isPointless = false;
  /** The number of moves after which the request had written. */
  #writtenAfter?: number;
  /** The work that it has added to the run's moves, in the equivalent of steps. */
  extraSteps = STEPS_TO_HOLD;
  #uncommitted?: Uncommitted;
  #hasReply = false;
  #isExclusive = false;

  constructor(
    readonly client: Client,
    private readonly call: Call,
    private readonly recorder: Recorder,
  ) {}

  /** The request has written, and the search hasn't made its commit yet. */
  get isHeld(): boolean {
    return this.call.awaitsCommit === true;
  }

  /** The invariants can't be evaluated until the commit, as after TRUNCATE. */
  get blocksReaders(): boolean {
    return this.#isExclusive && this.isHeld;
  }

  /** Sends the request, which may have to wait for a lock. */
  async write(): Promise<void> {
    const { client, call } = this;
    call.isSent = true;
    this.#uncommitted = await call.request.autocommit!.sendUncommitted((reply) => {
      this.#hasReply = true;
      this.recorder.addUncommitted(client, call, reply);
    });
  }

  /**
   * Holds back the commit once the request has written. It commits as soon as another request waits
   * for it, because otherwise several could queue up, and the server would choose their order.
   */
  async afterMove(moves: number): Promise<void> {
    if (!this.#hasReply || !this.#uncommitted) return;
    if (this.#writtenAfter === undefined) {
      this.#writtenAfter = moves;
      this.call.awaitsCommit = true;
      const pending = await this.#uncommitted.findPending();
      this.isPointless = pending === 'nothing';
      this.#isExclusive = pending === 'exclusive';
    }
    if (!this.isHeld) return;
    const isAwaited = this.#uncommitted.isBlocking();
    if (isAwaited) this.extraSteps += STEPS_TO_WAIT;
    if (isAwaited || this.isPointless) await this.commit('');
  }

  /**
   * Returns the moves in the order in which to try them. The clients take turns, starting after the
   * writer, so that the same client doesn't always go first. The commit comes last, and
   * is left out where it would directly follow the write.
   */
  worthTrying(moves: Move<Client>[], movesSoFar: number): Move<Client>[] {
    const isLater = ({ action }: Move<Client>): boolean =>
      (action.client?.name ?? '') > this.client.name;
    const others = moves
      .filter(({ action }) => action.kind !== 'commit')
      .sort((one, other) => Number(isLater(other)) - Number(isLater(one)));
    if (this.#writtenAfter === movesSoFar) return others;
    return [...others, ...moves.filter((move) => !others.includes(move))];
  }

  /** @param move is empty if the commit follows from the step before */
  commit(move: string): Promise<void> {
    const { call } = this;
    call.awaitsCommit = false;
    const addReply = this.recorder.addCommit(move, this.client, call);
    return this.#uncommitted!.commit((reply) => {
      call.reply = reply;
      addReply(reply);
    });
  }
}
