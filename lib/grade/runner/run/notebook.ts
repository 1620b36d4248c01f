import path from 'node:path';
import { preparePrograms } from '../../../real/servers/programs';
import { type Question, REPLACE_STUB } from '../../checks/question';
import { type Grade, scoreQuestions } from '../../score';
import { type Cell, isBlank, questionsOf } from '../cells';
import { entryAt } from '../find/entries';
import { explain, type Explained, judgeCells } from './judge-cells';
import { parseNotebook, sourceOf } from '../read-notebook';
import { withScratch } from '../scratch';
import { cellsOf, stage, type Submission } from '../find/submission';
import { type WrittenAnswer, writtenAnswersIn } from './written-answer';

/** The grade of a saved notebook, in which every score has an explanation. */
export interface NotebookGrade extends Grade<Explained> {
  /** It is present only if the notebook's exercise asks for an answer in prose. */
  writtenAnswers?: WrittenAnswer[];
  /** Why the points may be too low. It has no final full stop. */
  warning?: string;
}

/** Returns the grade of a saved notebook, or rejects with the reason why it can't be graded. */
export function gradeNotebook(file: string): Promise<NotebookGrade> {
  return gradeUnlessAborted(file);
}

/**
 * Works like `gradeNotebook`, but stops when the signal is aborted. It is a separate function
 * because `files.map(gradeNotebook)` would pass an index as the signal.
 */
export async function gradeUnlessAborted(
  file: string,
  signal?: AbortSignal,
): Promise<NotebookGrade> {
  const entry = entryAt(path.resolve(file));
  if (entry.kind === 'unreadable') throw new Error(entry.reason);
  if (entry.kind === 'directory') throw new Error('it is a directory instead of a notebook');
  return withScratch(async (scratch) =>
    gradeSubmission(await stage(entry, file, scratch), { signal }),
  );
}

interface GradingOptions {
  /** Installs PostgreSQL if an answer needs it. It finishes before any time limit starts. */
  prepare?: () => Promise<void>;
  signal?: AbortSignal;
}

/** Returns the grade of a staged notebook, or rejects with the reason why it can't be graded. */
export async function gradeSubmission(
  submission: Submission,
  options: GradingOptions,
): Promise<NotebookGrade> {
  const cells = await cellsOf(submission);
  const grade = await gradeCells(cells, submission, options);
  const writtenAnswers = writtenAnswersIn(cells, submission.exercises);
  return writtenAnswers.length > 0 ? { ...grade, writtenAnswers } : grade;
}

async function gradeCells(
  cells: Cell[],
  { exercises, directory }: Submission,
  { prepare = preparePostgres, signal }: GradingOptions,
): Promise<NotebookGrade> {
  const asked = exercises.flatMap(questionsOf);
  // Every clone contains all four exercises, so an untouched exercise is graded without running it,
  // which avoids downloading and starting a server for nothing.
  if (asked.every((question) => isBlank(cells, question))) return blankGrade(asked, cells);
  if (exercises.some(({ number }) => number === EXERCISE_ON_POSTGRES)) await prepare();
  const limitMs = Math.max(...exercises.map(({ timeLimitSeconds }) => timeLimitSeconds)) * 1_000;
  const { verdicts, ...rest } = await judgeCells(cells, asked, directory, limitMs, signal);
  return { ...scoreQuestions(asked, ({ id }) => verdicts[id]), ...rest };
}

/** Installs PostgreSQL if it is missing, and throws if that fails. */
export async function preparePostgres(): Promise<void> {
  const [problem] = await preparePrograms(['postgres']);
  if (problem) throw new Error(problem);
}

/** Returns the source of each code cell in a notebook's JSON text. */
export function codeCells(text: string): string[] {
  const { cells } = parseNotebook(text);
  return cells.filter(({ cell_type }) => cell_type === 'code').map(sourceOf);
}

const EXERCISE_ON_POSTGRES = '4';

function blankGrade(asked: Question[], cells: Cell[]): NotebookGrade {
  const blank: Explained = {
    result: 'not attempted',
    message: REPLACE_STUB,
  };
  return scoreQuestions(asked, (question) => explain(question, blank, cells, []));
}
