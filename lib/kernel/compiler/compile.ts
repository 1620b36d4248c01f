// Undocumented: This file relies on oxc's deprecated `moduleRunnerTransformSync`.
import MagicString from 'magic-string';
import { type Node, parseSync, Visitor, type Span, type StaticImport } from 'oxc-parser';
import { moduleRunnerTransformSync, transformSync } from 'oxc-transform';
import { boundNames, type DeclaredName, declaredNames, named, shareNames, wordsOf } from './names';
import { CellSyntaxError } from './syntax-error';

/** A cell as JavaScript. It is plain data, so one process can compile it and another can run it. */
export interface CompiledCell {
  /** The body of a strict async function. It calls helpers such as `$import`, which `run.ts` provides. */
  code: string;
  /** The names that the cell declares at its top level, which later cells can use. */
  names: DeclaredName[];
  /** Source map from `code` to the cell. */
  map: object;
}

/**
 * Compiles a TypeScript cell to JavaScript, without checking its types. Imports become calls, and
 * further calls pass the cell's names and the value of its last expression to the kernel.
 *
 * @throws SyntaxError with the line in its message, if the text isn't TypeScript.
 */
export function compileCell(source: string): CompiledCell {
  const { program, module, errors } = parseSync('cell.ts', source, { sourceType: 'module' });
  throwFirstError(errors, source);
  const namesOf = (statement: Node): DeclaredName[] =>
    module.staticImports
      .find(({ start }) => start === statement.start)
      ?.entries.map(({ localName, isType }) => named(localName.value, isType ? 'type' : 'const')) ??
    declaredNames(statement);
  const names = program.body.flatMap(namesOf);
  const variables = new Set(names.filter(({ kind }) => kind === 'let').map(({ name }) => name));
  const mayBeVariable = ({ type, start, end }: Node): boolean =>
    type !== 'MemberExpression' &&
    [...wordsOf(source.slice(start, end))].some((word) => variables.has(word));

  const text = new MagicString(source);
  const wrap = (call: string, { start, end }: Span) =>
    void text.appendRight(start, ` ${call}((`).appendLeft(end, '))');
  const last = program.body.at(-1);
  if (last?.type === 'ExpressionStatement') wrap('$result', last.expression);
  const rejectUnsupported = (part: Span) =>
    throwFirstError(
      [{ message: "Node can't run decorators or `accessor` yet", labels: [part] }],
      source,
    );
  const reportEachRound = ({ left, body }: { left: Node; body: Node }): void => {
    if (mayBeVariable(left)) text.appendRight(body.start, 'if ($assigned(false)); else ');
  };
  const endStatement = ({ end }: Span): void => {
    if (source[end - 1] !== ';') text.appendLeft(end, ';');
  };
  new Visitor({
    // `$assigned` tells earlier cells that one of this cell's variables may have a new value.
    AssignmentExpression: (node) => mayBeVariable(node.left) && wrap('$assigned', node),
    UpdateExpression: (node) => mayBeVariable(node.argument) && wrap('$assigned', node),
    // Without a semicolon, a next line that begins with a bracket would continue that call.
    'ExpressionStatement:exit': endStatement,
    'BlockStatement:exit': ({ body }) => body.forEach(endStatement),
    'SwitchCase:exit': ({ consequent }) => consequent.forEach(endStatement),
    ForInStatement: reportEachRound,
    // `$resume` throws in a stopped cell, so the cell can't continue after an `await` or in a `catch`.
    AwaitExpression: (awaited) => wrap('$resume()', awaited),
    CatchClause({ param, body }) {
      if (!param) text.appendLeft(body.start, '($e) ');
      const error = param ? boundNames(param)[0] : '$e';
      text.appendLeft(body.start + 1, `$resume()(${error});`);
    },
    ForOfStatement(loop) {
      reportEachRound(loop);
      if (loop.await) wrap('$each', loop.right);
    },
    Decorator: rejectUnsupported,
    AccessorProperty: rejectUnsupported,
  }).visit(program);
  const calls = [...module.dynamicImports, ...module.importMetas];
  for (const { start } of calls) text.appendRight(start, '$'); // `$import('m')`, `$import.meta`
  for (const each of module.staticImports) {
    const lines = source.slice(each.start, each.end).replace(/[^\n]+/g, '');
    text.update(each.start, each.end, importCall(each) + lines);
  }
  for (const statement of program.body) {
    if (!/^(TS)?Export/.test(statement.type)) continue;
    // The keyword `export` is removed, but the declaration after it stays.
    const kept = 'declaration' in statement && statement.declaration;
    text.remove(statement.start, kept ? kept.start : statement.end);
  }
  for (const statement of program.body) shareNames(text, statement, namesOf(statement));
  return { ...withoutTypes(text.toString()), names };
}

/** Compiles a TypeScript file that a cell imports, and returns its code and source maps. */
export function compileModule(source: string, file: string): { code: string; maps: object[] } {
  const js = withoutTypes(source, `${file}, `);
  const { code, map } = moduleRunnerTransformSync('module.js', js.code, { sourcemap: true });
  return { code, maps: [map!, js.map] };
}

/** Returns whether a console should run the text, wait for another line, or show its error. */
export function completenessOf(source: string): 'complete' | 'incomplete' | 'invalid' {
  const [error] = parseSync('cell.ts', source, { sourceType: 'module' }).errors;
  if (!error) return 'complete';
  const rest = source.slice(error.labels[0]?.start);
  // Template literals and block comments are the only tokens that can continue on the next line.
  const isOpenToken = error.message.startsWith('Unterminated') && /^(`|\}|\/\*)/.test(rest);
  return rest === '' || isOpenToken ? 'incomplete' : 'invalid';
}

function withoutTypes(source: string, file = ''): { code: string; map: object } {
  const { code, map, errors } = transformSync('cell.ts', source, {
    sourceType: 'module',
    target: 'es2022',
    helpers: { mode: 'External' as never }, // Its type is a const enum, which can't be imported.
    sourcemap: true,
  });
  throwFirstError(errors, source, file);
  return { code, map: map! };
}

function throwFirstError(
  [error]: { message: string; labels: Span[] }[],
  source: string,
  file = '',
): void {
  if (!error) return;
  throw new CellSyntaxError(error.message, source, error.labels[0]?.start ?? source.length, file);
}

/** Rewrites `import a, { b as c } from 'm'` as `const { "default": a } = await $import("m"), …`. */
function importCall({ entries, moduleRequest }: StaticImport): string {
  const call = `await $import(${JSON.stringify(moduleRequest.value)})`;
  if (entries.length === 0) return `${call};`;
  const values = entries.filter(({ isType }) => !isType);
  const constants = values.map(({ importName, localName }) => {
    const isAll = (importName.kind as string) === 'NamespaceObject';
    const part = `{ ${JSON.stringify(importName.name ?? 'default')}: ${localName.value} }`;
    return `${isAll ? localName.value : part} = ${call}`;
  });
  return constants.length > 0 ? `const ${constants.join(', ')};` : '';
}
