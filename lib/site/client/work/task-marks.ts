// Saves the verdicts on tasks, challenges and designs. As with an exercise's marks, a saved verdict is
// valid only as long as neither the answer nor the checks have changed.
import { type CodeCell, gradedSource, type Lesson } from '../course';
import type { PlainVerdict } from '../worker/messages';
import { Draft, draftKey } from './drafts';
import { fingerprintOf } from './fingerprint';
import type { SavedMark } from './marks';
import type { Store } from './store';

/** A hash of the source code of the tasks' checks, which the bundler fills in. */
declare const TASKS_HASH: string;
/** The same for the puzzles and the model checker. */
declare const PUZZLES_HASH: string;

/** The saved verdict on one task, or on one puzzle's design. */
export class TaskMark {
  private readonly key: string;
  private readonly isPuzzle: boolean;

  /** @param cells the notebook's code cells with the course's text, from the first to the task */
  constructor(
    private readonly store: Store,
    private readonly notebook: string,
    private readonly cells: CodeCell[],
  ) {
    const { id, isPuzzle = false } = cells.at(-1)!;
    this.key = `task:${notebook}:${id}`;
    this.isPuzzle = isPuzzle;
  }

  /** The verdict on the present code, or `undefined` if that code hasn't been checked. */
  get verdict(): PlainVerdict | undefined {
    const mark = this.store.get<SavedMark>(this.key);
    const isValid = mark?.checks === this.checks && mark.fingerprint === this.fingerprint;
    return isValid ? mark.verdict : undefined;
  }

  /** A hash of the task's present text, and of the cells above it that it uses. */
  get fingerprint(): string {
    return this.fingerprintWith(
      ({ id, source }) => new Draft(this.store, draftKey(this.notebook, id), source).text,
    );
  }

  /** Whether the task and the cells that it uses have the course's text. */
  get isUntouched(): boolean {
    return this.fingerprint === this.fingerprintWith(({ source }) => source);
  }

  /** Saves a verdict that the present code has earned. */
  save(verdict: PlainVerdict): void {
    const { fingerprint, checks } = this;
    this.store.set(this.key, { verdict, fingerprint, checks } satisfies SavedMark);
  }

  private get checks(): string {
    return this.isPuzzle ? PUZZLES_HASH : TASKS_HASH;
  }

  /**
   * The other tasks count as empty, because they may declare the same names as this one. For a
   * puzzle, so do the other puzzles, which all import the same names.
   */
  private fingerprintWith(textOf: (cell: CodeCell) => string): string {
    const above = this.cells
      .slice(0, -1)
      .map((cell) =>
        this.isPuzzle && cell.isPuzzle ? '' : gradedSource(cell.source, textOf(cell)),
      );
    return fingerprintOf(above.length, [...above, textOf(this.cells.at(-1)!)]);
  }
}

/** Returns how many of a lesson's tasks have passed with the code that they have now. */
export function countSolved(store: Store, { name, cells, tasks }: Lesson): number {
  const marks = tasks.map((index) => new TaskMark(store, name, cells.slice(0, index + 1)));
  return marks.filter(({ verdict }) => verdict?.result === 'passed').length;
}
