// The search for `merge: true`. It walks the graph of states instead of playing every ordering, and
// gives the same verdict, counts and counterexample as the unmerged search.
import type { Environment } from '../environment';
import { seededRandom } from '../globals';
import type { Settings } from '../options';
import type { RaceMerged, RaceProgress, RaceResult } from '../result';
import type { Run } from '../run';
import { PathCounter } from './count';
import { Graph, movesTo, type Visit } from './graph';
import { CannotMerge } from './state';
import { Walk } from './walk';

/** The guard plays this many of the simplest orderings, and as many random ones. */
const GUARD_RUNS = 150;

export interface MergedOutcome extends RaceProgress {
  stoppedBy: RaceResult['stoppedBy'];
  sometimes: Record<string, number>;
  /** A run of the simplest failing ordering. */
  failing?: Run;
}

/** Covers every ordering by exploring each distinct state once. */
export class MergedSearch {
  readonly #graph: Graph;
  #walk?: Walk;
  #violations = 0;
  /** How many runs had been played when the guard began. */
  #runsBeforeGuard?: number;

  constructor(private readonly environment: Environment) {
    this.#graph = new Graph(environment);
  }

  /** Until the search has ended, `orderings` only counts the paths that it has followed. */
  get progress(): RaceProgress {
    const { paths = 0, completeUpTo = -1 } = this.#walk ?? {};
    return { orderings: paths, violations: this.#violations, completeUpTo };
  }

  get work(): RaceMerged {
    const { size, runs } = this.#graph;
    const before = this.#runsBeforeGuard ?? runs;
    return { states: size, runs: before, guardRuns: runs - before };
  }

  /**
   * Explores the graph of states, and returns the counts and the simplest failure.
   *
   * @throws CannotMerge if the program turns out to depend on more than its states describe
   */
  async explore(): Promise<MergedOutcome> {
    const { environment } = this;
    const graph = this.#graph;
    checkProperties(environment.settings);
    await graph.play([]); // The first run finds the root.
    const walk = (this.#walk = new Walk(graph, environment));
    let firstFailure: Visit | undefined;
    for (let end = await walk.nextEnd(); end; end = await walk.nextEnd()) {
      if (!end.node.state.failure) continue;
      this.#violations += 1;
      firstFailure ??= end;
      if (!environment.settings.countAll) break;
    }

    const failure = firstFailure && (await this.#simplestFailure(firstFailure));
    if (failure && !environment.settings.countAll) return failure;
    const { stoppedBy } = walk;
    const counts = stoppedBy?.startsWith('max')
      ? { ...this.progress, stoppedBy, sometimes: {} }
      : await this.#countAll();
    return { ...counts, failing: failure?.failing };
  }

  async #countAll(): Promise<MergedOutcome> {
    const { settings } = this.environment;
    const counter = new PathCounter(this.#graph, settings);
    const totals = counter.totalsFrom(this.#graph.root);
    if (totals.maxMoves > settings.maxSteps) throw new CannotMerge('A run reached maxSteps.');
    await this.#guard(counter);
    const names = Object.keys(settings.sometimes);
    return {
      orderings: totals.orderings,
      violations: totals.violations,
      completeUpTo: totals.maxCost,
      stoppedBy: totals.isBounded ? 'upTo' : undefined,
      sometimes: Object.fromEntries(names.map((name, index) => [name, totals.sometimes[index]])),
    };
  }

  /**
   * Follows the orderings one by one, to find the failure that the unmerged search would report, and
   * how many orderings come before it. Beyond `maxOrderings`, where that search would have given
   * up, it returns the `known` failure, which is just as simple, and a lower bound for the count.
   */
  async #simplestFailure(known: Visit): Promise<MergedOutcome> {
    const graph = this.#graph;
    const { maxOrderings } = this.environment.settings;
    const walk = new Walk(graph, this.environment, Math.min(maxOrderings, Number.MAX_VALUE));
    const sometimes: Record<string, number> = {};
    for (let end = await walk.nextEnd(); end; end = await walk.nextEnd()) {
      for (const name of end.node.happened!) sometimes[name] = (sometimes[name] ?? 0) + 1;
      if (!end.node.state.failure) continue;
      const { paths, completeUpTo, hasMore } = walk;
      const failing = await graph.play(movesTo(end));
      const stoppedBy = hasMore ? 'failure' : undefined;
      return { orderings: paths, violations: 1, completeUpTo, stoppedBy, sometimes, failing };
    }
    const orderings = Math.max(walk.paths + 1, this.progress.orderings);
    const failing = await graph.play(movesTo(known));
    return { ...this.progress, orderings, stoppedBy: 'failure', sometimes, failing };
  }

  /**
   * State outside the resources is invisible to the graph, and could turn a failure into a pass. So
   * some whole orderings are played, and each of their steps has to lead where the graph says.
   */
  async #guard(counter: PathCounter): Promise<void> {
    const graph = this.#graph;
    this.#runsBeforeGuard = graph.runs;
    const { orderings } = counter.totalsFrom(graph.root);
    const playsAll = orderings <= 2 * GUARD_RUNS;
    const simplest = new Walk(graph, this.environment, playsAll ? orderings : GUARD_RUNS);
    for (let end = await simplest.nextEnd(); end; end = await simplest.nextEnd()) {
      await graph.play(movesTo(end));
    }
    if (playsAll) return;
    const random = seededRandom(this.environment.seedFor());
    for (let run = 0; run < GUARD_RUNS; run += 1) await graph.play(movesTo(counter.pick(random())));
  }
}

/** The guard only takes a sample, so the cases that are certain to use outside state stop here. */
function checkProperties({ invariants, atEnd, sometimes }: Settings): void {
  for (const [name, property] of [invariants, atEnd, sometimes].flatMap(Object.entries)) {
    if (property.length > 0) continue;
    throw new CannotMerge(
      `The property '${name}' has no parameters, so it must read state outside the shared ` +
        'resources. Use clientState to show a property what the clients are doing.',
    );
  }
}
