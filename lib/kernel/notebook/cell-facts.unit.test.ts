// Covers what the kernel concludes from the text of cells, without running them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { factsOf, namesAbove } from './cell-facts';
import { graphOf } from './cell-graph';
import { compileCell, completenessOf } from '../compiler/compile';
import { importOf, wordsOf } from '../compiler/names';

test('definitions are found in any pattern, and guessed in a half-typed cell', () => {
  for (const [source, names] of [
    ['const { a, b: [, c, ...d], e = 1, ...f } = x;', 'a c d e f'],
    ['type A = 1; declare function b(): void; import c = X.y;', 'A b c'],
    ['export const a = (\nlet b\nvar  $é\nclass D\nenum E\n  const inner', 'a b $é D E'],
    ['function a(\nasync function b(\nfunction* c(', 'a b c'],
  ]) {
    assert.equal(
      factsOf(source)
        .definitions.map(({ name }) => name)
        .join(' '),
      names,
    );
  }
});

test('a variable is mutable unless it is a constant literal, function or class', () => {
  const { definitions } = factsOf(
    'const a = 1, b = `b`, c = function () {}, d = class {}, e = {}; export let f = 1; var g = 1;',
  );
  assert.deepEqual(
    definitions.flatMap(({ name, isMutable }) => (isMutable ? name : [])),
    ['e', 'f', 'g'],
  );
});

test('a cell uses the types that it extends, but not its own types', () => {
  assert.deepEqual(factsOf('interface A extends B, C.D { next: A }').uses, ['B', 'C']);
});

test('a cell is deferred only if it reads no value while it runs', () => {
  const deferred = [
    "import a from 'a';",
    'export function f() {};',
    'class A { b = x }',
    'const f = (() => x), g = function () {}; export { f };',
  ];
  const immediate = [
    'export const a = x;',
    'class A { b = 1; static c = x }',
    'class A { static { x } }',
    'const f = () => 1, a = x;',
    'function f() {} f();',
  ];
  assert.deepEqual(
    [...deferred, ...immediate].filter((source) => factsOf(source).isDeferred),
    deferred,
  );
});

test('imports of different things under one name are told apart', () => {
  const clauses = ['a', '* as a', '{ a }', '{ b as a }', 'type { a }'];
  const ids = clauses.map((each) => factsOf(`import ${each} from 'm'`).definitions[0].imported);
  assert.equal(new Set(ids).size, clauses.length);
});

test("a cell's imports are found, even if they span lines or lack semicolons", () => {
  const [first, second] = ["import { ab } from 'm'", 'import {\n a } from "n"'];
  const source = `// import a from 'old'\n${first}\n  ${second}\nf()`;
  assert.equal(importOf('a', source), second);
  assert.equal(factsOf(source).imports, `${first}\n${second}`);
  assert.deepEqual([...wordsOf('$a + _b.größe2(c$, 3)')], ['$a', '_b', 'größe2', 'c$']);
});

test('a cell has only the inputs that it can reach, and an overload is not a repetition', () => {
  const overloaded = 'function f(): void; function f() {}';
  for (const [expected, ...sources] of [
    ['f', overloaded, 'f()'],
    ['f again', 'const f = 1;', overloaded, 'f()'],
    ['f,a', 'let a; let b;', 'const f = () => a; const g = () => b;', 'f()'],
    ['f,a', 'let a; const f = () => a;', 'f()'],
  ]) {
    const { inputs } = graphOf(sources.map((source, index) => [`${index}`, source])).at(-1)!;
    assert.equal(
      inputs.map(({ name, isRepeated }) => (isRepeated ? `${name} again` : name)).join(),
      expected,
    );
  }
});

test('a console waits for another line only if that could complete the text', () => {
  const cases = {
    complete: ['f()'],
    incomplete: ['f(', '`a', '`${a} b', '/* a'],
    invalid: ["'a", 'a b'],
  };
  for (const [status, sources] of Object.entries(cases)) {
    for (const source of sources) assert.equal(completenessOf(source), status, source);
  }
});

test('`accessor` is refused with its line', () => {
  assert.throws(() => compileCell('class A {\naccessor b = 1 }'), /line 2: Node can't run/);
});

test('only the cells above a cell count as above it, and all do for an unknown cell', () => {
  const code = new Map(['a', 'b', 'c', 'd'].map((name) => [name, `const ${name} = 1;`]));
  assert.deepEqual(namesAbove('a', code), []);
  assert.deepEqual(namesAbove('c', code), ['a', 'b']);
  assert.deepEqual(namesAbove(undefined, code), ['a', 'b', 'c', 'd']);
});
