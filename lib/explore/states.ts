// Looks into states, to find the mistakes in a model that would let every property hold.
import isEqual from 'lodash/isEqual';
import isEqualWith from 'lodash/isEqualWith';
import isPlainObject from 'lodash/isPlainObject';

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/** A promise or a generator: the function that returned it hasn't done its work yet. */
export function isDeferred(value: unknown): boolean {
  if (!isObject(value)) return false;
  if ('then' in value && typeof value.then === 'function') return true;
  return Symbol.toStringTag in value && String(value[Symbol.toStringTag]).endsWith('Generator');
}

/** Whether comparing two such states would show every change. Classes and closures can hide one. */
export function isPlainData(state: unknown): boolean {
  return [...objectsIn(state).keys()].every(
    (object) =>
      (isPlainObject(object) || isCollection(object)) &&
      partsOf(object).every(([, part]) => typeof part !== 'function'),
  );
}

/** Equality between runs, each of which has closures and timestamps of its own. */
export function isSameState(a: unknown, b: unknown): boolean {
  const varies = (value: unknown): boolean =>
    typeof value === 'function' ||
    value instanceof Date ||
    (typeof value === 'number' && value > 1e12);
  return isEqualWith(a, b, (x: unknown, y: unknown) => (varies(x) && varies(y)) || undefined);
}

/** JSON that also looks into a Map or a Set. Like JSON, it throws on a cycle. */
export function serialize(state: unknown): string {
  return JSON.stringify(state, (_, part: unknown) => {
    if (part instanceof Map || part instanceof Set) return [...part];
    return typeof part === 'bigint' ? String(part) : part;
  });
}

/** How much of the state's shape a step's return value has. Arrow functions return all sorts of things by accident. */
export function likeness(returned: object, state: object): 'whole' | 'part' | 'none' {
  if (Object.getPrototypeOf(returned) !== Object.getPrototypeOf(state)) {
    // Spreading an instance makes a plain object with the same keys.
    const isSpread = isPlainObject(returned) && isEqual(Object.keys(returned), Object.keys(state));
    return isSpread ? likeness(returned, { ...state }) : 'none';
  }
  const hasKeysOf = (a: object, b: object): boolean => Object.keys(b).every((key) => key in a);
  const isWhole = !isCollection(state) && hasKeysOf(returned, state);
  const isPart = isCollection(state) || hasKeysOf(state, returned);
  if (!(isWhole || isPart) || partsOf(returned).length === 0) return 'none';
  if (objectsIn(state).has(returned) || isSameState(returned, state)) return 'none';
  return isWhole ? 'whole' : 'part';
}

/** Once a run has filled a shared object, later runs may leave it as it is. So it's remembered across explorations. */
const spoiled = new WeakSet<object>();

/**
 * Watches the objects that two fresh states have in common. Constants may be shared; what a run changes may not.
 *
 * @returns a function that gives the path of one that has changed, such as `state.saw`.
 */
export function watchShared(a: unknown, b: unknown): () => string | undefined {
  const inB = objectsIn(b);
  const shared = [...objectsIn(a)]
    .filter(([object]) => inB.has(object))
    .map(([object, path]) => ({ object, path, before: partsOf(object).flat() }));
  return () => {
    for (const { object, path, before } of shared) {
      const now = partsOf(object).flat();
      const isSame =
        now.length === before.length && now.every((part, i) => Object.is(part, before[i]));
      if (!isSame) spoiled.add(object);
      if (spoiled.has(object)) return path;
    }
    return undefined;
  };
}

/** Every object that can be reached from a state, with its path. */
function objectsIn(state: unknown): Map<object, string> {
  const found = new Map<object, string>(isObject(state) ? [[state, 'state']] : []);
  for (const [object, path] of found) {
    for (const [key, part] of partsOf(object)) {
      if (!isObject(part) || found.has(part)) continue;
      found.set(part, typeof key === 'string' ? `${path}.${key}` : path);
    }
  }
  return found;
}

function partsOf(object: object): [key: unknown, part: unknown][] {
  if (object instanceof Map || object instanceof Set) return [...object.entries()];
  if (object instanceof Date) return [['time', object.getTime()]];
  // A getter stands for itself: calling it might throw, or make new objects without end.
  return Object.entries(Object.getOwnPropertyDescriptors(object)).map(([key, { get, value }]) => [
    key,
    get ?? value,
  ]);
}

function isCollection(object: object): boolean {
  return Array.isArray(object) || object instanceof Map || object instanceof Set;
}
