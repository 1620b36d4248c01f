import { HEADS, prose } from '../../../grade/checks/verdict';
import type { Needs } from '../course';
import { typeset } from '../draw/typeset';
import { element, find } from '../site';
import type { Draft } from '../work/drafts';
import type { Outcome, PlainVerdict, Progress } from '../worker/messages';

/** A code cell on the page. */
export class Cell {
  readonly needs: Needs;
  readonly question?: string;
  /** Whether the cell's result is visible to the reader. */
  isShown: boolean;
  private showsPass = false;

  constructor(
    readonly section: HTMLElement,
    readonly index: number,
    readonly draft: Draft,
  ) {
    this.needs = section.dataset.needs as Needs;
    this.question = section.dataset.question;
    this.isShown = this.part('result').hasChildNodes();
  }

  get isEditable(): boolean {
    return this.needs !== 'server' && !this.question;
  }

  get source(): string {
    return this.isEditable ? this.draft.text : this.draft.original;
  }

  get hasError(): boolean {
    return this.isEditable && this.part('error').hasChildNodes();
  }

  /**
   * Whether the cell runs again as the reader types. A cell that uses PostgreSQL waits for Run,
   * because half-typed SQL could change the database.
   */
  get followsTyping(): boolean {
    return this.isShown && this.needs === 'nothing';
  }

  get isOutdated(): boolean {
    return this.part('result').classList.contains('old');
  }

  /** Shows the output or the error of a run. */
  show({ html, error = '', verdicts = {} }: Outcome): void {
    this.part('error').textContent = error;
    if (error && !html) return this.markOutdated();
    this.part('result').classList.remove('old');
    // If the cell only ran because a later cell needed it, its result stays hidden, since it might
    // give away an answer.
    if (this.isShown) this.part('result').innerHTML = html;
    this.showsPass = Object.values(verdicts).some(({ result }) => result === 'passed');
  }

  /** Shows the verdict that this check gave earlier, without running it. */
  showSavedVerdict({ result, message }: PlainVerdict): void {
    this.isShown = true;
    this.show({ html: typeset(prose(`${HEADS[result]} ${message}`).html) });
    this.showsPass = result === 'passed';
  }

  /**
   * Fades the result until there is a new one. A check's ✓ is removed, because it may no longer be
   * true.
   */
  markOutdated(): void {
    this.part('result').classList.add('old');
    if (this.showsPass) this.part('result').replaceChildren();
  }

  /** Turns the Run button into a Stop button, and shows the progress next to it. */
  showBusy(progress: Progress): void {
    this.part('run').textContent = 'Stop';
    showProgress(this.part('note'), progress);
  }

  /** Restores the Run or Check button after a run. */
  showIdle(): void {
    this.section.ariaBusy = 'false';
    this.part('run').textContent = this.question ? 'Check' : 'Run';
    const follows = this.followsTyping && !this.question;
    this.part('note').textContent = follows ? 'The result updates as you type.' : '';
  }

  /** Returns one of the elements that the build has marked with `data-part`. */
  part(name: 'result' | 'error' | 'run' | 'note' | 'overridden'): HTMLElement {
    return find(`[data-part="${name}"]`, this.section);
  }
}

/** Replaces an element's contents with a progress text, and a bar if the fraction is known. */
export function showProgress(within: HTMLElement, { text, fraction }: Progress): void {
  const bar =
    fraction === undefined ? [] : [element('progress', { value: fraction, ariaLabel: text })];
  within.replaceChildren(text, ...bar);
}

/** Reveals all answers and saved results while the page is printed, and hides them afterwards. */
export function revealWhilePrinting(cells: Cell[]): void {
  addEventListener('beforeprint', () => {
    const results = addSavedResults(cells);
    const folds = document.querySelectorAll<HTMLDetailsElement>('details:not([open], .result *)');
    for (const fold of folds) fold.open = true;
    const hide = () => {
      for (const fold of folds) fold.open = false;
      for (const result of results) result.replaceChildren();
    };
    addEventListener('afterprint', hide, { once: true });
  });
}

function addSavedResults(cells: Cell[]): HTMLElement[] {
  const filled: HTMLElement[] = [];
  for (const cell of cells) {
    // The saved results may be wrong from the first edited cell onwards.
    if (cell.draft.isEdited) break;
    const saved = cell.section.querySelector('template');
    if (!saved || cell.isShown) continue;
    cell.part('result').innerHTML = saved.innerHTML;
    filled.push(cell.part('result'));
  }
  return filled;
}
