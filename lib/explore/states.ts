// Inspects and compares states, to detect mistakes that would make every property appear to hold.
import isEqual from 'lodash/isEqual';
import isEqualWith from 'lodash/isEqualWith';
import isPlainObject from 'lodash/isPlainObject';

/**
 * `Date.now()` has been above this value since September 2001, and a model's own numbers rarely
 * are. A higher number is therefore taken to be a timestamp.
 */
const TIMESTAMP_THRESHOLD_MS = 1e12;

/** Returns whether a value is an object or an array, and not null or a function. */
export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/** Returns whether a value is a promise or a generator, whose work hasn't been done yet. */
export function isDeferred(value: unknown): boolean {
  if (!isObject(value)) return false;
  if ('then' in value && typeof value.then === 'function') return true;
  return Symbol.toStringTag in value && String(value[Symbol.toStringTag]).endsWith('Generator');
}

/**
 * Returns whether a state consists only of plain objects and collections. Only then does comparing
 * it with a copy reveal every change, because a class or a closure can hold hidden data.
 */
export function isPlainData(state: unknown): boolean {
  return [...objectsIn(state).keys()].every(
    (object) =>
      (isPlainObject(object) || isCollection(object)) &&
      entriesOf(object).every(([, part]) => typeof part !== 'function'),
  );
}

/**
 * Returns whether two runs' states are equal, ignoring functions and timestamps, which always
 * differ.
 */
export function isSameState(a: unknown, b: unknown): boolean {
  // When the callback returns undefined, lodash compares the two values as usual.
  return isEqualWith(a, b, (x: unknown, y: unknown) =>
    differsBetweenRuns(x) && differsBetweenRuns(y) ? true : undefined,
  );
}

function differsBetweenRuns(value: unknown): boolean {
  const isTimestamp =
    value instanceof Date || (typeof value === 'number' && value > TIMESTAMP_THRESHOLD_MS);
  return isTimestamp || typeof value === 'function';
}

/**
 * Returns a state as JSON, including its Maps, Sets and BigInts. It throws on a circular reference.
 */
export function serialize(state: unknown): string {
  return JSON.stringify(state, (_, part: unknown) => {
    if (part instanceof Map || part instanceof Set) return [...part];
    return typeof part === 'bigint' ? String(part) : part;
  });
}

/**
 * Returns whether a step's return value looks like a new version of the whole state, of a part of
 * it, or of neither. It has to guess from the keys, because an arrow function such as `(state) =>
 * state.queue.pop()` also returns a value, which is harmless.
 */
export function stateResemblance(returned: object, state: object): 'whole' | 'part' | 'none' {
  if (Object.getPrototypeOf(returned) !== Object.getPrototypeOf(state)) {
    // Spreading an instance makes a plain object with the same keys.
    const isSpread = isPlainObject(returned) && isEqual(Object.keys(returned), Object.keys(state));
    return isSpread ? stateResemblance(returned, { ...state }) : 'none';
  }
  const hasKeysOf = (a: object, b: object): boolean => Object.keys(b).every((key) => key in a);
  const isWhole = !isCollection(state) && hasKeysOf(returned, state);
  const isPart = isCollection(state) || hasKeysOf(state, returned);
  if (!(isWhole || isPart) || entriesOf(returned).length === 0) return 'none';
  if (objectsIn(state).has(returned) || isSameState(returned, state)) return 'none';
  return isWhole ? 'whole' : 'part';
}

/**
 * The shared objects that a run has changed. They are remembered between searches, because a second
 * search may only write the values that the first has left there, and so see no change.
 */
const mutatedSharedObjects = new WeakSet<object>();

/**
 * Watches the objects that two initial states have in common. Sharing a constant is harmless, but
 * sharing an object that a run changes is not.
 *
 * @returns a function that returns the path of a changed object, such as `state.saw`, if there is
 *   one.
 */
export function watchSharedObjects(a: unknown, b: unknown): () => string | undefined {
  const inB = objectsIn(b);
  const shared = [...objectsIn(a)]
    .filter(([object]) => inB.has(object))
    .map(([object, path]) => ({ object, path, before: entriesOf(object).flat() }));
  return () => {
    for (const { object, path, before } of shared) {
      const now = entriesOf(object).flat();
      const isSame =
        now.length === before.length && now.every((part, i) => Object.is(part, before[i]));
      if (!isSame) mutatedSharedObjects.add(object);
      if (mutatedSharedObjects.has(object)) return path;
    }
    return undefined;
  };
}

/** Returns every object that can be reached from a state, with its path. */
function objectsIn(state: unknown): Map<object, string> {
  const found = new Map<object, string>(isObject(state) ? [[state, 'state']] : []);
  for (const [object, path] of found) {
    for (const [key, part] of entriesOf(object)) {
      if (!isObject(part) || found.has(part)) continue;
      found.set(part, typeof key === 'string' ? `${path}.${key}` : path);
    }
  }
  return found;
}

function entriesOf(object: object): [key: unknown, part: unknown][] {
  if (object instanceof Map || object instanceof Set) return [...object.entries()];
  if (object instanceof Date) return [['time', object.getTime()]];
  // A getter is listed but not called, because it might throw or return a new object every time.
  return Object.entries(Object.getOwnPropertyDescriptors(object)).map(([key, { get, value }]) => [
    key,
    get ?? value,
  ]);
}

function isCollection(object: object): boolean {
  return Array.isArray(object) || object instanceof Map || object instanceof Set;
}
