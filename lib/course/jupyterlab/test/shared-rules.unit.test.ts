// The extension can't import the kernel's code, so these tables test both copies of each shared rule.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutComments } from '../../../kernel/compiler/comments';
import { factsOf } from '../../../kernel/notebook/cell-facts';
import { isAddedCell } from '../../../kernel/notebook/cell-graph';
import { needsShipped, NOTEBOOKS, shipped } from '../../../test/shipped';
import {
  defines,
  withoutComments as withoutCommentsInExtension,
} from '../lease-lab/common/code.mjs';
import { withoutAddedCells } from '../lease-lab/common/notebooks.mjs';

const isAddedInBoth = (id: string) => [isAddedCell(id), withoutAddedCells([{ id }]).length === 0];

for (const [id, isAdded] of [
  ['0b5f0c1e-7d5e-4c57-9b0e-3f2a6f1d8c44', true],
  ['3f2a9c1e', true],
  ['ts--2', false],
  ['12', false],
] as const) {
  test(`a cell with the id ${id} is ${isAdded ? "the learner's" : "the course's"}`, () =>
    assert.deepEqual(isAddedInBoth(id), [isAdded, isAdded]));
}

test("no shipped cell counts as the learner's", needsShipped(), () => {
  const cells = NOTEBOOKS.flatMap((file) => JSON.parse(shipped(file)).cells);
  assert.equal(withoutAddedCells(cells).length, cells.length);
  assert.ok(cells.every(({ id, cell_type }) => cell_type !== 'code' || !isAddedCell(id)));
});

const DEFINING = [
  'const mine = 1;',
  '// A note.\n  let mine: number;',
  'export async function mine() {}',
  'function* mine() {}',
  'async function *mine() {}',
  'class mine {}',
  'const other = f(1, 2), mine = 2;',
  'const { other, a: mine } = f();',
  'const [, mine] = f();',
  "import mine from './a';",
  "import * as mine from './a';",
  "import {\n  other,\n  mine,\n} from './a';",
  "import { a as mine } from './a';",
  "const a = '{', b = `//`; const mine = 1;",
];
const NOT_DEFINING = [
  'const mineToo = mine;',
  '// const mine = 1;\n/* let mine; */',
  "const text = 'const mine = 1';",
  'function f(a, mine: number) {\nconst { mine: b } = a;\n}',
  'for (const mine of []) {}',
  'for (const [a, b] of Object.entries(mine)) n += b;',
  '{ const { mine } = f(); }',
  'const { mine: other } = { a, mine: 1 };',
  "import { mine as other } from './a';",
];
for (const source of [...DEFINING, ...NOT_DEFINING]) {
  const expected = DEFINING.includes(source);
  test(`${JSON.stringify(source)} ${expected ? 'defines' : "doesn't define"} its name`, () => {
    const inKernel = factsOf(source).definitions.some(({ name }) => name === 'mine');
    assert.deepEqual([inKernel, defines(source, 'mine')], [expected, expected]);
  });
}

const COMMENTS: [source: string, expected: string][] = [
  ['a // note\nb', 'a \nb'],
  ['a /* one\ntwo */ b', 'a \n b'],
  ['a /* unfinished', 'a '],
  ["// It's a note.\nf('a')", "\nf('a')"],
  ["'unfinished\na // it's", "'unfinished\na "],
  ['`one\n// two`', '`one\n// two`'],
];
for (const quote of ["'", '"', '`']) {
  for (const content of ['redis://a', '/* a */', `A\\${quote}s`, `\\${quote} // a`, 'a\\\\']) {
    const text = quote + content + quote;
    COMMENTS.push([`${text}// B${quote}s note`, text]);
  }
  // If an escaped mark could begin a string, an unclosed string would take quadratic time.
  COMMENTS.push([`/\\${quote}/ // B${quote}s note`, `/\\${quote}/ `]);
  // A mark that is never closed doesn't hide the comments after it.
  COMMENTS.push([`/${quote}/ // note`, `/${quote}/ `]);
}
for (const [source, expected] of COMMENTS) {
  test(`without its comments, ${JSON.stringify(source)} is ${JSON.stringify(expected)}`, () => {
    assert.equal(withoutComments(source), expected);
    assert.equal(withoutCommentsInExtension(source), expected);
  });
}
