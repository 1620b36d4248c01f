import { formatValue } from './format';
import type { Inspector, Read, Snapshot } from './resource';

/** The name under which the entries of a shared Map, Set or array are reported. */
const CONTENTS = 'contents';

/**
 * Observes which fields of an object in memory are read and assigned. Comparing values wouldn't be
 * enough, because a lost update often writes the value that is already there.
 *
 * The fields become accessors on the object itself, because a Proxy would break `#private` members.
 */
export class FieldInspector implements Inspector {
  readonly #read = new Set<string>();
  readonly #assigned = new Set<string>();
  readonly #isCollection: boolean;
  /** The values of the fields that have become accessors. */
  readonly #watched = new Map<string, unknown>();
  #previous: Record<string, string> = {};

  constructor(private readonly target: object) {
    this.#isCollection = Symbol.iterator in target && ('size' in target || 'length' in target);
    if (this.#isCollection) return;
    // Without this, console.log would print [Getter/Setter] for each field.
    const print = Symbol.for('nodejs.util.inspect.custom');
    if (!(print in target)) Reflect.defineProperty(target, print, { value: () => ({ ...target }) });
  }

  /** Returns the object's fields, and says which of them the step wrote. */
  async afterStep(): Promise<Snapshot> {
    const values = this.#values();
    const fields = Object.fromEntries([...values].map(([name, value]) => [name, format(value)]));
    const names = [...values.keys()];
    const written = names.filter(
      (name) => this.#assigned.has(name) || fields[name] !== this.#previous[name],
    );
    // A method that reads a field such as a Map may also have written the same value into it.
    const maybeWritten = names.filter(
      (name) => this.#isCollection || (this.#read.has(name) && isObject(values.get(name))),
    );
    this.#previous = fields;
    this.#read.clear();
    this.#assigned.clear();
    if (!this.#isCollection) for (const name of names) this.#watch(name);
    return { fields, written, maybeWritten };
  }

  /** Returns the fields that have been read since the last call, with their values. */
  takeReads(): Read[] {
    const values = this.#values();
    const fields = this.#isCollection ? [CONTENTS] : [...this.#read];
    this.#read.clear();
    return fields.map((field) => ({ field, value: format(values.get(field)), names: [field] }));
  }

  /** Returns the data fields, without calling any getter that the object has defined itself. */
  #values(): Map<string, unknown> {
    if (this.#isCollection) return new Map([[CONTENTS, this.target]]);
    const values = new Map<string, unknown>();
    for (const [name, field] of Object.entries(Object.getOwnPropertyDescriptors(this.target))) {
      if (!field.enumerable || typeof field.value === 'function') continue;
      if ('value' in field) values.set(name, field.value);
      else if (this.#watched.has(name)) values.set(name, this.#watched.get(name));
    }
    return values;
  }

  #watch(name: string): void {
    const field = Object.getOwnPropertyDescriptor(this.target, name)!;
    if (!field.writable || !field.configurable) return;
    this.#watched.set(name, field.value);
    Object.defineProperty(this.target, name, {
      get: () => {
        this.#read.add(name);
        return this.#watched.get(name);
      },
      set: (value: unknown) => {
        if (Object.isFrozen(this.target)) {
          throw new TypeError(`Cannot assign to read only property '${name}' of a frozen object.`);
        }
        this.#assigned.add(name);
        this.#watched.set(name, value);
      },
    });
  }
}

/** A nested getter may throw, which must not end the search. */
function format(value: unknown): string {
  try {
    return formatValue(value);
  } catch {
    return '…';
  }
}

function isObject(value: unknown): boolean {
  return Object(value) === value;
}
