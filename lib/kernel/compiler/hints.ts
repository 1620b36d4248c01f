// Adds hints to the compiler's type errors, both in the kernel and on the pages.
// Undocumented: This file relies on the wording of TypeScript's messages.

/** A type error, as the compiler reports it. */
interface CompilerError {
  /** TypeScript's number for this kind of error, such as 2304 for TS2304. */
  code: number;
  message: string;
  /** The compiler's further messages about the error, such as "'a' is declared here." */
  related: string[];
  /** For an error about arithmetic, this is the hover text of the name at `operandOffset`. */
  operand?: string;
}

/** An operand of arithmetic isn't a number. */
const ARITHMETIC_CODES = [2356, 2362, 2363];
/** Two values can't be combined or compared, as in `a + b`, `a === b` or a `switch`. */
const TWO_VALUE_CODES = [2365, 2367, 2678];
/** An annotation lacks its type arguments, as in `let reply: Promise`. */
const TYPE_ARGUMENT_CODES = [2314, 2707];

const ADD_AWAIT =
  "The value is a promise. Did you forget to use 'await' on the call that returned it?";

/** Returns an error's message, with any hints added to its first line. */
export function withHints(error: CompilerError): string {
  const { message, related } = error;
  // The compiler's hints are questions. Its other related messages mean nothing without their locations.
  const hints = new Set(related.filter((text) => text.endsWith('?') && !message.includes(text)));
  if (needsAwaitHint(error)) hints.add(ADD_AWAIT);
  return message.replace(/.*/, (firstLine) => [firstLine, ...hints].join(' '));
}

/**
 * The compiler suggests `await` only if that would fix the whole error. Many of the course's calls
 * return a promise of a value that may be `null`, so a learner often gets no hint from the compiler.
 */
function needsAwaitHint(error: CompilerError): boolean {
  if (mentions(error, /'await'/) || hasOtherCause(error)) return false;
  return quotesPromiseAsValue(error) || hasPromiseAsOperand(error);
}

/** These errors can quote a promise's type, but `await` wouldn't fix them. */
function hasOtherCause(error: CompilerError): boolean {
  const isMisspelling = mentions(error, /Did you mean/);
  const lacksTypeArguments = TYPE_ARGUMENT_CODES.includes(error.code);
  // In `update(async () => row)`, the callback mustn't be async.
  const isCallbackResult = mentions(error, /of this signature/);
  // In `setTimeout(db.read(), 10)`, the call has to be wrapped in a function.
  const expectsCallback = mentions(error, /of type '(\(|TimerHandler)/);
  const needsPromiseAll = mentions(error, /'Promise<[^']*>\[\]'/);
  return (
    isMisspelling || lacksTypeArguments || isCallbackResult || expectsCallback || needsPromiseAll
  );
}

function mentions({ message, related }: CompilerError, pattern: RegExp): boolean {
  return [message, ...related].some((text) => pattern.test(text));
}

function quotesPromiseAsValue({ code, message }: CompilerError): boolean {
  const [firstLine, ...details] = message.split('\n');
  if (TWO_VALUE_CODES.includes(code)) return quotedTypes(firstLine).some(isPromise);

  // An overloaded call reports its wrong argument in the details. The other details compare parts
  // of two types, such as the results of two functions, so they say nothing about a value.
  const wrongArguments = details.filter((line) => /^\s*Argument of/.test(line));
  return [firstLine, ...wrongArguments].some((line) => {
    const [actual = '', expected = ''] = quotedTypes(line);
    return isPromise(actual) && !isPromise(expected);
  });
}

/** Returns A and B for "Type 'A' is not assignable to type 'B'", and for "types 'A' and 'B'". */
function quotedTypes(line: string): string[] {
  return [...line.matchAll(/\b(?:types?|and) '([^']*)/gi)].map(([, type]) => type);
}

function isPromise(type: string): boolean {
  // This also matches a union, such as `0 | Promise<number>`.
  const namesPromise = /^([\w"]+ \| )*Promise</.test(type);
  // The type of `{ ...db.get() }` lists a promise's methods instead.
  const isSpreadPromise = /^\{.* then</.test(type);
  return namesPromise || isSpreadPromise;
}

/** The pattern stops at a brace, because an object whose methods return promises isn't a promise. */
function hasPromiseAsOperand({ operand = '' }: CompilerError): boolean {
  return /^[^{]*(: |=> )Promise</.test(operand);
}

/**
 * An error about arithmetic quotes no type, so the caller has to ask the compiler about the operand.
 * For such an error, this returns the offset of the name to ask about: `read` in `db.read() - 50`.
 *
 * @param sourceFromError the cell's text from the error's position onwards
 */
export function operandOffset(code: number, sourceFromError: string): number | undefined {
  if (!ARITHMETIC_CODES.includes(code)) return undefined;
  const qualifiers = /^(?:[\w$]+[?!]?\.)*(?=[\w$])/.exec(sourceFromError);
  return qualifiers?.[0].length;
}
