// Covers the explanation of a task or a prediction until the task passes, the prediction is answered,
// or the reader asks for it.
import { callIn } from '../common/code.mjs';
import { forEachLoad } from '../common/notebooks.mjs';
import { codeOf, isCurrent, joined, nameOf, verdictsIn } from '../common/verdicts.mjs';
/** @import { App, Packages, Panel } from '../api.js' */

const BUTTON = 'lease-lab-continue';
const COVERED = 'lease-lab-covered';
const HEADING = 'h1, h2, h3, h4, h5, h6';
/** The cell that explains a task or a puzzle has one of these folds. */
const ANSWER_FOLD = /<summary>Show (our answer|the race)</;

/** @param {App} app @param {Packages} packages */
export function coverExplanations({ docRegistry }, { NotebookActions }) {
  /** A tab's covers, each with the name of its check. @type {WeakMap<object, { name?: string, uncover(): void }[]>} */
  const covers = new WeakMap();
  /** @param {Panel} panel */
  const uncoverPassed = (panel) => {
    const { cells } = panel.context.model.toJSON();
    const passed = verdictsIn(cells)
      .filter((verdict) => verdict.result === 'passed' && isCurrent(verdict, codeOf(cells)))
      .map(nameOf);
    for (const { name, uncover } of covers.get(panel) ?? [])
      if (name && passed.includes(name)) uncover();
  };
  forEachLoad(docRegistry, (panel, { model }) => {
    covers.get(panel)?.forEach(({ uncover }) => uncover());
    const { cells } = model.toJSON();
    const explanations = cells.flatMap(({ id, cell_type, source, metadata }, index) => {
      if (metadata?.tags?.includes('covers-explanation')) {
        return { uncover: cover(panel, id, { isPrediction: true }) };
      }
      if (cell_type !== 'markdown' || !ANSWER_FOLD.test(joined(source))) return [];
      const nearestCheck = callIn(...codeOf(cells.slice(0, index)).reverse());
      return nearestCheck ? { name: nearestCheck.name, uncover: cover(panel, id) } : [];
    });
    covers.set(panel, explanations);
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
function cover({ content }, cellId, { isPrediction = false } = {}) {
  // JupyterLab replaces a cell that is moved, so we look it up every time.
  const findCell = () => content.widgets.find(({ model }) => model?.id === cellId)?.node;
  const button = document.createElement('button');
  button.className = BUTTON;
  button.dataset.lmSuppressShortcuts = 'true'; // Otherwise, Enter would edit the cell.
  button.innerHTML = '<b>Continue</b> to the explanation, which may give the answer away.';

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
    // A prediction's folds are its options, so opening any of them answers it.
    const options = isPrediction ? text.querySelectorAll('details') : [];
    for (const option of options) {
      option.addEventListener('toggle', () => {
        uncover();
        // The explanation may end below the window, where the next Shift+Enter would pass it.
        parts.at(-1)?.scrollIntoView({ block: 'nearest' });
      });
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
