// A verdict's message is one line of text, with `code` and **bold** as in Markdown.
import isPlainObject from 'lodash/isPlainObject';
import truncate from 'lodash/truncate';
import { escape } from '../../show/shown';
import { flatten } from '../../show/text';

const MAX_LENGTH = 300;

/** Matches a code span, whose content is literal, or either end of a bold span. */
const MARKUP = /(?<!`)(`+)(?!`)(.+?)(?<!`)\1(?!`)|\*\*/g;

/** Returns a learner's text or error as a code span, so that nothing in it is treated as markup. */
export function quote(value: unknown): string {
  const text = oneLine(value) || "''";
  let fence = '`';
  while (text.includes(fence)) fence += '`';
  return fence === '`' ? fence + text + fence : `${fence} ${text} ${fence}`;
}

/** Returns a value as a code span in source notation, so that `'false'` differs from `false`. */
export function quoteValue(value: unknown): string {
  return quote(literal(value));
}

/** Returns a value as it would be written in source code, with nested objects abbreviated. */
export function literal(value: unknown, isNested = false): string {
  if (typeof value === 'string') return value.includes("'") ? `"${value}"` : `'${value}'`;
  if (typeof value === 'bigint') return `${value}n`;
  if (Array.isArray(value)) {
    return isNested ? '[…]' : `[${value.map((item) => literal(item, true)).join(', ')}]`;
  }
  if (!isPlainObject(value)) return textOf(value);
  if (isNested) return '{…}';
  const fields = Object.entries(value!).map(([key, each]) => `${key}: ${literal(each, true)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

/**
 * Formats a value for use in a sentence. A number or a short word stays bare, and anything else is
 * quoted.
 */
export function mention(value: unknown): string {
  const isPlain =
    typeof value === 'number' || (typeof value === 'string' && /^[a-z]{1,20}$/i.test(value));
  return isPlain ? String(value) : quoteValue(value);
}

/** Converts any value to one short line that is safe to print in a terminal. */
export function oneLine(value: unknown): string {
  // The text may be megabytes long, so only its beginning is cleaned.
  const start = textOf(value).slice(0, 10 * MAX_LENGTH);
  return truncate(flatten(start).trim(), { length: MAX_LENGTH, omission: '…' });
}

/**
 * Returns the first lines of a value, each safe to print. It keeps the line breaks of an
 * assertion's diff.
 */
export function firstLines(value: unknown, count: number): string {
  const lines = textOf(value).trimEnd().split('\n');
  const shown = lines.slice(0, count).map((line) => line.trim() && oneLine(line));
  return [...shown, ...(lines.length > count ? ['…'] : [])].join('\n');
}

/** Returns a message without its bold markers, for a terminal or a spreadsheet. */
export function plainText(message: string): string {
  return message.replace(MARKUP, (found, fence?: string) => (fence ? found : ''));
}

/** Returns a message as HTML, in which everything except its code and bold spans is escaped. */
export function htmlOf(message: string): string {
  let isBold = false;
  const html = escape(message).replace(MARKUP, (_found, _fence, code?: string) => {
    if (code) return `<code>${code.trim()}</code>`;
    isBold = !isBold;
    return isBold ? '<b>' : '</b>';
  });
  return isBold ? `${html}</b>` : html;
}

function textOf(value: unknown): string {
  try {
    const text = String(value);
    return text === '[object Object]' ? JSON.stringify(value) : text;
  } catch {
    return "an object that can't be converted to a string";
  }
}
