import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isChallenge as isLeftOut } from '../../../../grade/challenges';
import { questions } from '../../../../grade/questions';
import { manifest } from '../../../../manifest';
import { needsShipped, shipped } from '../../../../test/shipped';
import { isChallenge } from '../../lease-lab/common/code.mjs';
import { passedAnswerPath, readPassedAnswer } from '../../lease-lab/panel/passed-answers.mjs';
import {
  checksOf,
  describeProgress,
  progressOf,
  titleOf,
} from '../../lease-lab/panel/progress.mjs';
import { codeOf } from '../../lease-lab/common/verdicts.mjs';

const CHECK = "await check('1.5', mine)";
const RIGHT = "const mine = 'AB';";

const STUB = 'const mine = notAttempted();';
const QUESTION = { name: '1.5', answer: 'mine' };

/** All cells have the same id, because progress mustn't depend on ids. */
const code = (source: string, outputs: object[] = []) => ({
  id: 'any',
  cell_type: 'code',
  source,
  outputs,
});
type Cells = ReturnType<typeof code>[];

/** Returns a cell with a verdict, which its own code and that of the `others` have earned. */
const judged = (result: string, source: string, ...others: string[]) =>
  code(source, [{ metadata: { lease_lab: { result, code: [source, ...others] } } }]);
const passed = (source: string, ...others: string[]) => judged('passed', source, ...others);
const answered = (answer: string) => [code(STUB), code(answer), passed(CHECK, answer)];
const pass = passed(CHECK, RIGHT);
const OLD_PASS = [{ data: { 'text/plain': ['✓ Right. ', 'Well done.'] }, metadata: {} }];
const LITERAL = "await check('1.5', 'AB')";
const CHALLENGE = "import { checkFencedJob } from '../lib';\nawait checkFencedJob(withdraw)";
const TOKEN = 'await checkToken(mine)';
const PUZZLE = 'findTheRace(puzzles.leaderAddress(steps))';

/** Returns the one result that a progress counts. */
const resultIn = (progress: object) =>
  Object.entries(progress).find(([, count]) => count > 0)?.[0] ?? 'untouched';

const QUESTION_CASES: Record<string, [Cells, result: string]> = {
  'a stub': [[code(STUB), code(CHECK)], 'untouched'],
  'an answer that was never checked': [[code(RIGHT), code(CHECK)], 'unchecked'],
  'a pass': [[code(RIGHT), pass], 'passed'],
  'a pass and a new blank line': [[code(`${RIGHT}\n`), pass], 'passed'],
  'a pass of release 1.0.0': [[code(RIGHT), code(CHECK, OLD_PASS)], 'passed'],
  'a failure': [[code(RIGHT), judged('failed', CHECK, RIGHT)], 'failed'],
  'an edit after a failure': [[code(RIGHT), judged('failed', CHECK, 'other')], 'unchecked'],
  'a failure beside an older pass': [[code(RIGHT), pass, judged('failed', CHECK, RIGHT)], 'failed'],
  'an edit after a pass': [[code("const mine = 'A';"), pass], 'unchecked'],
  'a deleted answer': [[pass], 'unchecked'],
  'an edited helper': [[code(RIGHT), passed(CHECK, RIGHT, 'helper')], 'unchecked'],
  'a later definition': [[code(RIGHT), pass, code("let mine = 'A';")], 'unchecked'],
  'a later import': [[code(RIGHT), pass, code("import { mine } from './a';")], 'unchecked'],
  'an answer below its stub': [answered(RIGHT), 'passed'],
  'a generator': [answered('function* mine() {}'), 'passed'],
  'an imported answer': [answered("import {\n  a as mine,\n} from './a';"), 'passed'],
  'an answer and its check in one new cell': [
    [code(STUB), code(CHECK), passed(`${RIGHT}\nawait check("1.5", mine);`)],
    'passed',
  ],
  'a later comment and local variable': [
    [code(RIGHT), pass, code('// const mine = 1;\n{\n  const mine = 2;\n}')],
    'passed',
  ],
  'a pass of release 1.0.0 below a stub': [[code(STUB), code(CHECK, OLD_PASS)], 'untouched'],
  'a pass of release 1.0.0 and a stub in a comment': [
    [code(`${RIGHT} // notAttempted()`), code(CHECK, OLD_PASS)],
    'passed',
  ],
  'a value in the check, beside a stub': [[code(STUB), passed(LITERAL)], 'passed'],
  'a value in the check, beside an answer': [[code(RIGHT), passed(LITERAL)], 'unchecked'],
  'a value in the check, followed by another': [
    [code(STUB), passed(LITERAL), code("await check('1.5', 'BA')")],
    'unchecked',
  ],
  'another variable in the check, beside an answer': [
    [code(RIGHT), code('const b = 1'), passed("await check('1.5', b)", 'const b = 1')],
    'unchecked',
  ],
  "another question's pass": [
    [code(RIGHT), passed("await check('1.7', mine)", RIGHT)],
    'unchecked',
  ],
  'a cell that ends with another check': [
    [code(RIGHT), passed(`${CHECK};\nawait check('1.7', mine) // ${CHECK}`, RIGHT)],
    'unchecked',
  ],
};
for (const [name, [cells, result]] of Object.entries(QUESTION_CASES)) {
  test(`a question with ${name} is ${result}`, () =>
    assert.equal(resultIn(progressOf([QUESTION], cells)), result));
}

