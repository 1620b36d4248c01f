// Says that a notebook isn't being saved to its file. A dialog would take the learner's next keys.
import { statusOf } from './disk.mjs';
/** @import { Status } from './saving-ports.js' */

const BANNER = 'lease-lab-banner';

/**
 * Shows the banner for a status, or removes it if the status needs none.
 *
 * @param {HTMLElement} tab @param {Status} status @param {boolean} autosaves
 * @param {Record<'useFile' | 'useTab', () => Promise<void>>} choices
 */
export function showBanner(tab, status, autosaves, { useFile, useTab }) {
  const text = bannerText(status, autosaves);
  const shown = tab.querySelector(`:scope > .${BANNER}`);
  // A new element would be read out again by a screen reader, and would miss a click in progress.
  if (shown?.firstChild?.textContent === text) return;
  if (shown?.contains(document.activeElement)) {
    const cell = /** @type {HTMLElement | null} */ (tab.querySelector('.jp-Cell.jp-mod-active'));
    cell?.focus({ preventScroll: true });
  }
  shown?.remove();
  if (!text) return;
  const banner = element('div', { className: BANNER, role: 'alert' });
  banner.append(element('p', { textContent: text }));
  if (status.state === 'conflict') {
    banner.append(
      button('Load the version on disk', useFile),
      button("Keep this tab's version", useTab),
    );
  }
  tab.append(banner);
  // The style sheet makes the cells end above the banner, whose height depends on the tab's width.
  const measure = () => tab.style.setProperty(`--${BANNER}-height`, `${banner.offsetHeight}px`);
  new ResizeObserver(() => banner.isConnected && measure()).observe(banner);
}

/** Returns `undefined` if the status needs no banner. @param {Status} status @param {boolean} autosaves */
export function bannerText({ state, copyPath, error }, autosaves) {
  if (state === 'conflict') {
    return `This notebook's file was changed outside this tab, so this tab now saves to ${copyPath}. Which version do you want to use? The other version will be kept as a copy.`;
  }
  if (state !== 'failed') return undefined;
  const [cause, remedy] = explainFailure(error);
  const next = autosaves ? 'This tab keeps trying to save.' : 'Then save again.';
  return `Your latest edits aren't saved, because ${cause}. Keep this tab open, and ${remedy}. ${next} If saving still fails, copy your edits elsewhere before you close the tab.`;
}

/** @param {Error | undefined} error @returns {[cause: string, remedy: string]} */
function explainFailure(error) {
  const { port, pathname } = location;
  // A hub adds a prefix to the path, and a codespace's address has no port.
  const isLocal = port !== '' && /^\/(lab|doc)(\/|$)/.test(pathname);
  if (!statusOf(error)) {
    const how = isLocal ? ` on the same port, with "npm start -- --port ${port}"` : '';
    return ["JupyterLab's server can't be reached", `start the server again${how}`];
  }
  // On a disk without permissions, each start has a new secret for its cookies. A read-only file
  // gives the same status, but another message.
  if (statusOf(error) === 403 && /forbidden|xsrf/i.test(error?.message ?? '')) {
    const logIn = isLocal ? 'open the address that "npm start" printed' : 'log in again';
    return [
      "the server no longer accepts this tab's login",
      `${logIn} in another tab of this browser`,
    ];
  }
  return [`the server reported an error (${error?.message})`, 'fix the cause'];
}

/** @param {string} tag @param {object} properties */
const element = (tag, properties) => Object.assign(document.createElement(tag), properties);

/** @param {string} textContent @param {() => Promise<void>} choose */
function button(textContent, choose) {
  return element('button', {
    textContent,
    className: 'jp-mod-styled jp-mod-reject',
    // A failure has already been reported in a notice.
    onclick: () => choose().catch(() => {}),
    // This leaves the cursor in its cell.
    onmousedown: (/** @type {Event} */ event) => event.preventDefault(),
  });
}
