import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, symlinkSync, truncateSync } from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { EXERCISES } from '../cells';
import { findSubmissions } from './find-submissions';
import { parseNotebook } from '../read-notebook';
import { directoryWith, exercise1, notebookOf, zipOf } from '../test/fixtures';
import { search, testRecognition } from '../test/search';
import { needsShipped, shipped } from '../../../test/shipped';

const answers = exercise1();
const lesson = notebookOf('1 + 1');
const needsSolution = needsShipped([EXERCISES[0].solution!]);
const solution = () => shipped(EXERCISES[0].solution!);

/** Changes the unpacked size that a zip's first entries declare. */
function declaring(zip: Buffer, ...sizes: number[]) {
  let at = -1;
  for (const size of sizes) {
    at = zip.indexOf('PK\x01\x02', at + 1);
    zip.writeUInt16LE(8, at + 10); // deflated
    zip.writeUInt32LE(size, at + 24);
  }
  return zip;
}

/** Only the end of a ZIP64 archive, which declares the number of entries. */
function zipEnding(entries: number) {
  const record = Buffer.alloc(56);
  record.write('PK\x06\x06');
  record.writeUInt32LE(entries, 32);
  const locator = Buffer.alloc(20);
  locator.write('PK\x06\x07');
  return Buffer.concat([record, locator, zipOf({})]);
}

test('everything in a folder gets a row, or is named as left out', async (t) => {
  const { rows, leftOut } = await search(t, {
    'BO.IPYNB': answers,
    'cy.ipynb.txt': answers,
    'di.json': answers,
    'eve.zip': zipOf({ 'work\\é.ipynb': answers, '__MACOSX/._é.ipynb': '\0' }),
    'fay.pdf': '%PDF',
    'gus.tar.gz': '',
    'hal.zip': zipOf({}),
    'ida.ipynb': lesson,
    'jo/.git/HEAD': '',
    'kim.ts': '',
  });
  assert.deepEqual(rows, [
    'BO.IPYNB',
    'cy.ipynb.txt',
    'di.json',
    'eve.zip/work/é.ipynb',
    "ida.ipynb: it isn't an exercise of this course, because none of its cells match an exercise's questions",
  ]);
  assert.deepEqual(leftOut, [
    'eve.zip/__MACOSX: metadata that macOS adds',
    'fay.pdf: not a notebook',
    "gus.tar.gz: an archive that isn't a zip, so unpack it and grade its contents",
    'hal.zip: a directory or zip that contains no exercise',
    'jo: a directory or zip that contains no exercise',
    'kim.ts: source code, which is used only if a notebook imports it',
  ]);
});

test('of a clone, only the exercises are graded', needsSolution, async (t) => {
  const { rows, leftOut } = await search(t, {
    'ann/README.md': '',
    'ann/exercises/1.ipynb': answers,
    'ann/exercises/passed-answers/1.5.ts': 'const myOrdering = 1;',
    'ann/exercises/Untitled.ipynb': lesson,
    'ann/notebooks/02-a-lease.ipynb': '{ half',
    'ann/notebooks/moved.ipynb': answers,
    'ann/node_modules/x/1.ipynb': answers,
    'ann/solutions/1.ipynb': solution(),
    'bo.zip': zipOf({
      'main/solutions/1.ipynb': solution(),
      'main/notebooks/02-a-lease.ipynb': lesson,
    }),
  });
  assert.deepEqual(rows, ['ann/exercises/1.ipynb', 'ann/notebooks/moved.ipynb']);
  assert.deepEqual(leftOut, [
    "ann/exercises/Untitled.ipynb: it isn't an exercise of this course, because none of its cells match an exercise's questions",
    "ann/solutions: the course's solutions",
    "bo.zip/main/solutions: the course's solutions",
    'bo.zip/main: a directory or zip that contains no exercise',
  ]);
});

test(
  "a student's own work is found among the solutions and the lessons",
  needsSolution,
  async (t) => {
    const { rows, leftOut } = await search(t, {
      'ann/exercises/1.ipynb': answers,
      [`ann/${EXERCISES[0].solution}`]: answers,
      'bo/notebooks/01-my-answers.ipynb': answers,
      'bo/solutions/1.ipynb': solution(),
      'bo/solutions/mine.ipynb': answers,
    });
    assert.deepEqual(rows, [
      'ann/exercises/1.ipynb',
      `ann/${EXERCISES[0].solution}`,
      'bo/notebooks/01-my-answers.ipynb',
      'bo/solutions/mine.ipynb',
    ]);
    assert.deepEqual(leftOut, ["bo/solutions/1.ipynb: the course's solutions"]);
  },
);

