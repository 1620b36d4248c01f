import { parser } from '@lezer/javascript';
import { HEADS, prose } from '../../../grade/checks/verdict';
import { adviceOnBareObject } from '../../../kernel/compiler/bare-object';
import { missingNamesIn } from '../../../kernel/compiler/names';
import { describeLostNames } from '../../../kernel/notebook/lost-names';
import { describeMissingCheck } from '../../../kernel/notebook/missing-check';
import { isTask, nameOfCell, type Needs } from '../course';
import { withThemedText } from '../draw/themed-text';
import { typeset } from '../draw/typeset';
import { element, find } from '../site';
import type { Draft } from '../work/drafts';
import type { Outcome, PlainVerdict, Progress } from '../worker/messages';
import { Cover } from './cover';

/** A result that begins with one of these symbols is a verdict on the cell's code. */
const VERDICT = /^\s*[✓✗○]/;

/** Takes the place of a verdict if a task or a puzzle gave only an error. */
export const FIX_THE_ERROR = '? **Not checked.** Fix the error above, and then run the cell again.';

/** A code cell on the page. */
export class Cell {
  readonly needs: Needs;
  readonly question?: string;
  readonly isTask: boolean;
  /** If the cell holds a puzzle's design, this is the name of the puzzle's level. */
  readonly level?: string;
  /** The fold below a prediction. It is open once the reader has seen the result. */
  readonly explanation?: HTMLDetailsElement;
  /** What hides the explanation of a task or a puzzle until it has passed. */
  readonly cover?: Cover;
  /** Whether the cell's result is visible to the reader. */
  isShown: boolean;
  private readonly notice = element('div', { className: 'notice' });

  constructor(
    readonly section: HTMLElement,
    readonly index: number,
    readonly draft: Draft,
  ) {
    this.needs = section.dataset.needs as Needs;
    this.question = section.dataset.question;
    this.isTask = isTask(draft.original);
    this.level = section.dataset.level;
    const next = section.nextElementSibling;
    if (next?.matches('.explanation')) this.explanation = next as HTMLDetailsElement;
    this.cover = Cover.below(section);
    this.isShown = this.part('result').hasChildNodes();
    // The verdict that was saved with the course isn't about the reader's text. A `Task` or a
    // `Design` replaces it.
    const isReplaced = this.isTask || this.isPuzzle;
    if (this.isEditable && draft.isEdited && !isReplaced && this.verdictSymbol) this.clearResult();
  }

  /** What a message calls this cell. */
  get name(): string {
    if (this.question) return `the check of question ${this.question}`;
    return nameOfCell(this.source);
  }

  /** The symbol of the result's verdict, if it has one. A review's verdict follows a line of credit. */
  get verdictSymbol(): string | undefined {
    const result = this.part('result');
    const afterCredit = this.isTask ? result.querySelector('p + p')?.textContent : '';
    const afterPrinted = result.querySelector(':scope > pre + *')?.textContent;
    const texts = [afterPrinted, result.textContent, afterCredit];
    return texts.map((text) => VERDICT.exec(text ?? '')?.[0].trim()).find(Boolean);
  }

