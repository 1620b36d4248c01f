import kebabCase from 'lodash/kebabCase';
import type { TaskMark } from '../work/task-marks';
import { type Cell, drawProse, FIX_THE_ERROR } from './cell';
import type { RunResult } from './runner';

const PASSES = '✓ **Your design passes.**';
const NOT_CHECKED = '? **Not checked.** Run the cell to check your design.';

/** Remembers that a puzzle's design has passed, and replaces a verdict that no run will update. */
export class Design {
  /** Whether the cell says that its design hasn't been checked. */
  isUnchecked = false;
  /** Whether the reader has asked for the next verdict, instead of only typing. */
  isRequested = false;
  /** The result that was saved with the course, which belongs to the course's text. */
  private readonly courseResult: string;

  constructor(
    private readonly cell: Cell,
    private readonly mark: TaskMark,
  ) {
    this.courseResult = cell.part('result').innerHTML;
    if (cell.draft.isEdited) this.showKnown();
  }

  /** Shows what is known about the present design, without running it. */
  showKnown(error?: string): void {
    const { cell, hasPassed } = this;
    this.isUnchecked = cell.draft.isEdited && !hasPassed;
    const withoutPass = this.isUnchecked ? drawProse(NOT_CHECKED) : this.courseResult;
    cell.show({ html: hasPassed ? drawProse(PASSES) : withoutPass, error });
    if (hasPassed) cell.cover?.remove();
  }

  /** Shows a ✓ if the present design has passed before, and returns whether it has. */
  restorePass(): boolean {
    const { hasPassed } = this;
    if (hasPassed && this.cell.verdictSymbol !== '✓') this.showKnown();
    return hasPassed;
  }

  /** Shows the outcome of running the present design, and saves a pass. */
  show(result: RunResult): void {
    if (result.stopped) return this.showKnown(result.error);
    this.isUnchecked = false;
    const { cell, mark } = this;
    if (!result.passes && cell.showIfUnchecked(result)) return;
    // An earlier board or verdict stays, because the reader needs it while they fix the error.
    const needsAdvice = result.error && !result.html && !cell.verdictSymbol;
    cell.show(needsAdvice ? { ...result, html: drawProse(FIX_THE_ERROR) } : result);
    // Run is below the board, which is taller than the window and disappears when a design passes.
    if (this.isRequested)
      cell.part('result').firstElementChild?.scrollIntoView({ block: 'nearest' });
    this.isRequested = false;
    if (this.isPasted) return;
    if (result.passes) mark.save({ result: 'passed', message: '' });
    // A draft of an earlier release holds a whole model, whose ✓ has no record of a pass.
    if (cell.verdictSymbol === '✓') cell.cover?.remove();
  }

  private get hasPassed(): boolean {
    return this.mark.verdict?.result === 'passed';
  }

  /** Whether the cell calls only other puzzles. The level `aws-dns` calls `puzzles.awsDns`. */
  private get isPasted(): boolean {
    const called = this.cell.source.match(/(?<=\bpuzzles\.)\w+(?=\()/g);
    return called?.every((name) => kebabCase(name) !== this.cell.level) ?? false;
  }
}
