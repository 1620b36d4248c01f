import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Directory, notebookOf, textOf } from './test/scratch';

const [LESSON, EXERCISE, SOLUTION] = ['notebooks', 'exercises', 'solutions'].map(
  (directory) => `${directory}/a.ipynb`,
);
const TABLE = 'lib/kernel/notebook/check-lines.json';
const MAKE = [resolve('.venv/bin/python'), resolve('lib/course/make.py')] as const;

const SET_UP = 'const notAttempted = () => 0, findTheRace = String, puzzles = { sum: Number };';
const TASK = `import { format as checkSum } from 'node:util';
type Sum = number;
const sum: Sum = notAttempted();
await checkSum(sum)`;
const PUZZLE = 'const design = 1;\nfindTheRace(puzzles.sum(design))';
const ANSWER = `type Total = number;
// BEGIN SOLUTION
const secret = 1, total: Total = secret;
// STUB: const total = notAttempted();
// END SOLUTION`;

function madeCourse(t: TestContext): Directory {
  const notebooks = [
    { number: '01', file: LESSON, timeLimitSeconds: 120 },
    { number: '1', file: EXERCISE, solution: SOLUTION, timeLimitSeconds: 120 },
  ];
  const lesson = notebookOf({ first: SET_UP, 'ts-task-sum': TASK, puzzle: PUZZLE });
  lesson.cells[2].metadata = { lease_lab: { level: { name: 'sum' } } };
  const course = Directory.scratch(t).write({
    'lib/manifest.json': JSON.stringify({ format: 3, notebooks }),
    'exercises/README.md': '',
    [TABLE]: JSON.stringify({ released: { imports: [], definitions: [] } }),
    [LESSON]: textOf(lesson),
    [SOLUTION]: textOf(notebookOf({ first: SET_UP, answer: ANSWER })),
  });
  course.run(...MAKE);
  return course;
}

test('make records what each cell provides, without any answer, and keeps old entries', (t) => {
  assert.deepEqual(JSON.parse(madeCourse(t).read(TABLE)), {
    released: { imports: [], definitions: [] },
    'ts-task-sum': {
      check: { line: 'await checkSum(sum)', callee: 'checkSum' },
      imports: [
        {
          module: 'node:util',
          isTypeOnly: false,
          specifiers: [{ name: 'checkSum', code: 'format as checkSum' }],
        },
      ],
      definitions: [{ name: 'Sum', code: 'type Sum = number;' }],
    },
    puzzle: {
      check: { line: 'findTheRace(puzzles.sum(design))', callee: 'findTheRace', puzzle: 'sum' },
      imports: [],
      definitions: [{ name: 'design', code: 'const design = 1;' }],
    },
    answer: { imports: [], definitions: [{ name: 'Total', code: 'type Total = number;' }] },
  });
});

test('--check fails for an outdated table, and only make rewrites it', (t) => {
  const course = madeCourse(t);
  course.sh('git init; git add .');
  const current = course.read(TABLE);
  const outdated = current.replace('type Sum = number', 'type Sum = string');
  course.write({ [TABLE]: outdated });
  const { status, stdout } = course.attempt(...MAKE, '--check', '01', '1');
  assert.match(
    stdout,
    /check-lines.json is out of date for ts-task-sum\. Run `npm run make -- 01`/,
  );
  assert.deepEqual([status, course.read(TABLE)], [1, outdated]);
  course.run(...MAKE, '01');
  assert.equal(course.read(TABLE), current);
  course.run(...MAKE, '--check', '01');
});

test("solved and pasted-over cells don't reach the table, even if a learner runs make", (t) => {
  const course = madeCourse(t);
  const before = course.read(TABLE);
  course.edit(EXERCISE, { answer: 'type Mine = 1; notAttempted();' });
  for (const task of [TASK.replace('notAttempted()', '3'), 'type Mine = 1; notAttempted();']) {
    course.edit(LESSON, { 'ts-task-sum': task, puzzle: PUZZLE.replace('1', '2') });
    const lesson = JSON.parse(course.read(LESSON));
    lesson.cells[2].outputs[0].metadata = { lease_lab: { result: 'passed' } };
    course.write({ [LESSON]: textOf(lesson) }).run(...MAKE);
    assert.equal(course.read(TABLE), before);
  }
});

test("a copied lesson leaves the original's entries alone, and make warns until it has its own ids", (t) => {
  const course = madeCourse(t);
  const before = course.read(TABLE);
  const copy = 'notebooks/copy.ipynb';
  const manifest = JSON.parse(course.read('lib/manifest.json'));
  manifest.notebooks.unshift({ number: '02', file: copy, timeLimitSeconds: 120 });
  course.write({
    'lib/manifest.json': JSON.stringify(manifest),
    [copy]: course.read(LESSON).replaceAll('checkSum', 'checkCopy'),
  });
  for (const numbers of [['02'], []]) {
    const output = course.run(...MAKE, ...numbers);
    assert.equal(course.read(TABLE), before);
    assert.match(output, /Warning: .*notebooks\/copy.ipynb.*notebooks\/a.ipynb.*ts-task-sum/);
  }
  course.sh('git init; git add .');
  course.run(...MAKE, '--check', '02');

  course.write({ [copy]: course.read(copy).replace(/"id": "(ts-task-sum|puzzle)/g, '$&-copy') });
  assert.doesNotMatch(course.run(...MAKE, '02'), /Warning/);
  assert.equal(JSON.parse(course.read(TABLE))['ts-task-sum-copy'].check.callee, 'checkCopy');
});
