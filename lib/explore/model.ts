import cloneDeep from 'lodash/cloneDeep';
import isEqual from 'lodash/isEqual';
import { isDeferred, isObject, isPlainData, likeness } from './states';
import { isStrict, type Letters, ModelError, type World, type WorldPropertyKind } from './world';

export interface Property<State> {
  kind: WorldPropertyKind;
  name: string;
  test(state: State): unknown;
}

/** Where some letters led. */
export interface Path<State> {
  state: State;
  /** For each property that's a broken invariant: after how many letters it first was. */
  brokenAfter: (number | undefined)[];
}

/** Invariants come first, so one has the same index among them as among all properties. */
const KINDS: WorldPropertyKind[] = ['invariants', 'atEnd', 'always', 'sometimes', 'progress'];

/** Runs a world's code. It refuses what would silently do nothing, and says in which ordering something threw. */
export class Model<State> {
  readonly properties: Property<State>[];
  readonly invariants: Property<State>[];

  constructor(readonly world: World<State>) {
    checkFields(world);
    this.properties = KINDS.flatMap((kind) => propertiesOf(world, kind));
    this.invariants = propertiesOf(world, 'invariants');
  }

  start(): State {
    const state = attempt('`start`', '', () => this.world.start());
    if (isDeferred(state)) throw notAtOnce('`start`', state);
    if (!isObject(state)) {
      throw new ModelError(
        `\`start\` returned ${String(state)}, which no step can change. Return an object: \`() => ({ n: 0 })\`.`,
      );
    }
    return state;
  }

  play(prefix: string): Path<State> {
    const path: Path<State> = { state: this.start(), brokenAfter: [] };
    this.checkInvariants(path, prefix, 0);
    for (let played = 1; played <= prefix.length; played += 1) {
      let returned: unknown;
      try {
        returned = this.world.step(path.state, prefix[played - 1]);
      } catch (cause) {
        throw threw('`step`', prefix.slice(0, played), cause);
      }
      if (isObject(returned)) {
        this.checkReturned('`step`', returned, path.state, prefix.slice(0, played - 1));
      }
      this.checkInvariants(path, prefix, played);
    }
    return path;
  }

  /** Plays the letters and the world's `end`, and says for each property whether it held. */
  playToEnd(ordering: string): Path<State> & { holds: boolean[] } {
    const path = this.play(ordering);
    const { state, brokenAfter } = path;
    const returned = attempt('`end`', ordering, () => this.world.end?.(state));
    if (isObject(returned)) this.checkReturned('`end`', returned, state, ordering);
    this.checkInvariants(path, ordering, ordering.length);
    const holds = this.properties.map((property, i) =>
      property.kind === 'invariants'
        ? brokenAfter[i] === undefined
        : this.ask(property, state, ordering),
    );
    return { state, brokenAfter, holds };
  }

  mergeKey(state: State, prefix: string, left: Letters): string {
    const key: unknown = attempt('`mergeKey`', prefix, () =>
      this.world.mergeKey?.(state, { ...left }),
    );
    if (key === undefined || isObject(key)) {
      throw new ModelError('`mergeKey` must return a string, such as `JSON.stringify(state)`.');
    }
    return String(key);
  }

  /** If no letter changes the start, there's no other state. */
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

  ask(property: Property<State>, state: State, prefix: string): boolean {
    const { name, test } = property;
    let answer: unknown;
    try {
      answer = test(state);
    } catch (cause) {
      throw threw(`'${name}'`, prefix, cause);
    }
    if (isDeferred(answer)) throw notAtOnce(`'${name}'`, answer);
    if (typeof answer === 'function') {
      throw new ModelError(`'${name}' returned a function instead of true or false. Call it.`);
    }
    if (answer && answer !== true && isStrict(property)) {
      const what = Array.isArray(answer)
        ? 'a list'
        : isObject(answer)
          ? 'an object'
          : `a ${typeof answer}`;
      throw new ModelError(
        `'${name}' returned ${what} instead of true or false. Compare it with what you expect.`,
      );
    }
    return Boolean(answer);
  }

  private checkInvariants(
    { state, brokenAfter }: Path<State>,
    ordering: string,
    played: number,
  ): void {
    for (let i = 0; i < this.invariants.length; i += 1) {
      if (brokenAfter[i] !== undefined) continue;
      if (!this.ask(this.invariants[i], state, ordering.slice(0, played))) brokenAfter[i] = played;
    }
  }

  /** @param before the letters that were played before the call. */
  private checkReturned(what: string, returned: object, state: State, before: string): void {
    if (isDeferred(returned)) throw notAtOnce(what, returned);
    const like = returned === state ? 'none' : likeness(returned, state as object);
    if (like === 'none') return;
    if (like === 'part') {
      // It may be something that the step took out of the state, as `splice` returns.
      const earlier = this.start();
      for (const letter of before) this.world.step(earlier, letter);
      if (!isEqual(earlier, state)) return;
    }
    throw new ModelError(
      `${what} returned a new state, which would be ignored. Change the state in place, and return nothing: \`{ state.n -= 1; }\`.`,
    );
  }
}

/** For letters that aren't a whole ordering, with which a world's code doesn't have to cope. */
export function unlessItThrows<Result>(run: () => Result): Result | undefined {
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
  // A world may have fields of its own, so only near misses are refused.
  const stem = (name: string): string => name.toLowerCase().replace(/_|s$/g, '');
  for (const field of Object.keys(world)) {
    const meant = KINDS.find((kind) => kind !== field && stem(kind) === stem(field));
    if (meant) throw new ModelError(`\`${field}\` would be ignored. Write \`${meant}\`.`);
  }
  if (KINDS.every((kind) => !world[kind])) {
    throw new ModelError('This world has no property to check. Give it `invariants` or `atEnd`.');
  }
}

function propertiesOf<State>(world: World<State>, kind: WorldPropertyKind): Property<State>[] {
  const named = world[kind] ?? {};
  if (!isObject(named) || Object.values(named).some((test) => typeof test !== 'function')) {
    throw new ModelError(
      `\`${kind}\` takes functions by name: \`{ 'one holder': (state) => … }\`.`,
    );
  }
  return Object.entries(named).map(([name, test]) => ({ kind, name, test: test.bind(named) }));
}

function attempt<Result>(what: string, ordering: string, run: () => Result): Result {
  try {
    return run();
  } catch (cause) {
    throw threw(what, ordering, cause);
  }
}

function threw(what: string, ordering: string, cause: unknown): ModelError {
  const where = ordering ? `at ${ordering}` : 'before the first letter';
  const reason = cause instanceof Error ? cause.message : String(cause);
  const error = new ModelError(`${what} threw ${where}: ${reason}`, { ordering, cause });
  // A notebook finds the learner's line in the stack.
  const frames = cause instanceof Error && cause.stack?.match(/^ +at .*/gm);
  if (frames) error.stack = [String(error), ...frames].join('\n');
  return error;
}

function notAtOnce(what: string, deferred: unknown): ModelError {
  Promise.resolve(deferred).catch(() => {}); // or its rejection would end the process
  return new ModelError(
    `${what} must finish synchronously, so it can't be async or a generator. Model the code after each \`await\` or \`yield\` as a separate step.`,
  );
}
