// Undocumented: This file relies on the wording of TypeScript's messages.
const ADD_AWAIT =
  "The value is a promise. Did you forget to use 'await' on the call that returned it?";
/** Matches each type that a message quotes, and captures something if it is a promise or a spread copy of one. */
const QUOTED_TYPE = /\b(?:types?|and) '((?:[\w"]+ \| )*Promise<|\{[^']* then<)?/gi;
/** Such an error already has the hint, or concerns a misspelling, an annotation, a callback or an array of promises. */
const NEEDS_NO_HINT =
  /'await'|Did you mean|^Generic type|of this signature|of type '(\(|TimerHandler)|'Promise<[^']*>\[\]'/;

/**
 * Adds hints, such as "Did you forget to use 'await'?", to a type error's first line. The compiler's
 * other related messages, such as "'a' is declared here.", mean nothing without their locations.
 *
 * @param operand the compiler's description of the name that `operandOffset` has found
 */
export function withHints(message: string, related: string[], operand = ''): string {
  const hints = new Set(related.filter((text) => text.endsWith('?') && !message.includes(text)));
  // The further lines usually compare parts of two types, such as the results of two functions.
  const lines = message.split('\n').filter((line, i) => i === 0 || /^\s*Argument of/.test(line));
  const isPromise = lines.some(usesPromiseAsValue) || /^[^{]*(: |=> )Promise</.test(operand);
  if (isPromise && !NEEDS_NO_HINT.test([message, ...related].join())) hints.add(ADD_AWAIT);
  return message.replace(/.*/, (firstLine) => [firstLine, ...hints].join(' '));
}

/** A message quotes the value's type before the expected type, unless it compares two values. */
function usesPromiseAsValue(line: string): boolean {
  const [first, second] = [...line.matchAll(QUOTED_TYPE)].map(([, promise]) => Boolean(promise));
  return /^Operator|no overlap|not comparable/.test(line) ? first || second : first && !second;
}

/** An error about arithmetic quotes no type, so this finds the operand's name, such as `read` in `db.read() - 50`. */
export function operandOffset(message: string, codeFromError: string): number | undefined {
  if (!/ arithmetic opera/.test(message)) return undefined;
  return /^(?:[\w$]+[?!]?\.)*(?=[\w$])/.exec(codeFromError)?.[0].length;
}
