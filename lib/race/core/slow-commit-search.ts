// The second search, which plays orderings with a slow commit once the ordinary ones have passed.
// Trying them all takes many times as long, so by default it only plays the simplest.
import minBy from 'lodash/minBy';
import type { Client } from './client';
import type { Environment } from './environment';
import { NotRepeatable } from './errors';
import { type Branch, Frontier } from './frontier';
import type { Move } from './moves';
import type { RaceResult, RaceSlowCommits } from './result';
import type { Run } from './run';

// By default, this search may do a share of the work of the first, so that the two together take
// less than twice as long. Work is counted in steps instead of being timed, because the verdict must
// not depend on the machine. Connecting and checking the database are a part of the first's work.
const SHARE = 0.6;
const STEPS_TO_OPEN = 100;
const MAX_STEPS = 10_000;

export interface SlowCommitEnding {
  stoppedBy?: RaceResult['stoppedBy'];
  /** The run that failed or was cut off. */
  run?: Run;
}

/** Collects the writes while the first search plays, and later plays their slow commits. */
export class SlowCommitSearch {
  /** Is set once this search has begun. */
  outcome?: RaceSlowCommits;
  /** The result is still a pass if this search ends early. */
  isOptional = false;
  readonly #frontier: Frontier;
  #longestOrdinaryRun = 0;

  /** @param ordinary has the ordinary orderings that haven't been played, as after `merge` */
  constructor(
    private readonly environment: Environment,
    private readonly ordinary: Frontier,
  ) {
    const { upTo, maxOrderings, slowCommits } = environment.settings;
    const limit = slowCommits === 'all' ? maxOrderings : Math.min(maxOrderings, MAX_STEPS);
    this.#frontier = new Frontier<Branch>(undefined, { upTo, maxOrderings: limit });
  }

  /** Queues a branch that ends with a slow commit's write, or continues after it. */
  add(branch: Branch): void {
    this.#frontier.add(branch);
  }

  /** Is told of every run that the search has played from a branch. */
  noteRun({ path, slowCommit }: Run): void {
    if (!slowCommit) this.#longestOrdinaryRun = Math.max(this.#longestOrdinaryRun, path.length);
  }

  /**
   * Returns the move with which a run goes on after a slow commit's write. No move may be free, as
   * when all the other clients sleep.
   */
  pick(moves: Move<Client>[], { path }: Run, { cost }: Branch): Move<Client> | undefined {
    const allowed = moves.filter((move) => cost + move.cost <= this.environment.settings.upTo);
    // A client that polls until the commit would use up the budget in one run.
    const isOverdue = this.isOptional && path.length > 2 * this.#longestOrdinaryRun;
    const commit = allowed.find(({ action }) => isOverdue && action.kind === 'commit');
    return commit ?? minBy(allowed, 'cost');
  }

  /** Plays branches until a run fails, none is left, or the budget or a limit is reached. */
  async explore(play: (branch: Branch) => Promise<Run>): Promise<SlowCommitEnding> {
    const { environment } = this;
    const { slowCommits, maxOrderings } = environment.settings;
    const outcome = (this.outcome = { orderings: 0, exhausted: this.#isDone });
    if (slowCommits === 'none') return {};
    this.isOptional = slowCommits === 'simplest';
    const budget = Math.min(SHARE * (environment.steps + STEPS_TO_OPEN), MAX_STEPS);
    const lastStep = environment.steps + budget;
    // The runs are limited too, because a reset or a client's start-up may cost far more than a step.
    const lastRun = environment.runs * (1 + SHARE);

    while (!this.#isDone) {
      const branch = this.#take();
      if (branch?.statement?.neverWrites) continue;
      if (this.isOptional && (environment.steps >= lastStep || environment.runs >= lastRun))
        return {};
      if (!branch || environment.runs >= maxOrderings) return this.reach('maxOrderings');
      let run: Run;
      try {
        run = await play(branch);
      } catch (error) {
        if (!(error instanceof NotRepeatable) || !this.isOptional) throw error;
        return this.#endEarly(error.message);
      }
      environment.steps += run.slowCommit?.extraSteps ?? 0;
      // Any other run repeats an ordinary ordering, which has passed.
      if (run.slowCommit && !run.slowCommit.isPointless) {
        if (run.isCut) return this.reach('maxSteps', run);
        outcome.orderings += 1;
        this.isOptional &&= !run.failure;
        if (run.failure) return { stoppedBy: 'failure', run };
      }
      if (environment.coverage.gaps.size > 0) return this.isOptional ? this.#endEarly() : {};
    }
    outcome.exhausted = true;
    return {};
  }

  /** Ends this search at a limit, which is only a warning if the search is optional. */
  reach(limit: 'maxOrderings' | 'maxSteps' | 'maxMs', run?: Run): SlowCommitEnding {
    return this.isOptional ? this.#endEarly(`It reached ${limit}.`) : { stoppedBy: limit, run };
  }

  /** Whether every ordering with a slow commit has been taken, as far as `upTo` allows. */
  get #isDone(): boolean {
    const { coverage, settings } = this.environment;
    const cost = Math.min(this.#frontier.cheapest, this.ordinary.cheapest + 1);
    return !coverage.hasAutocommit || cost === Infinity || cost > settings.upTo;
  }

  /** An ordinary ordering is played to find its writes, when no cheaper slow commit is known. */
  #take(): Branch | undefined {
    const needsWrites = this.ordinary.cheapest + 1 < this.#frontier.cheapest;
    return (needsWrites ? this.ordinary : this.#frontier).take();
  }

  /** The gaps become part of the warning, because the search that was asked for has none. */
  #endEarly(reason = ''): SlowCommitEnding {
    const { gaps } = this.environment.coverage;
    const warning = ['The search for slow commits ended early.', ...gaps, reason].join(' ');
    this.environment.warn(warning.trim());
    gaps.clear();
    return {};
  }
}
