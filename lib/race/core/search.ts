import type { Client } from './client';
import { adviceFor, STILL_CLOCK } from './report';
import type { Environment } from './environment';
import { NotRepeatable, RaceError } from './errors';
import { type Branch, Frontier, pathTo } from './frontier';
import { MergedSearch } from './merge/search';
import { CannotMerge } from './merge/state';
import { describeOffer, freeMove, type Move } from './moves';
import { Recorder } from './recorder';
import type { RaceMerged, RaceProgress, RaceResult, RaceRun } from './result';
import { Run } from './run';
import { slowCommitMoves } from './slow-commit';
import { SlowCommitSearch } from './slow-commit-search';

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
  /** What the resources have to say about the counterexample. */
  #advice: string[] = [];
  /** Is set while states are being merged. */
  #merging?: MergedSearch;
  #merged?: RaceMerged;
  readonly #slow: SlowCommitSearch;

  constructor(private readonly environment: Environment) {
    const { settings } = environment;
    this.#firstRun = new Recorder(environment.clock);
    this.#frontier = new Frontier({ move: '', offer: '', cost: 0 }, settings);
    this.#slow = new SlowCommitSearch(environment, this.#frontier);
    this.#sometimes = Object.fromEntries(Object.keys(settings.sometimes).map((name) => [name, 0]));
  }

  get progress(): RaceProgress {
    return this.#merging?.progress ?? { ...this.#progress };
  }

  /** Plays orderings until one fails, all are covered, or a limit is reached. */
  async explore(): Promise<void> {
    const { settings, resources } = this.environment;
    if (!settings.merge || !(await this.#merge())) {
      await this.#playAll();
      if (this.#progress.violations === 0 && this.#cutRuns === 0) await this.#findOutsideState();
    }
    const hasStatements = [...resources.values()].some(({ runsStatements }) => runsStatements);
    if (hasStatements && this.result().ok) await this.#playSlowCommits();
  }

  /** Records that the search has reached `maxMs`. */
  runOutOfTime(): void {
    this.stoppedBy = this.#slow.reach('maxMs').stoppedBy ?? this.stoppedBy;
  }

  /** Plays one ordering, and throws a `RaceError` if one of its moves isn't possible. */
  async replay(names: string[]): Promise<void> {
    const { run, record } = await this.#record(names);
    const differsAt = run.slowCommit?.isPointless
      ? names.findIndex((name) => name.endsWith('+'))
      : names.findIndex((name, index) => name !== run.path[index]);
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
    const advice = [
      ...adviceFor(settings, stoppedBy, this.#runs.counterexample, !this.#slow.outcome),
      ...this.#advice,
    ];
    const isWhole = this.#cutRuns === 0 && coverage.gaps.size === 0;
    const isAllAsked = isWhole && (!stoppedBy || stoppedBy === 'upTo' || stoppedBy === 'replay');
    // A single replayed run can't be expected to make every `sometimes` property true.
    const sometimes = stoppedBy === 'replay' ? {} : this.#sometimes;
    const isVacuous = summary.gaps.length > 0 || Object.values(sometimes).includes(0);
    const hasOutcome = Object.values(sometimes).some((times) => times > 0);
    if (isAllAsked && progress.violations === 0 && stoppedBy !== 'replay') {
      if (!hasOutcome) summary.warnings.push(...coverage.doubtsAboutChanges());
      const hasReadClock = [...resources.values()].some((each) => each.hasReadClock?.());
      if (hasReadClock && !summary.faults.pauses) advice.push(STILL_CLOCK);
    }
    return {
      ok: progress.violations === 0 && isAllAsked && !isVacuous,
      ...progress,
      exhausted: isWhole && !stoppedBy,
      stoppedBy,
      ...this.#runs,
      ...(merged && { merged }),
      ...(this.#slow.outcome && { slowCommits: { ...this.#slow.outcome } }),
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
        const run = await this.#play(branch);
        const isFirst = run.failure ? !this.#runs.counterexample : run.isCut && !this.#runs.cutRun;
        if (isFirst) await this.#confirm(run);
        this.#count(run);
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

  async #findOutsideState(): Promise<void> {
    // State that survives a reset can hide a race from every run but the first.
    const { record } = await this.#record([], false);
    this.environment.coverage.compareRepeat(this.#firstRun.steps, record.steps);
    // The clients always start in the same order, which hides a variable that they share at once.
    await new Run(this.environment, { keepsHistories: true, isProbe: true }).play(freeMove);
  }

  async #playSlowCommits(): Promise<void> {
    const { stoppedBy, run } = await this.#slow.explore((branch) => this.#play(branch));
    if (run) await this.#confirm(run);
    this.stoppedBy = stoppedBy ?? this.stoppedBy;
    if (!run?.failure) return;
    this.#progress.orderings += this.#slow.outcome!.orderings;
    this.#progress.violations += 1;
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
  async #play(branch: Branch): Promise<Run> {
    const known = pathTo(branch);
    const run = new Run(this.environment, {
      recorder: branch.parent ? undefined : this.#firstRun,
      keepsHistories: !this.#slow.outcome && this.#progress.orderings < COMPARED_RUNS,
    });
    let tip = branch;
    const choose = (moves: Move<Client>[]): Move<Client> => {
      const { slowCommit } = run;
      // Even a pointless run is played to its end, because a client may clean up after itself.
      if (slowCommit?.isPointless) return freeMove(moves);
      const offer = describeOffer(moves);
      const expected = known[run.path.length];
      if (!expected) {
        const useful = slowCommit?.worthTrying(moves, run.path.length) ?? moves;
        const move = slowCommit ? this.#slow.pick(useful, run, tip) : freeMove(moves);
        tip = this.#branchOut(run, tip, offer, useful, move);
        // Nothing but the commit is possible, and it would directly follow its write.
        if (!move) slowCommit!.isPointless = true;
        return move ?? freeMove(moves);
      }
      const move = moveNamed(expected.move, moves, run);
      if (move && offer === expected.offer) return move;
      throw new NotRepeatable(run, `one run went on with (${expected.offer}), one with (${offer})`);
    };
    await run.play(choose, this.environment.settings.countAll);
    if (run.path.length < known.length && !run.failure && !run.slowCommit?.isPointless) {
      throw new NotRepeatable(run, 'one run ended, and another went on');
    }
    this.#slow.noteRun(run);
    return run;
  }

  /** Queues the moves that aren't taken, and returns the branch at which the run now is. */
  #branchOut(
    run: Run,
    parent: Branch,
    text: string,
    moves: Move<Client>[],
    taken?: Move<Client>,
  ): Branch {
    const offer = this.#offers.get(text) ?? text;
    this.#offers.set(offer, offer);
    const child = ({ name, cost }: Move<Client>): Branch => {
      return { parent, move: name, offer, cost: parent.cost + cost };
    };
    const queue = run.slowCommit ? this.#slow : this.#frontier;
    for (const move of moves) if (move !== taken) queue.add(child(move));
    for (const move of run.slowCommit ? [] : slowCommitMoves(moves, run.clients)) {
      this.#slow.add({ ...child(move), statement: move.statement });
    }
    return taken ? child(taken) : parent;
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
    await run.play((moves) => moveNamed(names[run.path.length], moves, run) ?? freeMove(moves));
    const { steps, inspector } = recorder;
    const evidence = inspector?.evidence;
    const record: RaceRun = { ordering: run.path.join(''), steps, evidence, ...run.outcome };
    for (const { name, skewMs } of run.declared) if (skewMs) (record.skew ??= {})[name] = skewMs;
    return { run, record };
  }

  #keep({ failure, isCut }: Run, record: RaceRun): void {
    if (failure) {
      this.#runs.counterexample = { ...record, failure };
      this.#advice = [...this.environment.resources.values()].flatMap(
        (each) => each.advise?.() ?? [],
      );
    } else if (isCut) this.#runs.cutRun = record;
  }

  #count({ failure, isCut, happened }: Run): void {
    this.environment.throwIfStopped();
    this.#progress.orderings += 1;
    if (failure) this.#progress.violations += 1;
    if (isCut) this.#cutRuns += 1;
    for (const name of happened) this.#sometimes[name] += 1;
  }
}

function moveNamed(
  name: string | undefined,
  moves: Move<Client>[],
  run: Run,
): Move<Client> | undefined {
  const isSlowCommit = name?.endsWith('+') && !run.slowCommit;
  const candidates = isSlowCommit ? slowCommitMoves(moves, run.clients) : moves;
  return candidates.find((move) => move.name === name);
}
