import { type CsvError, parse } from 'csv-parse/sync';

/** A row of the file. It covers several lines if a quoted field contains a line break. */
interface CsvRecord {
  fields: string[];
  text: string;
  /** The index of the first line after the record. */
  end: number;
}

interface Header extends CsvRecord {
  delimiter: string;
}

const DELIMITERS = [',', ';', '\t', '|'];
/** A price has at most twelve digits before its decimal point. */
const MAX_CENTS = 1e14;

/**
 * Reads a price file as editors and spreadsheets save it, and returns each product's price in cents.
 *
 * @throws if a line is invalid or ambiguous. The message names the file and the line.
 */
export function parsePrices(bytes: Uint8Array, file: string): Record<string, number> {
  const fault = (line: number, reason: string): Error =>
    new Error(`${file}, line ${line}: ${reason}.`);

  const lines = decode(bytes).split(/\r\n|\r|\n/);
  const header = findHeader(lines);
  if (!header) throw fault(1, 'the header "product,price" is missing');
  const { fields: columns, delimiter } = header;

  const prices = new Map<string, number>();
  for (let index = header.end; index < lines.length;) {
    const line = index + 1;
    const record = readRecord(lines, index, delimiter);
    if (!record) throw fault(line, 'a quotation mark is not closed at the end of its field');
    const { fields, text } = record;
    index = record.end;
    if (fields.every((field) => field === '')) continue;
    if (fields.some((field) => containsPriceRow(field, header))) {
      throw fault(line, 'a quotation mark encloses several rows of prices; close it or remove it');
    }

    const product = fields[columns.indexOf('product')];
    const price = fields[columns.indexOf('price')];
    // If the delimiter is a comma, `tea,4,50` has an extra field, and `tea;4,50` would be misread
    // as the product "tea;4" with a price of 50.
    const hasExtraField = fields.slice(columns.findLastIndex(Boolean) + 1).some(Boolean);
    const isMixed = /[;\t|]\W*[\d.]+$/.test(product) && !text.includes(`"${product}"`);
    if (!product || !price || hasExtraField || isMixed) {
      const expected = `a product and a price, separated by ${quote(delimiter)} as in the header`;
      throw fault(line, `expected ${expected}, but found ${quote(text)}`);
    }
    if (/^(grand )?total:?$/i.test(product))
      throw fault(line, 'a total is not a product, so remove this row');
    const cents = centsOf(price);
    if (cents === undefined) throw fault(line, `write the price ${quote(price)} like 1234.50`);
    if (prices.has(product))
      throw fault(line, `${quote(product)} has a price already, so remove one of its rows`);
    prices.set(product, cents);
  }
  if (prices.size === 0) throw fault(header.end, 'no prices follow the header');
  return Object.fromEntries(prices);
}

function decode(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder('utf-16le').decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder('utf-16be').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    // Excel saves Windows-1252 by default. Some releases of Node decode it as Latin-1, which lacks the euro sign.
    return new TextDecoder('windows-1252').decode(bytes).replaceAll('\x80', '€');
  }
}

/** Searches all lines, because a spreadsheet may have a title above its header. */
function findHeader(lines: string[]): Header | undefined {
  for (const index of lines.keys()) {
    for (const delimiter of DELIMITERS) {
      const record = readRecord(lines, index, delimiter);
      const fields = record?.fields.map((field) => field.toLowerCase()) ?? [];
      if (record && fields.includes('product') && fields.includes('price')) {
        return { ...record, fields, delimiter };
      }
    }
  }
  return undefined;
}

/** Returns the record that begins at `lines[start]`, or `undefined` if its quotation marks are invalid. */
function readRecord(lines: string[], start: number, delimiter: string): CsvRecord | undefined {
  let end = start + 1;
  while (end > start) {
    const text = lines.slice(start, end).join('\n');
    try {
      const [fields = []] = parse(text, { delimiter, trim: true, relax_quotes: true });
      return { fields: fields.map((field) => field.trim().normalize()), text, end };
    } catch (error) {
      if ((error as CsvError).code !== 'CSV_QUOTE_NOT_CLOSED') break;
    }
    // The field is still open, so the record extends at least to the next quotation mark.
    end = lines.findIndex((line, index) => index >= end && line.includes('"')) + 1;
  }
  return undefined;
}

/** Two stray quotation marks form a valid field, which would silently hide the rows between them. */
function containsPriceRow(field: string, { fields: columns, delimiter }: Header): boolean {
  if (!field.includes('\n')) return false;
  return field.split('\n').some((line) => {
    const fields = readRecord([line], 0, delimiter)?.fields ?? line.split(delimiter);
    return fields.length > 1 && centsOf(fields[columns.indexOf('price')] ?? '') !== undefined;
  });
}

/**
 * Accepts 4.5, 4,50, $4.50, 1.234,50 € and 4.50E+00. It rejects 1.234, which means more than a
 * thousand in some countries.
 */
function centsOf(price: string): number | undefined {
  const amount = price.replace(/^\p{Sc}\s*|\s*\p{Sc}$/u, '');
  if (/^\d+([.,]\d+)?e[+-]?\d+$/i.test(amount)) return centsOfScientific(amount);
  const match =
    /^(\d{1,12})(?:[.,](\d\d?))?$/.exec(amount) ??
    /^(\d{1,3}(?:[,'\s]\d{3}){1,3})\.(\d\d?)$/.exec(amount) ??
    /^(\d{1,3}(?:[.'\s]\d{3}){1,3}),(\d\d?)$/.exec(amount);
  if (!match) return undefined;
  const [, whole, fraction = ''] = match;
  return Number(whole.replace(/\D/g, '') + fraction.padEnd(2, '0'));
}

/** Adds 2 to the exponent, because multiplying by 100 would introduce a rounding error. */
function centsOfScientific(amount: string): number | undefined {
  const [mantissa, exponent] = amount.replace(',', '.').split(/e/i);
  const cents = Number(`${mantissa}e${Number(exponent) + 2}`);
  return Number.isInteger(cents) && cents < MAX_CENTS ? cents : undefined;
}

function quote(text: string): string {
  return JSON.stringify(text.length > 60 ? `${text.slice(0, 60)}…` : text);
}
