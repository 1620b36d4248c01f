// What the reader has typed. Each cell has a key of its own, so tabs don't overwrite each other.
import { hash } from './hash';
import type { Store } from './store';
import releasedCells from './released-cells.json';

export interface SavedDraft {
  /** Missing while the cell has the course's text. */
  text?: string;
  /** The hash of the course's text from which `text` was made. */
  base?: string;
  /** Texts that a reset or another tab has replaced, oldest first. */
  earlier?: string[];
}

export const DRAFTS = 'draft:';
export const draftKey = (notebook: string, cell: string): string => `${DRAFTS}${notebook}:${cell}`;

/** A notebook's drafts, by cell id. */
export function savedDrafts(store: Store, notebook: string): Map<string, SavedDraft> {
  const ids = store.keysAfter(draftKey(notebook, ''));
  return new Map(ids.map((id) => [id, store.get<SavedDraft>(draftKey(notebook, id)) ?? {}]));
}

/** The text of one cell. Only typing over a text, or `discard`, gets rid of it. */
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

  /** The course has changed this cell since the reader did. */
  get isOutdated(): boolean {
    return this.isEdited && this.saved.base !== hash(this.original);
  }

  /** @param before what the reader saw. If that isn't what's saved, another tab has written. */
  type(text: string, before: string): void {
    if (before === this.text) this.save(text, this.earlier);
    else this.replace(text);
  }

  /** Keeps the present text as an earlier one. */
  replace(text: string): void {
    const earlier = [...this.earlier.filter((each) => each !== this.text), this.text];
    this.save(
      text,
      earlier.filter((each) => each !== text && each !== this.original),
    );
  }

  discard(earlierText: string): void {
    this.save(
      this.text,
      this.earlier.filter((each) => each !== earlierText),
    );
  }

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

// The pages of commit 11eaa0b kept one record for each address, from cell id to text. They hid a
// cell's imports, so its text lacks them.

/** By notebook and cell id: the hash of the cell's text in that commit, and the hidden imports. */
const RELEASED: Record<string, Record<string, string[]> | undefined> = releasedCells;

export function migrateDrafts(store: Store): void {
  const addresses = store
    .keysAfter('')
    .filter((key) => /^(notebooks|exercises|solutions)\//.test(key));
  for (const address of addresses) {
    const notebook = address.replace(/\.html$/, ''); // some hosts leave it out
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
