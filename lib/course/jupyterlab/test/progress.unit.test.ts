import assert from 'node:assert/strict';
import { test } from 'node:test';
import { questions } from '../../../grade/questions';
import { manifest } from '../../../manifest';
import { needsShipped, shipped } from '../../../test/shipped';
import {
  answerOf,
  checksIn,
  codeOf,
  describeProgress,
  progressOf,
  titleOf,
} from '../lease-lab/progress.mjs';

const CHECK = "await check('1.5', mine)";
const RIGHT = "const mine = 'AB';";

const code = (source: string, id = 'any', outputs: object[] = []) => ({
  id,
  cell_type: 'code',
  source,
  outputs,
});
const check = (outputs: object[], source = CHECK) => code(source, 'ts-check-1-5-mine', outputs);
const verdict = (result: string, ...judged: string[]) => [
  { metadata: { lease_lab: { result, code: judged } } },
];
const pass = verdict('passed', CHECK, RIGHT);
const oldPass = [{ data: { 'text/plain': ['✓ Right. ', 'Well done.'] }, metadata: {} }];
const literal = "await check('1.5', 'AB')";
const TOKEN = 'await checkToken(mine)';
const task = (source: string, outputs: object[]) => code(source, 'ts-task-token', outputs);
const passedTask = (source: string) => task(source, verdict('passed', source));
const passedPuzzle = (world: string) => [
  code(world),
  {
    ...code('play()', 'puzzle', verdict('passed', 'play()', world)),
    metadata: { lease_lab: { level: { name: 'leader-address' } } },
  },
];

const CASES: Record<string, [cells: ReturnType<typeof code>[], passed: number, unchecked: number]> =
  {
    'a stub': [[code('const mine = notAttempted();'), check([])], 0, 0],
    'an answer that was never checked': [[code(RIGHT), check([])], 0, 1],
    'a pass': [[code(RIGHT), check(pass)], 1, 0],
    'a pass and a new blank line': [[code(`${RIGHT}\n`), check(pass)], 1, 0],
    'a pass of release 1.0.0': [[code(RIGHT), check(oldPass)], 1, 0],
    'a failure': [[code(RIGHT), check(verdict('failed', CHECK, RIGHT))], 0, 0],
    'an edit after a failure': [[code(RIGHT), check(verdict('failed', CHECK, 'other'))], 0, 1],
    'an edit after a pass': [[code("const mine = 'A';"), check(pass)], 0, 1],
    'a deleted answer': [[check(pass)], 0, 1],
    'an edited helper': [[code(RIGHT), check(verdict('passed', CHECK, RIGHT, 'helper'))], 0, 1],
    'a later definition': [[code(RIGHT), check(pass), code("let mine = 'A';")], 0, 1],
    'an answer below its stub': [
      [code('const mine = notAttempted();'), code(RIGHT), check(pass)],
      1,
      0,
    ],
    'a later comment and local variable': [
      [code(RIGHT), check(pass), code('// const mine = 1;\n{\n  const mine = 2;\n}')],
      1,
      0,
    ],
    'a pass of release 1.0.0 below a stub': [
      [code('const mine = notAttempted();'), check(oldPass)],
      0,
      0,
    ],
    'a pass of release 1.0.0 and a stub in a comment': [
      [code(`${RIGHT} // notAttempted()`), check(oldPass)],
      1,
      0,
    ],
    "a task's pass of release 1.0.0": [[task(TOKEN, oldPass)], 1, 0],
    "a task's pass of release 1.0.0 below its stub": [
      [task(`const mine = notAttempted();\n${TOKEN}`, oldPass)],
      0,
      0,
    ],
    'a task with a check of its own': [[passedTask(`checkOwner();\n${TOKEN}`)], 1, 0],
    "a task that ends with another task's check": [
      [passedTask(`${TOKEN}\nawait checkRelease(other)`)],
      0,
      0,
    ],
    'a puzzle whose world is in an earlier cell': [passedPuzzle('puzzles.leaderAddress(s)'), 1, 0],
    "a puzzle with another puzzle's world": [passedPuzzle('puzzles.markedRecord(s)'), 0, 0],
    'a value that only the check has': [
      [code('const mine = notAttempted();'), check(verdict('passed', literal), literal)],
      0,
      1,
    ],
  };
