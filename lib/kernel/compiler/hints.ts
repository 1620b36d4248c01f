// Adds advice to the compiler's type errors.
// Undocumented: This file relies on the wording of TypeScript's messages.

const ADD_AWAIT =
  "The value is a promise. Did you forget to use 'await' on the call that returned it?";

/** Matches each type that a message quotes, and captures something if that type is a promise or a spread copy of one. */
const QUOTED_TYPE = /\b(?:types?|and) '((?:[\w"]+ \| )*Promise<|\{[^']* then<)?/gi;
/** In these errors, either of the two types can be the promise. In the others, the value's type comes first. */
const COMPARISON = /^Operator |have no overlap|is not comparable/;
/** These errors quote a promise's type, but concern a misspelling, an annotation or a callback. */
const OTHER_CAUSE = /Did you mean|^Generic type|from the return type of this signature/;
/** TypeScript's codes for an arithmetic operand that isn't a number. These errors quote no type. */
const ARITHMETIC = [2356, 2362, 2363];

/**
 * Adds hints, such as "Did you forget to use 'await'?", to a type error's first line. The compiler's
 * other related messages, such as "'a' is declared here.", mean nothing without their locations.
 *
 * @param operand the compiler's description of the name that `operandOffset` has found
 */
export function withHints(message: string, related: string[], operand = ''): string {
  const hints = new Set(related.filter((text) => text.endsWith('?') && !message.includes(text)));
  // The compiler has its own hint only if `await` would fix the whole error, which `null` often prevents.
  const hasAdvice = [message, ...related].some(
    (text) => text.includes("'await'") || OTHER_CAUSE.test(text),
  );
  if (!hasAdvice && (usesPromiseAsValue(message) || operand.includes('Promise<')))
    hints.add(ADD_AWAIT);
  return message.replace(/.*/, (firstLine) => [firstLine, ...hints].join(' '));
}

function usesPromiseAsValue(message: string): boolean {
  // The further lines usually compare parts of two types, such as the results of two functions.
  const lines = message.split('\n').filter((line, i) => i === 0 || /^\s*Argument of/.test(line));
  return lines.some((line) => {
    const [first, second] = [...line.matchAll(QUOTED_TYPE)].map(([, promise]) => Boolean(promise));
    return COMPARISON.test(line) ? first || second : first && !second;
  });
}

/**
 * If an error is about an arithmetic operand, returns the offset of the name that determines the
 * operand's type, such as `read` in `account.read() - 50`.
 *
 * @param text the code from the error's position onwards
 */
export function operandOffset(code: number, text: string): number | undefined {
  return ARITHMETIC.includes(code)
    ? /^(?:[\w$]+[?!]?\.)*(?=[\w$])/.exec(text)?.[0].length
    : undefined;
}
