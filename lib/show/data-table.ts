import isPlainObject from 'lodash/isPlainObject';
import { getBorderCharacters, table } from 'table';
import { bold, escape, paragraph, quiet, Shown, stack } from './shown';
import { printable } from './text';
import { words } from './words';

/**
 * Shows a row for each object, with its keys as headings.
 *
 * @example
 * dataTable([{ storage: 'NONE', lost: 108 }, { storage: 'WRITES_ONLY', lost: 54 }])
 */
export function dataTable(rows: readonly object[], title = ''): Shown {
  if (!Array.isArray(rows)) {
    throw new TypeError(
      `A table takes a list of rows, such as [{ lost: 108 }], not: ${words(rows)}`,
    );
  }
  const titles = title ? [paragraph(bold(title))] : [];
  const records = Array.from(rows, columnsOf);
  const heads = [...new Set(records.flatMap((record) => [...record.keys()]))];
  if (heads.length === 0) return stack(...titles, paragraph(quiet('No rows.')));
  const body = records.map((record) => heads.map((head) => record.get(head)));
  const numbers = heads.map((_, i) =>
    body.every((row) => /number|bigint/.test(typeof (row[i] ?? 0))),
  );
  const cells = body.map((row) => row.map((value) => escape(words(value))));
  return stack(...titles, tableOf(heads.map(printable).map(escape), cells, numbers));
}

/** A row that has no fields, such as a number or a date, stands in a column of its own. */
export function columnsOf(row: unknown): Map<string, unknown> {
  const fields = typeof row === 'object' && row !== null ? Object.entries(row) : [];
  return new Map(fields.length > 0 || isPlainObject(row) ? fields : [['value', row]]);
}

/** A table whose headings and cells are HTML. The styles undo JupyterLab's own, which suit wide tables of numbers. */
export function tableOf(heads: string[], body: string[][], numbers: boolean[] = []): Shown {
  const gap = heads.length > 4 ? 16 : 32;
  const line = 'border-bottom:1px solid #80808060';
  const rowOf = (cells: string[], tag: string, style: string) => {
    const html = cells.map((cell, i) => {
      const align = numbers[i] ? 'right' : 'left';
      const right = i < cells.length - 1 ? gap : 0;
      return `<${tag} style="text-align:${align};padding:6px ${right}px 6px 0;${style}">${cell}</${tag}>`;
    });
    return `<tr style="background:none">${html.join('')}</tr>`;
  };
  const rows = body.map((cells, i) => rowOf(cells, 'td', i < body.length - 1 ? line : ''));
  const plain = [heads, ...body].map((cells) => cells.map((cell) => paragraph(cell).text));
  return new Shown(
    `<table cellpadding="6" style="margin:0;font-size:100%">${rowOf(heads, 'th', line)}${rows.join('')}</table>`,
    table(plain, {
      border: { ...getBorderCharacters('void'), bodyJoin: '  ', joinBody: '─', joinJoin: '  ' },
      drawHorizontalLine: (at) => at === 1,
      columnDefault: { paddingLeft: 0, paddingRight: 0 },
      columns: heads.map((_, i) => ({ alignment: numbers[i] ? 'right' : 'left' })),
    })
      .replace(/ +$/gm, '')
      .trimEnd(),
  );
}
