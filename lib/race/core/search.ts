import type { Client } from './client';
import { adviceFor } from './report';
import type { Environment } from './environment';
import { RaceError } from './errors';
import { type Branch, Frontier, pathTo } from './frontier';
import { MergedSearch } from './merge/search';
import { CannotMerge } from './merge/state';
import { describeOffer, freeMove, type Move } from './moves';
import { Recorder } from './recorder';
import type { RaceMerged, RaceProgress, RaceResult, RaceRun } from './result';
import { Run } from './run';

/**
 * A busy loop has endless orderings, so the search gives up after this many runs have been cut off.
 */
const MAX_CUT_RUNS = 20;
/** How often a run is played for the record, if its outcome is known to depend on the server. */
const MAX_ATTEMPTS = 50;
/** Comparing the clients' behaviour takes time, so it is only done in this many of the first runs. */
const COMPARED_RUNS = 50;

/**
 * Plays each ordering once, those with the fewest preemptions and faults first (preemption
 * bounding). Running code can't be copied, so every ordering is played from the start.
 */
export class Search {
  stoppedBy: RaceResult['stoppedBy'];

  readonly #progress: RaceProgress = { orderings: 0, violations: 0, completeUpTo: -1 };
  readonly #frontier: Frontier;
  readonly #runs: Pick<RaceResult, 'counterexample' | 'cutRun' | 'replayed'> = {};
  readonly #sometimes: Record<string, number>;
  /** One copy of each offer, for all the branches that have it. */
  readonly #offers = new Map<string, string>();
  readonly #firstRun: Recorder;
  #cutRuns = 0;
  /** Is set while states are being merged. */
  #merging?: MergedSearch;
  #merged?: RaceMerged;

  constructor(private readonly environment: Environment) {
    const { settings } = environment;
    this.#firstRun = new Recorder(environment.clock);
    this.#frontier = new Frontier({ move: '', offer: '', cost: 0 }, settings);
    this.#sometimes = Object.fromEntries(Object.keys(settings.sometimes).map((name) => [name, 0]));
  }

  get progress(): RaceProgress {
    return this.#merging?.progress ?? { ...this.#progress };
  }

