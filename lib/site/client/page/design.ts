import kebabCase from 'lodash/kebabCase';
import type { TaskMark } from '../work/task-marks';
import { type Cell, drawProse } from './cell';
import type { RunResult } from './runner';

const PASSES = '✓ **Your design passes.**';
const NOT_CHECKED = '? **Not checked.** Run the cell to check your design.';

/** Remembers that a puzzle's design has passed, and replaces a verdict that no run will update. */
export class Design {
  /** Whether the cell says that its design hasn't been checked. */
  isUnchecked = false;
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
    const { cell, mark } = this;
    const hasPassed = mark.verdict?.result === 'passed';
    if (hasPassed) cell.cover?.remove();
    this.isUnchecked = cell.draft.isEdited && !hasPassed;
    if (cell.draft.isEdited)
      cell.show({ html: drawProse(hasPassed ? PASSES : NOT_CHECKED), error });
    else cell.show({ html: this.courseResult, error });
  }

  /** Shows the outcome of running the present design, and saves a pass. */
  show(result: RunResult): void {
    if (result.stopped) return this.showKnown(result.error);
    this.isUnchecked = false;
    const { cell, mark } = this;
    cell.show(result);
    if (this.isPasted) return;
    if (result.passes) mark.save({ result: 'passed', message: '' });
    // A draft of an earlier release holds a whole model, whose ✓ has no record of a pass.
    if (cell.verdictSymbol === '✓') cell.cover?.remove();
  }

  /** Whether the cell calls only other puzzles. The level `aws-dns` calls `puzzles.awsDns`. */
  private get isPasted(): boolean {
    const called = this.cell.source.match(/(?<=\bpuzzles\.)\w+(?=\()/g);
    return called?.every((name) => kebabCase(name) !== this.cell.level) ?? false;
  }
}
