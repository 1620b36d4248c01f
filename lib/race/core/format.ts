const MAX_DEPTH = 3;

/**
 * Returns a value on one line, much as it is written in code, because browsers lack `util.inspect`.
 */
export function formatValue(value: unknown, depth = 0): string {
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value === 'function') return depth === 0 ? 'a function' : 'function';
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Date) return value.toJSON() ?? 'Invalid Date';
  if (value instanceof Promise) return 'a promise';
  if ('message' in value && 'stack' in value) return String(value);
  if (depth === MAX_DEPTH) return '…';
  const format = (part: unknown): string => formatValue(part, depth + 1);
  if (Array.isArray(value) || value instanceof Set || value instanceof Map) {
    return `[${[...value].map(format).join(', ')}]`;
  }
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${format(field)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

/** Returns a text as one line of at most `length` characters, without control characters. */
export function shorten(text: string, length: number): string {
  const line = [...text.replace(/[\s\p{Cc}]+/gu, ' ').trim()];
  return line.length <= length ? line.join('') : `${line.slice(0, length - 1).join('')}…`;
}

/** Returns a number with its noun, such as `1 ordering` or `1,200 orderings`. */
export function count(number: number, singular: string, plural = `${singular}s`): string {
  return `${formatNumber(number)} ${number === 1 ? singular : plural}`;
}

/** Returns a number with commas between the thousands. */
export function formatNumber(number: number): string {
  return number.toLocaleString('en-GB');
}

/** Joins items as in `A, B and C`. */
export function listOf(items: readonly string[], conjunction = 'and'): string {
  if (items.length < 2) return items.join('');
  return `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`;
}
