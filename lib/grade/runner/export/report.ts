import groupBy from 'lodash/groupBy';
import { dataTable } from '../../../show/data-table';
import { bold, escape, paragraph, Shown, stack } from '../../../show/shown';
import { printable } from '../../../show/text';
import { prose } from '../../checks/verdict';
import { RESULT_SYMBOLS, type Score } from '../../score';
import type { Explained } from '../run/judge-cells';
import type { NotebookGrade } from '../run/notebook';
import type { WrittenAnswer } from '../run/written-answer';

/** Shows a grade as a table, followed by an explanation for each answer that didn't pass, and by the written answers. */
export function report(title: string, grade: NotebookGrade): Shown {
  const written = grade.writtenAnswers ?? [];
  if (!isAttempted(grade) && !written.some(({ text }) => text)) {
    return stack(
      paragraph(`${bold(`${title}:`)} not attempted yet`),
      prose('Every answer in the saved file still calls `notAttempted()`.'),
    );
  }
  const rows = grade.questions.map(({ id, title, result, points, of }) => ({
    question: `${id} ${title}`,
    result: `${RESULT_SYMBOLS[result]} ${result}`,
    points: `${points} of ${of}`,
  }));
  // A broken import fails every answer, so questions that have the same remark share a paragraph.
  const byRemark = Object.entries(groupBy(grade.questions.filter(remarkOn), remarkOn));
  const remarks = stack(
    ...byRemark.map(([remark, group]) =>
      prose(`**${group.map(({ id }) => id).join(', ')}** ${remark}`),
    ),
  );
  return stack(
    dataTable(rows, `${title}: ${grade.points} of ${grade.of} points`),
    new Shown(`<div style="margin-top:16px">${remarks.html}</div>`, remarks.text),
    ...written.map(describeWrittenAnswer),
  );
}

/**
 * Quotes a written answer without rendering its Markdown. In a terminal, each line begins with `>`,
 * so that the student's text can't be mistaken for the grader's.
 */
export function describeWrittenAnswer({ id, text }: WrittenAnswer): Shown {
  if (text === null)
    return prose(`**${id}** has no written answer. It earns no points either way.`);
  const quotation = new Shown(
    `<blockquote style="white-space:pre-wrap">${escape(printable(text))}</blockquote>`,
    printable(text).replace(/^/gm, '> '),
  );
  return stack(prose(`**${id}** has this written answer, which isn't graded:`), quotation);
}

interface GradedFile {
  savedAt: Date;
  gradedAt: Date;
  /** The file was saved again while it was being graded. */
  hasChanged: boolean;
}

/**
 * Says when the graded file was saved. The age is given relative to the time of the grade,
 * because the solution notebook keeps this output, and it may be read days later.
 */
export function savedFileNotice({ savedAt, gradedAt, hasChanged }: GradedFile): Shown {
  const age = duration(gradedAt.getTime() - savedAt.getTime());
  const time = gradedAt.toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });
  const advice = hasChanged
    ? '**The file was saved again during grading, so this grade may be out of date.** Run this cell again.'
    : 'To include later changes, choose File > Save All and run this cell again.';
  return prose(
    `This grade is from ${time}, and the file had been saved **${age} earlier**. ${advice}`,
  );
}

const SECONDS_IN = { day: 86_400, hour: 3_600, minute: 60, second: 1 };

/** Formats a duration in its largest whole unit, such as "3 minutes". */
function duration(ms: number): string {
  const [unit, seconds] = Object.entries(SECONDS_IN).find(([, each]) => ms >= each * 1_000) ?? [];
  if (!seconds) return 'less than a second';
  const format = new Intl.NumberFormat('en-GB', { style: 'unit', unit, unitDisplay: 'long' });
  return format.format(Math.floor(ms / 1_000 / seconds));
}

/**
 * Returns whether the learner has worked on the exercise. An answer that has been deleted or
 * misplaced counts as work too.
 */
export function isAttempted({ questions }: NotebookGrade): boolean {
  return questions.some(({ result, cell, note }) => result !== 'not attempted' || !cell || note);
}

/** Returns what a student needs to know about a score. A right answer usually needs no remark. */
export function remarkOn({ result, message, note = '' }: Score<Explained>): string {
  return result === 'passed' ? note : `${note} ${message}`.trim();
}
