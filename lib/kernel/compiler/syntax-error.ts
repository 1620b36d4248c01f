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
    const advice = adviceOnQuotes(source.split('\n')[before.length - 1], source[offset]);
    super(
      `${prefix}line ${before.length}: ${adviceOnCodeFence(source) ?? advice ?? parserMessage}`,
    );
    this.line = before.length;
    this.column = before.at(-1)!.length + 1;
  }
}

/** Returns advice for a cell with an error, if it has a code fence. A parser takes those backticks for strings. */
export function adviceOnCodeFence(source: string): string | undefined {
  if (!/^\s*```/m.test(withoutComments(source))) return undefined;
  return "This cell contains a Markdown code fence, which isn't TypeScript. Delete the three backticks before and after your code, and any language name that follows them.";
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
