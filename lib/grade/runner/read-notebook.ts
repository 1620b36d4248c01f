import { isUtf8 } from 'node:buffer';
import { NOTEBOOK_FORMAT } from '../../manifest';

/** A notebook's JSON, with every field that it was saved with. */
export interface Notebook {
  cells: NotebookCell[];
  metadata?: { lease_lab?: { format?: unknown }; [field: string]: unknown };
  [field: string]: unknown;
}

export interface NotebookCell {
  id?: string;
  cell_type: string;
  source: string | string[];
  metadata?: Record<string, unknown>;
  [field: string]: unknown;
}

/**
 * Parses a notebook in UTF-8, UTF-16 or Windows-1252, with or without a byte order mark.
 *
 * @throws an error whose message continues the sentence "The file can't be read: …"
 */
export function parseNotebook(content: Uint8Array | string): Notebook {
  const text = (typeof content === 'string' ? content : decodeText(content)).trim();
  let notebook: Partial<Notebook> | null;
  try {
    notebook = JSON.parse(text);
  } catch (error) {
    throw new Error(whyNotJson(text, error as Error));
  }
  if (!Array.isArray(notebook?.cells)) throw new Error(`it has no list of cells. ${COPY_AGAIN}`);
  const damaged = notebook.cells.findIndex((cell) => !isCell(cell));
  if (damaged >= 0)
    throw new Error(`its cell ${damaged + 1} has no valid type or text. ${COPY_AGAIN}`);
  return notebook as Notebook;
}

/** The version of the course's notebook format. Formats 1 and 2 carry no stamp. */
export function formatOf({ cells, metadata }: Notebook): number {
  const stamp = metadata?.lease_lab?.format;
  if (stamp !== undefined && stamp !== null) {
    if (/^[1-9]\d*$/.test(String(stamp))) return Number(stamp);
    throw new Error("its metadata.lease_lab.format isn't a version number");
  }
  const countIds = (pattern: RegExp): number =>
    cells.filter(({ id }) => pattern.test(String(id))).length;
  const [first, second] = [countIds(/^(ex\d|\d\d)-/), countIds(/^(md|ts)-/)];
  if (first !== second) return first > second ? 1 : 2;
  // Some editors drop or replace cell ids.
  return cells.some((cell) => FORMAT_1_CODE.test(sourceOf(cell))) ? 1 : 2;
}

/** Throws if only a later release can read the notebook. */
export function refuseNewerFormat(notebook: Notebook): void {
  const format = formatOf(notebook);
  if (format <= NOTEBOOK_FORMAT) return;
  throw new Error(
    `it's in notebook format ${format}, and this course reads formats up to ${NOTEBOOK_FORMAT}. ` +
      'Get the newer course with: npm run update',
  );
}

export function sourceOf({ source }: NotebookCell): string {
  return typeof source === 'string' ? source : source.join('');
}

/** Decodes JSON or code. Both begin with ASCII, so a zero byte gives UTF-16 away. */
export function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const decode = (encoding: string): string => new TextDecoder(encoding).decode(bytes);
  if ((first === 0xff && second === 0xfe) || second === 0) return decode('utf-16le');
  if ((first === 0xfe && second === 0xff) || first === 0) return decode('utf-16be');
  if (isUtf8(bytes)) return decode('utf-8');
  // Without `stream`, some versions of Node decode Latin-1, which has no curly quotes.
  return new TextDecoder('windows-1252').decode(bytes, { stream: true });
}

const COPY_AGAIN = 'Save it in JupyterLab, and copy it again';

/** Only format 1 imported `hint`, and gave `notAttempted` a type argument. */
const FORMAT_1_CODE =
  /\bnotAttempted<|\bimport \{[\w\s,]{0,500}\bhint\b[\w\s,]{0,500}\} from ['"]\.\.\/lib/;

function isCell(cell: Partial<NotebookCell> | null): boolean {
  return (
    ['code', 'markdown', 'raw'].includes(cell?.cell_type ?? '') &&
    [cell?.source].flat().every((line) => typeof line === 'string')
  );
}

function whyNotJson(text: string, error: Error): string {
  const lineAt = (offset: number): number => text.slice(0, offset).split('\n').length;
  if (text === '') return `it's empty. ${COPY_AGAIN}`;
  const conflict = /^<{7}( |$)/m.exec(text);
  if (conflict) {
    const line = lineAt(conflict.index);
    return `it has git's conflict marks, from line ${line} on. In its clone, run: npm run update`;
  }
  if (/^<(!doctype|html)/i.test(text)) return `it's a web page, not a notebook. ${COPY_AGAIN}`;
  if (text.startsWith('version https://git-lfs')) {
    return "it's a Git LFS pointer. In its clone, run: git lfs pull";
  }
  if (!text.startsWith('{') && !text.includes('"cell_type"')) {
    return "it isn't a notebook. Hand in the .ipynb file";
  }
  const offset = /at position (\d+)/.exec(error.message)?.[1];
  const cause = offset
    ? `its JSON breaks at line ${lineAt(Number(offset))}`
    : error.message.replace(/[\s\p{Cc}]+/gu, ' ');
  return `it isn't a whole notebook (${cause}). ${COPY_AGAIN}`;
}
