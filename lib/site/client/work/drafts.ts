// Saves what the reader has typed. Each cell has its own key, so tabs don't overwrite each other.
import { hash } from './hash';
import type { Store } from './store';
import releasedCells from './released-cells.json';

export interface SavedDraft {
  /** This is missing while the cell has the course's text. */
  text?: string;
  /** The hash of the course's text from which `text` was made. */
  base?: string;
  /** Texts that a reset or another tab has replaced, oldest first. */
  earlier?: string[];
}

export const DRAFTS = 'draft:';
/** Returns the key under which a cell's draft is stored. */
export const draftKey = (notebook: string, cell: string): string => `${DRAFTS}${notebook}:${cell}`;

/** Returns a notebook's drafts, by cell id. */
export function savedDrafts(store: Store, notebook: string): Map<string, SavedDraft> {
  const ids = store.keysAfter(draftKey(notebook, ''));
  return new Map(ids.map((id) => [id, store.get<SavedDraft>(draftKey(notebook, id)) ?? {}]));
}

/**
 * The reader's text for one cell. A text is only lost if they type over it, or through `discard`.
 */
export class Draft {
  constructor(
    private readonly store: Store,
    private readonly key: string,
    readonly original: string,
  ) {}

  get text(): string {
    return this.saved.text ?? this.original;
  }

  get earlier(): string[] {
    return this.saved.earlier ?? [];
  }

  get isEdited(): boolean {
    return this.text !== this.original;
  }

  /** Whether the course has changed this cell since the reader edited it. */
  get isOutdated(): boolean {
    return this.isEdited && this.saved.base !== hash(this.original);
  }

  /**
   * Saves an edit. If `before`, the text that the reader saw, isn't the saved text, then another
   * tab has written in the meantime, and its text is kept as an earlier version.
   */
  type(text: string, before: string): void {
    if (before === this.text) this.save(text, this.earlier);
    else this.replace(text);
  }

  /** Saves a new text, and keeps the current text as an earlier version. */
  replace(text: string): void {
    const earlier = [...this.earlier.filter((each) => each !== this.text), this.text];
    this.save(
      text,
      earlier.filter((each) => each !== text && each !== this.original),
    );
  }

  /** Deletes an earlier version permanently. */
  discard(earlierText: string): void {
    this.save(
      this.text,
      this.earlier.filter((each) => each !== earlierText),
    );
  }

  /** Keeps the reader's text, and stops reporting that the course's text has changed. */
  acknowledgeUpdate(): void {
    this.store.set(this.key, { ...this.saved, base: hash(this.original) });
  }

  private get saved(): SavedDraft {
    return this.store.get<SavedDraft>(this.key) ?? {};
  }

  private save(text: string, earlier: string[]): void {
    const base = this.isEdited ? this.saved.base : hash(this.original);
    if (text !== this.original) this.store.set(this.key, { text, base, earlier });
    else this.store.set(this.key, earlier.length > 0 ? { earlier } : undefined);
  }
}

/**
 * By notebook and cell id: the hash of the cell's text in release 0.1.0, and its hidden imports.
 */
const RELEASED: Record<string, Record<string, string[]> | undefined> = releasedCells;

/**
 * Converts the drafts of release 0.1.0, which kept one record for each page, from cell id to text.
 * Its pages hid a cell's imports, so they are added back to the text.
 */
export function migrateDrafts(store: Store): void {
  const addresses = store
    .keysAfter('')
    .filter((key) => /^(notebooks|exercises|solutions)\//.test(key));
  for (const address of addresses) {
    // Some hosts serve a page without its extension, so the key may lack it.
    const notebook = address.replace(/\.html$/, '');
    for (const [id, typed] of Object.entries(store.get(address) ?? {})) {
      const [base, imports = ''] = RELEASED[notebook]?.[id] ?? [];
      add(store, draftKey(notebook, id), imports + typed, base);
    }
    if (!store.hasUnsaved(DRAFTS)) store.set(address, undefined);
  }
}

function add(store: Store, key: string, text: string, base?: string): void {
  const newer = store.get<SavedDraft>(key);
  if (!newer) store.set(key, { text, base });
  else if (newer.text !== text && !newer.earlier?.includes(text)) {
    store.set(key, { ...newer, earlier: [text, ...(newer.earlier ?? [])] });
  }
}
