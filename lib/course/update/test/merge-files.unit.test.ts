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
