import { gradedSource } from '../course';
import { store } from '../work/browser-store';
import { dependenciesOf, fingerprintOf } from '../work/fingerprint';
import { savedVerdict, saveMark } from '../work/marks';
import { TaskMark } from '../work/task-marks';
import type { Progress } from '../worker/messages';
import type { Cell } from './cell';
import { Design } from './design';
import { Runner, type RunResult } from './runner';
import { Task } from './task';

/** Edited code runs after the reader has stopped typing for this long. */
const TYPING_PAUSE_MS = 300;
/** A cell that finishes within this time never shows a Stop button. */
const PROGRESS_EVERY_MS = 200;
/** A cell that runs for this long is named by the cells that wait for it. */
const SLOW_MS = 1_000;

const INTERRUPTED =
  'This check was stopped, because you turned to another cell before it finished.';

type Extent = 'imports' | 'all';

/** Decides which cells of a page run, and when. The cells above a cell always run before it. */
export class Session {
  private readonly runner = new Runner((progress) => (this.progress = progress));
  /** The cells whose results have to be brought up to date. */
  private readonly wanted = new Set<Cell>();
  /** How much of each cell's present code the worker has been given. */
  private readonly sent = new Map<Cell, Extent>();
  private readonly tasks = new Map<Cell, Task>();
  private readonly designs = new Map<Cell, Design>();
  /** The wanted cell whose turn it is, and the cell that runs for it. */
  private target?: Cell;
  /** The cell that the reader last ran, unless they have typed since. */
  private requested?: Cell;
  private running?: Cell;
  private runningSinceMs = 0;
  private progress: Progress = { text: '' };
  private typingTimer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly cells: Cell[],
    notebook: string,
    /** A question's verdict is only saved on an exercise's page, because a solution's checks always pass. */
    private readonly keepsMarks: boolean,
  ) {
    const code = cells.map(({ section, draft, isPuzzle }) => ({
      id: section.id,
      source: draft.original,
      isPuzzle,
    }));
    for (const cell of cells.filter((each) => each.isEditable && (each.isTask || each.isPuzzle))) {
      const mark = new TaskMark(store, notebook, code.slice(0, cell.index + 1));
      if (cell.isTask) this.tasks.set(cell, new Task(cell, mark));
      else this.designs.set(cell, new Design(cell, mark));
    }
  }

  get sources(): string[] {
    return this.cells.map(({ source }) => source);
  }

  /** Runs a cell. If the cell contains an answer, that answer's check runs too. */
  run(cell: Cell): void {
    if (cell !== this.target) this.interruptTask();
    this.requested = cell;
    const design = this.designs.get(cell);
    if (design) design.isRequested = true;
    // A cell above may have failed because a download did, so it is tried again.
    for (const above of this.cells.slice(0, cell.index)) {
      if (above.hasError && above !== this.running) this.sent.delete(above);
    }
    for (const each of [cell, ...this.checksOf(cell)]) {
      each.isShown = true;
      if (each !== this.running) this.sent.delete(each);
      this.want(each);
    }
    this.stopOutdatedRun();
    void this.update();
  }

  /** Stops a cell that is running, or that is waiting for a cell above it. */
  stop(cell: Cell): void {
    const { running = cell } = this;
    const cause = running === cell ? '' : ` It was waiting for ${running.name}.`;
    this.runner.stop(`You stopped this cell.${cause}`);
  }

  /**
   * Marks the results from an edited cell onwards as outdated, and updates them after a pause in
   * typing.
   */
  changed(edited: Cell): void {
    if (edited !== this.target) this.interruptTask();
    this.requested = undefined;
    for (const cell of edited.isTask ? [edited] : this.cells.slice(edited.index)) {
      this.sent.delete(cell);
      if (cell.isTask || this.designs.get(cell)?.restorePass()) continue;
      if (cell.followsTyping) this.want(cell);
      else if (cell.question || cell === edited) cell.markOutdated();
      if (cell === edited || (cell.question && this.cellsFor(cell).includes(edited))) {
        cell.withdrawPass();
      }
    }
    this.showSavedVerdicts(this.cells.filter(({ isShown }) => isShown));
    if (edited.isTask) this.wanted.delete(edited);
    else if (this.target?.needs === 'postgres' && this.target.index >= edited.index) {
      this.wanted.delete(this.target);
    }
    if (edited.isTask && edited !== this.target) edited.showIdle();
    clearTimeout(this.typingTimer);
    this.typingTimer = setTimeout(() => {
      // A run that uses PostgreSQL isn't stopped, because restarting PostgreSQL takes seconds.
      if (this.target?.needs !== 'postgres') this.stopOutdatedRun();
      void this.update();
    }, TYPING_PAUSE_MS);
  }

  /** Shows the saved verdict of each answer that hasn't changed since it was checked. */
  showSavedVerdicts(cells = this.cells): void {
    for (const task of this.tasks.values()) task.refresh();
    if (!this.keepsMarks) return;
    for (const cell of cells) {
      if (!cell.question) continue;
      const verdict = savedVerdict(store, cell.question, this.fingerprintOf(cell));
      const needsOne = !cell.isShown || (cell.isOutdated && !cell.followsTyping);
      if (verdict && needsOne) cell.showSavedVerdict(verdict);
    }
    void this.showLaterChanges();
  }

  private async showLaterChanges(): Promise<void> {
    const { laterChangesIn } = await import('../work/later-changes');
    const changeAfter = laterChangesIn(this.gradedSources);
    for (const cell of this.cells.filter(({ question }) => question)) {
      const change = changeAfter(cell.index);
      cell.part('overridden').hidden = !change;
      if (change) cell.describeLaterChange(this.cells[change.index], change.name);
    }
  }

  private want(cell: Cell): void {
    this.wanted.add(cell);
    cell.section.ariaBusy = 'true';
    if (!cell.question) return;
    // The cells that a check uses run again, because code that has since been deleted may have
    // changed their values.
    for (const used of this.dependenciesOf(cell)) {
      if (used.needs === 'nothing' && used !== this.running) this.sent.delete(used);
    }
  }

  /** An answer may never end, so a task's check gives way when the reader turns to another cell. */
  private interruptTask(): void {
    const { target } = this;
    if (!target?.isTask) return;
    const result = { html: '', error: INTERRUPTED, stopped: true };
    if (this.wanted.delete(target)) this.show(target, result);
    if (this.running === target) this.runner.stop('');
  }

  private stopOutdatedRun(): void {
    if (this.running && !this.sent.has(this.running)) this.runner.stop('');
  }

  private async update(): Promise<void> {
    if (this.target) return;
    while ((this.target = this.firstWanted())) await this.reach(this.target);
  }

  private firstWanted(): Cell | undefined {
    return this.cells.find((cell) => this.wanted.has(cell));
  }

  private async reach(target: Cell): Promise<void> {
    const startedMs = Date.now();
    const ticker = setInterval(
      () => this.showProgress(target, Date.now() - startedMs),
      PROGRESS_EVERY_MS,
    );
    // If the reader edits a cell further up, it becomes the target, so that Stop appears where they
    // are.
    while (this.firstWanted() === target) {
      const needed = this.cellsFor(target);
      const extent = (cell: Cell): Extent => extentOf(cell, target, needed);
      const next = this.cells.find((cell) => this.isDue(cell, target, extent(cell)));
      if (next) await this.execute(next, target, extent(next));
      else this.wanted.delete(target);
    }
    clearInterval(ticker);
    target.showIdle();
    // Run is below the result, which may be taller than the window, and an error is above it.
    const followsAnswer = target.question && this.requested?.index === target.index - 1;
    if (followsAnswer || (target === this.requested && (target.question || target.isTask)))
      target.part('result').querySelector('p')?.scrollIntoView({ block: 'nearest' });
    if (target === this.requested) target.part('error').scrollIntoView({ block: 'nearest' });
    if (this.sent.get(target) === 'all') target.confirmRun();
    target.section.ariaBusy = String(this.wanted.has(target));
  }

  private showProgress(target: Cell, elapsedMs: number): void {
    const { running = target, progress } = this;
    const isDownloading = progress.fraction !== undefined;
    const isSlow = Date.now() - this.runningSinceMs >= SLOW_MS;
    if (running !== target && isSlow && !isDownloading) target.showBusy(running);
    else target.showBusy(progress.text ? progress : { text: `${Math.floor(elapsedMs / 1_000)} s` });
    if (elapsedMs < SLOW_MS) return;
    // These cells point to the target, because it has the Stop button.
    for (const cell of this.wanted) if (cell !== target) cell.showWaitingFor(target);
  }

  /**
   * Returns the cells that have to run for a target. An answer and its check need only the cells
   * whose names they use, so an endless loop in another answer can't block them.
   */
  private cellsFor(target: Cell): Cell[] {
    if (!target.question && !target.isTask && this.checksOf(target).length === 0) return this.cells;
    const sources = this.gradedSources.with(target.index, target.source);
    const used = dependenciesOf(target.index, sources);
    return this.cells.filter(
      (cell) => used.includes(cell.index) || this.checksOf(cell).includes(target),
    );
  }

  private isDue(cell: Cell, target: Cell, extent: Extent): boolean {
    if (cell.index > target.index || (cell.question && cell !== target)) return false;
    const sent = this.sent.get(cell);
    // A task that has run is replaced by its imports, so that no other cell can use its answer.
    return sent !== extent && (sent !== 'all' || cell.isTask);
  }

  private async execute(cell: Cell, target: Cell, extent: Extent): Promise<void> {
    // For every other cell, a task has the course's text, so a half-typed answer can't break it.
    const isInUse = (each: Cell) => !each.isTask || each === target;
    const sources = this.cells.map((each) => (isInUse(each) ? each.source : each.draft.original));
    const importsOnly = extent === 'imports';
    const isEdited = this.cells
      .slice(0, cell.index + 1)
      .some((each) => isInUse(each) && each.draft.isEdited);
    this.sent.set(cell, extent);
    this.running = cell;
    this.runningSinceMs = Date.now();
    const result = await this.runner.run(
      { sources, index: cell.index },
      {
        importsOnly,
        checksTypes: isEdited && !importsOnly && !cell.question,
        onLateOutput: () => cell.warnOfLateOutput(),
      },
    );
    this.running = undefined;
    this.progress = { text: '' };

    if (result.stopped) return this.afterStop(target, result);
    // A cell that was edited while it ran is no longer in `sent`, and its result is outdated.
    if (!this.sent.has(cell) || importsOnly) return;
    if (cell.question) this.showCheck(cell, cell.question, result);
    else if (result.error || !this.isUpToDate(cell)) this.show(cell, result);
  }

  private show(cell: Cell, result: RunResult): void {
    const error = result.error && cell.withProvidedCode(result.error);
    (this.tasks.get(cell) ?? this.designs.get(cell) ?? cell).show({ ...result, error });
  }

  /** Such a result isn't drawn again, because that would restart a game that the reader is playing. */
  private isUpToDate(cell: Cell): boolean {
    if (this.designs.get(cell)?.isUnchecked) return false;
    return cell.followsTyping && !this.wanted.has(cell) && !cell.isOutdated && !cell.hasError;
  }

  /**
   * If the stop has a reason to show, all waiting cells are cancelled until the next change or
   * click.
   */
  private afterStop(target: Cell, result: RunResult): void {
    this.sent.clear();
    if (!result.error) return;
    for (const cell of this.wanted) {
      cell.showIdle();
      if (cell.isPuzzle) this.designs.get(cell)?.showKnown();
      else if (!cell.isTask) cell.markOutdated();
    }
    this.wanted.clear();
    this.show(target, result);
  }

  private showCheck(cell: Cell, question: string, result: RunResult): void {
    const verdict = result.verdicts?.[question];
    if (verdict && this.keepsMarks) saveMark(store, question, this.fingerprintOf(cell), verdict);
    cell.show(verdict ? result : { html: '', error: this.whyNoVerdict(cell, result) });
    const answers = this.cells.filter(
      (each) => each.isEditable && this.checksOf(each).includes(cell),
    );
    if (verdict) for (const answer of answers) answer.pointToVerdict(cell, verdict);
  }

  private whyNoVerdict(check: Cell, { error = '' }: RunResult): string {
    const broken = this.cells.slice(0, check.index).filter(({ hasError }) => hasError);
    const used = this.dependenciesOf(check);
    const first = broken.find((cell) => used.includes(cell) || this.checksOf(cell).includes(check));
    if (first && this.checksOf(first).includes(check)) return 'Fix the error in your answer first.';
    if (first)
      return `Fix the error in the cell that begins with: ${first.source.trim().split('\n')[0]}`;
    const missing = /^ReferenceError: (\S+) is not defined/.exec(error)?.[1];
    return missing ? `No cell above defines ${missing}.` : error;
  }

  private checksOf({ section }: Cell): Cell[] {
    const answered = section.dataset.answers?.split(' ') ?? [];
    return this.cells.filter(({ question }) => question && answered.includes(question));
  }

  private dependenciesOf(check: Cell): Cell[] {
    return dependenciesOf(check.index, this.gradedSources).map((index) => this.cells[index]);
  }

  private fingerprintOf({ index }: Cell): string {
    return fingerprintOf(index, this.gradedSources.slice(0, index + 1));
  }

  private get gradedSources(): string[] {
    return this.cells.map(({ draft, source }) => gradedSource(draft.original, source));
  }
}

/**
 * Returns how much of a cell has to run for the target. Only its imports run if it is a task, if
 * the target doesn't need it, or if it needs a server that the target doesn't, so that PostgreSQL
 * isn't downloaded unnecessarily.
 */
function extentOf(cell: Cell, target: Cell, needed: Cell[]): Extent {
  if (cell !== target && (cell.isTask || !needed.includes(cell))) return 'imports';
  return cell.needs === 'nothing' || cell.needs === target.needs ? 'all' : 'imports';
}
