// Stores where the learner is in the course. JupyterLab restores its tabs from a workspace on the
// server, but it gives a second window an empty one, so all windows share this additional workspace.
// Unlike the browser's own storage, it doesn't depend on the port.
/** @import { App } from '../api.js' */

/**
 * @typedef {object} Position
 * @property {string} cell the id of the first cell on the screen
 * @property {number} index that cell's index, in case its id changes
 * @property {number} offset how many pixels of that cell are above the screen
 * @property {number} selected the index of the cell that Shift+Enter would run
 *
 * @typedef {object} Places Release 1.1.0 saved only `path`.
 * @property {string} [path] the notebook that was used last
 * @property {Record<string, Position | undefined>} [positions] by the notebook's path
 * @property {string[]} [read] the paths of the notebooks that have been read to their end
 */

const WORKSPACE = 'lease-lab-place';

/** Reads and updates take turns, so that none of this window's updates is lost. @type {Promise<Places>} */
let latest = Promise.resolve({});
/** @type {((places: Places) => void)[]} */
const listeners = [];

/** Calls `listener` whenever the places have been read or updated. @param {(places: Places) => void} listener */
export const onPlaces = (listener) => void listeners.push(listener);

/**
 * Returns the places, after merging in the fields that `change` returns, if there is such a function.
 *
 * @param {App} app @param {(places: Places) => Places} [change]
 */
export function syncPlaces({ serviceManager: { workspaces } }, change) {
  return (latest = latest.then(async (known) => {
    try {
      const { data } = await workspaces.fetch(WORKSPACE);
      const places = { ...data, ...change?.(data) };
      if (JSON.stringify(places) !== JSON.stringify(data)) {
        await workspaces.save(WORKSPACE, { data: places, metadata: { id: WORKSPACE } });
      }
      for (const listener of listeners) listener(places);
      return places;
    } catch {
      return known; // JupyterLab reports a server that has stopped, so this needs no message of its own.
    }
  }));
}
