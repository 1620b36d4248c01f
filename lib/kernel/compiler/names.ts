// Finds the names that a cell declares. The kernel parses cells with oxc and the pages with acorn,
// and both parsers produce ESTree nodes, so the functions here accept the nodes of either.
import type * as acorn from 'acorn';
import type MagicString from 'magic-string';
import type * as oxc from 'oxc-parser';

/** A name that a cell declares at its top level. */
export interface DeclaredName {
  name: string;
  /** Later cells may assign to a `let`. A `type` doesn't exist at run time. */
  kind: 'const' | 'let' | 'type';
}

/** Returns a `DeclaredName`. */
export const named = (name: string, kind: DeclaredName['kind']): DeclaredName => ({ name, kind });

/** Returns the names that a statement declares, whether or not it exports them. Imports are left out. */
export function declaredNames(statement: oxc.Node | acorn.AnyNode): DeclaredName[] {
  switch (statement.type) {
    case 'ExportNamedDeclaration':
    case 'ExportDefaultDeclaration':
      return statement.declaration ? declaredNames(statement.declaration) : [];
    case 'VariableDeclaration': {
      const kind = statement.kind === 'let' || statement.kind === 'var' ? 'let' : 'const';
      return statement.declarations
        .flatMap(({ id }) => boundNames(id))
        .map((name) => named(name, kind));
    }
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
    case 'TSDeclareFunction':
    case 'TSEnumDeclaration':
    case 'TSImportEqualsDeclaration':
    case 'TSModuleDeclaration':
      return statement.id?.type === 'Identifier' ? [named(statement.id.name, 'const')] : [];
    case 'TSInterfaceDeclaration':
    case 'TSTypeAliasDeclaration':
      return [named(statement.id.name, 'type')];
    default:
      return [];
  }
}

/** Returns the names that a pattern binds. For `{ a, b: [c, ...d], e = 1 }`, they are a, c, d and e. */
export function boundNames(pattern: oxc.Node | acorn.AnyNode | null): string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap(boundNames);
    case 'Property':
      return boundNames(pattern.value);
    case 'ArrayPattern':
      return pattern.elements.flatMap(boundNames);
    case 'AssignmentPattern':
      return boundNames(pattern.left);
    case 'RestElement':
      return boundNames(pattern.argument);
    default:
      return []; // A hole in an array pattern, as in `[, b]`, binds nothing.
  }
}

/** Returns every word of a text that could be an identifier, including those in strings and comments. */
export const wordsOf = (text: string): Set<string> =>
  new Set(text.match(/[\p{ID_Start}$_][\p{ID_Continue}$]*/gu));

/** Returns the names that TypeScript's errors, or a `ReferenceError`, report as missing. */
export function missingNamesIn(error: string): string[] {
  const missing = /(?<=Cannot find name '|shorthand property ')[\w$]+|\b[\w$]+(?= is not defined)/g;
  return error.match(missing) ?? [];
}

/** Returns the statement that imports a name. It also works on a cell that can't be parsed. */
export function importOf(name: string, source: string): string | undefined {
  const statements: string[] = source.match(/^\s*import\b[^;'"]*['"].*?['"]/gm) ?? [];
  return statements.find((statement) => wordsOf(statement).has(name))?.trim();
}

/**
 * Makes a top-level statement share its names as soon as it has run, so that the functions of earlier
 * cells see them during the rest of the cell. A function declaration is hoisted, and is shared first.
 */
export function shareNames(
  text: MagicString,
  statement: oxc.Node | acorn.AnyNode,
  names: DeclaredName[],
): void {
  if (names.every(({ kind }) => kind === 'type')) return;
  const node = ('declaration' in statement && statement.declaration) || statement;
  if (node.type === 'FunctionDeclaration') text.prepend(declareCall(names));
  else text.appendLeft(statement.end, `;${declareCall(names)}`);
  if (node.type !== 'VariableDeclaration' || ('declare' in node && node.declare)) return;
  // `const a = 1, b = f()` becomes two statements, because `f` may read `a` or throw.
  for (const [index, { start }] of node.declarations.slice(1).entries()) {
    const { id, end } = node.declarations[index];
    const before = names.filter(({ name }) => boundNames(id).includes(name));
    const lines = text.original.slice(end, start).replace(/[^\n]+/g, '');
    text.update(end, start, `;${declareCall(before)}${lines}${node.kind} `);
  }
}

/**
 * Returns the statement that shares names with other cells. It passes a getter for each name,
 * and also a setter for a `let`, as in `$declare({ a: [() => a, ($v) => { a = $v }] });`.
 */
function declareCall(names: DeclaredName[]): string {
  const accessors = names.map(({ name, kind }) => {
    if (kind === 'type') return '';
    return `${name}: [() => ${name}${kind === 'let' ? `, ($v) => { ${name} = $v }` : ''}], `;
  });
  return `$declare({ ${accessors.join('')} });`;
}
