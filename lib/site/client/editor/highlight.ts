// Highlights code, in the same way before and after the editor has loaded.
import { highlightTree, tagHighlighter, tags } from '@lezer/highlight';
import { parser } from '@lezer/javascript';
import escape from 'lodash/escape';
import type { Span } from '../types/messages';

interface Highlight extends Span {
  className: string;
}

export const SYNTAX = tagHighlighter([
  { tag: tags.comment, class: 'comment' },
  { tag: tags.keyword, class: 'keyword' },
  { tag: tags.string, class: 'string' },
]);

const typescript = parser.configure({ dialect: 'ts' });

/**
 * Returns code as HTML with syntax highlighting.
 *
 * @param invites whether to also highlight the values that the reader is asked to change
 */
export function highlightedHtml(code: string, invites = true): string {
  const classes = Array<string>(code.length).fill('');
  highlightTree(typescript.parse(code), SYNTAX, (from, to, name) => classes.fill(name, from, to));
  for (const { from, to, className } of invites ? courseHighlights(code) : clientLetters(code)) {
    for (let i = from; i < to; i += 1) classes[i] += ` ${className}`;
  }
  let html = '';
  for (let from = 0, to = 1; to <= code.length; to += 1) {
    if (classes[to] === classes[from]) continue;
    const text = escape(code.slice(from, to));
    html += classes[from] ? `<span class="${classes[from].trim()}">${text}</span>` : text;
    from = to;
  }
  return html;
}

/**
 * Returns the highlights that are specific to the course: the clients' letters in an ordering, and
 * the code that the reader is asked to change.
 */
export function courseHighlights(code: string): Highlight[] {
  const turns = [...invitations(code), ...spansOf(code, /notAttempted\(\)/g)];
  return [...clientLetters(code), ...turns.map((span) => ({ ...span, className: 'turn' }))];
}

function clientLetters(code: string): Highlight[] {
  const spans = spansOf(code, /(?<='[A-CP]*)(A+|B+|C+)(?=[A-CP]*')/g);
  return spans.map((span) => ({ ...span, className: code[span.from] }));
}

/** `// Change …` asks for a change in its own line or the next. This finds what to change there. */
function invitations(code: string): Span[] {
  return [...code.matchAll(/^(.*)\/\/.*\bChange (?:(\S+) to)?.*\n(.*)/gm)].flatMap((found) => {
    const [whole, before, named, next] = found;
    const [line, start] = before.trim() ? [before, 0] : [next, whole.length - next.length];
    const value =
      (line.includes(named) && named) ||
      /(?<== )[^;]+(?=;$)/.exec(line)?.[0] ||
      /(?<!['\w,])\d[\d_]*/.exec(line)?.[0] ||
      line.match(/'[^']*'/g)?.at(-1);
    if (!value) return [];
    const from = found.index + start + line.indexOf(value);
    return { from, to: from + value.length };
  });
}

function spansOf(code: string, pattern: RegExp): Span[] {
  return [...code.matchAll(pattern)].map(({ index, 0: text }) => ({
    from: index,
    to: index + text.length,
  }));
}
