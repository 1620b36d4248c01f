import { stringify } from 'csv-stringify/sync';
import groupBy from 'lodash/groupBy';
import { printableLine } from '../../../show/text';
import type { Found, LeftOut } from '../find/find-submissions';
import type { Row } from '../run/grade-class';

/** Returns the first line of `--csv`, with a column for each of the questions in `ids`. */
export function csvHeader(ids: string[]): string {
  return csvLine(['notebook', 'points', 'of', ...ids, 'error']);
}

/** Returns a notebook's line of `--csv`. `ids` must be the same as for the header. */
export function csvRow(row: Row, ids: string[]): string {
  if ('error' in row) return csvLine([row.notebook, '', '', ...ids.map(() => ''), row.error]);
  const results = ids.map((id) => row.questions.find((each) => each.id === id)?.result ?? '');
  // A warning goes in the error column, so that the columns stay the same as the prototype's.
  const warning = row.warning ? `Warning: ${row.warning}` : '';
  return csvLine([row.notebook, row.points, row.of, ...results, warning]);
}

/**
 * Returns a notebook's line of `--json`, with control characters escaped so that it is safe to
 * print.
 *
 * The line is `{ notebook, error }`, or `{ notebook, points, of, questions }` with an optional
 * `warning`. Exercise 2 adds `writtenAnswers: [{ id, text }]`, in which `text` may be `null`.
 *
 * Each question has an `id`, `title`, `points`, `of`, a `message` in Markdown, and a `result` of
 * `passed`, `failed` or `not attempted`. It may also have the number of the graded `cell`, counted
 * from 1, and a `note` if the graded code has a type error, or may not be what the learner intended.
 */
export function jsonRow(row: Row): string {
  return `${printableLine(JSON.stringify(row))}\n`;
}

/** Returns a list of the files that got no row, grouped by the reason. */
export function describeLeftOut(leftOut: LeftOut[]): string {
  return Object.entries(groupBy(leftOut, 'reason'))
    .flatMap(([reason, group]) => [
      `Left out (${reason}):`,
      ...group.map(({ label }) => `  ${label}`),
    ])
    .map(printableLine)
    .join('\n');
}

/** Returns a warning that lists the notebooks with cells from the course's solutions. */
export function describeCopiedSolutions(copies: Found[]): string {
  return [
    "These notebooks contain cells from the course's solutions, so read them before you accept their points:",
    ...copies.map(({ notebook }) => `  ${printableLine(notebook)}`),
  ].join('\n');
}

/** Formats a line in which a spreadsheet can't mistake any text for a formula. */
export function csvLine(fields: (string | number)[]): string {
  return stringify([fields], {
    record_delimiter: 'windows',
    escape_formulas: true,
    // In many locales, a spreadsheet also starts a new cell at a semicolon, so a formula could
    // begin after one.
    cast: {
      string: (text) => printableLine(text).replace(/(^ +|;[ "]*)(?=[=+@＝＋＠－-])/g, "$1'"),
    },
    quoted_match: ';',
  });
}