test(
  "a solution's answers and explanations give it away, but its title and grade don't",
  needsSolution,
  async (t) => {
    const { cells } = parseNotebook(solution());
    const withCells = (...added: unknown[]) =>
      JSON.stringify({ cells: [...added, ...parseNotebook(answers).cells] });
    const copyOf = (id: string) => ({ ...cells.find((cell) => cell.id === id), id: 'pasted' });
    const { rows, warned } = await search(t, {
      'answer.ipynb': withCells(copyOf('ts-const-scenario1-ending')),
      'explanation.ipynb': withCells(copyOf('md-of-the-560-orderings-with-two-pauses-54')),
      'grade.ipynb': withCells(
        copyOf('md-your-grade'),
        copyOf('ts-import-grade-from-lib-await-grade-1'),
      ),
      'stripped.ipynb': JSON.stringify({ cells: cells.map((cell) => ({ ...cell, metadata: {} })) }),
      'title.ipynb': withCells({ cell_type: 'markdown', source: '# Solution 1 · My answers' }),
    });
    assert.deepEqual(rows, [
      'answer.ipynb',
      'explanation.ipynb',
      'grade.ipynb',
      "stripped.ipynb: it is the course's solution instead of the exercise. Hand in the notebook from exercises/",
      'title.ipynb',
    ]);
    assert.deepEqual(warned, ['answer.ipynb', 'explanation.ipynb']);
  },
);

testRecognition('today', shipped, needsShipped());