  /** Plays orderings until one fails, all are covered, or a limit is reached. */
  async explore(): Promise<void> {
    if (this.environment.settings.merge && (await this.#merge())) return;
    await this.#playAll();
    if (this.#progress.violations > 0 || this.#cutRuns > 0) return;
    // State that survives a reset can hide a race from every run but the first.
    const { record } = await this.#record([], false);
    this.environment.coverage.compareRepeat(this.#firstRun.steps, record.steps);
    // The clients always start in the same order, which hides a variable that they share at once.
    await new Run(this.environment, { keepsHistories: true, isProbe: true }).play(freeMove);
  }

  /** Plays one ordering, and throws a `RaceError` if one of its moves isn't possible. */
  async replay(names: string[]): Promise<void> {
    const { run, record } = await this.#record(names);
    const differsAt = names.findIndex((name, index) => name !== run.path[index]);
    const endsEarly = run.isCut || ['invariant', 'threw'].includes(run.failure?.kind ?? '');
    if (differsAt >= 0 && !(endsEarly && differsAt === run.path.length)) {
      const number = names.slice(0, differsAt + 1).filter(Boolean).length;
      throw new RaceError(
        `The ordering ${names.join('')} can't be replayed, because move ${number}, ${names[differsAt]}, ` +
          "isn't possible. An ordering only fits the clients and the faults that it was found with.",
      );
    }
    this.stoppedBy = 'replay';
    this.#runs.replayed = record;
    this.#keep(run, record);
    this.#count(run);
  }

  /** Returns what the search has found and tried so far. */
  result(): RaceResult {
    const { settings, coverage, resources } = this.environment;
    const { progress, stoppedBy } = this;
    const merged = this.#merging?.work ?? this.#merged;
    const summary = coverage.summary(settings, resources.values(), progress.violations > 0);
    const advice = adviceFor(settings, stoppedBy, this.#runs.counterexample);
    const isWhole = this.#cutRuns === 0 && coverage.gaps.size === 0;
    const isAllAsked = isWhole && (!stoppedBy || stoppedBy === 'upTo' || stoppedBy === 'replay');
    // A single replayed run can't be expected to make every `sometimes` property true.
    const sometimes = stoppedBy === 'replay' ? {} : this.#sometimes;
    const isVacuous = summary.gaps.length > 0 || Object.values(sometimes).includes(0);
    return {
      ok: progress.violations === 0 && isAllAsked && !isVacuous,
      ...progress,
      exhausted: isWhole && !stoppedBy,
      stoppedBy,
      ...this.#runs,
      ...(merged && { merged }),
      properties: {
        invariants: Object.keys(settings.invariants),
        atEnd: Object.keys(settings.atEnd),
      },
      sometimes,
      ...summary,
      ...(advice.length > 0 && { advice }),
    };
  }

  /** Returns false if the states can't be merged, so that every ordering has to be played. */
  async #merge(): Promise<boolean> {
    const merging = (this.#merging = new MergedSearch(this.environment));
    try {
      const { stoppedBy, sometimes, failing, ...progress } = await merging.explore();
      if (failing) await this.#confirm(failing);
      Object.assign(this.#progress, progress);
      Object.assign(this.#sometimes, sometimes);
      this.stoppedBy = stoppedBy;
      this.#merged = merging.work;
    } catch (error) {
      if (!(error instanceof CannotMerge)) throw error;
      this.environment.warn(
        `The search couldn't merge states, so it played the orderings one by one. ${error.message}`,
      );
    }
    this.#merging = undefined;
    return this.#merged !== undefined;
  }

  async #playAll(): Promise<void> {
    const { coverage } = this.environment;
    while (this.#frontier.cheapest < Infinity) {
      this.stoppedBy = this.#reasonToStop();
      if (this.stoppedBy) return;
      const branch = this.#frontier.take();
      if (!branch) {
        this.stoppedBy = 'maxOrderings';
        return;
      }
      try {
        await this.#play(branch);
      } catch (error) {
        // After a gap, the result already says that the server decides some of the runs.
        if (!(error instanceof NotRepeatable) || coverage.gaps.size === 0) throw error;
      }
      if (this.#cutRuns === 0 && coverage.gaps.size === 0) {
        this.#progress.completeUpTo = Math.min(this.#frontier.cheapest - 1, branch.cost);
      }
    }
    if (this.#cutRuns > 0) this.stoppedBy = 'maxSteps';
  }

  #reasonToStop(): RaceResult['stoppedBy'] {
    const { countAll, upTo, maxOrderings } = this.environment.settings;
    if (this.#progress.violations > 0 && !countAll) return 'failure';
    if (this.#cutRuns >= MAX_CUT_RUNS) return 'maxSteps';
    if (this.#frontier.cheapest > upTo) return 'upTo';
    if (this.#progress.orderings >= maxOrderings) return 'maxOrderings';
    return undefined;
  }

  /** Follows a branch, and goes on with free moves. Every move not taken there is a new branch. */
  async #play(branch: Branch): Promise<void> {
    const known = pathTo(branch);
    const run = new Run(this.environment, {
      recorder: branch.parent ? undefined : this.#firstRun,
      keepsHistories: this.#progress.orderings < COMPARED_RUNS,
    });
    let tip = branch;
    const choose = (moves: Move<Client>[]): Move<Client> => {
      const offer = describeOffer(moves);
      const expected = known[run.path.length];
      if (!expected) {
        const move = freeMove(moves);
        tip = this.#branchOut(tip, offer, moves, move);
        return move;
      }
      const move = moves.find(({ name }) => name === expected.move);
      if (move && offer === expected.offer) return move;
      throw new NotRepeatable(run, `one run went on with (${expected.offer}), one with (${offer})`);
    };
    await run.play(choose, this.environment.settings.countAll);
    if (run.path.length < known.length && !run.failure) {
      throw new NotRepeatable(run, 'one run ended, and another went on');
    }
    const isFirst = run.failure ? !this.#runs.counterexample : run.isCut && !this.#runs.cutRun;
    if (isFirst) await this.#confirm(run);
    this.#count(run);
  }

  #branchOut(parent: Branch, text: string, moves: Move<Client>[], taken: Move<Client>): Branch {
    const offer = this.#offers.get(text) ?? text;
    this.#offers.set(offer, offer);
    const child = ({ name, cost }: Move<Client>): Branch => {
      return { parent, move: name, offer, cost: parent.cost + cost };
    };
    for (const move of moves) if (move !== taken) this.#frontier.add(child(move));
    return child(taken);
  }

  /** Plays a run again: that records its steps, and proves that its ordering replays. */
  async #confirm(first: Run): Promise<void> {
    const attempts = this.environment.coverage.gaps.size > 0 ? MAX_ATTEMPTS : 1;
    for (let attempt = 0; attempt < attempts; attempt += 1) {
      const { run, record } = await this.#record(first.path);
      const isSamePath = run.path.every((name, index) => name === first.path[index]);
      const isSameEnd = first.failure ? run.failure?.kind === first.failure.kind : run.isCut;
      if (isSamePath && isSameEnd) return this.#keep(run, record);
    }
    const error = new NotRepeatable(first, "a run went wrong, and its replay didn't do the same");
    throw this.environment.refuse(error.message);
  }

  /** Plays the named moves where they are possible, and free ones otherwise. */
  async #record(names: string[], mayBeShown = true): Promise<{ run: Run; record: RaceRun }> {
    const recorder = new Recorder(this.environment.clock, mayBeShown);
    const run: Run = new Run(this.environment, { recorder });
    await run.play(
      (moves) => moves.find(({ name }) => name === names[run.path.length]) ?? freeMove(moves),
    );
    const { steps, inspector } = recorder;
    const evidence = inspector?.evidence;
    const record: RaceRun = { ordering: run.path.join(''), steps, evidence, ...run.outcome };
    for (const { name, skewMs } of run.declared) if (skewMs) (record.skew ??= {})[name] = skewMs;
    return { run, record };
  }

  #keep({ failure, isCut }: Run, record: RaceRun): void {
    if (failure) this.#runs.counterexample = { ...record, failure };
    else if (isCut) this.#runs.cutRun = record;
  }

  #count({ failure, isCut, happened }: Run): void {
    this.environment.throwIfStopped();
    this.#progress.orderings += 1;
    if (failure) this.#progress.violations += 1;
    if (isCut) this.#cutRuns += 1;
    for (const name of happened) this.#sometimes[name] += 1;
  }
}

class NotRepeatable extends RaceError {
  constructor({ path }: Run, difference: string) {
    super(
      `Not repeatable: ${path.length > 0 ? `after ${path.join('')}` : 'at the start'}, ` +
        `${difference}. Look for state that outlives a run (a variable outside the client, a ` +
        'cache, a table that the reset misses), or a decision that depends on a random id.',
    );
  }
}
