type Backend = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;

/**
 * JSON values in the browser's storage, which may be full or blocked. What it refuses stays in
 * memory, and is offered again with every later write, unless another tab has saved there since.
 */
export class Store {
  /** `null` stands for a removal. */
  private readonly unsaved = new Map<string, string | null>();
  /** What the storage held when it first refused a key's value. */
  private readonly replaces = new Map<string, string | null>();
  private readonly listeners: (() => void)[] = [];

  /**
   * @param backend a function, since even reading `localStorage` throws where it's blocked
   * @param prefix keeps apart the courses that share a host
   */
  constructor(
    private readonly backend: () => Backend,
    private readonly prefix: string,
  ) {}

  /** Returns the value of a key, or undefined if it is missing or can't be read. */
  get<Value extends object>(key: string): Partial<Value> | undefined {
    try {
      const text = this.unsaved.has(key)
        ? this.unsaved.get(key)
        : this.backend().getItem(this.prefix + key);
      const value: unknown = JSON.parse(text ?? 'null');
      return value && typeof value === 'object' ? value : undefined;
    } catch {
      return undefined;
    }
  }

  /** Saves a value, or removes the key if the value is undefined, and then calls the listeners. */
  set(key: string, value: object | undefined): void {
    this.unsaved.set(key, value ? JSON.stringify(value) : null);
    for (const [each, text] of this.unsaved) {
      try {
        this.save(each, text);
      } catch {
        // The value stays in `unsaved`, so `hasUnsaved` reports it and the next write tries again.
      }
    }
    this.notify();
  }

  /** Returns the keys that begin with `start`, sorted and without that prefix. */
  keysAfter(start: string): string[] {
    const keys = new Set([...this.savedKeys(), ...this.unsaved.keys()]);
    return [...keys]
      .filter((key) => key.startsWith(start) && this.get(key))
      .map((key) => key.slice(start.length))
      .sort();
  }

  /** Returns whether a key that begins with `start` has a value that only exists in memory. */
  hasUnsaved(start: string): boolean {
    return [...this.unsaved].some(([key, text]) => key.startsWith(start) && text !== null);
  }

  /** Calls the listener now, and after every change. */
  watch(listener: () => void): void {
    this.listeners.push(listener);
    listener();
  }

  /** Calls the listeners, for example after another tab has changed the storage. */
  notify(): void {
    for (const listener of this.listeners) listener();
  }

  private save(key: string, text: string | null): void {
    const backend = this.backend();
    const present = backend.getItem(this.prefix + key);
    if (!this.replaces.has(key)) this.replaces.set(key, present);
    if (present !== this.replaces.get(key) && present !== text) return;
    if (text === null) backend.removeItem(this.prefix + key);
    else backend.setItem(this.prefix + key, text);
    this.unsaved.delete(key);
    this.replaces.delete(key);
  }

  private savedKeys(): string[] {
    try {
      const backend = this.backend();
      return Array.from({ length: backend.length }, (_, i) => backend.key(i) ?? '')
        .filter((key) => key.startsWith(this.prefix))
        .map((key) => key.slice(this.prefix.length));
    } catch {
      return [];
    }
  }
}
