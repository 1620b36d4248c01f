import { parseSync } from 'oxc-parser';
import { transformSync } from 'oxc-transform';
import type { CompiledCell } from './compile';
import { isDeferred, type References, referencesOf } from './references';

/** How a cell is connected to other cells. Types are left out, because they don't exist at run time. */
export interface Outline extends References {
  declares: string[];
  /** The declared names that come from an `import`. */
  imports: string[];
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
  const imported = module.staticImports.flatMap(({ entries }) => entries);
  return {
    declares: names.filter(({ kind }) => kind !== 'type').map(({ name }) => name),
    imports: imported.map(({ localName }) => localName.value),
    ...referencesOf(program, code),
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
