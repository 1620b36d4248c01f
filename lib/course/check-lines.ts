// Extracts the code that the course provides in a notebook's cells. `check_lines.py` runs this program
// with a list of notebooks as its input, and it prints their entries for check-lines.json.
import { json } from 'node:stream/consumers';
import get from 'lodash/get';
import { type Node, parseSync } from 'oxc-parser';
import { withoutComments } from '../kernel/compiler/comments';
import { declaredNames } from '../kernel/compiler/names';
import type { Check, Definition, Import, ProvidedCode } from '../kernel/notebook/provided-code';
import { type Cell, type Notebook, sourceOf } from './update/notebook.mjs';

const STUB = 'notAttempted(';
const QUESTION_CHECK = /^await (?<callee>check)\('(?<id>[\d.]+)', (?<answer>\w+)\)/m;
const TASK_CHECK = /^await (?<callee>check\w+)\(.*\)/m;
const PUZZLE_CHECK = /^(?<callee>findTheRace)\(puzzles\.(?<puzzle>\w+)\(.*\)/m;

/** An exercise has this import in its first cell, and every question's check needs it. */
const IMPORT_OF_CHECK: Import = {
  module: '../lib',
  isTypeOnly: false,
  specifiers: [{ name: 'check', code: 'check' }],
};

function providedIn(cell: Cell): ProvidedCode | undefined {
  const source = sourceOf(cell);
  const check = checkIn(source);
  if (check?.question) return { check, imports: [IMPORT_OF_CHECK], definitions: [] };
  if (!awaitsAnswer(cell, check)) return undefined;

  const { program, errors } = parseSync('cell.ts', source, { sourceType: 'module' });
  if (errors.length > 0) return undefined; // `make` reports the error when it runs the cell.
  const imports = program.body.flatMap((statement) => importIn(statement, source) ?? []);
  const definitions = program.body
    .flatMap((statement) => definitionsIn(statement, source))
    .filter((definition) => !isAnswer(definition));
  const providesCode = check || imports.length > 0 || definitions.length > 0;
  return providesCode ? { check, imports, definitions } : undefined;
}

function checkIn(source: string): Check | undefined {
  const match = QUESTION_CHECK.exec(source) ?? TASK_CHECK.exec(source) ?? PUZZLE_CHECK.exec(source);
  if (!match) return undefined;
  const { callee, id, answer, puzzle } = match.groups!;
  return { line: match[0], callee, question: id ? { id, answer } : undefined, puzzle };
}

/**
 * Returns whether a learner still has to complete a cell. A cell that has been solved or pasted over
 * holds a learner's code, which mustn't become the course's advice if that learner runs `make`.
 */
function awaitsAnswer(cell: Cell, check?: Check): boolean {
  const code = withoutComments(sourceOf(cell));
  const isPuzzle = get(cell, 'metadata.lease_lab.level') !== undefined;
  if (isPuzzle) return code.includes('findTheRace(') && !hasPassed(cell);
  const hasLostCheck = cell.id?.startsWith('ts-task-') && !check;
  return code.includes(STUB) && !hasLostCheck;
}

function hasPassed({ outputs }: Cell): boolean {
  return (
    Array.isArray(outputs) &&
    outputs.some((output) => get(output, 'metadata.lease_lab.result') === 'passed')
  );
}

/** An answer's stub is never restored, because it would hide an answer that only has the wrong name. */
function isAnswer({ code }: Definition): boolean {
  // A learner who pastes only a review's corrected function does need the decision's stub back.
  const isDecision = code.includes(`decision: ${STUB}`);
  return code.includes(STUB) && !isDecision;
}

/** Only names in braces are recorded, because the advice writes every import in that form. */
function importIn(statement: Node, source: string): Import | undefined {
  if (statement.type !== 'ImportDeclaration') return undefined;
  return {
    module: statement.source.value,
    isTypeOnly: statement.importKind === 'type',
    specifiers: statement.specifiers
      .filter(({ type }) => type === 'ImportSpecifier')
      .map(({ local, start, end }) => ({ name: local.name, code: source.slice(start, end) })),
  };
}

function definitionsIn(statement: Node, source: string): Definition[] {
  const code = source.slice(statement.start, statement.end);
  return declaredNames(statement).map(({ name }) => ({ name, code }));
}

async function printEntries(): Promise<void> {
  const notebooks = (await json(process.stdin)) as Notebook[];
  const entries: Record<string, ProvidedCode> = {};
  for (const cell of notebooks.flatMap(({ cells }) => cells)) {
    const provided = cell.cell_type === 'code' && providedIn(cell);
    if (provided && cell.id) entries[cell.id] = provided;
  }
  console.log(JSON.stringify(entries));
}

void printEntries();
