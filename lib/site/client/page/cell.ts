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
  /** Its result is on the page. */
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

  /** Half-typed SQL would change the database, so a cell that uses it waits for Run. */
  get followsTyping(): boolean {
    return this.isShown && this.needs === 'nothing';
  }

  get isOutdated(): boolean {
    return this.part('result').classList.contains('old');
  }

  show({ html, error = '', verdicts = {} }: Outcome): void {
    this.part('error').textContent = error;
    if (error && !html) return this.markOutdated();
    this.part('result').classList.remove('old');
    // What only had to run for another cell might give away an answer.
    if (this.isShown) this.part('result').innerHTML = html;
    this.showsPass = Object.values(verdicts).some(({ result }) => result === 'passed');
  }

  showSavedVerdict({ result, message }: PlainVerdict): void {
    this.isShown = true;
    this.show({ html: typeset(prose(`${HEADS[result]} ${message}`).html) });
    this.showsPass = result === 'passed';
  }

  /** A result fades until there's a new one, but a check's ✓ goes. */
  markOutdated(): void {
    this.part('result').classList.add('old');
    if (this.showsPass) this.part('result').replaceChildren();
  }

  showBusy(progress: Progress): void {
    this.part('run').textContent = 'Stop';
    showProgress(this.part('note'), progress);
  }

  showIdle(): void {
    this.section.ariaBusy = 'false';
    this.part('run').textContent = this.question ? 'Check' : 'Run';
    const follows = this.followsTyping && !this.question;
    this.part('note').textContent = follows ? 'The result updates as you type.' : '';
  }

  part(name: 'result' | 'error' | 'run' | 'note' | 'overridden'): HTMLElement {
    return find(`[data-part="${name}"]`, this.section);
  }
}

export function showProgress(within: HTMLElement, { text, fraction }: Progress): void {
  const bar =
    fraction === undefined ? [] : [element('progress', { value: fraction, ariaLabel: text })];
  within.replaceChildren(text, ...bar);
}

/** Paper has no buttons, so it gets all answers and results. Afterwards they're hidden again. */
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
    if (cell.draft.isEdited) break; // from here on, the results may differ
    const saved = cell.section.querySelector('template');
    if (!saved || cell.isShown) continue;
    cell.part('result').innerHTML = saved.innerHTML;
    filled.push(cell.part('result'));
  }
  return filled;
}
