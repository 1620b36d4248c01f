// Reads the code of a notebook's cells, from a request, from the notebook's file or from a kept copy.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';

/** The code of a notebook's cells at one moment. */
export interface SavedCells {
  savedAtMs: number;
  /** The code of each cell, by the cell's id. It is empty for a Markdown or raw cell. */
  code: Map<string, string>;
}

interface SavedCell {
  id: string;
  cell_type: string;
  source: string | string[];
}

/**
 * Reads the code that a client has sent with its request, which is newer than any earlier run.
 *
 * @param cellIds gives the cells' order, which an object loses if their ids are integers
 */
export function cellsInRequest(codeOfCells: unknown, cellIds: unknown): SavedCells | undefined {
  if (typeof codeOfCells !== 'object' || codeOfCells === null) return undefined;
  const ids: string[] = Array.isArray(cellIds) ? cellIds : Object.keys(codeOfCells);
  const entries = ids.map((id) => [id, String(Reflect.get(codeOfCells, id))] as const);
  return { savedAtMs: Infinity, code: new Map(entries) };
}

/**
 * Reads the notebook that this kernel was started for. Most clients send only the cells that are
 * run, so the saved file is then the only evidence that a cell was edited afterwards.
 *
 * @returns `undefined` if Jupyter didn't name a file, or if the file can't be read at the moment
 */
export function readSavedCells(folder: string): SavedCells | undefined {
  const session = process.env.JPY_SESSION_NAME;
  return session ? readCells(path.join(folder, path.basename(session))) : undefined;
}

/** Returns the newest copy of this kernel's notebook that has a matching cell. A copy's name ends with its date. */
export function findKeptCopy(
  folder: string,
  matches: (source: string) => boolean,
): string | undefined {
  const session = process.env.JPY_SESSION_NAME;
  if (!session || !existsSync(folder)) return undefined;
  return readdirSync(folder)
    .filter((file) => file.startsWith(`${path.basename(session, '.ipynb')}.kept-`))
    .sort()
    .findLast((file) =>
      [...(readCells(path.join(folder, file))?.code.values() ?? [])].some(matches),
    );
}

function readCells(file: string): SavedCells | undefined {
  try {
    const savedAtMs = statSync(file).mtimeMs;
    const cells: SavedCell[] = JSON.parse(readFileSync(file, 'utf8')).cells;
    const codeOf = ({ cell_type, source }: SavedCell): string =>
      cell_type === 'code' ? [source].flat().join('') : '';
    return { savedAtMs, code: new Map(cells.map((cell) => [cell.id, codeOf(cell)])) };
  } catch {
    return undefined;
  }
}
