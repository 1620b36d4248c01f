import truncate from 'lodash/truncate';
import upperFirst from 'lodash/upperFirst';
import { missingNamesIn, wordsOf } from '../../../kernel/compiler/names';
import { adviceOnCodeFence } from '../../../kernel/compiler/syntax-error';
import { originOf } from '../../../kernel/notebook/origin';
import { failed, type Question, type Verdict } from '../../checks/question';
import { quote } from '../../checks/message';
import { placeOf } from '../cell-place';
import { type Cell, checks, declares, isPlainCheck } from '../cells';
import { withoutComments } from '../../../kernel/compiler/comments';
import { enforce, LIMITS } from '../limits';
import { findLaterChanges } from './later-change';
import { warnOfOldNode } from './newer-node';
import type { CellOutcome, Job, Judgement } from './protocol';
import { supervise, type TimeBudget } from './supervise';

interface JudgedNotebook {
  /** The verdict for each question, by the question's id. */
  verdicts: Record<string, Explained>;
  /** Says why some right answers may not have passed. */
  warning?: string;
}

/**
 * Runs cells in a separate process, and judges the answers there. If a cell or a check crashes the
 * process or hangs, everything else is run again without it.
 *
 * @param notebook the cells, where a string stands for a code cell
 * @param directory the directory against which the cells' relative imports are resolved
 * @param limitMs how long a cell or a check may take
 * @throws if the notebook as a whole can't be graded
 */
export async function judgeCells(
  notebook: (Cell | string)[],
  asked: Question[],
  directory: string,
  limitMs = 120_000,
  signal?: AbortSignal,
): Promise<JudgedNotebook> {
  const cells = notebook.map((cell) =>
    typeof cell === 'string' ? { type: 'code', source: cell } : cell,
  );
  const budget = { stepMs: limitMs, remainingMs: LIMITS.notebookMs, signal };
  const runnable = cells
    .map((cell, index) => ({ ...cell, index }))
    .filter((cell) => cell.type === 'code' && !asked.some((each) => isPlainCheck(cell, each)));
  const job = { directory, cells: runnable };
  const { verdicts, outcomes } = await runAndJudge(job, cells, asked, budget);

  // Plain tslab and the pages accept some code that has a type error here. Such cells run in a second
  // process, from which only passes count, so they can't cost an answer its points.
  const all = withOutcomes(cells, outcomes);
  const mistyped = all.filter(({ hasTypeError }) => hasTypeError);
  if (mistyped.length === 0) return withNodeWarning(verdicts, all);
  const rest = asked.filter(({ id }) => verdicts[id].result !== 'passed');
  const second = await runAndJudge({ ...job, ignoresTypes: true }, cells, rest, budget).catch(
    (error: Error) => error,
  );
  signal?.throwIfAborted();
  if (second instanceof Error) {
    const warning = `this grade may be too low, because the notebook couldn't be run with the cells that have type errors: ${second.message}`;
    return { verdicts, warning };
  }
  for (const [id, verdict] of Object.entries(second.verdicts)) {
    if (verdict.result !== 'passed') continue;
    const cell = mistyped.find(({ number }) => number === verdict.cell) ?? mistyped[0];
    const note = `Your answer behaves correctly, so it earns its points. However, the grader, whose types can be stricter than your editor's, found a type error. ${describeRootCause(cell, all)} ${verdict.note ?? ''}`;
    verdicts[id] = { ...verdict, note: note.trim() };
  }
  return withNodeWarning(verdicts, all);
}

/** Adds a warning if an answer may have failed only because the grader's Node is too old. */
function withNodeWarning(verdicts: Record<string, Explained>, cells: RunCell[]): JudgedNotebook {
  // If no answer has failed, a missing feature has cost no points, so a warning would mislead.
  const hasFailure = Object.values(verdicts).some(({ result }) => result === 'failed');
  if (!hasFailure) return { verdicts };
  const warning = warnOfOldNode(cells.filter(({ type }) => type === 'code'));
  return warning ? { verdicts, warning } : { verdicts };
}

