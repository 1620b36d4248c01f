/** Stands in for a function. `callReal` makes the original call. */
export type Interceptor = (callReal: () => unknown, args: unknown[], self: unknown) => unknown;

/** Changes to global objects that can be undone. */
export class Patches {
  readonly #undo: (() => void)[] = [];

  /** Intercepts the calls of a method. Its own properties, such as `hrtime.bigint`, stay. */
  intercept<Owner extends object>(owner: Owner, name: keyof Owner, interceptor: Interceptor): void {
    const proxy = new Proxy(owner[name] as () => unknown, {
      apply: (real, self, args) => interceptor(() => Reflect.apply(real, self, args), args, self),
    });
    this.replace(owner, name, proxy);
  }

  /** Replaces or adds a property until `restore` is called. */
  replace<Owner extends object>(owner: Owner, name: keyof Owner, value: unknown): void {
    const original = Object.getOwnPropertyDescriptor(owner, name);
    Object.defineProperty(owner, name, { value, configurable: true, writable: true });
    this.#undo.push(() => {
      if (original) Object.defineProperty(owner, name, original);
      else delete owner[name];
    });
  }

  /** Undoes all changes, the latest first. */
  restore(): void {
    for (const undo of this.#undo.splice(0).reverse()) undo();
  }
}
