import { withoutComments } from './comments';

/** A cell's text is not valid TypeScript. The message begins with the line, such as "line 3: ". */
export class CellSyntaxError extends SyntaxError {
  /** The line and the column start at 1. */
  readonly line: number;
  readonly column: number;

  /**
   * @param offset the position in `source` at which the parser stopped
   * @param prefix names the file, if the source is not a cell
   */
  constructor(parserMessage: string, source: string, offset: number, prefix = '') {
    const before = source.slice(0, offset).split('\n');
    const fence = findCodeFence(source);
    const { line, column } = fence ?? { line: before.length, column: before.at(-1)!.length + 1 };
    const advice = fence
      ? DELETE_CODE_FENCE
      : adviceOnQuotes(source.split('\n')[line - 1], source[offset]);
    super(`${prefix}line ${line}: ${advice ?? parserMessage}`);
    this.line = line;
    this.column = column;
  }
}

export const DELETE_CODE_FENCE =
  "These three backticks are a Markdown code fence, which isn't TypeScript. Delete the backticks before and after your code, and any language name that follows them.";

/**
 * Returns the position of a cell's first Markdown code fence. A parser takes its backticks for template
 * literals, so the cell's errors are misleading. Call this only for a cell that has an error.
 */
export function findCodeFence(source: string): { line: number; column: number } | undefined {
  const lines = withoutComments(source).split('\n');
  const index = lines.findIndex((line) => /^\s*```/.test(line));
  return index < 0 ? undefined : { line: index + 1, column: lines[index].indexOf('`') + 1 };
}

/** Matches text such as `'A's write'`. */
const APOSTROPHE_IN_STRING = /(?<![\w'])'([^'"\n]*\w'\w[^'"\n]*)'/;

/**
 * Returns advice if a syntax error is caused by a curly quotation mark or by an apostrophe in a string.
 * A parser only reports an unexpected token in those cases, which doesn't help.
 */
export function adviceOnQuotes(line: string, character = ''): string | undefined {
  if (/[‘’“”]/.test(character)) {
    return `The character ${character} is a curly quotation mark. Use straight quotation marks (' or ") around a string.`;
  }
  const [found, text] = APOSTROPHE_IN_STRING.exec(line.replace(/\s\/\/.*/, '')) ?? [];
  return (
    found &&
    `The apostrophe in ${found} ends the string too early. Use double quotation marks instead: "${text}".`
  );
}
