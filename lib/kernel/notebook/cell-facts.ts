// Describes what a cell defines and what it refers to, including types, without running it.
import memoize from 'lodash/memoize';
import takeWhile from 'lodash/takeWhile';
import { type Node, parseSync, type Program, type StaticImport, Visitor } from 'oxc-parser';
import { compileCell } from '../compiler/compile';
import { boundNames, declaredNames, wordsOf } from '../compiler/names';
import { guessDeclaredNames, outlineOf } from '../compiler/outline';

/** A value or a type that a cell declares or imports. */
export interface Definition {
  name: string;
  /** Identifies what is imported. It is equal in all cells that import the same thing. */
  imported?: string;
  /** Other cells may change the value, as they may change a `let`, an array or a server's data. */
  isMutable: boolean;
  /** The names that the declaration refers to, and that a user of this name may therefore reach. */
  refersTo: string[];
}

export interface CellFacts {
  definitions: Definition[];
  /** The values and types that the cell refers to without declaring them. */
  uses: string[];
  /** The text of the cell's import statements. */
  imports: string;
  /** The cell only defines functions, classes and types, so running it changes no value. */
  isDeferred: boolean;
}

/**
 * Returns the facts about a cell. If it is half-typed, only the names that it defines are guessed.
 * Most cells are unchanged between two requests, so each text is parsed only once.
 */
export const factsOf: (source: string) => CellFacts = memoize((source: string) => {
  try {
    return factsOfValidCell(source);
  } catch {
    const definitions = guessDeclaredNames(source).map((name): Definition => {
      return { name, isMutable: false, refersTo: [] };
    });
    return { definitions, uses: [], imports: '', isDeferred: true };
  }
});

function factsOfValidCell(source: string): CellFacts {
  const compiled = compileCell(source);
  const { uses: values, isDeferred } = outlineOf(source, compiled);
  const { program, module } = parseSync('cell.ts', source, { sourceType: 'module' });
  const own = compiled.names.map(({ name }) => name);
  const uses = [...values, ...namesInTypes(program)].filter((name) => !own.includes(name));
  const declarations = program.body.flatMap((statement): Definition[] => {
    const words = wordsOf(source.slice(statement.start, statement.end));
    const refersTo = [...own, ...uses].filter((name) => words.has(name));
    const mutable = mutableNames(statement);
    return declaredNames(statement).map(({ name }) => {
      return { name, isMutable: mutable.includes(name), refersTo };
    });
  });
  return {
    definitions: [...module.staticImports.flatMap(importedBy), ...declarations],
    uses,
    imports: module.staticImports.map(({ start, end }) => source.slice(start, end)).join('\n'),
    isDeferred,
  };
}

function importedBy({ entries, moduleRequest }: StaticImport): Definition[] {
  return entries.map(({ localName, importName, isType }) => ({
    name: localName.value,
    imported: JSON.stringify([moduleRequest.value, importName.name ?? importName.kind, isType]),
    isMutable: false,
    refersTo: [],
  }));
}

const IMMUTABLE = /^(Literal|TemplateLiteral|(Arrow)?FunctionExpression|ClassExpression)$/;

function mutableNames(node: Node | null): string[] {
  if (node?.type === 'ExportNamedDeclaration') return mutableNames(node.declaration);
  if (node?.type !== 'VariableDeclaration') return [];
  return node.declarations
    .filter(({ init }) => node.kind !== 'const' || !IMMUTABLE.test(init?.type ?? ''))
    .flatMap(({ id }) => boundNames(id));
}

/** Returns the names that occur in types, such as `Ending` in `const ending: Ending`. */
function namesInTypes(program: Program): string[] {
  const names = new Set<string>();
  const parameters = new Set<string>();
  const add = (node: Node): void => {
    if (node.type === 'Identifier') names.add(node.name);
    if (node.type === 'TSQualifiedName') add(node.left);
    if (node.type === 'MemberExpression') add(node.object);
  };
  new Visitor({
    TSTypeReference: ({ typeName }) => add(typeName),
    TSTypeQuery: ({ exprName }) => add(exprName),
    TSClassImplements: ({ expression }) => add(expression),
    TSInterfaceHeritage: ({ expression }) => add(expression),
    TSTypeParameter: ({ name }) => parameters.add(name.name),
  }).visit(program);
  return [...names].filter((name) => !parameters.has(name));
}

/** Returns the names that the cells above a cell define. If the cell isn't among `code`, all cells count. */
export function namesAbove(cellId: string | undefined, code: Map<string, string>): string[] {
  const above = takeWhile([...code], ([id]) => id !== cellId);
  return above.flatMap(([, source]) => factsOf(source).definitions.map(({ name }) => name));
}
