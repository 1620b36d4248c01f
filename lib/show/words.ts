// Formats any value for a table cell.
import { printable } from './text';

const EMPTY = '–';
const MAX_DEPTH = 6;

/**
 * Returns a value as readable text, such as `1,234`, `yes` or `A 1, B 2`. An empty value becomes a
 * dash.
 */
export function words(value: unknown): string {
  return printable(describe(value, []));
}

/** @param parents the objects that contain the value, outermost first. */
function describe(value: unknown, parents: object[]): string {
  if (typeof value === 'number') return describeNumber(value);
  if (typeof value === 'bigint') return value.toLocaleString('en-GB');
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'function') return `function ${value.name}`.trim();
  if (typeof value !== 'object' || value === null) return String(value ?? '') || EMPTY;
  if (parents.includes(value)) return '(circular)';
  if (parents.length >= MAX_DEPTH) return '…';
  try {
    return describeObject(value, (part) => describe(part, [...parents, value])) || EMPTY;
  } catch {
    return '(unreadable)'; // a getter threw
  }
}

/** Rounds to three decimals, but never so that a fraction looks like a whole number. */
function describeNumber(value: number): string {
  if (Number.isInteger(value) || !Number.isFinite(value)) return value.toLocaleString('en-GB');
  const rounded = Number(Math.abs(value) < 1 ? value.toPrecision(3) : value.toFixed(3));
  if (Math.abs(rounded) < 1e-6) return String(rounded);
  const shown = Number.isInteger(rounded) ? value : rounded;
  return shown.toLocaleString('en-GB', { maximumFractionDigits: 20 });
}

function describeObject(value: object, part: (value: unknown) => string): string {
  const pairs = (entries: [unknown, unknown][]): string =>
    entries.map(([key, each]) => `${part(key)} ${part(each)}`).join(', ');
  if (value instanceof Date) return value.toJSON() ?? 'Invalid Date';
  if (value instanceof Promise) return 'a promise (await it)';
  if (value instanceof Map) return pairs([...value]);
  if (Array.isArray(value) || value instanceof Set || ArrayBuffer.isView(value)) {
    return Array.from(value as Iterable<unknown>, part).join(', ');
  }
  // Errors, regular expressions and URLs have no fields to list, but they have a useful `toString`.
  const hasOwnToString =
    typeof value.toString === 'function' && value.toString !== Object.prototype.toString;
  return hasOwnToString ? String(value) : pairs(Object.entries(value));
}
