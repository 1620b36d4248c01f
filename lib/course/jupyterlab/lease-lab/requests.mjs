// Tells the kernel about the whole notebook.
import { forEachNotebook, isOurs } from './notebooks.mjs';
/** @import { App } from './api.js' */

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
        const codeOfCells = Object.fromEntries(
          [...model.cells].map(({ id, type, sharedModel }) => [
            id,
            type === 'code' ? sharedModel.getSource() : '',
          ]),
        );
        return requestExecute.call(kernel, content, disposeOnDone, { ...metadata, codeOfCells });
      };
    };
    sessionContext.kernelChanged.connect(extendRequests);
    extendRequests();
  });
}
