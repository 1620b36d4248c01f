// Turns values into texts that can be compared, so that a search can recognise a state.

/** Thrown inside `fingerprint` when it meets something whose state it can't read. */
const OPAQUE = Symbol('opaque');
/** Source code that keeps state in `#private` fields, also after a compiler has rewritten them. */
const HIDES_STATE = /\.#|\[native code]|_class_?private_?field|__private(Get|Set|Add)/i;
/** The built-in classes whose whole state `fingerprint` reads. Names also match across realms. */
const READABLE_CLASS = /^(Object|Array|Map|Set|Date|RegExp|\w*Error)$/;

/** The name of each prototype's class, or null if its instances hide some of their state. */
const classNames = new WeakMap<object, string | null>();

/**
 * Returns a text that is equal for two values only if they behave the same. The order of fields,
 * the classes of objects and the parts that they share all count.
 *
 * @param constants objects and functions that never change, such as the clock
 * @returns undefined if the value contains a function, a getter or a `#private` field
 */
export function fingerprint(root: unknown, constants: unknown[] = []): string | undefined {
  const seen = new Map(constants.map((constant, index) => [constant, index]));
  try {
    return write(root, seen);
  } catch (error) {
    if (error === OPAQUE) return undefined;
    throw error;
  }
}

function write(value: unknown, seen: Map<unknown, number>): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'symbol') throw OPAQUE;
  if (Object(value) !== value) return Object.is(value, -0) ? '-0' : String(value);
  if (seen.has(value)) return `@${seen.get(value)}`;
  if (typeof value === 'function') throw OPAQUE;
  seen.set(value, seen.size);
  if (ArrayBuffer.isView(value)) {
    const bytes = new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
    return `${value.constructor.name}(${bytes.join()})`;
  }

  const object = value as object;
  const parts = [classNameOf(object)];
  const type = Object.prototype.toString.call(object).slice('[object '.length, -1);
  if (type === 'Map' || type === 'Set') {
    for (const entry of object as Iterable<unknown>) parts.push(write(entry, seen));
  }
  if (type === 'Date') parts.push(String(Number(object)));
  if (type === 'RegExp') parts.push(JSON.stringify(String(object)));
  for (const name of Reflect.ownKeys(object)) {
    if (name === 'stack' && type === 'Error') continue;
    const field = Object.getOwnPropertyDescriptor(object, name)!;
    if (!('value' in field)) throw OPAQUE;
    parts.push(`${JSON.stringify(String(name))}:${write(field.value, seen)}`);
  }
  return `{${parts.join()}}`;
}

function classNameOf(object: object): string {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (!prototype) return '';
  if (!classNames.has(prototype)) classNames.set(prototype, readClassName(prototype));
  const name = classNames.get(prototype);
  if (typeof name !== 'string') throw OPAQUE;
  return name;
}

function readClassName(prototype: object): string | null {
  // An iterator's prototype, for example, has no constructor of its own.
  if (!Object.hasOwn(prototype, 'constructor')) return null;
  const source = String(prototype.constructor);
  const { name } = prototype.constructor;
  if (source.includes('[native code]') && READABLE_CLASS.test(name)) return name;
  return HIDES_STATE.test(source) ? null : `${name}<${classNameOf(prototype)}`;
}
