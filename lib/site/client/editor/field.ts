import type { Editor, EditorOptions } from './editor';

type FieldOptions = Omit<EditorOptions, 'onInput'> & {
  onInput(text: string, before: string): void;
};

/**
 * A text that the reader can change. The editor takes its place at the first focus. Until that has
 * loaded, or if it can't be, the browser edits the text itself, so no key is lost.
 */
export class Field {
  private current: string;
  private editor?: Editor;
  /**
   * Resolves when the pointer is released. Replacing the element during a click would lose the
   * cursor's position.
   */
  private released?: Promise<unknown>;

  constructor(
    private readonly plain: HTMLElement,
    private readonly options: FieldOptions,
  ) {
    this.current = plain.textContent;
    plain.setAttribute('contenteditable', 'plaintext-only');
    Object.assign(plain, { role: 'textbox', ariaMultiLine: 'true', ariaLabel: options.label });
    plain.spellcheck = !options.code;
    plain.onfocus = () => this.loadEditor();
    plain.oninput = () => this.typed(plain.innerText);
    plain.onkeydown = (event) => this.handleKey(event);
    plain.onpointerdown = () => {
      this.released = new Promise((resolve) => {
        addEventListener('pointerup', resolve, { once: true });
        addEventListener('pointercancel', resolve, { once: true });
      });
    };
  }

  get text(): string {
    return this.current;
  }

  set text(text: string) {
    this.current = text;
    if (this.editor) this.editor.setText(text);
    else void this.showPlain(text);
  }

  private typed(text: string): void {
    const before = this.current;
    this.current = text;
    if (text !== before) this.options.onInput(text, before);
  }

  private handleKey(event: KeyboardEvent): void {
    const { code } = this.options;
    if (code && event.key === 'Enter' && (event.shiftKey || event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      code.run();
    }
  }

  private async showPlain(text: string): Promise<void> {
    this.plain.textContent = text;
    if (!this.options.code) return;
    const loaded = await import('./highlight').catch(() => undefined);
    if (loaded && document.activeElement !== this.plain) {
      this.plain.innerHTML = loaded.highlightedHtml(this.current);
    }
  }

  private async loadEditor(): Promise<void> {
    const textAtFocus = this.current;
    const loaded = await import('./editor').catch(() => undefined);
    await this.released;
    if (!loaded || document.activeElement !== this.plain) return;
    const [anchor, head] = [this.selectionEdge('start'), this.selectionEdge('end')];
    this.editor = loaded.createEditor(this.plain.parentElement!, this.current, {
      ...this.options,
      onInput: (text) => this.typed(text),
    });
    this.plain.remove();
    this.editor.focus(anchor, head);
    if (!this.released && this.current === textAtFocus) this.editor.letTabLeave();
  }

  /**
   * Returns the offset of one end of the selection. It inserts a marker and reads `innerText`,
   * because browsers represent line breaks in several ways, and only `innerText` counts them all.
   */
  private selectionEdge(edge: 'start' | 'end'): number {
    const selection = getSelection()!;
    if (!this.plain.contains(selection.anchorNode)) return 0;
    const marker = new Text('\uffff');
    const range = selection.getRangeAt(0).cloneRange();
    range.collapse(edge === 'start');
    range.insertNode(marker);
    const position = this.plain.innerText.indexOf(marker.data);
    marker.remove();
    return Math.max(position, 0);
  }
}
