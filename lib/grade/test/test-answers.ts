import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import once from 'lodash/once';
import { compileCell } from '../../kernel/compiler/compile';
import { Cells } from '../../kernel/runner/run';
import { LIBRARY_ROOT } from '../../root';
import { needsShipped, shipped } from '../../test/shipped';
import { codeCells } from '../runner/run/notebook';
import { judge, type Question } from '../checks/question';
import { EXERCISES } from '../runner/cells';
import { answers } from './answers';
import { type Part, wrongIn } from './parts';

const folder = path.join(LIBRARY_ROOT, 'solutions');
const solutions = EXERCISES.map(({ solution }) => solution!);
const solutionCells = once(() => solutions.flatMap((file) => codeCells(shipped(file))));

/** Options for a test that reads a model answer. */
export const needsSolutions = needsShipped(solutions);

/** The imports that the answers expect from the cells above them. */
export const IMPORTS = `import assert from 'node:assert/strict';
import {
  type AccountStorage, FakeClock, notAttempted, ProtectedAccount, type StorageAnswer,
} from '../lib'`;

/** Returns the source of the solution's cell that holds the model answer. */
export function modelOf(question: Question): string {
  return cellWith(question, solutionCells());
}

/** Returns the source that declares a question's answer, and throws if there is none. */
export function cellWith({ answer }: Question, sources: string[]): string {
  const declaration = new RegExp(`^(const|class|function\\*|async function) ${answer}\\b`, 'm');
  const cell = sources.find((source) => declaration.test(source));
  assert.ok(cell, `No code cell declares ${answer}.`);
  return cell;
}

/** Runs a cell as a notebook would, and returns the verdict on the answer that it defines. */
export async function judged(question: Question, source: string) {
  const cells = new Cells(folder);
  await cells.run(compileCell(IMPORTS));
  // The end of a cell may call a wrong answer and throw, but the answer is defined by then.
  await cells.run(compileCell(source)).catch(() => {});
  return judge(question, cells.names[question.answer]);
}

async function assertPasses(question: Question, source: string): Promise<void> {
  const { result, message } = await judged(question, source);
  assert.equal(result, 'passed', `${message}\n${source}`);
}

/** Registers a test for each of the part's wrong answers, which has to fail with its feedback. */
export function testWrongAnswers(question: Question, part: Part): void {
  const { rules = {}, wrong } = answers[question.id];
  for (const [from, to, feedback] of wrongIn(part, [...Object.values(rules), ...wrong])) {
    const change = `${JSON.stringify(to)} instead of ${JSON.stringify(from)}`;
    test(`${question.id} rejects ${change}`, needsSolutions, async () => {
      const source = modelOf(question).replace(from, () => to);
      assert.notEqual(source, modelOf(question), `The model answer doesn't contain ${from}.`);
      const { result, message } = await judged(question, source);
      assert.equal(result, 'failed', source);
      assert.ok(message.includes(feedback), `${message}\n${source}`);
    });
  }
}

/** Registers a test that right answers pass although they differ from the model answer. */
export function testUnusualAnswers(question: Question): void {
  const { right } = answers[question.id];
  test(`${question.id} accepts unusual right answers`, async () => {
    assert.ok(right.length > 0, `Add an unusual right answer to ${question.id} to test/answers.`);
    for (const source of right) await assertPasses(question, source);
  });
}
