import { analyze } from 'eslint-scope';
import { parseSync, type Statement } from 'oxc-parser';
import { transformSync } from 'oxc-transform';
import type { CompiledCell } from './compile';

/** How a cell is connected to other cells. Types are left out, because they don't exist at run time. */
export interface Outline {
  declares: string[];
  /** The declared names that come from an `import`. */
  imports: string[];
  /** The names that the cell refers to without declaring them. */
  uses: string[];
  /** The cell only defines functions and classes, so it reads no name until they are called. */
  isDeferred: boolean;
}

/** Returns the names that a cell declares, imports and uses. */
export function outlineOf(source: string, { names }: CompiledCell): Outline {
  const { code } = transformSync('cell.ts', source, {
    sourceType: 'module',
    typescript: { onlyRemoveTypeImports: true },
  });
  const { program, module } = parseSync('cell.js', code, {
    sourceType: 'module',
    range: true,
    preserveParens: false,
  });
  // Both packages describe an ESTree, but each has its own type for it.
  const tree = program as unknown as Parameters<typeof analyze>[0];
  const { globalScope } = analyze(tree, { ecmaVersion: 2022, sourceType: 'module' });
  const imported = module.staticImports.flatMap(({ entries }) => entries);
  return {
    declares: names.filter(({ kind }) => kind !== 'type').map(({ name }) => name),
    imports: imported.map(({ localName }) => localName.value),
    uses: [...new Set(globalScope!.through.map(({ identifier }) => identifier.name))],
    isDeferred: program.body.every(isDeferred),
  };
}

/** Matches the name in a declaration that isn't indented, and so is probably at the top level. */
const DECLARED_NAME =
  /(?<=^(?:export )?(?:const|let|var|class|enum|(?:async )?function\*?) +)[\p{ID_Continue}$]+/gmu;

/** Finds the names that a cell was meant to declare when it can't be parsed. */
export function guessDeclaredNames(source: string): string[] {
  return source.match(DECLARED_NAME) ?? [];
}

function isDeferred(statement: Statement): boolean {
  switch (statement.type) {
    case 'ImportDeclaration':
    case 'FunctionDeclaration':
    case 'EmptyStatement':
      return true;
    case 'ExportNamedDeclaration':
      return !statement.declaration || isDeferred(statement.declaration);
    case 'ClassDeclaration':
      return (
        !statement.superClass &&
        statement.body.body.every((member) => 'static' in member && !member.static)
      );
    case 'VariableDeclaration':
      return statement.declarations.every(({ init }) => init?.type.endsWith('FunctionExpression'));
    default:
      return false;
  }
}