for (const [name, [cells, passed, unchecked]] of Object.entries(CASES)) {
  test(`the progress of ${name}`, () => assert.deepEqual(progressOf(cells), { passed, unchecked }));
}

test('a saved grade decides for as long as the exercise has the code that was graded', () => {
  const gradeOf = (cells: ReturnType<typeof code>[], result: string) => {
    const grades = [{ exercise: '1', results: { '1.5': result }, code: codeOf(cells) }];
    return [code('', 'grade', [{ metadata: { lease_lab: { grades } } }])];
  };
  const [unchecked, checked] = [[], pass].map((outputs) => [code(RIGHT), check(outputs)]);
  assert.deepEqual(progressOf(unchecked, gradeOf(unchecked, 'passed')), {
    passed: 1,
    unchecked: 0,
  });
  assert.deepEqual(progressOf(checked, gradeOf(checked, 'failed')), { passed: 0, unchecked: 0 });
  assert.equal(progressOf([...unchecked, code('')], gradeOf(unchecked, 'passed')).passed, 1);
  const edited = [code("const mine = 'A';"), check([])];
  assert.deepEqual(progressOf(edited, gradeOf(unchecked, 'passed')), { passed: 0, unchecked: 1 });
});

test("a pass of release 1.0.0 doesn't count if that release's grade disagrees", () => {
  const passedWith = (line: string) => {
    const grade = code('', 'ts-await-grade-1', [
      { data: { 'text/plain': `1.4 ✗ failed\n${line}` } },
    ]);
    return progressOf([code(RIGHT), check(oldPass)], [grade]).passed;
  };
  assert.deepEqual(['1.5 A title ✓ passed', '1.5 A title ✗ failed'].map(passedWith), [1, 0]);
});

test('an untouched course has titles, and nothing done', needsShipped(), () => {
  for (const { file, solution } of manifest) {
    const [cells, graded] = [file, solution].map((path) => path && JSON.parse(shipped(path)).cells);
    assert.deepEqual(progressOf(cells, graded), { passed: 0, unchecked: 0 }, file);
    assert.ok(titleOf(cells), file);
  }
});

test('a task or puzzle counts its own pass, but not one that was pasted', needsShipped(), () => {
  for (const { file } of manifest.filter(({ kind }) => kind === 'lesson')) {
    const { cells } = JSON.parse(shipped(file));
    const tasks = checksIn(cells);
    for (const [target, pasted] of tasks.flatMap((one) => tasks.map((other) => [one, other]))) {
      // Lesson 11's second puzzle gets its world from an earlier cell.
      const earlier = codeOf(cells.slice(0, cells.indexOf(pasted) + 1)).reverse();
      const world = pasted.metadata?.lease_lab?.level && earlier.find((c) => /puzzles\./.test(c));
      const outputs = verdict('passed', ...codeOf([pasted]), ...(world ? [world] : []));
      const others = cells.filter((cell: object) => cell !== target);
      const { passed } = progressOf([{ ...target, source: pasted.source, outputs }, ...others]);
      assert.equal(passed, Number(target === pasted), `${pasted.id} in ${target.id}`);
    }
  }
});

test('a solution passes every question that the grade has', needsShipped(), () => {
  for (const { number, solution } of manifest.filter(({ kind }) => kind === 'exercise')) {
    const { cells } = JSON.parse(shipped(solution!));
    const passed = questions.filter(({ id }) => id.startsWith(`${number}.`)).length;
    assert.deepEqual(progressOf(cells), { passed, unchecked: 0 });
    for (const each of checksIn(cells)) assert.ok(answerOf(each, cells), each.id);
  }
});

test('an answer without a verdict is never described as a missing point', () => {
  const described = [
    [0, 0],
    [0, 7],
    [3, 0],
    [3, 1],
    [7, 0],
  ].map(([passed, unchecked]) => describeProgress({ passed, unchecked }, 7, 'question'));
  assert.deepEqual(described, [
    '7 questions',
    '7 answers not checked yet',
    '3 of 7 questions passed',
    '3 of 7 questions passed, 1 answer not checked yet',
    '✓ 7 of 7 questions passed',
  ]);
});
