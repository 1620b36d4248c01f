// Keeps the learner's cursor when a notebook is reloaded.
// Undocumented: This file and reading.mjs rely on a notebook's `update()` drawing more of its cells.
import { forEachPanel } from '../common/notebooks.mjs';
/** @import { App, Cell, Cursor, Panel } from '../api.js' */

/**
 * A reload replaces the cells, so the learner's next keys would go nowhere. We return the focus and
 * the cursor to the cell with the same id.
 *
 * @param {App} app
 */
export function keepCursorOnReload({ docRegistry }) {
  forEachPanel(docRegistry, ({ content }, { model }) => {
    const load = model.fromJSON.bind(model);
    model.fromJSON = (notebook) => {
      const { model: active, editor } = content.activeCell ?? {};
      const id = active?.id;
      const cursor = editor?.hasFocus() ? editor.getCursorPosition() : undefined;
      const hadFocus = content.node.contains(document.activeElement);
      load(notebook);
      const cell = content.widgets.find((each) => each.model.id === id && !each.isHidden);
      if (!cell || !cursor) content.mode = 'command';
      if (cell) content.activeCellIndex = content.widgets.indexOf(cell);
      void drawUpToActiveCell(content).then(() => {
        if (cell && cursor) placeCursor(cell, cursor);
        else if (hadFocus) content.activate();
      });
    };
  });
}

/**
 * A cell can't take the focus until it is drawn, and JupyterLab would draw most cells only when the
 * browser is idle. Each update draws at least one more cell, before the browser handles another key.
 *
 * @param {Panel['content']} content
 */
async function drawUpToActiveCell(content) {
  for (const each of content.widgets.slice(0, content.activeCellIndex + 1)) {
    if (!each.editor) content.update();
    await each.ready;
  }
}

/** The cell's text may have become shorter. @param {Cell} cell @param {Cursor} cursor */
function placeCursor({ editor }, cursor) {
  if (!editor) return;
  const line = Math.min(cursor.line, editor.lineCount - 1);
  const column = Math.min(cursor.column, editor.getLine(line)?.length ?? 0);
  editor.setCursorPosition({ line, column }, { scroll: false });
  editor.focus();
}
