// A double click on a text shows its source, which would give away the answers in all of its folds.
import { forEachPanel } from '../common/notebooks.mjs';
/** @import { App } from '../api.js' */

/** @param {App} app */
export function openFoldsOnDoubleClick({ docRegistry }) {
  /** @param {Event} event */
  const open = (event) => {
    const fold = /** @type {Element} */ (event.target).closest('.jp-MarkdownCell details');
    if (!fold) return;
    event.stopPropagation();
    fold.setAttribute('open', ''); // The second click has closed the fold again.
  };
  forEachPanel(docRegistry, ({ node }) =>
    node.addEventListener('dblclick', open, { capture: true }),
  );
}
