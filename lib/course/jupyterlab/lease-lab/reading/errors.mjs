// Marks the errors among a cell's outputs, so that `custom.css` can show them whole.
import { forEachPanel } from '../common/notebooks.mjs';
/** @import { App } from '../api.js' */

/** JupyterLab draws an error exactly like text from `console.error`, so CSS alone can't tell them apart. @param {App} app */
export function markErrors({ docRegistry }) {
  forEachPanel(docRegistry, ({ content }) => {
    const mark = () => {
      for (const { model, outputArea } of content.widgets) {
        outputArea?.widgets.forEach((output, index) =>
          output.toggleClass('lease-lab-error', model?.outputs?.get(index)?.type === 'error'),
        );
      }
    };
    new MutationObserver(mark).observe(content.node, { childList: true, subtree: true });
    mark();
  });
}
