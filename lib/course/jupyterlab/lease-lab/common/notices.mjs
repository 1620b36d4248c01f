// Short messages in the corner of the window. Unlike a dialog, they don't take the keyboard.
/** @import { Packages } from '../api.js' */

const SHOWN_FOR_MS = 8_000;

/** The last notice with each text. @type {Map<string, { id: string, atMs: number }>} */
const notices = new Map();

/** Shows a notice, unless the same one is still on the screen. @param {Packages} packages @param {string} text */
export function notify({ Notification }, text) {
  const earlier = notices.get(text);
  if (earlier && Date.now() - earlier.atMs < SHOWN_FOR_MS) return;
  // JupyterLab would otherwise list every repetition in its notification centre.
  if (earlier) Notification.dismiss(earlier.id);
  const id = Notification.info(text, { autoClose: SHOWN_FOR_MS });
  notices.set(text, { id, atMs: Date.now() });
}

/**
 * Returns the plugins that replace JupyterLab's dialog about a lost connection with a notice. A hub
 * keeps its own dialog, because that dialog offers to restart the server.
 *
 * @param {Packages} packages
 */
export function outagePlugins(packages) {
  if (packages.PageConfig.getOption('hubPrefix')) return [];
  const text = `JupyterLab's server can't be reached. If it has stopped, run "npm start" again.`;
  const activate = () => async () => notify(packages, text);
  return [{ id: 'lease-lab:reportOutages', provides: packages.IConnectionLost, activate }];
}
