import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { compileCell } from '../../kernel/compile';
import { Cells } from '../../kernel/run';
import { LIBRARY_ROOT } from '../../root';
import { codeCells } from '../runner/notebook';
import { judge, type Question } from '../checks/question';
import { answers } from './answers';

const folder = path.join(LIBRARY_ROOT, 'solutions');
const solutions = readdirSync(folder)
  .filter((name) => name.endsWith('.ipynb'))
  .flatMap((name) => codeCells(readFileSync(path.join(folder, name), 'utf8')));

/** What answers need of the cells above them. */
export const IMPORTS = `import assert from 'node:assert/strict';
import {
  type AccountStorage, FakeClock, notAttempted, ProtectedAccount, type StorageAnswer,
} from '../lib'`;

/** The cell with a solution's answer, as a learner would have it. */
export function modelOf(question: Question): string {
  return cellWith(question, solutions);
}

export function cellWith({ answer }: Question, sources: string[]): string {
  const declaration = new RegExp(`^(const|class|function\\*|async function) ${answer}\\b`, 'm');
  const cell = sources.find((source) => declaration.test(source));
  assert.ok(cell, `No code cell declares ${answer}.`);
  return cell;
}

export async function judged(question: Question, source: string) {
  const cells = new Cells(folder);
  await cells.run(compileCell(IMPORTS));
  await cells.run(compileCell(source)).catch(() => {}); // its last lines may use what's broken
  return judge(question, cells.names[question.answer]);
}

export function testAnswers(question: Question): void {
  const { id } = question;
  test(`${id} takes unusual right answers, and says what's wrong with wrong ones`, async () => {
    const { right, wrong } = answers[id];
    for (const source of [modelOf(question), ...right]) {
      const { result, message } = await judged(question, source);
      assert.equal(result, 'passed', `${message}\n${source}`);
    }
    for (const [from, to, says] of wrong) {
      const source = modelOf(question).replace(from, () => to);
      assert.notEqual(source, modelOf(question), `There's no ${from} in the solution.`);
      const { result, message } = await judged(question, source);
      assert.equal(result, 'failed', source);
      assert.ok(message.includes(says), `${message}\n${source}`);
    }
  });
}
