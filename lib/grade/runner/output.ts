import { stringify } from 'csv-stringify/sync';
import groupBy from 'lodash/groupBy';
import { printableLine } from '../../show/text';
import type { Found, LeftOut } from './find-submissions';
import type { Row } from './grade-class';

/** @param ids the questions that get a column */
export function csvHeader(ids: string[]): string {
  return csvLine(['notebook', 'points', 'of', ...ids, 'error']);
}

export function csvRow(row: Row, ids: string[]): string {
  if ('error' in row) return csvLine([row.notebook, '', '', ...ids.map(() => ''), row.error]);
  const results = ids.map((id) => row.questions.find((each) => each.id === id)?.result ?? '');
  // A warning goes in the error column, so that the columns match the first release's.
  const warning = row.warning ? `Warning: ${row.warning}` : '';
  return csvLine([row.notebook, row.points, row.of, ...results, warning]);
}

export function jsonRow(row: Row): string {
  return `${printableLine(JSON.stringify(row))}\n`;
}

export function describeLeftOut(leftOut: LeftOut[]): string {
  return Object.entries(groupBy(leftOut, 'reason'))
    .flatMap(([reason, group]) => [
      `Left out (${reason}):`,
      ...group.map(({ label }) => `  ${label}`),
    ])
    .map(printableLine)
    .join('\n');
}

export function describeCopiedSolutions(copies: Found[]): string {
  return [
    "These have cells from the course's solutions, so look at them before you trust their points:",
    ...copies.map(({ notebook }) => `  ${printableLine(notebook)}`),
  ].join('\n');
}

function csvLine(fields: (string | number)[]): string {
  return stringify([fields], {
    record_delimiter: 'windows',
    escape_formulas: true,
    // In many countries, a spreadsheet starts a new cell at a semicolon.
    cast: { string: (text) => printableLine(text).replace(/(^ +|;[ "]*)(?=[=+@-])/g, "$1'") },
    quoted_match: ';',
  });
}
