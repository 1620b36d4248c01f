// The search path redirects `now()` to the simulated clock, but it has no effect on keywords such
// as CURRENT_TIMESTAMP. This file rewrites those keywords as calls of our functions.
import type { ScanToken } from 'libpg-query';
import { bodyOf } from './effects';
import {
  applyEdits,
  type Edit,
  type ParsedStatement,
  quoteLiteral,
  tokensOf,
  walk,
} from './parser';
import { SCHEMA } from './sql';

export const KEYWORDS = ['current_timestamp', 'localtimestamp', 'current_date'];

/** Rewrites the keywords in a query, including those in the bodies of functions and DO blocks. */
export function withSimulatedTime(sql: string, statements: ParsedStatement[]): string {
  const expressions = new Set<number>();
  const bodies = new Map<number, string>();
  for (const statement of statements) {
    walk(statement.tree, (name, node) => {
      if (name === 'SQLValueFunction') expressions.add(node.location);
    });
    const body = bodyOf(statement);
    if (body && /^(plpg)?sql$/.test(body.language)) bodies.set(body.start, body.code);
  }
  const edits = tokensOf(sql).flatMap((token, index, tokens) => {
    const body = bodies.get(token.start);
    if (body !== undefined) return { ...token, text: quoteLiteral(rewriteBody(body)) };
    return expressions.has(token.start) ? keywordEdits(tokens, index) : [];
  });
  return applyEdits(sql, edits);
}

/**
 * The parser of PL/pgSQL reports no positions, so a body is rewritten token by token. The keywords
 * are reserved, which means that they are only names after AS or a dot.
 */
function rewriteBody(code: string): string {
  const edits = tokensOf(code).flatMap((token, index, tokens) => {
    const previous = tokens[index - 1]?.text.toLowerCase();
    const [, quote, nested] = /^(\$[^$]*\$)(.*)\1$/s.exec(token.text) ?? [];
    if (quote && ['as', 'do', 'execute'].includes(previous)) {
      return { ...token, text: quote + rewriteBody(nested) + quote };
    }
    return previous === 'as' || previous === '.' ? [] : keywordEdits(tokens, index);
  });
  return applyEdits(code, edits);
}

function keywordEdits(tokens: ScanToken[], index: number): Edit[] {
  const [keyword, open, precision, close] = tokens.slice(index, index + 4);
  const name = keyword.text.toLowerCase();
  if (!KEYWORDS.includes(name)) return [];
  const call = `${SCHEMA}."${name}"()`;
  if (open?.text !== '(' || close?.text !== ')') return [{ ...keyword, text: call }];
  const type = name === 'localtimestamp' ? 'timestamp' : 'timestamptz';
  const text = `CAST(${call} AS ${type}(${precision.text}))`;
  return [{ start: keyword.start, end: close.end, text }];
}
