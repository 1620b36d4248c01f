import { HEADS } from '../../../grade/checks/verdict';
import { checkIn } from '../course';
import { findAll } from '../site';
import type { TaskMark } from '../work/task-marks';
import { type Cell, drawProse, FIX_THE_ERROR } from './cell';
import type { RunResult } from './runner';

const NOT_CHECKED = '? **Not checked.** Run the cell to check your answer.';

/** Keeps the verdict below a task in step with the task's text, also after a reload. */
export class Task {
  /** The result that was saved with the course, which belongs to the course's text. */
  private readonly courseResult: string;
  private hints?: HTMLElement;
  /** The `state` for which the result was last brought up to date. */
  private shown = '';
  /** Whether the result is the advice on how to restore the task's check. */
  private showsAdvice = false;

  constructor(
    private readonly cell: Cell,
    private readonly mark: TaskMark,
  ) {
    this.courseResult = cell.part('result').innerHTML;
    if (mark.isUntouched) this.shown = this.state;
  }

  /** Shows what is known about the present code, without running it. */
  refresh(): void {
    const { cell, mark, state } = this;
    const { verdict } = mark;
    if (verdict?.result === 'passed') cell.cover?.remove();
    if (state === this.shown) return;
    this.shown = state;
    if (mark.isUntouched || verdict) this.showsAdvice = false;
    if (mark.isUntouched) return cell.show({ html: this.courseResult });
    // The reader needs the advice, a failure or an error while they fix their code.
    if (this.showsAdvice) return;
    if (!verdict && cell.verdictSymbol === '✗') return cell.markOutdated();
    if (verdict) this.showText(`${HEADS[verdict.result]} ${verdict.message}`);
    else this.showText(NOT_CHECKED, cell.part('error').textContent);
  }

  /** Shows the outcome of running the present code, and saves its verdict. */
  show(outcome: RunResult): void {
    const { cell, mark } = this;
    // Text that was pasted from another task calls that task's check, and doesn't solve this one.
    const isOwnCheck = checkIn(cell.source) === checkIn(cell.draft.original);
    if (outcome.verdict && isOwnCheck) mark.save(outcome.verdict);
    this.showsAdvice = !outcome.verdict && cell.showIfUnchecked(outcome);
    if (this.showsAdvice) return;
    const hasOnlyError = outcome.error && !outcome.html;
    const advice = outcome.stopped ? NOT_CHECKED : FIX_THE_ERROR;
    if (hasOnlyError && cell.verdictSymbol !== '✗') this.showText(advice, outcome.error);
    else cell.show(outcome);
  }

  private get state(): string {
    return JSON.stringify([this.mark.fingerprint, this.mark.verdict]);
  }

  /** The hints are moved from one result to the next, so that those which are open stay open. */
  private showText(text: string, error?: string): void {
    const { cell } = this;
    const folds = findAll('details', cell.part('result'));
    this.hints = folds.find((fold) => fold.firstChild?.textContent === 'Hint') ?? this.hints;
    cell.isShown = true;
    cell.show({ html: drawProse(text), error });
    if (this.hints && cell.verdictSymbol !== '✓') cell.part('result').append(this.hints);
  }
}
