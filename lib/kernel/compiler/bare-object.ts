import { withoutComments } from './comments';

/** Captures the inside of a last statement that is in braces, and that has no statements of its own. */
const LAST_BRACES = /(?:^|;)\s*\{([^;{}]*)\};?$/;
/** Matches the beginning of `balance`, `balance, token` and `balance: 100`. */
const FIRST_PROPERTY = /^\s*[\w$]+\s*([,:]|$)/;

/**
 * Returns advice, in Markdown, if a cell ends with a block that was probably meant as an object.
 * A browser's console displays `{ balance }` as an object, so learners expect a cell to do the same.
 */
export function adviceOnBareObject(source: string): string | undefined {
  const inside = LAST_BRACES.exec(withoutComments(source).trim())?.[1];
  if (!inside || !FIRST_PROPERTY.test(inside)) return undefined;
  return 'TypeScript reads the braces at the end of this cell as a block of statements. To display an object, put it in parentheses, as in `({ balance, token })`.';
}
