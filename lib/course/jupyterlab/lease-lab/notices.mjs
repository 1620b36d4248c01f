// Short messages in the corner of the window. Unlike a dialog, they don't take the keyboard.
/** @import { Packages } from './api.js' */

const SHOWN_FOR_MS = 8_000;

/** The id of the last notice with each text. @type {Map<string, string>} */
const ids = new Map();

/** Shows a notice, in place of an earlier notice with the same text. @param {Packages} packages @param {string} text */
export function notify({ Notification }, text) {
  const earlier = ids.get(text);
  if (earlier) Notification.dismiss(earlier);
  ids.set(text, Notification.info(text, { autoClose: SHOWN_FOR_MS }));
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
