// Keeps a prediction's explanation hidden for as long as its result is.
import { forEachLoad, withoutAddedCells } from '../common/notebooks.mjs';
/** @import { App } from '../api.js' */

/**
 * A prediction is a cell whose output is folded when the notebook opens, and the paragraph after it
 * explains the result. We mark both cells for `custom.css` while that output is folded. CSS alone
 * can't find them, because JupyterLab may detach a cell that has been scrolled out of view, and
 * because the reader may fold other outputs.
 *
 * @param {App} app
 */
export function hideExplanations({ docRegistry }) {
  forEachLoad(docRegistry, ({ content }, { model }) => {
    // JupyterLab replaces a cell that is moved, so we remember the ids.
    const folded = content.widgets.flatMap((cell) => (cell.outputHidden ? cell.model.id : []));
    const pairs = withoutAddedCells(model.cells).flatMap(({ id }, index, cells) => {
      const next = cells[index + 1];
      return folded.includes(id) && next?.type === 'markdown' ? [[id, next.id]] : [];
    });
    const update = () => {
      for (const ids of pairs) {
        const [prediction, explanation] = ids.map((id) =>
          content.widgets.find((cell) => cell.model?.id === id),
        );
        const isHidden = Boolean(prediction?.outputHidden);
        prediction?.toggleClass('lease-lab-prediction', isHidden);
        explanation?.toggleClass('lease-lab-hidden-explanation', isHidden);
      }
    };
    // JupyterLab's own signals stay silent when an output is unfolded, but the document reports it.
    model.sharedModel.ydoc.on('update', update);
    update();
  });
}
