// Keeps a copy of the notebook when one of the course's cells is removed, and tells the learner.
import { watchCells } from '../common/cell-changes.mjs';
import { answersCheckedIn, defines } from '../common/code.mjs';
import { openNotebook, withoutAddedCells } from '../common/notebooks.mjs';
import { hasTextOf } from './work.mjs';
/** @import { App, Model, Packages } from '../api.js' */
/** @import { NotebookFile } from './notebook-file.mjs' */
/** @import { Notebook } from './saving-ports.js' */

/**
 * A cell that keeps its id can lose text too. Undoing a move brings back the text from before the
 * move, and a split puts the first part into a new cell, which counts as the learner's.
 *
 * @param {App} app @param {Packages} packages @param {Model} model @param {NotebookFile} file
 */
export function keepRemovedCells(app, { Notification }, model, file) {
  /** The notice for each copy, and the cells that it is about. @type {Map<string, { id: string, cells: Notebook['cells'] }>} */
  const notices = new Map();
  /** @param {string} path */
  const dismiss = (path) => {
    const notice = notices.get(path);
    if (notice) Notification.dismiss(notice.id);
    notices.delete(path);
  };
  /** Pasting may give a cell a new id, so this compares only the text. @param {Notebook['cells']} cells */
  const areBack = (cells) => {
    const sources = model.toJSON().cells.map(({ source }) => source);
    return cells.every(({ source }) => sources.includes(source));
  };

  watchCells(model, async (before, after) => {
    for (const [path, { cells }] of notices) if (areBack(cells)) dismiss(path);
    const lost = [...withoutAddedCells(before.cells), ...lostAnswers(before, after)].filter(
      (cell) => cell.id && !hasTextOf(after, cell),
    );
    if (lost.length === 0) return;
    const fate = after.cells.some(({ id }) => id === lost[0].id) ? 'changed' : 'removed';
    const subject =
      withoutAddedCells(lost).length > 0 ? "One of the course's cells" : 'A cell with an answer';
    const command = model.sharedModel.undoManager.undoing ? 'Redo' : 'Undo';
    const path = await file.keep(before, lost);
    if (areBack(lost)) return;
    const cells = [...lost, ...(notices.get(path)?.cells ?? [])];
    dismiss(path);
    // JupyterLab shows only 140 characters of a notice, so the path has to be in the link.
    const text = `${subject} was ${fate}. To get it back, choose Edit > ${command} Cell Operation now, or copy it later from this file:`;
    const actions = [{ label: path, displayType: 'link', callback: () => openNotebook(app, path) }];
    notices.set(path, { id: Notification.warning(text, { autoClose: false, actions }), cells });
  });
}

/**
 * Returns the cells that defined an answer which no cell defines any more. An answer that was merged,
 * or pasted from a copy, has a new id, so only its code shows that it isn't a scratch cell.
 *
 * @param {Notebook} before @param {Notebook} after
 */
function lostAnswers(before, after) {
  const names = before.cells.flatMap(({ source }) => answersCheckedIn(String(source)));
  return names.flatMap((name) => {
    /** @param {Notebook['cells'][0] & { cell_type?: string }} cell */
    const hasAnswer = (cell) => cell.cell_type === 'code' && defines(String(cell.source), name);
    return after.cells.some(hasAnswer) ? [] : before.cells.filter(hasAnswer);
  });
}
