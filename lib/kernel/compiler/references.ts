// Finds the values that a cell's definitions refer to. Like `names.ts`, it accepts the syntax trees of
// both the kernel's parser and the pages' parser.
import type * as acorn from 'acorn';
import { analyze, type Reference } from 'eslint-scope';
import type * as oxc from 'oxc-parser';

type Node = oxc.Node | acorn.AnyNode;

/** A value that a cell declares or imports at its top level. */
export interface Binding {
  name: string;
  /** The names that are read by its declaration, or by a statement of its cell that may modify it. */
  reads: { name: string; place: 'declaration' | 'function' | 'modification' }[];
  /** The value is a function or a class, which reads no name until it is called. */
  isDeferred: boolean;
  /** The code of a function, a literal constant or an import. Repeating that code changes nothing. */
  repeatableCode?: string;
}

export interface References {
  /** The names that the cell refers to without declaring them. */
  uses: string[];
  /** Those of them that it may modify, as in `a.b += 1` or `a.push(1)`. */
  modifies?: string[];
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
  const readsIn = (node: Node): Reference[] => all.filter((each) => !each.init && isIn(each, node));
  const statements = (program.body as Node[]).filter((each) => !isDeferred(each));
  const bindings = variables.map(({ name, references, defs: [definition] }): Binding => {
    const { node, parent } = definition as unknown as { node: Node; parent?: Node };
    const repeatableCode = ifRepeatable(code.slice(node.start, node.end), node, parent);
    const changes = references.filter(
      (each) => !repeatableCode && (isModified(each, code) || isAwaitedCall(each, code)),
    );
    const modifications = statements.filter((node) => changes.some((each) => isIn(each, node)));
    const reads: Binding['reads'] = readsIn(node).map(({ identifier, from }) => ({
      name: identifier.name,
      place: from.variableScope.type === 'module' ? 'declaration' : 'function',
    }));
    for (const { identifier } of modifications.flatMap(readsIn)) {
      if (identifier.name !== name) reads.push({ name: identifier.name, place: 'modification' });
    }
    return { name, reads, isDeferred: isDeferred(node), repeatableCode };
  });
  const modified = through.filter((each) => isModified(each, code));
  return { uses: namesOf(through), modifies: namesOf(modified), bindings };
}

function namesOf(references: Reference[]): string[] {
  return [...new Set(references.map(({ identifier }) => identifier.name))];
}

function isIn({ identifier: { range } }: Reference, { start, end }: Node): boolean {
  return range![0] >= start && range![1] <= end;
}

/** Matches what follows the name in an assignment such as `a.b += 1`, or in a call such as `a.push(1)`. */
const MODIFICATION =
  /^(\.[\w$]+|\[[^[\]]*\])*(\s*([-+*/]?=(?![=>])|\+\+|--)|\.(push|pop|shift|unshift|splice|sort|reverse|fill|set|add|delete|clear)\()/;

function isModified(reference: Reference, code: string): boolean {
  const rest = code.slice(reference.identifier.range![1]);
  return !reference.init && (reference.isWrite() || MODIFICATION.test(rest));
}

/** A call such as `await recording.send(…)` is how the lessons fill a recording or a database. */
function isAwaitedCall({ identifier: { range } }: Reference, code: string): boolean {
  return code.endsWith('await ', range![0]) && /^\.[\w$]+\(/.test(code.slice(range![1]));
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
