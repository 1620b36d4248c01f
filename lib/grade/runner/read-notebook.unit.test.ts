import assert from 'node:assert/strict';
import test from 'node:test';
import { manifest } from '../../manifest';
import { EXERCISES, exercisesIn, isBlank, questionsOf } from './cells';
import { parseNotebook, refuseNewerFormat, sourceOf } from './read-notebook';
import { notebookOf } from './test/fixtures';
import { needsShipped, shipped } from '../../test/shipped';

const cellsIn = (file: string) =>
  parseNotebook(shipped(file)).cells.map((cell) => ({
    type: cell.cell_type,
    source: sourceOf(cell),
  }));
const code = (source: string) => ({ type: 'code', source });
const numbersIn = (cells: ReturnType<typeof cellsIn>) =>
  exercisesIn(cells)
    .map(({ number }) => number)
    .join();

test('a notebook is the same in every encoding that editors save', () => {
  const text = notebookOf('A’s café');
  const encoded = [text, `\ufeff${text}`].flatMap((each) => [
    Buffer.from(each),
    Buffer.from(each, 'utf16le'),
    Buffer.from(each, 'utf16le').swap16(),
  ]);
  for (const bytes of [...encoded, Buffer.from(text.replace('’', '\x92'), 'latin1')]) {
    assert.deepEqual(parseNotebook(bytes), JSON.parse(text));
  }
});

test('a damaged notebook is refused with its cause', () => {
  const causes = {
    '': /empty/,
    null: /no list of cells/,
    '{"cells": [{"cell_': /isn't a whole notebook.*copy it again/,
    '{"cells": [null]}': /cell 1 has no valid type or text/,
    '{"cells": [{"cell_type": "Code", "source": ""}]}': /no valid type/,
    '{\n"cells": [],\n}': /breaks at line 3/,
    '{\n<<<<<<< HEAD\n}': /conflict marks, from line 2/,
    '<!DOCTYPE html>': /web page/,
    '%PDF-1.7': /it isn't a notebook. Hand in the .ipynb file/,
    'const answer = 1;': /it isn't a notebook/,
  };
  for (const [text, cause] of Object.entries(causes))
    assert.throws(() => parseNotebook(text), cause);
});

test('a newer format is refused', () => {
  const stamped = (format: unknown) => ({ cells: [], metadata: { lease_lab: { format } } });
  assert.doesNotThrow(() => refuseNewerFormat(stamped(3)));
  assert.throws(() => refuseNewerFormat(stamped(99)), /format 99.*npm run update/);
  assert.throws(() => refuseNewerFormat(stamped('next')), /isn't a version/);
});

test('each exercise is recognised, and no lesson is taken for one', needsShipped(), () => {
  for (const { file, kind, number } of manifest) {
    assert.equal(numbersIn(cellsIn(file)), kind === 'exercise' ? number : '', file);
  }
});

test(
  "comments, stray names and deleted cells don't change which exercise it is",
  needsShipped(),
  () => {
    const [first, , third] = EXERCISES.map(({ solution }) => cellsIn(solution!));
    const stray = code("// like check('1.6', …)\n/* class FencedAccount */ const refused = 1;");
    const answers = third.filter(
      ({ type, source }) => type === 'code' && !source.includes('check('),
    );
    assert.equal(numbersIn([stray, ...third]), '3');
    assert.equal(numbersIn([stray, ...answers]), '3');
    assert.equal(numbersIn([...third, ...first]), '1,3');
  },
);

test('exercise 4 is blank only as long as nothing could be an answer', needsShipped(), () => {
  const { file, solution } = EXERCISES[3];
  const blanks = (cells: ReturnType<typeof cellsIn>) =>
    questionsOf(EXERCISES[3]).map((question) => isBlank(cells, question));
  const untouched = cellsIn(file);
  assert.deepEqual(blanks(untouched), [true, true, true]);
  assert.deepEqual(blanks(cellsIn(solution!)), [false, false, false]);
  const added = [code("await check('4.2', 'DELETE')"), code("import { findChanges } from './my'")];
  assert.deepEqual(blanks([...untouched, ...added]), [true, false, false]);
});
