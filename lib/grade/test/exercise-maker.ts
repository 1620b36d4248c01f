import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import test from 'node:test';
import type { Needs } from '../../test/needs';
import { pageQuestions } from '../questions/check';
import { EXERCISES } from '../runner/cells';
import { codeCells } from '../runner/run/notebook';
import { cellWith, judged } from './test-answers';

type Read = (file: string) => string;

/** Applies an expression over the functions of exercise.py to a notebook `nb`. */
export function python(expression: string, input: string): string {
  const program = `import sys, nbformat
from exercise import *
nb = nbformat.reads(sys.stdin.read(), 4)
print(nbformat.writes(${expression}))`;
  return execFileSync('python', ['-X', 'utf8', '-c', program], {
    cwd: 'lib/course',
    input,
    encoding: 'utf8',
    stdio: 'pipe',
  });
}

/** Adds the tests that each exercise of a format is made from its solution, and counts as not attempted. */
export function testExercises(format: number, read: Read, needs: Needs): void {
  for (const { number, file, solution } of EXERCISES) {
    test(`exercise ${number} of format ${format} is made from its solution`, needs, () => {
      const made = python('exercise_of(without_marks(nb))', read(solution!));
      assert.deepEqual(JSON.parse(made).cells, JSON.parse(read(file)).cells);
    });
  }
  test(`a stub of format ${format} is not attempted`, needs, () =>
    assertEveryAnswer(
      'not attempted',
      EXERCISES.map(({ file }) => read(file)),
    ),
  );
}

/** Asserts that every answer in these notebooks that needs no database gets this result. */
export async function assertEveryAnswer(expected: string, notebooks: string[]): Promise<void> {
  const sources = notebooks.flatMap((text) => codeCells(text));
  // A released notebook lacks the questions that were added later.
  const asked = pageQuestions.filter(({ id }) => sources.join().includes(`check('${id}'`));
  assert.ok(asked.length > 0, 'These notebooks check no question.');
  for (const question of asked) {
    const { result, message } = await judged(question, cellWith(question, sources));
    assert.equal(result, expected, `${question.id} ${message}`);
  }
}