  get isPuzzle(): boolean {
    return this.level !== undefined;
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
   * because half-typed SQL could change the database. So does a task, because a half-typed answer
   * shouldn't be judged.
   */
  get followsTyping(): boolean {
    return this.isShown && this.needs === 'nothing' && !this.isTask;
  }

  get isOutdated(): boolean {
    return this.part('result').classList.contains('old');
  }

  /** Shows the output or the error of a run. */
  show({ html, error = '', notices = [] }: Outcome): void {
    this.showNotices(notices.concat(adviceOnBareObject(this.source, () => parser) ?? []));
    this.part('error').textContent = error;
    if (error && !html) return this.markOutdated();
    this.part('result').classList.remove('old');
    // If the cell only ran because a later cell needed it, its result stays hidden, since it might
    // give away an answer.
    if (this.isShown) this.part('result').innerHTML = html;
    if (this.isShown && this.explanation) this.explanation.open = true;
  }

  /** If an error reports missing names that the course provided in the cell, this appends their code. */
  withProvidedCode(error: string): string {
    const { section, source } = this;
    // The advice about a missing check already has this code.
    if (describeMissingCheck(section.id, source)) return error;
    const advice = describeLostNames(section.id, source, missingNamesIn(error));
    return advice ? `${error.trimEnd()}\n\n${advice}` : error;
  }

  /** Shows an outcome below the advice to restore the cell's check, and returns false if no check is missing. */
  showIfUnchecked(outcome: Outcome): boolean {
    const advice = describeMissingCheck(this.section.id, this.source);
    if (!advice) return false;
    const paragraph = drawProse(`? ${advice.text}`);
    const listing = advice.code ? element('pre', {}, advice.code).outerHTML : '';
    this.show({ ...outcome, html: paragraph + listing + outcome.html });
    return true;
  }

  warnOfLateOutput(): void {
    this.notice.innerHTML += drawProse(
      "Some code printed or failed after this cell had ended, and a page can't show that output. Add `await` before the call that starts that code. If it is an old timer, reload the page.",
    );
    this.part('result').before(this.notice);
    this.part('note').replaceChildren();
  }

  /** Says why the grade may differ from this check's verdict. */
  describeLaterChange(later: Cell, name: string): void {
    this.part('overridden').replaceChildren(
      `Further down, ${later.name} redefines or may modify `,
      element('code', {}, name),
      ', which this answer uses. Because your grade is calculated after all cells have run, it may differ from the result of this check. If the later code is only an experiment, remove it.',
    );
  }

  /** Fills in the result that a prediction had when the course was built. */
  insertSavedResult(): void {
    this.part('result').innerHTML = find('template', this.section).innerHTML;
  }

  /** Shows the verdict that this check gave earlier, without running it. */
  showSavedVerdict({ result, message }: PlainVerdict): void {
    this.isShown = true;
    this.show({ html: drawProse(`${HEADS[result]} ${message}`) });
  }

  /** Fades the result until there is a new one, or removes it if it is a ✓. */
  markOutdated(): void {
    this.part('result').classList.add('old');
    this.withdrawPass();
  }

  /** Removes a ✓, because the code that earned it has changed. */
  withdrawPass(): void {
    if (this.verdictSymbol === '✓') this.clearResult();
  }

  /**
   * Shows the Stop button and the progress. Stop never takes the place of Run, because typing can
   * start a run just as the reader reaches for Run.
   */
  showBusy(progress: Progress | Cell): void {
    this.part('stop').hidden = false;
    if (progress instanceof Cell) this.showWaitingFor(progress);
    else showProgress(this.part('note'), progress);
  }

  /** Names the cell that has to finish before this one can run. */
  showWaitingFor({ name, section }: Cell): void {
    // Replacing the link during a click would lose the click.
    if (this.part('note').querySelector('a')?.textContent === name) return;
    const link = element('a', { href: `#${section.id}` }, name);
    this.part('note').replaceChildren('Waiting for ', link, '.');
  }

  /** Hides the Stop button after a run, and passes its focus to the Run or Check button. */
  showIdle(): void {
    this.section.ariaBusy = 'false';
    const stop = this.part('stop');
    if (document.activeElement === stop) this.part('run').focus({ preventScroll: true });
    stop.hidden = true;
    const follows = this.followsTyping && !this.question;
    this.part('note').textContent = follows ? 'The result updates as you type.' : '';
  }

  /**
   * Says that a cell has run if nothing else does, because the cell has no output and no check
   * directly below it.
   */
  confirmRun(): void {
    const isSilent = !this.part('error').hasChildNodes() && !this.part('result').hasChildNodes();
    if (isSilent && !this.section.matches(':has(+ .check)')) {
      this.part('note').textContent = 'The cell ran without errors.';
    }
  }

  /** Repeats a verdict below its answer, unless the check is directly below that answer anyway. */
  pointToVerdict({ section }: Cell, { result }: PlainVerdict): void {
    if (this.section.nextElementSibling === section) return;
    const link = element('a', { href: `#${section.id}` }, 'See the check below.');
    this.part('note').replaceChildren(HEADS[result].replaceAll('*', ''), ' ', link);
  }

  /** Returns one of the elements that the build has marked with `data-part`. */
  part(name: 'result' | 'error' | 'run' | 'stop' | 'note' | 'overridden'): HTMLElement {
    return find(`[data-part="${name}"]`, this.section);
  }

  private showNotices(notices: string[]): void {
    this.notice.innerHTML = notices.map(drawProse).join('');
    if (this.isShown && notices.length > 0) this.part('result').before(this.notice);
    else this.notice.remove();
  }

  private clearResult(): void {
    this.part('result').classList.add('old');
    this.part('result').replaceChildren();
  }
}

/** Returns the HTML of a verdict's paragraph, in the style of the page. */
export const drawProse = (text: string): string => typeset(withThemedText(prose(text).html));

/** Replaces an element's contents with a progress text, and a bar if the fraction is known. */
export function showProgress(within: HTMLElement, { text, fraction }: Progress): void {
  const bar =
    fraction === undefined ? [] : [element('progress', { value: fraction, ariaLabel: text })];
  within.replaceChildren(text, ...bar);
}
