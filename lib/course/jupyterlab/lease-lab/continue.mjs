// Covers a task's explanation until the task passes or the reader asks for it.
import { forEachLoad, withoutAddedCells } from './notebooks.mjs';
import { isTask, verdictOf } from './progress.mjs';
/** @import { App, Packages, Panel } from './api.js' */

const BUTTON = 'lease-lab-continue';
const COVERED = 'lease-lab-covered';
const HEADING = 'h1, h2, h3, h4, h5, h6';

/** @param {App} app @param {Packages} packages */
export function coverExplanations({ docRegistry }, { NotebookActions }) {
  /** The functions that remove a tab's covers, by the ids of their tasks. @type {WeakMap<object, Map<unknown, () => void>>} */
  const covers = new WeakMap();
  /** @param {Panel} panel */
  const uncoverPassed = (panel) => {
    const { cells } = panel.context.model.toJSON();
    for (const task of cells.filter(isTask)) {
      if (verdictOf(task, cells)?.result === 'passed') covers.get(panel)?.get(task.id)?.();
    }
  };
  forEachLoad(docRegistry, (panel, { model }) => {
    covers.get(panel)?.forEach((uncover) => uncover());
    const cells = withoutAddedCells(model.toJSON().cells);
    const tasks = cells.flatMap((cell, index) =>
      isTask(cell) ? [/** @type {const} */ ([cell.id, cover(panel, cells[index + 1]?.id)])] : [],
    );
    covers.set(panel, new Map(tasks));
    uncoverPassed(panel);
  });
  NotebookActions.executed.connect((_, { notebook: { parent } }) => {
    if (parent && covers.has(parent)) uncoverPassed(/** @type {Panel} */ (parent));
  });
}

/**
 * Covers the explanation in a cell, and returns the function that uncovers it.
 *
 * @param {Panel} panel @param {string | undefined} cellId
 */
function cover({ content }, cellId) {
  // JupyterLab replaces a cell that is moved, so we look it up every time.
  const findCell = () => content.widgets.find(({ model }) => model?.id === cellId)?.node;
  const button = document.createElement('button');
  button.className = BUTTON;
  button.dataset.lmSuppressShortcuts = 'true'; // Otherwise, Enter would edit the cell.
  button.innerHTML = '<b>Continue</b> to the explanation, which gives the answer away.';

  const uncover = () => {
    observer.disconnect();
    button.remove();
    for (const part of findCell()?.querySelectorAll(`.${COVERED}`) ?? []) {
      part.classList.remove(COVERED);
      part.removeAttribute('hidden');
    }
  };
  const update = () => {
    const text = findCell();
    if (!text || text.contains(button)) return;
    const parts = explanationIn(text);
    parts[0]?.before(button);
    for (const part of parts) {
      part.classList.add(COVERED);
      // The browser's own search and links can still find such text, and then send this event.
      part.setAttribute('hidden', 'until-found');
      part.addEventListener('beforematch', uncover);
    }
  };
  button.onclick = () => {
    uncover();
    content.activate(); // The focus would otherwise disappear with the button.
  };
  // JupyterLab draws Markdown when it comes into view, and again after an edit.
  const observer = new MutationObserver(update);
  observer.observe(content.node, { childList: true, subtree: true });
  update();
  return uncover;
}

/** Returns the elements between a cell's first folds and the next heading. @param {HTMLElement} cell */
function explanationIn(cell) {
  const parts = [...(cell.querySelector('.jp-RenderedMarkdown')?.children ?? [])];
  const heading = parts.findIndex((part) => part.matches(HEADING));
  const section = heading < 0 ? parts : parts.slice(0, heading);
  const start = section.findIndex((part) => part.matches('details + :not(details)'));
  return start < 0 ? [] : section.slice(start);
}
