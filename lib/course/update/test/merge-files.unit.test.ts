// What becomes of a whole file in an update. merge.unit.test.ts covers the cells of a notebook.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { File } from '../files.mjs';
import { applyChanges, BACKUP, mergeFile } from '../merge-files.mjs';
import { checksumOf, fileOf, parseNotebookOrThrow, sourceOf } from '../notebook.mjs';
import { withoutPossibleEdits } from '../original.mjs';
import { Directory, notebookOf } from '../../test/scratch';

const file = (text: string): File => ({ content: Buffer.from(text) });
const saved = (sources: Record<string, string>): File => fileOf(notebookOf(sources));

function assertSetAside(path: string, base: File | undefined, mine: File, theirs?: File): void {
  const { file, setAside, notes } = mergeFile(path, base, mine, theirs);
  assert.deepEqual([file, setAside, notes?.length], [theirs, mine, 1]);
}

// The exit status of `git merge-file` is the number of conflicts, or 255 if the file is binary.
for (const [name, text] of Object.entries({
  'one conflict': (side: string) => `${side}\n`,
  'two conflicts': (side: string) => `${side}\na\nb\nc\nd\ne\n${side}\n`,
  'binary content': (side: string) => `\0${side}`,
})) {
  test(`a file with ${name} is replaced, and the learner's version is set aside`, () => {
    assertSetAside('a.ts', file(text('base')), file(text('mine')), file(text('theirs')));
  });
}

test("a merge by line has both sides' changes and the course's mode, even above a megabyte", () => {
  for (const middle of ['a\nb\n', `${'a'.repeat(2 ** 21)}\nb\n`]) {
    const side = (first: string, last: string) => file(`${first}\n${middle}${last}\n`);
    const theirs = { ...side('new', 'old'), executable: true };
    const merged = mergeFile('a.sh', side('old', 'old'), side('old', 'mine'), theirs);
    assert.equal(merged.notes, undefined);
    assert.ok(merged.file!.content.equals(side('new', 'mine').content));
    assert.ok(merged.file!.executable);
  }
});

const QUOTES = '> A quotation\n< An input\nA conflict begins with <<<<<<< HEAD.\n';
const UNCONTESTED: [name: string, base?: string, mine?: string, theirs?: string, kept?: string][] =
  [
    ['a file that the course has added', undefined, undefined, 'new', 'new'],
    ['a binary file that only the learner has changed', '\0old', '\0mine', '\0old', '\0mine'],
    ['text that only resembles conflict marks', 'old', QUOTES, 'old', QUOTES],
  ];
for (const [name, ...texts] of UNCONTESTED) {
  test(`${name} causes no conflict`, () => {
    const [base, mine, theirs, kept] = texts.map((text) => (text ? file(text) : undefined));
    assert.deepEqual(mergeFile('a.md', base, mine, theirs), { file: kept });
  });
}

test('a file that the learner has deleted stays deleted, with a note', () => {
  const merged = mergeFile('a.ts', file('old'), undefined, file('new'));
  assert.deepEqual(merged, { notes: ['you deleted it, and it stays deleted.'] });
});

test("an empty file isn't taken for a missing one", () => {
  assertSetAside('a.ts', undefined, file(''), file('new'));
});

test("an answer stays if the course's version of its notebook is damaged", () => {
  const mine = saved({ a: 'answer' });
  assert.deepEqual(mergeFile('a.ipynb', saved({ a: 'stub' }), mine, file('{')).file, mine);
});

test('a notebook that the course has removed is set aside, unless it was only run', () => {
  const shipped = { a: 'a', b: 'b' };
  for (const edited of [
    { a: 'answer', b: 'b' },
    { a: 'ab', b: '' },
  ]) {
    assertSetAside('a.ipynb', saved(shipped), saved(edited));
  }
  assertSetAside('a.ipynb', file('{'), saved(shipped));
  const run = notebookOf(shipped);
  run.cells[0].outputs = [{ text: 'output' }];
  assert.deepEqual(mergeFile('a.ipynb', saved(shipped), fileOf(run)), { file: undefined });
});

