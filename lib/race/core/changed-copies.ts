// A method of an `inMemory` object returns a copy. If it returns a part of the object that has
// methods of its own, a client can easily change that copy in the belief that it is shared.
import { fingerprint } from './fingerprint';

/** What happened after a client changed its copy. Later entries are better evidence of intent. */
const USES = ['no request', 'other requests', 'passed back'] as const;

interface Copy {
  method: string;
  client: object;
  value: object;
  fingerprint?: string;
  use: (typeof USES)[number];
}

interface Result {
  method: string;
  client: object;
  /** The shared object. */
  target: object;
  result: unknown;
  copied: unknown;
}

/** Finds the copies of shared instances that clients change, and then never send back. */
export class ChangedCopies {
  #copies: Copy[] = [];
  /** The best use that any run has made of a changed result, for each method. */
  readonly #uses = new Map<string, number>();

  /** Remembers the parts of a method's result that are copies of shared class instances. */
  watch({ method, client, target, result, copied }: Result): void {
    const shared = partsOf(target);
    // A copy has the same shape as its original, so their parts are listed in the same order.
    const copies = [...partsOf(copied)];
    for (const [index, part] of [...partsOf(result)].entries()) {
      const value = copies[index];
      if (!isClassInstance(part) || !shared.has(part) || !value) continue;
      this.#copies.push({ method, client, value, fingerprint: fingerprint(value), use: USES[0] });
    }
  }

  /** Records that a client has made another request, perhaps after changing one of its copies. */
  noteRequest(client: object): void {
    for (const copy of this.#copies) {
      if (copy.client !== client || copy.use !== 'no request') continue;
      if (hasChanged(copy)) copy.use = 'other requests';
    }
  }

  /** Records that a value was sent back as part of an argument, if it is one of the copies. */
  noteArgument(part: unknown): void {
    for (const copy of this.#copies) if (copy.value === part) copy.use = 'passed back';
  }

  /** Records what became of the copies that were changed during the run. */
  afterRun(): void {
    for (const { method, use } of this.#copies.filter(hasChanged)) {
      this.#uses.set(method, Math.max(this.#uses.get(method) ?? 0, USES.indexOf(use)));
    }
  }

  /** Discards the copies of the previous run. */
  forget(): void {
    this.#copies = [];
  }

  /** Returns a gap or a warning for each method whose result was changed and never sent back. */
  findings(): { gaps: string[]; warnings: string[] } {
    const describe = (use: Copy['use']): string[] =>
      [...this.#uses]
        .filter(([, best]) => USES[best] === use)
        .map(
          ([method]) =>
            `A client changed an object that ${method} returned, and never sent it back. Results ` +
            "are copies, so the other clients and the properties didn't see the change. If they " +
            'should, share that object with an inMemory of its own.',
        );
    return { gaps: describe('no request'), warnings: describe('other requests') };
  }
}

/** Whether a value was made by a class other than those that only hold data, such as Map. */
export function isClassInstance(value: unknown): boolean {
  if (Object.prototype.toString.call(value) !== '[object Object]') return false;
  const prototype: object | null = Object.getPrototypeOf(value);
  return prototype !== null && Object.getPrototypeOf(prototype) !== null;
}

function hasChanged(copy: Copy): boolean {
  return fingerprint(copy.value) !== copy.fingerprint;
}

/** Returns an object and all the objects that it contains. */
function partsOf(root: unknown): Set<object> {
  const parts = new Set<object>();
  const add = (value: unknown): void => {
    if (typeof value === 'object' && value !== null) parts.add(value);
  };
  add(root);
  for (const part of parts) {
    const isCollection = /(Map|Set)]$/.test(Object.prototype.toString.call(part));
    if (isCollection && Symbol.iterator in part)
      for (const each of (part as Set<unknown>).values()) add(each);
    for (const field of Object.values(Object.getOwnPropertyDescriptors(part))) add(field.value);
  }
  return parts;
}
