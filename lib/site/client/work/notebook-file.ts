import type { SavedDraft } from './drafts';

export interface NotebookFile {
  cells: { id?: string; cell_type: string; source: string | string[]; metadata: object }[];
}

/** Returns a cell's id, or one made from its position if the notebook's editor wrote no ids. */
export const idOf = (cell: { id?: unknown }, index: number): string =>
  String(cell.id ?? `cell-${index}`);

/** Returns the JSON of a notebook with the reader's edits, as JupyterLab would save it. */
export function withDrafts(notebook: NotebookFile, drafts: Map<string, SavedDraft>): string {
  const ids = notebook.cells.map(idOf);
  const cells = notebook.cells.map((cell, index) => {
    const text = drafts.get(ids[index])?.text;
    if (text === undefined) return cell;
    const notRun = cell.cell_type === 'code' ? { outputs: [], execution_count: null } : {};
    return { ...cell, ...notRun, source: linesOf(text) };
  });
  // Edits to cells that no longer exist become raw cells, which don't run and so earn no points.
  for (const [id, { text }] of drafts) {
    if (text && !ids.includes(id)) {
      cells.push({ cell_type: 'raw', id, metadata: {}, source: linesOf(text) });
    }
  }
  return `${JSON.stringify({ ...notebook, cells }, null, 1)}\n`;
}

const linesOf = (text: string) => text.split(/(?<=\n)/);