const ANSWER = '    "answer"\n';
const STUB = '    "new stub"\n';
for (const [name, marks] of Object.entries({
  'a merge': `<<<<<<< HEAD\n${ANSWER}=======\n${STUB}>>>>>>> 1a2b3c4\n`,
  'a rebase': `<<<<<<< HEAD\n${STUB}=======\n${ANSWER}>>>>>>> 1a2b3c4 (Answers)\n`,
  'a stash': `<<<<<<< Updated upstream\n${STUB}=======\n${ANSWER}>>>>>>> Stashed changes\n`,
  'the diff3 style': `<<<<<<< HEAD\n${ANSWER}||||||| base\n    "stub"\n=======\n${STUB}>>>>>>> main\n`,
  "a merge whose other side isn't JSON": `<<<<<<< HEAD\n${ANSWER}=======\n{\n>>>>>>> main\n`,
})) {
  test(`the answer is recovered from the conflict marks of ${name}`, () => {
    const mine = file(saved({ a: 'answer' }).content.toString().replace(ANSWER, marks));
    const theirs = saved({ a: 'new stub' });
    const { cells } = parseNotebookOrThrow(
      mergeFile('a.ipynb', theirs, mine, theirs).file!.content,
    );
    assert.deepEqual(cells.filter((cell) => cell.cell_type === 'code').map(sourceOf), ['answer']);
  });
}

test('both sides of conflict marks are kept, because the learner may have written both', () => {
  const marks = `<<<<<<< HEAD\n${ANSWER}=======\n    "second attempt"\n>>>>>>> laptop\n`;
  const mine = file(saved({ a: 'answer' }).content.toString().replace(ANSWER, marks));
  const merged = mergeFile('a.ipynb', saved({ a: 'stub' }), mine, saved({ a: 'stub' }));
  assert.match(merged.file!.content.toString(), /second attempt[^]*"answer"/);
  assert.match(merged.notes!.join('\n'), /marks are resolved.*\n.*Both are kept/);
});

test("conflict marks that are quoted in a cell stay in the cell's text", () => {
  const sources = { a: '// <<<<<<< HEAD', b: '// ||||||| base' };
  const line = `    "${sources.b}"\n`;
  const marks = `<<<<<<< HEAD\n${line}=======\n${STUB}>>>>>>> main\n`;
  const mine = file(saved(sources).content.toString().replace(line, marks));
  const { cells } = parseNotebookOrThrow(
    mergeFile('a.ipynb', saved({}), mine, saved({})).file!.content,
  );
  const code = cells.filter((cell) => cell.cell_type === 'code').map(sourceOf);
  assert.deepEqual(code, Object.values(sources));
});

test('a data file, or an edited or damaged notebook, is never taken for the shipped one', () => {
  const metadata = { lease_lab: { checksum: checksumOf(notebookOf({ a: 'stub' })) } };
  const files = Object.entries({
    'lib/a.ts': file(''),
    'shipped.ipynb': fileOf({ ...notebookOf({ a: 'stub' }), metadata }),
    'edited.ipynb': fileOf({ ...notebookOf({ a: 'answer' }), metadata }),
    'damaged.ipynb': file('{'),
    'data/monday.csv': file(''),
  });
  assert.deepEqual([...withoutPossibleEdits(new Map(files)).keys()], ['lib/a.ts', 'shipped.ipynb']);
});

test('every version of a file that is changed twice or deleted is backed up and kept', (t) => {
  const root = process.cwd();
  t.after(() => process.chdir(root));
  const course = Directory.scratch(t).write({ 'a.ts': 'first' });
  process.chdir(course.path);
  t.mock.method(console, 'log', () => {});
  applyChanges([{ path: 'a.ts', file: file('second'), setAside: file('first') }]);
  applyChanges([{ path: 'a.ts', setAside: file('second') }]);
  assert.ok(!course.has('a.ts'));
  for (const copies of [course.keptIn('.').sort(), [`${BACKUP}/a.ts`, `${BACKUP}/a.ts-2`]]) {
    assert.deepEqual(
      copies.map((copy) => course.read(copy)),
      ['first', 'second'],
    );
  }
});

test('the learner is told why a notebook was set aside, and where its copy is', (t) => {
  const root = process.cwd();
  t.after(() => process.chdir(root));
  const course = Directory.scratch(t).write({ 'a.ipynb': 'mine' });
  process.chdir(course.path);
  const printed: string[] = [];
  t.mock.method(console, 'log', (line: string) => printed.push(line));
  applyChanges([
    { path: 'a.ipynb', file: file('new'), setAside: file('mine'), notes: ['it is damaged.'] },
    { path: 'added.ts', file: file('new') },
  ]);
  const [copy] = course.keptIn('.');
  assert.match(copy, /^a\.kept-[\d-]+\.ipynb$/);
  assert.equal(course.read(copy), 'mine');
  assert.deepEqual(printed, ['a.ipynb: it is damaged.', `  Yours is kept as ${copy}.`]);
});
