// Tables, as HTML for a notebook and as aligned text for a terminal.
import isPlainObject from 'lodash/isPlainObject';
import { getBorderCharacters, table } from 'table';
import { bold, escape, paragraph, quiet, Shown, stack } from './shown';
import { printable } from './text';
import { words } from './words';

/**
 * Returns a table with a row for each object, and the objects' keys as its headings.
 *
 * @example
 * dataTable([{ storage: 'NONE', lost: 108 }, { storage: 'WRITES_ONLY', lost: 54 }])
 */
export function dataTable(rows: readonly object[], title = ''): Shown {
  if (!Array.isArray(rows)) {
    throw new TypeError(
      `A table needs an array of rows, such as [{ lost: 108 }], but it received: ${words(rows)}`,
    );
  }
  const titles = title ? [paragraph(bold(title))] : [];
  const records = Array.from(rows, columnsOf);
  const headings = [...new Set(records.flatMap((record) => [...record.keys()]))];
  if (headings.length === 0) return stack(...titles, paragraph(quiet('No rows.')));
  const body = records.map((record) => headings.map((heading) => record.get(heading)));
  const isNumeric = headings.map((_, i) =>
    body.every((row) => /number|bigint/.test(typeof (row[i] ?? 0))),
  );
  const cells = body.map((row) => row.map((value) => escape(words(value))));
  return stack(...titles, tableOf(headings.map(printable).map(escape), cells, isNumeric));
}

/**
 * Returns a row's values by column name. A row without fields, such as a number or a date, gets a
 * single column called `value`.
 */
export function columnsOf(row: unknown): Map<string, unknown> {
  const fields = typeof row === 'object' && row !== null ? Object.entries(row) : [];
  return new Map(fields.length > 0 || isPlainObject(row) ? fields : [['value', row]]);
}

/**
 * Returns a table whose headings and cells are given as HTML. Its inline styles override
 * JupyterLab's, which are designed for wide tables of numbers.
 */
export function tableOf(headings: string[], body: string[][], isNumeric: boolean[] = []): Shown {
  const gap = headings.length > 4 ? 16 : 32;
  const line = 'border-bottom:1px solid #80808060';
  const rowOf = (cells: string[], tag: string, style: string) => {
    const html = cells.map((cell, i) => {
      const align = isNumeric[i] ? 'right' : 'left';
      const right = i < cells.length - 1 ? gap : 0;
      return `<${tag} style="text-align:${align};padding:6px ${right}px 6px 0;${style}">${cell}</${tag}>`;
    });
    return `<tr style="background:none">${html.join('')}</tr>`;
  };
  const rows = body.map((cells, i) => rowOf(cells, 'td', i < body.length - 1 ? line : ''));
  const plain = [headings, ...body].map((cells) => cells.map((cell) => paragraph(cell).text));
  return new Shown(
    `<table cellpadding="6" style="margin:0;font-size:100%">${rowOf(headings, 'th', line)}${rows.join('')}</table>`,
    table(plain, {
      border: { ...getBorderCharacters('void'), bodyJoin: '  ', joinBody: '─', joinJoin: '  ' },
      drawHorizontalLine: (at) => at === 1,
      columnDefault: { paddingLeft: 0, paddingRight: 0 },
      columns: headings.map((_, i) => ({ alignment: isNumeric[i] ? 'right' : 'left' })),
    })
      .replace(/ +$/gm, '')
      .trimEnd(),
  );
}
