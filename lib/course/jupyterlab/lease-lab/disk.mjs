// Gives a `NotebookFile` the files of Jupyter's server.
/** @import { Contents, Context, FileModel } from './api.js' */
/** @import { Disk, Notebook } from './saving-ports.js' */

const AS_TEXT = { type: 'file', format: 'text' };
const AS_NOTEBOOK = { type: 'notebook', format: 'json' };

/** A suspended server never replies, and the learner has to be told that nothing is being saved. */
const READ_TIMEOUT_MS = 10_000;

/** Some hubs' servers give no hash. @param {FileModel} file */
export const versionOf = (file) => file.hash ?? file.last_modified;

/** @param {Contents} contents @param {Context} context @returns {Disk} */
export function diskFor(contents, context) {
  /** A closed tab writes and loads nothing more, because the learner may have chosen "Discard". */
  const stopIfClosed = () => {
    if (context.isDisposed) throw new Error('The notebook has been closed.');
  };
  /** @param {string} path @param {object} form */
  const get = async (path, form) => {
    const file = await withTimeout(contents.get(path, { ...form, content: true, hash: true }));
    stopIfClosed();
    // This only keeps the time of the last save in the tab's tooltip up to date.
    if (path === context.path) context._updateContentsModel?.({ ...file, ...AS_NOTEBOOK });
    return file;
  };
  return {
    async read(path) {
      try {
        const file = await get(path, AS_TEXT);
        return { text: String(file.content), version: versionOf(file) };
      } catch (error) {
        if (statusOf(error) === 404) return undefined;
        throw error;
      }
    },
    async load(path) {
      const file = await get(path, { type: 'notebook' });
      return { notebook: /** @type {Notebook} */ (file.content), version: versionOf(file) };
    },
    async write(path, content, expected) {
      stopIfClosed();
      const form = typeof content === 'string' ? AS_TEXT : AS_NOTEBOOK;
      try {
        // `config.py` makes our server compare this hash. A hub's server ignores it.
        await contents.save(path, { ...form, content, expected_hash: expected ?? null });
        return true;
      } catch (error) {
        if (statusOf(error) === 412) return false;
        throw error;
      }
    },
  };
}

/** @template Reply @param {Promise<Reply>} request @returns {Promise<Reply>} */
function withTimeout(request) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error("The server didn't reply.")), READ_TIMEOUT_MS);
    request.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Returns the HTTP status of a failed request, or `undefined` if there was no reply. @param {unknown} error @returns {number | undefined} */
export function statusOf(error) {
  return Object(error).response?.status;
}
