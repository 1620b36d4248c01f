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

/**
 * Removes the comments from code, but keeps their line breaks so that line numbers stay the same.
 * The extension's `code.mjs` has a copy of this function, and `shared-rules.unit.test.ts` tests both.
 */
export function withoutComments(source: string): string {
  return source.replace(STRING_OR_COMMENT, (text) =>
    text.startsWith('/') ? text.replace(/.+/g, '') : text,
  );
}