const TASK_CASES: Record<string, [Cells, result: string, name?: string]> = {
  'a stub': [[code(`${STUB}\n${TOKEN}`)], 'untouched'],
  'an answer without outputs': [[code(`${RIGHT}\n${TOKEN}`)], 'unchecked'],
  'a failure': [[judged('failed', TOKEN)], 'failed'],
  'a pass in a copy of its cell': [[judged('failed', TOKEN), passed(`${RIGHT}${TOKEN}`)], 'passed'],
  'a pass of release 1.0.0': [[code(TOKEN, OLD_PASS)], 'passed'],
  'a pass of release 1.0.0 below its stub': [[code(`${STUB}\n${TOKEN}`, OLD_PASS)], 'untouched'],
  'a check of its own': [[passed(`await checkOwner();\n${TOKEN}`)], 'passed'],
  "another task's check at its end": [[passed(`${TOKEN}\nawait checkRelease(a)`)], 'untouched'],
  'an unchanged puzzle': [[code(PUZZLE)], 'untouched', 'leaderAddress'],
  'a puzzle in an earlier cell': [[code(PUZZLE), passed('f()', PUZZLE)], 'passed', 'leaderAddress'],
  'an edited puzzle': [[{ ...passed(PUZZLE), source: '' }], 'unchecked', 'leaderAddress'],
  "another puzzle's pass": [[passed(PUZZLE)], 'untouched', 'markedRecord'],
};
for (const [name, [cells, result, check = 'checkToken']] of Object.entries(TASK_CASES)) {
  test(`a task with ${name} is ${result}`, () =>
    assert.equal(resultIn(progressOf([{ name: check }], cells)), result));
}

test('a kept answer counts after the outputs were cleared, but not against a verdict or an edit', () => {
  assert.equal(passedAnswerPath('a/exercises/1.ipynb', '1.5'), 'a/exercises/passed-answers/1.5.ts');
  const kept = [readPassedAnswer(`${RIGHT}\n\n// %%\n${CHECK}\n`)];
  const results = [
    [code(RIGHT), code(CHECK)],
    [code(RIGHT), judged('failed', CHECK, RIGHT)],
    [code(STUB), code(CHECK)],
    [code(RIGHT), code(CHECK, [{ output_type: 'error' }])],
  ].map((cells) => resultIn(progressOf([QUESTION], cells, { kept })));
  assert.deepEqual(results, ['passed', 'failed', 'untouched', 'unchecked']);
});

