import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { test } from 'node:test';
import fc from 'fast-check';
import {
  formatOf,
  type Notebook,
  parseNotebook,
  sourceOf,
} from '../../../grade/runner/read-notebook';
import { notebookOf, textOf } from '../../test/scratch';

const load = createRequire(resolve('lib/course/update/main.mjs'));
const { mergeNotebook } = load('./merge-notebook.mjs');
const { mergeCourse } = load('./merge-files.mjs');

type Sources = Record<string, string>;
const merge = (...sides: Sources[]) => mergeNotebook(...sides.map(notebookOf));
const code = ({ cells }: Notebook) =>
  cells.filter((cell) => cell.cell_type === 'code').map(sourceOf);
const file = (text: string) => ({ content: Buffer.from(text) });
const saved = (sources: Sources) => file(textOf(notebookOf(sources)));
const mergeFile = (path: string, base: object, mine: object, theirs: object) =>
  mergeCourse(new Map([[path, base]]), () => mine, new Map([[path, theirs]]))[0];

const cases: [
  name: string,
  base: Sources,
  mine: Sources,
  theirs: Sources,
  code: string,
  notes: number,
][] = [
  ['each side changed a cell', { a: 'a', b: 'b' }, { a: 'A', b: 'b' }, { a: 'a', b: 'B' }, 'AB', 0],
  ['both added a cell', { a: 'a' }, { a: 'a', m: 'm' }, { a: 'a', t: 't' }, 'amt', 0],
  ['both made the same change', { a: 'a' }, { a: 'A' }, { a: 'A' }, 'A', 0],
  ['the learner moved a cell', { a: 'a', b: 'b' }, { b: 'b', a: 'a' }, { a: 'A', b: 'b' }, 'bA', 0],
  ['the course moved a cell', { a: 'a', b: 'b' }, { a: 'A', b: 'b' }, { b: 'b', a: 'a' }, 'bA', 0],
  [
    'the learner moved a cell, and the course replaced another',
    { a: 'a', b: 'b', c: 'c' },
    { b: 'b', a: 'a', c: 'c' },
    { a: 'a', b: 'b', t: 't' },
    'bta',
    0,
  ],
  ['a copy of the stub is above the answer', { a: 'a' }, { x: 'a', a: 'A' }, { a: 's' }, 'aA', 1],
  ['each side deleted a cell', { a: 'a', b: 'b' }, { a: 'a' }, { b: 'b' }, '', 0],
  ['the course dropped an answer', { a: 'a' }, { a: 'A' }, {}, 'A', 1],
  ['an answer with a new id follows its changed stub', { a: 'a' }, { x: 'A' }, { a: 's' }, 'sA', 1],
  ['the learner changed only white space', { a: 'a' }, { a: ' a' }, { a: 'A' }, ' a', 1],
  [
    'the learner gave a cell the text of one that they deleted',
    { a: 'a', b: 'b' },
    { b: 'a' },
    { a: 'a', b: 'B' },
    'a',
    1,
  ],
  [
    'an editor replaced the ids',
    { a: 'a', b: 'b' },
    { x: 'a', y: 'B' },
    { a: 'A', b: 'b' },
    'AB',
    0,
  ],
];
for (const [name, base, mine, theirs, expected, count] of cases) {
  test(`merge: ${name}`, () => {
    const { notebook, notes } = merge(base, mine, theirs);
    assert.deepEqual(
      [code(parseNotebook(textOf(notebook))).join(''), notes.length],
      [expected, count],
    );
  });
}

for (const id of ['a', '', 7, undefined]) {
  test(`cells that share the id ${JSON.stringify(id)} are all kept, and get valid ids`, () => {
    const cells = ['one', 'two', 'two'].map((source) => ({ cell_type: 'code', id, source }));
    const { notebook } = mergeNotebook(notebookOf({}), { cells }, notebookOf({}));
    assert.deepEqual(code(notebook), ['one', 'two', 'two']);
    for (const cell of notebook.cells) assert.match(cell.id, /^\w+$/);
  });
}