async function runAndJudge(
  { cells: runnable, ...job }: Omit<Job, 'questions'>,
  cells: Cell[],
  asked: Question[],
  budget: TimeBudget,
): Promise<{ verdicts: Record<string, Explained>; outcomes: CellOutcome[] }> {
  const outcomes: CellOutcome[] = [];
  const judgements: Record<string, Judgement> = {};
  for (let restarts = 0; ; restarts++) {
    const questions = asked.map(({ id }) => id).filter((id) => !judgements[id]);
    if (questions.length === 0) break;
    enforce('its number of hangs and crashes', restarts, LIMITS.restarts);
    const crash = await supervise({ ...job, cells: runnable, questions }, budget, (message) => {
      if (message.type === 'cell') outcomes[message.index] = message.outcome;
      if (message.type === 'judgement') judgements[message.id] = message.judgement;
    });
    if (!crash) break;
    const { step, cause } = crash;
    switch (step.phase) {
      case 'start':
        throw new Error(
          "the process that grades it didn't start. To find the cause, run: npm run doctor",
        );
      case 'compile':
        throw new Error(
          `compiling the ${placeOf(cells, step.index)} ${cause}. Simplify or remove that cell, and grade it again`,
        );
      case 'run':
        outcomes[step.index] = {
          ...outcomes[step.index],
          defined: [],
          error: `${cause}.`,
          hasCrashed: true,
        };
        runnable = runnable.filter(({ index }) => index !== step.index);
        break;
      case 'judge':
        judgements[step.id] = failed(`Your code ${cause}.`);
    }
  }
  const entries = asked.map((each) => [
    each.id,
    explain(each, judgements[each.id], cells, outcomes),
  ]);
  return { verdicts: Object.fromEntries(entries), outcomes };
}

/** A verdict, together with where in the notebook it came from. */
export interface Explained extends Pick<Verdict, 'result' | 'message'> {
  /** The number of the cell that was graded. Cells of all types are counted, starting from 1. */
  cell?: number;
  /** A warning that the graded code may not be what the learner intended. */
  note?: string;
}

/**
 * Returns a verdict with the details that a check can't know: which cell was graded, and which
 * error in the notebook caused a failure.
 *
 * @param outcomes indexed like `cells`, with gaps for the cells that weren't compiled
 */
export function explain(
  { id, answer }: Question,
  { result, message, inline }: Judgement,
  cells: Cell[],
  outcomes: CellOutcome[],
): Explained {
  const all = withOutcomes(cells, outcomes);
  const declaring = all.filter((cell) => isMeantToDeclare(cell, answer));
  const definitions = declaring.filter(({ type }) => type === 'code');
  const last = definitions.at(-1);
  const lastThatRan = originOf(answer, definitions);
  let counted = inline?.counted ? all[inline.index] : (lastThatRan ?? last);
  const notes: string[] = [];

  // Without a definition, the answer may have been typed straight into its check.
  const intended = last ?? all.findLast((cell) => checks(cell, id));
  if (result === 'not attempted' && intended?.error && intended !== lastThatRan) {
    result = 'failed';
    message = describeRootCause(intended, all);
    counted = intended;
  } else if (result === 'not attempted' && !counted) {
    message = `No code cell defines \`${answer}\`, which is the name that this answer must have.`;
  } else if (result === 'failed') {
    const origin = cellThatShouldDefine(message, all);
    if (origin)
      message = `${describeRootCause(origin, all)} As a result, your answer failed its check. ${message}`;
  }

  if (last?.error && last !== counted && last !== lastThatRan) {
    notes.push(
      `The definition of \`${answer}\` in the ${last.place()} was not graded, because it has an error. ${describeRootCause(last, all)}`,
    );
  } else if (definitions.length > 1 && counted === last) {
    const places = new Intl.ListFormat('en-GB').format(
      definitions.map(({ place }) => `the ${place()}`),
    );
    notes.push(
      `${upperFirst(places)} each define \`${answer}\`, so only the last definition was graded.`,
    );
  }
  if (counted && result !== 'not attempted') {
    const check = all.slice(counted.number - 1).find((cell) => checks(cell, id)) ?? counted;
    notes.push(...describeLaterChanges(answer, all, check));
  }
  if (result !== 'passed') {
    if (inline && !inline.counted) {
      notes.push(
        `The ${all[inline.index].place()} passes a different value to \`check\`, but the grade is based on \`${answer}\`.`,
      );
    }
    // `npm run update` puts a changed stub above the answer as a text cell, which isn't a mistake.
    const isQuotedStub = ({ source }: Cell): boolean => !!last && source.includes('notAttempted(');
    const text = declaring.findLast((cell) => cell.type !== 'code' && !isQuotedStub(cell));
    if (text) {
      notes.push(
        `The ${text.place()} defines \`${answer}\`, but only code cells run. Change it to a code cell.`,
      );
    }
  }
  if (result === 'not attempted' && counted) message += whereNotAttempted(counted);

  return {
    result,
    message,
    ...(counted && { cell: counted.number }),
    ...(notes.length > 0 && { note: notes.join(' ') }),
  };
}

