// Judges, from its text, a statement that failed in the rehearsal but may succeed in the real reset.
import type { ParsedStatement } from './parser';

const ONLY_ADDS = /^(Insert|Select|Create\w*|View|AlterEnum|Comment|Grant|ConstraintsSet)Stmt$/;
const DESTROYS = /\b(DELETE\s+FROM|UPDATE\b[^;]*\bSET|MERGE|TRUNCATE|DROP|EXECUTE(?! FUNCTION))\b/i;
const LISTS_TABLES = /\b(pg_tables|pg_class|information_schema\.tables)\b/i;

/** These statements may refuse to run in a transaction, as CREATE INDEX CONCURRENTLY does. */
export function affectsNoRow({ type, tree }: ParsedStatement): boolean {
  if ('DropStmt' in tree) return tree.DropStmt.removeType === 'OBJECT_INDEX';
  return /^(Index|Reindex|VariableSet|Discard)Stmt$/.test(type);
}

/** @param code the statement's text, and that of the stored code that it can reach */
export function mayLoseRows(statement: ParsedStatement, code: string): boolean {
  if (affectsNoRow(statement)) return false;
  return !ONLY_ADDS.test(statement.type) || DESTROYS.test(code);
}

/** Returns whether some code deletes or overwrites the rows of this table by name, or in a loop over all tables. */
export function namesAsTarget(code: string, table: string): boolean {
  if (LISTS_TABLES.test(code) && /\b(DELETE FROM|TRUNCATE|DROP TABLE)\b/i.test(code)) return true;
  const name = `(?<!\\w)${table.replace(/\W/g, '\\$&')}(?!\\w)`;
  const single = '(DELETE\\s+FROM|UPDATE|MERGE\\s+INTO)\\s+(ONLY\\s+)?(\\S+\\.)?"?';
  const several = '(TRUNCATE|DROP\\s+TABLE)\\b[^;]*';
  return new RegExp(`\\b(${single}|${several})${name}`, 'i').test(code);
}
