import type * as lezer from '@lezer/javascript';
import { withoutComments } from './comments';

/** This is the parser of the pages' editor, because the kernel's own parser doesn't run in a browser. */
type Parser = typeof lezer.parser;

/** Captures the inside of the last braces, if they may begin a statement and contain no statements. */
const LAST_BRACES = /(?:^|[;}\n])[^\S\n]*\{([^;{}]*)\};?$/;
/** Matches the beginning of `balance`, `balance, token` and `balance: 100`. */
const FIRST_PROPERTY = /^\s*[\w$]+\s*([,:]|$)/;

/**
 * Returns advice, in Markdown, if a cell ends with a block that was probably meant as an object.
 * A browser's console displays `{ balance }` as an object, so learners expect a cell to do the same.
 *
 * @param loadParser is called only if the cell ends with such braces, because loading would delay the kernel's start
 */
export function adviceOnBareObject(source: string, loadParser: () => Parser): string | undefined {
  const code = withoutComments(source).trim();
  const inside = LAST_BRACES.exec(code)?.[1];
  if (!inside || !FIRST_PROPERTY.test(inside)) return undefined;
  if (!endsWithBlock(code, loadParser())) return undefined;
  return 'TypeScript reads the braces at the end of this cell as a block of statements. To display an object, put it in parentheses, as in `({ balance, token })`.';
}

/** Returns whether the last braces are a statement of their own, unlike the body of a loop, for example. */
function endsWithBlock(code: string, parser: Parser): boolean {
  // The braces are emptied, because `{ balance: 1, token: 2 }` is a syntax error as a block.
  const emptied = `${code.slice(0, code.lastIndexOf('{'))}{}`;
  return parser.configure({ dialect: 'ts' }).parse(emptied).topNode.lastChild?.name === 'Block';
}
