// Keeps an open notebook in step with its file.
import { forEachPanel, isBusy, isOurs, panelsIn } from './notebooks.mjs';
/** @import { App, Cell, Cursor, Panel } from './api.js' */

/** The window that the learner has just left may need this long to finish its save. */
const OTHER_SAVE_MS = 700;

/**
 * Another window, `npm run reset` or `npm run update` may have changed a notebook that is open here.
 * Editing the old version would lead to a conflict, so we reload it when the learner returns.
 *
 * @param {App} app
 */
export function reloadChangedNotebooks({ shell, serviceManager }) {
  /** @param {Panel} panel */
  const reload = async (panel) => {
    const { context } = panel;
    const known = context.contentsModel?.hash;
    if (!known || !isOurs(context)) return;
    const { hash } = await serviceManager.contents.get(context.path, {
      content: false,
      hash: true,
    });
    // If the known hash has changed in the meantime, this window has saved or reloaded the file itself.
    if (hash === known || context.isDisposed || context.contentsModel?.hash !== known) return;
    if (!context.model.dirty && !isBusy(panel)) await context.revert();
  };
  // If a file has been deleted, its tab may be the last copy, so that tab is left as it is.
  const reloadAll = () => void Promise.allSettled(panelsIn(shell).map(reload));
  window.addEventListener('focus', () => {
    reloadAll();
    setTimeout(reloadAll, OTHER_SAVE_MS);
  });
  shell.currentChanged.connect(reloadAll);
}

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
      const cell = content.widgets.find((each) => each.model.id === id);
      if (!cell || !cursor) content.mode = 'command';
      if (cell && !cell.isHidden) content.activeCellIndex = content.widgets.indexOf(cell);
      if (cell && cursor) void cell.ready.then(() => placeCursor(cell, cursor));
      else if (hadFocus) content.activate();
    };
  });
}

/** The cell's text may have become shorter. @param {Cell} cell @param {Cursor} cursor */
function placeCursor({ editor }, cursor) {
  if (!editor) return;
  const line = Math.min(cursor.line, editor.lineCount - 1);
  const column = Math.min(cursor.column, editor.getLine(line)?.length ?? 0);
  editor.setCursorPosition({ line, column }, { scroll: false });
  editor.focus();
}
