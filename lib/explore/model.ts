// Calls the functions of a learner's `World`, and turns common mistakes in them into clear errors.
import cloneDeep from 'lodash/cloneDeep';
import isEqual from 'lodash/isEqual';
import { isDeferred, isObject, isPlainData, stateResemblance } from './states';
import { isStrict, type Letters, ModelError, type World, type WorldPropertyKind } from './world';

/** One of a world's properties, with the field that it was listed under. */
export interface Property<State> {
  kind: WorldPropertyKind;
  name: string;
  test(state: State): unknown;
}

/** The result of running some steps from the start. */
export interface Path<State> {
  state: State;
  /** For each invariant, the number of steps after which it was first violated, if it was. */
  violatedAfter: (number | undefined)[];
}

/** Invariants come first, so that each has the same index in `invariants` as in `properties`. */
const KINDS: WorldPropertyKind[] = ['invariants', 'atEnd', 'always', 'sometimes', 'progress'];

/**
 * Runs a world's code. It rejects code that would silently have no effect, and it reports an
 * exception together with the ordering that caused it.
 */
export class Model<State> {
  readonly properties: Property<State>[];
  readonly invariants: Property<State>[];

  constructor(readonly world: World<State>) {
    checkFields(world);
    this.properties = KINDS.flatMap((kind) => propertiesOf(world, kind));
    this.invariants = propertiesOf(world, 'invariants');
  }

  /** Returns a new initial state. */
  start(): State {
    const state = callWorld('`start`', '', () => this.world.start());
    if (isDeferred(state)) throw notSynchronousError('`start`', state);
    if (!isObject(state)) {
      throw new ModelError(
        `\`start\` returned ${String(state)}, which no step can change. Return an object: \`() => ({ n: 0 })\`.`,
      );
    }
    return state;
  }

  /**
   * Runs an ordering, which may be incomplete, and returns the state and the violated invariants.
   */
  play(ordering: string): Path<State> {
    const path: Path<State> = {
      state: this.start(),
      violatedAfter: this.invariants.map(() => undefined),
    };
    this.checkInvariants(path, ordering, 0);
    for (let played = 1; played <= ordering.length; played += 1) {
      let returned: unknown;
      try {
        returned = this.world.step(path.state, ordering[played - 1]);
      } catch (cause) {
        throw worldThrewError('`step`', ordering.slice(0, played), cause);
      }
      if (isObject(returned)) {
        this.checkReturned('`step`', returned, path.state, ordering.slice(0, played - 1));
      }
      this.checkInvariants(path, ordering, played);
    }
    return path;
  }

  /**
   * Runs an ordering and then the world's `end`. The result also says whether each property held.
   */
  playToEnd(ordering: string): Path<State> & { holds: boolean[] } {
    const path = this.play(ordering);
    const { state, violatedAfter } = path;
    const returned = callWorld('`end`', ordering, () => this.world.end?.(state));
    if (isObject(returned)) this.checkReturned('`end`', returned, state, ordering);
    this.checkInvariants(path, ordering, ordering.length);
    const holds = this.properties.map((property, i) =>
      property.kind === 'invariants'
        ? violatedAfter[i] === undefined
        : this.evaluate(property, state, ordering),
    );
    return { state, violatedAfter, holds };
  }

  /** Returns the world's merge key for the state that an ordering has led to. */
  mergeKey(state: State, ordering: string, left: Letters): string {
    const key: unknown = callWorld('`mergeKey`', ordering, () =>
      this.world.mergeKey?.(state, { ...left }),
    );
    if (key === undefined || isObject(key)) {
      throw new ModelError('`mergeKey` must return a string, such as `JSON.stringify(state)`.');
    }
    return String(key);
  }

  /**
   * Returns true if no letter changes the initial state, which means that no other state is
   * reachable.
   */
  changesNothing(): boolean {
    const letters = Object.keys(this.world.letters).filter((each) => this.world.letters[each] > 0);
    return letters.every((letter) => {
      const state = this.start();
      if (!isPlainData(state)) return false;
      const before = cloneDeep(state);
      this.world.step(state, letter);
      return isEqual(state, before);
    });
  }

