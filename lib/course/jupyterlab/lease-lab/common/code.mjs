// Recognises checks and answers in a cell's code. It uses regular expressions, because the browser
// has no parser for TypeScript, and because a cell may be half-typed.

/**
 * @typedef {object} Call
 * @property {string} name a question's id such as `1.5`, a task's check such as `checkToken`, or a puzzle such as `awsDns`
 * @property {string} [argument] the variable that is passed to a question's check, unless that check is given a value directly
 */

// Strings are matched too, so that the slashes in 'redis://host' don't begin a comment.
const STRING = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\[^]|[^`\\])*`/;
// An escaped quotation mark is skipped. Otherwise, each such mark in an unclosed string would start
// another search for the string's end, which would take quadratic time.
const ESCAPED_QUOTE = /\\['"`]/;
const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/;
const STRING_OR_COMMENT = new RegExp(
  `${STRING.source}|${ESCAPED_QUOTE.source}|${COMMENT.source}`,
  'g',
);

const QUESTION =
  /\bcheck\(\s*['"`](\d+\.\d+)['"`]\s*,\s*(?:([\w$]+)\s*(?:[,)!]|as\b|satisfies\b))?/;
const TASK = /\bawait\s+(?:\w+\.)?(check[A-Z]\w*)\(\s*([\w$]+)?/;
const PUZZLE = /\bpuzzles\.(\w+)\(/;
const CALL = new RegExp([QUESTION, TASK, PUZZLE].map(({ source }) => source).join('|'), 'g');

/**
 * Removes the comments from code, but keeps their line breaks. This is a copy of the function in the
 * kernel's `comments.ts`, which the extension can't import. `shared-rules.unit.test.ts` tests both.
 *
 * @param {string} code
 */
export function withoutComments(code) {
  return code.replace(STRING_OR_COMMENT, (text) =>
    text.startsWith('/') ? text.replace(/.+/g, '') : text,
  );
}

/** @param {string} code */
export function isStub(code) {
  return withoutComments(code).includes('notAttempted()');
}

const CHALLENGE = /^\s*import\s*\{\s*(checkPredictions|checkFencedJob|checkLeaseLock)\b[^]*\b\1\(/;

/**
 * Returns whether a grade leaves a cell out. `grade/challenges.ts` has the same rule.
 *
 * @param {{ id?: string, source: string }} cell
 */
export function isChallenge({ id, source }) {
  return Boolean(id?.startsWith('ts-challenge-')) || CHALLENGE.test(source);
}

/**
 * Returns the last check in the first of these cells that has one, because a cell displays its last value.
 *
 * @param {string[]} cells @returns {Call | undefined}
 */
export function callIn(...cells) {
  for (const code of cells) {
    const call = [...withoutComments(code).matchAll(CALL)].at(-1);
    if (call) return { name: call[1] ?? call[3] ?? call[5], argument: call[2] };
  }
  return undefined;
}

/** Returns the variables that a cell passes to the checks of questions and tasks. @param {string} code */
export function answersCheckedIn(code) {
  return [...withoutComments(code).matchAll(CALL)].flatMap((call) => call[2] ?? call[4] ?? []);
}

/** Matches the list of names in an import, or in a declaration such as `const { a, b: c } =`. */
const BINDINGS = /\bimport\b([\w$\s,{}*]+)\bfrom\b|\b(?:const|let|var)\s*([{[][^=;()]*)=/g;
const INNERMOST_BRACKETS = /[{([][^{}()[\]]*[})\]]/g;

/** Returns whether a cell declares or imports a name at its top level. @param {string} code @param {string} name */
export function defines(code, name) {
  let text = code.replace(STRING_OR_COMMENT, ' ').replace(BINDINGS, (_, imported, pattern) => {
    // In `a as b` and `a: b`, only b is defined.
    const names = String(imported ?? pattern).replace(/[\w$]+\s*(:|\bas\b)/g, '');
    return (names.match(/[\w$]+/g) ?? []).map((each) => `const ${each};`).join('');
  });
  for (let before = ''; text !== before;) {
    [before, text] = [text, text.replace(INNERMOST_BRACKETS, ' ')];
  }
  const declaration = `\\b(?:(?:const|let|var|class)\\s+|function[\\s*]+)${name}(?![\\w$])`;
  return new RegExp(`${declaration}|,\\s*${name}\\s*[=:]`).test(text);
}