test('a saved grade decides for as long as the exercise has the code that was graded', () => {
  const graded = [code(RIGHT), code(CHECK)];
  const resultAfter = (result: string, cells: Cells) => {
    const grades = [{ exercise: '1', results: { '1.5': result }, code: codeOf(graded) }];
    const solution = [code('', [{ metadata: { lease_lab: { grades } } }])];
    return resultIn(progressOf([QUESTION], cells, { solution }));
  };
  assert.equal(resultAfter('passed', graded), 'passed');
  assert.equal(resultAfter('failed', [code(RIGHT), pass]), 'failed');
  assert.equal(resultAfter('passed', [...graded, code(''), code('// A note.')]), 'passed');
  assert.equal(resultAfter('passed', [...graded, code(CHALLENGE)]), 'passed');
  assert.equal(resultAfter('passed', [code("const mine = 'A';"), code(CHECK)]), 'unchecked');
});

test("editing a challenge doesn't withdraw a grade, even if the cell no longer looks like one", () => {
  const graded = [code(RIGHT), code(CHECK)];
  const edited = { ...code(`// My attempt\n${CHALLENGE}`), id: 'ts-challenge-fenced-job' };
  // A grade from release 1.1.0 lists the challenge's code too.
  for (const listed of [graded, [...graded, edited]]) {
    const grades = [{ exercise: '1', results: { '1.5': 'passed' }, code: codeOf(listed) }];
    const solution = [code('', [{ metadata: { lease_lab: { grades } } }])];
    assert.equal(resultIn(progressOf([QUESTION], [...graded, edited], { solution })), 'passed');
  }
});

test('the panel and the grader recognise the same cells as challenges', () => {
  const cases = [
    ...['checkPredictions', 'checkFencedJob', 'checkLeaseLock'].map(
      (name) => [CHALLENGE.replaceAll('checkFencedJob', name), true] as const,
    ),
    [CHALLENGE.replaceAll('checkFencedJob', 'checkToken'), false],
    [`${RIGHT}\n${CHALLENGE}`, false],
    [`import { checkFencedJob } from '../lib';\n${RIGHT}`, false],
  ] as const;
  for (const recognises of [isChallenge, isLeftOut]) {
    for (const [source, expected] of cases) {
      assert.equal(recognises({ source }), expected, source);
      assert.equal(recognises({ id: 'ts-challenge-any', source }), true, source);
    }
  }
});

test("a pass of release 1.0.0 doesn't count if that release's grade disagrees", () => {
  const passedWith = (line: string) => {
    const grade = code('', [{ data: { 'text/plain': `1.4 ✗ failed\n${line}` } }]);
    const solution = [{ ...grade, id: 'ts-await-grade-1' }];
    return progressOf([QUESTION], [code(RIGHT), code(CHECK, OLD_PASS)], { solution }).passed;
  };
  assert.deepEqual(['1.5 A title ✓ passed', '1.5 A title ✗ failed'].map(passedWith), [1, 0]);
});

test('an untouched course has titles, and nothing done', needsShipped(), () => {
  for (const entry of manifest) {
    const [cells, solution] = [entry.file, entry.solution].map(
      (path) => path && JSON.parse(shipped(path)).cells,
    );
    const progress = progressOf(checksOf(entry, cells), cells, { solution });
    assert.equal(resultIn(progress), 'untouched', entry.file);
    assert.ok(titleOf(cells), entry.file);
  }
});

test('a solution passes every question that the grade has', needsShipped(), () => {
  for (const entry of manifest.filter(({ kind }) => kind === 'exercise')) {
    const { cells } = JSON.parse(shipped(entry.solution!));
    const asked = questions.filter(({ id }) => id.startsWith(`${entry.number}.`));
    const checks = asked.map(({ id, answer }) => ({ name: id, answer }));
    assert.deepEqual(checksOf(entry, cells), checks);
    assert.deepEqual(progressOf(checks, cells), { passed: asked.length, failed: 0, unchecked: 0 });
  }
});

test('an answer without a verdict is never described as a missing point', () => {
  const described = [
    [0, 0, 0],
    [0, 0, 7],
    [0, 1, 0],
    [3, 2, 1],
    [7, 0, 0],
  ].map(([passed, failed, unchecked]) =>
    describeProgress({ passed, failed, unchecked }, 7, 'question'),
  );
  assert.deepEqual(described, [
    '7 questions',
    '7 answers not checked yet',
    '1 answer not passing yet',
    '3 of 7 questions passed, 2 answers not passing yet, 1 answer not checked yet',
    '✓ 7 of 7 questions passed',
  ]);
});
