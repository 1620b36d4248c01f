import { EXPLANATION_SUFFIX } from '../course';
import { find, findAll } from '../site';

/** The "Continue" control that covers the explanation of a task, a puzzle or a prediction. */
export class Cover {
  /** Returns the cover below a cell, if the build has put one there. */
  static below({ id }: HTMLElement): Cover | undefined {
    const text = document.getElementById(id + EXPLANATION_SUFFIX);
    return text ? new Cover(text) : undefined;
  }

  /** Connects the covers of predictions, which belong to a text cell instead of a code cell. */
  static connectPredictions(): Cover[] {
    return findAll('.cover > [id^="md-"]').map((text) => new Cover(text));
  }

  readonly fold: HTMLDetailsElement;
  private readonly control: HTMLElement;

  private constructor(private readonly text: HTMLElement) {
    this.fold = text.closest('details')!;
    this.control = find('summary', this.fold);
    this.control.onclick = (event) => {
      event.preventDefault();
      this.remove();
    };
    addEventListener('hashchange', () => this.followLink());
    this.followLink();
  }

  /** Shows the explanation. The control disappears, so the text takes over its focus. */
  remove(): void {
    const hadFocus = document.activeElement === this.control;
    this.fold.open = true;
    if (hadFocus) this.text.focus({ preventScroll: true });
  }

  /** Not every browser opens a fold when a link leads into it. */
  private followLink(): void {
    const target = document.getElementById(location.hash.slice(1));
    if (this.fold.open || !target || !this.text.contains(target)) return;
    this.remove();
    target.scrollIntoView();
  }
}
