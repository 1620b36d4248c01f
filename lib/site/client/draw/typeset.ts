const CLOSING: Record<string, string> = { "'": '’', '&#39;': '’', '"': '”', '&quot;': '”' };

const MARKUP = /<(?<tag>code|pre|style)\b.*?<\/\k<tag>>|<[^>]+>/;
const STRING_LITERAL = /(?<![\w)]|<\/\w+>)(?:'|&#39;)[^<]*?(?:'|&#39;)(?!\w)/;
/** A quotation can begin after a space, a bracket or an opening tag, or at the start of the text. */
const WORD_START = /(?<=^|[\s([]|<(?!wbr)\w[^<>]*>)/.source;
const OPENING_DOUBLE = String.raw`(?:"|&quot;)(?=\w)|${WORD_START}(?:"|&quot;)(?=(?:<[^>]+>)*[^\s<])`;
const OPENING_SINGLE = String.raw`${WORD_START}(?:'|&#39;)(?=<\w)`;
const QUOTE = `(?=["'&])(?:(${OPENING_DOUBLE})|(${OPENING_SINGLE})|["']|&quot;|&#39;)`;
const PARTS = new RegExp(`${MARKUP.source}|${STRING_LITERAL.source}|${QUOTE}`, 'gs');

/**
 * Returns HTML with curly quotation marks and apostrophes, except in code, styles and string
 * literals. It also turns a table's empty corner into a plain cell, because that isn't a heading.
 */
export function typeset(html: string): string {
  return html
    .replace(PARTS, (part, _tag, opensDouble, opensSingle) => {
      if (opensDouble) return '“';
      return opensSingle ? '‘' : (CLOSING[part] ?? part);
    })
    .replace(/<th\b([^>]*)><\/th>/g, '<td$1></td>');
}
