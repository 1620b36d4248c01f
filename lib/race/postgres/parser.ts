// Wraps PostgreSQL's own parser and scanner. All positions are counted in bytes of UTF-8.
import type { Node, ScanToken } from 'libpg-query';

let library: typeof import('libpg-query');

/** Loads the parser. It is a WebAssembly module, so only a search that needs it should pay for it. */
export async function loadParser(): Promise<void> {
  library ??= require('libpg-query');
  await library.loadModule();
}

export interface ParsedStatement {
  /** The name of the tree's root, such as `SelectStmt`. */
  type: string;
  tree: Node;
  text: string;
  /** Where the statement starts in the query. The positions in `tree` refer to the whole query. */
  start: number;
}

/** Returns the statements of a query, or `undefined` if it has a syntax error. */
export function parseSql(sql: string): ParsedStatement[] | undefined {
  if (sql.trim() === '') return [];
  const bytes = Buffer.from(sql);
  return attempt(() => library.parseSync(sql).stmts ?? [])?.map(
    ({ stmt, stmt_location: start = 0, stmt_len: length }) => ({
      type: Object.keys(stmt!)[0],
      tree: stmt!,
      text: bytes.toString('utf8', start, length ? start + length : undefined),
      start,
    }),
  );
}

/** Returns the parser's message for a query that `parseSql` couldn't parse. */
export function syntaxErrorOf(sql: string): string | undefined {
  try {
    library.parseSync(sql);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Parses the PL/pgSQL body of a `CREATE FUNCTION` or `DO` statement, if that is possible. */
export function parsePlPgSql(statement: string): object | undefined {
  return attempt(() => library.parsePlPgSQLSync(statement));
}

/** Returns the tokens of SQL or PL/pgSQL code, without its comments. */
export function tokensOf(code: string): ScanToken[] {
  const tokens = attempt(() => library.scanSync(code).tokens) ?? [];
  return tokens.filter(({ tokenName }) => !tokenName.endsWith('_COMMENT'));
}

/** Calls `visit` for every object in a tree, with the name of the field that holds the object. */
export function walk(tree: object, visit: (name: string, node: any) => void): void {
  for (const [name, child] of Object.entries(tree)) {
    if (typeof child !== 'object' || child === null) continue;
    visit(name, child);
    walk(child, visit);
  }
}

/** Returns the parts of a qualified name, such as `pg_catalog` and `now`. */
export function namesOf(parts: Node[] = []): string[] {
  return parts.map((part) => ('String' in part ? (part.String.sval ?? '') : '*'));
}

export interface Edit {
  start: number;
  end: number;
  text: string;
}

/** Replaces parts of some code. The edits must be in order and must not overlap. */
export function applyEdits(code: string, edits: Edit[]): string {
  const bytes = Buffer.from(code);
  let result = '';
  let position = 0;
  for (const { start, end, text } of edits) {
    result += bytes.toString('utf8', position, start) + text;
    position = end;
  }
  return result + bytes.toString('utf8', position);
}

/** Returns a text as an SQL string literal. */
export function quoteLiteral(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

function attempt<Value>(parse: () => Value): Value | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
