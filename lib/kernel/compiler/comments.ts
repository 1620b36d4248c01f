const STRING_OR_COMMENT = /'[^'\n]*'|"[^"\n]*"|`[^`]*`|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

/**
 * Removes the comments from code, but keeps their line breaks so that line numbers stay the same.
 */
export function withoutComments(source: string): string {
  return source.replace(STRING_OR_COMMENT, (text) =>
    text.startsWith('/') ? text.replace(/.+/g, '') : text,
  );
}