test('a solution that was handed in by mistake gets no points', needsSolution, async (t) => {
  const files = { 'ann.ipynb': solution(), 'solutions/1.ipynb': solution() };
  const { rows } = await search(t, files);
  assert.equal(rows.length, 2);
  for (const row of rows) assert.match(row, /it is the course's solution/);

  const directory = directoryWith(t, files);
  const named = ['ann.ipynb', 'solutions'].map((label) => ({
    path: path.join(directory, label),
    label,
  }));
  const { found } = await findSubmissions(named, directoryWith(t, {}));
  assert.deepEqual(
    found.map((each) => 'error' in each),
    [false, false],
  );
});

test("in a learning platform's zip, each notebook gets its own student's helper", async (t) => {
  const importing = exercise1("import { x } from './helper';");
  const { staged } = await search(t, {
    'canvas.zip': zipOf({
      'ann_11_501_answers.ipynb': importing,
      'ann_11_502_helper.ts': 'ann',
      'bo_LATE_12_503_answers-1.ipynb': importing,
      'bo_LATE_12_504_helper-1.ts': 'bo',
      'cy_13_505_work.zip': zipOf({ 'a.ipynb': importing, 'helper.ts': 'cy' }),
    }),
    'moodle.zip': zipOf({
      'Di_14_assignsubmission_file/a.ipynb': importing,
      'Di_14_assignsubmission_file/helper.ts': 'di',
      'Eve_15_assignsubmission_file_a.ipynb': importing,
      'Eve_15_assignsubmission_file_helper.ts': 'eve',
    }),
    'other.zip': zipOf({
      '12346-67890 - Fay Lee-Ng - Oct 1, 2026 1000 AM - a.ipynb': importing,
      '12346-67890 - Fay Lee-Ng - Oct 1, 2026 1002 AM - helper.ts': 'fay',
      '12347-67890 - Gus - Oct 1, 2026 1000 AM - a.ipynb': importing,
      '12347-67890 - Gus - Oct 1, 2026 1000 AM - helper.ts': 'gus',
      'Exercise 1_hal_attempt_2026-10-01-11-00-00_helper.ts': 'an earlier attempt',
      'Exercise 1_hal_attempt_2026-10-01-12-00-00_a.ipynb': importing,
      'Exercise 1_hal_attempt_2026-10-01-12-00-00_helper.ts': 'hal',
      'ida_16_506_a.ipynb': importing,
      'ida_16_507_helper-0b0e7c2a-5d1f-4c39-9a55-3f2d6e8b1c47.ts': 'ida',
      'jo-Ng_1_2_a.ipynb': importing,
      'jo-Ng_1_3_helper.ts': 'jo',
      'anon_x7Qb2_508_a.ipynb': importing,
      'anon_x7Qb2_509_helper.ts': 'anon',
    }),
  });
  const helpers = staged.map((directory) =>
    readFileSync(path.join(directory, 'helper.ts'), 'utf8'),
  );
  assert.equal(helpers.join(' '), 'ann bo cy di eve fay gus hal anon ida jo');
});

test("an export is listed even if the class's folder has the name of a course's directory", async (t) => {
  const { rows, leftOut } = await search(t, {
    'exercises/README.md': '',
    'exercises/ann.ipynb': answers,
    'exercises/bo.PDF': '%PDF',
    'notebooks/cy.html': '<html>',
  });
  assert.deepEqual(rows, ['exercises/ann.ipynb']);
  assert.deepEqual(leftOut, [
    'exercises/bo.PDF: not a notebook',
    'notebooks/cy.html: not a notebook',
  ]);
});

test("a hidden directory in a student's home is listed once, and isn't searched", async (t) => {
  const { rows, leftOut } = await search(t, {
    'ann/.cache/pip/schema.json': '{ "cell_type": {} }',
    'ann/.cache/pip/other': '',
    'ann/a.ipynb': answers,
  });
  assert.deepEqual(rows, ['ann/a.ipynb']);
  assert.deepEqual(leftOut, [
    'ann/.cache: a hidden directory, which is searched only if you name it',
  ]);
});

test('code that a shell glob names gets no row, as in its folder', async (t) => {
  const file = path.join(directoryWith(t, { 'helper.ts': 'export {};' }), 'helper.ts');
  assert.deepEqual(
    await findSubmissions([{ path: file, label: 'helper.ts' }], directoryWith(t, {})),
    {
      found: [],
      leftOut: [
        { label: 'helper.ts', reason: 'source code, which is used only if a notebook imports it' },
      ],
    },
  );
});

test('no name in a zip, and no import, leads out of the workspace', async (t) => {
  const outside = path.join(directoryWith(t, {}), 'absolute.ipynb');
  const { scratch, staged } = await search(t, {
    'a.zip': zipOf({
      '../up.ipynb': answers,
      [outside]: answers,
      'a/b/c.ipynb': exercise1("import '../../up';"),
      'up.ts': '',
    }),
  });
  assert.equal(staged.length, 3);
  assert.equal(readdirSync(scratch).length, 3);
  assert.equal(existsSync(outside), false);
});

test('a file past a limit is refused, and the others are found', async (t) => {
  const nested = (depth: number): Buffer => zipOf(depth ? { 'z.zip': nested(depth - 1) } : {});
  const damaged = zipOf({ 'a.ipynb': answers });
  damaged.write('B', damaged.indexOf('APABBAB'));
  const files = {
    'a.ipynb': '',
    'b.ipynb': exercise1('('.repeat(20_000)),
    'c.ipynb': exercise1(...Array(1_000).fill('')),
    'd.zip': nested(3),
    'e.zip': declaring(zipOf({ 'big.ipynb': '', 'fine.ipynb': answers }), 3_000 * 2 ** 20),
    'f.zip': declaring(zipOf({ 'a.zip': '', 'b.zip': '', 'c.zip': '' }), 2 ** 30, 2 ** 30, 2 ** 30),
    'g.zip': damaged,
    'h.zip': damaged.subarray(0, 50),
  };
  const { rows, leftOut } = await search(t, files, (directory) => {
    truncateSync(path.join(directory, 'a.ipynb'), 500 * 2 ** 20);
    symlinkSync(directory, path.join(directory, 'loop'));
  });
  assert.match(rows.pop()!, /^h.zip: it is damaged or isn't a zip/);
  assert.deepEqual(rows, [
    "a.ipynb: its size is 500 MB, which exceeds the grader's limit of 50 MB",
    "b.ipynb: the nesting depth of brackets in the 1st code cell of the notebook is 20,000, which exceeds the grader's limit of 500",
    "c.ipynb: its number of cells is 1,002, which exceeds the grader's limit of 1,000",
    "d.zip/z.zip/z.zip/z.zip: its nesting depth of zips is 4, which exceeds the grader's limit of 3",
    "e.zip/big.ipynb: its size is 3,000 MB, which exceeds the grader's limit of 50 MB",
    'e.zip/fine.ipynb',
    "f.zip: its unpacked size is 3,072 MB, which exceeds the grader's limit of 2,049 MB",
    "g.zip/a.ipynb: it can't be unpacked (its checksum doesn't match). Download or create the zip again",
  ]);
  assert.deepEqual(leftOut, ['loop: it is a link to a directory that contains it']);
});

test('too much code, JSON or nesting, and an encrypted zip, are refused', async (t) => {
  const encrypted = declaring(zipOf({ 'a.ipynb': answers }), answers.length);
  encrypted[encrypted.indexOf('PK\x01\x02') + 8] |= 1;
  const { rows } = await search(t, {
    'a.ipynb': exercise1(';'.repeat(2 ** 20)),
    'b.ipynb': '['.repeat(1_000_001),
    [`${'c/'.repeat(31)}a.ipynb`]: answers,
    'd.zip': encrypted,
  });
  const reasons = [/size of its code/, /JSON objects/, /directories is 31/, /password|encrypted/];
  for (const [i, reason] of reasons.entries()) assert.match(rows[i], reason);
});

test('a zip with too many entries is refused before any is read', async (t) => {
  const { rows } = await search(t, { 'a.zip': zipEnding(200_001) });
  assert.deepEqual(rows, [
    "a.zip: its number of entries is 200,001, which exceeds the grader's limit of 200,000",
  ]);
});

test('a notebook that imports too much is refused', async (t) => {
  const files = { 'a.ipynb': exercise1("import './big';"), 'big.ts': '' };
  const { rows } = await search(t, files, (directory) =>
    truncateSync(path.join(directory, 'big.ts'), 51 * 2 ** 20),
  );
  assert.deepEqual(rows, [
    "a.ipynb: the size of the files that it imports is 51 MB, which exceeds the grader's limit of 50 MB",
  ]);
});
