// Lets an edit withdraw a pass that was saved with release 1.0.0.
import { forEachContext } from '../common/notebooks.mjs';
import { codeOf, isOldPass, recordOfOldPass } from '../common/verdicts.mjs';
/** @import { App } from '../api.js' */

/**
 * Such a pass doesn't say which code earned it, so we assume that it was the code that the notebook
 * had when it was opened. We record that at the first edit, so that reading changes no file.
 *
 * @param {App} app
 */
export function recordOldPasses({ docRegistry }) {
  forEachContext(docRegistry, (context) => {
    const { model } = context;
    const { cells } = model.toJSON();
    const passes = cells.filter(({ outputs }) => outputs?.some(isOldPass));
    if (passes.length === 0) return;
    const record = () => {
      if (context.isDisposed || passes.length === 0) return;
      if (codeOf(model.toJSON().cells).join() === codeOf(cells).join()) return;
      for (const check of passes.splice(0)) {
        // An empty record keeps a pass below a stub from counting once the stub has been replaced.
        const metadata = { lease_lab: recordOfOldPass(check, cells) ?? {} };
        const outputs = [...model.cells].find(({ id }) => id === check.id)?.outputs;
        outputs?.toJSON().forEach((output, index) => {
          if (isOldPass(output)) outputs.set(index, { ...output, metadata });
        });
      }
    };
    // The notebook mustn't be changed while it is still reporting the edit.
    model.contentChanged.connect(() => queueMicrotask(record));
  });
}