test('where both changed a cell, only the answer runs, and the new stub is text above it', () => {
  const { notebook, notes } = merge({ a: 'stub' }, { a: 'answer' }, { a: 'new ``` stub' });
  assert.deepEqual(code(notebook), ['answer']);
  assert.equal(notebook.cells[1].id, 'a');
  assert.match(sourceOf(notebook.cells[0]), /````ts\nnew ``` stub\n````$/m);
  assert.match(notes[0], /^cell 2 \("answer"\).*Both are kept/);
  assert.match(sourceOf(notebook.cells[0]), /only your version runs/);
});

test('where both changed the imports, both run', () => {
  const sides = ['a', 'a, mine', 'a, theirs'].map((names) => ({
    a: `import { ${names} } from 'x';`,
  }));
  assert.match(code(merge(...sides).notebook).join(), /theirs.*mine/);
});

test("a new stub doesn't run just because it begins with an import", () => {
  const sides = ['stub', 'answer', 'new stub'].map((body) => ({ a: `import 'x';\n${body}` }));
  assert.deepEqual(code(merge(...sides).notebook), [sides[1].a]);
});

test('a cell that the learner has turned into Markdown counts as edited', () => {
  const mine = notebookOf({ a: 'a' });
  mine.cells[0].cell_type = 'markdown';
  const { notebook } = mergeNotebook(notebookOf({ a: 'a' }), mine, notebookOf({ a: 'A' }));
  assert.deepEqual(notebook.cells.at(-1), mine.cells[0]);
});

test("an answer stays if the course changes only its cell's metadata, even to false", () => {
  const theirs = notebookOf({ a: 'stub' });
  theirs.cells[0].metadata = { deletable: false };
  const { notebook } = mergeNotebook(
    notebookOf({ a: 'stub' }),
    notebookOf({ a: 'answer' }),
    theirs,
  );
  assert.deepEqual(
    [code(notebook), notebook.cells[0].metadata],
    [['answer'], { deletable: false }],
  );
});

test("the learner's outputs stay, unless the course changed the cell", () => {
  const mine = notebookOf({ a: 'a', b: 'b' });
  for (const cell of mine.cells) cell.outputs = [{ text: 'mine' }];
  const { notebook } = mergeNotebook(
    notebookOf({ a: 'a', b: 'b' }),
    mine,
    notebookOf({ a: 'a', b: 'B' }),
  );
  assert.deepEqual(
    [notebook.cells[0].outputs, notebook.cells[1].outputs],
    [[{ text: 'mine' }], []],
  );
});

test('no change of either side is lost, ids stay unique, and merging again changes nothing', () => {
  const side = fc
    .uniqueArray(fc.tuple(fc.constantFrom(...'abcdef'), fc.nat(2)), { selector: ([id]) => id })
    .map((cells) => Object.fromEntries(cells.map(([id, version]) => [id, `<${id}${version}>`])));
  const property = fc.property(side, side, side, (base, mine, theirs) => {
    const notebook: Notebook = merge(base, mine, theirs).notebook;
    const changed = (sources: Sources) =>
      Object.entries(sources).filter(([id, text]) => base[id] !== text);
    const byId = new Map(notebook.cells.map((cell) => [cell.id, sourceOf(cell)]));
    assert.equal(byId.size, notebook.cells.length);
    for (const [id, text] of changed(mine)) assert.equal(byId.get(id), text);
    for (const [, text] of changed(theirs)) assert.ok(textOf(notebook).includes(text));
    assert.deepEqual(
      mergeNotebook(notebookOf(base), notebook, notebookOf(theirs)).notebook,
      notebook,
    );
  });
  fc.assert(property, { seed: 1, numRuns: 1000 });
});

test('a notebook merges the same however it was saved', () => {
  const text = textOf(notebookOf({ a: 'café', b: 'b' }));
  const utf16 = () => Buffer.from(`\ufeff${text}`, 'utf16le');
  const windows = Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`);
  for (const content of [windows, utf16(), utf16().swap16(), Buffer.from(text, 'latin1')]) {
    const merged = mergeFile(
      'x.ipynb',
      saved({ a: 'a', b: 'b' }),
      { content },
      saved({ a: 'a', b: 'B' }),
    );
    assert.deepEqual(merged.file, saved({ a: 'café', b: 'B' }));
  }
});

test('a damaged notebook is set aside whole', () => {
  for (const mine of ['', 'null', '{"cells": [', '{"cells": [null]}', '<<<<<<< HEAD\n{'].map(
    file,
  )) {
    const merged = mergeFile('x.ipynb', saved({ a: 'a' }), mine, saved({ a: 'A' }));
    assert.deepEqual([merged.file, merged.setAside], [saved({ a: 'A' }), mine]);
  }
});

test('a notebook whose cell the grader rejects is set aside as damaged', () => {
  const [cell] = notebookOf({ a: 'answer' }).cells;
  for (const damage of [{ source: null }, { source: ['answer', 1] }, { cell_type: 'Code' }]) {
    const mine = file(textOf({ cells: [{ ...cell, ...damage }] }));
    assert.throws(() => parseNotebook(mine.content), /cell 1 has no valid type or text/);
    const merged = mergeFile('x.ipynb', saved({ a: 'a' }), mine, saved({ a: 'A' }));
    assert.deepEqual([merged.file, merged.setAside], [saved({ a: 'A' }), mine]);
  }
});

test('a notebook that the grader takes for format 1 is set aside, even without its cell ids', () => {
  const mine = saved({ a: "import { check, hint } from '../lib';" });
  assert.equal(formatOf(parseNotebook(mine.content)), 1);
  const merged = mergeFile('x.ipynb', saved({ a: 'a' }), mine, saved({ a: 'A' }));
  assert.deepEqual([merged.file, merged.setAside], [saved({ a: 'A' }), mine]);
});

test('a notebook is merged even if its recorded format is newer or invalid', () => {
  for (const format of [99, 'next']) {
    const side = (sources: Sources) =>
      file(textOf({ ...notebookOf(sources), metadata: { lease_lab: { format } } }));
    const sides = [
      side({ a: 'a', b: 'b' }),
      side({ a: 'A', b: 'b' }),
      side({ a: 'a', b: 'B' }),
    ] as const;
    assert.deepEqual(mergeFile('x.ipynb', ...sides).file, side({ a: 'A', b: 'B' }));
  }
});

test("a conflict in the lock file also brings the course's package.json", () => {
  const side = (json: string, lock: string) =>
    new Map(Object.entries({ 'package.json': file(json), 'package-lock.json': file(lock) }));
  const mine = side('mine', 'mine');
  const [json] = mergeCourse(
    side('base', 'base'),
    (path: string) => mine.get(path),
    side('base', 'new'),
  );
  assert.deepEqual(
    [json.path, json.file, json.setAside],
    ['package.json', file('base'), file('mine')],
  );
});

test("a conflict in another file leaves the learner's package.json as it is", () => {
  const side = (json: string, other: string) =>
    new Map(Object.entries({ 'package.json': file(json), 'a.ipynb': file(other) }));
  const mine = side('mine', 'mine');
  const changes = mergeCourse(
    side('base', 'base'),
    (path: string) => mine.get(path),
    side('base', 'new'),
  );
  assert.deepEqual(
    changes.map(({ path }: { path: string }) => path),
    ['a.ipynb'],
  );
});