  /** Returns whether a property holds in a state. The ordering is used only in error messages. */
  evaluate(property: Property<State>, state: State, ordering: string): boolean {
    const { name, test } = property;
    let result: unknown;
    try {
      result = test(state);
    } catch (cause) {
      throw worldThrewError(`'${name}'`, ordering, cause);
    }
    if (isDeferred(result)) throw notSynchronousError(`'${name}'`, result);
    if (typeof result === 'function') {
      throw new ModelError(`'${name}' returned a function instead of true or false. Call it.`);
    }
    if (result && result !== true && isStrict(property)) {
      const what = Array.isArray(result)
        ? 'a list'
        : isObject(result)
          ? 'an object'
          : `a ${typeof result}`;
      throw new ModelError(
        `'${name}' returned ${what} instead of true or false. Compare it with what you expect.`,
      );
    }
    return Boolean(result);
  }

  private checkInvariants(
    { state, violatedAfter }: Path<State>,
    ordering: string,
    played: number,
  ): void {
    for (let i = 0; i < this.invariants.length; i += 1) {
      if (violatedAfter[i] !== undefined) continue;
      if (!this.evaluate(this.invariants[i], state, ordering.slice(0, played)))
        violatedAfter[i] = played;
    }
  }

  /**
   * Throws if `step` or `end` returned a promise or a new state, because either would be ignored.
   *
   * @param before the steps that had been run before the call.
   */
  private checkReturned(what: string, returned: object, state: State, before: string): void {
    if (isDeferred(returned)) throw notSynchronousError(what, returned);
    const resemblance = returned === state ? 'none' : stateResemblance(returned, state as object);
    if (resemblance === 'none') return;
    if (resemblance === 'part') {
      // A step that did change the state may return what it removed, as `splice` does.
      const earlier = this.start();
      for (const letter of before) this.world.step(earlier, letter);
      if (!isEqual(earlier, state)) return;
    }
    throw new ModelError(
      `${what} returned a new state, which would be ignored. Change the state in place, and return nothing: \`{ state.n -= 1; }\`.`,
    );
  }
}

/**
 * Returns the result of `run`, or undefined if the world's own code throws. Use it to run steps
 * that aren't a complete ordering, because a world doesn't have to support those.
 */
export function unlessWorldThrows<Result>(run: () => Result): Result | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof ModelError && error.ordering !== undefined) return undefined;
    throw error;
  }
}

function checkFields<State>(world: World<State>): void {
  for (const field of ['start', 'step'] as const) {
    if (typeof world[field] !== 'function')
      throw new ModelError(`\`${field}\` must be a function.`);
  }
  // A world may have fields of its own, so only likely misspellings are rejected.
  const normalise = (name: string): string => name.toLowerCase().replace(/_|s$/g, '');
  for (const field of Object.keys(world)) {
    const intended = KINDS.find((kind) => kind !== field && normalise(kind) === normalise(field));
    if (intended) throw new ModelError(`\`${field}\` would be ignored. Write \`${intended}\`.`);
  }
  if (KINDS.every((kind) => !world[kind])) {
    throw new ModelError('This world has no property to check. Give it `invariants` or `atEnd`.');
  }
}

function propertiesOf<State>(world: World<State>, kind: WorldPropertyKind): Property<State>[] {
  const named = world[kind] ?? {};
  if (!isObject(named) || Object.values(named).some((test) => typeof test !== 'function')) {
    throw new ModelError(
      `\`${kind}\` must be an object that lists functions by name, as in \`{ 'never negative': (state) => state.n >= 0 }\`.`,
    );
  }
  return Object.entries(named).map(([name, test]) => ({ kind, name, test: test.bind(named) }));
}

function callWorld<Result>(what: string, ordering: string, run: () => Result): Result {
  try {
    return run();
  } catch (cause) {
    throw worldThrewError(what, ordering, cause);
  }
}

function worldThrewError(what: string, ordering: string, cause: unknown): ModelError {
  const where = ordering ? `at ${ordering}` : 'before the first letter';
  const reason = cause instanceof Error ? cause.message : String(cause);
  const error = new ModelError(`${what} threw ${where}: ${reason}`, { ordering, cause });
  // The cause's stack frames are kept, because the kernel uses them to show the learner's line.
  const frames = cause instanceof Error && cause.stack?.match(/^ +at .*/gm);
  if (frames) error.stack = [String(error), ...frames].join('\n');
  return error;
}

function notSynchronousError(what: string, deferred: unknown): ModelError {
  // Nothing awaits the promise, so an unhandled rejection would end the process.
  Promise.resolve(deferred).catch(() => {});
  return new ModelError(
    `${what} must finish synchronously, so it can't be async or a generator. Model the code after each \`await\` or \`yield\` as a separate step.`,
  );
}
