// Tells the kernel about the whole notebook, and the notebook about the cells that the kernel ran.
import { forEachNotebook, isOurs } from '../common/notebooks.mjs';
/** @import { App, Model } from '../api.js' */

/**
 * JupyterLab sends a kernel only the cell that is run. We add the present code of every cell to the
 * request, so that the kernel can find cells that were edited but not run.
 *
 * @param {App} app
 */
export function sendCodeOfAllCells({ shell }) {
  forEachNotebook(shell, (context) => {
    const { model, sessionContext } = context;
    const extendRequests = () => {
      const kernel = sessionContext.session?.kernel;
      if (!kernel) return;
      const { requestExecute } = Object.getPrototypeOf(kernel);
      kernel.requestExecute = (content, disposeOnDone, metadata) => {
        if (!isOurs(context)) return requestExecute.call(kernel, content, disposeOnDone, metadata);
        const cells = [...model.cells];
        const codeOfCells = Object.fromEntries(
          cells.map(({ id, type, sharedModel }) => [
            id,
            type === 'code' ? sharedModel.getSource() : '',
          ]),
        );
        const extended = { ...metadata, codeOfCells, cellIds: cells.map(({ id }) => id) };
        /** @type {ReturnType<typeof kernel.requestExecute>} */
        const request = requestExecute.call(kernel, content, disposeOnDone, extended);
        // JupyterLab itself reports a request that was cancelled.
        request.done.then(({ content: reply }) => markAsRun(model, reply.ranFirst)).catch(() => {});
        return request;
      };
    };
    sessionContext.kernelChanged.connect(extendRequests);
    extendRequests();
  });
}

/**
 * Removes the "edited" banner from the cells that the kernel ran on another cell's behalf. Their
 * outputs go too, because those came from the code before the edit.
 *
 * @param {Model} model @param {Record<string, string>} [ran] the code that ran, by the cell's id
 */
function markAsRun(model, ran = {}) {
  for (const cell of model.cells) {
    if (!cell.isDirty || ran[cell.id] !== cell.sharedModel.getSource()) continue;
    cell.outputs?.clear();
    cell.isDirty = false;
  }
}
