// Gives a `NotebookFile` the files of Jupyter's server.
// Undocumented: This file relies on `contents.save` passing on `expected_hash`, and on jupytext
// joining the hashes of a pair of files.
import { isNotebook } from './work.mjs';
/** @import { Contents, Context, FileModel } from '../api.js' */
/** @import { Disk, Notebook } from './saving-ports.js' */

const AS_TEXT = { type: 'file', format: 'text' };
const AS_NOTEBOOK = { type: 'notebook', format: 'json' };

/** A suspended server never replies, and the learner has to be told that nothing is being saved. */
const READ_TIMEOUT_MS = 10_000;
const WRITE_TIMEOUT_MS = 30_000;

/** Some hubs' servers give no hash. @param {FileModel} file */
export const versionOf = (file) => file.hash ?? file.last_modified;

/** @param {Contents} contents @param {Context} context @returns {Disk} */
export function diskFor(contents, context) {
  /** The hash that the server last gave when it read a file as a notebook. */
  let notebookHash = context.contentsModel.hash;
  /** The end of the last write, even if that write has timed out. @type {Promise<unknown>} */
  let lastWrite = Promise.resolve();
  /** A closed tab writes and loads nothing more, because the learner may have chosen "Discard". */
  const stopIfClosed = () => {
    if (context.isDisposed) throw new Error('The notebook has been closed.');
  };
  /** @param {string} path @param {object} form */
  const get = async (path, form) => {
    // Every write begins with a read, so this keeps a late write from replacing a newer version.
    await withTimeout(lastWrite, READ_TIMEOUT_MS);
    const request = contents.get(path, { content: true, hash: true, ...form });
    const file = await withTimeout(request, READ_TIMEOUT_MS);
    stopIfClosed();
    // This only keeps the time of the last save in the tab's tooltip up to date.
    if (path === context.path) context._updateContentsModel?.({ ...file, ...AS_NOTEBOOK });
    return file;
  };
  /** @param {string} path */
  const getNotebook = async (path) => {
    const file = await get(path, { type: 'notebook' });
    notebookHash = file.hash;
    return file;
  };
  /**
   * Jupytext can pair a notebook with a text file. A load then gets a longer hash, which covers both
   * files, so a read has to report that hash too. Without a pair, this returns `undefined`.
   *
   * @param {string} path @param {FileModel} file the notebook's own file, as text
   */
  const readPair = async (path, { content, hash, last_modified }) => {
    if (!hash || !isNotebook(String(content))) return undefined;
    const isOfPair = (other = '') => other.length > hash.length;
    try {
      // A request without content is cheap, but it misses a pair after the server has restarted.
      const mayBePaired =
        isOfPair(notebookHash) || isOfPair((await get(path, { content: false })).hash);
      const pair = mayBePaired ? await getNotebook(path) : undefined;
      if (!pair || !isOfPair(pair.hash)) return undefined;
      const isOutdated = Date.parse(pair.last_modified) < Date.parse(last_modified);
      const pairedText = isOutdated ? undefined : JSON.stringify(pair.content, null, 1);
      return { version: versionOf(pair), pairedText };
    } catch (error) {
      // Jupytext rejects a pair if somebody has changed only the notebook's own file.
      if (statusOf(error) === 400) return undefined;
      throw error;
    }
  };
  return {
    async read(path) {
      try {
        const file = await get(path, AS_TEXT);
        const pair = await readPair(path, file);
        return { text: String(file.content), version: versionOf(file), ...pair };
      } catch (error) {
        if (statusOf(error) === 404) return undefined;
        throw error;
      }
    },
    async load(path) {
      const file = await getNotebook(path);
      return { notebook: /** @type {Notebook} */ (file.content), version: versionOf(file) };
    },
    async write(path, content, expected) {
      stopIfClosed();
      const form = typeof content === 'string' ? AS_TEXT : AS_NOTEBOOK;
      try {
        // `config.py` makes our server compare this hash. A hub's server and jupytext ignore it.
        const request = contents.save(path, { ...form, content, expected_hash: expected ?? null });
        lastWrite = request.catch(() => {});
        await withTimeout(request, WRITE_TIMEOUT_MS);
        return true;
      } catch (error) {
        if (statusOf(error) === 412) return false;
        throw error;
      }
    },
  };
}

/** @template Reply @param {Promise<Reply>} request @param {number} timeoutMs @returns {Promise<Reply>} */
function withTimeout(request, timeoutMs) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error("The server didn't reply.")), timeoutMs);
    request.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Returns the HTTP status of a failed request, or `undefined` if there was no reply. @param {unknown} error @returns {number | undefined} */
export function statusOf(error) {
  return Object(error).response?.status;
}
