// Finds the values that a cell's definitions refer to. Like `names.ts`, it accepts the syntax trees of
// both the kernel's parser and the pages' parser.
import type * as acorn from 'acorn';
import { analyze } from 'eslint-scope';
import type * as oxc from 'oxc-parser';

type Node = oxc.Node | acorn.AnyNode;

/** A value that a cell declares or imports at its top level. */
export interface Binding {
  name: string;
  /** The names that its definition refers to, apart from the definition's local variables. */
  reads: { name: string; isInFunction: boolean }[];
  /** The value is a function or a class, which reads no name until it is called. */
  isDeferred: boolean;
  /** The code of a function, a literal constant or an import. Repeating that code changes nothing. */
  repeatableCode?: string;
}

export interface References {
  /** The names that the cell refers to without declaring them. */
  uses: string[];
  bindings?: Binding[];
}

/** @param code the cell as JavaScript, from which the program was parsed with ranges */
export function referencesOf(program: oxc.Program | acorn.Program, code: string): References {
  // All these packages describe an ESTree, but each has its own types for it.
  const tree = program as unknown as Parameters<typeof analyze>[0];
  const { through, childScopes } = analyze(tree, {
    ecmaVersion: 2022,
    sourceType: 'module',
  }).globalScope!;
  const [{ variables }] = childScopes;
  const all = [...through, ...variables.flatMap(({ references }) => references)];
  const bindings = variables.map(({ name, defs: [definition] }): Binding => {
    const { node, parent } = definition as unknown as { node: Node; parent?: Node };
    const reads = all
      .filter(
        ({ init, identifier: { range } }) =>
          !init && range![0] >= node.start && range![1] <= node.end,
      )
      .map(({ identifier, from }) => ({
        name: identifier.name,
        isInFunction: from.variableScope.type !== 'module',
      }));
    const text = code.slice(node.start, node.end);
    return {
      name,
      reads,
      isDeferred: isDeferred(node),
      repeatableCode: ifRepeatable(text, node, parent),
    };
  });
  return { uses: [...new Set(through.map(({ identifier }) => identifier.name))], bindings };
}

function ifRepeatable(text: string, node: Node, parent?: Node): string | undefined {
  if (parent?.type === 'ImportDeclaration') return `${text} from ${parent.source.value}`;
  if (parent?.type === 'VariableDeclaration' && parent.kind !== 'const') return undefined;
  const isLiteral = node.type === 'VariableDeclarator' && node.init?.type === 'Literal';
  return isLiteral || isDeferred(node) ? text : undefined;
}

/** Returns whether a statement only defines functions and classes, so that running it reads no name. */
export function isDeferred(node: Node): boolean {
  switch (node.type) {
    case 'ImportDeclaration':
    case 'FunctionDeclaration':
    case 'EmptyStatement':
      return true;
    case 'ExportNamedDeclaration':
      return !node.declaration || isDeferred(node.declaration);
    case 'ClassDeclaration':
      return (
        !node.superClass && node.body.body.every((member) => 'static' in member && !member.static)
      );
    case 'VariableDeclaration':
      return node.declarations.every(isDeferred);
    case 'VariableDeclarator':
      return node.init?.type.endsWith('FunctionExpression') ?? false;
    default:
      return false;
  }
}