interface RunCell extends Cell, CellOutcome {
  number: number;
  place(): string;
}

function withOutcomes(cells: Cell[], outcomes: CellOutcome[]): RunCell[] {
  return cells.map((cell, index) => ({
    ...cell,
    ...(outcomes[index] ?? { defined: [] }),
    number: index + 1,
    place: () => placeOf(cells, index),
  }));
}

/** The parser finds no names in a cell with a syntax error, or inside a Markdown code fence. */
function isMeantToDeclare(cell: RunCell, name: string): boolean {
  const isUnparsed = !cell.declared || (cell.error && adviceOnCodeFence(cell.source));
  return cell.declared?.includes(name) || Boolean(isUnparsed && declares(cell, name));
}

function describeLaterChanges(answer: string, all: RunCell[], { number }: RunCell): string[] {
  const changes = findLaterChanges(answer, all.slice(0, number), all.slice(number));
  if (changes.length === 0) return [];
  return [
    ...changes.map(
      ({ cell, name, verb }) =>
        `The ${cell.place()} ${verb} \`${name}\`${name === answer ? '' : ', which your answer uses'}.`,
    ),
    "Because the grade is calculated after all cells have run, it may differ from the result of this question's check. If the later code is only an experiment, remove it.",
  ];
}

/**
 * Describes a cell's error. If a name was missing, it describes the failure of the earlier cell
 * that should have defined that name instead.
 */
function describeRootCause(cell: RunCell, all: RunCell[]): string {
  const error = cell.error!;
  const origin = cellThatShouldDefine(error, all.slice(0, cell.number - 1));
  if (origin) return describeRootCause(origin, all);

  const start = truncate(withoutComments(cell.source).trim().split('\n')[0], {
    length: 40,
    omission: '…',
  });
  const cause = `The ${cell.place()}, which begins with ${quote(start)}, ${cell.hasCrashed ? error : `failed with this error: ${quote(error)}`}`;
  const [name] = missingNamesIn(error);
  const later = name && all.slice(cell.number).find(({ declared }) => declared?.includes(name));
  if (!later) return cause;
  return `${cause} The grade runs the cells from top to bottom, so move the ${later.place()}, which defines \`${name}\`, above the cell that failed.`;
}

/**
 * If an error is about a missing name, returns the failed cell that should have defined the name.
 */
function cellThatShouldDefine(error: string, cells: RunCell[]): RunCell | undefined {
  const [name] = missingNamesIn(error);
  if (!name) return undefined;
  const failures = cells.filter((cell) => cell.error);
  return (
    failures.findLast((cell) => isMeantToDeclare(cell, name)) ??
    // Otherwise, the cause may be an import that has a syntax error or that misspells this name.
    failures.find(
      ({ source, error: own }) =>
        /\bimport\b/.test(source) && wordsOf(`${source} ${own}`).has(name),
    )
  );
}

function whereNotAttempted({ place, source }: RunCell): string {
  const lines = withoutComments(source).split('\n');
  const index = lines.findIndex((line) => line.includes('notAttempted('));
  return index < 0 ? '' : ` The call is in line ${index + 1} of the ${place()}.`;
}
