// Protects both versions when an open notebook has unsaved edits and its file has changed.
import { forEachContext, panelsIn } from './notebooks.mjs';
import { CANCELLED } from './saving.mjs';
/** @import { App, Context } from './api.js' */

/**
 * JupyterLab's "File Changed" dialog would open while the learner is typing, and their next Enter
 * would choose "Overwrite". Instead, we save the tab's version as a copy, and ask in a banner that
 * never takes the focus.
 *
 * @param {App} app
 */
export function keepBothVersions({ docRegistry, shell, serviceManager: { contents } }) {
  forEachContext(docRegistry, (context) => {
    /** @type {{ copy: string, banner: HTMLElement } | undefined} */
    let conflict;
    let replacesFile = false;
    const resolve = () => {
      conflict?.banner.remove();
      [conflict, replacesFile] = [undefined, false];
    };
    // This signal follows each successful save or reload.
    context.fileChanged.connect(resolve);

    const useFile = async () => {
      // The latest edits go into the copy first, which ends that save as cancelled.
      await context.save().catch((error) => error.name === CANCELLED || Promise.reject(error));
      await context.revert();
    };
    const useTab = () => {
      replacesFile = true;
      return context.save();
    };

    context._raiseConflict = async (_, version) => {
      const { path } = context;
      if (replacesFile && conflict) {
        replacesFile = false;
        // It is copied as text, because it may not be a valid notebook.
        const asText = { type: 'file', format: 'text' };
        const { content } = await contents.get(path, { ...asText, content: true });
        await contents.save(conflict.copy, { ...asText, content });
        await contents.save(path, version);
        return contents.get(path, { content: false, hash: true });
      }
      const copy = conflict?.copy ?? copyPathOf(context);
      await contents.save(copy, version);
      conflict ??= { copy, banner: bannerFor(copy, useFile, useTab) };
      const panel = panelsIn(shell).find((tab) => tab.context === context);
      if (!conflict.banner.isConnected) panel?.node.append(conflict.banner);
      throw Object.assign(new Error('The file has changed on disk.'), { name: CANCELLED });
    };
  });
}

/** `npm run reset` and `npm run update` name their copies in the same way. @param {Context} context */
function copyPathOf({ path }) {
  const local = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString();
  const time = `${local.slice(0, 10)}-${local.slice(11, 19).replaceAll(':', '')}`;
  return path.replace(/(\.ipynb)?$/, `.kept-${time}.ipynb`);
}

/** @param {string} copy @param {() => unknown} useFile @param {() => unknown} useTab */
function bannerFor(copy, useFile, useTab) {
  const banner = Object.assign(document.createElement('div'), {
    className: 'lease-lab-conflict',
    role: 'alert',
    // The cursor stays in its cell when a button is clicked.
    onmousedown: (/** @type {Event} */ event) => {
      if (event.target instanceof HTMLButtonElement) event.preventDefault();
    },
  });
  const text = `This notebook's file was changed outside this tab, so this tab now saves to a separate copy. Which version do you want to use? The version that you don't choose will be saved as ${copy}.`;
  banner.append(
    Object.assign(document.createElement('p'), { textContent: text }),
    buttonFor('Load the version on disk', useFile),
    buttonFor("Keep this tab's version", useTab),
  );
  return banner;
}

/** @param {string} textContent @param {() => unknown} onclick */
function buttonFor(textContent, onclick) {
  const className = 'jp-mod-styled jp-mod-reject';
  return Object.assign(document.createElement('button'), { textContent, className, onclick });
}
