import cloneDeepWith from 'lodash/cloneDeepWith';
import { ChangedCopies, isClassInstance } from './changed-copies';
import { RaceError } from './errors';
import { FieldInspector } from './field-inspector';
import { fingerprint } from './fingerprint';
import { formatValue } from './format';
import type {
  Access,
  Inspector,
  OpenResource,
  RaceClock,
  RaceResource,
  Request,
  Scheduler,
} from './resource';

/** An object as if it were across a network: only its methods, and each returns a promise. */
export type Remote<Target> = {
  [Name in keyof Target as Target[Name] extends RemoteMethod ? Name : never]: Target[Name] extends (
    ...args: infer Args
  ) => infer Value
    ? (...args: Args) => Promise<Awaited<Value>>
    : never;
};

export type RemoteMethod = (...args: never[]) => unknown;

/**
 * Shares an object as if it were a server. Each method call is one atomic request, and arguments
 * and results are copied. Properties get the object itself.
 *
 * @param create makes a new object for each run
 * @example
 * inMemory((clock) => new LeaseLockService(clock, 10_000))
 */
export function inMemory<Target extends object>(
  create: (clock: RaceClock) => Target,
): RaceResource<Remote<Target>, Target> {
  if (typeof create !== 'function') throw new RaceError(NEEDS_NEW_OBJECT);
  return { open: async (scheduler) => new InMemory(create, scheduler) };
}

/** Comparing takes time, so after this many characters the object is assumed to have changed. */
const MAX_COMPARED = 50_000;

const NEEDS_NEW_OBJECT =
  'inMemory needs a function that returns a new object for each run: inMemory(() => new Account()).';

class InMemory<Target extends object> implements OpenResource<Remote<Target>, Target> {
  #target!: Target;
  /** The fingerprint of the object with which the first run began. */
  #initial?: string;
  #compared = 0;
  readonly #copies = new ChangedCopies();

  constructor(
    private readonly create: (clock: RaceClock) => Target,
    private readonly scheduler: Scheduler,
  ) {}

  async reset(): Promise<Target> {
    const previous = this.#target;
    this.#copies.forget();
    await this.scheduler.turn(() => (this.#target = this.create(this.scheduler.clock)));
    const target = this.#target;
    if (Object(target) !== target || target === previous || isPromise(target)) {
      throw this.scheduler.refuse(NEEDS_NEW_OBJECT);
    }
    if (!previous) this.#initial = this.#contents();
    return target;
  }

  connect(submit: (request: Request) => void): Access<Remote<Target>> {
    const refuseField = (name: string | symbol): never => {
      throw this.scheduler.refuse(
        `A client uses the field '${String(name)}' of a shared object. It can only call methods.`,
      );
    };
    const handle = new Proxy({} as Remote<Target>, {
      get: (empty, name) => {
        const isUniversal = typeof name === 'symbol' || name in empty;
        if (isUniversal || !(name in this.#target)) return Reflect.get(empty, name);
        if (typeof Reflect.get(this.#target, name) !== 'function') refuseField(name);
        return (...args: unknown[]) => this.#call(name, args, submit);
      },
      set: (_, name) => refuseField(name),
    });
    return { handle };
  }

  inspect(): Inspector {
    return new FieldInspector(this.#target);
  }

  fingerprint(): string | undefined {
    return fingerprint(this.#target, [this.scheduler.clock]);
  }

  afterRun(): void {
    this.#copies.afterRun();
  }

  findings(): { gaps: string[]; warnings: string[] } {
    return this.#copies.findings();
  }

  async close(): Promise<void> {}

  #isAsAtFirst(): boolean {
    this.#compared += this.#initial?.length ?? Infinity;
    return this.#compared <= MAX_COMPARED && this.#contents() === this.#initial;
  }

  /** Reading the object is only for a warning, so a Proxy that throws must not end the search. */
  #contents(): string | undefined {
    try {
      return this.fingerprint();
    } catch {
      return undefined;
    }
  }

  #call(name: string, given: unknown[], submit: (request: Request) => void): Promise<unknown> {
    const target = this.#target as Record<string, (...args: unknown[]) => unknown>;
    let passesFunction = false;
    this.#copies.noteRequest(submit);
    const args = given.map((arg) =>
      copy(arg, (part) => {
        passesFunction ||= typeof part === 'function';
        this.#copies.noteArgument(part);
      }),
    );
    const send: Request['send'] = (answer) =>
      this.scheduler.turn(async () => {
        try {
          const value = target[name](...args);
          if (isPromise(value) && /\bawait\b/.test(String(target[name]))) {
            this.scheduler.warn(
              `Races within ${name} weren't tried: it awaits, but a shared object's method is ` +
                'one request. Code under test belongs in a client.',
            );
          }
          answer({ value: this.#copyResult(name, isPromise(value) ? await value : value, submit) });
        } catch (error) {
          answer({ error });
        }
      });
    return new Promise((resolve, reject) =>
      submit({
        command: name,
        send,
        passesFunction,
        fingerprint: () => fingerprint([name, args]),
        changedNothing: () => this.#isAsAtFirst(),
        deliver: (reply) => ('error' in reply ? reject(reply.error) : resolve(reply.value)),
        describe: () => `${name}(${args.map((arg) => formatValue(arg, 1)).join(', ')})`,
        describeReply: (value) => (value === undefined ? 'done' : formatValue(value)),
      }),
    );
  }

  /** @param client any object that is the same for all of one client's requests in a run */
  #copyResult(method: string, result: unknown, client: object): unknown {
    let hasInstances = false;
    const copied = copy(result, (part) => {
      hasInstances ||= isClassInstance(part);
      if (typeof part !== 'function') return;
      throw this.scheduler.refuse(
        `${method} returns a function, whose calls wouldn't be requests. Make it a method instead.`,
      );
    });
    if (hasInstances) this.#copies.watch({ method, client, target: this.#target, result, copied });
    return copied;
  }
}

function copy(value: unknown, onPart: (part: unknown) => void): unknown {
  if (Object(value) !== value) return value;
  // Inside an array, lodash keeps what it can't copy, such as an error, instead of returning {}.
  return cloneDeepWith([value], (part) => void onPart(part))[0];
}

function isPromise(value: unknown): boolean {
  return typeof (value as Promise<unknown> | undefined)?.then === 'function';
}
