// Finds the answer to question 2.3, which is prose and has no check, so that a teacher can read it
// without opening the notebook.
import takeWhile from 'lodash/takeWhile';
import truncate from 'lodash/truncate';
import type { ManifestEntry } from '../../../manifest';
import type { Cell } from '../cells';

/** An answer in the student's own words. It earns no points. */
export interface WrittenAnswer {
  id: string;
  /** The student's Markdown, or `null` if they haven't written anything. */
  text: string | null;
}

/** Returns the written answers of these exercises, including those that are still unanswered. */
export function writtenAnswersIn(cells: Cell[], exercises: ManifestEntry[]): WrittenAnswer[] {
  if (!exercises.some(({ number }) => number === '2')) return [];
  const belowQuestion = cells.find(isQuestion)?.source.split(QUESTION_END)[1] ?? '';
  const text = [belowQuestion, ...answerCells(cells).map(({ source }) => source)]
    .map((source) => source.replace(PLACEHOLDER, '').trim())
    .filter((source) => source !== '')
    .join('\n\n');
  return [{ id: '2.3', text: truncate(text, { length: MAX_LENGTH, omission: '…' }) || null }];
}

/** A cell may contain a pasted image or log, which would flood the report. */
const MAX_LENGTH = 5_000;
const ANSWER_ID = 'md-answer';
/** The question's last words in each release. Anything after them is the student's. */
const QUESTION_END = /(?:by double-clicking it|double-click it first|next cell to write them)\./;
const PLACEHOLDER = /\*Your two sentences go here\.\*|Your two sentences go here\.?/g;

/**
 * Returns the cell that the exercise provides for the answer, and any cells that the student has
 * added to the question's section. Cells of every type count, because JupyterLab adds code cells by
 * default. The course's cells are also recognised by their text, because some editors drop ids.
 */
function answerCells(cells: Cell[]): Cell[] {
  const start = cells.findIndex((cell) => isQuestion(cell) || cell.id === ANSWER_ID);
  if (start < 0) return [];
  const section = takeWhile(cells.slice(start), (cell) => !endsSection(cell));
  return cells.filter(
    (cell) => cell.id === ANSWER_ID || (section.includes(cell) && !isCourseText(cell)),
  );
}

function endsSection(cell: Cell): boolean {
  if (cell.id === ANSWER_ID || isCourseText(cell)) return false;
  return /^(md|ts)-/.test(cell.id ?? '') || /^#+ (?!2\.3\b)\d\.\d/.test(cell.source);
}

function isQuestion({ id, source }: Cell): boolean {
  return (
    id === 'md-2-3-in-two-sentences' ||
    /^## 2\.3 · (Explaining the lost update|In two sentences)\n/.test(source)
  );
}

/** Matches the question, the list of what a good answer covers, and the notices of an update. */
function isCourseText(cell: Cell): boolean {
  return (
    isQuestion(cell) ||
    /^(md-no-program-can-judge|update-)/.test(cell.id ?? '') ||
    /<summary>(Show the points that|What should be in them)|^\*\*An update /.test(cell.source)
  );
}
